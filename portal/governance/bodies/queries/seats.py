"""Seats as pages and services read them."""

from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, exists, func, or_, select, union
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Body,
    BodyKind,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    MeetingAttendance,
    Person,
    PersonState,
    Presence,
    SeatRequest,
    SeatRole,
    WrittenAnswer,
    WrittenProcedure,
    WrittenState,
    seat_counts,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform.auth.roles import represents_member, select_staff_ids

#: So many people are offered to answer for something: all who sit in a large cluster's groups.
MOST_PEOPLE = 5_000
LEADING = (SeatRole.CHAIR, SeatRole.VICE_CHAIR, SeatRole.SECRETARY)


def seat(id: UUID, *, actor: Actor) -> BodySeat:
    """Find a seat that this person may know of."""
    whole = (joinedload(BodySeat.body), joinedload(BodySeat.person))
    query = BodySeat.visible_to(actor).where(BodySeat.id == id).options(*whole)
    return require_found(db.session.scalar(query))


def request(id: UUID, *, actor: Actor) -> SeatRequest:
    """Find a request for a seat that this person may know of."""
    query = SeatRequest.visible_to(actor).where(SeatRequest.id == id)
    return require_found(db.session.scalar(query.options(joinedload(SeatRequest.body))))


def not_over(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition for a seat whose term is not over, whether it has begun or not.

    One that was ended before its first day has no length, and is over at once.
    """
    lasts = (BodySeat.ends_at > now) & (BodySeat.ends_at > BodySeat.starts_at)
    return or_(BodySeat.ends_at.is_(None), lasts)


def open_seats(body: Body, *, now: datetime) -> Sequence[BodySeat]:
    """Return the seats of a body that are not over, whether they count or not."""
    rows = select(BodySeat).where(BodySeat.body_id == body.id, not_over(now=now))
    holders = (joinedload(BodySeat.person), joinedload(BodySeat.organisation))
    return db.session.scalars(rows.options(*holders)).all()


def people_to_write_to(body: Body, *, now: datetime) -> Sequence[Person]:
    """Return who sits in a body now and can be written to."""
    return db.session.scalars(select_people(body, now=now).order_by(Person.id)).all()


def count_unreached(body: Body, *, now: datetime) -> int:
    """Count the people in a body whose letters are known to come back."""
    people = select_people(body, now=now).where(~is_reachable())
    return db.session.scalars(people.with_only_columns(func.count(Person.id))).one()


def has_people(body: Body, *, now: datetime) -> bool:
    """Tell whether anybody sits in a body now who can be written to. The assembly has members."""
    conditions = (BodySeat.body_id == body.id, *seat_counts(now=now), *is_notified())
    query = select(BodySeat.id).join(BodySeat.person).where(*conditions)
    return body.kind is BodyKind.ASSEMBLY or db.session.scalar(query.limit(1)) is not None


def select_people(body: Body, *, now: datetime) -> Select[Person]:
    """Select who sits in a body now and can be written to; in the assembly, whom members sent."""
    return select(Person).where(sits_in(body, now=now), *is_notified())


def sits_in(body: Body, *, now: datetime) -> ColumnElement[bool]:
    """Return the condition for people who sit in a body now."""
    seats = (BodySeat.body_id == body.id, BodySeat.person_id == Person.id, *seat_counts(now=now))
    sits: ColumnElement[bool] = exists().where(*seats)
    if body.kind is BodyKind.ASSEMBLY:
        sits = or_(sits, represents_member(Person.id, now=now))
    return sits


def has_left(*, now: datetime) -> ColumnElement[bool]:
    """Return the condition for a person who can no longer own an action or a resolution.

    Their account is blocked or closed, or they have neither a seat nor a role in the staff.
    """
    sits = exists().where(BodySeat.person_id == Person.id, *seat_counts(now=now))
    works = Person.id.in_(select_staff_ids(now=now))
    return or_(Person.state != PersonState.ACTIVE, ~(sits | works))


def people_in_charge(*, now: datetime) -> Sequence[Row[UUID, str]]:
    """Return who can answer for an action or a resolution: staff, and whoever sits in a body."""
    concerned = union(
        select_staff_ids(now=now),
        select(BodySeat.person_id).where(*seat_counts(now=now)),
    )
    query = select(Person.id, Person.name).where(Person.id.in_(concerned), *is_notified())
    return db.session.execute(query.order_by(Person.name_key, Person.id).limit(MOST_PEOPLE)).all()


def leaders(body: Body, *, now: datetime) -> Sequence[Person]:
    """Return who leads a body now and can be written to."""
    led = select(BodySeat.person_id).where(
        BodySeat.body_id == body.id, BodySeat.role.in_(LEADING), *seat_counts(now=now)
    )
    return db.session.scalars(select(Person).where(Person.id.in_(led), *is_notified())).all()


def addresses(ids: Collection[UUID], *, actor: Actor) -> dict[UUID, str]:
    """Return the addresses of those of some people whom this person may see."""
    people = db.session.scalars(Person.visible_to(actor).where(Person.id.in_(ids)))
    return {person.id: person.email for person in people}


def seats_of_people(ids: Collection[UUID], *, actor: Actor, now: datetime) -> Sequence[BodySeat]:
    """Return some people's open seats that this person may know of, in their own bodies last."""
    query = BodySeat.visible_to(actor).where(BodySeat.person_id.in_(ids), not_over(now=now))
    whole = query.options(joinedload(BodySeat.body), joinedload(BodySeat.organisation))
    seats = db.session.scalars(whole.order_by(BodySeat.starts_at.desc(), BodySeat.id))
    return sorted(seats, key=lambda each: each.body_id in actor.body_ids)


def was_used(seat: BodySeat) -> bool:
    """Tell whether somebody came to a meeting or voted with a seat."""
    came = exists().where(
        MeetingAttendance.seat_id == seat.id,
        MeetingAttendance.presence == Presence.PRESENT,
        MeetingAttendance.meeting.has(BodyMeeting.state != BodyMeetingState.CANCELLED),
    )
    voted = exists().where(
        WrittenAnswer.seat_id == seat.id,
        WrittenAnswer.procedure.has(WrittenProcedure.state != WrittenState.CANCELLED),
    )
    return bool(db.session.scalar(select(came | voted)))
