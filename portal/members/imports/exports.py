"""The list of all organisations, people and memberships, as it can be imported again."""

from collections import Counter
from collections.abc import Iterator

from sqlalchemy import func, select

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
from portal.platform.language import NAMES, current, say, translate

#: The rows of one spreadsheet.
MOST = 50_000
#: Names stand in one column, and nobody is in the list who left.
LEFT_OUT = {"given_name", "middle_name", "family_name", "left_on"}
EVERY_FIELD = tuple(field for field in FIELDS if field.key not in LEFT_OUT)


def headings() -> list[str]:
    """Name the columns, so that the import knows them again."""
    return [translate(field.label) for field in EVERY_FIELD]


def export_rows(*, actor: Actor) -> Iterator[list[object]]:
    """Return a row for each person in each organisation, with the organisation's membership."""
    names = names_of_tiers()
    for row in db.session.execute(select_export(actor=actor)).mappings():
        values = dict(row) | {"language": NAMES.get(row["speaks"] or "", "")}
        values["tier"] = names.get(row["code"] or "", "")
        values["last_on"] = row["to_on"] and day_before(row["to_on"])
        yield [cell_text(values.get(field.key)) for field in EVERY_FIELD]


def select_export(*, actor: Actor) -> AnySelect:
    """Select organisations with their people, and the last period of a membership that goes on."""
    last = (
        select(func.max(MembershipPeriod.from_on))
        .where(MembershipPeriod.membership_id == Membership.id)
        .correlate(Membership)
        .scalar_subquery()
    )
    period = (MembershipPeriod.membership_id == Membership.id) & (MembershipPeriod.from_on == last)
    mine = (Membership.organisation_id == Organisation.id) & Membership.ends_on.is_(None)
    here = (Affiliation.organisation_id == Organisation.id) & Affiliation.ends_at.is_(None)
    return (
        Organisation.visible_to(actor)
        .outerjoin(Affiliation, here)
        .outerjoin(Person, Person.id == Affiliation.person_id)
        .outerjoin(Membership, mine)
        .outerjoin(MembershipPeriod, period)
        .outerjoin(MembershipTier, MembershipTier.id == MembershipPeriod.tier_id)
        .with_only_columns(
            Organisation.display_name, Organisation.legal_name, Organisation.number,
            Organisation.country, Organisation.kind, Organisation.size, Organisation.place,
            Organisation.website, Organisation.standfirst, Person.name.label("person_name"),
            Person.email, Person.phone, Affiliation.role, Affiliation.title,
            Person.language.label("speaks"), MembershipTier.code, MembershipPeriod.from_on,
            MembershipPeriod.to_on, Membership.billing_email, Membership.invoice_reference,
        )
        .order_by(Organisation.name_key, Organisation.id, Person.name_key, Person.id)
        .limit(MOST)
    )  # fmt: skip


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
            f"{heading}: {say(finding.reason)}" if heading else say(finding.reason)
            for heading, finding in preview_row(row, of).findings
        )
        yield [*cells, *padding, row.number, reasons]
