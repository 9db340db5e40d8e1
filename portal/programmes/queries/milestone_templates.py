"""Milestones that a programme gives to whole cohorts."""

from collections.abc import Collection, Sequence
from datetime import date, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Cohort,
    Milestone,
    MilestoneState,
    MilestoneTemplate,
    Participation,
    Programme,
)
from portal.programmes.rules.cohorts import EDITABLE


def template(id: UUID, *, actor: Actor) -> MilestoneTemplate:
    """Return a template of a programme that this person may see. Raises Missing otherwise."""
    seen = Programme.visible_to(actor).with_only_columns(Programme.id)
    statement = select(MilestoneTemplate).where(
        MilestoneTemplate.id == id, MilestoneTemplate.programme_id.in_(seen)
    )
    return require_found(db.session.scalar(statement))


def templates(programme_id: UUID) -> Sequence[MilestoneTemplate]:
    """Return the templates of a programme in order of their days."""
    statement = select(MilestoneTemplate).where(MilestoneTemplate.programme_id == programme_id)
    in_order = statement.order_by(MilestoneTemplate.days_after, MilestoneTemplate.id)
    return db.session.scalars(in_order.limit(100)).all()


def day_of(template: MilestoneTemplate, cohort: Cohort) -> date:
    """Return on which day a milestone is due in a cohort."""
    return cohort.starts_on + timedelta(days=template.days_after)


def is_from(template: MilestoneTemplate) -> ColumnElement[bool]:
    """Return the condition for a milestone that was given from a template, or has its title."""
    return (Milestone.template_id == template.id) | (Milestone.title == template.title)


def with_milestone(
    template: MilestoneTemplate, companies: Collection[Participation]
) -> Collection[UUID]:
    """Return which companies have the milestone of a template, unless it was dropped."""
    statement = select(Milestone.participation_id).where(
        Milestone.participation_id.in_([each.id for each in companies]),
        is_from(template),
        Milestone.state != MilestoneState.DROPPED,
    )
    return set(db.session.scalars(statement))


def lock_open_milestones(
    template: MilestoneTemplate, cohort: Cohort, *, due_on: date
) -> Sequence[Milestone]:
    """Return what a cohort's companies got from a template for a day, and have not handed in."""
    places = select(Participation.id).where(Participation.cohort_id == cohort.id)
    statement = select(Milestone).where(
        Milestone.participation_id.in_(places),
        is_from(template),
        Milestone.due_on == due_on,
        Milestone.state.in_(EDITABLE),
    )
    return db.session.scalars(statement.order_by(Milestone.id).with_for_update()).all()
