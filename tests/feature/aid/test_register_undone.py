"""Aid that is missing in the public register, or is not there after all, is due from its day."""

from datetime import UTC, date, datetime

from sqlalchemy import select

from portal.aid.queries.ledger import REGISTER
from portal.aid.rules import working_days_after
from portal.models import AidKind, AidNotice, CompanyRecord, ExchangeRate, Reminder
from tests.factories import days
from tests.support.browser import filled_in
from tests.support.spreadsheets import read_csv


def test_the_time_for_a_correction_goes_with_the_registration(browser, session, make):
    entry = make.AidEntry(kind=AidKind.GRANTED, granted_on=days(-15).date())
    due = working_days_after(entry.granted_on, entry.scheme.register_days)
    session.add(notice := AidNotice(entry_id=entry.id, register_due_on=due))
    browser.sign_in(make.staff("programmes"))
    noted = {"registered_on": days(0).date().isoformat(), "reference": "R-1"}
    browser.fill("aid.registered", noted, id=entry.id)
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    assert notice.register_due_on > due
    browser.press("aid.registered", "It is not there after all", id=entry.id)
    assert notice.register_due_on == due


def test_only_the_grant_that_is_to_be_corrected_is_reminded_of_anew(browser, session, make):
    own, other = (
        AidNotice(entry=make.AidEntry(kind=AidKind.GRANTED), register_due_on=days(5).date())
        for _each in range(2)
    )
    session.add_all([own, other])
    session.flush()
    for each in (own, other):
        session.add(Reminder(subject_id=each.id, rule=REGISTER, sent_at=days(0)))
    browser.sign_in(make.staff("programmes"))
    browser.fill("aid.registered", {"registered_on": days(0).date().isoformat()}, id=own.entry_id)
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=own.entry_id)
    assert session.scalars(select(Reminder.subject_id).filter_by(rule=REGISTER)).all() == [other.id]


def test_another_reference_does_not_say_that_the_sum_is_corrected(browser, session, make):
    entry = make.AidEntry(kind=AidKind.GRANTED, granted_on=days(-15).date())
    session.add(notice := AidNotice(entry_id=entry.id, register_due_on=days(5).date()))
    browser.sign_in(make.staff("programmes"))
    assert not browser.get("aid.registered", id=entry.id).select("#corrected")
    browser.fill("aid.registered", {"registered_on": days(0).date().isoformat()}, id=entry.id)
    browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    asked = browser.get("aid.registered", id=entry.id).text
    assert "It said EUR 20,000, and has to say EUR 15,000." in asked
    browser.fill("aid.registered", {"reference": "R-11"}, id=entry.id)
    assert notice.register_reference == "R-11"
    assert "The register says EUR 20,000. Correct it there." in browser.get("aid.index").text


def test_an_industry_code_that_is_emptied_is_asked_for_at_once(browser, session, make):
    company = make.Organisation()
    record = CompanyRecord(organisation_id=company.id, asked_at=days(-1))
    session.add(record)
    browser.sign_in(make.staff("programmes"))
    browser.fill("aid.correct_industry", {"industry_code": ""}, slug=company.slug)
    assert record.retry_at is not None


def test_aid_that_was_entered_later_is_listed_for_the_register_when_staff_say_so(
    browser, session, make
):
    entry = make.AidEntry(kind=AidKind.EARLIER, granted_on=days(-60).date(), purpose="A stand")
    slug = entry.organisation.slug
    browser.sign_in(make.staff("programmes"))
    assert "Every grant is in the register." in browser.get("aid.index").text
    assert browser.get("aid.account", slug=slug).select(f"a[href$='{entry.id}/notice.pdf']")

    browser.press("aid.account", "List for the register A stand", slug=slug)
    browser.send("aid.list_for_register", id=entry.id)  # from a page that was open already
    notice = session.scalars(select(AidNotice)).one()
    assert notice.register_due_on == working_days_after(entry.granted_on, 20)
    assert "A stand" in browser.get("aid.index").text
    assert "List for the register" not in browser.get("aid.account", slug=slug).text

    browser.fill("aid.registered", {"registered_on": days(0).date().isoformat()}, id=entry.id)
    assert "Every grant is in the register." in browser.get("aid.index").text
    second = make.AidEntry(organisation=entry.organisation, scheme=entry.scheme, purpose="A course")
    browser.send("aid.list_for_register", id=second.id)
    assert "A course" in browser.get("aid.index").text


