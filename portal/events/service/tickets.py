"""What staff do with the tickets and the quotas of an event."""

from collections.abc import Collection, Sequence
from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete, exists, select
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.events import policy, rules
from portal.events.audit_actions import EventAction
from portal.events.queries.delegates import largest_delegation
from portal.events.service.capacity import lock_event
from portal.events.service.events import require_maximum, require_staff
from portal.events.service.waiting_list import fill_places, lock_to_offer
from portal.extensions import db
from portal.models import (
    PENDING_STATES,
    Actor,
    Delegate,
    DelegateHistory,
    DelegateState,
    Event,
    EventState,
    Quota,
    TicketType,
    UnconfirmedRegistration,
    VatCode,
    ticket_quota,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version

IN_USE = Sentence(N_("People have this ticket, or had it. Take it off sale instead."))
FIXED = Sentence(N_("People have this ticket, or had it. Make another one for other quotas."))
NEEDED = Sentence(N_("A ticket takes places from this quota. Change the ticket first."))
NO_QUOTA = Sentence(N_("Choose at least one quota that this ticket takes places from."))
NO_VAT = Sentence(N_("Choose how value added tax is added to the price."))
NO_PRICE = Sentence(N_("Only a ticket with a price asks for a purchase reference."))
TOO_FEW = Sentence(N_("More places are held than that. Choose a higher number."))
NO_BASIS = Sentence(N_("Choose the legal basis on which this is aid."))
HAS_AID = Sentence(N_("People have this ticket, or had it. Make another one without aid."))
HELD_WITHOUT_AID = Sentence(
    N_(
        "Companies have this ticket already, and the aid would not be granted to them. Add a "
        "ticket with the aid, and change theirs to it."
    )
)
AID_AWAITED = Sentence(
    N_("Companies wait for a place with this ticket. Make another one for other aid.")
)
LAST = Sentence(N_("A published event keeps at least one ticket."))


@dataclass(frozen=True, kw_only=True)
class QuotaTerms:
    """What a quota is called, and how many places it has; None is no limit."""

    name_en: str
    name_nb: str
    size: int | None


@dataclass(frozen=True, kw_only=True)
class TicketTerms:
    """What a ticket is called, costs, and takes places from. None is no price."""

    name_en: str
    name_nb: str
    quota_ids: tuple[UUID, ...]
    about_en: str = ""
    about_nb: str = ""
    price_ore: int | None = None
    vat_code: VatCode | None = None
    needs_purchase_reference: bool = False
    max_per_organisation: int | None = None
    members_only: bool = False
    on_sale: bool = True
    aid_ore: int | None = None
    aid_scheme_id: UUID | None = None

    def columns(self) -> dict[str, object]:
        """Return what is kept in the ticket's own row."""
        return {name: value for name, value in asdict(self).items() if name != "quota_ids"}


def add_quota(
    event: Event, terms: QuotaTerms, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Quota:
    """Add a quota, at the end, once for each key."""
    lock_for_editing(event, actor=actor, now=now)
    if key and (existing := db.session.get(Quota, key)):
        return existing
    quota = Quota(
        id=key or uuid7(), event_id=event.id, position=next_position(event.quotas), **asdict(terms)
    )
    db.session.add(quota)
    record_change(EventAction.QUOTA_ADDED, event, part=terms, actor=actor, now=now)
    db.session.expire(event, ["quotas"])
    return quota


def edit_quota(
    quota: Quota, terms: QuotaTerms, *, version: int, actor: Actor, now: datetime
) -> None:
    """Rename a quota or change its size: never below what is held; more goes to those who wait."""
    lock_for_editing(quota.event, actor=actor, now=now)
    require_version(quota, version, theirs={name: getattr(quota, name) for name in asdict(terms)})
    renamed = (quota.name_en, quota.name_nb) != (terms.name_en, terms.name_nb)
    if renamed:
        quota.name_en, quota.name_nb = terms.name_en, terms.name_nb
        quota.version += 1
    if quota.size != terms.size:
        resize_quota(quota, terms.size, actor=actor, now=now)
    elif renamed:
        record_change(EventAction.QUOTA_EDITED, quota.event, part=terms, actor=actor, now=now)


def resize_quota(quota: Quota, size: int | None, *, actor: Actor, now: datetime) -> None:
    """Change how many places there are: never fewer than are held; more go to those who wait."""
    if not policy.manages_quota(actor, quota):
        raise NotAllowed
    event = lock_to_offer(quota.event_id)
    if size is not None and size < quota.held:
        raise Mistake("size", TOO_FEW)
    names = audit.in_both("part", Bilingual.of(quota, "name"))
    values = {**names, "before": quota.size, "after": size}
    quota.size = size
    quota.version += 1
    audit.record(
        EventAction.QUOTA_RESIZED, event, actor=actor, now=now, about=AuditContext(details=values)
    )
    fill_places(event, now=now)


def remove_quota(quota: Quota, *, actor: Actor, now: datetime) -> None:
    """Drop a quota that no ticket needs."""
    event = quota.event
    lock_for_editing(event, actor=actor, now=now)
    if is_needed(quota):
        raise Refused(NEEDED)
    db.session.delete(quota)
    record_change(EventAction.QUOTA_REMOVED, event, part=quota, actor=actor, now=now)


def add_ticket(
    event: Event, terms: TicketTerms, *, key: UUID | None = None, actor: Actor, now: datetime
) -> TicketType:
    """Add a kind of ticket, at the end, once for each key."""
    lock_for_editing(event, actor=actor, now=now)
    if key and (existing := db.session.get(TicketType, key)):
        return existing
    check_price(terms)
    ticket = TicketType(
        id=key or uuid7(),
        event_id=event.id,
        position=next_position(event.tickets),
        **terms.columns(),
    )
    ticket.quotas = chosen_quotas(event, terms.quota_ids)
    db.session.add(ticket)
    record_change(EventAction.TICKET_ADDED, event, part=terms, actor=actor, now=now)
    db.session.expire(event, ["tickets"])
    return ticket


def add_first_places(
    event: Event, size: int | None, *, free_for: str, actor: Actor, now: datetime
) -> None:
    """Give a new event its quota, and the only ticket if it is free: for "members" or for "all"."""
    if size is None and not free_for:
        return
    places = QuotaTerms(name_en="Places", name_nb="Plasser", size=size)
    quota = add_quota(event, places, actor=actor, now=now)
    if free_for:
        ticket = TicketTerms(
            name_en="Participant",
            name_nb="Deltaker",
            quota_ids=(quota.id,),
            members_only=free_for == "members",
        )
        add_ticket(event, ticket, actor=actor, now=now)


def edit_ticket(
    ticket: TicketType, terms: TicketTerms, *, version: int, actor: Actor, now: datetime
) -> None:
    """Change a ticket. What it takes places from is fixed once somebody has it."""
    event = ticket.event
    lock_for_editing(event, actor=actor, now=now)
    require_version(ticket, version, theirs=saved_answers(ticket, terms))
    check_price(terms)
    if terms.max_per_organisation != ticket.max_per_organisation:  # a merge may have passed it
        require_maximum(terms.max_per_organisation, largest_delegation(event.id, ticket.id))
    quotas = chosen_quotas(event, terms.quota_ids)
    if {quota.id for quota in quotas} != {quota.id for quota in ticket.quotas}:
        if was_given_out(ticket):
            raise Mistake("quota_ids", FIXED)
        ticket.quotas = quotas
        bump_version(ticket)
    check_aid(ticket, terms)
    for name, value in terms.columns().items():
        setattr(ticket, name, value)
    record_change(EventAction.TICKET_EDITED, event, part=terms, actor=actor, now=now)


def saved_answers(ticket: TicketType, terms: TicketTerms) -> dict[str, object]:
    """Return what a ticket says now, for whoever edited an earlier version of it."""
    answers = {name: getattr(ticket, name) for name in terms.columns()}
    if ticket.price_ore is None:  # its form shows a tax all the same
        del answers["vat_code"]
    basis = ticket.aid_scheme.key if ticket.aid_scheme else ""
    return answers | {"quota_ids": [quota.id for quota in ticket.quotas], "aid_basis": basis}


def remove_ticket(ticket: TicketType, *, actor: Actor, now: datetime) -> None:
    """Drop a ticket that nobody has or had."""
    event = ticket.event
    lock_for_editing(event, actor=actor, now=now)
    if was_given_out(ticket):
        raise Refused(IN_USE)
    if event.state is EventState.PUBLISHED and len(event.tickets) == 1:
        raise Refused(LAST)
    ticket.quotas = []
    delete_pending = delete(UnconfirmedRegistration).where(
        UnconfirmedRegistration.ticket_id == ticket.id
    )
    db.session.execute(delete_pending)
    db.session.flush()
    db.session.delete(ticket)
    record_change(EventAction.TICKET_REMOVED, event, part=ticket, actor=actor, now=now)
    db.session.expire(event, ["tickets"])


def move_part(row: Quota | TicketType, *, up: bool, actor: Actor, now: datetime) -> None:
    """Put a quota or a ticket one place earlier or later, and number all afresh."""
    event = row.event
    lock_for_editing(event, actor=actor, now=now)
    lock(row)
    rows: list[Quota | TicketType]
    rows = list(event.quotas) if isinstance(row, Quota) else list(event.tickets)
    place = rows.index(row)
    goal = place - 1 if up else place + 1
    if 0 <= goal < len(rows):
        rows.insert(goal, rows.pop(place))
    for position, each in enumerate(rows, start=1):
        each.position = position
    record_change(EventAction.ORDERED, event, part=row, actor=actor, now=now)


def is_needed(quota: Quota) -> bool:
    """Tell whether a ticket takes places from a quota."""
    needed = exists().where(ticket_quota.c.quota_id == quota.id)
    return bool(db.session.scalar(select(needed)))


def was_given_out(ticket: TicketType) -> bool:
    """Tell whether anybody has, or ever had, a kind of ticket."""
    has = exists().where(Delegate.ticket_id == ticket.id)
    had = exists().where(
        DelegateHistory.event_id == ticket.event_id, DelegateHistory.ticket_id == ticket.id
    )
    return bool(db.session.scalar(select(has | had)))


def lock_for_editing(event: Event, *, actor: Actor, now: datetime) -> None:
    """Lock an event for editing; require staff, and that it is not over."""
    require_staff(actor=actor)
    lock_event(event.id)
    if reason := rules.why_not_editable(event, now=now):
        raise Refused(reason)


def check_price(terms: TicketTerms) -> None:
    """Require that a price says what tax is added, and that only a price asks for a reference."""
    if terms.price_ore is not None and terms.vat_code is None:
        raise Mistake("vat_code", NO_VAT)
    if terms.price_ore is None and terms.needs_purchase_reference:
        raise Mistake("needs_purchase_reference", NO_PRICE)
    if terms.aid_ore is not None and terms.aid_scheme_id is None:
        raise Mistake("aid_basis", NO_BASIS)
    if not terms.quota_ids:
        raise Mistake("quota_ids", NO_QUOTA)


def check_aid(ticket: TicketType, terms: TicketTerms) -> None:
    """Require that aid stays what companies asked for: it is granted as the ticket says then."""
    if ticket.aid_ore and not terms.aid_ore and was_given_out(ticket):
        raise Mistake("aid_ore", HAS_AID)
    changed = (ticket.aid_ore, ticket.aid_scheme_id) != (terms.aid_ore, terms.aid_scheme_id)
    if changed and is_with_company(ticket, PENDING_STATES):
        raise Mistake("aid_ore", AID_AWAITED)
    if terms.aid_ore and not ticket.aid_ore and is_with_company(ticket, [DelegateState.CONFIRMED]):
        raise Mistake("aid_ore", HELD_WITHOUT_AID)


def is_with_company(ticket: TicketType, states: Collection[DelegateState]) -> bool:
    """Tell whether a company has a registration with a ticket in one of some states."""
    registered = exists().where(
        Delegate.ticket_id == ticket.id,
        Delegate.state.in_(states),
        Delegate.organisation_id.is_not(None),
    )
    return bool(db.session.scalar(select(registered)))


def chosen_quotas(event: Event, ids: tuple[UUID, ...]) -> list[Quota]:
    """Return quotas of an event."""
    quotas = [quota for quota in event.quotas if quota.id in ids]
    if not quotas:
        raise Mistake("quota_ids", NO_QUOTA)
    return quotas


def next_position(rows: Sequence[Quota] | Sequence[TicketType]) -> int:
    """Return the position after the last."""
    return max((row.position for row in rows), default=0) + 1


def record_change(
    action: EventAction,
    event: Event,
    *,
    part: Quota | TicketType | QuotaTerms | TicketTerms,
    actor: Actor,
    now: datetime,
) -> None:
    """Write down what was done with a part of an event."""
    event.updated_at = now
    values = audit.in_both("part", Bilingual.of(part, "name"))
    audit.record(action, event, actor=actor, now=now, about=AuditContext(details=values))
