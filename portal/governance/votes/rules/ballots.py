"""Where a vote stands at a moment, and what keeps it from going on."""

from datetime import datetime, timedelta

from portal.core.wording import N_, Sentence
from portal.models import Ballot, BallotAnswer, BallotKind, BallotState
from portal.platform.versions import short_hash

#: Counting waits this long for last-second votes that are queued on a lock.
STILL_ARRIVING = timedelta(minutes=2)

OVER_ALREADY = Sentence(N_("It would be over already. Choose a later end."))
NO_CANDIDATES = Sentence(N_("Nobody stands for election yet. Add the candidates first."))
OPENED = Sentence(N_("The vote has opened. It stays as it was announced."))
HAS_RESULT = Sentence(
    N_("The vote is over, and its result stands. Only a later vote can decide otherwise.")
)
OPENS_LATER = Sentence(N_("The vote has not opened yet."))
CLOSES_LATER = Sentence(N_("The last votes are still arriving. Try again in two minutes."))


def phase(ballot: Ballot, *, now: datetime) -> BallotState:
    """Say where a vote stands: its times count, whether or not anybody noted them."""
    if ballot.state is BallotState.SCHEDULED and ballot.opens_at <= now:
        return BallotState.OPEN if now < ballot.closes_at else BallotState.CLOSED
    if ballot.state is BallotState.OPEN and ballot.closes_at <= now:
        return BallotState.CLOSED
    return ballot.state


def is_counted(ballot: Ballot, *, now: datetime) -> bool:
    """Tell whether what members chose may be read: nobody does before, staff included."""
    return phase(ballot, now=now) in {BallotState.CLOSED, BallotState.CERTIFIED}


def fingerprint(ballot: Ballot) -> str:
    """Return a short hash of a vote and its candidates, to detect changes since a page was read."""
    return short_hash(ballot.version, sorted(option.id for option in ballot.options))


def cannot_schedule(ballot: Ballot, *, now: datetime) -> Sentence | None:
    """Say what a vote lacks before members hear of it. One in a meeting can be entered later."""
    if ballot.closes_at <= now and not ballot.secret:
        return OVER_ALREADY
    stand = any(option.answer is BallotAnswer.CANDIDATE for option in ballot.options)
    return NO_CANDIDATES if ballot.kind is BallotKind.ELECTION and not stand else None


def has_result(ballot: Ballot, *, now: datetime) -> Sentence | None:
    """Say that a vote is over and counted. One in a meeting is, once it has votes."""
    over = phase(ballot, now=now) is BallotState.CLOSED
    return HAS_RESULT if over and (not ballot.secret or ballot.used_votes) else None


def has_opened(ballot: Ballot, *, now: datetime) -> Sentence | None:
    """Say that nothing about a vote can be changed any more."""
    return OPENED if ballot.opens_at <= now else None


def opens_later(ballot: Ballot, *, now: datetime) -> Sentence | None:
    """Say that a vote has not begun."""
    return OPENS_LATER if now < ballot.opens_at else None


def closes_later(ballot: Ballot, *, now: datetime) -> Sentence | None:
    """Say that votes may still arrive that were cast in time; a meeting counts at once."""
    arriving = timedelta(0) if ballot.secret else STILL_ARRIVING
    return CLOSES_LATER if now < ballot.closes_at + arriving else None
