"""Which companies and requests a portfolio covers, and which value of an answer counts."""

from typing import Any
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    ScalarSelect,
    Select,
    SQLColumnExpression,
    and_,
    case,
    or_,
    select,
)
from sqlalchemy.orm import aliased

from portal.models import (
    Application,
    Call,
    Cohort,
    CompanyFate,
    Figure,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureValue,
    Organisation,
    Participation,
    Programme,
)
from portal.models.programmes.cohorts import never_began

Scope = Cohort | Programme
Merged, Kept = aliased(Organisation), aliased(Participation)
KeptRequest, MovedRequest = aliased(FigureRequest), aliased(FigureRequest)


def is_second_place() -> ColumnElement[bool]:
    """Return what is true of a merged company's place where the kept one told figures itself.

    Its requests moved to the kept one, and would be read as a part of that one's series. Those of
    a company that was taken over did not.
    """
    # One request says who has them all; joined whole, PostgreSQL reads every request there is.
    holder = select(MovedRequest.organisation_id).where(
        MovedRequest.participation_id == Participation.id
    )
    holder_id = holder.limit(1).correlate(Participation).scalar_subquery()
    kept_answers = (
        select(KeptRequest.id)
        .join_from(Merged, Kept, Kept.organisation_id != Merged.id)
        .join(KeptRequest, KeptRequest.participation_id == Kept.id)
        .where(Merged.id == Participation.organisation_id, Merged.merged_into_id.is_not(None))
        .where(Kept.organisation_id == holder_id, Kept.cohort_id == Participation.cohort_id)
        .where(KeptRequest.answered_at.is_not(None))
    )
    return kept_answers.correlate(Participation).exists()


def is_participation_in(scope: Scope) -> ColumnElement[bool]:
    """Return what is true of participations in a cohort, or in any cohort of a programme."""
    if isinstance(scope, Cohort):
        return Participation.cohort_id == scope.id
    return Participation.cohort_id.in_(select(Cohort.id).where(Cohort.programme_id == scope.id))


def select_participations(scope: Scope) -> Select[UUID]:
    """Select the participations in a cohort or a programme whose figures count.

    A programme leaves out a place that never began: its start would hide the company's real one.
    """
    places = select(Participation.id).where(is_participation_in(scope), ~is_second_place())
    return places if isinstance(scope, Cohort) else places.where(~never_began())


def select_applications(scope: Scope) -> Select[UUID]:
    """Select the applications for a cohort, or to a programme."""
    calls = select(Call.id).where(
        Call.cohort_id == scope.id if isinstance(scope, Cohort) else Call.programme_id == scope.id
    )
    return select(Application.id).where(Application.call_id.in_(calls))


def is_of_participant(scope: Scope) -> ColumnElement[bool]:
    """Return what is true of requests to companies that take part, or did."""
    return FigureRequest.participation_id.in_(select_participations(scope))


def is_of_any_place(scope: Scope) -> ColumnElement[bool]:
    """Return the same, with the requests of second places, which count in no sum."""
    places = select(Participation.id).where(is_participation_in(scope))
    return FigureRequest.participation_id.in_(places)


def is_of_applicant(scope: Scope) -> ColumnElement[bool]:
    """Return what is true of requests to applicants who were turned down."""
    return FigureRequest.application_id.in_(select_applications(scope))


def is_in_scope(scope: Scope) -> ColumnElement[bool]:
    """Return what is true of all requests of a cohort or a programme."""
    return or_(is_of_any_place(scope), is_of_applicant(scope))


def is_forgotten() -> ColumnElement[bool]:
    """Return what is true of a cleared application whose company does not agree to be asked."""
    return Application.cleared_at.is_not(None) & Application.figures_agreed_at.is_(None)


def current_value(
    column: SQLColumnExpression[object], request: type[FigureRequest]
) -> ScalarSelect[Any]:
    """Select a column of the last correction, in a request, of the enclosing statement's figure."""
    return (
        select(column)
        .where(FigureValue.request_id == request.id, FigureValue.figure_id == Figure.id)
        .order_by(FigureValue.number.desc())
        .limit(1)
        .correlate_except(FigureValue)
        .scalar_subquery()
    )


def valid_hundredths(request: type[FigureRequest]) -> ScalarSelect[int | None]:
    """Select that value, or NULL where it is void."""
    return current_value(valid_or_null(request), request)


def valid_or_null(request: type[FigureRequest]) -> ColumnElement[int | None]:
    """Return a value, or NULL where staff asked back or a register speaks of a sold company."""
    is_sold = and_(request.fate == CompanyFate.SOLD, FigureValue.source == FigureSource.REGISTER)
    unanswered = request.state.in_((FigureRequestState.WAIVED, FigureRequestState.OPEN))
    never_answered = and_(unanswered, request.question != "")
    is_void = or_(request.state == FigureRequestState.RETURNED, never_answered, is_sold)
    return case((is_void, None), else_=FigureValue.hundredths)
