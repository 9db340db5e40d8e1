"""Meetings that somebody is called to, for their calendar."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, and_, exists, or_, select
from sqlalchemy.orm import aliased, joinedload

from portal.extensions import db
from portal.models import (
    Actor,
    Body,
    BodyKind,
    BodyMeeting,
    BodySeat,
    MeetingAttendance,
    Presence,
    seat_counts,
)
from portal.platform.auth.roles import represents_member

Member, Answered = aliased(BodySeat), aliased(BodySeat)
#: How long calendars keep what is over; what was cancelled stays as long, so that they hear of it.
KEPT = timedelta(days=60)
MOST = 200


def is_called(actor: Actor, *, now: datetime) -> ColumnElement[bool]:
    """Return the condition for a meeting to which somebody is called."""
    members = [seat.body_id for seat in actor.seats if seat.kind is BodyKind.ASSEMBLY]
    own = BodyMeeting.body_id.in_(actor.body_ids) & has_called_seat(actor.id, now=now)
    return own | BodyMeeting.body_id.in_(members) if members else own


def has_called_seat(person_id: UUID, *, now: datetime) -> ColumnElement[bool]:
    """Return the condition for a meeting to which a person is called by their seat.

    Whoever has left their seat cannot, either, or whose term is over by then.
    """
    has_left = exists().where(Member.id == BodySeat.deputy_of_id, Member.ends_at <= now)
    away = (
        exists()
        .where(MeetingAttendance.meeting_id == BodyMeeting.id)
        .where(MeetingAttendance.seat_id == Answered.id)  # perhaps the member's term before
        .where(Member.id == BodySeat.deputy_of_id, Member.person_id == Answered.person_id)
        .where(or_(Answered.ends_at.is_(None), Answered.ends_at > now))
        .where(MeetingAttendance.presence == Presence.APOLOGIES)
        .correlate(BodyMeeting, BodySeat)  # correlate with the outer queries too
    )
    return exists().where(
        BodySeat.body_id == BodyMeeting.body_id,
        BodySeat.person_id == person_id,
        or_(BodySeat.starts_at <= now, BodySeat.starts_at <= BodyMeeting.starts_at),
        or_(
            BodySeat.ends_at.is_(None),
            and_(BodySeat.ends_at > now, BodySeat.ends_at > BodyMeeting.starts_at),
        ),
        or_(BodySeat.deputy_of_id.is_(None), away, has_left),
    )


def meetings_in_calendar(person_id: UUID, *, now: datetime) -> Sequence[BodyMeeting]:
    """Return the meetings that were called, of the bodies in which somebody sits."""
    own_bodies = select(BodySeat.body_id).where(
        BodySeat.person_id == person_id, *seat_counts(now=now)
    )
    assembly = select(Body.id).where(
        Body.kind == BodyKind.ASSEMBLY, represents_member(person_id, now=now)
    )
    rows = select(BodyMeeting).where(
        or_(
            BodyMeeting.body_id.in_(own_bodies) & has_called_seat(person_id, now=now),
            BodyMeeting.body_id.in_(assembly),
        ),
        BodyMeeting.called_at.is_not(None),
        BodyMeeting.starts_at > now - KEPT,
    )
    query = rows.options(joinedload(BodyMeeting.body))
    return db.session.scalars(query.order_by(BodyMeeting.starts_at).limit(MOST)).all()
