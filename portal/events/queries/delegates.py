"""Finding delegates: one of them, those of an event in a list or a file, and by their addresses."""

import re
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, and_, exists, func, select, tuple_
from sqlalchemy.orm import aliased, joinedload

from portal.core.errors import Missing, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.events.queries.eligibility import COUNTS_FOR
from portal.events.rules import link_purpose, purpose_of
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    Actor,
    Delegate,
    DelegateHistory,
    DelegateState,
    EmailAddress,
    Event,
    FormerDelegate,
    Organisation,
    Person,
    PersonState,
    Registration,
    ResultRow,
    TicketType,
    UnconfirmedRegistration,
)
from portal.models.base import is_one_of
from portal.platform import tokens
from portal.platform.mail import is_unreachable
from portal.platform.names import are_called
from portal.platform.organisations import ended_in_merge, has_left
from portal.platform.paging import Order, PageOfRows, page, select_count
from portal.platform.personal_data import ERASED

#: How many delegates fit in one file, are written to at once, and are counted.
MOST_IN_FILE, MOST_CHOSEN, MOST_COUNTED = 5000, 200, 1000
#: More people than one organisation sends to an event.
MOST_OWN = 500
Last = aliased(Delegate)
SORTS = {
    "name": Delegate.name_key,
    "organisation": Delegate.organisation_key,
    "age": Delegate.id,
    "waiting": Delegate.waiting_number,
}
HEX = re.compile(r"[0-9a-f]{32}")
GIVEN_AWAY = Sentence(
    N_("A colleague has this place now. Is that you? Use the link in your own e-mail.")
)
GIVEN_UP = Sentence(
    N_("This place stays with the organisation that you have left. Ask them if you want to come.")
)
#: Of a former holder: somebody was given the place when they left it, or later.
PASSED_ON = exists().where(
    DelegateHistory.delegate_id == FormerDelegate.delegate_id,
    DelegateHistory.move == "substitute",
    DelegateHistory.at >= FormerDelegate.left_at,
)
#: `is_given_up` of active delegates, as a column of lists.
IS_VACANT = and_(
    Delegate.person_id.is_(None),
    Delegate.organisation_id.is_not(None),
    Delegate.state.in_(ACTIVE_STATES),
    exists().where(FormerDelegate.delegate_id == Delegate.id, ~PASSED_ON),
).label("is_vacant")


@dataclass(frozen=True, kw_only=True)
class DelegateFilter:
    """Which of an event's delegates somebody wants to see, and in which order."""

    state: DelegateState | None = None
    ticket: UUID | None = None
    alone: bool = False
    begins: str = ""
    sort: str = "name"
    #: Where a message to many goes on: the last delegate who was listed for it.
    after: UUID | None = None

    @classmethod
    def of(cls, args: Mapping[str, str]) -> "DelegateFilter":
        """Read a filter from query arguments; unknown values are ignored."""
        states = {state.value: state for state in DelegateState}
        sort = args.get("sort", "")
        filters = cls(
            state=states.get(args.get("state", "")),
            ticket=as_id(args.get("ticket", "")),
            alone=bool(args.get("alone")),
            begins=" ".join(args.get("q", "").split())[:100].strip(),
            sort=sort if sort.removeprefix("-") in SORTS else "name",
            after=as_id(args.get("after", "")),
        )
        return filters.sorted_by_index()

    def sorted_by_index(self) -> "DelegateFilter":
        """Sort by name what is searched or filtered: the indexes are made so.

        Those who wait stand in the order in which they wait.
        """
        waiting = self.state is DelegateState.WAITLISTED and not self.narrows_by_more
        if waiting or self.sort.removeprefix("-") == "waiting":
            return replace(self, sort="waiting" if waiting else "name")
        by_name = self.sort.removeprefix("-") == "name"
        return replace(self, sort="name") if self.narrows and not by_name else self

    @property
    def order(self) -> Order:
        """The order as lists need it."""
        column = SORTS[self.sort.removeprefix("-")]
        return Order(column, Delegate.id, descending=self.sort.startswith("-"))

    @property
    def narrows(self) -> bool:
        """Whether it leaves anybody out."""
        return bool(self.state) or self.narrows_by_more

    @property
    def is_of_ended(self) -> bool:
        """Whether it asks for registrations that have ended, to whom no message goes."""
        return self.state is not None and self.state not in ACTIVE_STATES

    @property
    def narrows_by_more(self) -> bool:
        """Whether it leaves anybody out for another reason than how they stand."""
        return bool(self.ticket or self.alone or self.begins)

    def to_address(self) -> dict[str, str]:
        """Return the filter as query arguments."""
        args = {
            "state": self.state.value if self.state else "",
            "ticket": str(self.ticket or ""),
            "alone": "1" if self.alone else "",
            "q": self.begins,
            "sort": self.sort,
        }
        return {name: value for name, value in args.items() if value and value != "name"}

    def select_from(self, event: Event, *, actor: Actor) -> Select[Delegate]:
        """Select the delegates of an event that this filter lets through."""
        query = Delegate.visible_to(actor).where(Delegate.event_id == event.id)
        if self.state:
            query = query.where(Delegate.state == self.state)
        if self.state is DelegateState.WAITLISTED:
            # redundant, but lets the database use the index of waiting delegates
            query = query.where(Delegate.waiting_number.is_not(None))
        if self.ticket:
            query = query.where(Delegate.ticket_id == self.ticket)
        if self.alone:
            query = query.where(Delegate.organisation_id.is_(None))
        if self.begins:
            query = query.where(are_called(self.begins, Delegate.id, found_in=event.id.hex))
        return query