def test_aid_from_others_is_not_ours_to_register(browser, make):
    entry = make.AidEntry(kind=AidKind.DECLARED, grantor="The county")
    browser.sign_in(make.staff("programmes"))
    assert (
        "List for the register" not in browser.get("aid.account", slug=entry.organisation.slug).text
    )
    browser.send("aid.list_for_register", id=entry.id, expect=404)


def test_the_line_for_the_register_has_the_legal_name(browser, session, make):
    team = make.Organisation(display_name="Lydboksen", legal_name="Kari Lie Lyd")
    entry = make.AidEntry(organisation=team, kind=AidKind.GRANTED)
    session.add(AidNotice(entry=entry, register_due_on=days(5).date()))
    browser.sign_in(make.staff("programmes"))
    assert "No organisation number is known." in browser.get("aid.index").text
    browser.get("aid.register_lines")
    assert browser.response.text.splitlines()[1].startswith(";Kari Lie Lyd;")


def test_a_sum_that_shrank_since_the_list_was_read_is_pointed_out(
    browser, another_browser, session, make
):
    entry = make.AidEntry(kind=AidKind.GRANTED)
    session.add(notice := AidNotice(entry_id=entry.id, register_due_on=days(5).date()))
    browser.sign_in(make.staff("programmes"))
    link = browser.get("aid.index").select_one("a[href*='/registered']")["href"]
    another_browser.sign_in(make.staff("programmes"))
    another_browser.fill("aid.take_back", {"amount": "5 000", "reason": "Left early"}, id=entry.id)
    noted = filled_in(browser.open("GET", link).main.form)
    noted["registered_on"] = days(0).date().isoformat()
    page = browser.open("POST", link, data=noted, expect=422)
    assert notice.registered_cents is None
    assert "The grant has changed to" in page.text
    assert browser.get("aid.index").select("a[href$='cents=1500000']")
    browser.open("POST", link, data=filled_in(page.main.form), expect=302)
    assert notice.registered_cents == 15_000_00


def test_the_line_for_the_register_has_the_grant_and_the_day_by_which_it_is_due(
    browser, session, make, at
):
    at(now := datetime(2026, 3, 23, 10, tzinfo=UTC))
    company = make.Organisation(legal_name="Fjordlyd AS")
    make.AidHistory(organisation_id=company.id)
    make.AidScheme(key="small")
    rate = {"currency": "EUR", "millionths": 11_500_000, "asked_at": now}
    session.add(ExchangeRate(quoted_on=now.date(), **rate))
    browser.sign_in(make.staff("programmes"))
    grant = {"scheme": "small", "purpose": "Advice", "amount": "23 000", "declared": "y"}
    browser.fill("aid.grant", grant, slug=company.slug)
    due = browser.get("aid.index").select_one("td[data-label='Register by']")
    assert due.text.split() == ["23", "April", "2026"]  # Easter lies between
    browser.get("aid.register_lines")
    [line] = read_csv(browser.response.data)
    wanted = {
        "Organisation": "Fjordlyd AS", "Granted on": date(2026, 3, 23), "Euro": 2_000,
        "Kroner": 23_000, "Legal basis": "Regulation (EU) 2023/2831", "For what": "Advice",
        "Register by": date(2026, 4, 23),
    }  # fmt: skip
    assert {heading: line[heading] for heading in wanted} == wanted
