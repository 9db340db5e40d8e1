"""An organisation with a second membership: one that follows, or one that came to nothing."""

from datetime import date

import pytest
from sqlalchemy import select, update

from portal.core.errors import Refused
from portal.members.memberships import jobs
from portal.models import (
    EndReason,
    Exclusion,
    Membership,
    MembershipPeriod,
    MembershipTier,
    OutgoingMail,
)
from tests.factories import days
from tests.feature.governance.merges import merge_organisations


@pytest.fixture(autouse=True)
def june(time_machine):
    time_machine.move_to("2026-06-10T09:00:00+02:00", tick=True)


@pytest.fixture
def fjord(june, make, browser):
    organisation = make.Organisation(display_name="Fjord")
    make.colleague(organisation)
    browser.sign_in(make.staff("membership"))
    return organisation


@pytest.fixture
def gold(make, fjord):
    """Return a membership of this year, under notice."""
    ending = {"ends_on": date(2027, 1, 1), "end_reason": EndReason.RESIGNED}
    row = make.Membership(organisation=fjord, notice_given_on=date(2026, 5, 1), **ending)
    year = {"from_on": date(2026, 1, 1), "to_on": date(2027, 1, 1)}
    make.MembershipPeriod(membership=row, tier=make.MembershipTier(name_en="Gold"), **year)
    return row


@pytest.fixture
def start_silver(browser, make, fjord):
    def start(from_on):
        silver = make.MembershipTier(code="silver", name_en="Silver", rank=2)
        days = {"tier": str(silver.id), "from_on": from_on, "to_on": "2027-12-31"}
        browser.fill("members.start_membership", days, slug=fjord.slug)

    return start


@pytest.fixture
def annul(browser, make):
    def approve_by_mistake(organisation):
        row = make.MembershipApplication(organisation=organisation, sent=True)
        browser.fill("members.approve_joining", id=row.id)
        browser.press("members.membership", "Take the last period back", slug=organisation.slug)
        return row.membership

    return approve_by_mistake


def shown(browser, organisation):
    page = browser.get("members.membership", slug=organisation.slug)
    return page.select_one(".stat--name strong").text, " ".join(page.main.text.split())


def test_the_page_is_about_the_one_that_runs_and_names_the_next(browser, fjord, gold, start_silver):
    start_silver("2027-01-01")
    kind, text = shown(browser, fjord)
    assert (kind, "Take the notice back" in text) == ("Gold", False)
    assert "A new membership follows on 1 January 2027: Silver." in text
    browser.send("members.withdraw_notice", slug=fjord.slug, expect=409)
    browser.fill("members.suspend", {"from_on": "2026-06-10"}, slug=fjord.slug)
    assert gold.suspended_from == date(2026, 6, 10)


def test_the_next_is_taken_back_and_then_the_notice(browser, session, fjord, gold, start_silver):
    start_silver("2027-01-01")
    session.execute(update(MembershipPeriod).values(created_at=days(-90)))
    assert "A new membership follows" in browser.get("members.organisation", slug=fjord.slug).text
    browser.press("members.membership", "Take it back", slug=fjord.slug)
    browser.press("members.membership", "Take the notice back", slug=fjord.slug)
    assert (session.scalars(select(Membership)).all(), gold.ends_on) == ([gold], None)


def test_an_end_does_not_reach_into_the_next_and_a_dissolved_member_loses_both(
    browser, session, fjord, gold, start_silver
):
    start_silver("2027-01-01")
    ending = {"reason": "dissolved", "ends_on": "2027-07-01"}
    page = browser.fill("members.end_membership", ending, slug=fjord.slug, expect=422)
    assert "Choose that day at the latest." in page.text
    browser.fill("members.end_membership", ending | {"ends_on": "2026-12-01"}, slug=fjord.slug)
    ends = session.scalars(select(Membership.ends_on).order_by(Membership.ends_on)).all()
    assert ends == [date(2026, 6, 10), date(2026, 12, 1)]
    browser.fill("members.end_membership", ending | {"ends_on": "2026-05-01"}, slug=fjord.slug)
    kind, text = shown(browser, fjord)
    assert (kind, "follows" in text) == ("Gold", False)


def test_an_empty_one_does_not_keep_a_notice_from_being_taken_back(browser, make, fjord, gold):
    empty = make.Membership(organisation=fjord)
    browser.press("members.membership", "Take the notice back", slug=fjord.slug)
    assert (gold.ends_on, empty.ends_on) == (None, date(2026, 6, 10))


def test_an_exclusion_ends_both_and_an_appeal_brings_back_the_one_that_ran(
    browser, session, make, fjord, gold, start_silver
):
    start_silver("2027-01-01")
    browser.fill("members.exclude", {"reason": "Fraud."}, slug=fjord.slug)
    browser.sign_in(make.staff("membership"))
    browser.send("members.decide_exclusion", id=session.scalar(select(Exclusion.id)))
    assert session.scalars(select(Membership.ends_on)).all() == [date(2026, 6, 10)] * 2
    browser.press("members.membership", "Take the exclusion back", slug=fjord.slug)
    assert gold.ends_on is None


@pytest.mark.parametrize(("from_on", "is_told"), [("2027-01-01", False), ("2027-07-01", True)])
def test_a_member_hears_of_the_end_unless_the_next_follows_at_once(
    app, session, time_machine, gold, start_silver, from_on, is_told
):
    start_silver(from_on)
    time_machine.move_to("2027-01-01T09:00:00+01:00")
    with app.app_context():
        jobs.announce_status_changes()
    subjects = session.scalars(select(OutgoingMail.subject)).all()
    assert any("is over" in subject for subject in subjects) == is_told, subjects


