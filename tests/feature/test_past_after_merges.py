"""What is over reads as before once companies or accounts are merged."""

import csv
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.aid import notices
from portal.excellence.assessments.queries.results import results_by_year
from portal.extensions import db
from portal.members.privacy.retention import batches
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import AidEntry, AuditEvent, DeadlineExtension
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.governance.merges import (
    BOUGHT,
    BUYER,
    buyer_and_bought,
    merge_organisations,
    merge_people,
)
from tests.support.own_data import in_copy

pytestmark = pytest.mark.both_databases


@pytest.fixture
def read_file(browser):
    def columns(wanted, endpoint, **values):
        browser.get(endpoint, kind="csv", **values)
        lines = browser.response.text.lstrip("\ufeff").splitlines()
        return [[row[key] for key in wanted] for row in csv.DictReader(lines, delimiter=";")]

    return columns


@pytest.fixture
def approved_meeting(make, browser):
    """A meeting of a board that had its quorum by Per, who sits for a company."""
    board, company = make.Body(quorum_percent=50), make.voting_member()
    chair, absent = make.BodySeat(body=board, role="chair"), make.BodySeat(body=board)
    per = make.colleague(company, name="Per Dahl")
    seat = make.BodySeat(body=board, person=per, organisation=company)
    meeting = make.BodyMeeting(body=board, starts_at=days(-1), state="held")
    item = make.AgendaItem(
        meeting=meeting, purpose="decide", proposal="Borrow.", minutes_text="Yes."
    )
    for each, presence in ((chair, "present"), (seat, "present"), (absent, "absent")):
        make.MeetingAttendance(meeting=meeting, seat=each, presence=presence)
    browser.sign_in(chair.person)
    browser.fill("governance.resolve", {"outcome": "adopted"}, id=item.id)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    for person in (per, chair.person):
        browser.sign_in(person)
        browser.send("governance.approve_minutes", id=meeting.id)
    return meeting, per


def test_who_sat_for_a_company_was_there_and_counts_in_corrected_minutes(
    app, session, make, browser, approved_meeting
):
    meeting, per = approved_meeting
    merge_people(app, session, make, make.Person(name="P. Dahl"), per)
    assert "Per Dahl" in browser.get("governance.meeting", id=meeting.id).main.text
    browser.send("governance.reopen_minutes", id=meeting.id)
    browser.send("governance.send_minutes", id=meeting.id, expect=302)


@pytest.mark.parametrize(("buyers", "boughts"), [(5, 1), (1, 5), (0, 5), (5, 0)])
def test_corrected_minutes_give_each_member_the_votes_that_it_had(
    app, session, make, browser, buyers, boughts
):
    make.MembershipTerms(votes_counted="by_tier")
    assembly = make.Body(kind="assembly")
    both = make.voting_member(buyers, **BUYER), make.voting_member(boughts, **BOUGHT)
    meeting = make.BodyMeeting(body=assembly, starts_at=days(-3), state="held", electorate=2)
    make.AgendaItem(meeting=meeting, minutes_text="Agreed.")
    for each in both:
        make.MemberAttendance(meeting=meeting, organisation=each, presence="present")
    browser.sign_in(make.BodySeat(body=assembly, role="chair").person)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    merge_organisations(app, session, make, *both)
    browser.send("governance.reopen_minutes", id=meeting.id)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    text = " ".join(browser.get("governance.minutes", id=meeting.id).main.get_text(" ").split())
    assert f"Bought ({boughts}), Buyer ({buyers})" in text
    assert f"{bool(buyers) + bool(boughts)} of " in text


@pytest.mark.parametrize(("old", "same_business"), [(BOUGHT, False), (BOUGHT, True), ({}, False)])
def test_a_grant_is_reported_under_the_number_that_got_it(
    app, session, make, browser, read_file, old, same_business
):
    entry = make.AidEntry(organisation=make.Organisation(**old))
    browser.sign_in(make.staff("programmes"))
    browser.send("aid.list_for_register", id=entry.id)
    both = make.Organisation(**BUYER), entry.organisation
    merge_organisations(app, session, make, *both, same_business=same_business)
    recipient = old or BUYER
    assert read_file(["Organisation number"], "aid.register_lines") == [[recipient["number"]]]
    with app.test_request_context():
        named = notices.contents(db.session.get_one(AidEntry, entry.id))["recipient"]
    assert named[:2] == [recipient["legal_name"], recipient["number"]]


def test_an_application_has_the_number_of_who_applied(app, session, make, browser, read_file):
    buyer, bought = buyer_and_bought(make)
    call = make.Application(organisation=bought, sent=True, state="unsuccessful").call
    merge_organisations(app, session, make, buyer, bought)
    browser.sign_in(make.staff("programmes"))
    wanted = ["Applicant", "Organisation number"]
    rows = read_file(wanted, "programmes.export_applications", id=call.id)
    assert rows == [["Bought", BOUGHT["number"]]]