def as_id(text: str) -> UUID | None:
    """Read an id from an address, if it is one."""
    try:
        return UUID(text)
    except ValueError:
        return None


def delegate(id: UUID, *, actor: Actor) -> Delegate:
    """Return a delegate with all that their page tells. Raises Missing otherwise."""
    query = Delegate.visible_to(actor).where(Delegate.id == id)
    whole = (
        joinedload(Delegate.event).joinedload(Event.contact),
        joinedload(Delegate.ticket),
        joinedload(Delegate.registration).joinedload(Registration.registered_by),
        joinedload(Delegate.organisation),
    )
    return require_found(db.session.scalar(query.options(*whole)))


def offered_delegate(token: str, *, actor: Actor | None) -> Delegate:
    """Return whom a place was offered, to whoever has the link in their letter. Raises Missing."""
    key = token.partition(".")[0]
    if not HEX.fullmatch(key):
        raise Missing
    whole = joinedload(Delegate.event).joinedload(Event.contact), joinedload(Delegate.ticket)
    query = select(Delegate).where(Delegate.id == UUID(key)).options(*whole)
    delegate = require_found(db.session.scalar(query))
    if not tokens.is_signed(token, purpose=purpose_of(delegate)) or is_blocked(delegate):
        raise Missing
    if is_given_up(delegate):
        raise Refused(GIVEN_UP)
    return delegate


def vacant_among(delegates: Collection[Delegate]) -> set[UUID]:
    """Return which of some places are vacant."""
    ids = [delegate.id for delegate in delegates]
    return set(db.session.scalars(select(Delegate.id).where(Delegate.id.in_(ids), IS_VACANT)))


def is_blocked(delegate: Delegate) -> bool:
    """Tell whether the holder of a place has an account that is blocked."""
    return delegate.person is not None and delegate.person.state is PersonState.BLOCKED


def current_address(delegate: Delegate) -> str:
    """Return the address of a place, unless its holder has moved on or letters come back."""
    person, address = delegate.person, delegate.email
    if person is None or person.merged_into_id or address == person.email:
        return address
    in_use = exists().where(
        EmailAddress.person_id == person.id,
        EmailAddress.address == address,
        EmailAddress.replaced_at.is_(None) | (EmailAddress.replaced_at < delegate.created_at),
    )
    is_read = db.session.scalar(select(in_use)) and not is_unreachable(address)
    return address if is_read else person.email


def details_of(delegate: Delegate, *, with_reference: bool) -> dict[str, str]:
    """Return what can be corrected of a place, by the field of its form."""
    details = {"name": delegate.name, "title": delegate.title, "phone": delegate.phone}
    if with_reference:
        details["purchase_reference"] = delegate.registration.purchase_reference
    return details


