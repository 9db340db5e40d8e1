"""What can be done on the page of a delegate, by whom."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.events.mails.letters import link_token, offer_token
from portal.models import Affiliation, Delegate, DelegateState, OutgoingMail, StaffRole, VatCode

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)
S = DelegateState


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


@pytest.fixture
def ticket(make):
    event = make.Event(
        slug="ibc",
        starts_at=NOW + timedelta(days=90),
        registration_opens_at=NOW - timedelta(days=1),
        registration_closes_at=NOW + timedelta(days=60),
    )
    return make.ticket(event, 3, name_en="Exhibitor")


@pytest.fixture
def company(make):
    return make.Organisation(display_name="Nordlys AS")


@pytest.fixture
def anna(make, company):
    return make.colleague(company, "member", name="Anna", email="anna@nordlys.no")


@pytest.fixture
def boss(make, company):
    return make.colleague(company, "representative", name="Berit", email="berit@nordlys.no")


def state_of(session, delegate):
    session.refresh(delegate)
    return delegate.state


def offered(make, ticket, company, anna):
    """A place that is held for a day."""
    given = {"organisation": company, "person": anna, "name": "Anna", "email": "anna@nordlys.no"}
    return make.delegate(ticket, "offered", **given)


def confirmed(make, ticket, company, anna):
    return make.delegate(
        ticket, organisation=company, person=anna, name="Anna", email="anna@nordlys.no"
    )


def test_an_offered_place_is_accepted_by_whom_it_is_for(
    browser, make, session, ticket, company, anna
):
    place = offered(make, ticket, company, anna)
    browser.sign_in(anna, now=NOW)
    page = browser.get("events.delegate", id=place.id)
    assert "Wednesday 2 June 2027 at 11:00 Amsterdam time" in page.select_one(".panel").text
    browser.press("events.delegate", "Accept the place", id=place.id)
    assert state_of(session, place) is S.CONFIRMED


def test_an_offer_that_has_ended_cannot_be_accepted(
    browser, make, session, at, ticket, company, boss, anna
):
    place = offered(make, ticket, company, anna)
    browser.sign_in(boss, now=NOW + timedelta(hours=20))
    at(NOW + timedelta(hours=24))
    browser.send("events.accept", expect=409, id=place.id)
    assert state_of(session, place) in {S.OFFERED, S.EXPIRED}


def test_a_declined_place_goes_to_the_next(browser, make, session, ticket, company, boss, anna):
    ticket.quotas[0].size = 1
    place = offered(make, ticket, company, anna)
    waiter = make.delegate(ticket, "waitlisted")
    browser.sign_in(boss, now=NOW)
    browser.press("events.delegate", "Decline the place", id=place.id)
    assert state_of(session, place) is S.WITHDRAWN
    assert state_of(session, waiter) is S.OFFERED


def test_whoever_withdraws_gives_the_place_back(browser, make, session, ticket, company, anna):
    place = confirmed(make, ticket, company, anna)
    browser.sign_in(anna, now=NOW)
    browser.press("events.delegate", "Withdraw the registration", id=place.id)
    assert state_of(session, place) is S.WITHDRAWN
    session.refresh(ticket.quotas[0])
    assert ticket.quotas[0].held == 0
    page = browser.get("events.delegate", id=place.id)
    assert not page.select("main form")


def test_who_got_no_answer_reads_after_the_event_that_there_was_no_place(
    browser, make, at, ticket, company, boss, anna
):
    waits = make.delegate(ticket, "waitlisted", organisation=company, person=anna)
    make.delegate(ticket, "requested", organisation=company)
    at(ticket.event.ends_at)
    browser.sign_in(boss, now=ticket.event.ends_at)
    page = browser.get("events.delegate", id=waits.id)
    assert "there was no place" in page.select_one(".lead").text
    statuses = browser.get("events.registrations", past=1).select(".status")
    assert [each.text for each in statuses] == ["Got no place", "Got no place"]


def test_a_place_is_given_to_a_colleague(browser, make, session, ticket, company, boss, anna):
    place = confirmed(make, ticket, company, anna)
    cato = make.colleague(company, "member", name="Cato", email="cato@nordlys.no", phone="12345678")
    browser.sign_in(boss, now=NOW)
    page = browser.get("events.substitute", id=place.id)
    offered_names = [option.text for option in page.select("#who option")]
    assert offered_names == ["Choose, or write a name", "Berit", "Cato"]
    browser.fill("events.substitute", {"who": str(cato.id)}, id=place.id)
    session.refresh(place)
    assert (place.name, place.email, place.person_id) == ("Cato", "cato@nordlys.no", cato.id)
    assert (place.replaced_name, place.state) == ("Anna", S.CONFIRMED)
    assert "Comes instead of" in browser.get("events.delegate", id=place.id).text
    session.refresh(ticket.quotas[0])
    assert ticket.quotas[0].held == 1


def test_a_place_is_given_to_somebody_we_do_not_know(
    browser, make, session, ticket, company, boss, anna
):
    place = confirmed(make, ticket, company, anna)
    make.delegate(ticket, email="taken@x.no")
    browser.sign_in(boss, now=NOW)
    page = browser.fill("events.substitute", {"name": "Dag"}, expect=422, id=place.id)
    assert "Write the e-mail address." in page.select_one("#email-error").text
    taken = {"name": "Dag", "email": "taken@x.no"}
    page = browser.fill("events.substitute", taken, expect=422, id=place.id)
    assert "registered for this event already" in page.select_one("#email-error").text
    colleague = make.colleague(company, email="taken@x.no")
    page = browser.get("events.substitute", id=place.id)
    assert not page.select(f'#who option[value="{colleague.id}"]')
    browser.fill("events.substitute", {"name": "Dag", "email": "dag@x.no"}, id=place.id)
    session.refresh(place)
    assert (place.name, place.person_id) == ("Dag", None)


def test_the_ticket_is_changed_when_the_other_has_room(
    browser, make, session, ticket, company, boss, anna
):
    place = confirmed(make, ticket, company, anna)
    other, full = make.ticket(ticket.event, 1), make.ticket(ticket.event, 0)
    browser.sign_in(boss, now=NOW)
    page = browser.fill("events.change_ticket", {"ticket_id": str(full.id)}, expect=409,
                        id=place.id)  # fmt: skip
    assert "You keep the ticket you have." in page.text
    assert "Read or copy" not in page.text, "the prices in a hidden field are nobody's words"
    browser.fill("events.change_ticket", {"ticket_id": str(other.id)}, id=place.id)
    session.refresh(place)
    assert place.ticket_id == other.id


def test_details_are_corrected_by_the_delegate(browser, make, session, ticket, company, anna):
    place = confirmed(make, ticket, company, anna)
    browser.sign_in(anna, now=NOW)
    browser.fill("events.correct", {"name": "Anna Ås", "title": "CTO", "phone": "1 2"}, id=place.id)
    session.refresh(place)
    assert (place.name, place.title, place.phone) == ("Anna Ås", "CTO", "1 2")
    browser.get("events.substitute", expect=403, id=place.id)
    browser.get("events.change_ticket", expect=403, id=place.id)


def test_others_find_nothing(browser, make, ticket, company, anna):
    place = confirmed(make, ticket, company, anna)
    for somebody in (
        make.colleague(company, "member"), make.colleague(make.Organisation()),
        make.staff("programmes"),
    ):  # fmt: skip
        browser.sign_in(somebody, now=NOW)
        browser.get("events.delegate", expect=404, id=place.id)
        browser.send("events.withdraw", expect=404, id=place.id)
        browser.get("events.calendar_entry", expect=404, id=place.id)


def test_the_team_approves_into_a_place_or_onto_the_list(browser, make, session, ticket):
    ticket.quotas[0].size = 1
    first, second = make.delegate(ticket, "requested"), make.delegate(ticket, "requested")
    browser.sign_in(make.staff("events"), now=NOW)
    browser.press("events.delegate", "Approve", id=first.id)
    browser.press("events.delegate", "Approve", id=second.id)
    assert state_of(session, first) is S.CONFIRMED
    assert state_of(session, second) is S.WAITLISTED


def test_the_team_refuses_and_cancels_with_a_reason(browser, make, session, ticket):
    asking, going = make.delegate(ticket, "requested"), make.delegate(ticket)
    browser.sign_in(make.staff("events"), now=NOW)
    page = browser.fill("events.reject", {"reason": ""}, expect=422, id=asking.id)
    assert "Write a sentence that they will understand." in page.text
    browser.fill("events.reject", {"reason": "Too many of you."}, id=asking.id)
    browser.fill("events.cancel", {"reason": "No badge."}, id=going.id)
    assert state_of(session, asking) is S.REJECTED
    assert state_of(session, going) is S.CANCELLED
    assert "No badge." in browser.get("events.delegate", id=going.id).text
    assert "Nothing awaits approval here." in browser.get("events.reject", id=going.id).text


@pytest.mark.parametrize("move", ["reject", "cancel"])
@pytest.mark.parametrize(
    ("again", "norwegian"), [("", "No room. (Bare på engelsk)"), ("Ingen plass.", "Ingen plass.")]
)
def test_a_reason_about_one_delegate_is_read_in_their_language(
    browser, make, session, ticket, move, again, norwegian
):
    reader = make.Person(language="nb", email="ola@vik.no")
    delegate = make.delegate(ticket, "requested", person=reader, email=reader.email)
    browser.sign_in(make.staff("events"), now=NOW)
    browser.fill(f"events.{move}", {"reason": "No room.", "reason_again": again}, id=delegate.id)
    letters = select(OutgoingMail.text).where(OutgoingMail.recipient == reader.email)
    assert f": {norwegian}\n" in session.scalars(letters).one()
    assert "No room." in browser.get("events.delegate", id=delegate.id).main.text
    browser.sign_in(reader, now=NOW)
    browser.language = "nb"
    assert norwegian in browser.get("events.delegate", id=delegate.id).main.text


def test_the_team_offers_in_turn_and_registers_again(browser, make, session, ticket):
    ticket.event.promotion_paused = True
    first, second = make.delegate(ticket, "waitlisted"), make.delegate(ticket, "waitlisted")
    gone = make.delegate(ticket, "withdrawn", email="gone@x.no")
    browser.sign_in(make.staff("events"), now=NOW)
    browser.send("events.offer", expect=409, id=second.id)
    browser.send("events.offer", id=first.id)
    assert state_of(session, first) is S.OFFERED
    browser.press("events.reinstate", "Register again", id=gone.id)
    again = session.scalars(select(Delegate).where(Delegate.email == "gone@x.no")).all()
    assert sorted(each.state.value for each in again) == ["waitlisted", "withdrawn"]


def test_what_happens_is_told_by_e_mail(browser, make, session, ticket, company, boss, anna):
    place = confirmed(make, ticket, company, anna)
    browser.sign_in(boss, now=NOW)
    browser.send("events.withdraw", id=place.id)
    assert "anna@nordlys.no" in session.scalars(select(OutgoingMail.recipient)).all()
    assert (
        "Registration withdrawn"
        in browser.get("events.delegate", id=place.id).select_one(".timeline").text
    )


def test_who_is_registered_again_gives_the_reference_that_the_ticket_needs_now(
    browser, make, session, ticket, company
):
    place = make.delegate(ticket, "withdrawn", name="Liv", email="liv@x.no", organisation=company)
    browser.sign_in(make.staff("events"), now=NOW)
    assert not browser.get("events.reinstate", id=place.id).select("#purchase_reference")
    ticket.price_ore, ticket.vat_code = 100, VatCode.ZERO
    ticket.needs_purchase_reference = True
    session.commit()
    page = browser.get("events.delegate", id=place.id)
    assert page.find("a", string="Register again")["href"].endswith("/reinstate")
    page = browser.fill("events.reinstate", {}, expect=422, id=place.id)
    assert "Give the reference" in page.select_one("#purchase_reference-error").text
    browser.fill("events.reinstate", {"purchase_reference": "PO 7"}, id=place.id)
    again = session.scalar(select(Delegate).where(Delegate.email == "liv@x.no").order_by(
        Delegate.id.desc()))  # fmt: skip
    assert again.state is DelegateState.CONFIRMED
    assert again.registration.purchase_reference == "PO 7"
    page = browser.get("events.reinstate", id=again.id)
    assert "has not ended" in page.select_one(".banner--wait").text


def test_nobody_is_registered_again_at_a_price_that_was_not_shown(
    browser, make, session, ticket, company
):
    place = make.delegate(ticket, "withdrawn", name="Liv", email="liv@x.no", organisation=company)
    ticket.price_ore, ticket.vat_code = 700_00, VatCode.ZERO
    session.commit()
    browser.sign_in(make.staff("events"), now=NOW)
    page = browser.get("events.reinstate", id=place.id)
    assert "700" in page.select_one(".facts").text
    seen = {"prices": page.select_one("[name=prices]")["value"]}
    ticket.price_ore = 900_00
    session.commit()
    page = browser.send("events.reinstate", seen, expect=422, id=place.id)
    assert "900" in page.select_one(".errors").text
    browser.fill("events.reinstate", {}, id=place.id)
    confirmed = select(Delegate.price_ore).where(Delegate.state == S.CONFIRMED)
    assert session.scalars(confirmed).all() == [900_00]


def test_why_somebody_cannot_be_registered_again_is_said(browser, make, ticket, company):
    given = {"name": "Liv", "email": "liv@x.no", "organisation": company}
    place = make.delegate(ticket, "withdrawn", **given)
    make.delegate(ticket, **given)
    browser.sign_in(make.staff("events"), now=NOW)
    page = browser.fill("events.reinstate", {}, expect=422, id=place.id)
    assert "registered for this event already" in page.select_one(".errors").text


def test_a_place_whose_holder_left_the_company_is_marked_until_a_colleague_has_it(
    browser, session, make, ticket, company, anna
):
    delegate = make.delegate(
        ticket, organisation=company, name="Anna", email=anna.email, person=anna
    )
    vacant = "Anna has left Nordlys AS, and nobody comes instead yet."
    browser.sign_in(make.colleague(company, "administrator"), now=NOW)
    assert vacant not in browser.get("events.delegate", id=delegate.id).text
    role = session.scalars(select(Affiliation).filter_by(person_id=anna.id)).one()
    browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    banner = browser.get("events.delegate", id=delegate.id).select(".banner")[-1].text
    assert vacant in banner
    assert "Give it to a colleague" in banner
    assert browser.get("events.delegate", id=delegate.id).select(".btn-primary[href$=substitute]")
    browser.fill("events.substitute", {"name": "Ola", "email": "ola@nordlys.no"}, id=delegate.id)
    assert "has left" not in browser.get("events.delegate", id=delegate.id).text


def test_the_team_is_not_led_to_approve_somebody_who_has_left(
    browser, session, make, ticket, company, anna
):
    asked = make.delegate(ticket, state="requested", organisation=company, person=anna)

    def main_actions():
        browser.sign_in(make.staff("events"), now=NOW)
        page = browser.get("events.delegate", id=asked.id)
        return [button.text.strip() for button in page.select("main .btn-primary")]

    assert main_actions() == ["Approve"]
    browser.sign_in(make.colleague(company, "administrator"), now=NOW)
    role = session.scalars(select(Affiliation).filter_by(person_id=anna.id)).one()
    browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    assert main_actions() == ["Do not approve"]


@pytest.mark.both_databases
def test_the_list_and_its_file_mark_a_place_while_it_is_vacant(
    browser, another_browser, session, make, at, ticket, company
):
    def marked():
        page = another_browser.get("events.delegates", slug="ibc")
        listed = [row.a.text for row in page.select("tbody tr") if "vacant" in row.text]
        another_browser.get("events.export_delegates", slug="ibc", kind="csv")
        lines = another_browser.response.data.decode("utf-8-sig").splitlines()
        assert [line.split(";")[0] for line in lines if "vacant" in line] == listed
        own = browser.get("events.registrations").select("tbody tr")
        assert sorted(row.a.text for row in own if "vacant" in row.text) == listed
        return listed

    places = {
        name: make.delegate(ticket, organisation=company, name=name, email=who.email, person=who)
        for name in ("Anna", "Bo", "Cato")
        for who in [make.colleague(company)]
    }
    make.delegate(ticket, "withdrawn", organisation=company, name="Dag")
    browser.sign_in(make.colleague(company, "administrator"), now=NOW)
    another_browser.sign_in(make.staff("events"), now=NOW)
    assert marked() == []
    for person_id in [place.person_id for place in places.values()]:
        role = session.scalars(select(Affiliation).filter_by(person_id=person_id)).one()
        browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    assert marked() == ["Anna", "Bo", "Cato"]
    ola = {"name": "Ola", "email": "ola@nordlys.no"}
    browser.fill("events.substitute", ola, id=places["Anna"].id)
    another_browser.fill("events.cancel", {"reason": "Gone."}, id=places["Bo"].id)
    assert marked() == ["Cato"]
    at(ticket.event.ends_at)
    browser.sign_in(make.colleague(company, "administrator"), now=ticket.event.ends_at)
    another_browser.sign_in(make.staff("events"), now=ticket.event.ends_at)
    assert marked() == []


@pytest.mark.parametrize("is_staff", [True, False])
def test_pages_and_letters_name_a_contact_only_while_they_are_of_the_team(
    app, browser, session, make, ticket, company, anna, is_staff
):
    grant = {"starts_at": NOW - timedelta(days=9), "ends_at": None if is_staff else NOW}
    ticket.event.contact = make.Person(name="Nora Dal", email="nora@cluster.example")
    make.StaffGrant(person=ticket.event.contact, role=StaffRole.EVENTS, **grant)
    delegate = offered(make, ticket, company, anna)
    with app.app_context():
        offer, link = offer_token(delegate), link_token(delegate)
    for page in (
        browser.get("events.event", slug="ibc"),
        browser.get("events.answer_offer", token=offer),
        browser.get("events.registration_by_link", token=link),
    ):
        whom = page.find("dt", string="Questions about the event").find_next("dd").text
        assert whom.startswith("Nora Dal" if is_staff else "Write to us")
        assert is_staff or "nora@" not in str(page)
    browser.sign_in(make.staff("events"), now=NOW)
    page = browser.get("events.manage_event", slug="ibc")
    assert ("Nora Dal has left the event team" in page.text) is not is_staff
    browser.fill("events.cancel", {"reason": "No room."}, id=delegate.id)
    text = session.scalars(select(OutgoingMail.text).filter_by(recipient=anna.email)).one()
    assert f"Ask {'Nora Dal' if is_staff else 'us'} whatever you want to know." in text


def test_a_ticket_for_members_is_not_offered_to_others_instead(
    browser, make, ticket, company, boss, anna
):
    place = confirmed(make, ticket, company, anna)
    make.ticket(ticket.event, name_en="Member rate", members_only=True)
    other = make.ticket(ticket.event)
    browser.sign_in(boss, now=NOW)
    page = browser.get("events.change_ticket", id=place.id)
    (only,) = page.select("[name=ticket_id]")
    assert (only["value"], only.has_attr("checked")) == (str(other.id), True)


def test_what_is_wrong_with_a_chosen_substitute_is_said_at_the_choice(
    browser, make, ticket, company, boss, anna
):
    place = confirmed(make, ticket, company, anna)
    odd = make.colleague(company, "member", name="www.nordlys.no")
    browser.sign_in(boss, now=NOW)
    page = browser.fill("events.substitute", {"who": str(odd.id)}, expect=422, id=place.id)
    assert page.select("#who-error")


def test_registering_again_twice_says_that_another_reference_is_not_saved(
    browser, make, session, ticket, company
):
    ticket.price_ore, ticket.vat_code = 100, VatCode.ZERO
    place = make.delegate(ticket, "withdrawn", name="Liv", email="liv@x.no", organisation=company)
    browser.sign_in(make.staff("events"), now=NOW)
    for _press in range(2):
        browser.fill("events.reinstate", {"purchase_reference": "PO 7"}, id=place.id)
    page = browser.fill("events.reinstate", {"purchase_reference": "PO 8"}, expect=422, id=place.id)
    assert "without this reference" in page.select_one("#purchase_reference-error").text
    assert page.select_one("#purchase_reference")["value"] == "PO 8"
    again = session.scalars(select(Delegate).filter_by(email="liv@x.no", state="confirmed")).one()
    assert again.registration.purchase_reference == "PO 7"


def test_who_wrote_the_note_reads_it_again_and_the_delegate_does_not(browser, make):
    firm = make.Organisation()
    boss, kari = make.colleague(firm), make.colleague(firm, "member")
    ticket = make.ticket(make.Event(), 5)
    delegate = make.delegate(ticket, organisation=firm, person=kari, email=kari.email)
    delegate.registration.registered_by, delegate.registration.note = boss, "One wheelchair"
    browser.sign_in(boss)
    assert "One wheelchair" in browser.get("events.delegate", id=delegate.id).main.text
    browser.sign_in(kari)
    assert "One wheelchair" not in browser.get("events.delegate", id=delegate.id).main.text
