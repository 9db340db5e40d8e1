"""What the page of a vote shows to somebody."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from portal.core.wording import Sentence
from portal.governance.meetings.queries.resolutions import is_readable
from portal.governance.votes import policy
from portal.governance.votes.queries import electorate
from portal.governance.votes.queries.ballots import unseated_winners
from portal.governance.votes.queries.electorate import VotingRight
from portal.governance.votes.queries.results import VoteResult, read_result
from portal.governance.votes.rules import ballots as rules
from portal.governance.votes.rules.results import Turnout, written_counts
from portal.governance.votes.workflow import BALLOT
from portal.models import (
    Actor,
    Ballot,
    BallotOption,
    BallotState,
)
from portal.platform import audit
from portal.platform.approvals import still_counts
from portal.platform.paging import PageOfRows


@dataclass(frozen=True, kw_only=True)
class BallotPage:
    """A vote as somebody sees it: where it stands, their own organisations, what they may do.

    `counts` says which counts it shows; `arriving`, that they may still change. `unseated` are who
    was elected and found no empty seat. `reads_earlier` says that they may read what it replaces.
    `without_voters` tells those who prepare it that no member could vote.
    `voted_as` says under which name their organisations without a vote cast it before a merge.
    `obstacle` is why it cannot be announced. `stands` says that they run it and are a candidate.
    `waits_for_second` says that one person has certified it, who still may.
    """

    phase: BallotState
    turnout: Turnout
    rights: Sequence[VotingRight]
    choices: Mapping[UUID, Sequence[BallotOption]]
    result: VoteResult | None
    moves: frozenset[str]
    runs: bool
    stands: bool
    reads_voters: bool
    history: PageOfRows | None
    counts: str
    fingerprint: str
    arriving: bool
    unseated: Sequence[BallotOption]
    reads_earlier: bool
    without_voters: bool
    voted_as: Mapping[str, str]
    obstacle: Sentence | None
    waits_for_second: bool


def ballot_page(
    ballot: Ballot, mark: str | None = None, *, actor: Actor, now: datetime
) -> BallotPage:
    """Read what the page of a vote shows. `mark` is where its history goes on."""
    phase, runs = rules.phase(ballot, now=now), policy.manages_ballot(actor, ballot)
    rights = electorate.own_rights(ballot, actor=actor)
    rights = sorted(rights, key=lambda right: not policy.casts_vote(actor, right))
    voted = [right.organisation_id for right in rights if is_own_vote(right, actor=actor)]
    turnout = electorate.turnout(ballot)
    is_counted = rules.is_counted(ballot, now=now)
    certifies = phase is BallotState.CLOSED and policy.certifies_ballot(actor, ballot)
    first_id = ballot.first_certified_by_id if phase is BallotState.CLOSED else None
    without_vote = set(actor.organisation_ids) - {right.organisation_id for right in rights}
    lacks_vote = phase is BallotState.OPEN and without_vote and not runs
    moves = {move.name for move in BALLOT.open_to(ballot, actor=actor)} - {"certify"}
    if rules.has_result(ballot, now=now):
        moves.discard("cancel")
    return BallotPage(
        phase=phase,
        turnout=turnout,
        rights=rights,
        choices=electorate.choices(ballot, voted) if voted else {},
        result=read_result(ballot, turnout) if is_counted else None,
        moves=frozenset(moves | {"certify"} if certifies else moves),
        runs=runs,
        stands=runs and not policy.certifies_ballot(actor, ballot),
        reads_voters=policy.reads_voters(actor, ballot),
        history=audit.timeline(ballot, mark, internal=True, most=10) if runs else None,
        counts=written_counts(ballot),
        fingerprint=rules.fingerprint(ballot),
        arriving=phase is BallotState.CLOSED and rules.closes_later(ballot, now=now) is not None,
        unseated=unseated_winners(ballot, now=now) if runs else (),
        reads_earlier=is_readable(ballot.replaces, actor=actor),
        without_voters=runs and phase in electorate.BEFORE and not electorate.has_voters(ballot),
        voted_as=electorate.find_merged_voters(ballot, without_vote) if lacks_vote else {},
        obstacle=rules.cannot_schedule(ballot, now=now) if "schedule" in moves else None,
        waits_for_second=still_counts(first_id, policy.certifies_ballot, ballot, now=now),
    )


def is_own_vote(right: VotingRight, *, actor: Actor) -> bool:
    """Tell whether somebody cast a vote, or a colleague did: a deputy from elsewhere is none."""
    is_inside = actor.belongs_to(right.organisation_id) or right.voted_by_id == actor.id
    return right.voted_at is not None and is_inside
