"""Queries for interview times."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import Actor, Application, ApplicationState, Call, CallStage, InterviewTime

#: So many times fit on a page; no stage has more talks.
MOST = 500


def times(stage: CallStage, *, actor: Actor) -> Sequence[InterviewTime]:
    """Return the times of a stage in order, with who has taken them."""
    statement = InterviewTime.visible_to(actor).where(InterviewTime.stage_id == stage.id)
    whole = statement.options(joinedload(InterviewTime.application))
    return db.session.scalars(whole.order_by(InterviewTime.starts_at).limit(MOST)).all()


def time(id: UUID, *, actor: Actor) -> InterviewTime:
    """Return one time with its stage. Raises Missing otherwise."""
    statement = InterviewTime.visible_to(actor).where(InterviewTime.id == id)
    stage = joinedload(InterviewTime.stage).joinedload(CallStage.call).joinedload(Call.contact)
    return require_found(db.session.scalar(statement.options(stage)))


def free_times(application: Application, *, now: datetime) -> Sequence[InterviewTime]:
    """Return the times that an applicant can still take."""
    statement = select(InterviewTime).where(
        InterviewTime.stage_id == application.stage_id,
        InterviewTime.application_id.is_(None),
        InterviewTime.starts_at > now,
    )
    return db.session.scalars(statement.order_by(InterviewTime.starts_at).limit(MOST)).all()


def waiting_applications(stage: CallStage, *, now: datetime) -> Sequence[Application]:
    """Return the applications in a stage that have no time, and find none free."""
    of_stage = select(InterviewTime.id).where(InterviewTime.stage_id == stage.id)
    statement = select(Application).where(
        Application.stage_id == stage.id,
        Application.state == ApplicationState.IN_REVIEW,
        ~of_stage.where(InterviewTime.application_id == Application.id).exists(),
        ~of_stage.where(
            InterviewTime.application_id.is_(None), InterviewTime.starts_at > now
        ).exists(),
    )
    return db.session.scalars(statement.order_by(Application.id)).all()


def has_time_to_choose(*, now: datetime) -> ColumnElement[bool]:
    """Return what is true of an application that has no time for its talk while one is free."""
    of_stage = select(InterviewTime.id).where(InterviewTime.stage_id == Application.stage_id)
    taken = of_stage.where(InterviewTime.application_id == Application.id)
    free = of_stage.where(InterviewTime.application_id.is_(None), InterviewTime.starts_at > now)
    return (Application.state == ApplicationState.IN_REVIEW) & ~taken.exists() & free.exists()


def taken_time(application: Application) -> InterviewTime | None:
    """Return the time that an applicant took in the stage that it has reached."""
    statement = select(InterviewTime).where(
        InterviewTime.application_id == application.id,
        InterviewTime.stage_id == application.stage_id,
    )
    return db.session.scalar(statement)


def lock_time(id: UUID, *, stage_id: UUID | None) -> InterviewTime:
    """Return a time of a stage, locked and read afresh. Raises Missing otherwise."""
    statement = select(InterviewTime).where(
        InterviewTime.id == id, InterviewTime.stage_id == stage_id
    )
    fresh = statement.with_for_update().execution_options(populate_existing=True)
    return require_found(db.session.scalar(fresh))
