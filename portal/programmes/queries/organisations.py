"""What is looked up of organisations that apply or take part."""

from uuid import UUID

from sqlalchemy import select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import CompanyRecord, Organisation


def organisation(id: UUID) -> Organisation:
    """Return an organisation. Raises Missing otherwise."""
    return require_found(db.session.get(Organisation, id))


def lock_organisation(id: UUID) -> Organisation:
    """Return an organisation, locked so that nobody else begins to apply for it meanwhile."""
    statement = select(Organisation).where(Organisation.id == id).with_for_update(key_share=True)
    return require_found(db.session.scalar(statement))


def company_record(organisation_id: UUID) -> CompanyRecord | None:
    """Return what the register of companies says of an organisation, if it was asked."""
    rows = select(CompanyRecord).where(
        CompanyRecord.organisation_id == organisation_id, CompanyRecord.name != ""
    )
    return db.session.scalar(rows)
