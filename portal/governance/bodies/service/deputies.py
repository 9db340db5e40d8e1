"""Deputies go with the seat for which they stand in, from one holder or term to the next."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased

from portal.extensions import db
from portal.governance.bodies import rules
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.rules import is_past
from portal.governance.bodies.service.successions import (
    HANDED_ON,
    following_seat,
    is_alike,
    predecessors,
    successor_of,
)
from portal.models import Body, BodySeat, SeatRole
from portal.platform import signals

#: The fields copied to a deputy's new seat when the principal seat changes hands.
KEPT_BY_DEPUTIES = (
    "body_id", "person_id", "organisation_id", "role", "ends_at", "appointed_by_id",
    "rules_id", "rules_accepted_at",
)  # fmt: skip


def seats_with_deputies(seat: BodySeat) -> Sequence[BodySeat]:
    """Return the seats that somebody with a new one had before, and whose deputies are still there.

    So it is when a seat was ended by mistake, or a term to come was withdrawn for the new one.
    """
    deputy = aliased(BodySeat)
    stand_in = exists().where(
        deputy.deputy_of_id == BodySeat.id,
        (deputy.ends_at.is_(None)) | (deputy.ends_at > seat.starts_at),
    )
    own = (BodySeat.body_id == seat.body_id, BodySeat.person_id == seat.person_id)
    ended = (BodySeat.ends_at <= seat.starts_at) | (BodySeat.ends_at == BodySeat.starts_at)
    query = select(BodySeat).where(*own, ended, stand_in).order_by(BodySeat.id)
    return [
        each
        for each in db.session.scalars(query).all()
        if each.starts_at <= seat.starts_at or replaces_withdrawn(seat, each)
    ]


def replaces_withdrawn(seat: BodySeat, withdrawn: BodySeat) -> bool:
    """Tell whether a seat lasts into a withdrawn term that was not to follow somebody else."""
    is_own = all(each.person_id == seat.person_id for each in predecessors(withdrawn))
    return is_own and not is_past(seat, now=withdrawn.starts_at)


def return_deputies(seat: BodySeat, *, now: datetime) -> None:
    """Give somebody who is back in a body the deputies that they left there."""
    for earlier in seats_with_deputies(seat):
        carry_deputies(earlier, seat, now=now)


def take_over_deputies(
    body: Body, new: BodySeat, *, beside: Sequence[BodySeat], now: datetime
) -> None:
    """Give whoever fills a body the deputies of its ended seats: each would be a vote too many."""
    if rules.takes_room(new) and rules.is_full(body, (new, *beside), at=new.starts_at):
        for deputy in rules.deputies_of_nobody(beside, at=new.starts_at):
            if not is_past(deputy, now=now):
                stand_in_for(new, deputy, now=now)


def take_over_later(new: BodySeat, *, now: datetime) -> None:
    """Do the same for seats that begin during a new one, once that has the deputies it keeps."""
    seats = queries.open_seats(new.body, now=now)
    for later in sorted(seats, key=lambda seat: seat.starts_at):
        if later.starts_at > now and later is not new and rules.is_held(new, at=later.starts_at):
            others = [seat for seat in seats if seat is not later]
            take_over_deputies(new.body, later, beside=others, now=now)


def carry_deputies(seat: BodySeat, following: BodySeat, *, now: datetime) -> None:
    """Let the deputies of a seat stand in for the one that follows it; a deputy has none."""
    if following.deputy_of_id:
        return
    later = queries.not_over(now=following.starts_at)
    deputies = select(BodySeat).where(BodySeat.deputy_of_id == seat.id, later)
    for deputy in db.session.scalars(deputies).all():
        stand_in_for(following, deputy, now=now)


def follow_principal(deputy: BodySeat, *, now: datetime) -> None:
    """Let a new deputy go on to the seats that were given, before they came, to follow theirs."""
    while following := deputy.deputy_of and following_seat(deputy.deputy_of):
        if is_past(deputy, now=following.starts_at) or following.person_id == deputy.person_id:
            return
        deputy = stand_in_for(following, deputy, now=now)


def stand_in_for(following: BodySeat, deputy: BodySeat, *, now: datetime) -> BodySeat:
    """Replace the seat of a deputy when another has the one for which they stand in; return it.

    Where that gains or loses its vote, so does the deputy.
    """
    begins, before = following.starts_at, deputy.deputy_of
    changes = before and before.votes != following.votes and deputy.role is not SeatRole.OBSERVER
    votes = following.votes if changes else deputy.votes
    if deputy.starts_at >= begins:
        deputy.votes = votes
        deputy.deputy_of_id, deputy.deputy_of = following.id, following
        return deputy
    terms = {name: getattr(deputy, name) for name in KEPT_BY_DEPUTIES} | {"votes": votes}
    deputy.ends_at, deputy.reason = begins, HANDED_ON
    db.session.flush()
    new = BodySeat(**terms, starts_at=begins, deputy_of_id=following.id, created_at=now)
    db.session.add(new)
    db.session.flush()
    signals.send(signals.SEAT_GIVEN, new, now=now)
    return new


def continuations(seat: BodySeat) -> Sequence[BodySeat]:
    """Return the seats in which a deputy goes on without a break, as when their member changes."""
    following = successor_of(seat) if seat.deputy_of_id else None
    if following is None or not is_alike(following, seat):
        return []
    goes_on = (following.person_id, following.starts_at) == (seat.person_id, seat.ends_at)
    return [following, *continuations(following)] if goes_on else []
