"""What the pages about merges find: proposals, and who is likely to be here twice."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import Select, or_, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.organisations.queries.staff_organisations import is_called
from portal.models import (
    Actor,
    MergeRecord,
    MergeState,
    Organisation,
    OrganisationDomain,
    Person,
)
from portal.models.members.registration_numbers import has_number
from portal.platform.organisations import find_organisation
from portal.platform.paging import Order, PageOfRows, page

NEWEST = Order(MergeRecord.created_at, MergeRecord.id, descending=True)
MOST = 20


def select_merges(*, actor: Actor) -> Select[MergeRecord]:
    """Select merges with the two that each is about, and who proposed it."""
    return MergeRecord.visible_to(actor).options(
        joinedload(MergeRecord.proposed_by),
        joinedload(MergeRecord.kept_person),
        joinedload(MergeRecord.lost_person),
        joinedload(MergeRecord.kept_organisation),
        joinedload(MergeRecord.lost_organisation),
    )


def merge(id: UUID, *, actor: Actor) -> MergeRecord:
    """Find a merge."""
    return require_found(db.session.scalar(select_merges(actor=actor).where(MergeRecord.id == id)))


def merges(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of merges, the newest first."""
    return page(select_merges(actor=actor), NEWEST, mark)


def waiting_for(*ids: UUID) -> bool:
    """Tell whether one of these waits to be merged already."""
    either = or_(
        MergeRecord.kept_person_id.in_(ids),
        MergeRecord.lost_person_id.in_(ids),
        MergeRecord.kept_organisation_id.in_(ids),
        MergeRecord.lost_organisation_id.in_(ids),
    )
    waits = select(MergeRecord.id).where(MergeRecord.state == MergeState.PROPOSED, either)
    return db.session.scalar(waits.limit(1)) is not None


def similar_people(person: Person, *, actor: Actor) -> Sequence[Person]:
    """Return the other accounts of the same name: likely the same person."""
    rows = Person.visible_to(actor).where(
        Person.name_key == person.name_key,
        Person.id != person.id,
        Person.merged_into_id.is_(None),
    )
    return db.session.scalars(rows.order_by(Person.id).limit(MOST)).all()


def similar_organisations(organisation: Organisation, *, actor: Actor) -> Sequence[Organisation]:
    """Return the organisations of the same name, the same number elsewhere, or the same domain."""
    own = select(OrganisationDomain.domain).where(
        OrganisationDomain.organisation_id == organisation.id
    )
    same_domain = select(OrganisationDomain.organisation_id).where(
        OrganisationDomain.domain.in_(own)
    )
    like = or_(
        is_called((organisation.display_name, organisation.legal_name)),
        Organisation.id.in_(same_domain),
        Organisation.number == (organisation.number or ""),
        has_number(organisation.country, organisation.number or ""),
    )
    rows = Organisation.visible_to(actor).where(like, Organisation.id != organisation.id)
    return db.session.scalars(
        rows.order_by(Organisation.name_key, Organisation.id).limit(MOST)
    ).all()


def organisation_called(text: str) -> Organisation | None:
    """Find an organisation by the last part of its address here, its number or its name."""
    matching = select(Organisation).where(
        Organisation.slug == text.strip().rpartition("/")[2],
        Organisation.merged_into_id.is_(None),
    )
    return db.session.scalar(matching) or find_organisation(text)
