"""Which of their own seats somebody does not lose to a new term."""

from collections.abc import Sequence
from datetime import datetime

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.governance.bodies.queries.seats import open_seats
from portal.governance.bodies.rules import Term, is_past
from portal.governance.bodies.service.deputies import continuations
from portal.governance.bodies.service.successions import is_alike
from portal.models import Body, BodySeat, Person
from portal.platform import language

HAS_LATER_SEAT = N_(
    "%(name)s has another seat here from %(day)s (%(role)s). Choose a last day before that, or end"
    " that seat first."
)
STILL_SITS = N_(
    "%(name)s still has a seat here, since %(day)s. This term is over and would end it. Choose"
    " days before that seat, or a last day that has not passed."
)


def require_seats_kept(
    body: Body, person: Person, term: Term, *, handed_on: BodySeat | None = None, now: datetime
) -> None:
    """Refuse a term that would cost somebody a seat which it is not meant to replace."""
    own = [each for each in open_seats(body, now=now) if each.person_id == person.id]
    met = [each for each in own if term.meets(each) and not term.precedes(each, now=now)]
    at_stake = [each for each in met if not (is_renewal(each, met) and lasts_through(term, each))]
    require_none_ahead(at_stake, after=max(now, term.starts_at), handed_on=handed_on)
    if term.ends_at and term.starts_at < term.ends_at <= now:
        require_none_running(met, handed_on=handed_on)


def is_renewal(seat: BodySeat, own: Sequence[BodySeat]) -> bool:
    """Tell whether a seat, not a deputy's, follows one like it of its holder without a break."""
    before = (each for each in own if each.ends_at == seat.starts_at and not each.deputy_of_id)
    return any(
        is_alike(each, seat) and each.organisation_id == seat.organisation_id for each in before
    )


def lasts_through(term: Term, seat: BodySeat) -> bool:
    """Tell whether a term ends no earlier than a seat."""
    return term.ends_at is None or is_past(seat, now=term.ends_at)


def require_none_ahead(
    seats: Sequence[BodySeat], *, after: datetime, handed_on: BodySeat | None
) -> None:
    """Refuse if one of some seats begins later. A deputy's that goes on unbroken is one seat."""
    going_on = [later for each in seats for later in continuations(each)]
    for seat in sorted(seats, key=lambda each: each.starts_at):
        if seat.starts_at > after and seat not in (handed_on, *going_on):
            day = language.day_of(seat.starts_at, language.zone())
            values = {"name": seat.person.name, "day": day, "role": seat.role}
            raise Mistake("ends_on", Sentence(HAS_LATER_SEAT, values))


def require_none_running(seats: Sequence[BodySeat], *, handed_on: BodySeat | None) -> None:
    """Refuse a past term within one of some seats, but for the one that it is to replace."""
    for seat in seats:
        if seat is not handed_on:
            day = language.day_of(seat.starts_at, language.zone())
            raise Mistake("ends_on", Sentence(STILL_SITS, {"name": seat.person.name, "day": day}))
