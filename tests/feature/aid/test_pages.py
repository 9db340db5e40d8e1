"""Staff keep the ledger, and a company reads what it was given."""

from datetime import date
from uuid import uuid4

import pytest
from sqlalchemy import select

from portal.aid import jobs
from portal.aid.notices import contents
from portal.core import clock
from portal.models import (
    AidEntry,
    AidHistory,
    AidHold,
    AidKind,
    AidNotice,
    AidScheme,
    AuditEvent,
    ControlLink,
    ExchangeRate,
    LinkState,
    OutgoingMail,
)
from portal.platform.language import in_language
from tests.factories import days
from tests.factories.members import today


@pytest.fixture
def company(make, session):
    now = clock.now()
    make.AidScheme(key="small", name_en="Small aid")
    rate = {"currency": "EUR", "millionths": 11_500_000, "asked_at": now}
    session.add(ExchangeRate(quoted_on=now.date(), **rate))
    return make.Organisation(
        display_name="Fjordlyd", slug="fjordlyd", number_kind="norwegian", number="310000014"
    )


@pytest.fixture
def founder(make, company):
    return make.colleague(company, "administrator")


@pytest.fixture
def staff(make):
    return make.staff("programmes")


EARLIER = {
    "scheme": "small", "purpose": "A stand in Amsterdam", "amount": "285 000", "currency": "EUR",
    "granted_on": days(-200).date().isoformat(), "grantor": "", "place": "",
}  # fmt: skip


def test_earlier_aid_comes_first_then_a_grant_with_its_notice(
    app, browser, session, company, founder, staff
):
    browser.sign_in(staff)
    page = browser.get("aid.account", slug="fjordlyd")
    assert "Nobody has confirmed yet" in page.text
    browser.fill("aid.enter_earlier", EARLIER, slug="fjordlyd")
    browser.press("aid.account", "All earlier aid is entered", slug="fjordlyd")

    grant = {"scheme": "small", "purpose": "Advice", "amount": "172 500,01"}
    page = browser.fill("aid.grant", grant, slug="fjordlyd", expect=422)
    assert "Ask the company first" in page.select_one("#declared-error").text
    grant["declared"] = "y"
    refused = browser.send("aid.grant", grant, slug="fjordlyd", expect=422)
    assert "has room for EUR 15,000" in refused.select_one("#amount-error").text
    assert "Small aid: room for NOK 172,500" in refused.select_one("#scheme-help").text
    browser.fill("aid.grant", grant | {"amount": "172 500"}, slug="fjordlyd")
    given = session.scalars(select(AidEntry).where(AidEntry.kind == AidKind.GRANTED)).one()
    assert (given.cents, given.amount) == (15_000_00, 172_500_00)

    browser.sign_in(founder)
    page = browser.get("aid.account", slug="fjordlyd")
    assert "EUR 0" in page.text
    link, _earlier = page.select("a[href$='/notice.pdf']")
    assert "Advice" in link.find_parent("tr").text
    assert link["href"] == f"/aid/entries/{given.id}/notice.pdf"
    notice = browser.client.get(link["href"])
    assert notice.data.startswith(b"%PDF")

    letter = session.scalars(select(OutgoingMail)).one()
    assert (letter.recipient, letter.subject) == (founder.email, "Aid to Fjordlyd")
    text = " ".join(letter.text.split())
    assert "Fjordlyd was given aid worth EUR 15,000. It is for: Advice" in text
    assert "The legal basis is Regulation (EU) 2023/2831." in text
    assert "/aid/organisations/fjordlyd" in text
    with app.test_request_context(), in_language("en"):
        said = contents(given)
    day = f"{days(0).day} {days(0):%B %Y}"
    assert "under Regulation (EU) 2023/2831" in said["paragraphs"][0]
    *facts, rate = (" ".join(fact.split()) for _label, fact in said["facts"])
    assert facts == ["Advice", "Small aid", day, "EUR 15,000", "NOK 172,500"]
    assert rate.startswith("NOK 11.5000")


