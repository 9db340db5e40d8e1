"""The existing organisations and people that a list refers to, in memory while it is planned.

Rows are looked at in order, each after what those before it would do: so the second colleague of a
company that the list brings along finds it here. These are copies, since a preview changes them and
nothing of it may be written.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from itertools import islice
from typing import Any
from uuid import UUID

from sqlalchemy import SQLColumnExpression, select
from sqlalchemy.orm import aliased, selectinload

from portal.core.alphabet import name_key, organisation_key
from portal.core.numbers import number_key
from portal.extensions import db
from portal.members.imports.reader.fields import INVOICE_FIELDS, ORGANISATION_FACTS
from portal.members.imports.reader.values import RowValues
from portal.models import (
    Affiliation,
    AffiliationRole,
    AnySelect,
    EmailAddress,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    Person,
    PersonState,
    ResultRow,
)
from portal.models.members.registration_numbers import stored_number_key
from portal.platform.cluster import grace, today
from portal.platform.organisations import MERGE_REASON

#: The roles of those who can act for an organisation.
ACTING = (AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)
#: So many values are asked for at once.
PART = 400
#: So many noughts may be missing at the beginning of a number that is known with them.
MISSING_ZEROS, LONGEST_NUMBER = 5, 14


@dataclass(kw_only=True, eq=False)
class OrganisationRecord:
    """An organisation: what is kept of it, or would be. Without an id it is not written yet.

    `roles` are role and job title of its people, by e-mail address. `is_member` says that it has a
    membership that was not ended, `periods` are those of all that it had, `invoices` where those of
    this one go, `endings` the first days without the others. `acting` are those who can act for
    it, by id or else by address, each with whether that is somebody and not its own address.
    `blocked` are those of them who cannot sign in; they keep their role, since a block may end.
    `former` are the addresses of those who had a role there that was ended.
    """

    id: UUID | None = None
    country: str
    number: str | None
    facts: dict[str, Any]
    roles: dict[str, tuple[AffiliationRole, str]] = field(default_factory=dict)
    former: set[str] = field(default_factory=set)
    unconfirmed_name: str = ""  # as it is here, whatever the list calls it
    is_member: bool = False
    acting: dict[UUID | str, bool] = field(default_factory=dict)
    blocked: set[UUID] = field(default_factory=set)
    endings: set[date] = field(default_factory=set)
    periods: list["PeriodRecord"] = field(default_factory=list)
    invoices: dict[str, str] = field(default_factory=dict)

    @property
    def name(self) -> str:
        """What people call it."""
        return str(self.facts["display_name"])

    @property
    def is_represented(self) -> bool:
        """Tell that somebody can act for it; its own address is not taken for somebody."""
        return any(self.acting.values())

    @property
    def name_keys(self) -> set[str]:
        """Its names as they are compared."""
        return {name_key(self.facts[each]) for each in ("display_name", "legal_name")}

    def has_nobody(self, today: date) -> bool:
        """Tell that it is a member, also under notice, for which no account could act."""
        is_under_notice = any(end > today for end in self.endings)
        has_lapsed = all(each.to_on <= today - grace() for each in self.periods)
        counts = (self.is_member or is_under_notice) and not has_lapsed
        return counts and self.acting.keys() <= self.blocked

    def was_left_by(self, address: str) -> bool:
        """Tell whether somebody belonged to it, and does not any more."""
        return address in self.former and address not in self.roles

    def end_membership(self, ends_on: date) -> None:
        """Leave it as it would be read once its membership was ended."""
        self.is_member, self.invoices = False, {}
        self.endings.add(ends_on)
        self.periods = [replace(each, live=False) for each in self.periods]


@dataclass(kw_only=True, eq=False)
class PersonRecord:
    """A person; `own` says that they use their account and look after its name and phone."""

    id: UUID | None = None
    email: str
    facts: dict[str, Any]
    own: bool = False
    active: bool = True


@dataclass(frozen=True, kw_only=True)
class PeriodRecord:
    """A period of membership; `to_on` is the first day after it, `live` that it may go on."""

    code: str
    from_on: date
    to_on: date
    live: bool = True


@dataclass(kw_only=True)
class ExistingRecords:
    """Everything that the rows in hand speak of.

    `stated` is what earlier rows stated: by subject and field, the row number and the value.
    `merged` names, by country and number, the organisation that another became a part of;
    `merged_names` does so by name, and `merged_addresses` for accounts. `left_out` are the names of
    the organisations that staff left out by their numbers.
    """

    today: date
    tiers: Sequence[MembershipTier] = ()
    by_number: dict[tuple[str, str], OrganisationRecord] = field(default_factory=dict)
    by_name: dict[str, list[OrganisationRecord]] = field(default_factory=dict)
    merged: dict[tuple[str, str], str] = field(default_factory=dict)
    merged_names: dict[str, str] = field(default_factory=dict)
    merged_addresses: dict[str, str] = field(default_factory=dict)
    left_out: set[str] = field(default_factory=set)
    people: dict[str, PersonRecord] = field(default_factory=dict)
    stated: dict[tuple[object, ...], tuple[int, Any]] = field(default_factory=dict)

    def add(self, company: OrganisationRecord) -> None:
        """Take in an organisation, by its number and by its names."""
        if company.number:
            self.by_number[company.country, company.number] = company
            self.by_number.setdefault((company.country, number_key(company.number)), company)
        for name in ("display_name", "legal_name"):
            namesakes = self.by_name.setdefault(organisation_key(company.facts[name]), [])
            if company not in namesakes:
                namesakes.append(company)

    def find_by_number(self, country: str, number: str) -> OrganisationRecord | None:
        """Find an organisation by its number, whatever separators or first noughts either has."""
        tries = (self.by_number.get((country, each)) for each in number_spellings(number))
        return next((company for company in tries if company), None)

    def find_by_name(self, names: Iterable[str]) -> list[OrganisationRecord]:
        """Find the organisations that are called so, perhaps but for AS or the like."""
        namesakes = (one for name in names for one in self.by_name.get(organisation_key(name), ()))
        return list(dict.fromkeys(namesakes))


def load_records(rows: Sequence[RowValues], *, now: datetime) -> ExistingRecords:
    """Find everything that is here of what these rows speak of."""
    tiers = db.session.scalars(select(MembershipTier).order_by(MembershipTier.rank)).all()
    records = ExistingRecords(today=today(now=now), tiers=tiers, merged=read_merged(rows))
    records.merged_names, records.merged_addresses = read_merged_names(), read_merged_addresses()
    companies = {row.id: read_company(row) for row in select_organisations(rows)}
    for company in companies.values():
        records.add(company)
    emails = {person["email"] for row in rows for person in row.people if "email" in person}
    people = select(EmailAddress.address, Person).join(Person, EmailAddress.person_id == Person.id)
    for address, person in in_parts(people, EmailAddress.address, emails):
        records.people[address] = read_person(person, address)
    add_roles(companies, records.people)
    add_acting(companies)
    add_memberships(companies)
    return records


def select_organisations(rows: Sequence[RowValues]) -> Iterator[Organisation]:
    """Find the organisations by their numbers and by their names."""
    names = {organisation_key(name) for row in rows for name in row.names}
    here = select(Organisation).where(Organisation.merged_into_id.is_(None))
    yield from (row for (row,) in with_numbers_of(rows, here))
    for column in (Organisation.name_key, Organisation.legal_key):
        yield from (row for (row,) in in_parts(here, column, names))


def with_numbers_of(rows: Sequence[RowValues], organisations: AnySelect) -> Iterator[ResultRow]:
    """Read those of some organisations that have the number of one of these rows."""
    numbers: dict[str, set[str]] = defaultdict(set)
    for row in rows:
        if number := row.fields.get("number"):
            numbers[row.fields["country"]].update(number_spellings(number))
    for country, spellings in numbers.items():
        in_country = organisations.where(Organisation.country == country)
        yield from in_parts(in_country, stored_number_key(country), spellings)


def read_merged(rows: Sequence[RowValues]) -> dict[tuple[str, str], str]:
    """Name the organisations that have taken over those with the numbers of these rows."""
    survivor = aliased(Organisation)
    statement = select(Organisation.country, Organisation.number, survivor.display_name).join(
        survivor, survivor.id == Organisation.merged_into_id
    )
    merged = with_numbers_of(rows, statement)
    return {(country, number_key(number)): name for country, number, name in merged}


def read_merged_names() -> dict[str, str]:
    """Name the organisations that have taken over others, by what those were called."""
    survivor = aliased(Organisation)
    merged = select(survivor.display_name, Organisation.name_key, Organisation.legal_key).where(
        survivor.id == Organisation.merged_into_id, Organisation.merged_into_id.is_not(None)
    )
    return {key: name for name, *keys in db.session.execute(merged) for key in keys}


def read_merged_addresses() -> dict[str, str]:
    """Name the people whose accounts have taken over others, by the addresses that those had."""
    survivor = aliased(Person)
    merged = select(survivor.name, Person.former_addresses).where(
        survivor.id == Person.merged_into_id, Person.merged_into_id.is_not(None)
    )
    rows = db.session.execute(merged)
    return {address: name for name, addresses in rows for address in (addresses or "").split()}


def read_company(row: Organisation) -> OrganisationRecord:
    """Read an organisation."""
    facts = {name: getattr(row, name) for name in ORGANISATION_FACTS}
    return OrganisationRecord(
        id=row.id,
        country=row.country,
        number=row.number,
        facts=facts,
        unconfirmed_name="" if row.confirmed_at else row.display_name,
    )


def read_person(row: Person, address: str) -> PersonRecord:
    """Read a person, by one of their addresses."""
    return PersonRecord(
        id=row.id,
        email=address,
        facts={"person_name": row.name, "phone": row.phone, "language": row.language},
        own=not row.is_unclaimed,
        active=row.state is PersonState.ACTIVE,
    )


def add_roles(companies: dict[UUID, OrganisationRecord], addresses: Iterable[str]) -> None:
    """Read what people are and were in these organisations. A merge is no leaving."""
    roles = select(EmailAddress.address, Affiliation).join(
        Affiliation, EmailAddress.person_id == Affiliation.person_id
    )
    in_order = roles.order_by(Affiliation.ends_at, Affiliation.id)
    for address, role in in_parts(in_order, EmailAddress.address, addresses):
        company = companies.get(role.organisation_id)
        if company and role.ends_at is None:
            company.roles[address] = (role.role, role.title)
        elif company and role.reason == MERGE_REASON:
            company.former.discard(address)
        elif company:
            company.former.add(address)


def add_acting(companies: dict[UUID, OrganisationRecord]) -> None:
    """Read who can act for these organisations."""
    acting = (
        select(Affiliation.organisation_id, Person)
        .join(Affiliation.person)
        .where(Affiliation.ends_at.is_(None), Affiliation.role.in_(ACTING))
    )
    for id, person in in_parts(acting, Affiliation.organisation_id, companies):
        company = companies[id]
        company.acting[person.id] = bool(person.last_signed_in_at) or person.name != company.name
        if person.state is not PersonState.ACTIVE:
            company.blocked.add(person.id)


def add_memberships(companies: dict[UUID, OrganisationRecord]) -> None:
    """Read which memberships these organisations have and had."""
    with_periods = selectinload(Membership.periods).joinedload(MembershipPeriod.tier)
    rows = select(Membership).options(with_periods)
    for (row,) in in_parts(rows, Membership.organisation_id, companies):
        company, live = companies[row.organisation_id], row.ends_on is None
        company.is_member |= live
        company.periods += [
            PeriodRecord(code=each.tier.code, from_on=each.from_on, to_on=each.to_on, live=live)
            for each in row.periods
        ]
        if live:
            company.invoices = {name: getattr(row, name) for name in INVOICE_FIELDS}
        else:
            company.endings.add(row.ends_on)


def in_parts(
    rows: AnySelect, column: SQLColumnExpression[object], values: Iterable[object]
) -> Iterator[Any]:
    """Read the rows whose column holds one of some values, so many at once."""
    left = iter(values)
    while part := list(islice(left, PART)):
        yield from db.session.execute(rows.where(column.in_(part)))


def number_spellings(number: str) -> list[str]:
    """Return a number as it stands, without separators, and with more or fewer first noughts."""
    key = number_key(number)
    if not (key.isascii() and key.isdigit()):
        return [number, key]
    bare = key.lstrip("0")
    most = min(MISSING_ZEROS, LONGEST_NUMBER - len(bare))
    return list(dict.fromkeys([number, key, *("0" * more + bare for more in range(most + 1))]))
