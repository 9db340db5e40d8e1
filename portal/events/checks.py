"""What always holds for places at events, computed afresh from the rows.

Whatever these checks find is a fault of the portal.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    case,
    exists,
    func,
    or_,
    select,
    tuple_,
)
from sqlalchemy.orm import aliased

from portal.core.wording import N_, Sentence
from portal.events.workflow import DELEGATE
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    HOLDING_STATES,
    Delegate,
    DelegateHistory,
    DelegateState,
    Event,
    EventState,
    Quota,
    Registration,
    TicketType,
    ticket_quota,
)

#: How many rows one check names; there should be none.
MOST = 100
HOLDING = [state.value for state in HOLDING_STATES]
WAITLISTED = DelegateState.WAITLISTED.value
#: How a history may begin, and which step may follow which state.
FIRST_STATES = ["requested", "waitlisted", "confirmed"]
LAWFUL_STEPS = sorted(
    {(move.name, source.value, move.target.value) for move in DELEGATE for source in move.sources}
    | {("substitute", "confirmed", "confirmed"), ("shorten", "offered", "offered")}
    | {("change_ticket", state, state) for state in ("confirmed", "requested")}
)


@dataclass(frozen=True)
class Invariant:
    """A rule by its number, and a statement for the rows that break it: their id, their event's."""

    invariant: int
    about: str
    broken: Select[UUID, UUID]
    subject_type: str = "delegate"


@dataclass(frozen=True, kw_only=True)
class Violation:
    """A row that violates an invariant."""

    invariant: int
    about: Sentence
    subject_type: str
    subject_id: UUID
    event_id: UUID


def check_places(event_id: UUID | None = None, *, now: datetime) -> list[Violation]:
    """Check every rule, for one event or for all. Returns what does not hold."""
    checks = (
        *quota_checks(),
        *delegate_checks(),
        *limit_checks(),
        *registration_checks(),
        *history_checks(),
        *offer_checks(),
        *waiting_list_checks(now=now),
    )
    return [finding for check in checks for finding in findings(check, event_id)]


def findings(check: Invariant, event_id: UUID | None) -> Iterator[Violation]:
    """Return the rows that break a rule, at most so many."""
    broken = check.broken.limit(MOST)
    if event_id is not None:
        _subject, event = broken.selected_columns
        broken = broken.where(event == event_id)
    for subject_id, of_event in db.session.execute(broken):
        yield Violation(
            invariant=check.invariant,
            about=Sentence(check.about),
            subject_type=check.subject_type,
            subject_id=subject_id,
            event_id=of_event,
        )


def quota_checks() -> Iterator[Invariant]:
    """Check what quotas count against their size and their delegates."""
    quotas = select(Quota.id, Quota.event_id)
    about = N_("This quota holds fewer than none or more than its size.")
    yield Invariant(1, about, quotas.where(or_(Quota.held < 0, Quota.held > Quota.size)), "quota")
    holders = (
        select(func.count(Delegate.id))
        .join(ticket_quota, ticket_quota.c.ticket_id == Delegate.ticket_id)
        .where(ticket_quota.c.quota_id == Quota.id, Delegate.state.in_(HOLDING_STATES))
        .correlate(Quota)
        .scalar_subquery()
    )
    about = N_("This quota counts other places than its delegates hold.")
    yield Invariant(2, about, quotas.where(Quota.held != holders), "quota")


def delegate_checks() -> Iterator[Invariant]:
    """Check each delegate against their ticket and their event."""
    delegates = select(Delegate.id, Delegate.event_id)
    without_quota = delegates.where(
        Delegate.state.in_(HOLDING_STATES),
        ~exists().where(ticket_quota.c.ticket_id == Delegate.ticket_id),
    )
    about = N_("This delegate holds a place, and the ticket takes none from any quota.")
    yield Invariant(2, about, without_quota)
    is_offered, ends = (
        Delegate.state == DelegateState.OFFERED,
        Delegate.offer_expires_at.is_not(None),
    )
    about = N_("This delegate has the end of an offer, and no offer; or the other way round.")
    yield Invariant(3, about, delegates.where(is_offered != ends))
    elsewhere = delegates.join(TicketType, TicketType.id == Delegate.ticket_id).where(
        TicketType.event_id != Delegate.event_id
    )
    yield Invariant(10, N_("This delegate has a ticket of another event."), elsewhere)
    unpublished = delegates.join(Event, Event.id == Delegate.event_id).where(
        Delegate.state.in_(ACTIVE_STATES), Event.state != EventState.PUBLISHED
    )
    about = N_("This delegate is registered for an event that is cancelled or a draft.")
    yield Invariant(12, about, unpublished)