def test_known_earlier_aid_is_taken_back_until_something_is_granted_on_it(
    browser, session, make, company, founder, staff
):
    browser.sign_in(founder)
    browser.send("aid.reopen_history", slug="fjordlyd", expect=403)
    browser.sign_in(staff)
    grant = {"scheme": "small", "purpose": "Advice", "amount": "11 500", "declared": "y"}
    browser.press("aid.account", "All earlier aid is entered", slug="fjordlyd")
    browser.press("aid.account", "Take that back", slug="fjordlyd")
    browser.send("aid.reopen_history", slug="fjordlyd")  # a second press
    deeds = select(AuditEvent.actor_name).where(AuditEvent.action == "aid.history_reopened")
    assert session.scalars(deeds).all() == [staff.name]
    assert "Nobody has confirmed yet" in browser.get("aid.account", slug="fjordlyd").text
    browser.send("aid.grant", grant, slug="fjordlyd", expect=422)

    browser.press("aid.account", "All earlier aid is entered", slug="fjordlyd")
    browser.send("aid.grant", grant, slug="fjordlyd")
    assert "Take that back" not in browser.get("aid.account", slug="fjordlyd").text
    browser.send("aid.confirm_history", slug="fjordlyd")  # a page that was open all the time
    refused = browser.send("aid.reopen_history", slug="fjordlyd", expect=409)
    assert "aid was granted on it" in refused.text
    assert session.scalars(select(AidHistory)).one()

    given = session.scalars(select(AidEntry)).one()
    browser.send("aid.take_back", {"amount": "11 500", "reason": "Not theirs"}, id=given.id)
    browser.press("aid.account", "Take that back", slug="fjordlyd")


def test_a_button_pressed_twice_writes_one_line(browser, session, make, company, staff):
    make.AidHistory(organisation_id=company.id)
    browser.sign_in(staff)
    grant = {"scheme": "small", "purpose": "Advice", "amount": "11 500", "declared": "y"}
    back = {"amount": "1 150", "reason": "Less"}  # in kroner, as it was granted
    lines = [1_000_00, 285_000_00, -100_00]
    for number, (page, answers) in enumerate(
        (("aid.grant", grant), ("aid.enter_earlier", EARLIER), ("aid.take_back", back)), start=1
    ):
        given = session.scalars(select(AidEntry).order_by(AidEntry.created_at)).first()
        about = {"id": given.id} if number == 3 else {"slug": "fjordlyd"}
        answers |= {"key": browser.get(page, **about).select_one("[name=key]")["value"]}
        for _time in range(2):
            browser.send(page, answers, **about)
        answers["key"] = str(uuid4())  # who goes back gets a new form with the old answers
        browser.send(page, answers, **about, expect=422)
        cents = session.scalars(select(AidEntry.cents).order_by(AidEntry.created_at)).all()
        assert cents == lines[:number]


def test_a_company_is_asked_about_all_years_that_count(
    browser, make, company, founder, time_machine
):
    time_machine.move_to("2027-06-15 12:00 +0000")
    make.AidScheme(key="regional", ceiling=5_000_00, years=5, archived_at=clock.now())
    browser.sign_in(founder)
    page = browser.get("aid.declare", slug="fjordlyd")
    assert "2022 or later" in page.main.text
    assert page.select("[name=scheme] option")[-1]["value"] == "regional"


def test_a_company_declares_what_others_gave_it(browser, session, make, company, founder):
    make.AidHistory(organisation_id=company.id)
    browser.sign_in(founder)
    answers = EARLIER | {"grantor": "Innovation Norway", "amount": "100000", "currency": "NOK"}
    browser.send("aid.declare", answers | {"grantor": ""}, slug="fjordlyd", expect=422)
    browser.send("aid.declare", answers, slug="fjordlyd", expect=422)  # no rate of that day
    browser.fill("aid.declare", answers | {"rate": "11,5"}, slug="fjordlyd")
    declared = session.scalars(select(AidEntry)).one()
    assert (declared.kind, declared.grantor) == (AidKind.DECLARED, "Innovation Norway")
    assert declared.cents == 8_695_66
    room = browser.get("aid.account", slug="fjordlyd").select_one("aside").text
    assert "EUR 291,304.34 can be given today" in room.replace("\u00a0", " ")
    assert "more can be given than today" in room
    assert "Write to us" in browser.get("aid.account", slug="fjordlyd").select_one("main").text
    browser.language = "nb"
    assert "11,5000 kr, som oppgitt" in browser.get("aid.account", slug="fjordlyd").text


