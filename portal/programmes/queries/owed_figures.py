"""Figures that wait for somebody: whom to remind or call, and what stands on a desk."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Subquery, case, exists, func, select

from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AnySelect,
    Application,
    Call,
    Cohort,
    FigureRequest,
    FigureRequestState,
    Organisation,
    Participation,
    Reminder,
    StaffRole,
)
from portal.models.base import is_one_of
from portal.platform import cluster
from portal.platform.auth.roles import select_insiders
from portal.programmes.queries.figure_requests import AT_ONCE, CALL, RULES, UNANSWERED, is_replaced
from portal.programmes.queries.portfolio_scope import is_forgotten
from portal.programmes.queries.programmes import is_up_to, select_cohorts_in_charge
from portal.programmes.rules import figure_times as times


def is_owed() -> ColumnElement[bool]:
    """Return the condition that a request waits for its company.

    A later request replaces an open one, but no question of staff: until that is answered, the
    figures that it is about do not count.
    """
    is_asked_back = FigureRequest.state == FigureRequestState.RETURNED
    return is_one_of(FigureRequest.state, UNANSWERED) & (is_asked_back | ~is_replaced())


def requests_to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return the requests whose last day is near or past and that nobody was reminded of."""
    today = cluster.today(now=now)
    over = FigureRequest.due_on <= today
    rule = case(
        *(
            ((FigureRequest.state == state) & (over if late else ~over), name)
            for (state, late), name in RULES.items()
        )
    )
    is_reminded = exists().where(Reminder.subject_id == FigureRequest.id, Reminder.rule == rule)
    statement = select(FigureRequest.id).where(
        is_owed(),
        FigureRequest.due_on <= today + times.REMINDED_BEFORE,
        FigureRequest.due_on > today - times.SILENT_AFTER,
        ~is_reminded,
    )
    in_order = statement.order_by(FigureRequest.due_on, FigureRequest.id).limit(AT_ONCE)
    return db.session.scalars(in_order).all()


def requests_to_call(*, now: datetime) -> Sequence[UUID]:
    """Return the requests that nobody answers of companies that have left their cohort.

    Those that take part stand on the desk of whoever runs it. Requests that are more than nine
    weeks overdue are left out.
    """
    silent_since = cluster.today(now=now) - times.SILENT_AFTER
    is_reminded = exists().where(Reminder.subject_id == FigureRequest.id, Reminder.rule == CALL)
    statement = (
        select(FigureRequest.id)
        .join(FigureRequest.participation)
        .where(
            is_owed(),
            Participation.left_on.is_not(None),
            FigureRequest.due_on.between(silent_since - 8 * times.SILENT_AFTER, silent_since),
            ~is_reminded,
        )
    )
    in_order = statement.order_by(FigureRequest.due_on, FigureRequest.id).limit(AT_ONCE)
    return db.session.scalars(in_order).all()


def select_answers_on_desk(actor: Actor, *, now: datetime) -> Subquery:
    """Select the unread answers for this person's desk, of participants and of applicants."""
    unread = select(FigureRequest.organisation_id, FigureRequest.answered_at).where(
        is_one_of(FigureRequest.state, [FigureRequestState.ANSWERED]),
        actor.is_outside(FigureRequest.organisation_id),
    )
    of_participants = (
        unread.add_columns(Participation.cohort_id)
        .join(FigureRequest.participation)
        .where(is_up_to(actor, now=now))
    )
    is_in_charge = Call.cohort_id.in_(select_cohorts_in_charge(actor, now=now))
    is_managers_company = (
        select_insiders(Affiliation.id, now=now)
        .join(Cohort, Cohort.manager_id == Affiliation.person_id)
        .where(Cohort.id == Call.cohort_id, Organisation.id == FigureRequest.organisation_id)
        .exists()
    )
    of_applicants = (
        unread.add_columns(Call.cohort_id)
        .join(FigureRequest.application)
        .join(Application.call)
        .where(FigureRequest.participation_id.is_(None))  # lets the index of unread ones serve
        .where(is_in_charge | is_managers_company, ~is_forgotten())
    )
    return of_participants.union_all(of_applicants).subquery()


def select_unread_figures(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the cohorts of this person with answers that nobody has accepted or asked about."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    answers = select_answers_on_desk(actor, now=now)
    since = func.min(answers.c.answered_at)
    return (
        select(
            Cohort.id, Cohort.name_en, Cohort.name_nb, since.label("since"),
            func.count().label("number"),
            func.min(Organisation.display_name).label("display_name"),
        )
        .join_from(answers, Cohort, Cohort.id == answers.c.cohort_id)
        .join(Organisation, Organisation.id == answers.c.organisation_id)
        .group_by(Cohort.id, Cohort.name_en, Cohort.name_nb)
        .order_by(since, Cohort.id)
        .limit(5)
    )  # fmt: skip


def select_own_requests(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select what this person's companies are asked for now, the newest first."""
    if not actor.organisation_ids:
        return None
    statement = (
        select(
            FigureRequest.id, FigureRequest.as_of, FigureRequest.due_on, FigureRequest.moment,
            FigureRequest.application_id, Organisation.display_name,
        )
        .join(FigureRequest.organisation)
        .where(FigureRequest.organisation_id.in_(actor.organisation_ids))
        .where(is_owed())
    )  # fmt: skip
    return statement.order_by(FigureRequest.as_of.desc(), FigureRequest.id).limit(5)
