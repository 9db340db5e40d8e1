"""When somebody may have a seat: terms, one chair at a time, no more seats than there are."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from portal.core.dates import months_after
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Body, BodyKind, BodySeat, SeatRole

DAY = timedelta(days=1)
#: In a body there is one of each at a time.
SINGLE = (SeatRole.CHAIR, SeatRole.SECRETARY)
#: Who leads the assembly is elected; the others are whom members send.
OF_ASSEMBLY = (SeatRole.CHAIR, SeatRole.VICE_CHAIR, SeatRole.SECRETARY, SeatRole.OBSERVER)

BACKWARDS = Sentence(N_("The last day must come after the first."))
SITS_ALREADY = N_("%(name)s has a seat here in that time already.")
ONE_AT_A_TIME = N_("%(name)s is %(role)s in that time. End that seat first, or hand it on.")
FULL = N_("Every seat with a vote is taken (%(size)s). Make the body larger, or end one first.")
SEAT_OVER = Sentence(N_("This seat has ended already."))
WAS_DISSOLVED = N_("“%(body)s” was dissolved.")
COMPUTED = Sentence(
    N_("Whoever represents a member sits in the assembly. Here you choose who leads it.")
)


@dataclass(frozen=True)
class SeatPeriod:
    """The first and the last day of a seat, as people say it: both count, and none is open."""

    first: date | None = None
    last: date | None = None


@dataclass(frozen=True)
class Term:
    """A span of time; the end is exclusive and optional."""

    starts_at: datetime
    ends_at: datetime | None

    def meets(self, seat: BodySeat) -> bool:
        """Tell whether a seat overlaps this term."""
        begins_before = self.ends_at is None or seat.starts_at < self.ends_at
        return begins_before and (seat.ends_at is None or seat.ends_at > self.starts_at)

    def is_over(self, *, now: datetime) -> bool:
        """Tell whether all of this term lies in the past."""
        return self.ends_at is not None and self.ends_at <= now

    def precedes(self, seat: BodySeat, *, now: datetime) -> bool:
        """Tell whether this term ends before a seat begins, or began before it and is over."""
        ends_before = self.is_over(now=seat.starts_at)
        return ends_before or (self.starts_at < seat.starts_at and self.is_over(now=now))


def first_moment(day: date, *, zone: str) -> datetime:
    """Return when a day begins where the cluster is."""
    return datetime.combine(day, time(), ZoneInfo(zone))


def term_between(days: SeatPeriod, *, zone: str, now: datetime) -> Term:
    """Return the time that these days are where the cluster is; today begins now."""
    today = now.astimezone(ZoneInfo(zone)).date()
    later = days.first is not None and days.first != today
    begins = first_moment(days.first or today, zone=zone) if later else now
    return Term(begins, first_moment(days.last + DAY, zone=zone) if days.last else None)


def last_day_of_term(body: Body, first: date) -> date | None:
    """Return the last day of somebody whom a body appoints from a day on, if it says how long."""
    if not body.term_months:
        return None
    then = months_after(first, body.term_months)
    # A month that lacks the first day's number belongs to the term whole.
    return then - DAY if then.day == first.day else then


def reason_against_seat(
    body: Body, seat: BodySeat, term: Term, *, others: Iterable[BodySeat]
) -> tuple[str, Sentence] | None:
    """Say at which field, and why, somebody cannot have this seat beside the others."""
    if term.ends_at is not None and term.ends_at <= term.starts_at:
        return "ends_on", BACKWARDS
    if body.kind is BodyKind.ASSEMBLY and seat.role not in OF_ASSEMBLY:
        return "role", COMPUTED
    meanwhile = [other for other in others if term.meets(other)]
    for other in meanwhile:
        name = other.person.name
        if other.person_id == seat.person_id:
            return "email", Sentence(SITS_ALREADY, {"name": name})
        if other.role is seat.role and seat.role in SINGLE:
            return "role", Sentence(ONE_AT_A_TIME, {"name": name, "role": other.role})
    full = body.size is not None and most_at_once(term, meanwhile) >= body.size
    if full and takes_room(seat):
        return "email", Sentence(FULL, {"size": body.size})
    return None


def first_free(
    body: Body, seat: BodySeat, term: Term, *, others: Sequence[BodySeat], now: datetime
) -> Term:
    """Return a term that begins once the seats in its way have ended, if that is on its first day.

    A seat that is ended or handed on today ends at that moment, a past day begins at midnight.
    """
    ends = sorted(other.ends_at for other in others if other.ends_at and other.ends_at <= now)
    later = [end for end in ends if term.starts_at < end < term.starts_at + DAY]
    terms = [Term(begins, term.ends_at) for begins in (term.starts_at, *later)]
    free = (each for each in terms if not reason_against_seat(body, seat, each, others=others))
    return next(free, term)


def most_at_once(term: Term, seats: Iterable[BodySeat]) -> int:
    """Return the highest number of seats occupied at the same time during a term.

    Somebody who follows somebody else, or themselves, has the same seat.
    """
    voting_seats = [seat for seat in seats if takes_room(seat)]
    moments = {max(seat.starts_at, term.starts_at) for seat in voting_seats}
    seats_by_moment = [
        [seat for seat in voting_seats if is_held(seat, at=moment)] for moment in moments
    ]
    return max(map(len, seats_by_moment), default=0)


def is_held(seat: BodySeat, *, at: datetime) -> bool:
    """Tell whether a moment is within a seat."""
    return seat.starts_at <= at and (seat.ends_at is None or seat.ends_at > at)


def takes_room(seat: BodySeat) -> bool:
    """Tell whether a seat counts towards the size of its body: it votes and is no deputy's."""
    return seat.votes and seat.deputy_of_id is None


def is_full(body: Body, seats: Iterable[BodySeat], *, at: datetime) -> bool:
    """Tell whether these seats take all the room of a body at a moment."""
    taken = sum(takes_room(seat) and is_held(seat, at=at) for seat in seats)
    return body.size is not None and taken >= body.size


def deputies_of_nobody(seats: Sequence[BodySeat], *, at: datetime) -> Sequence[BodySeat]:
    """Return the deputies with a vote whose member's seat is over at a moment."""
    lasting = {seat.id for seat in seats if seat.ends_at is None or seat.ends_at > at}
    deputies = [seat for seat in seats if seat.deputy_of_id and seat.votes and is_held(seat, at=at)]
    return [seat for seat in deputies if seat.deputy_of_id not in lasting]


def why_gone(body: Body | None) -> Sentence | None:
    """Say that a body is dissolved, if it is: it meets and votes no more, and nobody is elected."""
    if body is None or body.dissolved_on is None:
        return None
    return Sentence(WAS_DISSOLVED, {"body": Bilingual.of(body, "name")})


def why_decided(seat: BodySeat, *, now: datetime) -> Sentence | None:
    """Say that a seat was ended or handed on, if so. One whose term ran out waits for that."""
    is_decided = seat.reason and not seat.awaits_successor
    return SEAT_OVER if is_decided and is_past(seat, now=max(now, seat.starts_at)) else None


def first_terms(seats: Iterable[BodySeat]) -> Sequence[BodySeat]:
    """Return one of some seats for each person: the one that begins first."""
    first: dict[UUID, BodySeat] = {}
    for seat in sorted(seats, key=lambda each: (each.starts_at, each.id)):
        first.setdefault(seat.person_id, seat)
    return [*first.values()]


def is_past(seat: BodySeat, *, now: datetime) -> bool:
    """Tell whether a seat is over: a new one is then entered only for the record."""
    return seat.ends_at is not None and seat.ends_at <= now