def limit_checks() -> Iterator[Invariant]:
    """Check that nobody is registered twice, and no organisation has more than it may."""
    together = func.count().over
    active = (
        select(
            Delegate.id,
            Delegate.event_id,
            Delegate.organisation_id,
            together(partition_by=(Delegate.event_id, Delegate.email)).label("same_address"),
            together(partition_by=(Delegate.event_id, Delegate.organisation_id)).label("in_all"),
            together(partition_by=(Delegate.ticket_id, Delegate.organisation_id)).label(
                "of_ticket"
            ),
            Event.max_per_organisation.label("most_in_all"),
            TicketType.max_per_organisation.label("most_of_ticket"),
        )
        .join(Event, Event.id == Delegate.event_id)
        .join(TicketType, TicketType.id == Delegate.ticket_id)
        .where(Delegate.state.in_(ACTIVE_STATES))
        .subquery()
        .c
    )
    delegates = select(active.id, active.event_id)
    about = N_("This delegate is registered for the event twice.")
    yield Invariant(4, about, delegates.where(active.same_address > 1))
    delegates = delegates.where(active.organisation_id.is_not(None))
    about = N_("The organisation of this delegate has more delegates than it may.")
    yield Invariant(5, about, delegates.where(active.in_all > active.most_in_all))
    about = N_("The organisation of this delegate has more of this ticket than it may.")
    yield Invariant(5, about, delegates.where(active.of_ticket > active.most_of_ticket))


def registration_checks() -> Iterator[Invariant]:
    """Check that a registration has people, all of its organisation and its event."""
    wrong = or_(
        Delegate.id.is_(None),
        Delegate.event_id != Registration.event_id,
        Delegate.organisation_id.is_distinct_from(Registration.organisation_id),
    )
    registrations = select(Registration.id, Registration.event_id).outerjoin(Registration.delegates)
    about = N_("This registration has nobody in it, or somebody of elsewhere.")
    yield Invariant(10, about, registrations.where(wrong).distinct(), "registration")


def history_checks() -> Iterator[Invariant]:
    """Check each delegate against their history, and each of its rows against the one before."""
    history = DelegateHistory
    acquired = case((history.after.in_(HOLDING), 1), else_=0)
    released = case((history.before.in_(HOLDING), 1), else_=0)
    own = history.delegate_id == Delegate.id
    balance = select(func.coalesce(func.sum(acquired - released), 0)).where(own)
    last = select(history.after).where(own).order_by(history.seq.desc()).limit(1)
    delegates = select(Delegate.id, Delegate.event_id)
    holds = case((Delegate.state.in_(HOLDING_STATES), 1), else_=0)
    about = N_("This delegate took a place and let go another number of them.")
    yield Invariant(8, about, delegates.where(holds != balance.scalar_subquery()))
    ends_in = func.coalesce(last.scalar_subquery(), "")
    about = N_("The history of this delegate ends in another state, or there is none.")
    yield Invariant(9, about, delegates.where(Delegate.state != ends_in))

    previous = func.lag(history.after).over(partition_by=history.delegate_id, order_by=history.seq)
    row = select(history, previous.label("previous")).subquery().c
    rows = select(row.delegate_id, row.event_id)
    about = N_("A line in the history of this delegate does not follow the one before.")
    yield Invariant(9, about, rows.where(row.previous.is_distinct_from(row.before)))
    unlawful = case(
        (row.before.is_(None), row.after.not_in(FIRST_STATES)),
        else_=tuple_(row.move, row.before, row.after).not_in(LAWFUL_STEPS),
    )
    yield Invariant(9, N_("This delegate made a step that cannot be made."), rows.where(unlawful))


