"""Proposals that a body answers in writing."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Select, exists, func, select
from sqlalchemy.orm import aliased, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.meetings.audit_actions import ResolutionAction
from portal.models import (
    Actor,
    AuditEvent,
    Body,
    BodySeat,
    Person,
    StaffRole,
    StoredFile,
    WrittenAnswer,
    WrittenChoice,
    WrittenProcedure,
    WrittenState,
    seat_counts,
)
from portal.models.members.people import is_notified
from portal.platform.auth.roles import select_staff_ids

#: So many stand on the page of a body's meetings, and so many when all are asked for.
MOST, ALL = 10, 2_000
#: The same proposal within this time counts as a duplicate submission.
SENT_AGAIN = timedelta(hours=1)
COUNTED = (WrittenState.DECIDED, WrittenState.NO_QUORUM)
Principal, OwnSeat = aliased(BodySeat), aliased(BodySeat)


def procedure(id: UUID, *, actor: Actor) -> WrittenProcedure:
    """Find a proposal in writing. Raises Missing also for those who stepped out of it."""
    query = WrittenProcedure.visible_to(actor).where(WrittenProcedure.id == id)
    whole = [
        joinedload(each)
        for each in (WrittenProcedure.body, WrittenProcedure.resolution, WrittenProcedure.owner)
    ]
    return require_found(db.session.scalar(query.options(*whole)))


def same_procedure(values: Mapping[str, object], *, now: datetime) -> WrittenProcedure | None:
    """Return what was proposed a moment ago just like this, if it is open."""
    query = select(WrittenProcedure).filter_by(state=WrittenState.OPEN, **values)
    return db.session.scalar(query.where(WrittenProcedure.created_at > now - SENT_AGAIN).limit(1))


def known_procedure(id: UUID, *, actor: Actor) -> WrittenProcedure:
    """Find a proposal in writing, also for those who stepped out: they read no more than its title.

    Raises Missing for others than its people.
    """
    query = WrittenProcedure.known_to(actor).where(WrittenProcedure.id == id)
    whole = [
        joinedload(each)
        for each in (WrittenProcedure.body, WrittenProcedure.resolution, WrittenProcedure.replaces)
    ]
    return require_found(db.session.scalar(query.options(*whole)))


def own_departure(of: WrittenProcedure, *, actor: Actor) -> WrittenAnswer | None:
    """Return the answer by which somebody stepped out of a proposal."""
    rows = WrittenAnswer.of_those_who_left(actor).where(WrittenAnswer.procedure_id == of.id)
    return db.session.scalar(rows.limit(1))


def may_see_papers(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor sees the papers of a proposal."""
    if actor is None:
        return False
    query = WrittenProcedure.visible_to(actor).where(WrittenProcedure.id == id)
    return db.session.scalar(query.with_only_columns(WrittenProcedure.id)) is not None


def procedures(of: Body, *, actor: Actor, most: int = MOST) -> Sequence[WrittenProcedure]:
    """Return what a body resolves or resolved in writing, the latest first, for its titles."""
    rows = WrittenProcedure.known_to(actor).where(WrittenProcedure.body_id == of.id)
    latest = rows.order_by(WrittenProcedure.closes_at.desc(), WrittenProcedure.id.desc())
    return db.session.scalars(latest.limit(most)).all()


def select_votes(*among: ColumnElement[bool], now: datetime) -> Select[BodySeat]:
    """Select those of some seats that have a vote in writing.

    A deputy has one only while their member's seat is over; of several, whoever was entered as a
    deputy first, so that another term does not take it from them.
    """
    member_left = exists().where(Principal.id == BodySeat.deputy_of_id, Principal.ends_at <= now)
    entered_at = select(func.min(OwnSeat.created_at)).where(
        OwnSeat.body_id == BodySeat.body_id,
        OwnSeat.person_id == BodySeat.person_id,
        OwnSeat.deputy_of_id.is_not(None),
    )
    rank = func.row_number().over(
        partition_by=func.coalesce(BodySeat.deputy_of_id, BodySeat.id),
        order_by=(entered_at.scalar_subquery(), BodySeat.person_id),
    )
    ranked = (
        select(BodySeat.id, rank.label("rank"))
        .where(*among, BodySeat.votes, *seat_counts(now=now))
        .where(BodySeat.deputy_of_id.is_(None) | member_left)
        .subquery()
    )
    return select(BodySeat).join(ranked, ranked.c.id == BodySeat.id).where(ranked.c.rank == 1)


def has_voters(body: Body, *, now: datetime) -> bool:
    """Tell whether anybody could answer a proposal in writing."""
    votes = select_votes(BodySeat.body_id == body.id, now=now)
    return db.session.scalar(votes.limit(1)) is not None


