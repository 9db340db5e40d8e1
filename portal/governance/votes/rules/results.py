"""What the members decided: quorum, majorities, who is elected."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Generic, TypeVar

from portal.models import Ballot, BallotAnswer, BallotMajority, ResolutionOutcome
from portal.platform.versions import short_hash

C = TypeVar("C")


@dataclass(frozen=True, kw_only=True)
class Turnout:
    """How many votes there are, how many were used, and how many it takes."""

    total: int
    used: int
    percent: int

    @property
    def votes_needed(self) -> int:
        """How many votes must be used for the result to count."""
        return -(-self.total * self.percent // 100)

    @property
    def is_quorate(self) -> bool:
        """Whether enough votes were used; without any, nothing is decided."""
        return self.used > 0 and self.used >= self.votes_needed


def is_adopted(majority: BallotMajority, votes: Mapping[BallotAnswer, int]) -> bool:
    """Tell whether a resolution has the votes that it needs."""
    yes, no = votes.get(BallotAnswer.FOR, 0), votes.get(BallotAnswer.AGAINST, 0)
    if majority is BallotMajority.ABSOLUTE:
        return 2 * yes > yes + no + votes.get(BallotAnswer.ABSTAIN, 0)
    if majority is BallotMajority.TWO_THIRDS:
        return yes > 0 and 3 * yes >= 2 * (yes + no)
    return yes > no


def outcome(
    majority: BallotMajority, votes: Mapping[BallotAnswer, int], turnout: Turnout
) -> ResolutionOutcome:
    """Say what became of a resolution; without a quorum it may be put to the vote again."""
    if not turnout.is_quorate:
        return ResolutionOutcome.DEFERRED
    adopted = is_adopted(majority, votes)
    return ResolutionOutcome.ADOPTED if adopted else ResolutionOutcome.REJECTED


def written_counts(ballot: Ballot) -> str:
    """Return a fingerprint of a vote's counts, lots and notes, to detect later changes."""
    options = sorted(ballot.options, key=lambda option: (option.position, option.id))
    counts = [f"{option.votes}{' drawn' if option.drawn else ''}" for option in options]
    notes = [short_hash(ballot.notes)] if ballot.notes else []
    return ", ".join([*counts, f"of {ballot.used_votes}", *notes])


@dataclass(frozen=True, kw_only=True)
class ElectionResult(Generic[C]):
    """Who has a seat, and between whom lots are drawn for those that are left."""

    elected: Sequence[C]
    tied: Sequence[C] = ()
    left: int = 0


def elect_candidates(votes: Mapping[C, int], seats: int) -> ElectionResult[C]:
    """Give the seats to those with the most votes. Nobody is elected without any.

    Where the last seats go to some of several with as many votes as each other, none of them has
    one yet.
    """
    if not seats:
        return ElectionResult(elected=())
    ranked = sorted((each for each in votes if votes[each]), key=lambda each: -votes[each])
    if len(ranked) <= seats:
        return ElectionResult(elected=ranked)
    last = votes[ranked[seats - 1]]
    if votes[ranked[seats]] < last:
        return ElectionResult(elected=ranked[:seats])
    before = [each for each in ranked if votes[each] > last]
    tied = [each for each in ranked if votes[each] == last]
    return ElectionResult(elected=before, tied=tied, left=seats - len(before))
