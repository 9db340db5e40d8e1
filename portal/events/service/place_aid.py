"""A place at an event that is worth more than its price is aid to the company that gets it."""

from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, literal, select

from portal.aid.queries.ledger import counted_with, entries_about, survivor_of, taken_back
from portal.aid.service import ledger
from portal.aid.service.ceilings import require_room
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.core.errors import Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import (
    Actor,
    AidKind,
    AidScheme,
    Delegate,
    DelegateState,
    EventState,
    Organisation,
    Registration,
    TicketType,
)
from portal.platform.cluster import today
from portal.platform.exchange_rates import KRONER
from portal.platform.language import in_both

GIVEN_BACK = Sentence(N_("The place was given back."))
OTHER_TICKET = Sentence(N_("The ticket was changed."))
EVENT_CANCELLED = Sentence(N_("The event was cancelled."))
NOT_GRANTED = Sentence(N_("This place counts as aid to the company, which cannot be granted now."))
WRITE_TO_US = N_("%(reason)s Write to us, and we see what can be done.")
#: An event, and a kind of ticket.
PLACE = "%(event)s, %(ticket)s"


def lock_companies(which: ColumnElement[bool], *, also: UUID | None = None) -> None:
    """Share the companies of these delegates where a ticket is aid: before the event is locked.

    The ledger needs them, and whoever ends a role or merges locks a company before its places.
    A company that is `also` needed is locked in the same order, as a merge locks its two.
    """
    any_ticket = TicketType.event_id == Delegate.event_id  # they may be changing to it
    with_aid = select(Delegate.organisation_id).join(TicketType, any_ticket)
    with_aid = with_aid.where(which, TicketType.aid_ore.is_not(None))
    ids = with_aid.union_all(select(literal(also))) if also else with_aid
    companies = select(Organisation.id).where(Organisation.id.in_(ids))
    in_order = companies.order_by(Organisation.id)
    db.session.execute(in_order.with_for_update(read=True, key_share=True))


def waits_at(event_id: UUID) -> ColumnElement[bool]:
    """Return which delegates may be offered a place that is freed at an event."""
    return (Delegate.event_id == event_id) & (Delegate.state == DelegateState.WAITLISTED)


def follow_step(delegate: Delegate, step: Step, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of a place with it, and take it back when the place is given up."""
    if step.before is DelegateState.OFFERED:
        ledger.release_room(delegate)
    if step.after is DelegateState.OFFERED:
        hold_place_aid(delegate, now=now)
    had, has = (state is DelegateState.CONFIRMED for state in (step.before, step.after))
    if has and not had:
        grant_place_aid(delegate, actor=actor, now=now)
    if had and not has:
        is_off = delegate.event.state is EventState.CANCELLED
        take_back(delegate, why=EVENT_CANCELLED if is_off else GIVEN_BACK, actor=actor, now=now)


def hold_place_aid(delegate: Delegate, *, now: datetime) -> None:
    """Hold room for the aid of a place that is offered.

    Places are offered in the order of the waiting list: one whose aid does not fit is offered, too,
    holds nothing, and is refused when it is accepted if it does not fit then.
    """
    company, ticket = delegate.organisation, delegate.ticket
    if company is None or ticket.aid_ore is None or ticket.aid_scheme is None:
        return
    try:
        value = AidValue.of(ticket.aid_ore, KRONER, on=today(now=now))
        ledger.hold_aid(company, ticket.aid_scheme, value, about=delegate, now=now)
    except Refused:
        return


def grant_place_aid(delegate: Delegate, *, actor: Actor, now: datetime) -> None:
    """Grant what of a place is aid. Raises Refused where it exceeds the company's ceiling."""
    company, ticket = delegate.organisation, delegate.ticket
    if company is None or ticket.aid_ore is None or ticket.aid_scheme is None:
        return
    names = {"event": Bilingual.of(delegate.event, "title"), "ticket": Bilingual.of(ticket, "name")}
    words = AidWords(scheme=ticket.aid_scheme, purpose=in_both(Sentence(PLACE, names)))
    with advice_on_refusal(company, actor=actor):
        value = AidValue.of(ticket.aid_ore, KRONER, on=today(now=now))
        ledger.grant_aid(company, value, words, about=delegate, actor=actor, now=now)


def grant_all(registration: Registration, *, actor: Actor, now: datetime) -> None:
    """Grant the aid of all confirmed places or of none: a refusal names what they are together."""
    places = [each for each in registration.delegates if each.state is DelegateState.CONFIRMED]
    sums: Counter[AidScheme] = Counter()
    for ticket in (each.ticket for each in places):
        if ticket.aid_ore and ticket.aid_scheme:
            sums[ticket.aid_scheme] += ticket.aid_ore
    if sums and len(places) > 1 and registration.organisation:
        with advice_on_refusal(registration.organisation, actor=actor):
            day = today(now=now)
            values = {scheme: AidValue.of(ore, KRONER, on=day) for scheme, ore in sums.items()}
            require_room(registration.organisation, values, now=now)
    for delegate in places:
        grant_place_aid(delegate, actor=actor, now=now)


def names_sharing_room(
    delegate: Delegate, others: Sequence[Delegate], *, now: datetime
) -> Sequence[str]:
    """Name those of the others whose places take of the room that this delegate's aid needs."""
    company, scheme = delegate.organisation, delegate.ticket.aid_scheme
    if company is None or scheme is None:
        return []
    together = counted_with(survivor_of(company).id, on=today(now=now))
    return [
        each.name
        for each in others
        if each.state is DelegateState.CONFIRMED and each.ticket.aid_scheme is scheme
        if each.organisation and survivor_of(each.organisation).id in together
    ]


@contextmanager
def advice_on_refusal(company: Organisation, *, actor: Actor) -> Iterator[None]:
    """Ask a company whose aid is refused to write to the office; its guests are not told why."""
    try:
        yield
    except Refused as refusal:
        if actor.is_staff_of_any:
            raise
        is_theirs = actor.belongs_to(survivor_of(company).id)
        reason = refusal.reason if is_theirs else NOT_GRANTED
        # A refusal stores nothing, so the office hears of it only from them.
        raise Refused(Sentence(WRITE_TO_US, {"reason": reason})) from None


def take_back(
    delegate: Delegate, *, why: Sentence = GIVEN_BACK, actor: Actor, now: datetime
) -> None:
    """Take back what is left of the aid of a place that is not used.

    Why somebody does not come stays out of the ledger, which colleagues read and nobody erases.
    """
    if delegate.organisation is None or delegate.ticket.aid_ore is None:
        return
    for entry in entries_about(delegate):
        ledger.lock_scheme(entry.scheme)  # staff may be taking back a part
        remaining = entry.cents - taken_back(entry) if entry.kind is AidKind.GRANTED else 0
        if remaining:
            ledger.take_back(entry, remaining, reason=in_both(why), actor=actor, now=now)
