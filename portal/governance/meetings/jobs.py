"""What the portal does by itself about meetings."""

from datetime import timedelta
from uuid import UUID

from portal.core import clock
from portal.extensions import db
from portal.governance.meetings import rules
from portal.governance.meetings.queries import approval, written_procedures as procedure_queries
from portal.governance.meetings.queries.meetings import called_assemblies, called_by_seats
from portal.governance.meetings.service import (
    assembly_calls,
    letters,
    meetings,
    minutes,
    written_procedures,
)
from portal.models import BodyMeeting, BodyMeetingState, BodySeat
from portal.platform import jobs
from portal.platform.database import transaction
from portal.platform.locks import lock


@jobs.job("written_procedures.close", every=timedelta(minutes=10))
def close_written_procedures() -> None:
    """Count the answers to proposals whose time is over; ask new voters about the others."""
    now = clock.now()
    with transaction(writing=False):
        due = procedure_queries.due_procedures(now=now)
        under_way = procedure_queries.under_way(now=now)
    jobs.for_each_of(
        (due, lambda id: written_procedures.close_when_due(id, now=now)),
        (under_way, lambda id: written_procedures.ask_late_voters(id, now=now)),
    )


@jobs.job("body_meetings.freeze_counts", every=timedelta(days=1))
def freeze_counts() -> None:
    """Store the counts of minutes that were sent under a version that stored none."""
    with transaction(writing=False):
        due = approval.approved_without_counts()

    def freeze(id: UUID) -> None:
        meeting = db.session.get_one(BodyMeeting, id)
        lock(meeting)
        if meeting.state in rules.MINUTES_SENT:
            minutes.freeze_counts(meeting, now=clock.now())

    jobs.for_each(due, freeze)


@jobs.job(meetings.CALL_NEWCOMER)
def call_newcomer(seat: str) -> None:
    """Call somebody whose seat begins today to the meetings that are called already."""
    with transaction():
        if new_seat := db.session.get(BodySeat, UUID(seat)):
            meetings.call_newcomer(new_seat, now=clock.now())


@jobs.job("body_meetings.update_deputies", every=timedelta(minutes=10))
def update_deputies() -> None:
    """Release who left, and call or release deputies; most seats end by their dates alone."""
    now = clock.now()
    with transaction(writing=False):
        due = called_by_seats(now=now)

    def update(id: UUID) -> None:
        meeting = db.session.get_one(BodyMeeting, id)
        lock(meeting)
        if meeting.state is BodyMeetingState.CALLED:
            letters.release_former_holders(meeting, now=now)
            letters.update_deputies(meeting, now=now)

    jobs.for_each(due, update)


@jobs.job("body_meetings.update_assembly_calls", every=timedelta(minutes=10))
def update_assembly_calls() -> None:
    """Call who has joined the members' assembly since its call, and release who has left it."""
    now = clock.now()
    with transaction(writing=False):  # looking through all members holds up no writer
        due = [
            each.id
            for each in called_assemblies(now=now)
            if assembly_calls.newcomers(each, now=now) or assembly_calls.leavers(each, now=now)
        ]

    def update(id: UUID) -> None:
        meeting = db.session.get_one(BodyMeeting, id)
        lock(meeting)
        if meeting.state is BodyMeetingState.CALLED:
            assembly_calls.call_newcomers(meeting, now=clock.now())
            assembly_calls.release_leavers(meeting, now=clock.now())

    jobs.for_each(due, update)


@jobs.job(letters.WRITE)
def write_to_members(meeting: str, *, news: str, version: int, after: str = "") -> None:
    """Write to some of the members' assembly about a meeting."""
    last = UUID(after) if after else None
    with transaction():
        letters.write_to_members(
            UUID(meeting), news=news, version=version, after=last, now=clock.now()
        )
