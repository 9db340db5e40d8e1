"""Desk lines about seats: for the office, chairs, organisations and seat holders."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from sqlalchemy import ColumnElement, and_, exists, false, func, or_, select, true
from sqlalchemy.orm import aliased

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance.bodies import policy
from portal.governance.bodies.queries.electorate import was_member
from portal.governance.bodies.queries.seats import not_over
from portal.governance.bodies.rules import SINGLE
from portal.governance.desk_query import DeskLineKind, DeskQuery, DeskRow, columns
from portal.models import (
    Actor,
    Body,
    BodyKind,
    BodySeat,
    Organisation,
    Person,
    RequestState,
    SeatRequest,
    SeatRole,
    belongs_there,
    seat_counts,
)
from portal.web.panels import DeskItem

LaterSeat = aliased(BodySeat)
#: So long before the end of a term somebody should think of the next.
AHEAD = timedelta(days=60)
OF_BODY = {"slug": Body.slug, "name_en": Body.name_en, "name_nb": Body.name_nb}


def is_managed_by(actor: Actor) -> ColumnElement[bool]:
    """Return the condition for the bodies in which the actor appoints people."""
    if policy.membership_staff(actor):
        return true()
    led = [id for id in actor.body_ids if actor.leads(id)]
    return and_(Body.id.in_(led), Body.kind.in_(policy.GROUPS)) if led else false()


def gives_seats(actor: Actor) -> bool:
    """Tell whether somebody gives seats anywhere."""
    return policy.membership_staff(actor) or any(actor.leads(id) for id in actor.body_ids)


def ending_terms(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the seats whose term ends soon and that have no successor yet."""
    if not gives_seats(actor):
        return None
    query = select(*columns(id=BodySeat.id, person=Person.name, at=BodySeat.ends_at, **OF_BODY))
    query = query.select_from(BodySeat).join(BodySeat.body).join(BodySeat.person)
    due = (*ends_soon(now=now), ~is_filled_then(), is_managed_by(actor))
    return query.where(*due).order_by(BodySeat.ends_at)


def ends_soon(*, now: datetime) -> Sequence[ColumnElement[bool]]:
    """Return the conditions for a seat whose term ends soon without a successor."""
    ends = (BodySeat.ends_at > now, BodySeat.ends_at <= now + AHEAD, BodySeat.reason == "")
    return *ends, ~is_followed()


def is_followed() -> ColumnElement[bool]:
    """Return the condition for a seat whose person has another term, or whose role has another."""
    return exists().where(
        LaterSeat.body_id == BodySeat.body_id,
        or_(
            LaterSeat.person_id == BodySeat.person_id,
            and_(LaterSeat.role == BodySeat.role, LaterSeat.role.in_(SINGLE)),
        ),
        LaterSeat.starts_at >= BodySeat.ends_at,
        or_(LaterSeat.ends_at.is_(None), LaterSeat.ends_at > LaterSeat.starts_at),
    )


def ending_term(row: DeskRow) -> DeskItem:
    """Point to a seat whose term ends soon."""
    values = {"name": row.person, "body": Bilingual.of(row, "name"), "day": row.at}
    return DeskItem(
        title=Sentence(N_("The term of %(name)s ends"), values),
        why=Sentence(N_("In “%(body)s”. Give them another term, or the seat to somebody else."),
                     values),
        endpoint="governance.hand_on_seat",
        values={"id": row.id},
        due=row.at,
    )  # fmt: skip


def is_filled_then() -> ColumnElement[bool]:
    """Return the condition that a seat's body is full after the seat's term has ended."""
    occupied = select(func.count()).where(
        LaterSeat.body_id == BodySeat.body_id,
        LaterSeat.votes,
        LaterSeat.deputy_of_id.is_(None),
        LaterSeat.starts_at <= BodySeat.ends_at,
        or_(LaterSeat.ends_at.is_(None), LaterSeat.ends_at > BodySeat.ends_at),
    )
    takes_room = (BodySeat.votes, BodySeat.deputy_of_id.is_(None), BodySeat.role.not_in(SINGLE))
    full = occupied.correlate(BodySeat).scalar_subquery() >= Body.size
    return and_(Body.size.is_not(None), *takes_room, full)


