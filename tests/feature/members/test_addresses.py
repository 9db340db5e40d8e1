"""Several addresses of one person: added by a letter, one of them the first."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.models import AddressClaim, AuditEvent, Delivery, EmailAddress, LoginSession, Person
from portal.platform import jobs
from tests.feature.governance.merges import merge_people
from tests.feature.members.conftest import PASSWORD, path_in
from tests.feature.members.test_accounts import NEW

FIRST, SECOND = "kari@example.org", "kari@firma.example"


@pytest.fixture
def kari(holder):
    return holder(email=FIRST, name="Kari Nes")


@pytest.fixture
def second(session, kari):
    """Let Kari have another address."""
    row = EmailAddress(person=kari, address=SECOND, domain="firma.example", verified_at=clock.now())
    session.add(row)
    session.commit()
    return row


def addresses_of(session, person):
    session.rollback()
    rows = select(EmailAddress).where(EmailAddress.person_id == person.id)
    return {row.address: row for row in session.scalars(rows)}


def test_an_address_is_added_by_the_letter_that_went_there(browser, session, kari, letters):
    browser.sign_in(kari)
    browser.fill("members.add_address", {"email": "Kari@Firma.example"})
    assert set(addresses_of(session, kari)) == {FIRST}, "nothing counts before it is proven"
    [letter], [notice] = letters(SECOND), letters(FIRST)
    assert notice.subject == "A new e-mail address for your account"
    address = path_in(letter, "/account/addresses/confirm/")
    page = browser.open("GET", address)
    assert SECOND in page.select_one("main").text
    assert set(addresses_of(session, kari)) == {FIRST}, "looking proves nothing"
    data = {"csrf_token": page.select_one("main [name=csrf_token]")["value"]}
    browser.open("POST", address, data=data, expect=302)
    found = addresses_of(session, kari)
    assert found[SECOND].verified_at is not None
    assert not found[SECOND].is_primary
    browser.open("GET", address, expect=409)
    assert SECOND in browser.get("members.addresses").select_one("main").text


def test_whoever_reads_the_letter_must_be_signed_in_to_the_account_that_asked(
    browser, another_browser, session, kari, holder, letters
):
    browser.sign_in(kari)
    browser.fill("members.add_address", {"email": "victim@example.org"})
    address = path_in(letters("victim@example.org")[0], "/account/addresses/confirm/")
    another_browser.open("GET", address, expect=401)
    another_browser.sign_in(holder(email="other@example.org"))
    page = another_browser.open("GET", address, expect=409)
    assert "This link is for another account" in page.text
    assert set(addresses_of(session, kari)) == {FIRST}


def test_only_the_letter_tells_that_an_address_is_somebody_elses(
    browser, session, kari, holder, letters
):
    holder(email="taken@example.org")
    browser.sign_in(kari)
    told = []
    for email in ("taken@example.org", "free@example.org"):
        page = browser.fill("members.add_address", {"email": email})
        page = browser.get("members.addresses")
        told.append(page.select_one("main").text.replace(email, "…"))
        browser.press("members.addresses", "Do not add it")
    assert told[0] == told[1]
    assert "/confirm/" not in letters("taken@example.org")[0].text
    assert "belongs to an account already" in " ".join(letters("taken@example.org")[0].text.split())
    assert "/confirm/" in letters("free@example.org")[0].text


def test_a_letter_is_good_for_three_days_and_only_the_newest_works(
    browser, session, kari, letters, at
):
    browser.sign_in(kari)
    browser.fill("members.add_address", {"email": SECOND})
    browser.press("members.addresses", "Send the e-mail again")
    old, new = (path_in(each, "/account/addresses/confirm/") for each in letters(SECOND))
    browser.open("GET", old, expect=409)
    browser.open("GET", new)
    claim = session.scalar(select(AddressClaim))
    claim.expires_at = clock.now() - timedelta(seconds=1)
    session.commit()
    page = browser.open("GET", new)
    data = {"csrf_token": page.select_one("main [name=csrf_token]")["value"]}
    browser.open("POST", new, data=data, expect=409)
    assert set(addresses_of(session, kari)) == {FIRST}


def test_an_address_that_became_somebody_elses_meanwhile_is_not_added(
    browser, session, make, kari, letters
):
    browser.sign_in(kari)
    browser.fill("members.add_address", {"email": SECOND})
    token = path_in(letters(SECOND)[0], "/account/addresses/confirm/").rpartition("/")[2]
    make.Person(email=SECOND)
    page = browser.fill("members.confirm_claim", token=token, expect=409)
    assert "Open your addresses and have the e-mail sent again" in page.text
    assert set(addresses_of(session, kari)) == {FIRST}


def test_an_address_that_waits_for_its_proof_is_forgotten_only_when_its_time_is_up(
    app, browser, session, kari
):
    browser.sign_in(kari)
    for address in (SECOND, "late@firma.example"):
        browser.fill("members.add_address", {"email": address})
    late = session.scalar(select(AddressClaim).filter_by(address="late@firma.example"))
    late.expires_at = clock.now()
    session.commit()
    with app.app_context():
        jobs.REGISTRY["members.forget_claims"]()
    assert session.scalars(select(AddressClaim.address)).all() == [SECOND]


def test_the_first_address_is_another_one_and_the_old_one_is_told(
    browser, session, make, kari, second, letters
):
    other = make.Person()
    browser.sign_in(kari)
    browser.press("members.addresses", "Reach me here")
    assert addresses_of(session, other)[other.email].is_primary
    found = addresses_of(session, kari)
    assert [row.is_primary for row in (found[FIRST], found[SECOND])] == [False, True]
    session.refresh(kari)
    assert (kari.email, kari.verified_at) == (SECOND, found[SECOND].verified_at)
    subject = "We reach you at another e-mail address now"
    assert [letter.subject for letter in letters(FIRST)] == [subject]
    assert [letter.subject for letter in letters(SECOND)] == [subject]


def test_an_address_is_removed_but_never_the_first(browser, session, kari, second, letters):
    browser.sign_in(kari)
    first = addresses_of(session, kari)[FIRST].id
    browser.send("members.remove_address", id=first, expect=409)
    browser.press("members.addresses", "Remove")
    assert set(addresses_of(session, kari)) == {FIRST}
    subject = "An e-mail address was removed from your account"
    assert [letter.subject for letter in letters(SECOND)] == [subject]
    assert [letter.subject for letter in letters(FIRST)] == [subject]


@pytest.mark.parametrize("deed", ["primary_address", "remove_address"])
def test_the_addresses_of_another_are_not_there(browser, holder, second, deed):
    browser.sign_in(holder(email="other@example.org"))
    browser.send(f"members.{deed}", id=second.id, expect=404)


@pytest.mark.parametrize("deed", ["add_address", "primary_address", "remove_address"])
def test_changes_want_a_fresh_proof_of_who_it_is(browser, session, kari, second, deed):
    browser.sign_in(kari)
    opened = session.scalar(select(LoginSession))
    opened.proved_at = clock.now() - timedelta(minutes=16)
    session.commit()
    where = {} if deed == "add_address" else {"id": second.id}
    browser.send(f"members.{deed}", {"email": "new@example.org"}, expect={302, 403, 409}, **where)
    session.rollback()
    assert session.scalar(select(func.count()).select_from(AddressClaim)) == 0
    assert set(addresses_of(session, kari)) == {FIRST, SECOND}
    assert session.get(Person, kari.id).email == FIRST


def test_every_proven_address_signs_in_and_has_a_new_password_sent(
    browser, kari, second, letters, work
):
    answers = {"email": SECOND, "password": PASSWORD}
    browser.fill("members.sign_in", answers)
    assert browser.response.location == "/desk"
    browser.sign_out()
    browser.fill("members.forgotten", {"email": SECOND})
    work()
    assert len(letters(SECOND)) == 1, "where it was asked for"
    assert letters(FIRST) == []


def test_any_address_of_somebody_makes_no_account_anew(browser, session, second, letters):
    browser.fill("members.sign_up", NEW | {"email": SECOND})
    assert session.scalar(select(func.count()).select_from(Person)) == 1
    assert letters(SECOND)[0].subject == "You already have an account"


def test_an_invitation_to_any_proven_address_is_for_its_holder(browser, make, kari, second):
    firm = make.Organisation()
    invitation = make.Invitation(
        organisation=firm, invited_by=make.colleague(firm), email=SECOND, role="member"
    )
    browser.sign_in(kari)
    assert "You are invited to join" in browser.get("site.desk").text
    browser.press("members.invitation", "Accept", key=invitation.id)
    browser.get("members.organisation", slug=invitation.organisation.slug)


def test_the_address_of_a_person_and_their_first_one_are_the_same(app, session, make, kari, second):
    for person in (make.Person(), make.Person(verified_at=None), make.staff("membership")):
        person.name = "Renamed"
    kari.verified_at = None
    session.commit()
    first = select(EmailAddress.person_id, EmailAddress.address, EmailAddress.verified_at).where(
        EmailAddress.is_primary.is_(True)
    )
    kept = select(Person.id, Person.email, Person.verified_at)
    assert set(session.execute(first)) == set(session.execute(kept))
    assert session.scalar(select(func.count()).select_from(EmailAddress)) == 5
    domains = session.execute(select(EmailAddress.address, EmailAddress.domain)).all()
    assert all(domain == address.partition("@")[2] for address, domain in domains)


def test_nobody_has_more_addresses_than_eight(browser, session, kari, no_throttle):
    browser.sign_in(kari)
    for n in range(7):
        browser.fill("members.add_address", {"email": f"kari{n}@example.org"})
    browser.fill("members.add_address", {"email": "last@example.org"}, expect=422)
    browser.fill("members.add_address", {"email": FIRST}, expect=422)
    assert session.scalar(select(func.count()).select_from(AddressClaim)) == 7


def test_staff_mark_that_letters_come_back(browser, session, make, kari, second):
    browser.sign_in(make.staff("membership"))
    values = {"id": kari.id, "address_id": second.id}
    browser.send("members.mark_address", mark="unreachable", **values)
    assert addresses_of(session, kari)[SECOND].unreachable_since is not None
    browser.sign_in(kari)
    browser.send("members.primary_address", id=second.id, expect=409)
    browser.send("members.mark_address", mark="reachable", expect=403, **values)
    browser.sign_in(make.staff("membership"))
    browser.send("members.mark_address", mark="reachable", **values)
    assert addresses_of(session, kari)[SECOND].unreachable_since is None
    about_her = select(AuditEvent.action).where(AuditEvent.subject_id == kari.id)
    deeds = session.scalars(about_her.order_by(AuditEvent.seq)).all()
    assert deeds == ["address.unreachable", "address.reachable"]


@pytest.fixture
def back_after_a_year(browser, kari, second):
    kari.last_signed_in_at = clock.now() - timedelta(days=400)
    browser.fill("members.sign_in", {"email": SECOND, "password": PASSWORD})
    assert browser.response.location == "/confirm-address"


@pytest.mark.both_databases
def test_who_is_back_after_a_year_goes_on_with_another_address_of_theirs(
    browser, session, make, kari, letters, back_after_a_year
):
    other = make.Person()
    browser.press("members.confirm_address", SECOND)
    assert (kari.email, kari.verified_at) == (FIRST, None), "nothing counts before it is proven"
    link = path_in(letters(SECOND)[-1], "/verify/")
    page = browser.open("GET", link).main.text
    assert f"confirm that {SECOND} is yours" in page
    assert f"{FIRST} is removed" in page
    browser.fill("members.verify", token=link.removeprefix("/verify/"))
    assert set(addresses_of(session, kari)) == {SECOND}
    assert set(addresses_of(session, other)) == {other.email}
    assert kari.email == SECOND
    assert SECOND in letters(FIRST)[-1].text
    browser.get("members.addresses")
    assert "confirmed already" in browser.open("GET", link).text


def test_who_is_back_after_a_year_names_no_address_that_is_not_theirs(
    browser, make, letters, back_after_a_year
):
    for address in ("new@example.org", make.Person().email):
        browser.send("members.confirm_address", {"address": address}, expect=409)
        assert letters(address) == []


def test_who_is_back_after_a_year_is_offered_no_address_that_refuses_letters(
    browser, second, back_after_a_year
):
    second.delivery, second.unreachable_since = Delivery.UNREACHABLE, clock.now()
    assert not any(
        SECOND in b.text for b in browser.get("members.confirm_address").select("button")
    )
    browser.send("members.confirm_address", {"address": SECOND}, expect=409)


def test_addresses_stay_when_the_accounts_of_somebody_else_are_merged(
    app, session, make, kari, second
):
    merge_people(app, session, make, make.Person(), make.Person())
    assert set(addresses_of(session, kari)) == {FIRST, SECOND}


def test_the_page_says_at_what_hour_the_button_stops_working(browser, at, kari):
    at(datetime(2026, 12, 1, 8, tzinfo=UTC))
    browser.sign_in(kari)
    browser.fill("members.add_address", {"email": SECOND})
    text = " ".join(browser.get("members.addresses").text.split())
    assert "works until Friday 4 December 2026 at 09:00" in text


def test_nobody_is_said_to_be_reached_where_letters_come_back(browser, another_browser, make):
    person = make.Person()
    browser.sign_in(person)
    assert "We reach you here." in browser.get("members.addresses").main.text
    another_browser.sign_in(make.staff("membership"))
    another_browser.press("members.person_addresses", "Stop writing to it", id=person.id)
    page = browser.get("members.addresses").main.text
    assert "Letters come back since" in page
    assert "We reach you here." not in page
    another_browser.press("members.person_addresses", "Write to it again", id=person.id)
    assert "We reach you here." in browser.get("members.addresses").main.text


def test_of_two_addresses_that_wait_the_chosen_one_is_given_up(browser, session, kari):
    browser.sign_in(kari)
    for address in (SECOND, "typo@firma.example"):
        browser.fill("members.add_address", {"email": address})
    for address, left in (("typo@firma.example", [SECOND]), (SECOND, [])):
        id = session.scalar(select(AddressClaim.id).filter_by(address=address))
        form = f"main form[action*='{id}']:not([action$=again])"
        browser.fill("members.addresses", form=form)
        assert session.scalars(select(AddressClaim.address)).all() == left


def test_a_first_password_proves_the_only_address_though_others_have_several(
    browser, make, second, letters, work
):
    person = make.Person(verified_at=None)
    browser.fill("members.forgotten", {"email": person.email})
    work()
    token = path_in(letters(person.email)[-1], "/reset/").split("/")[-1]
    browser.fill("members.reset", {"password": PASSWORD}, token=token)
    assert person.verified_at


def test_who_is_back_after_a_year_gets_a_link_only_at_an_address_that_is_still_proven(
    browser, letters, work, back_after_a_year
):
    browser.sign_out()
    for address, more in ((FIRST, 0), (SECOND, 1)):
        before = len(letters(address))
        browser.fill("members.ask_for_link", {"email": address})
        work()
        assert len(letters(address)) == before + more


def test_staff_find_somebody_by_how_a_second_address_begins(browser, make, second):
    make.Person(name="Anna Ås", email="anna@firma.example")
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.staff_people", begins="kari@firma").main.text
    assert ("Kari Nes" in page, "Anna Ås" in page) == (True, False)
