"""What is refused about a membership or a run of renewals, and how that is said."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import RenewalLine, RenewalVerdict, TierRequest
from tests.support.open_forms import OpenForm, refusal_of_button, unchanged

YEAR = ("2026-01-01", "2027-01-01")
WINDOW = {"last_from": "2026-12-01", "last_until": "2026-12-31"}


@pytest.fixture(autouse=True)
def _staff_in_november(time_machine, browser, make):
    time_machine.move_to("2026-11-10T09:00:00+01:00", tick=False)
    browser.sign_in(make.staff("membership"))


@pytest.fixture
def line(browser, session, member, work):
    """The only line of a run that is ready to be started."""
    member(YEAR)
    browser.fill("members.new_renewals", WINDOW)
    work()
    return session.scalars(select(RenewalLine)).one()


def test_a_first_period_ends_after_it_begins(browser, make, gold):
    typed = {"tier": gold.id, "from_on": "2026-12-01", "to_on": "2026-11-01"}
    form = OpenForm(browser, "members.start_membership", typed, slug=make.Organisation().slug)
    assert "must come after the first" in form.refusal(at="to_on")


def test_no_period_outlasts_an_end_that_was_set_meanwhile(browser, member):
    slug = member(YEAR).organisation.slug
    form = OpenForm(browser, "members.renew", {"to_on": "2028-01-01"}, slug=slug)
    browser.fill(
        "members.end_membership", {"ends_on": "2027-06-01", "reason": "dissolved"}, slug=slug
    )
    assert "The membership ends before this period" in form.refusal(at="to_on")


def test_an_exclusion_does_not_begin_in_the_past(browser, member):
    typed = {"reason": "Has not paid.", "from_on": "2026-11-09"}
    form = OpenForm(browser, "members.exclude", typed, slug=member(YEAR).organisation.slug)
    assert "does not begin before today" in form.refusal(at="from_on")


def test_a_suspension_is_lifted_once(browser, member):
    slug = member(YEAR, suspended_from=date(2026, 10, 1)).organisation.slug
    browser.send("members.lift_suspension", slug=slug)
    assert "not suspended" in refusal_of_button(browser, "members.lift_suspension", slug=slug)


def test_a_request_that_comes_second_keeps_its_words(browser, another_browser, make, member):
    firm = member(YEAR).organisation
    browser.sign_in(make.colleague(firm))
    form = OpenForm(
        browser, "members.ask_about_membership", {"message": "A year more."}, slug=firm.slug
    )
    another_browser.sign_in(make.colleague(firm))
    another_browser.fill("members.ask_about_membership", slug=firm.slug)
    assert "asked for something already" in form.refusal()


def test_a_reason_to_decline_what_was_taken_back_is_kept(
    browser, another_browser, session, make, member
):
    firm = member(YEAR).organisation
    another_browser.sign_in(make.colleague(firm))
    another_browser.fill("members.ask_about_membership", slug=firm.slug)
    id = session.scalar(select(TierRequest.id))
    form = OpenForm(browser, "members.decline_tier_request", {"reason": "Not now."}, id=id)
    another_browser.send("members.withdraw_tier_request", slug=firm.slug, id=id)
    assert "This cannot be done now" in form.refusal()


def test_the_window_of_a_run_does_not_go_backwards(browser):
    form = OpenForm(browser, "members.new_renewals", WINDOW | {"last_until": "2026-11-30"})
    assert "must not come before the first" in form.refusal(at="last_until")


def test_a_member_is_left_out_and_taken_in_once_by_two_presses(browser, session, line):
    for button, verdict in ("leave_out", RenewalVerdict.BY_HAND), ("take_in", RenewalVerdict.RENEW):
        browser.send(f"members.{button}", id=line.run_id, line_id=line.id)
        with unchanged(session):
            browser.send(f"members.{button}", id=line.run_id, line_id=line.id)
        assert line.verdict is verdict


def test_only_a_run_that_can_be_stopped_asks_for_that(browser, line, work):
    where = {"id": line.run_id, "line_id": line.id}
    browser.send("members.start_renewals", {"edited_version": line.run.version}, id=line.run_id)
    assert "Stop it first" in refusal_of_button(browser, "members.leave_out", **where)
    work()
    assert "It is “Done”" in refusal_of_button(browser, "members.leave_out", **where)


def test_a_run_that_was_thrown_away_says_so(browser, line):
    id, seen = line.run_id, {"edited_version": line.run.version}
    browser.send("members.discard_renewals", id=id)
    assert "Thrown away" in refusal_of_button(browser, "members.leave_out", id=id, line_id=line.id)
    assert "Thrown away" in refusal_of_button(
        browser, "members.start_renewals", answers=seen, id=id
    )