def ended_terms(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the expired seats that were neither renewed, handed on nor ended.

    Where a body has a set number of seats, those that are empty say so.
    """
    if not gives_seats(actor):
        return None
    query = select(*columns(id=BodySeat.id, person=Person.name, at=BodySeat.ends_at, **OF_BODY))
    query = query.select_from(BodySeat).join(BodySeat.body).join(BodySeat.person)
    ran_out = (BodySeat.ends_at <= now, BodySeat.created_at < BodySeat.ends_at)
    undecided = (BodySeat.reason == "", ~is_followed())
    uncounted = (Body.size.is_(None), Body.dissolved_on.is_(None))
    return query.where(*ran_out, *undecided, *uncounted, is_managed_by(actor))


def ended_term(row: DeskRow) -> DeskItem:
    """Point to a seat whose term ran out, until somebody says what follows."""
    values = {"name": row.person, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("The term of %(name)s has ended"), values),
        why=Sentence(N_("In “%(body)s”. Give them another term, or the seat to somebody else, or"
                        " leave it empty."), values),
        endpoint="governance.hand_on_seat",
        values={"id": row.id},
        since=row.at,
    )  # fmt: skip


def former_members(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the seats of organisations whose membership is over, for the office to decide."""
    if not policy.membership_staff(actor):
        return None
    labels = {"person": Person.name, "whose": Organisation.display_name}
    query = select(*columns(**labels, **OF_BODY)).select_from(BodySeat)
    query = query.join(BodySeat.body).join(BodySeat.person).join(BodySeat.organisation)
    for_members = Body.kind != BodyKind.ADVISORY_BOARD
    return query.where(*seat_counts(now=now), for_members, was_member(now=now))


def former_member(row: DeskRow) -> DeskItem:
    """Point to the body in which somebody sits for an organisation that is no member any more."""
    values = {"name": row.person, "organisation": row.whose, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("%(organisation)s is no member any more, and sits in “%(body)s”"),
                       values),
        why=Sentence(N_("End the seat of %(name)s, or appoint them in person: the seat stays until"
                        " you do."), values),
        endpoint="governance.body",
        values={"slug": row.slug},
    )  # fmt: skip


