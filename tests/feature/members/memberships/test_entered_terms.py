"""The terms of membership hold as staff enter them: in rules, on pages and in letters."""

from datetime import UTC, date, datetime

from portal.members.memberships.jobs import announce_status_changes


def test_months_of_notice_set_the_last_day(time_machine, browser, make, member, letters):
    time_machine.move_to(datetime(2026, 6, 10, 9, tzinfo=UTC), tick=False)
    row = member(("2026-01-01", "2027-01-01"))
    slug = row.organisation.slug
    browser.sign_in(make.staff("membership"))
    browser.fill("members.membership_terms", {"resignation": "notice", "notice_months": "5"})
    chair = make.colleague(row.organisation, "representative")
    browser.sign_in(chair)
    assert "9 November 2026" in browser.get("members.resign", slug=slug).main.text
    browser.fill("members.resign", {"why": "We merge.", "sure": "y"}, slug=slug)
    assert row.ends_on == date(2026, 11, 10)
    assert "9 November 2026" in letters(chair.email)[-1].text.replace("\u00a0", " ")


def test_grace_and_months_to_come_back_set_the_days_of_a_lapse(
    time_machine, browser, make, member, letters, run_job_on
):
    time_machine.move_to(datetime(2025, 12, 20, 9, tzinfo=UTC), tick=False)
    row, staff = member(("2025-01-01", "2026-01-01")), make.staff("membership")
    slug, chair = row.organisation.slug, make.colleague(row.organisation)
    browser.sign_in(staff)
    browser.fill("members.membership_terms", {"grace_days": "10", "reinstatement_months": "2"})
    for day, until in (("2026-01-01", "10 January 2026"), ("2026-01-11", "11 March 2026")):
        run_job_on(announce_status_changes, day)
        assert until in letters(chair.email)[-1].text.replace("\u00a0", " ")
        browser.sign_in(staff)
        assert until in browser.get("members.membership", slug=slug).main.text
    for day, status in (("2026-03-12", 422), ("2026-03-11", 302)):
        browser.fill("members.renew", {"from_on": day}, slug=slug, expect=status)
