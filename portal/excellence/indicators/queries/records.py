"""Documents that prove indicators, and who works in the office."""

from collections.abc import Sequence
from datetime import date
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import present
from portal.extensions import db
from portal.models import (
    Actor,
    Cluster,
    EvidenceDocument,
    Indicator,
    OfficePost,
    OfficeTraining,
)

#: More documents or posts than any cluster has.
MOST = 500


def documents(indicator: Indicator) -> Sequence[EvidenceDocument]:
    """Return the documents that show an indicator, those that run out first before the others."""
    query = select(EvidenceDocument).where(EvidenceDocument.code == indicator.code)
    whole = query.options(joinedload(EvidenceDocument.file), joinedload(EvidenceDocument.owner))
    nearest = whole.order_by(EvidenceDocument.due_on, EvidenceDocument.id)
    return db.session.scalars(nearest.limit(MOST)).all()


def documented_codes(today: date) -> frozenset[str]:
    """Return the codes of indicators that a document shows today: experts get no mere links."""
    holds = select(EvidenceDocument.code).where(
        EvidenceDocument.due_on >= today, EvidenceDocument.file_id.is_not(None)
    )
    return frozenset(db.session.scalars(holds.distinct()))


def document(id: UUID, *, actor: Actor) -> EvidenceDocument:
    """Return a document that somebody may see. Raises Missing otherwise."""
    query = EvidenceDocument.visible_to(actor).where(EvidenceDocument.id == id)
    return present(db.session.scalar(query.options(joinedload(EvidenceDocument.file))))


def cluster(*, actor: Actor) -> Cluster:
    """Return the cluster, whose founding day the office keeps."""
    return db.session.scalars(select(Cluster)).one()


def team() -> Sequence[OfficePost]:
    """Return all posts of the office, those that are filled first, with their training."""
    query = select(OfficePost).options(
        joinedload(OfficePost.person), selectinload(OfficePost.trainings)
    )
    present_first = query.order_by(OfficePost.to_on.is_not(None), OfficePost.from_on, OfficePost.id)
    return db.session.scalars(present_first.limit(MOST)).all()


def post(id: UUID, *, actor: Actor) -> OfficePost:
    """Return a post of the office. Raises Missing otherwise."""
    query = select(OfficePost).options(joinedload(OfficePost.person))
    return present(db.session.scalar(query.where(OfficePost.id == id)))


def training(id: UUID, *, actor: Actor) -> OfficeTraining:
    """Return training that somebody of the office had. Raises Missing otherwise."""
    query = select(OfficeTraining).options(joinedload(OfficeTraining.post))
    return present(db.session.scalar(query.where(OfficeTraining.id == id)))