def test_who_lapsed_and_comes_back_later_reads_the_new_kind(
    browser, session, make, fjord, start_silver
):
    year = {"from_on": date(2025, 1, 1), "to_on": date(2026, 1, 1)}
    make.MembershipPeriod(membership=make.Membership(organisation=fjord), **year)
    start_silver("2026-08-01")
    make.Benefit(tier=session.scalar(select(MembershipTier).filter_by(code="silver")))
    kind, text = shown(browser, fjord)
    assert (kind, "Note that a benefit was used" in text) == ("Silver", False)


def test_a_merge_ends_the_empty_one(app, session, make, fjord, gold, annul):
    twin = make.Organisation()
    empty = annul(twin)
    merge_organisations(app, session, make, twin, fjord)
    session.expire_all()
    assert (gold.ends_on, empty.ends_on) == (date(2027, 1, 1), date(2026, 6, 10))


def test_an_empty_one_is_no_reason_to_turn_an_application_down(browser, make, fjord, annul):
    empty = annul(fjord)
    again = make.MembershipApplication(organisation=fjord, sent=True)
    browser.fill("members.approve_joining", id=again.id)
    assert (again.membership, len(empty.periods)) == (empty, 1)


def test_an_empty_one_that_was_ended_hides_no_other(browser, session, fjord, gold, annul):
    gold.ends_on = date(2026, 4, 1)
    session.commit()
    annul(fjord)
    browser.fill("members.end_membership", {"reason": "resigned"}, slug=fjord.slug)
    browser.press("members.membership", "Take the notice back", slug=fjord.slug)
    assert gold.ends_on is None


def test_staff_read_after_a_merge_how_the_membership_began(
    app, browser, session, make, fjord, start_silver
):
    start_silver("2026-06-10")
    kept = make.Organisation()
    merge_organisations(app, session, make, kept, fjord)
    timeline = browser.get("members.organisation", slug=kept.slug).select_one("#timeline")
    [line] = [each.text for each in timeline.select("li") if "Started the membership" in each.text]
    assert "for Fjord" in line


def test_an_application_that_is_answered_by_a_start_confirms_the_organisation(
    browser, session, make, fjord
):
    fjord.confirmed_at = None
    row = make.MembershipApplication(organisation=fjord, sent=True)
    browser.fill("members.start_membership", {"tier": str(row.tier_id)}, slug=fjord.slug)
    assert (row.state, fjord.confirmed_at is None) == ("approved", False)


def test_an_exclusion_is_not_offered_once_the_membership_is_over(
    browser, session, make, fjord, gold
):
    browser.fill("members.exclude", {"reason": "Fraud."}, slug=fjord.slug)
    browser.fill("members.end_membership", {"ends_on": "2026-06-10"}, slug=fjord.slug)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.exclusion", id=session.scalar(select(Exclusion.id)))
    assert [button.text.strip() for button in page.select("main form button")] == ["Drop it"]


def test_the_end_of_a_coming_one_is_taken_back_and_not_that_of_an_old_one(
    browser, session, make, fjord, start_silver
):
    old = make.Membership(organisation=fjord, ends_on=date(2024, 1, 1), end_reason="resigned")
    make.MembershipPeriod(membership=old, from_on=date(2023, 1, 1), to_on=date(2024, 1, 1))
    start_silver("2026-08-01")
    browser.fill("members.end_membership", {"reason": "resigned"}, slug=fjord.slug)
    browser.press("members.membership", "Take back that it ends", slug=fjord.slug)
    session.refresh(old)
    assert (old.ends_on, shown(browser, fjord)[0]) == (date(2024, 1, 1), "Silver")


def test_an_applicant_is_not_merged_with_a_member_before_its_answer(
    app, session, make, fjord, gold
):
    applicant = make.Organisation()
    row = make.MembershipApplication(organisation=applicant, sent=True)
    with pytest.raises(Refused, match="is applying for membership, and the other is a member"):
        merge_organisations(app, session, make, applicant, fjord)
    gold.ends_on = date(2026, 4, 1)
    merge_organisations(app, session, make, applicant, fjord)
    session.expire_all()
    assert (row.state, fjord.merged_into_id) == ("submitted", applicant.id)


def test_one_that_is_over_has_not_the_kind_of_a_year_that_never_began(
    browser, make, fjord, gold, time_machine
):
    year = {"from_on": date(2027, 1, 1), "to_on": date(2028, 1, 1)}
    make.MembershipPeriod(membership=gold, tier=make.MembershipTier(name_en="Silver"), **year)
    time_machine.move_to("2027-01-01T09:00:00+01:00", tick=True)
    browser.sign_in(make.staff("membership"))
    kind, text = shown(browser, fjord)
    assert "The membership is over" in text
    assert kind == "Gold"


def test_the_next_membership_of_another_stays_when_a_member_is_dissolved(
    browser, make, fjord, gold, start_silver
):
    start_silver("2027-01-01")
    other = make.Membership(number=7, ends_on=date(2027, 1, 1), end_reason="resigned")
    make.MembershipPeriod(membership=other, to_on=other.ends_on)
    ending = {"reason": "dissolved", "ends_on": "2026-12-01"}
    browser.fill("members.end_membership", ending, slug=other.organisation.slug)
    assert "A new membership follows" in shown(browser, fjord)[1]