@pytest.mark.parametrize(
    ("typed", "currency", "said"),
    [
        ("5000 kr", "EUR", "This amount is in kroner, and euro is chosen"),
        ("€ 5000", "NOK", "This amount is in euro, and kroner is chosen"),
        ("EUR 5000", "NOK", "This amount is in euro, and kroner is chosen"),
    ],
)
def test_an_amount_in_another_currency_than_was_chosen_is_asked_about(
    browser, session, company, founder, staff, typed, currency, said
):
    browser.sign_in(staff)
    wrong = EARLIER | {"amount": typed, "currency": currency}
    page = browser.fill("aid.enter_earlier", wrong, slug="fjordlyd", expect=422)
    assert said in page.select_one("#amount-error").text
    assert page.select_one("#amount")["value"] == typed
    if "kr" not in typed:
        browser.fill("aid.enter_earlier", wrong | {"currency": "EUR"}, slug="fjordlyd")
        assert session.scalars(select(AidEntry.cents)).one() == 5_000_00


def test_a_company_that_controls_another_is_confirmed(browser, session, make, company, staff):
    make.Organisation(display_name="Fjord Holding")
    browser.sign_in(staff)
    answers = {"parent": "fjord holding", "valid_from": "2026-01-01", "basis": "100 %"}
    browser.send("aid.add_link", answers | {"parent": "Nobody"}, slug="fjordlyd", expect=422)
    browser.send("aid.add_link", answers | {"parent": "Fjordlyd"}, slug="fjordlyd", expect=422)
    browser.fill("aid.add_link", answers, slug="fjordlyd")
    browser.press("aid.account", "Confirm", slug="fjordlyd")
    link = session.scalars(select(ControlLink)).one()
    assert (link.state, link.valid_from) == (LinkState.CONFIRMED, date(2026, 1, 1))
    browser.send("aid.add_link", answers, slug="fjordlyd", expect=422)


def test_a_link_that_was_refused_by_mistake_is_entered_again(
    browser, session, make, company, staff
):
    parent = make.Organisation(display_name="Fjord Holding")
    make.ControlLink(parent=parent, child=company, state="refused", judged_at=clock.now())
    browser.sign_in(staff)
    answers = {"parent": "fjord holding", "valid_from": "2026-01-01", "basis": "100 %"}
    browser.fill("aid.add_link", answers, slug="fjordlyd")
    browser.press("aid.account", "Confirm", slug="fjordlyd")
    states = session.scalars(select(ControlLink.state).order_by(ControlLink.id)).all()
    assert states == [LinkState.REFUSED, LinkState.CONFIRMED]


def test_what_was_taken_back_is_not_registered(browser, session, make, company, staff):
    entry = make.AidEntry(organisation=company, scheme=make.AidScheme(), kind=AidKind.GRANTED)
    session.add(AidNotice(entry_id=entry.id, register_due_on=days(3).date()))
    browser.sign_in(staff)
    browser.fill("aid.take_back", {"amount": "5 000 EUR", "reason": "Left early"}, id=entry.id)
    assert "EUR 15,000" in browser.get("aid.index").text
    assert browser.get("aid.account", slug="fjordlyd").select("a[href$=take-back]")
    browser.fill("aid.take_back", {"amount": "15 000", "reason": "All of it"}, id=entry.id)
    assert not browser.get("aid.account", slug="fjordlyd").select("a[href$=take-back]")
    assert "Every grant is in the register." in browser.get("aid.index").text


