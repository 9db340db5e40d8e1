"""What is open in a cohort that is about to end, and what ended with one that comes back."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import TypeVar
from uuid import UUID

from sqlalchemy import Label, Select, and_, exists, or_, select

from portal.extensions import db
from portal.models import (
    LIVE_STATES,
    Actor,
    Application,
    ApplicationState,
    AuditEvent,
    Call,
    CallState,
    Cohort,
    CohortSession,
    FigureRequest,
    FigureRequestState,
    Mentoring,
    MentorSession,
    Milestone,
    MilestoneState,
    Offer,
    OfferState,
    Organisation,
    Participation,
    ResultRow,
    Row as Model,
    SessionState,
)
from portal.models.base import is_one_of
from portal.platform.auth.who import request_time
from portal.platform.cluster import today
from portal.platform.versions import short_hash
from portal.programmes.audit_actions import CohortAction, MentorAction, ProgrammeAction
from portal.programmes.queries import programmes
from portal.programmes.queries.calls import applicants_without_reader
from portal.programmes.queries.cohort_sessions import companies_without_reader, open_sessions
from portal.programmes.queries.cohorts import lock_cohort
from portal.programmes.queries.figure_requests import UNANSWERED
from portal.programmes.queries.owed_figures import is_owed
from portal.programmes.queries.report_sections import is_planned_anew, never_comes_due
from portal.programmes.rules.cohorts import EDITABLE, PRESENT, is_for_the_record

#: How a company's part in a cohort ends.
DEPARTURES = (
    CohortAction.LEFT, CohortAction.TERMINATED, CohortAction.GRADUATED, CohortAction.FINISHED,
)  # fmt: skip
T = TypeVar("T", bound=Model)
#: Applicants who were told that there is a place for them, or may be one.
PROMISED = (ApplicationState.OFFERED, ApplicationState.WAITLISTED)
UNDECIDED = (ApplicationState.DRAFT, ApplicationState.SUBMITTED, ApplicationState.IN_REVIEW)
#: Applications that end with their cohort. Those that were accepted led to a place in it.
ENDING = tuple(state for state in LIVE_STATES if state is not ApplicationState.ACCEPTED)
#: Calls that still have something to come.
GOING_ON = (CallState.DRAFT, CallState.PUBLISHED)


@dataclass(frozen=True)
class OpenParts:
    """What is open in a cohort: companies that take part, offers, who waits, and calls.

    Then the sessions to come, and those of which nobody has said who came.
    """

    companies: Sequence[ResultRow]
    promised: Sequence[ResultRow]
    calls: Sequence[ResultRow]
    sessions: Sequence[CohortSession]
    unticked: Sequence[CohortSession]

    @property
    def organisation_ids(self) -> Collection[UUID]:
        """Whose companies take part, have an offer or wait for one; the reader's, if it applies."""
        applying = {call.own_applicant_id for call in self.calls if call.own_applicant_id}
        return {row.organisation_id for row in (*self.companies, *self.promised)} | applying

    @property
    def has_applicants(self) -> bool:
        """Tell whether somebody waits for an answer, or for a place."""
        return bool(self.promised) or any(call.undecided for call in self.calls)

    def is_empty(self, *, now: datetime) -> bool:
        """Tell whether nothing is open; a call that has closed just ends with the cohort."""
        still_open = any(call.closes_at > now for call in self.calls)
        return not (self.companies or self.has_applicants or still_open)

    @property
    def fingerprint(self) -> str:
        """A short hash of the states of the companies, applications and calls."""
        parts = [*self.companies, *self.promised, *self.calls]
        states = sorted(f"{part.id}:{part.state.value}" for part in parts)
        return short_hash(*states)


@dataclass(frozen=True)
class CohortEnding:
    """A cohort, the move that would end it, and what is open until then."""

    cohort: Cohort
    move: str
    parts: OpenParts


def cohort_ending(id: UUID, move: str, *, actor: Actor) -> CohortEnding:
    """Return a cohort with what is open in it. Raises Missing when there is none."""
    cohort = programmes.cohort(id, actor=actor)
    return CohortEnding(cohort, move, open_parts(cohort, own_ids=actor.own_ids))


def open_parts(cohort: Cohort, *, own_ids: Collection[UUID] = ()) -> OpenParts:
    """Return what is open in a cohort: four statements. `own_ids` are the reader's companies."""
    now = request_time()
    sessions = open_sessions(cohort, now=now)
    return OpenParts(
        companies(cohort),
        promised_applications(cohort),
        open_calls(cohort, own_ids=own_ids),
        sessions=[session for session in sessions if session.starts_at > now],
        unticked=[session for session in sessions if session.starts_at <= now],
    )


