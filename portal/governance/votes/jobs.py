"""What the portal does by itself with votes when a date demands it."""

from datetime import timedelta
from uuid import UUID

from portal.core import clock
from portal.extensions import db
from portal.governance.votes.queries import letters as queries
from portal.governance.votes.service import letters
from portal.governance.votes.service.ballots import lock_ballot, note_times
from portal.models import Ballot
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job("ballots.turn", every=timedelta(minutes=1))
def open_and_close() -> None:
    """Write down who may vote when a vote opens, and that one is closed."""
    now = clock.now()
    with transaction(writing=False):
        due = queries.ballots_to_turn(now=now)

    def update_ballot(id: UUID) -> None:
        ballot = db.session.get_one(Ballot, id)
        lock_ballot(ballot)
        note_times(ballot, now=now)

    jobs.for_each(due, update_ballot)


@jobs.job("ballots.write", every=timedelta(minutes=10))
def write_to_voters() -> None:
    """Tell members that a vote is open, and remind once those who have not voted."""
    now = clock.now()
    with transaction(writing=False):
        ballots = queries.open_ballots(now=now)
        due = [(ballot.id, letters.is_time_to_remind(ballot, now=now)) for ballot in ballots]
    for id, reminding in due:
        more = True
        while more:
            with transaction():
                more = letters.write_to_some(id, reminding=reminding, now=now)


@jobs.job(letters.ANNOUNCE_CANCELLATION)
def announce_cancellation(ballot: str, after: str = "") -> None:
    """Tell some of those who may vote that a vote is cancelled."""
    last = UUID(after) if after else None
    with transaction():
        letters.write_of_end(
            UUID(ballot), letters.ANNOUNCE_CANCELLATION, after=last, now=clock.now()
        )


@jobs.job(letters.ANNOUNCE_RESULT)
def announce_result(ballot: str, after: str = "") -> None:
    """Tell some of those who may vote, and of the candidates, how a vote ended."""
    last = UUID(after) if after else None
    with transaction():
        letters.write_of_end(UUID(ballot), letters.ANNOUNCE_RESULT, after=last, now=clock.now())
