"""Consultations in a merge: nobody is left who could send a second answer, or none."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, and_, delete, or_, select

from portal.extensions import db
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationResponse,
    Organisation,
    Person,
)
from portal.models.members.merges import Mergeable, have_own_numbers
from portal.platform.cluster import today

Response = ConsultationResponse


def select_asked(of: Mergeable, *, now: datetime) -> Select[UUID]:
    """Select the consultations that ask somebody, and whose last day is not over."""
    whose = Response.person_id if isinstance(of, Person) else Response.organisation_id
    not_over = select(Consultation.id).where(Consultation.closes_on >= today(now=now))
    return select(Response.consultation_id).where(
        whose == of.id, Response.consultation_id.in_(not_over)
    )


def select_answered(of: Mergeable, *, now: datetime) -> Select[UUID]:
    """Select those of them to which an answer was sent."""
    return select_asked(of, now=now).where(Response.sent_at.is_not(None))


def select_lapsing(survivor: Mergeable, duplicate: Mergeable, *, now: datetime) -> Select[UUID]:
    """Select the unsent responses that a merge removes.

    Those of the one that goes, and of the other where that one has answered. A company that takes
    over another keeps its own voice, and gets the other's where it has none.
    """
    answered = Response.consultation_id.in_(select_answered(duplicate, now=now))
    if isinstance(survivor, Organisation) and isinstance(duplicate, Organisation):
        is_consulted = Response.consultation_id.in_(select_asked(survivor, now=now))
        lapses = and_(Response.organisation_id == duplicate.id, is_consulted)
        if not have_own_numbers(survivor, duplicate):
            lapses |= and_(Response.organisation_id == survivor.id, answered)
    else:
        is_consulted = Response.consultation_id.in_(select_asked(duplicate, now=now))
        lapses = or_(
            and_(Response.person_id == duplicate.id, is_consulted),
            and_(Response.person_id == survivor.id, answered),
        )
    return select(Response.id).where(lapses, Response.sent_at.is_(None))


def drop_unsent(survivor: Mergeable, duplicate: Mergeable, *, now: datetime) -> None:
    """Remove the responses that nobody can send after a merge, or that were second."""
    ids = db.session.scalars(select_lapsing(survivor, duplicate, now=now).with_for_update()).all()
    db.session.execute(delete(ConsultationAnswer).where(ConsultationAnswer.response_id.in_(ids)))
    db.session.execute(delete(Response).where(Response.id.in_(ids)))