def not_notified_of_end(cohort: Cohort, *, actor: Actor, now: datetime) -> Sequence[str]:
    """Name the companies and applicants whom no letter would reach if a cohort ended now."""
    if is_for_the_record(cohort):
        return ()
    calls = select(Call.id).where(Call.cohort_id == cohort.id)
    is_open = Application.call_id.in_(calls) & Application.state.in_(ENDING)
    applicants = applicants_without_reader(is_open, actor=actor, now=now)
    return list(dict.fromkeys([*companies_without_reader(cohort, now=now), *applicants]))


def companies(cohort: Cohort) -> Sequence[ResultRow]:
    """Return the companies that take part, and what is open with each.

    That is milestones to reach or to be read, figures that it owes or that nobody has read, and
    hours with mentors; and whether it achieved all its milestones, if it has any.
    """
    figures = exists().where(FigureRequest.participation_id == Participation.id)
    owes = figures.where(is_owed())
    answered = figures.where(FigureRequest.state == FigureRequestState.ANSWERED)
    booked = exists().where(
        MentorSession.participation_id == Participation.id,
        MentorSession.state == SessionState.BOOKED,
        MentorSession.starts_at > request_time(),
    )
    statement = (
        select(
            Participation.id, Participation.state, Participation.organisation_id,
            Participation.agreement_id, Participation.signed_at,
            Organisation.display_name, owes.label("owes_figures"), booked.label("has_booked"),
            answered.label("unread_figures"), *milestone_flags(),
        )
        .join(Participation.organisation)
        .where(Participation.cohort_id == cohort.id, Participation.state.in_(PRESENT))
        .order_by(Organisation.name_key, Participation.id)
    )  # fmt: skip
    return db.session.execute(statement).all()


def milestone_flags() -> Sequence[Label[bool]]:
    """Return how the milestones of a company stand.

    As in a funder's report, a dropped one whose day has come is not achieved, unless given again.
    """
    theirs = exists().where(Milestone.participation_id == Participation.id)
    is_achieved = Milestone.state == MilestoneState.ACHIEVED
    left_out = is_planned_anew() | never_comes_due(today(now=request_time()))
    falls_short = theirs.where(~is_achieved, ~left_out)
    return (
        theirs.where(Milestone.state.in_(EDITABLE)).label("unsettled"),
        theirs.where(Milestone.state == MilestoneState.SUBMITTED).label("unread"),
        theirs.where(Milestone.state == MilestoneState.MISSED).label("missed"),
        and_(theirs.where(is_achieved), ~falls_short).label("achieved_all"),
    )


def promised_applications(cohort: Cohort) -> Sequence[ResultRow]:
    """Return who has an open offer and who waits for one, the next first."""
    statement = (
        select(
            Application.id, Application.state, Application.organisation_id,
            Application.applicant_name, Application.waiting_rank,
        )
        .join(Application.call)
        .where(Call.cohort_id == cohort.id, Application.state.in_(PROMISED))
        .order_by(Application.waiting_rank.nulls_first(), Application.applicant_key, Application.id)
    )  # fmt: skip
    return db.session.execute(statement).all()


def open_calls(cohort: Cohort, *, own_ids: Collection[UUID] = ()) -> Sequence[ResultRow]:
    """Return the calls that are not over, and whether applications to each have no answer.

    A decided call has such an application again when its offer was taken back.
    """
    is_undecided = and_(Application.call_id == Call.id, Application.state.in_(UNDECIDED))
    undecided = exists().where(is_undecided)
    applicant_id = Application.organisation_id
    own = select(applicant_id).where(is_undecided, applicant_id.in_(own_ids)).limit(1)
    statement = (
        select(
            Call.id, Call.state, Call.title_en, Call.title_nb, Call.closes_at, Call.zone,
            undecided.label("undecided"), own.scalar_subquery().label("own_applicant_id"),
        )
        .where(Call.cohort_id == cohort.id, Call.state.in_(GOING_ON) | undecided)
        .order_by(Call.closes_at, Call.id)
    )  # fmt: skip
    return db.session.execute(statement).all()


@dataclass(frozen=True)
class LockedParts:
    """The rows of what ends with a cohort."""

    calls: Sequence[Call]
    applications: Sequence[Application]
    participations: Sequence[Participation]

    @property
    def organisation_ids(self) -> Collection[UUID]:
        """Whose applications and companies end."""
        applicants = {application.organisation_id for application in self.applications}
        return applicants | {company.organisation_id for company in self.participations}


def lock_parts(cohort: Cohort) -> LockedParts:
    """Lock all that ends with a cohort in the order in which others do, and the cohort last."""
    calls = select(Call).where(Call.cohort_id == cohort.id, Call.state.in_(GOING_ON))
    ours = select(Call.id).where(Call.cohort_id == cohort.id)
    applications = select(Application).where(
        Application.call_id.in_(ours), Application.state.in_(ENDING)
    )
    offers = select(Offer).where(Offer.cohort_id == cohort.id, Offer.state == OfferState.OPEN)
    participations = select(Participation).where(
        Participation.cohort_id == cohort.id, Participation.state.in_(PRESENT)
    )
    locked_calls, locked_applications = lock_rows(Call, calls), lock_rows(Application, applications)
    lock_rows(Offer, offers)
    locked = LockedParts(
        locked_calls, locked_applications, lock_rows(Participation, participations)
    )
    lock_cohort(cohort.id)
    return locked


