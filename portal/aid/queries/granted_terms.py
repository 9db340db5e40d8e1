"""A legal basis as it was worded when a line of the ledger was written."""

from sqlalchemy import Label, cast, func, select
from sqlalchemy.orm import InstrumentedAttribute, aliased

from portal.aid.audit_actions import AidAction
from portal.extensions import db
from portal.models import AidEntry, AidScheme, AuditEvent, ResultRow

Entered = aliased(AuditEvent)
#: What a notice quotes of its legal basis.
QUOTED = (
    AidScheme.name_en, AidScheme.name_nb, AidScheme.basis_en, AidScheme.basis_nb, AidScheme.years,
)  # fmt: skip


def as_granted(column: InstrumentedAttribute[object]) -> Label[object]:
    """Select a column of the basis of a line: what the first edit since replaced, if any did."""
    entered = (
        select(func.coalesce(func.min(Entered.seq), 0))
        .where(Entered.subject_type == AidEntry.__tablename__, Entered.subject_id == AidEntry.id)
        .correlate(AidEntry)
    )
    former = AuditEvent.details["former", column.key].as_string()
    replaced = (
        select(cast(former, column.type))
        .where(AuditEvent.subject_type == AidScheme.__tablename__)
        .where(AuditEvent.subject_id == AidEntry.scheme_id)
        .where(AuditEvent.action == AidAction.SCHEME_EDITED.value, former.is_not(None))
        .where(AuditEvent.seq > entered.scalar_subquery())
        .order_by(AuditEvent.seq)
        .limit(1)
    )
    return func.coalesce(replaced.scalar_subquery(), column).label(column.key)


def quoted_terms(entry: AidEntry) -> ResultRow | AidScheme:
    """Return the name, the law and the years on which aid was granted, or is about to be."""
    query = select(*map(as_granted, QUOTED)).select_from(AidEntry).join(AidEntry.scheme)
    return db.session.execute(query.where(AidEntry.id == entry.id)).first() or entry.scheme
