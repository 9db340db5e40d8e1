"""The list of all organisations, people and memberships, as it can be imported again."""

from collections import Counter
from collections.abc import Iterator
from datetime import date
from uuid import UUID

from sqlalchemy import ScalarSelect, func, select
from sqlalchemy.orm import aliased

from portal.core.vocabulary import Word
from portal.extensions import db
from portal.members.accounts.rules.display import day_before
from portal.members.imports.plan.preview import preview_row
from portal.members.imports.queries import organisations_above, refused_rows
from portal.members.imports.reader.fields import FIELDS
from portal.members.imports.reader.layout import fill_down
from portal.models import (
    Actor,
    Affiliation,
    AnySelect,
    MemberImport,
    Membership,
    MembershipPeriod,
    MembershipTier,
    Organisation,
    Person,
)
from portal.platform.language import NAMES, current, translate, translate_sentence
from portal.platform.paging import fetch_for_file
from portal.web.exports import PhoneNumber

#: Names stand in one column.
LEFT_OUT = {"given_name", "middle_name", "family_name"}
#: The day of a resignation stands last, so that the other columns have the places that people know.
EVERY_FIELD = tuple(
    sorted(
        (field for field in FIELDS if field.key not in LEFT_OUT),
        key=lambda field: field.key == "left_on",
    )
)


def headings() -> list[str]:
    """Name the columns, so that the import knows them again."""
    return [translate(field.label) for field in EVERY_FIELD]


def export_rows(*, actor: Actor, day: date = date.max) -> Iterator[list[object]]:
    """Return a row for each person in each organisation, with its membership as of a day."""
    names, rows = names_of_tiers(), select_export(actor=actor, day=day)
    keys = rows.selected_columns.keys()
    for row in fetch_for_file(rows):
        values = dict(zip(keys, row, strict=True)) | {"language": NAMES.get(row.speaks or "", "")}
        values["phone"] = row.phone and PhoneNumber(row.phone)
        values["tier"] = names.get(row.code or "", "")
        values["last_on"] = row.to_on and day_before(min(row.to_on, row.ends_on or date.max))
        values["left_on"] = row.to_on and row.ends_on and day_before(row.ends_on)
        yield [cell_text(values.get(field.key)) for field in EVERY_FIELD]


def select_export(*, actor: Actor, day: date = date.max) -> AnySelect:
    """Select organisations with their people, and the last period of a membership not yet over."""
    last = (
        select(func.max(MembershipPeriod.from_on))
        .where(MembershipPeriod.membership_id == Membership.id)
        .where(Membership.ends_on.is_(None) | (MembershipPeriod.from_on < Membership.ends_on))
        .correlate(Membership)
        .scalar_subquery()
    )
    period = (MembershipPeriod.membership_id == Membership.id) & (MembershipPeriod.from_on == last)
    here = (Affiliation.organisation_id == Organisation.id) & Affiliation.ends_at.is_(None)
    return (
        Organisation.visible_to(actor)
        .outerjoin(Affiliation, here)
        .outerjoin(Person, Person.id == Affiliation.person_id)
        .outerjoin(Membership, Membership.id == latest_membership(day))
        .outerjoin(MembershipPeriod, period)
        .outerjoin(MembershipTier, MembershipTier.id == MembershipPeriod.tier_id)
        .with_only_columns(
            Organisation.display_name, Organisation.legal_name, Organisation.number,
            Organisation.country, Organisation.kind, Organisation.size, Organisation.place,
            Organisation.website, Organisation.standfirst, Person.name.label("person_name"),
            Person.email, Person.phone, Affiliation.role, Affiliation.title,
            Person.language.label("speaks"), MembershipTier.code, MembershipPeriod.from_on,
            MembershipPeriod.to_on, Membership.billing_email, Membership.invoice_reference,
            Membership.ends_on,
        )
        .order_by(Organisation.name_key, Organisation.id, Person.name_key, Person.id)
    )  # fmt: skip


def latest_membership(day: date) -> ScalarSelect[UUID]:
    """Select the membership of an organisation that lasts longest, unless it is over on a day."""
    own = aliased(Membership)
    return (
        select(own.id)
        .where(own.organisation_id == Organisation.id, own.ends_on.is_(None) | (own.ends_on > day))
        .order_by(own.ends_on.desc().nulls_first(), own.id)
        .limit(1)
        .correlate(Organisation)
        .scalar_subquery()
    )


def cell_text(value: object) -> object:
    """Write a word in the reader's language; leave everything else to the download."""
    return translate(value.label) if isinstance(value, Word) else value


def names_of_tiers() -> dict[str, str]:
    """Return what each kind of membership is called; by its code where two are called alike."""
    tiers = db.session.execute(
        select(MembershipTier.code, MembershipTier.name_en, MembershipTier.name_nb)
    ).all()
    own = {row.code: row.name_nb if current() == "nb" else row.name_en for row in tiers}
    every = Counter(
        name for row in tiers for name in {row.name_en.casefold(), row.name_nb.casefold()}
    )
    return {code: name if every[name.casefold()] == 1 else code for code, name in own.items()}


def refused_cells(of: MemberImport) -> Iterator[list[object]]:
    """Return the rows that were not written, each with its number and what is wrong with it."""
    above = organisations_above(of)
    for row in refused_rows(of):
        cells = fill_down(row.cells, above.get(row.number, ()), of.columns)
        padding = [""] * (len(of.headings) - len(cells))
        reasons = " ".join(
            f"{heading}: {translate_sentence(finding.reason)}"
            if heading
            else translate_sentence(finding.reason)
            for heading, finding in preview_row(row, of).findings
        )
        yield [*cells, *padding, row.number, reasons]
