"""Which seats a new one follows, and what becomes of them when its holder never begins."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date, datetime
from itertools import chain
from uuid import UUID

from sqlalchemy import exists, select
from sqlalchemy.orm import aliased

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.audit_actions import BodyAction
from portal.governance.bodies.queries.electorate import is_former_member
from portal.governance.bodies.queries.seats import not_over, was_used
from portal.governance.bodies.rules import (
    DAY,
    SINGLE,
    SeatPeriod,
    Term,
    is_full,
    is_past,
    last_day_of_term,
    takes_room,
)
from portal.models import (
    AgendaItem,
    AuditEvent,
    Body,
    BodyMeeting,
    BodySeat,
    MeetingAttendance,
    Person,
    Presence,
    Resolution,
)
from portal.platform.cluster import today

#: Why a seat ended, as its row keeps it.
HANDED_ON, LEFT = "handed_on", "left"
#: Under this name the audit keeps which seats were vacated for a new one.
FOLLOWS = "follows"
GOES_TO_ANOTHER = N_(
    "This seat goes on to a term of %(name)s already. End that one first, or choose a last day"
    " before it."
)
NO_MEMBER_ANY_MORE = Sentence(N_("Your membership has ended. Our office sees to a successor."))
VOTED_THAT_DAY = N_("%(name)s had a vote at a meeting on this day. Choose the day after.")
USED_SINCE = N_("%(name)s got this seat only on %(day)s, and has used it. Choose a later day.")
PAST = Sentence(N_("Choose a day that is not past."))
TERM_ENDS = N_("The term ends on %(day)s. Choose that day or an earlier one.")


#: By the id of a seat, those that the audit says were vacated for it.
Vacated = Mapping[UUID, Sequence[BodySeat]]


def read_vacated(seats: Sequence[BodySeat]) -> Vacated:
    """Read which seats were vacated for these, where the audit tells."""
    query = select(AuditEvent.subject_id, AuditEvent.details).where(
        AuditEvent.subject_type == BodySeat.__tablename__,
        AuditEvent.subject_id.in_([seat.id for seat in seats]),
        AuditEvent.action.in_((BodyAction.APPOINTED.value, BodyAction.HANDED_ON.value)),
    )
    noted = {
        id: [UUID(each) for each in details[FOLLOWS]]
        for id, details in db.session.execute(query)
        if details and FOLLOWS in details
    }
    earlier = select(BodySeat).where(BodySeat.id.in_({*chain(*noted.values())}))
    by_id = {seat.id: seat for seat in db.session.scalars(earlier)}
    return {id: [by_id[each] for each in ids] for id, ids in noted.items()}


def predecessors(seat: BodySeat, vacated: Vacated | None = None) -> Sequence[BodySeat]:
    """Return the seats that were vacated for one; for one that never began, those before it."""
    vacated = read_vacated([seat]) if vacated is None else vacated
    if seat.id not in vacated:
        return likely_predecessors(seat)
    found: list[BodySeat] = []
    for earlier in vacated[seat.id]:
        found += predecessors(earlier) if earlier.ends_at == earlier.starts_at else [earlier]
    return found


def later_seats(seats: Sequence[BodySeat]) -> Sequence[BodySeat]:
    """Return, in order, the seats of a body that begin once any of these has ended."""
    ends = [seat.ends_at for seat in seats if seat.ends_at]
    if not ends:
        return []
    later = select(BodySeat).where(
        BodySeat.body_id == seats[0].body_id,
        BodySeat.starts_at >= min(ends),
        BodySeat.ends_at.is_distinct_from(BodySeat.starts_at),
    )
    return db.session.scalars(later.order_by(BodySeat.starts_at, BodySeat.id)).all()


def successors(seats: Sequence[BodySeat]) -> dict[BodySeat, BodySeat]:
    """Return what follows the seats of a body that were handed on, unless it was dropped again."""
    handed_on = [seat for seat in seats if seat.reason == HANDED_ON]
    later = later_seats(handed_on)
    vacated = read_vacated(later) if later else {}
    following: defaultdict[BodySeat, list[BodySeat]] = defaultdict(list)
    for new in later:
        # Where the audit names nothing, only a seat that is alike can be the one before.
        may_follow = new.id in vacated or any(is_alike(new, seat) for seat in handed_on)
        earlier = predecessors(new, vacated) if may_follow else ()
        if earlier and is_past(earlier[0], now=new.starts_at):
            following[earlier[0]].append(new)
    # Its holder may go on in another role while somebody else gets the seat itself.
    return {
        seat: min(following[seat], key=lambda each: not is_alike(each, seat))
        for seat in handed_on
        if following[seat]
    }


def successor_of(seat: BodySeat) -> BodySeat | None:
    """Return the same for one seat."""
    return successors([seat]).get(seat)


def is_alike(one: BodySeat, other: BodySeat) -> bool:
    """Tell whether two seats have the same role, and both or neither are a deputy's."""
    return one.role is other.role and bool(one.deputy_of_id) == bool(other.deputy_of_id)


