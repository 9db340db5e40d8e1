"""One ends, announces or adopts something while another changes what belongs to it."""

from contextlib import nullcontext
from datetime import timedelta

import pytest

from portal.core.errors import Mistake, Refused
from portal.governance.bodies.service import bodies, seats
from portal.governance.meetings.service import meetings, resolutions
from portal.governance.strategy.service import strategies
from portal.governance.votes.queries import ballots as ballot_queries
from portal.governance.votes.service import ballots, candidates, results
from portal.members.memberships.service import exclusions, memberships, tier_requests
from portal.models import (
    EndReason,
    Exclusion,
    GovernanceAudience,
    Resolution,
    ResolutionOutcome,
    TierRequest,
)
from portal.platform import audit
from portal.programmes.service import (
    cohorts,
    mentor_reports,
    mentor_sessions,
    mentorings,
    milestone_templates,
    milestones,
)
from tests.factories.base import days
from tests.races.concurrency import deed

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def staff(make):
    return make.staff("administrator")


@pytest.fixture
def place(make):
    return make.Participation(cohort=make.Cohort(ends_on=days(90).date(), held=1), state="active")


@pytest.mark.parametrize("name", ["book", "agree", "plan", "plan_agreed", "judge_again", "give"])
def test_nothing_begins_for_a_company_that_leaves(overlap, make, staff, place, name):
    founder = make.colleague(place.organisation, "administrator")
    mentoring = make.Mentoring(participation=place)
    hour = make.MentorSession(is_office_hour=True)
    held = make.MentorSession(participation=place, state="held", starts_at=days(-2), agreed="Call")
    reached = make.Milestone(
        participation=place, state="achieved", assessed_at=days(-1), assessed_by_id=staff.id
    )
    when = mentor_sessions.Appointment(starts_at=days(8), minutes=60)
    terms, day = mentorings.MentoringTerms(goal="A customer", hours=1), days(9).date()

    def give(template, cohort, **by) -> None:
        milestone_templates.plan_from_templates([template], cohort, None, due_on=day, **by)

    second = {
        "book": deed(founder, mentor_sessions.book_session, hour, place.id, topic="Prices"),
        "agree": deed(staff, mentorings.begin_mentoring, place, hour.mentor.id, terms),
        "plan": deed(mentoring.mentor.person, mentor_sessions.plan_session, mentoring, when),
        "plan_agreed": deed(founder, mentor_reports.plan_agreed, held, day),
        "judge_again": deed(staff, milestones.judge_again, reached),
        "give": deed(staff, give, make.MilestoneTemplate(), place.cohort),
    }[name]
    with pytest.raises(Refused):
        overlap(
            deed(staff, cohorts.leave_cohort, place, reason="Sold."),
            second,
            after=(cohorts, "lock"),
        )
    assert place.state == "left_early"


def test_no_time_is_planned_for_a_mentoring_that_ends(overlap, make, staff, place):
    mentoring = make.Mentoring(participation=place)
    booked = make.MentorSession(booked=True, participation=place, mentor=mentoring.mentor)
    when = mentor_sessions.Appointment(starts_at=days(8), minutes=60)
    plan = deed(mentoring.mentor.person, mentor_sessions.plan_session, mentoring, when)
    with pytest.raises(Refused):
        overlap(deed(staff, mentorings.end_mentoring, mentoring), plan, after=(mentorings, "lock"))
    assert booked.state == "cancelled"


def replace_resolution(old, **by) -> None:
    words = resolutions.ResolutionWords(
        title="Budget", text="Another budget.", outcome=ResolutionOutcome.ADOPTED,
        audience=GovernanceAudience.MEMBERS,
    )  # fmt: skip
    resolutions.add_resolution(
        Resolution(decided_on=days(0).date()), old.body, words, replaces=old, **by
    )


def test_no_task_is_opened_again_for_a_resolution_that_is_replaced(overlap, make, staff):
    task = make.FollowUp(state="done", closed_at=days(-1))
    old = task.resolution
    reopen = deed(staff, resolutions.reopen_follow_up, task)
    with pytest.raises(Refused):
        overlap(deed(staff, replace_resolution, old), reopen, after=(resolutions, "next_number"))
    assert task.state == "done"


def test_no_election_is_announced_whose_last_candidate_goes(overlap, make, staff):
    election = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(1))
    last = make.BallotOption(ballot=election, answer="candidate", person=make.Person())

    def announce(id, *, actor, now) -> None:
        ballots.schedule_ballot(ballot_queries.ballot(id, actor=actor), actor=actor, now=now)

    remove = deed(staff, candidates.remove_candidate, last)
    with pytest.raises(Refused):
        overlap(remove, deed(staff, announce, election.id), after=(audit, "record"))
    assert election.state == "draft"


def test_no_meeting_is_called_of_a_body_that_is_dissolved(overlap, make, staff):
    meeting = make.BodyMeeting(state="planned", called_at=None, starts_at=days(30))
    make.AgendaItem(meeting=meeting)
    make.BodySeat(body=meeting.body)
    dissolve = deed(staff, bodies.dissolve_body, meeting.body)
    call = deed(staff, meetings.call_meeting, meeting, reason="")
    with pytest.raises(Refused, match="was dissolved"):
        overlap(dissolve, call, after=(bodies, "still_to_come"))
    assert meeting.state == "planned"