def test_a_grant_is_registered_and_taken_back(browser, session, make, company, staff):
    scheme = make.AidScheme()
    entry = make.AidEntry(organisation=company, scheme=scheme, kind=AidKind.GRANTED)
    session.add(AidNotice(entry_id=entry.id, register_due_on=days(3).date()))
    session.commit()
    browser.sign_in(staff)
    assert "Fjordlyd" in browser.get("aid.index").text
    line = browser.client.get("/aid/register?kind=csv").text
    assert "310000014" in line
    assert "Test Cluster" in line
    browser.fill(
        "aid.registered", {"registered_on": clock.now().date().isoformat(), "reference": "R-1"},
        id=entry.id,
    )  # fmt: skip
    assert "Every grant is in the register." in browser.get("aid.index").text
    assert "R-1" in browser.get("aid.account", slug="fjordlyd").text
    said = browser.get("aid.registered", id=entry.id).text
    assert f"{staff.name} noted that it was registered" in said
    browser.press("aid.registered", "It is not there after all", id=entry.id)
    assert "Fjordlyd" in browser.get("aid.index").text
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    lines = session.scalars(select(AidEntry.cents).order_by(AidEntry.created_at)).all()
    assert lines == [20_000_00, -5_000_00]
    account = browser.get("aid.account", slug="fjordlyd").select_one("tbody").text
    assert "Taken back on" in account
    assert str(today().year) in account.partition("Taken back on")[2].partition(": Left early")[0]
    assert scheme.name_en in account


def test_a_line_in_kroner_says_at_which_rate_it_counts(browser, make, company, staff):
    make.AidEntry(organisation=company, currency="NOK", rate_on=date(2026, 1, 9))
    browser.sign_in(staff)
    account = browser.get("aid.account", slug="fjordlyd").text.replace("\u00a0", " ")
    assert "What one euro cost: NOK 11.5000, Norges Bank, 9 January 2026" in account


def test_a_grant_is_not_registered_before_its_day(browser, session, make, company, staff):
    entry = make.AidEntry(organisation=company, kind=AidKind.GRANTED)
    session.add(AidNotice(entry_id=entry.id, register_due_on=days(3).date()))
    browser.sign_in(staff)
    before = {"registered_on": days(-31).date().isoformat(), "reference": ""}
    page = browser.fill("aid.registered", before, id=entry.id, expect=422)
    assert "Choose that day or a later one." in page.text


def test_the_notice_of_a_grant_in_euro_names_no_rate(app, make, company):
    entry = make.AidEntry(organisation=company, kind=AidKind.GRANTED, rate_millionths=1_000_000)
    with app.test_request_context():
        labels = [label for label, _text in contents(entry)["facts"]]
    assert labels == ["For what", "Legal basis", "Granted on", "Worth (gross grant equivalent)"]


def test_the_company_is_told_what_is_taken_back_and_its_notice_says_so(
    browser, app, session, make, company, founder, staff
):
    company.address, company.place = "Kaien 1, 5003", "Bergen"
    scheme = make.AidScheme(key="de_minimis")
    entry = make.AidEntry(organisation=company, scheme=scheme, kind=AidKind.GRANTED)
    browser.sign_in(staff)
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    mistyped = make.AidEntry(organisation=company, scheme=scheme, kind=AidKind.EARLIER)
    browser.fill("aid.take_back", {"amount": "9", "reason": "Another company"}, id=mistyped.id)
    letter = session.scalars(select(OutgoingMail)).one()
    assert letter.recipient == founder.email
    assert "EUR 5,000 of the aid to Fjordlyd" in letter.text.replace("\u00a0", " ")
    assert "EUR 15,000 of it is left." in letter.text.replace("\u00a0", " ")
    with app.test_request_context(), in_language("nb"):
        notice = contents(session.get_one(AidEntry, entry.id))
        assert "Kaien 1, 5003 Bergen" in notice["recipient"]
        assert "bagatellmessig støtte" in " ".join(notice["paragraphs"])
        facts = {label: text.replace("\u00a0", " ") for label, text in notice["facts"]}
        assert facts["Trukket tilbake"].startswith("EUR 5 000")
        assert facts["Det som er igjen"] == "EUR 15 000"


@pytest.mark.parametrize(
    ("page", "answers", "said"),
    [
        ("take_back", {"amount": "0", "reason": "x"}, "Write an amount above zero."),
        ("take_back", {"amount": "kr 5000", "reason": "x"}, "Write an amount in euro, such"),
        ("edit_scheme", {"ceiling": "0"}, "Write an amount above zero."),
    ],
)
def test_an_amount_that_is_none_is_told_in_words_that_fit(
    browser, make, company, staff, page, answers, said
):
    entry = make.AidEntry(organisation=company)
    browser.sign_in(staff)
    id = entry.id if page == "take_back" else entry.scheme.id
    assert said in browser.fill(f"aid.{page}", answers, id=id, expect=422).text


