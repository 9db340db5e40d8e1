"""Whoever looks after membership finds on the desk whose next year nobody has entered."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import RenewalRun


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to("2026-12-10T09:00:00+01:00", tick=False)


def lines(browser):
    return [each.get_text(" ", strip=True) for each in browser.get("site.desk").select("main li")]


def test_staff_are_asked_to_renew_who_runs_out_soon_or_did(make, member, browser):
    this_year = ("2026-01-01", "2027-01-01")
    member(("2025-11-15", "2026-11-15"), number=1)
    member(this_year, number=2)
    member(this_year, ("2027-01-01", "2028-01-01"), number=3)
    member(this_year, number=4, ends_on=date(2027, 1, 1), end_reason="resigned")
    member(this_year, number=5, suspended_from=date(2026, 12, 1))
    member(("2025-01-01", "2026-01-01"), number=6)  # which has lapsed
    browser.sign_in(make.staff("membership"))
    assert any("Renew 2 memberships" in line and "Overdue" in line for line in lines(browser))
    form = browser.get("members.new_renewals").select_one("[name=last_from]")
    assert form["value"] <= "2026-11-14"


@pytest.mark.both_databases
def test_a_suspension_to_come_keeps_nobody_off_the_desk(make, member, browser):
    for first in (date(2026, 12, 11), date(2027, 2, 1)):
        member(("2026-01-01", "2027-01-01"), suspended_from=first, suspended_to=date(2027, 3, 1))
    browser.sign_in(make.staff("membership"))
    assert any("Renew 2 memberships" in line for line in lines(browser))


def test_nobody_is_asked_where_all_are_renewed(make, member, browser):
    member(("2026-01-01", "2027-01-01"), ("2027-01-01", "2028-01-01"))
    browser.sign_in(make.staff("membership"))
    assert not any("Renew" in line for line in lines(browser))


def proposed_run(browser, session, work):
    browser.fill("members.new_renewals", {})
    work()
    return browser.get("members.renewal_run", id=session.scalar(select(RenewalRun.id))).text


def test_the_desk_and_the_proposed_run_look_equally_far(
    browser, session, make, member, work, time_machine
):
    time_machine.move_to("2026-11-19T09:00:00+01:00", tick=False)
    member(("2025-12-01", "2026-12-01"))
    for _each in range(2):
        member(("2026-01-01", "2027-01-01"))
    browser.sign_in(make.staff("membership"))
    [line] = [each for each in lines(browser) if "Renew" in each]
    assert "Renew 3 members" in proposed_run(browser, session, work)
    assert "Renew 3 memberships" in line


def test_the_desk_counts_no_period_that_a_run_does_not_find(
    browser, session, make, member, work, time_machine
):
    time_machine.move_to("2026-12-10T09:00:00+01:00", tick=False)
    member(("2025-12-16", "2026-12-16"), ("2026-12-16", "2027-01-01"))  # a bridge to the new year
    browser.sign_in(make.staff("membership"))
    assert "There is nothing to renew" in proposed_run(browser, session, work)
    assert not [each for each in lines(browser) if "Renew" in each]
