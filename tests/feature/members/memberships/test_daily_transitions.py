"""What becomes of memberships when a day begins: told once, and never waited for."""

from datetime import date
from functools import partial

import pytest
from sqlalchemy import func, select

from portal.members.memberships.jobs import announce_status_changes, look_after_applications
from portal.members.memberships.service import status_changes
from portal.models import (
    AuditEvent,
    EndReason,
    MembershipNotice,
    OutgoingMail,
    TierRequest,
    TierRequestTakes,
)

TOLD = select(MembershipNotice.turn, MembershipNotice.on_day).order_by(MembershipNotice.told_at)


@pytest.fixture
def on(run_job_on):
    return partial(run_job_on, announce_status_changes)


def test_each_turn_is_told_once_however_often_the_worker_comes_round(
    session, make, member, on, letters, browser
):
    row = member(("2025-01-01", "2026-01-01"))
    chair = make.colleague(row.organisation, "representative")
    make.colleague(row.organisation, "member", email="plain@example.org")
    make.colleague(row.organisation, email="from-a-list@example.org", verified_at=None)
    on("2025-12-31")
    assert session.execute(TOLD).all() == []
    for _ in range(2):
        on("2026-01-01")
    assert session.execute(TOLD).all() == [("renewal_due", date(2026, 1, 1))]
    assert "due for renewal" in letters(chair.email)[0].subject
    assert "1\N{NO-BREAK SPACE}March 2026" in letters(chair.email)[0].text
    on("2026-03-01")
    assert len(session.execute(TOLD).all()) == 1
    on("2026-03-02")
    assert session.execute(TOLD).all()[1] == ("lapsed", date(2026, 3, 2))
    assert letters("plain@example.org") == letters("from-a-list@example.org") == []
    make.MembershipPeriod(membership=row, from_on=date(2026, 4, 1), to_on=date(2027, 1, 1))
    on("2026-04-01")
    assert session.execute(TOLD).all()[2] == ("reinstated", date(2026, 4, 1))
    told = session.scalars(select(AuditEvent.action).order_by(AuditEvent.seq)).all()
    assert told == ["membership.fell_due", "membership.lapsed", "membership.counts_again"]


def test_who_has_asked_to_go_on_is_not_told_to_ask(session, make, member, on, letters, browser):
    row = member(("2025-01-01", "2026-01-01"))
    chair = make.colleague(row.organisation, "representative")
    session.flush()
    wish = {"tier_id": row.periods[0].tier_id, "takes": TierRequestTakes.NEXT_PERIOD}
    session.add(
        TierRequest(membership=row, asked_by_id=chair.id, created_at=make.days(-30), **wish)
    )
    for day in ("2025-12-31", "2026-01-01", "2026-03-02"):
        on(day)
        browser.sign_in(chair)
        page = browser.get("site.desk")
        assert day == "2026-03-02" or "You have asked us about it already" in page.text
    due, lapsed = (letter.text for letter in letters(chair.email))
    for text in (due, lapsed):
        assert "You have asked us about it already" in text
        assert "Tell us if" not in text
    assert "Until 2\N{NO-BREAK SPACE}March 2027" in lapsed


def test_an_end_and_a_suspension_that_is_over_are_told(session, make, member, on):
    year = ("2025-01-01", "2027-01-01")
    member(year, number=1, ends_on=date(2026, 2, 1), end_reason=EndReason.RESIGNED)
    member(year, number=2, ends_on=date(2026, 2, 1), end_reason=EndReason.EXCLUDED)
    member(year, number=3, suspended_from=date(2026, 1, 1), suspended_to=date(2026, 2, 1))
    on("2026-01-31")
    on("2026-02-01")
    assert sorted(session.scalars(select(MembershipNotice.turn))) == ["over", "reinstated"]


def test_days_on_which_no_worker_ran_are_told_later_and_those_of_long_ago_not(
    session, make, member, on
):
    row = member(("2025-01-01", "2026-01-01"))
    make.colleague(row.organisation)
    on("2025-12-30")
    on("2026-01-10")
    assert session.execute(TOLD).all() == [("renewal_due", date(2026, 1, 1))]
    on("2026-06-01")  # it lapsed on 2 March: more than a month ago
    assert session.scalar(select(func.count(MembershipNotice.id))) == 1
    assert session.scalar(select(func.count(OutgoingMail.id))) == 1


def test_who_is_renewed_in_time_hears_nothing(session, member, on):
    member(("2025-01-01", "2026-01-01"), ("2026-01-01", "2027-01-01"))
    for day in ("2025-12-31", "2026-01-01", "2026-03-02"):
        on(day)
    assert session.execute(TOLD).all() == []


def test_what_staff_enter_later_that_day_is_told_too(session, make, member, on, letters):
    row = member(("2025-01-01", "2027-01-01"))
    chair = make.colleague(row.organisation, "representative")
    on("2026-02-01")
    row.ends_on, row.end_reason = date(2026, 2, 1), EndReason.RESIGNED
    for _ in range(2):
        on("2026-02-01")
    assert len(letters(chair.email)) == 1


