"""Who had which role on a day, in organisations and in the staff."""

from collections.abc import Sequence
from datetime import date, datetime, time, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from sqlalchemy import ColumnElement, Label, Row, Select, SQLColumnExpression, func, or_, select
from sqlalchemy.orm import aliased

from portal.models import (
    Affiliation,
    AffiliationRole,
    AnySelect,
    FormerHolder,
    Organisation,
    Person,
    ResultRow,
    StaffGrant,
    StaffRole,
)
from portal.models.members.merges import former_holder
from portal.platform import language
from portal.platform.paging import Order, PageOfRows, fetch_for_file, page

Former = aliased(Organisation)
NEWEST_ROLE = Order(Affiliation.starts_at, Affiliation.id, descending=True)
NEWEST_GRANT = Order(StaffGrant.starts_at, StaffGrant.id, descending=True)


def end_of_day(day: date) -> datetime:
    """Return the end of a day in the cluster's time zone."""
    return datetime.combine(day + timedelta(days=1), time(), ZoneInfo(language.zone()))


def holder_name(held_id: SQLColumnExpression[UUID], was_theirs: ColumnElement[bool]) -> Label[str]:
    """Name who had a membership or role: the first former holder that fits, else today's."""
    before_merge = select(Former.display_name).where(
        Former.id == former_holder(held_id, was_theirs)
    )
    return func.coalesce(before_merge.scalar_subquery(), Organisation.display_name).label("holder")


def select_roles(day: date, role: AffiliationRole | None) -> AnySelect:
    """Select who had a role in an organisation when a day was over."""
    over_at = end_of_day(day)
    rows = (
        select(
            Affiliation.id,
            Affiliation.starts_at,
            Person.name,
            holder_name(Affiliation.id, FormerHolder.to_on > day),
            Organisation.display_name,
            Organisation.slug,
            Affiliation.role,
            Affiliation.title,
        )
        .join(Person, Person.id == Affiliation.person_id)
        .join(Organisation, Organisation.id == Affiliation.organisation_id)
        .where(
            Affiliation.starts_at < over_at,
            or_(Affiliation.ends_at.is_(None), Affiliation.ends_at >= over_at),
        )
    )
    return rows.where(Affiliation.role == role) if role else rows


def roles(day: date, role: AffiliationRole | None, mark: str | None) -> PageOfRows:
    """Return a page of who had a role in an organisation on a day, the newest roles first."""
    return page(select_roles(day, role), NEWEST_ROLE, mark)


def roles_for_export(day: date, role: AffiliationRole | None) -> Sequence[ResultRow]:
    """Return who had a role on a day for a spreadsheet."""
    rows = select_roles(day, role).order_by(Organisation.name_key, "holder", Person.name_key)
    return fetch_for_file(rows)


def select_grants(day: date) -> Select[UUID, datetime, str, StaffRole]:
    """Select who had a role in the staff when a day was over."""
    over_at = end_of_day(day)
    return (
        select(StaffGrant.id, StaffGrant.starts_at, Person.name, StaffGrant.role)
        .join(Person, Person.id == StaffGrant.person_id)
        .where(
            StaffGrant.starts_at < over_at,
            or_(StaffGrant.ends_at.is_(None), StaffGrant.ends_at >= over_at),
        )
    )


def staff(day: date, mark: str | None) -> PageOfRows:
    """Return a page of who had a role in the staff on a day."""
    return page(select_grants(day), NEWEST_GRANT, mark)


def grants_for_export(day: date) -> Sequence[Row[UUID, datetime, str, StaffRole]]:
    """Return who had a role in the staff on a day for a spreadsheet."""
    rows = select_grants(day).order_by(StaffGrant.starts_at, Person.name_key, StaffGrant.id)
    return fetch_for_file(rows)