def seat_at(id: UUID | None, moment: datetime) -> UUID | None:
    """Return the seat that has taken the place of one at a moment, else that one."""
    following = id and following_seat(db.session.get_one(BodySeat, id))
    return seat_at(following.id, moment) if following and following.starts_at <= moment else id


def following_seats(seats: Sequence[BodySeat]) -> dict[BodySeat, BodySeat | None]:
    """Return for seats of a body the one to which each was handed on, else its next term."""
    handed_to = successors(seats)
    later = later_seats([seat for seat in seats if seat not in handed_to])
    return {seat: handed_to.get(seat) or next_term(seat, later) for seat in seats}


def following_seat(seat: BodySeat) -> BodySeat | None:
    """Return the same for one seat."""
    return following_seats([seat])[seat]


def next_term(seat: BodySeat, later: Sequence[BodySeat]) -> BodySeat | None:
    """Return the next seat of the same person: a member's as one, a deputy's as one."""
    own = (each for each in later if each.person_id == seat.person_id)
    alike = (each for each in own if bool(each.deputy_of_id) == bool(seat.deputy_of_id))
    return next((each for each in alike if is_past(seat, now=each.starts_at)), None)


def require_still_member(seat: BodySeat, *, now: datetime) -> None:
    """Refuse that an organisation whose membership is over names a successor."""
    if is_former_member(seat.organisation_id, now=now):
        raise Refused(NO_MEMBER_ANY_MORE)


def last_day_of_successor(seat: BodySeat, first: date) -> date | None:
    """Return when a successor's term ends: who follows somebody that left has the rest of it."""
    began, whole = today(now=seat.starts_at), last_day_of_term(seat.body, first)
    rest = last_day_of_term(seat.body, began)
    if seat.planned_end:  # the midnight after its last day
        rest = today(now=seat.planned_end) - DAY
    if not (seat.awaits_successor and rest):
        return whole
    # In a body without a length of terms, a new term is as long as the one that ran out.
    return rest if rest > first else whole or first + max(rest - began, DAY)


def require_rest_of_term(seat: BodySeat, days: SeatPeriod, *, now: datetime) -> None:
    """Let an organisation fill its seat for the rest of its term; a past day changes quorums."""
    if days.first and days.first < today(now=now):
        raise Mistake("starts_on", PAST)
    last = last_day_of_successor(seat, today(now=now))
    if last and (days.last is None or days.last > last):
        raise Mistake("ends_on", Sentence(TERM_ENDS, {"day": last}))


def require_possible_term(seat: BodySeat, person: Person, term: Term) -> None:
    """Refuse days for a successor that are another successor's, or that the holder has used."""
    require_one_successor(seat, person, term)
    require_used_term_kept(seat, person, term)
    require_vote_kept(seat, person, term)


def require_used_term_kept(seat: BodySeat, person: Person, term: Term) -> None:
    """Refuse a successor from before a used seat began: a mistyped year would strike it out."""
    first = today(now=seat.starts_at)
    if person.id != seat.person_id and today(now=term.starts_at) < first and was_used(seat):
        raise Mistake("starts_on", Sentence(USED_SINCE, {"name": seat.person.name, "day": first}))


