"""What companies of a cohort need, as the database sees it: to sort, narrow and count them.

The reasons in words are those of `rules.cohort_needs`; both say the same of every company.
"""

from collections.abc import Mapping
from datetime import UTC, date, datetime

from sqlalchemy import (
    ColumnElement,
    Date,
    ScalarSelect,
    Select,
    String,
    and_,
    case,
    cast,
    func,
    literal,
    or_,
    select,
    union_all,
)
from sqlalchemy.orm import aliased

from portal.models import (
    SOLE_PROPRIETOR,
    Actor,
    Attendance,
    AuditEvent,
    Cohort,
    CohortSession,
    CohortState,
    CompanyFate,
    CompanyRecord,
    ContactNote,
    FigureRequest,
    Mentoring,
    MentorSession,
    Milestone,
    MilestoneState,
    Organisation,
    Participation,
    ParticipationState,
    SessionState,
)
from portal.models.base import is_one_of
from portal.models.programmes.cohorts import first_day_in_cohort
from portal.platform import cluster
from portal.programmes.audit_actions import FigureAction
from portal.programmes.queries.figure_requests import select_ends
from portal.programmes.queries.mentors import counts_for_mentoring
from portal.programmes.queries.owed_figures import is_owed
from portal.programmes.rules.cohort_needs import SILENT_AFTER, Need, SignOfLife
from portal.programmes.rules.cohorts import EDITABLE, PRESENT

#: Only companies that take part in a running cohort need somebody.
FOLLOWED = and_(Participation.state.in_(PRESENT), Cohort.state == CohortState.RUNNING)
OwnAnswer = aliased(FigureRequest)

Days = Mapping[Need, ColumnElement[date]]


def urgency(days: Days) -> ColumnElement[str]:
    """Return what companies are sorted by: the first need, since when, and the name."""
    places = [
        literal(f"{place} ") + cast(since, String) for place, since in enumerate(days.values())
    ]
    first = case((FOLLOWED, func.coalesce(*places, literal("9"))), else_=literal("9"))
    return first + literal(" ") + Organisation.name_key


def needed_since(*, actor: Actor, now: datetime) -> Days:
    """Return for each need, the most pressing first, since when a company has it, if it has."""
    today = cluster.today(now=now)
    began = first_day_in_cohort()
    is_late = and_(Participation.state == ParticipationState.ONBOARDING, began < today)
    closed_on, goes_on = closed_since(), Participation.state != ParticipationState.PAUSED
    late = first_milestone(Milestone.state.in_(EDITABLE), Milestone.due_on < today)
    silent = silent_since(today - SILENT_AFTER, actor=actor)
    days: Days = {
        Need.CLOSED: closed_on,
        Need.MISSED: first_milestone(Milestone.state == MilestoneState.MISSED),
        Need.UNREAD: first_milestone(Milestone.state == MilestoneState.SUBMITTED),
        Need.OVERDUE: case((goes_on, late)),
        Need.FIGURES: case((closed_on.is_(None), first_day_owed(FigureRequest.due_on < today))),
        Need.SILENT: case((and_(closed_on.is_(None), goes_on), silent)),
        Need.NOT_BEGUN: case((is_late, began)),
        Need.HOURS: case((has_used_all_hours(), literal(today, Date))),
    }
    return {need: days[need] for need in Need}


def first_milestone(*conditions: ColumnElement[bool]) -> ColumnElement[date]:
    """Return the first day on which one of a company's milestones of some kind was due."""
    first_due = select(func.min(Milestone.due_on)).where(
        Milestone.participation_id == Participation.id, *conditions
    )
    return first_due.correlate(Participation).scalar_subquery()


def first_day_owed(*conditions: ColumnElement[bool]) -> ColumnElement[date]:
    """Return the first day by which a company owes figures."""
    owed = select(func.min(FigureRequest.due_on)).where(
        FigureRequest.participation_id == Participation.id,
        is_owed(),
        *conditions,
    )
    return owed.correlate(Participation).scalar_subquery()


def closed_since() -> ColumnElement[date]:
    """Return since when its figures or the register say that a company is closed or bankrupt."""
    by_figures = select(func.min(FigureRequest.as_of)).where(
        FigureRequest.participation_id == Participation.id,
        FigureRequest.organisation_id == Participation.organisation_id,
        is_one_of(FigureRequest.fate, [CompanyFate.CLOSED]),
    )
    elsewhere = (
        select_ends(Participation.organisation_id, Participation.joined_on)
        .where(FigureRequest.fate == CompanyFate.CLOSED)
        .with_only_columns(func.min(FigureRequest.as_of))
    )
    asked_on = cluster.day_of(CompanyRecord.asked_at)
    by_register = select(func.coalesce(CompanyRecord.deleted_on, asked_on)).where(
        CompanyRecord.organisation_id == Organisation.id,
        or_(CompanyRecord.bankrupt, CompanyRecord.deleted_on.is_not(None)),
        Organisation.legal_form != SOLE_PROPRIETOR,
    )
    return func.coalesce(
        by_figures.correlate(Participation).scalar_subquery(),
        elsewhere.correlate(Participation).scalar_subquery(),
        by_register.correlate(Organisation).scalar_subquery(),
    )