def test_who_has_another_membership_is_not_told_that_it_is_over(make, member, on, letters):
    year = ("2026-01-01", "2027-01-01")
    company = member(year).organisation
    member(year, organisation=company, ends_on=date(2026, 2, 1), end_reason=EndReason.MERGED)
    chair = make.colleague(company, "representative")
    on("2026-02-01")
    assert letters(chair.email) == []


def test_who_gave_notice_is_not_asked_whether_it_should_go_on(make, member, on, letters):
    row = member(("2025-01-01", "2026-01-01"), ends_on=date(2026, 2, 1), end_reason="resigned")
    chair = make.colleague(row.organisation, "representative")
    on("2026-01-01")
    assert letters(chair.email) == []


def test_who_has_lapsed_by_the_time_the_worker_is_back_does_not_read_that_it_still_counts(
    session, make, member, on, letters
):
    make.MembershipTerms(grace_days=14)
    chair = make.colleague(member(("2025-01-01", "2026-01-01")).organisation, "representative")
    on("2025-12-30")
    on("2026-01-20")
    [letter] = letters(chair.email)
    assert "has lapsed" in letter.subject
    assert sorted(session.scalars(select(MembershipNotice.turn))) == ["lapsed", "renewal_due"]


def test_a_late_letter_that_renewal_is_due_does_not_come_with_the_last_reminder(
    make, member, on, run_job_on, letters
):
    make.MembershipTerms(grace_days=30)
    chair = make.colleague(member(("2025-01-01", "2026-01-01")).organisation, "representative")
    on("2025-12-30")
    on("2026-01-20")
    run_job_on(look_after_applications, "2026-01-20")
    [letter] = letters(chair.email)
    assert "lapses after 30 January 2026" in letter.subject


def test_who_lapses_or_counts_again_by_other_days_of_grace_is_told(make, member, on, letters):
    terms = make.MembershipTerms(grace_days=60)
    chair = make.colleague(member(("2025-01-01", "2026-01-01")).organisation, "representative")
    for day, grace in (("01", 60), ("01", 14), ("02", 14), ("02", 90), ("03", 90)):
        terms.grace_days = grace
        on(f"2026-02-{day}")
    told = sorted(letter.subject.split()[-1] for letter in letters(chair.email))
    assert told == ["again", "lapsed"]


def test_a_late_farewell_names_the_last_day(make, member, on, letters):
    row = member(("2025-01-01", "2026-01-01"), ends_on=date(2026, 1, 1), end_reason="resigned")
    chair = make.colleague(row.organisation, "representative")
    on("2025-12-30")
    on("2026-01-20")
    [letter] = letters(chair.email)
    assert "Its last day was 31 December 2025." in " ".join(letter.text.split())


def test_more_members_than_one_lot_are_all_told(session, member, on, monkeypatch):
    monkeypatch.setattr(status_changes, "LOT", 2)
    for _each in range(3):
        member(("2025-01-01", "2026-01-01"))
    on("2026-01-01")
    assert session.execute(TOLD).all() == [("renewal_due", date(2026, 1, 1))] * 3


def test_who_was_suspended_long_ago_is_told_as_others_are(session, make, member, on):
    row = member(("2025-01-01", "2026-01-01"))
    make.FormerSuspension(membership_id=row.id, from_on=date(2025, 3, 1), to_on=date(2025, 6, 1))
    on("2026-01-01")
    assert session.execute(TOLD).all() == [("renewal_due", date(2026, 1, 1))]


def test_who_counts_again_on_the_day_of_lapsing_is_told(make, member, on, letters):
    terms = make.MembershipTerms(grace_days=60)
    chair = make.colleague(member(("2025-01-01", "2026-01-01")).organisation, "representative")
    for day, grace in (("01", 60), ("02", 60), ("02", 90), ("02", 90), ("03", 90)):
        terms.grace_days = grace
        on(f"2026-03-{day}")
    told = sorted(letter.subject.split()[-1] for letter in letters(chair.email))
    assert told == ["again", "lapsed"]


def test_who_is_started_anew_on_the_day_of_lapsing_is_told(
    browser, make, member, silver, on, letters
):
    company = member(("2025-01-01", "2026-01-01")).organisation
    chair = make.colleague(company, "representative")
    for day in ("2026-03-01", "2026-03-02"):
        on(day)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.start_membership", {"tier": str(silver.id)}, slug=company.slug)
    for day in ("2026-03-02", "2026-03-03"):
        on(day)
    told = sorted(letter.subject.split()[-1] for letter in letters(chair.email))
    assert told == ["again", "lapsed"]


def test_who_gets_more_days_on_the_eve_of_lapsing_hears_of_neither(make, member, on, letters):
    terms = make.MembershipTerms(grace_days=60)
    chair = make.colleague(member(("2025-01-01", "2026-01-01")).organisation, "representative")
    for day, grace in (("01", 60), ("02", 90), ("03", 90)):
        terms.grace_days = grace
        on(f"2026-03-{day}")
    assert letters(chair.email) == []