def require_one_successor(seat: BodySeat, person: Person, term: Term) -> None:
    """Refuse to hand a seat on for days on which it is somebody else's already."""
    other = successor_of(seat)
    if other and is_alike(other, seat) and other.person_id != person.id and term.meets(other):
        raise Mistake("email", Sentence(GOES_TO_ANOTHER, {"name": other.person.name}))


def require_vote_kept(seat: BodySeat, person: Person, term: Term) -> None:
    """Refuse a successor's first day on which the seat's holder took part in a resolution."""
    if person.id == seat.person_id or not seat.votes or term.starts_at <= seat.starts_at:
        return
    resolved = (
        select(Resolution.id)
        .join(Resolution.item)
        .join(AgendaItem.meeting)
        .join(MeetingAttendance, MeetingAttendance.meeting_id == BodyMeeting.id)
        .where(MeetingAttendance.seat_id == seat.id, MeetingAttendance.presence == Presence.PRESENT)
        .where(BodyMeeting.starts_at >= term.starts_at)
        .where(BodyMeeting.starts_at < term.starts_at + DAY)
    )
    if db.session.scalar(select(resolved.exists())):
        raise Mistake("starts_on", Sentence(VOTED_THAT_DAY, {"name": seat.person.name}))


def likely_predecessors(seat: BodySeat) -> Sequence[BodySeat]:
    """Return a seat that was handed on when this one begins, where the audit names none."""
    of_deputy = BodySeat.deputy_of_id.is_not(None)
    handed_on = select(BodySeat).where(
        BodySeat.body_id == seat.body_id,
        BodySeat.role == seat.role,
        BodySeat.ends_at == seat.starts_at,
        BodySeat.reason == HANDED_ON,
        # A deputy's term ends with that of the seat, and for the same reason.
        of_deputy if seat.deputy_of_id else ~of_deputy,
    )
    own_first = handed_on.order_by(BodySeat.person_id != seat.person_id, BodySeat.id)
    return db.session.scalars(own_first.limit(1)).all()


def ask_who_follows(seat: BodySeat, *, but: Sequence[BodySeat] = ()) -> None:
    """Put the seats before one back on the desk when its holder drops out, `but` for some."""
    for earlier in (each for each in predecessors(seat) if each not in but):
        if earlier.reason == HANDED_ON and successor_of(earlier) in {None, seat}:
            earlier.reason = ""
        elif earlier.reason == LEFT:
            earlier.awaits_successor = True


def stop_waiting(body: Body, new: BodySeat, *, beside: Sequence[BodySeat]) -> None:
    """Let no seat wait for a successor once a new one has its person, its role or the last room."""
    full = is_full(body, (new, *beside), at=new.starts_at)
    waiting = select(BodySeat).where(BodySeat.body_id == body.id, BodySeat.awaits_successor)
    for seat in db.session.scalars(waiting).all():
        is_back = (seat.person_id, seat.organisation_id) == (new.person_id, new.organisation_id)
        has_role = seat.role is new.role and seat.role in SINGLE
        if is_back or has_role or (full and takes_room(seat)):
            seat.awaits_successor = False


def dropped_successors(seat: BodySeat, *, now: datetime) -> Sequence[BodySeat]:
    """Return the seats that were to follow one and never began, where deputies went on to them."""
    dropped = aliased(BodySeat)
    has_deputy = exists().where(BodySeat.deputy_of_id == dropped.id, not_over(now=now))
    query = select(dropped).where(
        dropped.body_id == seat.body_id, dropped.ends_at == dropped.starts_at, has_deputy
    )
    never_begun = db.session.scalars(query.order_by(dropped.id)).all()
    return [each for each in never_begun if was_to_follow(each, seat)]


def was_to_follow(dropped: BodySeat, seat: BodySeat) -> bool:
    """Tell whether a seat that never began was given to follow one, or as its holder's next."""
    if earlier := predecessors(dropped):
        return earlier[0] is seat
    return dropped.person_id == seat.person_id and dropped.starts_at > seat.starts_at
