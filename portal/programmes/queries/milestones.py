"""What is looked up of milestones: one of them, those that wait, those whose day is past."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, and_, exists, or_, select, union_all
from sqlalchemy.orm import joinedload
from sqlalchemy.orm.interfaces import ORMOption

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    AuditEvent,
    Cohort,
    Milestone,
    MilestoneState,
    Organisation,
    Participation,
    Reminder,
    StaffRole,
)
from portal.platform import cluster
from portal.programmes.audit_actions import CohortAction
from portal.programmes.rules.cohorts import (
    AT_WORK,
    EDITABLE,
    MILESTONE_NEAR,
    MISSED_AFTER,
    PRESENT,
)

#: How many milestones one run of a job deals with; the next goes on.
AT_ONCE = 500
NEAR = "milestone-near"


def milestone(id: UUID, *, actor: Actor) -> Milestone:
    """Return a milestone with its company and cohort. Raises Missing otherwise."""
    statement = Milestone.visible_to(actor).where(Milestone.id == id)
    return require_found(db.session.scalar(statement.options(*with_company_and_cohort())))


def any_milestone(id: UUID) -> Milestone:
    """Return a milestone without a permission check, for jobs."""
    return require_found(
        db.session.scalar(
            select(Milestone).where(Milestone.id == id).options(*with_company_and_cohort())
        )
    )


def open_milestone(participation: Participation, **words: object) -> Milestone | None:
    """Return an open milestone of the company with exactly these values, if any."""
    theirs = select(Milestone).filter_by(participation_id=participation.id, **words)
    return db.session.scalar(theirs.where(Milestone.state.in_(EDITABLE)).limit(1))


def planned_together(milestone: Milestone) -> Sequence[Milestone]:
    """Return the cohort's untouched milestones that were created at the same moment."""
    was_touched = exists().where(  # not by its version, which a new first day raises, too
        AuditEvent.subject_type == Milestone.__tablename__,
        AuditEvent.subject_id == Milestone.id,
        AuditEvent.action.not_in((CohortAction.MILESTONE_PLANNED, CohortAction.MILESTONE_REMINDED)),
    )
    statement = (
        select(Milestone)
        .join(Milestone.participation)
        .where(
            Participation.cohort_id == milestone.participation.cohort_id,
            Participation.state.in_(PRESENT),
            Milestone.created_at == milestone.created_at,
            Milestone.state == MilestoneState.PLANNED,
            ~was_touched,
            Milestone.id != milestone.id,
        )
    )
    return db.session.scalars(statement.order_by(Milestone.id)).all()


def with_company_and_cohort() -> Sequence[ORMOption]:
    """Return how a milestone is loaded with its company, cohort and owner."""
    company = joinedload(Milestone.participation)
    cohort = company.joinedload(Participation.cohort)
    return (
        cohort.joinedload(Cohort.programme),
        cohort.joinedload(Cohort.manager),
        company.joinedload(Participation.organisation),
        company.joinedload(Participation.responsible),
        joinedload(Milestone.owner),
    )


@dataclass(frozen=True)
class MilestoneMove:
    """A milestone and the move that somebody asks for."""

    milestone: Milestone
    move: str

    @property
    def participation(self) -> Participation:
        """Whose milestone it is."""
        return self.milestone.participation


def milestone_to_move(id: UUID, move: str, *, actor: Actor) -> MilestoneMove:
    """Return a milestone with the move that its address names. Raises Missing otherwise."""
    return MilestoneMove(milestone(id, actor=actor), move)


def milestones_to_miss(*among: ColumnElement[bool], now: datetime) -> Sequence[UUID]:
    """Return the milestones whose day and the week after it are past."""
    past = cluster.today(now=now) - MISSED_AFTER
    # One that comes back after its cohort's last day keeps its day, and has its week all the same.
    just_back = exists().where(
        AuditEvent.subject_type == Milestone.__tablename__,
        AuditEvent.subject_id == Milestone.id,
        AuditEvent.action.in_(
            (CohortAction.MILESTONE_REOPENED.value, CohortAction.MILESTONE_RETURNED.value)
        ),
        AuditEvent.at > now - MISSED_AFTER,
    )
    statement = (
        select(Milestone.id)
        .join(Milestone.participation)
        .where(Milestone.state.in_(EDITABLE), Milestone.due_on < past, ~just_back, *among)
        .where(Participation.state.in_(AT_WORK))
    )
    return db.session.scalars(
        statement.order_by(Milestone.due_on, Milestone.id).limit(AT_ONCE)
    ).all()


def milestones_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the milestones whose day is near and that nobody was reminded of, for jobs."""
    today = cluster.today(now=now)
    sent = select(Reminder.id).where(Reminder.subject_id == Milestone.id, Reminder.rule == NEAR)
    statement = (
        select(Milestone.id)
        .join(Milestone.participation)
        .where(Milestone.state.in_(EDITABLE), Milestone.due_on >= today)
        .where(Milestone.due_on <= today + MILESTONE_NEAR, ~sent.exists())
        .where(Participation.state.in_(AT_WORK))
    )
    return db.session.scalars(
        statement.order_by(Milestone.due_on, Milestone.id).limit(AT_ONCE)
    ).all()


def select_milestones_on_desk(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the milestones that wait for this person.

    Those to be read wait for staff; those whose day comes, and behind them those that were missed,
    wait for the company.
    """
    mine = Participation.organisation_id.in_(actor.organisation_ids)
    due = Milestone.due_on <= cluster.today(now=now) + MILESTONE_NEAR * 4
    missed = Milestone.state == MilestoneState.MISSED
    near = and_(Milestone.state.in_(EDITABLE), due, Participation.state.in_(AT_WORK))
    parts = []
    if actor.organisation_ids:
        parts.append(select_waiting(mine, Participation.state.in_(PRESENT), or_(missed, near)))
    if actor.works_on(StaffRole.PROGRAMMES):
        to_read = Milestone.state == MilestoneState.SUBMITTED
        parts.append(select_waiting(actor.is_outside(Participation.organisation_id), to_read))
    if not parts:
        return None
    waiting = union_all(*parts).subquery()
    was_missed = waiting.c.milestone_state == MilestoneState.MISSED
    return select(waiting).order_by(was_missed, waiting.c.due_on, waiting.c.id).limit(15)


def select_waiting(*conditions: ColumnElement[bool]) -> AnySelect:
    """Select milestones as desks show them."""
    return (
        select(
            Milestone.id, Milestone.title, Milestone.state.label("milestone_state"),
            Milestone.due_on, Milestone.submitted_at, Organisation.display_name,
        )
        .join(Milestone.participation)
        .join(Participation.organisation)
        .where(*conditions)
    )  # fmt: skip
