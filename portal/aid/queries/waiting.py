"""What waits for the programme team or a company before aid can be granted, and after."""

from collections.abc import Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Select,
    String,
    and_,
    cast,
    exists,
    func,
    or_,
    select,
)  # fmt: skip

from portal.aid.queries import ledger
from portal.aid.queries.accounts import (
    LINES,
    MOST_COUNTED,
    awaits_signature,
    places_without_worth,
    waits_for_judgement,
)
from portal.extensions import db
from portal.models import (
    PENDING_DECISIONS,
    PENDING_STATES,
    Actor,
    Agreement,
    AidDeclaration,
    AidHistory,
    AidHold,
    AidNotice,
    AnySelect,
    Application,
    ApplicationDecision,
    ApplicationState,
    Call,
    CatalogueItem,
    ControlLink,
    Delegate,
    Event,
    EventState,
    HelpRequest,
    HelpState,
    Organisation,
    Outcome,
    Participation,
    ResultRow,
    TicketType,
)
from portal.platform import cluster
from portal.platform.exchange_rates import EURO, has_rate

#: Requests for help that may be answered with a yes.
UNANSWERED_HELP = (HelpState.ASKED, HelpState.QUESTIONED)


def waiting_for_team(*, until: date, actor: Actor, now: datetime) -> ResultRow:
    """Read what waits for the programme team; `due_on` is empty if it is after `until`."""
    today = cluster.today(now=now)
    wanted = select(AidHold.id), asking_for_help(), tickets_with_aid(now=now)
    links = select(ControlLink.id).where(waits_for_judgement()).limit(MOST_COUNTED).subquery()
    due = (
        select(AidNotice.register_due_on)
        .join(AidNotice.entry)
        .where(ledger.is_to_register())
        .order_by(AidNotice.register_due_on)
        .limit(MOST_COUNTED)
        .subquery()
    )
    places = places_without_worth(today=today).limit(MOST_COUNTED).subquery()
    of_others = actor.is_outside(AidDeclaration.organisation_id)
    query = select(
        select(func.count()).select_from(links).label("links"),
        select(func.count()).select_from(places).label("places"),
        select(func.count()).select_from(due).label("grants"),
        select(func.min(due.c.register_due_on))
        .where(due.c.register_due_on <= until)
        .label("due_on"),
        and_(or_(*(each.exists() for each in wanted)), ~has_rate(EURO, today)).label("lacks_rate"),
        waits_for_history(actor=actor, now=now).label("lacks_history"),
        select(func.min(AidDeclaration.asked_at)).where(of_others).label("asked_at"),
    )
    return db.session.execute(query).one()


def select_owed_declarations(whose: ColumnElement[bool]) -> AnySelect:
    """Select the companies that were asked to declare and have not, the longest wait first."""
    return (
        select(Organisation.slug, Organisation.display_name, AidDeclaration.asked_at)
        .join_from(AidDeclaration, Organisation)
        .where(AidDeclaration.asked_at.is_not(None), whose)
        .order_by(AidDeclaration.asked_at, AidDeclaration.id)
        .limit(LINES)
    )


def select_own_declarations(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the declarations that somebody can make for their companies."""
    ids = actor.represented_ids
    return select_owed_declarations(AidDeclaration.organisation_id.in_(ids)) if ids else None


def declarations_owed_to(actor: Actor) -> Sequence[ResultRow]:
    """Return the declarations that one of the programme team can follow up."""
    of_others = actor.is_outside(AidDeclaration.organisation_id)
    return db.session.execute(select_owed_declarations(of_others)).all()


def unknown_histories(*, actor: Actor, now: datetime) -> Sequence[Organisation]:
    """Return the organisations, linked ones included, whose earlier aid must still be confirmed."""
    to_sign = (
        select(Participation.organisation_id)
        .join(Participation.agreement)
        .where(awaits_signature(), cast(Agreement.support, String) != "[]")
    )
    with_hold = select(AidHold.organisation_id)
    kinds = with_hold, to_sign, asking_for_help(), next_in_line(actor), waiting_at_events(now=now)
    waiting = or_(*(Organisation.id.in_(each) for each in kinds))
    ids = db.session.scalars(select(Organisation.id).where(waiting)).all()
    return ledger.without_history(ledger.counted_with(*ids, on=cluster.today(now=now)))[:LINES]


def next_in_line(actor: Actor) -> Select[UUID]:
    """Select who may soon be offered a place that brings aid: by a decision, or from the list.

    Nobody learns here what is prepared about their own company.
    """
    brings_aid = select(Agreement.cohort_id).where(cast(Agreement.support, String) != "[]")
    to_be_offered = exists().where(
        ApplicationDecision.application_id == Application.id,
        ApplicationDecision.state.in_(PENDING_DECISIONS),
        ApplicationDecision.outcome == Outcome.OFFER,
    ) & actor.is_outside(Application.organisation_id)
    waits = Application.state == ApplicationState.WAITLISTED
    query = select(Application.organisation_id).join(Application.call)
    return query.where(Call.cohort_id.in_(brings_aid), or_(waits, to_be_offered))


def asking_for_help() -> Select[UUID]:
    """Select the organisations that wait for an answer about help that is aid."""
    return (
        select(HelpRequest.organisation_id)
        .join(HelpRequest.item)
        .where(HelpRequest.state.in_(UNANSWERED_HELP), CatalogueItem.scheme_id.is_not(None))
    )


def tickets_with_aid(*, now: datetime) -> Select[UUID]:
    """Select the tickets of events to come that are aid."""
    to_come = Event.state == EventState.PUBLISHED, Event.ends_at > now
    tickets = select(TicketType.id).join(TicketType.event)
    return tickets.where(TicketType.aid_ore.is_not(None), *to_come)


def waiting_at_events(*, now: datetime) -> Select[UUID | None]:
    """Select the organisations that wait for a place at an event that is aid."""
    return select(Delegate.organisation_id).where(
        Delegate.ticket_id.in_(tickets_with_aid(now=now)), Delegate.state.in_(PENDING_STATES)
    )


def waits_for_history(*, actor: Actor, now: datetime) -> ColumnElement[bool]:
    """Select whether a place at an event waits for earlier aid, or an offer for that of another.

    A company's own earlier aid is asked for by the room that offers it a cohort or help.
    """
    at_events = waiting_at_events(now=now)
    asking = select(Organisation.id.label("asks"), Organisation.id).where(
        Organisation.id.in_(at_events.union(select(AidHold.organisation_id)))
    )
    together = ledger.counted_with_each(asking, on=cluster.today(now=now))
    # Given a join, newer versions of SQLite read through all organisations.
    merged = Organisation.id == together.c.id, Organisation.merged_into_id.is_not(None)
    unknown = select(together.c.id).where(
        or_(together.c.id != together.c.asks, together.c.asks.in_(at_events)),
        ~exists().where(AidHistory.organisation_id == together.c.id),
        ~exists().where(*merged),
        together.c.id.not_in(actor.own_ids),
    )
    return unknown.exists()
