"""Grants that may be one: a pasted line and a place's worth, or what two people declared."""

from collections.abc import Collection, Sequence
from datetime import date
from uuid import UUID

from sqlalchemy import func, select

from portal.aid.pasted_lines import PastedGrant
from portal.aid.queries.ledger import (
    OUR_GRANTS,
    all_schemes,
    counted_with,
    first_day_counted,
    join_organisation,
    left_of,
)
from portal.extensions import db
from portal.models import (
    AidEntry,
    AidKind,
    AnySelect,
    ControlLink,
    Organisation,
    Participation,
    ResultRow,
)


def select_our_grants(organisation_ids: Collection[UUID]) -> AnySelect:
    """Select what we gave organisations on any legal basis, and did not take back in full."""
    grants = select(Organisation.id, AidEntry.granted_on, AidEntry.amount, AidEntry.currency)
    ours = grants.where(AidEntry.kind.in_(OUR_GRANTS), left_of(AidEntry.cents) > 0)
    return join_organisation(ours).where(Organisation.id.in_(organisation_ids))


def entered_without_place(organisation_id: UUID, amount: int, currency: str) -> ResultRow | None:
    """Return earlier aid of just this sum that names no place, whatever its day."""
    same = select_our_grants([organisation_id]).where(
        AidEntry.kind == AidKind.EARLIER,
        AidEntry.about_id.is_(None),
        AidEntry.amount == amount,
        AidEntry.currency == currency,
    )
    newest = same.add_columns(AidEntry.purpose).order_by(AidEntry.granted_on.desc(), AidEntry.id)
    return db.session.execute(newest.limit(1)).first()


def declared_already(
    organisation_id: UUID, amount: int, currency: str, *, on: date
) -> AidEntry | None:
    """Return aid from others of just this sum and day, in whatever words and on whatever basis."""
    same = join_organisation(select(AidEntry)).where(
        Organisation.id == organisation_id,
        AidEntry.kind == AidKind.DECLARED,
        AidEntry.granted_on == on,
        AidEntry.amount == amount,
        AidEntry.currency == currency,
        left_of(AidEntry.cents) > 0,
    )
    return db.session.scalar(same.order_by(AidEntry.id).limit(1))


def declared_in_group(organisation_ids: Collection[UUID]) -> Sequence[ResultRow]:
    """Return each day and sum of aid from others in a group, and how many `companies` list it."""
    grant = AidEntry.granted_on, AidEntry.amount, AidEntry.currency
    companies = func.count(Organisation.id.distinct()).label("companies")
    declared = join_organisation(select(*grant, companies)).where(
        Organisation.id.in_(organisation_ids),
        AidEntry.kind == AidKind.DECLARED,
        left_of(AidEntry.cents) > 0,
    )
    return db.session.execute(declared.group_by(*grant).order_by(*grant)).all()


def days_declared_twice(link: ControlLink, *, on: date) -> Sequence[date]:
    """Return the days of aid from others that still counts, and that several of a group list."""
    listed = declared_in_group(counted_with(link.parent_id, link.child_id, on=on))
    since = first_day_counted(all_schemes(), on=on)
    return [row.granted_on for row in listed if row.companies > 1 and row.granted_on >= since]


def entered_with_place(grants: Sequence[PastedGrant]) -> Sequence[PastedGrant]:
    """Return our own grants of a list whose day and sum a place of their company has."""
    ours = [each for each in grants if not each.grantor]
    query = select_our_grants({each.organisation.id for each in ours})
    rows = db.session.execute(query.where(AidEntry.about_type == Participation.__tablename__))
    known = {tuple(row) for row in rows}
    return [
        each
        for each in ours
        if (each.organisation.id, each.granted_on, each.amount, each.currency) in known
    ]


def names_declared_before(grants: Sequence[PastedGrant]) -> Sequence[str]:
    """Name the companies of a list that have aid from others of a line's day and sum already."""
    of_others = [each for each in grants if each.grantor]
    lines = select(Organisation.id, AidEntry.granted_on, AidEntry.amount, AidEntry.currency)
    query = join_organisation(lines).where(
        Organisation.id.in_({each.organisation.id for each in of_others}),
        AidEntry.kind == AidKind.DECLARED,
        left_of(AidEntry.cents) > 0,
    )
    known = {tuple(row) for row in db.session.execute(query)}
    names = {
        each.organisation.display_name
        for each in of_others
        if (each.organisation.id, each.granted_on, each.amount, each.currency) in known
    }
    return sorted(names)


def names_with_both(organisation_ids: Collection[UUID]) -> Sequence[str]:
    """Name the organisations that have our aid with a place, and earlier aid of ours without."""
    ours = select_our_grants(organisation_ids).add_columns(Organisation.display_name)
    with_place = ours.where(AidEntry.about_type == Participation.__tablename__)
    without = ours.where(AidEntry.kind == AidKind.EARLIER, AidEntry.about_id.is_(None))
    placed = set(db.session.scalars(with_place))
    return sorted({row.display_name for row in db.session.execute(without) if row.id in placed})