def offer_checks() -> Iterator[Invariant]:
    """Check that offers were accepted in time, and ended at theirs."""
    history = DelegateHistory
    rows = select(history.delegate_id, history.event_id)
    in_time = func.coalesce(history.at < history.offer_expires_at, False)
    about = N_("This delegate accepted an offer that had ended.")
    yield Invariant(11, about, rows.where(history.move == "accept", ~in_time))
    about = N_("The offer to this delegate ended before its time.")
    yield Invariant(11, about, rows.where(history.move == "expire", in_time))
    too_long = (
        select(Delegate.id, Delegate.event_id)
        .join(Event, Event.id == Delegate.event_id)
        .where(Delegate.state == DelegateState.OFFERED, Delegate.offer_expires_at > Event.ends_at)
    )
    yield Invariant(11, N_("The offer to this delegate lasts longer than the event."), too_long)


def waiting_list_checks(*, now: datetime) -> Iterator[Invariant]:
    """Check that nobody waits for a place that is free, and that nobody was passed."""
    full = exists().where(
        ticket_quota.c.ticket_id == Delegate.ticket_id,
        ticket_quota.c.quota_id == Quota.id,
        Quota.held >= Quota.size,
    )
    earlier = aliased(Delegate)
    behind = exists().where(
        earlier.event_id == Delegate.event_id,
        earlier.state == DelegateState.WAITLISTED,
        earlier.waiting_number < Delegate.waiting_number,
        share_a_quota(Delegate.ticket_id, earlier.ticket_id),
    )
    forgotten = (
        select(Delegate.id, Delegate.event_id)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            Delegate.state == DelegateState.WAITLISTED,
            Event.state == EventState.PUBLISHED,
            Event.promotion_paused.is_(False),
            Event.registration_opens_at <= now,
            func.coalesce(Event.offers_end_at, Event.registration_closes_at) > now,
            Event.ends_at > now,
            ~full,
            ~behind,
        )
    )
    yield Invariant(6, N_("This delegate waits, and there is room."), forgotten)

    step = aliased(DelegateHistory)
    served = select(Delegate.id, Delegate.event_id).join(step, step.delegate_id == Delegate.id)
    about = N_("This delegate was offered a place before somebody who had waited longer for it.")
    yield Invariant(7, about, served.where(step.move == "promote", passes_somebody(step)))
    at_once = step.move.in_(("register", "approve")), step.after == DelegateState.CONFIRMED.value
    about = N_("This delegate was confirmed at once, past somebody who waited for the place.")
    yield Invariant(7, about, served.where(*at_once, passes_somebody(step)))


def passes_somebody(step: type[DelegateHistory]) -> ColumnElement[bool]:
    """Return the condition that a step passed somebody who waited longer for the same places.

    Who never waited has no number: everybody who did was before them.
    """
    began, ended = aliased(DelegateHistory), aliased(DelegateHistory)
    earlier = aliased(Delegate)
    stopped = exists().where(
        ended.delegate_id == began.delegate_id,
        ended.before == WAITLISTED,
        ended.seq > began.seq,
        ended.seq < step.seq,
    )
    return exists().where(
        began.event_id == step.event_id,
        began.after == WAITLISTED,
        began.seq < step.seq,
        earlier.id == began.delegate_id,
        func.coalesce(earlier.waiting_number < Delegate.waiting_number, True),
        share_a_quota(step.ticket_id, began.ticket_id),
        ~stopped.correlate_except(ended),
    )


def share_a_quota(
    ticket_id: SQLColumnExpression[UUID], other_id: SQLColumnExpression[UUID]
) -> ColumnElement[bool]:
    """Return whether two tickets take places from the same quota."""
    mine, theirs = ticket_quota.alias(), ticket_quota.alias()
    both = exists().where(
        mine.c.quota_id == theirs.c.quota_id,
        mine.c.ticket_id == ticket_id,
        theirs.c.ticket_id == other_id,
    )
    return both.correlate_except(mine, theirs)