@pytest.mark.parametrize("other", [BOUGHT, {}], ids=["takeover", "duplicate"])
def test_the_list_for_invoices_of_a_past_event_stays(app, session, make, browser, read_file, other):
    event, both = make.Event(past=True), (make.Organisation(**BUYER), make.Organisation(**other))
    ticket = make.ticket(event, 10)
    for company, reference in zip(both, ("PO-1", ""), strict=True):
        registration = make.Registration(
            event=event, organisation=company, purchase_reference=reference,
            registered_by=make.colleague(company),
        )  # fmt: skip
        make.delegate(ticket, registration=registration)
    browser.sign_in(make.staff("events"))
    wanted = ["Name", "Organisation", "Purchase reference", "Registered by"]
    before = read_file(wanted, "events.export_delegates", slug=event.slug)
    assert "registrations_over" in merge_organisations(app, session, make, *both)
    assert read_file(wanted, "events.export_delegates", slug=event.slug) == before


def test_the_labels_results_of_earlier_years_count_both(app, session, make, at):
    at(datetime(2026, 3, 2, 9, tzinfo=UTC))
    both, first, last = buyer_and_bought(make), date(2025, 2, 1), date(2025, 8, 31)
    may = datetime(2025, 5, 5, tzinfo=UTC)
    ticket = make.ticket(make.Event(starts_at=may, ends_at=may.replace(day=6), past=True), 9)
    for each in both:
        membership = make.Membership(organisation=each)
        make.MembershipPeriod(membership=membership, from_on=first, to_on=date(2027, 1, 1))
        cohort = make.Cohort(state="completed", starts_on=first, ends_on=last)
        days_there = {"joined_on": first, "left_on": last}
        make.Participation(cohort=cohort, organisation=each, state="graduated", **days_there)
        make.delegate(ticket, organisation=each)
    merge_organisations(app, session, make, *both)
    with app.test_request_context():
        rows = dict(results_by_year(date(2026, 3, 2))["rows"])
    counted = [rows[key] for key in ("members", "programmes", "companies_at_fairs")]
    assert counted == [[2, 1], [2, 0], [2, 0]]


@pytest.mark.parametrize("other", [BOUGHT, {}], ids=["takeover", "duplicate"])
def test_the_reason_for_more_time_goes_with_the_application(app, browser, session, make, other):
    buyer, bought = make.Organisation(**BUYER), make.Organisation(**other)
    call = make.Call(zone="UTC")
    browser.sign_in(make.staff("programmes"))
    given = {"organisation": bought.display_name, "until": f"{make.days(9):%Y-%m-%dT12:00}"}
    browser.send("programmes.extensions", given | {"reason": "Kari is ill."}, id=call.id)
    make.Application(call=call, organisation=bought, sent=True, state="withdrawn")
    merge_organisations(app, session, make, buyer, bought)
    with app.app_context(), transaction():
        assert batches.clear_batch(BY_KEY["programme_applications"], now=make.days(900)) == 1
    session.rollback()
    left = [session.scalars(select(c)).all() for c in (DeadlineExtension.reason, AuditEvent.note)]
    assert [texts.count("Kari is ill.") for texts in left] == [0, 0]


def test_a_copy_names_the_company_in_which_somebody_had_a_role(app, session, make):
    buyer, bought = buyer_and_bought(make)
    kari = make.colleague(bought, "administrator")
    merge_organisations(app, session, make, buyer, bought)
    assert [row["organisation"] for row in in_copy(app, kari, "affiliations")] == ["Bought"]


def test_the_reason_goes_where_both_were_given_more_time(app, browser, session, make):
    new, old = buyer_and_bought(make)
    call = make.Call(zone="UTC")
    browser.sign_in(make.staff("programmes"))
    for each in (old, new):
        given = {"organisation": each.display_name, "until": f"{make.days(9):%Y-%m-%dT12:00}"}
        browser.send("programmes.extensions", given | {"reason": "Kari is ill."}, id=call.id)
    make.Application(call=call, organisation=old, sent=True, state="withdrawn")
    merge_organisations(app, session, make, new, old, same_business=True)
    with app.app_context(), transaction():
        assert batches.clear_batch(BY_KEY["programme_applications"], now=make.days(900)) == 1
    session.rollback()
    assert "Kari is ill." not in browser.get("programmes.extensions", id=call.id).text
    left = [session.scalars(select(c)).all() for c in (DeadlineExtension.reason, AuditEvent.note)]
    assert [texts.count("Kari is ill.") for texts in left] == [0, 0]
