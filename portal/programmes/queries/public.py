"""What anybody may look up of the programmes."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Call,
    CallState,
    Cohort,
    Participation,
    ParticipationState,
    Programme,
    ResultRow,
)

#: The states of calls that were published and not cancelled.
SHOWN = (CallState.PUBLISHED, CallState.DECIDED)


def current_calls(*, now: datetime, most: int = 50) -> Sequence[ResultRow]:
    """Return the calls that are open or will open, the soonest deadline first."""
    statement = (
        select(
            Call.slug, Call.title_en, Call.title_nb, Call.summary_en, Call.summary_nb,
            Call.opens_at, Call.closes_at, Call.zone, Programme.name_en.label("programme_en"),
            Programme.name_nb.label("programme_nb"),
        )
        .join(Call.programme)
        .where(Call.state == CallState.PUBLISHED, Call.closes_at > now)
        .order_by(Call.closes_at, Call.id)
        .limit(most)
    )  # fmt: skip
    return db.session.execute(statement).all()


def other_open_calls(call: Call, *, now: datetime) -> Sequence[Call]:
    """Return the other calls that can be answered now, with their terms."""
    statement = select(Call).where(
        Call.state == CallState.PUBLISHED, Call.opens_at <= now, Call.closes_at > now
    )
    whole = statement.where(Call.id != call.id).options(joinedload(Call.criteria))
    return db.session.scalars(whole.order_by(Call.closes_at, Call.id).limit(20)).unique().all()


def current_programmes() -> Sequence[ResultRow]:
    """Return what the list of programmes shows of each that runs."""
    statement = (
        select(
            Programme.slug, Programme.kind, Programme.name_en, Programme.name_nb,
            Programme.summary_en, Programme.summary_nb,
        )
        .where(Programme.archived_at.is_(None))
        .order_by(Programme.kind, Programme.slug)
        .limit(50)
    )  # fmt: skip
    return db.session.execute(statement).all()


def programme(slug: str, *, actor: Actor | None) -> Programme:
    """Return a programme by its address. Raises Missing otherwise."""
    return require_found(
        db.session.scalar(Programme.visible_to(actor).where(Programme.slug == slug))
    )


def calls_of(programme: Programme) -> Sequence[Call]:
    """Return the calls of a programme that are or were public, the latest first."""
    statement = select(Call).where(Call.programme_id == programme.id, Call.state.in_(SHOWN))
    return db.session.scalars(statement.order_by(Call.closes_at.desc(), Call.id).limit(20)).all()


def cohorts_of(programme: Programme) -> Sequence[Cohort]:
    """Return a programme's cohorts for the public, the latest first."""
    statement = Cohort.visible_to(None).where(Cohort.programme_id == programme.id)
    return db.session.scalars(
        statement.order_by(Cohort.starts_on.desc(), Cohort.id).limit(20)
    ).all()


def programme_addresses() -> Sequence[str]:
    """Return the addresses of the programmes that search engines may list."""
    statement = select(Programme.slug).where(Programme.archived_at.is_(None))
    return db.session.scalars(statement.order_by(Programme.slug).limit(1000)).all()


def call_addresses() -> Sequence[str]:
    """Return the addresses of the calls that search engines may list."""
    statement = select(Call.slug).where(Call.state.in_(SHOWN))
    return db.session.scalars(statement.order_by(Call.closes_at.desc(), Call.id).limit(1000)).all()


def public_participations(organisation_id: UUID) -> Sequence[ResultRow]:
    """Return the cohorts that an organisation is in or graduated from: nothing less is public."""
    public = (ParticipationState.ACTIVE, ParticipationState.GRADUATED)
    statement = (
        select(
            Participation.state, Cohort.name_en, Cohort.name_nb, Cohort.starts_on, Cohort.ends_on,
            Programme.slug, Programme.name_en.label("programme_en"),
            Programme.name_nb.label("programme_nb"), Programme.archived_at,
        )
        .join(Participation.cohort)
        .join(Cohort.programme)
        .where(Participation.organisation_id == organisation_id, Participation.state.in_(public))
        .order_by(Cohort.starts_on.desc())
        .limit(20)
    )  # fmt: skip
    return db.session.execute(statement).all()