def signs_of_life(actor: Actor) -> Mapping[SignOfLife, Select[object]]:
    """Select, for each kind of sign, the moments at which a company was heard of."""
    own = Participation.id
    is_held = MentorSession.state == SessionState.HELD
    talks = ContactNote.visible_to(actor).with_only_columns(ContactNote.held_on)
    return {
        SignOfLife.SESSION: select(CohortSession.starts_at)
        .join(Attendance, Attendance.session_id == CohortSession.id)
        .where(Attendance.participation_id == own, Attendance.came),
        SignOfLife.MENTOR: select(MentorSession.starts_at).where(
            MentorSession.participation_id == own, is_held
        ),
        SignOfLife.MILESTONE: select(Milestone.submitted_at).where(
            Milestone.participation_id == own, Milestone.submitted_at.is_not(None)
        ),
        SignOfLife.FIGURES: select(figures_reported_at()).where(
            FigureRequest.participation_id == own, FigureRequest.answered_at >= last_own_answer()
        ),
        SignOfLife.TALK: talks.where(ContactNote.organisation_id == Participation.organisation_id),
    }


def last_own_answer() -> ColumnElement[datetime]:
    """Return when a company last answered a request itself: older requests need not be read."""
    answered_at = select(func.max(OwnAnswer.answered_at)).where(
        OwnAnswer.participation_id == Participation.id,
        OwnAnswer.accepted_at.is_distinct_from(OwnAnswer.answered_at),
    )
    never = literal(datetime.min.replace(tzinfo=UTC), FigureRequest.answered_at.type)
    return func.coalesce(answered_at.correlate(Participation).scalar_subquery(), never)


def figures_reported_at() -> ColumnElement[datetime]:
    """Return when a company told its figures last.

    What staff enter is accepted at once, and tells of them and not of the company.
    """
    own_answer = select(func.max(AuditEvent.at)).where(
        AuditEvent.subject_type == FigureRequest.__tablename__,
        AuditEvent.subject_id == FigureRequest.id,
        AuditEvent.action == FigureAction.ANSWERED.value,
    )
    is_entered = FigureRequest.accepted_at == FigureRequest.answered_at
    before_that = own_answer.correlate(FigureRequest).scalar_subquery()
    return case((is_entered, before_that), else_=FigureRequest.answered_at)


def latest_of(moments: Select[object]) -> ScalarSelect[object]:
    """Take the latest of what is found for a company."""
    [moment] = moments.selected_columns
    newest = moments.with_only_columns(func.max(moment))
    return newest.correlate(Participation).scalar_subquery()


def silent_since(last: date, *, actor: Actor) -> ColumnElement[date]:
    """Return since when nothing is heard of a company, if that is since a day or longer."""
    by_sign = dict(signs_of_life(actor))
    talks = by_sign.pop(SignOfLife.TALK)  # these have a day, the others a moment
    each_latest = [
        select(latest_of(moments).label("at")).correlate(Participation)
        for moments in by_sign.values()
    ]
    last_moment = func.max(union_all(*each_latest).subquery().c.at)
    days = [
        select(latest_of(talks).label("day")),
        select(cluster.day_of(last_moment).label("day")),
    ]
    began = [select(day.label("day")) for day in (Participation.joined_on, Cohort.starts_on)]
    heard = union_all(*(each.correlate(Participation, Cohort) for each in [*days, *began]))
    heard_on = func.max(heard.subquery().c.day)
    return select(case((heard_on <= last, heard_on))).scalar_subquery()


def mentor_hours() -> Mapping[str, ColumnElement[int]]:
    """Return the minutes with mentors that both sides confirmed, and the hours agreed on.

    They are those with today's mentors; once a company has left, with all that it had.
    """
    counts = or_(Mentoring.ended_on.is_(None), Participation.left_on.is_not(None))
    counted = Mentoring.participation_id == Participation.id, counts
    agreed = select(func.sum(Mentoring.hours)).where(*counted)
    together = (
        select(Mentoring.id)
        .where(*counted, counts_for_mentoring())
        .correlate(Participation, MentorSession)
    )
    used = select(func.sum(MentorSession.minutes)).where(
        MentorSession.participation_id == Participation.id,
        MentorSession.state == SessionState.HELD,
        MentorSession.mentor_confirmed_at.is_not(None),
        MentorSession.company_confirmed_at.is_not(None),
        together.exists(),
    )
    return {
        "minutes_used": used.correlate(Participation).scalar_subquery(),
        "hours_agreed": agreed.correlate(Participation).scalar_subquery(),
    }


def has_used_all_hours() -> ColumnElement[bool]:
    """Return whether a company has used all the hours agreed with its mentors."""
    hours = mentor_hours()
    return hours["minutes_used"] >= hours["hours_agreed"] * 60
