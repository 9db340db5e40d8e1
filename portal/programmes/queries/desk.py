"""Queries for the desk: calls with tasks, ending offers and running cohorts."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from sqlalchemy import ScalarSelect, Select, and_, case, exists, func, or_, select

from portal.extensions import db
from portal.models import (
    PENDING_DECISIONS,
    Actor,
    AnySelect,
    Application,
    ApplicationDecision,
    ApplicationState,
    Call,
    CallStage,
    CallState,
    Cohort,
    CohortState,
    ConflictOfInterest,
    ConflictState,
    DecisionState,
    Milestone,
    MilestoneState,
    Offer,
    OfferState,
    Organisation,
    Participation,
    ParticipationState,
    Person,
    ResultRow,
    Review,
    Reviewer,
    StaffRole,
    StartRequirement,
)
from portal.models.programmes.conflicts import select_conflicted_applications
from portal.platform import cluster
from portal.platform.paging import select_count
from portal.programmes.queries.offers import select_promised_places
from portal.programmes.queries.programmes import select_places_of_managers, select_programme_team
from portal.programmes.queries.reviews import is_owed

#: Beyond this many we only say that there are many.
MANY = 99
#: How many participations a company's desk shows, and how many cohorts a manager's.
MOST_PLACES, MOST_COHORTS = 4, 6
#: An application in one of these states can wait for the team.
WITH_THE_TEAM = (
    ApplicationState.SUBMITTED,
    ApplicationState.IN_REVIEW,
    ApplicationState.WAITLISTED,
)


def calls_with_tasks(actor: Actor) -> Sequence[ResultRow]:
    """Return the calls with applications that wait for the team: one statement.

    Of each: how many are not checked yet, not decided, prepared by others, approved; how many
    places are free that no approved offer needs, and how many wait for one.
    """
    by_others = and_(
        ApplicationDecision.state == DecisionState.DRAFT,
        ApplicationDecision.prepared_by_id != actor.id,
    )
    approved = ApplicationDecision.state == DecisionState.APPROVED
    undecided = applications_in(ApplicationState.IN_REVIEW, actor=actor).where(
        ~select(ApplicationDecision.id)
        .where(ApplicationDecision.application_id == Application.id)
        .where(ApplicationDecision.state.in_(PENDING_DECISIONS))
        .exists()
    )
    promised = select_promised_places().scalar_subquery()
    statement = (
        Call.visible_to(actor)
        .join(Call.cohort)
        .where(Call.state.in_([CallState.PUBLISHED, CallState.DECIDED, CallState.ARCHIVED]))
        .where(exists().where(Application.call_id == Call.id, Application.state.in_(WITH_THE_TEAM)))
        .with_only_columns(
            Call.id, Call.title_en, Call.title_nb, Call.closes_at, Call.decision_on, Call.zone,
            Call.cohort_id, Cohort.state.label("cohort_state"),
            Cohort.ends_on, first_promised_day().label("promised_on"),
            (Cohort.capacity - Cohort.held - promised).label("free"),
            count_of(applications_in(ApplicationState.SUBMITTED, actor=actor)).label("received"),
            count_of(undecided).label("undecided"),
            count_of(pending_decisions(actor).where(by_others)).label("to_approve"),
            count_of(pending_decisions(actor).where(approved)).label("approved"),
            count_of(applications_in(ApplicationState.WAITLISTED, actor=actor)).label("waiting"),
        )
        .order_by(Call.closes_at.desc(), Call.id)
        .limit(20)
    )  # fmt: skip
    return db.session.execute(statement).all()


def first_promised_day() -> ScalarSelect[date]:
    """Return the first day that was promised to somebody who waits in a stage."""
    is_waited_for = exists().where(
        Application.call_id == CallStage.call_id,
        Application.state == ApplicationState.IN_REVIEW,
        Application.stage_id == CallStage.id,
    )
    days = select(func.min(func.coalesce(CallStage.answer_on, Call.decision_on))).where(
        CallStage.call_id == Call.id, is_waited_for
    )
    return days.correlate(Call).scalar_subquery()


def applications_in(state: ApplicationState, *, actor: Actor) -> Select[UUID]:
    """Select a call's applications in a state, as far as somebody may judge them."""
    return select(Application.id).where(
        Application.call_id == Call.id,
        Application.state == state,
        actor.is_outside(Application.organisation_id),
        Application.id.not_in(select_conflicted_applications(actor)),
    )


