"""Members that nobody renewed hear once more of it, before their membership lapses."""

from datetime import date
from functools import partial

import pytest

from portal.members.memberships.jobs import announce_status_changes, look_after_applications
from portal.members.memberships.service import lapse_reminders


@pytest.fixture
def on(run_job_on):
    return partial(run_job_on, look_after_applications)


def test_a_member_hears_two_weeks_before_it_lapses(session, make, member, on, letters):
    row = member(("2025-01-01", "2026-01-01"))  # with 60 days of grace it lapses on 2 March
    chair = make.colleague(row.organisation, "representative")
    on("2026-02-15")
    assert letters(chair.email) == []
    for _ in range(2):
        on("2026-02-16")
    [letter] = letters(chair.email)
    assert "lapses after 1 March 2026" in letter.subject
    on("2026-02-28")
    assert len(letters(chair.email)) == 1


def test_who_is_renewed_leaves_or_was_never_invited_hears_nothing(
    session, make, member, on, letters
):
    last_year = ("2025-01-01", "2026-01-01")
    rows = [
        member(last_year, ("2026-01-01", "2027-01-01"), number=1),
        member(last_year, number=2, suspended_from=date(2026, 1, 10)),
        member(last_year, number=3, ends_on=date(2026, 2, 1), end_reason="resigned"),
        member(last_year, number=5, ends_on=date(2026, 2, 25), end_reason="resigned"),
    ]
    people = [make.colleague(row.organisation, "representative") for row in rows]
    from_a_list = member(last_year, number=4).organisation
    people.append(make.colleague(from_a_list, verified_at=None))
    on("2026-02-20")
    assert [letters(person.email) for person in people] == [[], [], [], [], []]


def test_members_that_left_at_new_year_keep_nobody_from_being_reminded(
    make, member, on, letters, monkeypatch
):
    monkeypatch.setattr(lapse_reminders, "MOST", 1)
    last_year = ("2025-01-01", "2026-01-01")
    member(last_year, number=1, ends_on=date(2026, 1, 1), end_reason="resigned")
    chair = make.colleague(member(last_year, number=2).organisation, "representative")
    for _ in range(2):
        on("2026-02-16")
    assert len(letters(chair.email)) == 1


def test_members_that_were_renewed_keep_nobody_from_being_reminded(
    make, member, on, letters, monkeypatch
):
    monkeypatch.setattr(lapse_reminders, "MOST", 1)
    last_year = ("2025-01-01", "2026-01-01")
    member(last_year, ("2026-01-01", "2027-01-01"), number=1)
    chair = make.colleague(member(last_year, number=2).organisation, "representative")
    on("2026-02-16")
    assert len(letters(chair.email)) == 1


def test_each_member_is_reminded_when_its_own_time_has_come(make, member, on, letters):
    rows = [member(("2025-01-01", after)) for after in ("2026-01-01", "2026-01-05")]
    chairs = [make.colleague(row.organisation, "representative") for row in rows]
    for day in ("2026-02-16", "2026-02-20"):
        on(day)
    assert [len(letters(chair.email)) for chair in chairs] == [1, 1]


@pytest.mark.parametrize(("last", "has_lapsed"), [("2020-01-01", True), ("2099-01-01", False)])
def test_who_renews_a_lapsed_member_reads_what_its_first_day_does(
    browser, make, member, last, has_lapsed
):
    row = member(("2019-01-01", last))
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.renew", slug=row.organisation.slug)
    assert ("This membership has lapsed" in page.text) is has_lapsed


def test_a_lapse_under_notice_promises_no_return_that_the_page_denies(
    browser, make, member, run_job_on, time_machine, letters
):
    time_machine.move_to("2026-12-15T09:00:00+01:00", tick=False)
    make.MembershipTerms(resignation="notice", notice_months=3)
    row = member(("2026-01-01", "2027-01-01"))
    rep, where = make.colleague(row.organisation, "representative"), {"slug": row.organisation.slug}
    browser.sign_in(rep)
    browser.fill("members.resign", {"why": "We move.", "sure": "y"}, **where)
    assert row.ends_on == date(2027, 3, 15)
    run_job_on(announce_status_changes, "2027-03-02")
    browser.sign_in(rep)
    assert "gets a new number" in browser.get("members.membership", **where).text
    written = " ".join(" ".join(each.text for each in letters(rep.email)).split())
    assert "has lapsed" in written
    run_job_on(announce_status_changes, "2027-03-20")
    browser.sign_in(make.staff("membership"))
    browser.get("members.renew", expect=404, **where)
    assert "with the same number" not in written