def test_a_grant_that_shrinks_after_it_was_registered_is_corrected_there(
    browser, session, make, company, staff
):
    entry = make.AidEntry(organisation=company, scheme=make.AidScheme(), kind=AidKind.GRANTED)
    session.add(AidNotice(entry_id=entry.id, register_due_on=days(3).date()))
    browser.sign_in(staff)
    noted = {"registered_on": clock.now().date().isoformat(), "reference": "R-1"}
    browser.fill("aid.registered", noted, id=entry.id)
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    assert "The register says EUR 20,000. Correct it there." in browser.get("aid.index").text
    browser.get("aid.register_lines")
    headings, line = (each.split(";") for each in browser.response.text.splitlines())
    assert (headings[-1], line[-1]) == ("To correct: euro in the register now", "20000")
    browser.fill("aid.registered", {"corrected": "y"}, id=entry.id)
    assert "Every grant is in the register." in browser.get("aid.index").text


def test_the_programme_team_gets_a_letter_about_a_grant_to_correct_in_the_register(
    app, browser, session, make, company, staff
):
    entry = make.AidEntry(
        organisation=company, scheme=make.AidScheme(register_days=1), kind=AidKind.GRANTED
    )
    session.add(AidNotice(entry_id=entry.id, register_due_on=days(-10).date()))
    browser.sign_in(staff)

    def letters():
        with app.app_context():
            jobs.remind_of_register()
        query = select(OutgoingMail).where(OutgoingMail.subject.contains("public register"))
        return session.scalars(query.order_by(OutgoingMail.id)).all()

    assert len(letters()) == 1
    line = "Grants to enter or correct in the public register: 1"
    assert line in browser.get("site.desk").text
    noted = {"registered_on": clock.now().date().isoformat(), "reference": "R-1"}
    browser.fill("aid.registered", noted, id=entry.id)
    assert line not in browser.get("site.desk").text
    assert len(letters()) == 1
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    _first, correction = letters()
    due = session.scalars(select(AidNotice.register_due_on)).one()
    assert due > clock.now().date()
    assert f"The earliest deadline is {due.day}\xa0{due:%B %Y}." in correction.text
    assert "of which less is left now: 1." in correction.text
    assert len(letters()) == 2


def test_what_was_entered_late_may_exceed_the_ceiling_and_sisters_count(
    browser, session, make, company, staff
):
    scheme = session.scalars(select(AidScheme)).one()
    mother = make.Organisation(display_name="Fjord Holding")
    sister = make.Organisation(display_name="Havlyd")
    for child in (company, sister):
        make.ControlLink(parent=mother, child=child, state="confirmed", judged_at=clock.now())
        make.AidEntry(organisation=child, scheme=scheme, cents=200_000_00)
    browser.sign_in(staff)
    page = browser.get("aid.account", slug="fjordlyd").text
    assert "EUR 100,000 more than the ceiling" in page
    assert "Fjord Holding, Havlyd" in page
    make.AidHistory(organisation_id=company.id)
    page = browser.get("aid.account", slug="fjordlyd")
    assert "those were given before that count together with it" in page.text
    assert [each.text for each in page.select(".banner a")] == ["Fjord Holding", "Havlyd"]


def test_the_address_of_a_company_that_was_merged_leads_to_the_one_that_was_kept(
    browser, make, company, staff
):
    make.Organisation(slug="old", merged_into_id=company.id)
    browser.sign_in(staff)
    assert "Aid to Fjordlyd" in browser.get("aid.account", slug="old").text


def test_nothing_is_no_grant(browser, make, company, staff):
    make.AidHistory(organisation_id=company.id)
    browser.sign_in(staff)
    nothing = {"scheme": "small", "purpose": "Advice", "amount": "0"}
    page = browser.fill("aid.grant", nothing, slug="fjordlyd", expect=422)
    assert "Write an amount above zero." in page.text


def test_the_aid_of_a_company_is_nobody_elses_business(browser, make, company, session):
    session.commit()
    browser.sign_in(make.colleague(make.Organisation(), "administrator"))
    browser.get("aid.account", slug="fjordlyd", expect=404)
    browser.get("aid.index", expect=403)