def lock_places(cohort: Cohort) -> None:
    """Share the companies of a cohort, then lock their places: before the cohort and any aid."""
    places = select(Participation).where(Participation.cohort_id == cohort.id)
    ids = places.with_only_columns(Participation.organisation_id)
    companies = select(Organisation.id).where(Organisation.id.in_(ids)).order_by(Organisation.id)
    db.session.execute(companies.with_for_update(read=True, key_share=True))
    lock_rows(Participation, places)


def lock_rows(kind: type[T], statement: Select[T]) -> Sequence[T]:
    """Lock rows, always in order of id, and read afresh what they say."""
    fresh = statement.order_by(kind.id).with_for_update(of=kind)
    return db.session.scalars(fresh.execution_options(populate_existing=True)).all()


def mentorings_ended_with(cohort: Cohort, ending: AuditEvent) -> Sequence[Mentoring]:
    """Return which mentors followed companies until the cohort ended."""
    ended = select(AuditEvent.subject_id).where(
        AuditEvent.subject_type == Mentoring.__tablename__,
        AuditEvent.action == MentorAction.FINISHED.value,
        AuditEvent.at == ending.at,
        AuditEvent.actor_id == ending.actor_id,
    )
    statement = (
        select(Mentoring)
        .join(Mentoring.participation)
        .where(Participation.cohort_id == cohort.id, Participation.state.in_(PRESENT))
        .where(Mentoring.id.in_(ended), Mentoring.ended_on.is_not(None))
    )
    return db.session.scalars(statement.order_by(Mentoring.id)).all()


def lock_owed_figures(participation: Participation) -> Sequence[FigureRequest]:
    """Lock what a company was asked for and has not answered."""
    owed = select(FigureRequest).where(
        FigureRequest.participation_id == participation.id,
        is_one_of(FigureRequest.state, UNANSWERED),
    )
    return lock_rows(FigureRequest, owed)


def last_ending(cohort: Cohort) -> AuditEvent | None:
    """Return the line of the audit that says who ended a cohort, when, and what it was before."""
    statement = select(AuditEvent).where(
        AuditEvent.subject_type == Cohort.__tablename__,
        AuditEvent.subject_id == cohort.id,
        AuditEvent.action == ProgrammeAction.COHORT_MOVED.value,
        AuditEvent.after == cohort.state.value,
    )
    return db.session.scalar(statement.order_by(AuditEvent.seq.desc()).limit(1))


def last_departure(participation: Participation) -> AuditEvent | None:
    """Return the line of the audit that says how a company's part in its cohort ended, if so."""
    statement = select(AuditEvent).where(
        AuditEvent.subject_type == Participation.__tablename__,
        AuditEvent.subject_id == participation.id,
        AuditEvent.action.in_([action.value for action in DEPARTURES]),
        AuditEvent.after == participation.state.value,
    )
    return db.session.scalar(statement.order_by(AuditEvent.seq.desc()).limit(1))


def ended_with(cohort: Cohort, ending: AuditEvent | None) -> Sequence[AuditEvent]:
    """Return the audit events of all that ended together with a cohort and can come back.

    A place that stayed with a merged company cannot.
    """
    if ending is None:
        return []
    calls = select(Call.id).where(Call.cohort_id == cohort.id)
    participations = (
        select(Participation.id)
        .join(Participation.organisation)
        .where(Participation.cohort_id == cohort.id, Organisation.merged_into_id.is_(None))
    )
    subjects = (
        (Call, calls),
        (Application, select(Application.id).where(Application.call_id.in_(calls))),
        (Participation, participations),
        (Milestone, select(Milestone.id).where(Milestone.participation_id.in_(participations))),
        (
            FigureRequest,
            select(FigureRequest.id).where(FigureRequest.participation_id.in_(participations)),
        ),
    )
    of_these = or_(
        *(
            and_(AuditEvent.subject_type == kind.__tablename__, AuditEvent.subject_id.in_(ids))
            for kind, ids in subjects
        )
    )
    statement = select(AuditEvent).where(
        of_these,
        AuditEvent.at == ending.at,
        AuditEvent.actor_id == ending.actor_id,
        AuditEvent.after.is_not(None),
    )
    return db.session.scalars(statement.order_by(AuditEvent.seq)).all()


def settled_with(cohort: Cohort) -> Sequence[Participation]:
    """Return the places that ended with a cohort, and whose aid was settled since."""
    settled = select(Participation).where(
        Participation.cohort_id == cohort.id, Participation.aid_settled_at.is_not(None)
    )
    places = db.session.scalars(settled).all()
    ended = ended_with(cohort, last_ending(cohort)) if places else ()
    ended_ids = {event.subject_id for event in ended}
    return [place for place in places if place.id in ended_ids]
