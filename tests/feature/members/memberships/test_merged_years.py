"""What becomes of a year for which only the membership that a merge ends was renewed."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import AuditEvent, MergeRecord, TierRequest
from tests.feature.governance.merges import merge_organisations
from tests.feature.members.memberships import test_corrected_years
from tests.feature.members.memberships.test_corrected_years import NEXT_YEAR, YEAR

go, look_up = test_corrected_years.go, test_corrected_years.look_up
COMES_ALONG, BY_HAND = "takes over that time", "renew by hand afterwards"


@pytest.fixture
def merge(browser, session, make):
    """Merge the organisations of two memberships, and return what the preview said of renewals."""

    def both_agree(lost, kept):
        answers = {"called": kept.organisation.slug, "reason": "The same.", "cause": "takeover"}
        browser.fill("members.merge_organisation", answers, slug=lost.organisation.slug)
        preview = browser.open("GET", browser.response.location).text
        browser.sign_in(make.staff("membership"))
        proposed = select(MergeRecord.id).filter_by(answered_at=None)
        browser.send("members.approve_merge", id=session.scalar(proposed))
        assert lost.end_reason == "merged"
        return [words for words in (COMES_ALONG, BY_HAND) if words in preview]

    return both_agree


def spans(membership):
    return [(str(each.from_on), str(each.to_on)) for each in membership.periods]


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("day", "own"),
    [("2026-11-10", YEAR), ("2027-01-03", YEAR), ("2026-11-10", ("2026-12-01", "2027-01-01"))],
    ids=["running", "in grace", "begins later"],
)
def test_a_renewed_year_comes_along(session, member, merge, go, day, own):
    go(day)
    kept = member(own)
    assert merge(member(YEAR, NEXT_YEAR), kept) == [COMES_ALONG]
    assert spans(kept) == [own, NEXT_YEAR]
    actions = session.scalars(select(AuditEvent.action).filter_by(subject_id=kept.id))
    assert actions.all() == ["membership.renewed"]


def test_it_comes_along_once(member, merge):
    kept = member(YEAR)
    merge(member(YEAR, NEXT_YEAR), kept)
    assert merge(member(YEAR, NEXT_YEAR), kept) == []
    assert spans(kept) == [YEAR, NEXT_YEAR]


def test_a_run_from_before_the_merge_adds_no_second_year(browser, member, merge, look_up, work):
    kept = member(YEAR)
    run_id = look_up()
    merge(member(YEAR, NEXT_YEAR), kept)
    browser.press("members.renewal_run", "Renew 1 member", id=run_id)
    work()
    assert spans(kept) == [YEAR, NEXT_YEAR]


def test_another_kind_other_days_and_a_notice_are_left_to_staff(make, member, merge):
    kept = member(YEAR)
    for lost in (
        member(YEAR, NEXT_YEAR, tier=make.MembershipTier()),
        member(("2026-04-01", "2027-04-01")),
        member(YEAR, NEXT_YEAR, ends_on=date(2027, 6, 1), end_reason="resigned"),
    ):
        assert merge(lost, kept) == [BY_HAND]
    assert spans(kept) == [YEAR]


def test_a_year_that_comes_along_answers_who_asked_for_it(
    app, browser, session, make, member, silver, time_machine
):
    time_machine.move_to("2026-11-10T09:00:00+01:00", tick=False)
    kept, lost = member(YEAR), member(YEAR, NEXT_YEAR)
    browser.sign_in(make.colleague(kept.organisation))
    answers = {"tier": str(silver.id), "takes": "next_period"}
    browser.fill("members.ask_about_membership", answers, slug=kept.organisation.slug)
    merge_organisations(app, session, make, kept.organisation, lost.organisation)
    assert session.scalar(select(TierRequest.state)) == "granted"
