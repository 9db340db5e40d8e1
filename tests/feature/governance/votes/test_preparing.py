"""A vote is counted by the terms that the office typed when it prepared it."""

import pytest
from sqlalchemy import select

from portal.models import Ballot, BodyKind, BodySeat, Resolution, ResolutionOutcome
from tests.factories.base import days
from tests.feature.governance.votes.test_counting import certify


@pytest.fixture
def prepare(office, session, make):
    """Return a function that saves the draft of a vote, which opens once it is announced."""
    make.Body(kind=BodyKind.ASSEMBLY)

    def save(endpoint, **terms):
        times = {
            "record_on": f"{days(-1):%Y-%m-%d}",
            "opens_at": f"{days(-1):%Y-%m-%dT12:00}",
            "closes_at": f"{days(7):%Y-%m-%dT12:00}",
        }
        office.fill(endpoint, {"title_en": "Next year"} | times | terms)
        return session.scalars(select(Ballot)).one()

    return save


def hold_vote(browser, make, ballot, choices):
    """Announce a vote, let one member cast each choice, and certify the result."""
    members = [make.voting_member() for _choice in choices]
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    for member, options in zip(members, choices, strict=True):
        browser.sign_in(make.colleague(member))
        chosen = {"chosen": [str(option.id) for option in options]}
        browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-1), days(-0.1)
    certify(browser, make, ballot)


def test_an_election_fills_the_seats_that_were_entered(browser, session, make, prepare):
    board = make.Body()
    ballot = prepare("governance.new_election", seats_body_id=str(board.id), seats="2")
    for name in ("Ada", "Bo", "Cy"):
        candidate = {"address": make.Person(name=name).email, "about_them": f"{name} makes films."}
        browser.fill("governance.candidates", candidate, id=ballot.id, form="form:has(#address)")
    assert "Bo makes films." in browser.get("governance.ballot", id=ballot.id).text
    ada, bo, cy = (option for option in ballot.options if option.person)
    hold_vote(browser, make, ballot, [(ada, cy), (bo, cy), (bo, cy)])
    seats = session.scalars(select(BodySeat).filter_by(body_id=board.id))
    assert sorted(seat.person.name for seat in seats) == ["Bo", "Cy"]


@pytest.mark.parametrize(
    ("majority", "outcome"),
    [("simple", ResolutionOutcome.ADOPTED), ("two_thirds", ResolutionOutcome.REJECTED)],
)
def test_three_of_five_votes_are_judged_by_the_chosen_majority(
    browser, session, make, prepare, majority, outcome
):
    ballot = prepare("governance.new_ballot", text_en="Fees rise.", majority=majority)
    in_favour, against, _abstain = ballot.options
    hold_vote(browser, make, ballot, [[in_favour]] * 3 + [[against]] * 2)
    assert session.scalars(select(Resolution.outcome)).one() == outcome
