"""What the portal does by itself about meetings."""

from datetime import timedelta
from uuid import UUID

from portal.core import clock
from portal.extensions import db
from portal.governance.meetings.service import letters, meetings, written
from portal.models import BodySeat
from portal.platform import jobs
from portal.platform.database import transaction


@jobs.job("written_procedures.close", every=timedelta(minutes=10))
def close_written_procedures() -> None:
    """Count the answers to proposals whose time is over."""
    with transaction():
        written.close_due(now=clock.now())


@jobs.job(meetings.CALL_NEWCOMER)
def call_newcomer(seat: str) -> None:
    """Call somebody whose seat begins today to the meetings that are called already."""
    with transaction():
        if new_seat := db.session.get(BodySeat, UUID(seat)):
            meetings.call_newcomer(new_seat, now=clock.now())


@jobs.job(letters.WRITE)
def write_to_members(meeting: str, *, news: str, version: int, after: str = "") -> None:
    """Write to some of the members' assembly about a meeting."""
    last = UUID(after) if after else None
    with transaction():
        letters.write_to_members(
            UUID(meeting), news=news, version=version, after=last, now=clock.now()
        )
