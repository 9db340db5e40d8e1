"""Which requests for figures the open registers answer, where a company does not."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import exists, or_, select

from portal.core.dates import months_after
from portal.extensions import db
from portal.models import (
    SOLE_PROPRIETOR,
    CompanyFate,
    CompanyRecord,
    Figure,
    FigureRequest,
    FigureRequestState,
    FigureValue,
    Organisation,
    requested_figure,
)
from portal.platform import cluster
from portal.programmes.queries.figure_requests import UNANSWERED
from portal.programmes.rules import figure_times as times
from portal.programmes.rules.register_figures import KNOWN


def requests_to_look_up(*, now: datetime) -> Sequence[UUID]:
    """Return the unanswered requests for which registers may have values: for jobs."""
    today, requested = cluster.today(now=now), requested_figure.c
    has_value = exists().where(
        FigureValue.request_id == requested.request_id, FigureValue.figure_id == requested.figure_id
    )
    lacking = (
        select(Figure.id)
        .join(requested_figure, requested.figure_id == Figure.id)
        .where(requested.request_id == FigureRequest.id, Figure.key.in_(KNOWN), ~has_value)
    )
    is_closed = exists().where(
        CompanyRecord.organisation_id == FigureRequest.organisation_id,
        or_(CompanyRecord.bankrupt, CompanyRecord.deleted_on.is_not(None)),
    )
    silent = FigureRequest.state.in_(UNANSWERED) & (
        FigureRequest.due_on <= today - times.SILENT_AFTER
    )
    statement = (
        select(FigureRequest.id)
        .join(FigureRequest.organisation)
        .where(FigureRequest.as_of > months_after(today, -18))
        .where(or_(silent, FigureRequest.fate == CompanyFate.UNREACHABLE))
        .where(or_(lacking.exists(), is_closed))
        .where(Organisation.legal_form != SOLE_PROPRIETOR)
    )
    # No limit: those of which registers know nothing stay, and would keep the rest out.
    return db.session.scalars(statement.order_by(FigureRequest.id)).all()


def has_later_request(request: FigureRequest) -> bool:
    """Tell whether the company has answered, or is asked, about a later day of the same place."""
    later = select(FigureRequest.id).where(
        FigureRequest.organisation_id == request.organisation_id,
        FigureRequest.participation_id == request.participation_id,
        FigureRequest.application_id == request.application_id,
        FigureRequest.as_of > request.as_of,
        or_(FigureRequest.state != FigureRequestState.WAIVED, FigureRequest.fate.is_not(None)),
    )
    return db.session.scalar(later.limit(1)) is not None