def voters(of: WrittenProcedure, *, now: datetime) -> Sequence[BodySeat]:
    """Return the seats that answer a proposal; once it is counted, those that were then."""
    counted_at = of.resolution.created_at if of.resolution else now
    last_moment = of.closes_at - timedelta.resolution  # terms may end just when it closes
    among = [BodySeat.body_id == of.body_id]
    if of.state is WrittenState.OPEN:
        among.append((BodySeat.rules_accepted_at < of.closes_at) | ~BodySeat.body.has(Body.rivals))
    elif of.state in COUNTED:  # versions that did not write the seats down asked no deputy
        among.append(BodySeat.deputy_of_id.is_(None))
    rows = select_votes(*among, now=min(counted_at, last_moment))
    if (ids := counted_seats(of)) is not None:
        rows = select(BodySeat).where(BodySeat.id.in_(ids))
    seats = db.session.scalars(rows.options(joinedload(BodySeat.person))).all()
    return sorted(seats, key=lambda seat: seat.person.name_key)


def counted_seats(of: WrittenProcedure) -> Sequence[UUID] | None:
    """Return the seats that a proposal was counted with, if that was written down.

    Their days do not tell it: seats are entered and ended afterwards, too.
    """
    if of.state not in COUNTED:
        return None
    query = select(AuditEvent.details).where(
        AuditEvent.subject_type == WrittenProcedure.__tablename__,
        AuditEvent.subject_id == of.id,
        AuditEvent.action.in_((ResolutionAction.DECIDED.value, ResolutionAction.LAPSED.value)),
    )
    details = db.session.scalar(query.limit(1)) or {}
    return [UUID(id) for id in details["seats"]] if "seats" in details else None


def reader_ids(of: Body, *, now: datetime) -> set[UUID]:
    """Return who reads what a body resolves, without having a task of it: it and the office."""
    sit = select(BodySeat.person_id).where(BodySeat.body_id == of.id, *seat_counts(now=now))
    office = select_staff_ids(StaffRole.MEMBERSHIP, now=now)
    readers = select(Person.id).where(Person.id.in_(sit.union(office)), *is_notified())
    return set(db.session.scalars(readers))


def people(of: Body, *, now: datetime) -> Sequence[Person]:
    """Return who has a seat in a body now."""
    holder_ids = select(BodySeat.person_id).where(BodySeat.body_id == of.id, *seat_counts(now=now))
    query = select(Person).where(Person.id.in_(holder_ids)).order_by(Person.name_key, Person.id)
    return db.session.scalars(query).all()


def answers(of: WrittenProcedure) -> Mapping[UUID, WrittenAnswer]:
    """Return the answers to a proposal, by person: another term or role does not undo them."""
    rows = select(BodySeat.person_id, WrittenAnswer).join(WrittenAnswer.seat)
    result = db.session.execute(rows.where(WrittenAnswer.procedure_id == of.id))
    return {person_id: answer for person_id, answer in result}


def own_answer(of: WrittenProcedure, *, actor: Actor) -> WrittenAnswer | None:
    """Return what somebody answered to a proposal."""
    own = select(BodySeat.id).where(BodySeat.person_id == actor.id)
    rows = select(WrittenAnswer).where(WrittenAnswer.procedure_id == of.id)
    return db.session.scalar(rows.where(WrittenAnswer.seat_id.in_(own)).limit(1))


def departure(id: UUID, person_id: UUID, *, actor: Actor) -> WrittenAnswer:
    """Find the answer by which somebody stepped out of a proposal that this person sees."""
    rows = (
        select(WrittenAnswer)
        .join(WrittenAnswer.seat)
        .where(
            WrittenAnswer.procedure_id == procedure(id, actor=actor).id,
            WrittenAnswer.choice == WrittenChoice.STEPPED_OUT,
            BodySeat.person_id == person_id,
        )
    )
    return require_found(db.session.scalar(rows.limit(1)))


def people_who_left(of: WrittenProcedure) -> set[UUID]:
    """Return who stepped out of a proposal."""
    answers_by_person = answers(of).items()
    return {id for id, answer in answers_by_person if answer.choice is WrittenChoice.STEPPED_OUT}


def papers(of: WrittenProcedure) -> Sequence[StoredFile]:
    """Return the papers of a proposal."""
    rows = select(StoredFile).where(
        StoredFile.owner_type == WrittenProcedure.__tablename__, StoredFile.owner_id == of.id
    )
    return db.session.scalars(rows.order_by(StoredFile.id)).all()


def open_procedures(body_id: UUID, *, now: datetime) -> Sequence[WrittenProcedure]:
    """Return the proposals that a body answers just now."""
    rows = select(WrittenProcedure).where(
        WrittenProcedure.body_id == body_id,
        WrittenProcedure.state == WrittenState.OPEN,
        WrittenProcedure.closes_at > now,
    )
    return db.session.scalars(rows.order_by(WrittenProcedure.closes_at)).all()


def under_way(*, now: datetime) -> Sequence[UUID]:
    """Return the proposals that can be answered just now, in any body."""
    rows = select(WrittenProcedure.id).where(
        WrittenProcedure.state == WrittenState.OPEN, WrittenProcedure.closes_at > now
    )
    return db.session.scalars(rows.order_by(WrittenProcedure.closes_at).limit(100)).all()


def due_procedures(*, now: datetime) -> Sequence[UUID]:
    """Return the proposals whose time to answer is over."""
    rows = select(WrittenProcedure.id).where(
        WrittenProcedure.state == WrittenState.OPEN, WrittenProcedure.closes_at <= now
    )
    return db.session.scalars(rows.order_by(WrittenProcedure.closes_at).limit(100)).all()
