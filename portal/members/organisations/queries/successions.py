"""What the pages about successors and about former roles find."""

from collections.abc import Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import Row, select
from sqlalchemy.orm import aliased, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    Organisation,
    Person,
    PersonState,
    Succession,
    SuccessionCause,
)
from portal.models.members.addresses import is_reachable
from portal.platform.organisations import MOST_PEOPLE
from portal.platform.paging import Order, PageOfRows, page

NEWEST = Order(Affiliation.starts_at, Affiliation.id, descending=True)
MOST_COLLEAGUES = MOST_PEOPLE


def succession(slug: str, id: UUID, *, actor: Actor) -> Succession:
    """Find a role that needs somebody new."""
    rows = (
        Succession.visible_to(actor)
        .join(Organisation, Organisation.id == Succession.organisation_id)
        .where(Succession.id == id, Organisation.slug == slug)
        .options(joinedload(Succession.organisation), joinedload(Succession.person))
    )
    return require_found(db.session.scalar(rows))


def colleagues(row: Succession) -> Sequence[Row[UUID, str, AffiliationRole, str]]:
    """Return who could take over: those who belong to the organisation now and can be reached.

    Whoever lost the role and still belongs there, as after a merge of accounts, is among them.
    """
    statement = (
        select(Person.id, Person.name, Affiliation.role, Affiliation.title)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(
            Affiliation.organisation_id == row.organisation_id,
            Affiliation.ends_at.is_(None),
            Person.state == PersonState.ACTIVE,
            is_reachable(),
        )
        .order_by(Person.name_key, Person.id)
        .limit(MOST_COLLEAGUES)
    )
    if row.cause is not SuccessionCause.LEFT:
        statement = statement.where(Person.id != row.person_id)
    return db.session.execute(statement).all()


def role_history(organisation: Organisation, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of all roles that people have and had in an organisation, the newest first."""
    granted, ended = aliased(Person), aliased(Person)
    rows: Any = (
        Affiliation.visible_to(actor)
        .join(Person, Person.id == Affiliation.person_id)
        .outerjoin(granted, granted.id == Affiliation.granted_by_id)
        .outerjoin(ended, ended.id == Affiliation.ended_by_id)
        .where(Affiliation.organisation_id == organisation.id)
        .with_only_columns(
            Affiliation.id,
            Affiliation.starts_at,
            Affiliation.ends_at,
            Affiliation.role,
            Affiliation.title,
            Affiliation.reason,
            Person.name,
            granted.name.label("granted_by"),
            ended.name.label("ended_by"),
        )
    )
    return page(rows, NEWEST, mark)
