"""Documents that prove indicators, and who works in the office."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, func, or_, select
from sqlalchemy.orm import joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Cluster,
    EvidenceDocument,
    Indicator,
    IndicatorSet,
    OfficePost,
    OfficeTraining,
    Person,
    PersonState,
    StaffGrant,
)
from portal.platform.auth.roles import select_staff_ids

#: More documents or posts than any cluster has.
MOST = 500
#: A document comes to the desk of its owner so long before it runs out.
AHEAD = timedelta(days=30)


def documents(indicator: Indicator) -> Sequence[EvidenceDocument]:
    """Return the documents that show an indicator, those that run out first before the others."""
    query = select(EvidenceDocument).where(EvidenceDocument.code == indicator.code)
    whole = query.options(joinedload(EvidenceDocument.file), joinedload(EvidenceDocument.owner))
    nearest = whole.order_by(EvidenceDocument.due_on, EvidenceDocument.id)
    return db.session.scalars(nearest.limit(MOST)).all()


def documents_outside(own: IndicatorSet, *, actor: Actor) -> Sequence[EvidenceDocument]:
    """Return the documents whose number no indicator of a set has."""
    codes = [each.code for each in own.indicators]
    query = EvidenceDocument.visible_to(actor).where(EvidenceDocument.code.not_in(codes))
    ordered = query.order_by(EvidenceDocument.code, EvidenceDocument.id)
    return db.session.scalars(ordered.limit(MOST)).all()


def documented_codes(today: date) -> frozenset[str]:
    """Return the codes of indicators that a document shows today: experts get no mere links."""
    holds = select(EvidenceDocument.code).where(
        EvidenceDocument.due_on >= today, EvidenceDocument.file_id.is_not(None)
    )
    return frozenset(db.session.scalars(holds.distinct()))


def document(id: UUID, *, actor: Actor) -> EvidenceDocument:
    """Return a document that somebody may see. Raises Missing otherwise."""
    query = EvidenceDocument.visible_to(actor).where(EvidenceDocument.id == id)
    return require_found(db.session.scalar(query.options(joinedload(EvidenceDocument.file))))


def cluster(*, actor: Actor) -> Cluster:
    """Return the cluster, whose founding day the office keeps."""
    return db.session.scalars(select(Cluster)).one()


def team() -> Sequence[OfficePost]:
    """Return all posts of the office, those that are filled first, with their training."""
    query = select(OfficePost).options(
        joinedload(OfficePost.person), selectinload(OfficePost.trainings)
    )
    present_first = query.order_by(
        OfficePost.to_on.desc().nulls_first(), OfficePost.from_on, OfficePost.id
    )
    return db.session.scalars(present_first.limit(MOST)).all()


def post(id: UUID, *, actor: Actor) -> OfficePost:
    """Return a post of the office. Raises Missing otherwise."""
    query = select(OfficePost).options(joinedload(OfficePost.person))
    return require_found(db.session.scalar(query.where(OfficePost.id == id)))


def training(id: UUID, *, actor: Actor) -> OfficeTraining:
    """Return training that somebody of the office had. Raises Missing otherwise."""
    query = select(OfficeTraining).options(joinedload(OfficeTraining.post))
    return require_found(db.session.scalar(query.where(OfficeTraining.id == id)))


def colleagues(*, now: datetime, former: bool = False) -> Sequence[Row[UUID, str, str]]:
    """Return everybody who works for the cluster, by name; who did before too, if `former`."""
    theirs: ColumnElement[bool] = Person.id.in_(select_staff(now=now))
    if former:
        survivor_id = func.coalesce(Person.merged_into_id, Person.id)  # a merge moves no staff role
        granted = select(survivor_id).join(StaffGrant, StaffGrant.person_id == Person.id)
        theirs = or_(Person.id.in_(granted), Person.id.in_(select(OfficePost.person_id)))
    query = select(Person.id, Person.name, Person.email)
    query = query.where(theirs, Person.pseudonymised_at.is_(None))
    return db.session.execute(query.order_by(Person.name_key, Person.id).limit(MOST)).all()


def select_staff(*, now: datetime) -> Select[UUID]:
    """Select who has a role in the staff and can sign in."""
    granted = select_staff_ids(now=now)
    return select(Person.id).where(Person.id.in_(granted), Person.state == PersonState.ACTIVE)