def holder_has_left(delegate: Delegate, *, now: datetime) -> bool:
    """Tell whether the holder of a place has left its organisation, also after it ended."""
    person_id, company_id = delegate.person_id, delegate.organisation_id
    if person_id and company_id and delegate.state not in ACTIVE_STATES:
        is_gone = has_left(person_id, company_id, now=now)
        return is_gone and not ended_in_merge(person_id, company_id)
    return is_given_up(delegate)


def is_erased(delegate: Delegate | ResultRow) -> bool:
    """Tell whether the holder of a place was erased."""
    return delegate.email.endswith(f"@{ERASED}")


def is_given_up(delegate: Delegate) -> bool:
    """Tell whether the holder of a place has left its organisation, and nobody got it since."""
    if delegate.person_id or not (delegate.organisation_id and delegate.sequence):
        return False  # somebody holds it, it is no organisation's, or it never changed
    left = select(FormerDelegate.id).where(FormerDelegate.delegate_id == delegate.id, ~PASSED_ON)
    return db.session.scalar(left.limit(1)) is not None


def registration_by_link(token: str, *, actor: Actor | None) -> Delegate | UnconfirmedRegistration:
    """Return what the link in a letter to somebody without an account leads to. Raises Missing.

    Raises Refused once the place is no longer theirs: nobody else knows the id in such a link.
    Whoever has confirmed a registration meanwhile, by another letter to the same address, finds it.
    """
    key = token.partition(".")[0]
    if not HEX.fullmatch(key):
        raise Missing
    delegate = db.session.get(Delegate, UUID(key))
    row = delegate or require_found(db.session.get(UnconfirmedRegistration, UUID(key)))
    if not tokens.is_signed(token, purpose=link_purpose(row.email)):
        if delegate and delegate.replaced_name:
            raise Refused(GIVEN_AWAY)
        raise Missing
    delegate = delegate or find_registered(row.event_id, row.email)
    if delegate and is_blocked(delegate):
        raise Missing
    if delegate and is_given_up(delegate):
        raise Refused(GIVEN_UP)
    return delegate or row


def delegate_by_link(token: str, *, actor: Actor | None) -> Delegate:
    """Return who is registered, to whoever has the link in their letter. Raises Missing."""
    row = registration_by_link(token, actor=actor)
    if not isinstance(row, Delegate):
        raise Missing
    return row


def find_registered(event_id: UUID, email: str) -> Delegate | None:
    """Return who is registered for an event with an address, or with another of the same person."""
    theirs = Delegate.email == email
    if owner := owners_of([email]).get(email):
        theirs |= Delegate.person_id == owner.id
    query = select(Delegate).where(
        Delegate.event_id == event_id, Delegate.state.in_(ACTIVE_STATES), theirs
    )
    return db.session.scalar(query.limit(1))


def delegates_page(query: Select[Delegate], order: Order, mark: str | None) -> PageOfRows:
    """Return one page of the delegates that a filter finds."""
    rows = query.outerjoin(Delegate.organisation).with_only_columns(
        Delegate.id, Delegate.name, Delegate.name_key, Delegate.organisation_id,
        Delegate.organisation_name, Delegate.organisation_key, Delegate.ticket_id, Delegate.state,
        Delegate.waiting_number, Delegate.offer_expires_at, Organisation.confirmed_at, IS_VACANT,
    )  # fmt: skip
    return page(rows, order, mark)


def count_delegates(query: Select[Delegate]) -> int:
    """Return how many delegates a filter finds, up to one more than are counted."""
    return db.session.scalar(select_count(query, up_to=MOST_COUNTED + 1)) or 0


def delegates_for_file(
    event: Event, filters: DelegateFilter, *, actor: Actor
) -> Sequence[ResultRow]:
    """Return what a file tells of the delegates in a list, one more than fit in it at most."""
    order = [
        column.desc() if filters.order.descending else column for column in filters.order.columns
    ]
    query = (
        filters.select_from(event, actor=actor)
        .join(TicketType, TicketType.id == Delegate.ticket_id)
        .join(Registration, Registration.id == Delegate.registration_id)
        .outerjoin(Person, Person.id == Registration.registered_by_id)
        .with_only_columns(
            Delegate.id, Delegate.name, Delegate.email, Delegate.phone, Delegate.title,
            Delegate.organisation_name, TicketType.name_en, TicketType.name_nb, Delegate.state,
            Delegate.price_ore, Delegate.currency, Delegate.vat_code, Delegate.waiting_number,
            Delegate.offer_expires_at, Registration.purchase_reference, Registration.note,
            Registration.created_at, Person.name.label("registered_by"), IS_VACANT,
        )
        .order_by(*order)
        .limit(MOST_IN_FILE + 1)
    )  # fmt: skip
    return db.session.execute(query).all()


