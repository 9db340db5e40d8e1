"""Answering whoever asked for a seat."""

from datetime import datetime

from sqlalchemy import select

from portal.extensions import db
from portal.governance.bodies.service.bodies import require_present
from portal.governance.bodies.workflow import SEAT_REQUEST
from portal.models import PORTAL, Actor, Body, Person, RequestState, SeatRequest


def open_request(body: Body, person: Person) -> SeatRequest | None:
    """Return a person's unanswered request for a seat in a body, if any."""
    of = {"body_id": body.id, "person_id": person.id}
    return db.session.scalar(select(SeatRequest).filter_by(**of, state=RequestState.OPEN))


def close_request(request: SeatRequest, move: str, *, actor: Actor, now: datetime) -> None:
    """Close a request in one way, once."""
    require_present(request.body)
    db.session.refresh(request)
    SEAT_REQUEST.make(move, request, actor=actor, now=now)
    request.answered_at, request.answered_by_id = now, None if actor is PORTAL else actor.id
