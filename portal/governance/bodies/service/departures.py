"""Seats of people who left: they end at once, and wait for a successor."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.bodies import mails
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.queries.electorate import is_former_member
from portal.governance.bodies.service.successions import (
    LEFT,
    ask_who_follows,
    is_alike,
    successor_of,
)
from portal.governance.bodies.workflow import SEAT_REQUEST
from portal.models import (
    PORTAL,
    Affiliation,
    AffiliationRole,
    BodySeat,
    MergeRecord,
    MergeState,
    Organisation,
    Person,
    RequestState,
    SeatRequest,
)
from portal.models.members.people import is_notified
from portal.platform import mail


def end_with_affiliation(person_id: UUID, organisation_id: UUID, *, now: datetime) -> None:
    """End the seats that somebody held for an organisation, and ask it for successors."""
    own_seats = (BodySeat.person_id == person_id, BodySeat.organisation_id == organisation_id)
    ended = end_seats(*own_seats, now=now)
    own_requests = (
        SeatRequest.person_id == person_id,
        SeatRequest.organisation_id == organisation_id,
    )
    closed = close_requests(*own_requests, now=now)
    mail.queue_to_notified(*map(mails.request_lapsed_letter, closed))
    waiting = [seat for seat in ended if seat.awaits_successor]
    if waiting and not (is_former_member(organisation_id, now=now) or is_merged(organisation_id)):
        people = representatives(organisation_id, but=person_id)
        mail.queue(*(mails.successor_wanted(seat, each) for seat in waiting for each in people))
    held = [seat for seat in ended if seat.starts_at <= now and seat.body.dissolved_on is None]
    mail.queue_to_notified(*map(mails.seat_ended_letter, held))
    promised = [seat for seat in ended if seat.starts_at > now]
    mail.queue_to_notified(*map(mails.seat_withdrawn_letter, promised))


def is_merged(organisation_id: UUID) -> bool:
    """Tell whether an organisation becomes a part of another; its own row says so only later."""
    done = select(MergeRecord.id).filter_by(
        lost_organisation_id=organisation_id, state=MergeState.DONE
    )
    return db.session.scalar(done.limit(1)) is not None


def ask_survivor_for_successors(organisation_id: UUID, *, now: datetime) -> None:
    """Tell the organisation that is kept in a merge of the seats that have ended with it."""
    duplicate = db.session.get_one(Organisation, organisation_id)
    survivor_id = require_found(duplicate.merged_into_id)
    left = select(BodySeat).filter_by(
        organisation_id=survivor_id, awaits_successor=True, ends_at=now
    )
    afresh = left.order_by(BodySeat.id).execution_options(populate_existing=True)
    waiting = db.session.scalars(afresh).all()  # a statement has moved them
    if waiting and not is_former_member(survivor_id, now=now):
        people, name = representatives(survivor_id), duplicate.display_name
        for seat in waiting:
            mail.queue(*(mails.successor_after_merge(seat, each, former=name) for each in people))


def end_with_account(person: Person, *, now: datetime) -> None:
    """End every seat of somebody whose account is no more."""
    end_seats(BodySeat.person_id == person.id, now=now)
    close_requests(SeatRequest.person_id == person.id, now=now)


def end_seats(*which: ColumnElement[bool], now: datetime) -> Sequence[BodySeat]:
    """End seats; those that had begun wait for a successor, unless one is named already."""
    rows = select(BodySeat).where(*which, queries.not_over(now=now)).order_by(BodySeat.id)
    whole = (joinedload(BodySeat.body), joinedload(BodySeat.organisation))
    seats = db.session.scalars(rows.options(*whole)).all()
    followed = [seat for seat in seats if successor_of(seat) not in (None, *seats)]
    planned = {seat: end_of_renewals(seat, seats) for seat in seats}
    for seat in seats:
        if seat.starts_at > now:
            ask_who_follows(seat, but=followed)
        is_held = seat.starts_at <= now and seat.body.dissolved_on is None
        seat.awaits_successor = is_held and seat not in followed
        seat.planned_end = planned[seat]
        seat.ends_at, seat.reason = max(now, seat.starts_at), LEFT
    return seats


def end_of_renewals(seat: BodySeat, own: Sequence[BodySeat]) -> datetime | None:
    """Return when a seat would have ended, with the terms that its holder was given ahead."""
    for later in own:
        goes_on = later.starts_at == seat.ends_at and later.starts_at > seat.starts_at
        same = (later.body_id, later.organisation_id) == (seat.body_id, seat.organisation_id)
        if goes_on and same and is_alike(later, seat):
            end = end_of_renewals(later, own)
            # Without an end, a successor would get one term counted from the seat's first day.
            return seat.ends_at if end is None and seat.body.term_months else end
    return seat.ends_at


def close_requests(*which: ColumnElement[bool], now: datetime) -> Sequence[SeatRequest]:
    """Close the open seat requests that match the conditions."""
    query = select(SeatRequest).where(*which, SeatRequest.state == RequestState.OPEN)
    open_requests = db.session.scalars(query).all()
    for request in open_requests:
        SEAT_REQUEST.make("lapse", request, actor=PORTAL, now=now)
        request.answered_at = now
    return open_requests


def representatives(organisation_id: UUID, *, but: UUID | None = None) -> Sequence[Person]:
    """Return who may bind an organisation and can be written to, without the one who left."""
    query = (
        select(Person)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(
            Affiliation.organisation_id == organisation_id,
            Affiliation.role != AffiliationRole.MEMBER,
            Affiliation.ends_at.is_(None),
            Person.id != but,
            *is_notified(),
        )
    )
    return db.session.scalars(query.order_by(Person.id)).all()
