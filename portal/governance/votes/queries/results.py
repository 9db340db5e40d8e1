"""What a closed vote came to."""

from collections.abc import Mapping
from dataclasses import dataclass

from portal.governance.votes.queries.ballots import count_votes
from portal.governance.votes.rules.results import ElectionResult, Turnout, elect_candidates, outcome
from portal.models import Ballot, BallotAnswer, BallotKind, BallotOption, ResolutionOutcome


@dataclass(frozen=True, kw_only=True)
class VoteResult:
    """What the members chose, and what follows from it; read by nobody before the vote closed."""

    votes: Mapping[BallotOption, int]
    outcome: ResolutionOutcome | None = None
    elected: ElectionResult[BallotOption]

    @property
    def waits_for_lots(self) -> bool:
        """Whether lots have to be drawn before the result can be certified."""
        return bool(self.elected.tied) and not any(each.drawn for each in self.elected.tied)

    def has_seat(self, option: BallotOption) -> bool:
        """Tell whether a candidate is elected, perhaps by lot."""
        return option in self.elected.elected or (option in self.elected.tied and option.drawn)


def read_result(ballot: Ballot, turnout: Turnout) -> VoteResult | None:
    """Return what a closed vote came to; of a secret one nothing before its counts are entered."""
    if ballot.secret and ballot.used_votes is None:
        return None
    votes = count_votes(ballot)
    if ballot.kind is BallotKind.RESOLUTION:
        by_answer = {option.answer: number for option, number in votes.items()}
        adopted = outcome(ballot.majority, by_answer, turnout)
        return VoteResult(votes=votes, outcome=adopted, elected=ElectionResult(elected=()))
    stand = {o: n for o, n in votes.items() if o.answer is BallotAnswer.CANDIDATE}
    elected = (
        elect_candidates(stand, ballot.seats)
        if turnout.is_quorate
        else ElectionResult[BallotOption](elected=())
    )
    return VoteResult(votes=votes, elected=elected)