def pending_decisions(actor: Actor) -> Select[UUID]:
    """Select a call's pending decisions about applications that are being assessed.

    From the few decisions that are being prepared to their applications, and not from the many
    applications of a call.
    """
    assessed = applications_in(ApplicationState.IN_REVIEW, actor=actor).where(
        Application.id == ApplicationDecision.application_id
    )
    return select(ApplicationDecision.id).where(
        ApplicationDecision.state.in_(PENDING_DECISIONS),
        assessed.correlate(Call, ApplicationDecision).exists(),
    )


def count_of(statement: Select[UUID]) -> ScalarSelect[int]:
    """Return a subquery that counts the rows for a call, up to `MANY` + 1."""
    return select_count(statement.correlate(Call), up_to=MANY + 1).scalar_subquery()


def select_ending_offers(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the offers that end next, for those who made them."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    return (
        Application.visible_to(actor)
        .join(Offer, Offer.application_id == Application.id)
        .join(Call, Call.id == Application.call_id)
        .where(Offer.state == OfferState.OPEN, actor.is_outside(Application.organisation_id))
        .where(Offer.expires_at > now, Offer.expires_at < now + timedelta(days=14))
        .with_only_columns(
            Application.id, Offer.expires_at, Application.applicant_name,
            Call.title_en, Call.title_nb, Call.zone,
        )
        .order_by(Offer.expires_at, Offer.id)
        .limit(5)
    )  # fmt: skip