def test_staff_enter_the_rate_of_a_day_that_has_none(browser, session, make, staff):
    browser.sign_in(staff)
    browser.send("aid.enter_rate", {"rate": "1164800", "source": "ECB"}, expect=422)
    lacks = "no exchange rate of the last seven days"
    assert lacks in browser.get("aid.index").text
    assert "Enter today’s exchange rate" not in browser.get("site.desk").text
    offered = {"organisation_id": make.Organisation().id, "scheme_id": make.AidScheme().id}
    session.add(AidHold(cents=1, about_type="offer", about_id=staff.id, **offered))
    session.commit()
    assert "Enter today’s exchange rate" in browser.get("site.desk").text
    browser.fill("aid.enter_rate", {"rate": "11,648", "source": "ECB"})
    assert lacks not in browser.get("aid.index").text
    kept = session.scalars(select(ExchangeRate)).one()
    assert (kept.millionths, kept.source) == (11_648_000, "ECB")


def test_a_rate_that_is_far_from_the_last_one_is_refused(browser, session, company, staff):
    browser.sign_in(staff)
    page = browser.fill("aid.enter_rate", {"rate": "1,1648", "source": "ECB"}, expect=422)
    assert "far from the last rate that we know, 11.5000 on" in page.text


def test_a_place_that_was_signed_for_before_is_valued_once(browser, session, make, company, staff):
    place = make.Participation(organisation=company)
    make.Participation(organisation=company, agreement=make.Agreement())  # is still to be signed
    browser.sign_in(staff)
    choose = browser.get("aid.enter_earlier", slug="fjordlyd").select("#place option")
    assert [option["value"] for option in choose] == ["", str(place.id)]
    browser.fill("aid.enter_earlier", EARLIER | {"place": str(place.id)}, slug="fjordlyd")
    assert session.scalars(select(AidEntry.about_id)).all() == [place.id]
    assert len(browser.get("aid.enter_earlier", slug="fjordlyd").select("#place option")) == 1


def test_the_industry_code_stands_on_the_line_for_the_register(
    browser, make, session, company, staff
):
    entry = make.AidEntry(organisation=company, kind=AidKind.GRANTED)
    session.add(AidNotice(entry=entry, register_due_on=days(9).date()))
    browser.sign_in(staff)
    assert "No industry code is known." in browser.get("aid.index").text
    assert "Not known." in browser.get("aid.account", slug="fjordlyd").text
    page = browser.fill(
        "aid.correct_industry", {"industry_code": "software"}, slug="fjordlyd", expect=422
    )  # fmt: skip
    assert "Write a code such as 62.010." in page.text
    browser.fill("aid.correct_industry", {"industry_code": " 62.010 "}, slug="fjordlyd")
    assert "No industry code" not in browser.get("aid.index").text
    browser.get("aid.register_lines")
    assert "62.010" in browser.response.text


def test_long_accounts_are_paged(browser, make, company, staff):
    for number in range(23):
        make.AidEntry(organisation=company, purpose=f"Grant {number}")
    browser.sign_in(staff)
    page = browser.get("aid.account", slug="fjordlyd")
    assert len(page.select("tbody tr")) == 20
    rest = browser.open("GET", page.select_one("a[rel=next]")["href"])
    assert len(rest.select("tbody tr")) == 3


def test_the_line_for_the_register_is_that_of_the_company_that_was_kept(
    app, browser, make, session, company, staff
):
    old = make.Organisation(display_name="Fjordlyd Studio", merged_into_id=company.id)
    entry = make.AidEntry(organisation=old, kind=AidKind.GRANTED)
    session.add(AidNotice(entry=entry, register_due_on=days(9).date()))
    browser.sign_in(staff)
    browser.get("aid.register_lines")
    assert "310000014" in browser.response.text
    assert "Fjordlyd Studio" not in browser.get("aid.index").text
    with app.test_request_context(), in_language("en"):
        assert contents(entry)["recipient"][1] == "310000014"


def test_the_page_of_an_organisation_that_is_no_member_leads_to_its_aid(browser, make, company):
    browser.sign_in(make.staff("programmes"))
    page = browser.get("members.organisation", slug=company.slug)
    assert page.main.find("a", href="/aid/organisations/fjordlyd")
