"""Striking out a term that is over and was entered by mistake."""

from datetime import datetime

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.governance.bodies import policy
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries.seats import was_used
from portal.governance.bodies.rules import is_past
from portal.governance.bodies.service import seats
from portal.governance.bodies.service.bodies import AWAITS_COUNT, awaits_count
from portal.models import (
    Actor,
    BodySeat,
)

NOT_OVER = Sentence(N_("This seat has not ended. End it first."))
WAS_USED = N_("%(name)s came to a meeting or voted with this seat, so the term stays.")


def strike_out(seat: BodySeat, *, actor: Actor, now: datetime) -> None:
    """Leave a term no length, as if its holder had never begun."""
    if not policy.strikes_out_seat(actor, seat):
        raise NotAllowed
    seats.lock_seats(seat)
    if seat.ends_at == seat.starts_at:
        return
    if not is_past(seat, now=now):
        raise Refused(NOT_OVER)
    if was_used(seat):
        raise Refused(Sentence(WAS_USED, {"name": seat.person.name}))
    if awaits_count(seat.body, closed_after=seat.starts_at, closed_by=seat.ends_at or now):
        raise Refused(AWAITS_COUNT)
    seat.awaits_successor = False
    seats.close_seat(seat, seats.ENDED, actor=actor, now=seat.starts_at)
    seats.audit_seat(BodyAction.STRUCK_OUT, seat, actor=actor, now=now)