def select_cohorts_to_move(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the cohorts of this person that have companies and should have begun, or ended.

    One that its manager may not complete, for belonging to a company in it, is the whole team's.
    """
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    today = cluster.today(now=now)
    has_ended = and_(Cohort.state == CohortState.RUNNING, Cohort.ends_on < today)
    has_begun = and_(Cohort.state == CohortState.PLANNED, Cohort.starts_on <= today)
    with_own_company = (
        select_places_of_managers(now=now)
        .with_only_columns(Participation.cohort_id)
        .where(Participation.left_on.is_(None))
    )
    theirs = or_(Cohort.manager_id == actor.id, has_ended & Cohort.id.in_(with_own_company))
    return (
        Cohort.visible_to(actor)
        .where(theirs, Cohort.held > 0, or_(has_begun, has_ended))
        .with_only_columns(
            Cohort.id, Cohort.name_en, Cohort.name_nb, has_ended.label("has_ended"),
            case((has_ended, Cohort.ends_on), else_=Cohort.starts_on).label("passed_on"),
        )
        .order_by(Cohort.starts_on, Cohort.id)
        .limit(5)
    )  # fmt: skip


def select_cohorts_of_nobody(actor: Actor, *, now: datetime) -> Select[UUID, str, str, str] | None:
    """Select the cohorts that go on and whose manager runs no programmes any more."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    team = select_programme_team(Person.id, now=now)
    return (
        Cohort.visible_to(actor)
        .join(Cohort.manager)
        .where(Cohort.state.in_((CohortState.PLANNED, CohortState.RUNNING)))
        .where(Cohort.manager_id.not_in(team))
        .with_only_columns(Cohort.id, Cohort.name_en, Cohort.name_nb, Person.name)
        .order_by(Cohort.starts_on, Cohort.id)
        .limit(5)
    )


def select_calls_of_nobody(actor: Actor, *, now: datetime) -> Select[UUID, str, str, str] | None:
    """Select the calls that go on and whose contact runs no programmes any more."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    return (
        Call.visible_to(actor)
        .join(Call.contact)
        .where(Call.state == CallState.PUBLISHED)
        .where(Call.contact_id.not_in(select_programme_team(Person.id, now=now)))
        .with_only_columns(Call.id, Call.title_en, Call.title_nb, Person.name)
        .order_by(Call.closes_at, Call.id)
        .limit(5)
    )


def running_cohorts(
    actor: Actor, *, since: datetime
) -> Sequence[tuple[ResultRow, Sequence[datetime]]]:
    """Return the running cohorts that this person runs, else the newest: one statement.

    Behind each stands when its milestones were achieved, from a moment on.
    """
    running = select_running_cohorts(actor).subquery()
    achieved = and_(Milestone.participation_id == Participation.id, Milestone.assessed_at >= since)
    with_milestones = (
        select(running, Milestone.assessed_at)
        .outerjoin(Participation, Participation.cohort_id == running.c.id)
        .outerjoin(Milestone, achieved)
        .order_by(running.c.is_of_others, running.c.starts_on.desc(), running.c.id)
        .limit(2000 * MOST_COHORTS)
    )
    by_cohort: dict[UUID, list[ResultRow]] = defaultdict(list)
    for row in db.session.execute(with_milestones):
        by_cohort[row.id].append(row)
    cohorts = [
        (rows[0], [row.assessed_at for row in rows if row.assessed_at])
        for rows in by_cohort.values()
    ]
    return [each for each in cohorts if not each[0].is_of_others] or cohorts[:1]


def select_running_cohorts(actor: Actor) -> AnySelect:
    """Select running cohorts with how full they are, first those that this person runs."""
    open_offers = select(func.count()).where(
        Offer.cohort_id == Cohort.id, Offer.state == OfferState.OPEN
    )
    is_of_others = Cohort.manager_id != actor.id
    return (
        Cohort.visible_to(actor)
        .where(Cohort.state == CohortState.RUNNING)
        .with_only_columns(
            Cohort.id, Cohort.name_en, Cohort.name_nb, Cohort.capacity, Cohort.held,
            Cohort.starts_on, is_of_others.label("is_of_others"),
            open_offers.correlate(Cohort).scalar_subquery().label("open_offers"),
        )
        .order_by(is_of_others, Cohort.starts_on.desc(), Cohort.id)
        .limit(MOST_COHORTS)
    )  # fmt: skip


def own_participations(actor: Actor) -> Sequence[ResultRow]:
    """Return how far one's own companies are in running cohorts, that for which they act first.

    `to_settle` says that one has not begun, and that its programme asks for something first.
    """
    is_new = Participation.state == ParticipationState.ONBOARDING
    acting_id = actor.acting.organisation_id if actor.acting else None
    has_requirements = exists().where(StartRequirement.programme_id == Cohort.programme_id)
    milestones = select(func.count()).where(Milestone.participation_id == Participation.id)
    total = milestones.where(Milestone.state != MilestoneState.DROPPED)
    done = milestones.where(Milestone.state == MilestoneState.ACHIEVED)
    statement = (
        Participation.visible_to(actor)
        .where(Participation.organisation_id.in_(actor.organisation_ids))
        .join(Participation.cohort)
        .join(Participation.organisation)
        .where(Participation.left_on.is_(None))
        .where(or_(Cohort.state == CohortState.RUNNING, Cohort.state == CohortState.PLANNED))
        .with_only_columns(
            Participation.id, Cohort.id.label("cohort_id"), Cohort.name_en, Cohort.name_nb,
            total.correlate(Participation).scalar_subquery().label("total"),
            done.correlate(Participation).scalar_subquery().label("done"),
            Organisation.display_name,
            (is_new & has_requirements).label("to_settle"),
        )
        .order_by(Participation.organisation_id != acting_id, Cohort.starts_on.desc())
        .limit(MOST_PLACES)
    )  # fmt: skip
    return db.session.execute(statement).all()


def select_ties_to_judge(actor: Actor, *, now: datetime) -> AnySelect | None:
    """Select the stages in which reviews wait until the team has judged their reviewers' ties."""
    if not actor.works_on(StaffRole.PROGRAMMES):
        return None
    running = select(CallStage.id).join(CallStage.call).where(Call.state == CallState.PUBLISHED)
    return (
        ConflictOfInterest.visible_to(actor)
        .join(ConflictOfInterest.application)
        .join(Review, Review.application_id == Application.id)
        .join(Review.reviewer)
        .join(Review.stage)
        .join(Application.call)
        .where(Review.stage_id.in_(running.correlate(None)), is_owed())
        .where(ConflictOfInterest.state == ConflictState.OPEN)
        .where(Reviewer.person_id == ConflictOfInterest.person_id, Reviewer.person_id != actor.id)
        .where(actor.is_outside(Application.organisation_id))
        .with_only_columns(
            CallStage.id, CallStage.reviews_due_at, Call.title_en, Call.title_nb,
            func.count().label("ties"),
        )
        .group_by(CallStage.id, Call.id)
        .order_by(CallStage.id)
        .limit(5)
    )  # fmt: skip
