"""What the pages about the register of companies find."""

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import Actor, CompanyRecord, Organisation


def company_record(slug: str, *, actor: Actor) -> CompanyRecord:
    """Find what the register says of an organisation."""
    rows = (
        CompanyRecord.visible_to(actor)
        .join(Organisation, Organisation.id == CompanyRecord.organisation_id)
        .where(Organisation.slug == slug, CompanyRecord.name != "")
        .options(joinedload(CompanyRecord.organisation))
    )
    return require_found(db.session.scalar(rows))


def has_record(organisation: Organisation) -> bool:
    """Tell whether the register says anything of an organisation."""
    rows = select(CompanyRecord.name).filter_by(organisation_id=organisation.id)
    return bool(db.session.scalar(rows))
