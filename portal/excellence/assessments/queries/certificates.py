"""The certificate that the public sees."""

from datetime import date
from uuid import UUID

from sqlalchemy import ColumnElement, or_, select
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.models import Actor, Assessment, AssessmentState


def in_force(today: date) -> ColumnElement[bool]:
    """Return the condition for an assessment whose certificate holds, its last day included."""
    holds = (Assessment.certificate_from <= today) & (Assessment.certificate_to >= today)
    return holds & (Assessment.state == AssessmentState.PASSED)


def displayed_assessment(today: date, *, on_home: bool) -> Assessment | None:
    """Return whose certificate stands on the public home, or on the page about the cluster."""
    where = Assessment.on_home if on_home else Assessment.on_about
    query = select(Assessment).where(in_force(today), where.is_(True))
    whole = query.options(joinedload(Assessment.certificate))
    newest = (
        Assessment.certificate_to.desc(),
        Assessment.certificate_from.desc(),
        Assessment.id.desc(),
    )
    return db.session.scalar(whole.order_by(*newest).limit(1))


def may_see(id: UUID, *, actor: Actor | None, today: date) -> bool:
    """Tell whether a visitor sees the file of a certificate: everybody if it is shown."""
    public = in_force(today) & or_(Assessment.on_home.is_(True), Assessment.on_about.is_(True))
    office = actor is not None and bool(actor.staff)
    query = select(Assessment.id).where(Assessment.id == id, *([] if office else [public]))
    return db.session.scalar(query) is not None