@pytest.mark.parametrize("name", ["body", "seats_body"])
def test_no_election_is_announced_while_its_body_is_dissolved(overlap, make, staff, name):
    election = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(1))
    make.BallotOption(ballot=election, answer="candidate", person=make.Person())
    dissolve = deed(staff, bodies.dissolve_body, getattr(election, name))
    with pytest.raises(Refused, match="was dissolved"):
        overlap(
            dissolve,
            deed(staff, ballots.schedule_ballot, election),
            after=(bodies, "still_to_come"),
        )
    assert election.state == "draft"


def test_somebody_is_elected_again_while_their_seat_is_ended(overlap, make, staff):
    seat = make.BodySeat()
    election = make.Ballot(
        kind="election", seats_body=seat.body, state="closed", secret=True, opens_at=days(-3),
        closes_at=days(-1), total_votes=3, used_votes=3, first_certified_at=days(0),
        first_certified_by_id=make.staff("administrator").id,
    )  # fmt: skip
    make.BallotOption(ballot=election, answer="candidate", person=seat.person, votes=3)
    certify = deed(staff, results.certify_protocol, election)
    overlap(deed(staff, seats.end_seat, seat), certify, after=(seats, "require_present"))
    assert (seat.reason, election.state) == (seats.ENDED, "certified")


def test_no_first_strategy_is_adopted_whose_last_aim_goes(overlap, make, staff):
    draft = make.Strategy(state="draft", resolution=None)
    remove = deed(staff, strategies.remove_aim, make.StrategyAim(strategy=draft))
    adopt = deed(staff, strategies.adopt_first, draft, make.Body(), days(-3).date())
    with pytest.raises(Refused):
        overlap(remove, adopt, after=(strategies, "lock"))
    assert draft.state == "draft"


@pytest.mark.parametrize("is_same", [False, True])
def test_candidates_who_are_added_at_once_follow_one_another(overlap, make, staff, is_same):
    election = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(1))
    one, other = make.Person().email, make.Person().email

    def add(id, address, **by) -> None:
        candidates.add_candidate(ballot_queries.ballot(id, actor=by["actor"]), address, **by)

    first, second = (deed(staff, add, election.id, who) for who in (one, one if is_same else other))
    with pytest.raises(Mistake, match="on the list already") if is_same else nullcontext():
        overlap(first, second, after=(audit, "record"))
    assert [option.position for option in election.options] == ([1] if is_same else [1, 2])


def test_a_vote_and_a_meeting_replace_a_resolution_once(overlap, make, staff):
    old = make.Resolution(body=make.Body(kind="assembly"))
    vote = make.ballot(
        "closed", body=old.body, replaces=old, secret=True, opens_at=days(-3), closes_at=days(0),
        total_votes=3, used_votes=3, first_certified_at=days(0),
        first_certified_by_id=make.staff("administrator").id,
    )  # fmt: skip
    for option, votes in zip(vote.options, (3, 0, 0), strict=True):
        option.votes = votes
    certify, replace = (
        deed(staff, results.certify_protocol, vote),
        deed(staff, replace_resolution, old),
    )
    with pytest.raises(Mistake, match="replaced already"):
        overlap(certify, replace, after=(results, "next_number"))
    assert old.replaced_by is vote.resolution


@pytest.mark.parametrize("name", ["plan", "move"])
def test_no_time_is_set_for_a_company_that_goes_back_to_the_waiting_list(
    overlap, make, staff, place, name
):
    place.application = make.Application(
        call=make.Call(cohort=place.cohort), organisation=place.organisation, sent=True,
        state="accepted", waiting_rank=1,
    )  # fmt: skip
    mentoring = make.Mentoring(participation=place)
    booked = make.MentorSession(booked=True, participation=place, mentor=mentoring.mentor)
    mentor = mentoring.mentor.person
    when = mentor_sessions.Appointment(starts_at=days(8), minutes=60)
    second = {
        "plan": deed(mentor, mentor_sessions.plan_session, mentoring, when),
        "move": deed(mentor, mentor_sessions.move_session, booked, when, version=booked.version),
    }[name]
    first = deed(staff, cohorts.return_to_waiting_list, place, reason="A slip.")
    with pytest.raises(Refused):
        overlap(first, second, after=(cohorts, "lock_organisation"))
    assert (place.state, booked.state) == ("terminated", "cancelled")


def test_an_exclusion_lengthens_no_membership_that_is_ended_meanwhile(
    overlap, session, make, staff
):
    membership, soon = make.MembershipPeriod().membership, days(10).date()
    proposed = Exclusion(
        membership=membership, reason="Unpaid.", from_on=days(30).date(),
        proposed_by_id=make.staff("administrator").id,
    )  # fmt: skip
    session.add(proposed)
    end = deed(staff, memberships.end_membership, membership, soon, reason=EndReason.DISSOLVED)
    overlap(
        end,
        deed(staff, exclusions.decide_exclusion, proposed),
        after=(memberships, "lock_membership"),
    )
    assert (membership.end_reason, membership.ends_on) == (EndReason.EXCLUDED, soon)


def test_a_request_for_a_kind_is_granted_while_the_membership_is_renewed(
    overlap, session, make, staff
):
    period, wanted = make.MembershipPeriod(), make.MembershipTier(rank=2)
    membership = period.membership
    asked = TierRequest(
        membership=membership, tier=wanted, takes="next_period", asked_by_id=make.Person().id
    )
    session.add(asked)
    year = {"from_on": period.to_on, "to_on": period.to_on + timedelta(days=365)}
    renew = deed(staff, memberships.renew_membership, membership, period.tier, **year)
    grant = deed(staff, tier_requests.grant_request, asked, None)
    overlap(renew, grant, after=(memberships, "lock_organisation"))
    assert [each.tier for each in membership.periods] == [period.tier, wanted]
