"""Letters to those who may vote: when a vote opens, and once more while they have not voted."""

from datetime import datetime, timedelta
from functools import partial
from uuid import UUID

from portal.extensions import db
from portal.governance.letters import write_to_next
from portal.governance.votes import mails
from portal.governance.votes.queries import letters as queries
from portal.models import Ballot, BallotState
from portal.platform import jobs, mail

ANNOUNCE_CANCELLATION, ANNOUNCE_RESULT = "ballots.tell_cancelled", "ballots.tell_result"
#: What is written about the end of a vote, by the job that does so.
ENDS = {
    ANNOUNCE_CANCELLATION: ("cancelled", mails.cancellation_letters),
    ANNOUNCE_RESULT: ("certified", mails.result_letters),
}
#: A reminder comes so long before the end, of a short vote when half its time is over.
REMIND_BEFORE = timedelta(days=2)


def is_time_to_remind(ballot: Ballot, *, now: datetime) -> bool:
    """Tell whether those who have not voted are reminded now."""
    half = ballot.opens_at + (ballot.closes_at - ballot.opens_at) / 2
    return now >= max(half, ballot.closes_at - REMIND_BEFORE)


def write_to_some(id: UUID, *, reminding: bool, now: datetime) -> bool:
    """Write to the next organisations about a vote; return whether there were any."""
    ballot = db.session.get_one(Ballot, id)
    if ballot.state is not BallotState.OPEN:  # cancelled since the last letters
        return False
    entitlements = queries.entitlements_to_write(ballot, reminding=reminding)
    ids = [each.organisation_id for each in entitlements]
    people = queries.voters_of(ballot, ids, now=now)
    with_deputy = queries.organisations_with_deputy(ballot, ids) if reminding else ()
    for entitlement in entitlements:
        entitlement.written_at = entitlement.written_at or now
        readers = people[entitlement.organisation_id].values()
        if reminding:
            entitlement.reminded_at = now
            has_deputy = entitlement.organisation_id in with_deputy
            mail.queue(*mails.reminder(entitlement, ballot, readers, has_deputy=has_deputy))
        else:
            mail.queue(*mails.opening_letters(entitlement, ballot, readers))
    return bool(entitlements)


def write_of_end(id: UUID, job: str, *, after: UUID | None, now: datetime) -> None:
    """Tell the next of those who may vote or stand that a vote is cancelled, or how it ended."""
    ballot = db.session.get_one(Ballot, id)
    news, write = ENDS[job]
    last = write_to_next(
        queries.select_voters(ballot, now=now),
        partial(write, ballot),
        subject_id=id,
        news=news,
        after=after,
        now=now,
    )
    if last:
        jobs.enqueue(job, {"ballot": str(id), "after": str(last)})