def inactive_seats(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the seats that are inactive because the holder is not in the organisation."""
    if not gives_seats(actor):
        return None
    labels = {"person": Person.name, "whose": Organisation.display_name, "at": BodySeat.starts_at}
    query = select(*columns(**labels, **OF_BODY)).select_from(BodySeat)
    query = query.join(BodySeat.body).join(BodySeat.person).join(BodySeat.organisation)
    is_current = (BodySeat.starts_at <= now, not_over(now=now))
    return query.where(*is_current, ~belongs_there(now=now), is_managed_by(actor))


def inactive_seat(row: DeskRow) -> DeskItem:
    """Point to the body that has an inactive seat."""
    values = {"name": row.person, "organisation": row.whose, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("The seat of %(name)s in “%(body)s” does not count"), values),
        why=Sentence(N_("They do not belong to %(organisation)s in the portal. It can invite them;"
                        " or end the seat, or appoint them in person."), values),
        endpoint="governance.body",
        values={"slug": row.slug},
        since=row.at,
    )  # fmt: skip


def bodies_without_chair(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the bodies that had a chair, and have none."""
    if not gives_seats(actor):
        return None
    chair = exists().where(BodySeat.body_id == Body.id, BodySeat.role == SeatRole.CHAIR)
    follows = or_(not_over(now=now), BodySeat.awaits_successor)
    query = select(*columns(**OF_BODY)).where(Body.dissolved_on.is_(None), is_managed_by(actor))
    return query.where(chair, ~chair.where(follows))


def body_without_chair(row: DeskRow) -> DeskItem:
    """Point to a body that nobody leads."""
    return DeskItem(
        title=Sentence(N_("“%(body)s” has no chair"), {"body": Bilingual.of(row, "name")}),
        why=Sentence(N_("Appoint one: somebody who sits there, or somebody new.")),
        endpoint="governance.appoint",
        values={"slug": row.slug},
        waits=False,
    )


def own_ending_terms(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the own seats that count and whose term ends soon, where others give seats."""
    if not actor.seats:
        return None
    query = select(*columns(at=BodySeat.ends_at, **OF_BODY)).join_from(BodySeat, Body)
    own = (BodySeat.person_id == actor.id, Body.id.in_(actor.body_ids))
    return query.where(*ends_soon(now=now), *own, ~is_managed_by(actor))


def own_ending_term(row: DeskRow) -> DeskItem:
    """Tell somebody in time that they leave, unless they are given another term."""
    return DeskItem(
        title=Sentence(N_("Your term in “%(body)s” ends"), {"body": Bilingual.of(row, "name")}),
        why=Sentence(N_("Tell whoever leads it if you would like another.")),
        endpoint="governance.body",
        values={"slug": row.slug},
        due=row.at,
        waits=False,
    )


def left_seats(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the seats that wait for a successor of somebody who left."""
    own = BodySeat.organisation_id.in_(actor.represented_ids) & Body.kind.in_(policy.GROUPS)
    own &= ~BodySeat.organisation.has(was_member(now=now))
    if not gives_seats(actor) and not actor.represented_ids:
        return None
    query = select(*columns(id=BodySeat.id, person=Person.name, at=BodySeat.ends_at, **OF_BODY))
    query = query.select_from(BodySeat).join(BodySeat.body).join(BodySeat.person)
    return query.where(BodySeat.awaits_successor, or_(is_managed_by(actor), own))


def left_seat(row: DeskRow) -> DeskItem:
    """Point to a seat that somebody left."""
    values = {"name": row.person, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("Name a successor of %(name)s"), values),
        why=Sentence(N_("The seat in “%(body)s” is empty."), values),
        endpoint="governance.hand_on_seat",
        values={"id": row.id},
        since=row.at,
    )


def empty_seats(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the bodies that have fewer people with a vote than seats.

    A seat that is handed on or followed, and not over yet, is that of whoever follows.
    """
    if not gives_seats(actor):
        return None
    goes_on = and_(not_over(now=now), BodySeat.reason == "", ~is_followed())
    occupied = (
        select(func.count(BodySeat.person_id.distinct()))
        .where(BodySeat.body_id == Body.id, BodySeat.votes, BodySeat.deputy_of_id.is_(None))
        .where(or_(goes_on, BodySeat.awaits_successor))
        .correlate(Body)
        .scalar_subquery()
    )
    query = select(*columns(number=Body.size - occupied, at=Body.created_at, **OF_BODY))
    appointed = (Body.dissolved_on.is_(None), Body.kind != BodyKind.ASSEMBLY)
    return query.where(*appointed, Body.size > occupied, is_managed_by(actor))


def empty_seat(row: DeskRow) -> DeskItem:
    """Point to a body with empty seats."""
    values = {"number": row.number, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("Empty seats in “%(body)s”: %(number)s"), values),
        why=Sentence(N_("Appoint somebody, or make it smaller.")),
        endpoint="governance.body",
        values={"slug": row.slug},
        waits=False,
    )


def seat_requests(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the open requests for a seat."""
    if not gives_seats(actor):
        return None
    query = select(*columns(person=Person.name, at=SeatRequest.created_at, **OF_BODY))
    query = query.select_from(SeatRequest).join(SeatRequest.body).join(SeatRequest.person)
    conditions = (SeatRequest.state == RequestState.OPEN, is_managed_by(actor))
    return query.where(*conditions).order_by(SeatRequest.created_at)


def seat_request(row: DeskRow) -> DeskItem:
    """Point to somebody who would like a seat."""
    values = {"name": row.person, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("%(name)s would like a seat in “%(body)s”"), values),
        why=Sentence(N_("Accept or decline; they get a letter.")),
        endpoint="governance.body",
        values={"slug": row.slug},
        since=row.at,
    )


def unread_rules(*, actor: Actor, now: datetime) -> DeskQuery:
    """Select the own seats that do not count before the rules on competition are accepted."""
    query = select(*columns(id=BodySeat.id, at=BodySeat.starts_at, **OF_BODY))
    mine = (BodySeat.person_id == actor.id, BodySeat.rules_id.is_(None), Body.rivals)
    return query.join_from(BodySeat, Body).where(*mine, not_over(now=now))


def unread_rule(row: DeskRow) -> DeskItem:
    """Point somebody to the rules that they have to accept."""
    values = {"body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("Accept the rules on competition for “%(body)s”"), values),
        why=Sentence(N_("Your seat counts from then on.")),
        endpoint="governance.accept_rules",
        values={"id": row.id},
        since=row.at,
    )


PARTS = (
    DeskLineKind(key="ending_term", rows=ending_terms, line=ending_term),
    DeskLineKind(key="ended_term", rows=ended_terms, line=ended_term),
    DeskLineKind(key="former_member", rows=former_members, line=former_member),
    DeskLineKind(key="inactive_seat", rows=inactive_seats, line=inactive_seat),
    DeskLineKind(key="without_chair", rows=bodies_without_chair, line=body_without_chair),
    DeskLineKind(key="own_ending_term", rows=own_ending_terms, line=own_ending_term),
    DeskLineKind(key="left_seat", rows=left_seats, line=left_seat),
    DeskLineKind(key="empty_seats", rows=empty_seats, line=empty_seat),
    DeskLineKind(key="seat_request", rows=seat_requests, line=seat_request),
    DeskLineKind(key="unread_rules", rows=unread_rules, line=unread_rule),
)
