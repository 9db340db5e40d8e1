"""Meetings and votes follow a membership that ends or comes back meanwhile."""

import pytest
from sqlalchemy import select

from portal.governance.votes import jobs
from portal.models import BallotDeputy, BallotState, EndReason, Membership
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations


def membership_of(session, member):
    return session.scalars(select(Membership).filter_by(organisation_id=member.id)).one()


def test_a_member_that_renews_at_the_door_counts_among_all(browser, session, make):
    assembly = make.Body(kind="assembly")
    meeting = make.BodyMeeting(body=assembly, starts_at=days(-2), called_at=days(-30))
    make.voting_member()
    back = membership_of(session, make.voting_member())
    browser.sign_in(make.staff("membership"))
    gone = days(-5).date(), EndReason.RESIGNED
    for ends_on, reason, members in ((*gone, 1), (None, None, 2)):
        back.ends_on, back.end_reason = ends_on, reason
        browser.fill("governance.meeting_attendance", id=meeting.id)
        assert meeting.electorate == members


def test_a_deputy_whose_own_company_left_can_vote_as_the_letter_says(app, browser, session, make):
    member, deputy = make.voting_member(), make.colleague(make.Organisation())
    ballot = make.ballot()
    named_by_id = make.colleague(member).id
    session.add(
        BallotDeputy(ballot=ballot, organisation=member, person=deputy, named_by_id=named_by_id)
    )
    session.commit()
    with app.app_context():
        jobs.open_and_close()
    browser.sign_in(deputy)
    chosen = {"chosen": ballot.options[0].id}
    browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
    ballot.state = BallotState.CLOSED
    browser.get("governance.ballot", id=ballot.id, expect=404)


def test_a_second_suspension_does_not_undo_the_one_that_held_at_a_meeting(browser, session, make):
    assembly = make.Body(kind="assembly")
    meeting = make.BodyMeeting(body=assembly, starts_at=days(-5), called_at=days(-30))
    member = make.voting_member()
    browser.sign_in(make.staff("membership"))
    for first, last in ((-8, -3), (2, 9)):
        span = {"from_on": str(days(first).date()), "to_on": str(days(last).date())}
        browser.fill("members.suspend", span, slug=member.slug)
        page = browser.get("governance.meeting_attendance", id=meeting.id)
        assert member.display_name not in page.main.text, first


@pytest.fixture
def meeting(browser, make):
    meeting = make.BodyMeeting(
        body=make.Body(kind="assembly"), starts_at=days(-2), called_at=days(-30)
    )
    make.AgendaItem(meeting=meeting, title="Accounts", minutes_text="All agreed.")
    browser.sign_in(make.staff("membership"))
    return meeting


def tick(browser, meeting, members):
    ticks = {"members": [str(each.id) for each in members], "ticked_before": ""}
    browser.send("governance.meeting_attendance", ticks, id=meeting.id)


def count_listed(browser, meeting):
    page = browser.get("governance.meeting_attendance", id=meeting.id)
    return len(page.select("input[name=members]"))


def send_minutes(browser, meeting):
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    page = browser.get("governance.minutes", id=meeting.id)
    return page.find("dt", string="Members").find_next("dd").text


def test_a_last_day_that_is_entered_late_lowers_the_quorum(browser, make, meeting):
    firms = [make.voting_member() for _ in range(4)]
    tick(browser, meeting, firms[:2])
    left = {"ends_on": str(days(-20).date()), "reason": "resigned"}
    browser.fill("members.end_membership", left, slug=firms[3].slug)
    assert count_listed(browser, meeting) == 3
    assert send_minutes(browser, meeting) == "2 of 3 present; it takes 2 to decide."


def test_a_membership_that_is_entered_late_raises_the_quorum(browser, make, meeting):
    firms = [make.voting_member() for _ in range(3)]
    tick(browser, meeting, firms[:2])
    make.voting_member()  # entered afterwards, with a first day before the meeting
    assert count_listed(browser, meeting) == 4
    assert send_minutes(browser, meeting) == "2 of 4 present; it takes 3 to decide."


def test_two_that_are_merged_after_the_meeting_count_as_two(app, session, browser, make, meeting):
    firms = [make.voting_member() for _ in range(4)]
    tick(browser, meeting, firms[:3])
    merge_organisations(app, session, make, *firms[:2])
    assert send_minutes(browser, meeting) == "3 of 4 present; it takes 3 to decide."


def test_a_merge_of_others_does_not_keep_a_member_that_had_left(
    app, session, browser, make, meeting
):
    firms = [make.voting_member() for _ in range(4)]
    tick(browser, meeting, firms[:2])
    left = {"ends_on": str(days(-20).date()), "reason": "resigned"}
    browser.fill("members.end_membership", left, slug=firms[3].slug)
    twice = make.Organisation()  # no member, nor is the one that is kept
    make.colleague(twice)
    merge_organisations(app, session, make, make.Organisation(), twice)
    assert send_minutes(browser, meeting) == "2 of 3 present; it takes 2 to decide."