def active_delegates(event: Event, filters: DelegateFilter, *, actor: Actor) -> Sequence[Delegate]:
    """Return the active delegates that match a filter, the confirmed ones first."""
    query = filters.select_from(event, actor=actor).where(Delegate.state.in_(ACTIVE_STATES))
    order = (Delegate.state != DelegateState.CONFIRMED, Delegate.name_key, Delegate.id)
    if filters.after:
        last = tuple_(Last.state != DelegateState.CONFIRMED, Last.name_key, Last.id)
        query = query.join(Last, and_(Last.id == filters.after, tuple_(*order) > last))
    return db.session.scalars(query.order_by(*order).limit(MOST_CHOSEN)).all()


def chosen_delegates(event: Event, ids: Sequence[UUID], *, actor: Actor) -> Sequence[Delegate]:
    """Return some delegates of an event, by name."""
    query = Delegate.visible_to(actor).where(Delegate.event_id == event.id, Delegate.id.in_(ids))
    return db.session.scalars(query.order_by(Delegate.name_key, Delegate.id)).all()


def own_delegates(event: Event, *, actor: Actor) -> Sequence[Delegate]:
    """Return whom this person is or binds among those who go to an event, by name."""
    query = Delegate.visible_to(actor).where(
        Delegate.event_id == event.id,
        Delegate.state.in_(ACTIVE_STATES),
        Delegate.organisation_id.in_(actor.represented_ids) | (Delegate.person_id == actor.id),
    )
    return db.session.scalars(query.order_by(Delegate.name_key, Delegate.id).limit(MOST_OWN)).all()


def owners_of(addresses: Collection[str], *, lock: bool = False) -> Mapping[str, Person]:
    """Return whose these addresses are. Who has not proven an address may be somebody else."""
    owned = (
        select(EmailAddress.address, Person)
        .join(Person, Person.id == EmailAddress.person_id)
        .where(EmailAddress.address.in_(addresses), EmailAddress.verified_at.is_not(None))
    )
    if lock:  # waits for an erasure, which leaves the address to nobody
        owned = owned.where(Person.pseudonymised_at.is_(None))
        owned = owned.with_for_update(read=True, key_share=True, of=Person)
    return {address: person for address, person in db.session.execute(owned)}


def registered_addresses(
    event_id: UUID,
    addresses: Collection[str],
    owners: Mapping[str, Person],
    *,
    besides: UUID | None = None,
) -> set[str]:
    """Return which of these addresses cannot be registered again: one person has one place.

    `besides` is a delegate who does not count.
    """
    by_address = select(Delegate.email).where(
        Delegate.event_id == event_id,
        Delegate.email.in_(addresses),
        is_one_of(Delegate.state, ACTIVE_STATES),
        Delegate.id != besides,
    )
    # Filter by person, not by event: a person has few places, an event has many.
    places = select(Delegate.id, Delegate.person_id, Delegate.event_id, Delegate.state).where(
        Delegate.person_id.in_({person.id for person in owners.values()})
    )
    registered = {
        place.person_id
        for place in db.session.execute(places)
        if place.event_id == event_id and place.state in ACTIVE_STATES and place.id != besides
    }
    by_owner = {address for address, person in owners.items() if person.id in registered}
    return by_owner | set(db.session.scalars(by_address))


def largest_delegation(event_id: UUID, ticket_id: UUID | None = None) -> int:
    """Return the most that one organisation has at an event, perhaps of one ticket."""
    active = (
        select(func.count())
        .join_from(Delegate, Organisation)
        .where(Delegate.event_id == event_id, Delegate.state.in_(ACTIVE_STATES))
    )
    if ticket_id:
        active = active.where(Delegate.ticket_id == ticket_id)
    largest = active.group_by(COUNTS_FOR).order_by(func.count().desc()).limit(1)
    return db.session.scalar(largest) or 0
