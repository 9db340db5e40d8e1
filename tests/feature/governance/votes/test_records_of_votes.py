"""A vote records when members could vote, and a winner keeps what they were in the body."""

import pytest
from sqlalchemy import select

from portal.models import BallotState, BodySeat, SeatRole
from tests.factories.base import days
from tests.feature.governance.votes.test_counting import certify


@pytest.mark.parametrize("secret", [False, True])
def test_a_vote_that_is_announced_late_opens_then_unless_it_is_held_in_a_meeting(
    office, make, secret
):
    make.colleague(make.voting_member())
    planned = {"opens_at": days(-12), "closes_at": days(1.5), "record_on": days(-13).date()}
    ballot = make.ballot("draft", secret=secret, **planned)
    office.press("governance.ballot", "Announce the vote", id=ballot.id)
    assert ballot.state is BallotState.OPEN
    assert (ballot.opens_at < days(-1)) is secret


@pytest.mark.parametrize(("role", "then"), [("secretary", "secretary"), ("observer", "member")])
def test_a_secretary_without_a_vote_who_is_elected_stays_secretary(
    browser, session, make, role, then
):
    member, board = make.voting_member(), make.Body(slug="board", term_months=24)
    ada = make.BodySeat(body=board, role=SeatRole.of(role), votes=False).person
    ballot = make.Ballot(kind="election", seats=1, seats_body=board, state=BallotState.SCHEDULED)
    option = make.BallotOption(person=ada, ballot=ballot, answer="candidate")
    browser.sign_in(make.colleague(member))
    browser.fill("governance.cast_vote", {"chosen": str(option.id)}, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    certify(browser, make, ballot)
    assert session.scalars(select(BodySeat).filter_by(person=ada, votes=True)).one().role == then


def test_a_chair_stays_chair_when_the_election_was_announced_late(browser, session, make, at):
    member, board = make.voting_member(), make.Body(slug="board", term_months=24)
    voter = make.colleague(member)
    ada = make.BodySeat(
        body=board, role=SeatRole.CHAIR, starts_at=days(-700), ends_at=days(-1)
    ).person
    ballot = make.Ballot(
        kind="election", seats=1, seats_body=board, state=BallotState.DRAFT, title_nb="Valg",
        text_en="Elect", text_nb="Velg",
        opens_at=days(-2), closes_at=days(5), record_on=days(-3).date(),
    )  # fmt: skip
    option = make.BallotOption(person=ada, ballot=ballot, answer="candidate")
    browser.sign_in(make.staff("membership"))
    make.BallotOption(ballot=ballot, answer="abstain", position=100)
    browser.send("governance.schedule_ballot", id=ballot.id)
    browser.sign_in(voter)
    browser.fill("governance.cast_vote", {"chosen": str(option.id)}, id=ballot.id, slug=member.slug)
    at(days(6))
    certify(browser, make, ballot)
    new = select(BodySeat).filter_by(person=ada).order_by(BodySeat.starts_at.desc())
    assert [each.role for each in session.scalars(new)] == ["chair", "chair"]
