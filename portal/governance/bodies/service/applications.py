"""Seat requests: members join an open body at once, and apply to the others."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies import mails, policy, rules
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries import seats as queries
from portal.governance.bodies.rules import SeatPeriod
from portal.governance.bodies.service import seats
from portal.governance.bodies.service.bodies import require_present
from portal.governance.bodies.service.competition import accepted_rules
from portal.governance.bodies.service.deputies import return_deputies, take_over_later
from portal.governance.bodies.service.requests import close_request, open_request
from portal.governance.bodies.service.seats import SeatTerms
from portal.models import (
    Actor,
    Body,
    BodyJoining,
    BodySeat,
    Membership,
    PageRevision,
    Person,
    SeatRequest,
    Standing,
)
from portal.models.members.membership import counts_now
from portal.platform import audit, cluster, mail, signals
from portal.platform.audit import AuditContext

ASKED_ALREADY = Sentence(
    N_("You have asked already. We write to you as soon as there is an answer.")
)
HAS_SEAT = Sentence(N_("You have a seat here already."))
SITS_ALREADY = Sentence(N_("You have a seat here already, which does not count yet."))
NO_ROOM = Sentence(
    N_("Every seat is taken at the moment. Ask whoever leads the group whether there is room soon.")
)
MEMBER_NO_MORE = N_(
    "%(organisation)s is no member in good standing any more. Decline, or give the seat yourself."
)
NO_MEMBER = Sentence(
    N_("Seats here are for members in good standing. Your organisation is none at the moment.")
)


def join_body(
    body: Body, message: str = "", *, revision_id: UUID | None = None, actor: Actor, now: datetime
) -> BodySeat | SeatRequest:
    """Join an open body, else request a seat. `revision_id` names the accepted rules."""
    if not policy.requests_seat(actor, body):
        raise NotAllowed
    require_present(body)
    organisation_id = member_of(actor, now=now).organisation_id
    accepted = accepted_rules(revision_id) if body.rivals else None
    if body.joining is BodyJoining.REQUEST:
        return request_seat(body, organisation_id, message, accepted=accepted, actor=actor, now=now)
    person = db.session.get_one(Person, actor.id)
    terms = terms_of_member(body, organisation_id, now=now)
    try:
        seat = seats.give_seat(body, person, terms, accepted=accepted, actor=actor, now=now)
    except Mistake as mistake:
        if mistake.reason.text == rules.FULL:  # which tells those who lead it what to do
            raise Refused(NO_ROOM) from mistake
        raise
    return_deputies(seat, now=now)
    take_over_later(seat, now=now)
    seats.answer_request(seat, actor=actor, now=now)  # made before the body was opened
    seats.audit_seat(BodyAction.JOINED, seat, actor=actor, now=now)
    signals.send(signals.SEAT_GIVEN, seat, now=now)
    return seat


def require_no_seat(body: Body, *, actor: Actor) -> None:
    """Tell somebody that they have joined already, such as by the first half of a double click."""
    if body.id in actor.body_ids:
        raise Refused(HAS_SEAT)


def member_of(actor: Actor, *, now: datetime) -> Standing:
    """Return the member for which somebody acts; the chosen one, if that is in good standing."""
    members = members_among(actor.organisation_ids, now=now)
    standings = [standing for standing in actor.standings if standing.organisation_id in members]
    if not standings:
        raise Refused(NO_MEMBER)
    return actor.acting if actor.acting in standings else standings[0]


def members_among(organisation_ids: Collection[UUID], *, now: datetime) -> set[UUID]:
    """Return which of some organisations are members in good standing."""
    counting = select(Membership.organisation_id).where(
        Membership.organisation_id.in_(organisation_ids),
        *counts_now(*cluster.counting_days(now=now)),
    )
    return set(db.session.scalars(counting))


def terms_of_member(body: Body, organisation_id: UUID, *, now: datetime) -> SeatTerms:
    """Return the terms of somebody who joins a body for their organisation today."""
    last = rules.last_day_of_term(body, cluster.today(now=now))
    return SeatTerms(organisation_id=organisation_id, days=SeatPeriod(last=last))


def why_not_again(body: Body, *, actor: Actor, now: datetime) -> Sentence | None:
    """Say that somebody sits in a body, or waits for its answer, if so."""
    asks = body.joining is BodyJoining.REQUEST
    if asks and open_request(body, db.session.get_one(Person, actor.id)):
        return ASKED_ALREADY
    sits = any(seat.person_id == actor.id for seat in queries.open_seats(body, now=now))
    return SITS_ALREADY if sits else None


def request_seat(
    body: Body,
    organisation_id: UUID,
    message: str,
    *,
    accepted: PageRevision | None,
    actor: Actor,
    now: datetime,
) -> SeatRequest:
    """Leave a request with those who lead a group. In other bodies the office answers."""
    if reason := why_not_again(body, actor=actor, now=now):
        raise Refused(reason)
    request = SeatRequest(
        body_id=body.id, person_id=actor.id, organisation_id=organisation_id, message=message,
        rules_id=accepted and accepted.id, created_at=now,
    )  # fmt: skip
    db.session.add(request)
    db.session.flush()
    leaders = queries.leaders(body, now=now) if body.kind in policy.GROUPS else ()
    mail.queue(*(mails.seat_request_letter(request, each) for each in leaders))
    audit_request(BodyAction.ASKED, request, actor=actor, now=now)
    return request


def accept_request(request: SeatRequest, *, actor: Actor, now: datetime) -> BodySeat:
    """Give somebody the seat that they asked for, if their organisation is still a member."""
    if not members_among([request.organisation_id], now=now):
        name = request.organisation.display_name
        raise Refused(Sentence(MEMBER_NO_MORE, {"organisation": name}))
    close_request(request, "accept", actor=actor, now=now)
    accepted = db.session.get(PageRevision, request.rules_id) if request.rules_id else None
    terms = terms_of_member(request.body, request.organisation_id, now=now)
    seat = seats.give_seat(
        request.body, request.person, terms, accepted=accepted, actor=actor, now=now
    )
    return_deputies(seat, now=now)
    take_over_later(seat, now=now)
    seats.announce_seat(seat, now=now)
    audit_request(BodyAction.ACCEPTED, request, actor=actor, now=now)
    return seat


def decline_request(request: SeatRequest, reason: str = "", *, actor: Actor, now: datetime) -> None:
    """Say no to somebody who asked for a seat, perhaps with a reason."""
    close_request(request, "decline", actor=actor, now=now)
    mail.queue_to_notified(mails.request_declined_letter(request, reason))
    audit_request(BodyAction.DECLINED, request, actor=actor, now=now)


def withdraw_request(request: SeatRequest, *, actor: Actor, now: datetime) -> None:
    """Take back that one asked for a seat."""
    close_request(request, "withdraw", actor=actor, now=now)
    audit_request(BodyAction.WITHDRAWN, request, actor=actor, now=now)


def audit_request(action: BodyAction, request: SeatRequest, *, actor: Actor, now: datetime) -> None:
    """Record what became of a request, also for the organisation that it was made for."""
    about = AuditContext(organisation_id=request.organisation_id)
    audit.record(action, request, actor=actor, now=now, about=about)
