"""What staff look up to take many applications into assessment at once."""

from collections.abc import Collection, Mapping, Sequence
from uuid import UUID

from sqlalchemy import func, select

from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationRevision,
    ApplicationState,
    Call,
    EligibilityCheck,
    ResultRow,
)
from portal.programmes.queries.applications import call_and_organisation, correction_ends
from portal.programmes.queries.call_applications import count_rows

#: So many are taken in at once.
MOST = 100


def count_received(call: Call, *, actor: Actor) -> int:
    """Return how many applications wait for their checklist, as far as somebody assesses them."""
    waiting = Application.visible_to(actor).where(
        Application.call_id == call.id,
        Application.state == ApplicationState.SUBMITTED,
        actor.is_outside(Application.organisation_id),
    )
    return count_rows(waiting)


def received_applications(call: Call, *, actor: Actor) -> Sequence[ResultRow]:
    """Return the applications that wait for their checklist, by name, with the newest revision.

    One more than `MOST` says that there are others.
    """
    newest = (
        select(func.coalesce(func.max(ApplicationRevision.number), 0))
        .where(ApplicationRevision.application_id == Application.id)
        .correlate(Application)
        .scalar_subquery()
    )
    statement = (
        Application.visible_to(actor)
        .where(Application.call_id == call.id, Application.state == ApplicationState.SUBMITTED)
        .where(actor.is_outside(Application.organisation_id))
        .join(Application.call)
        .outerjoin(Application.extension)
        .outerjoin(Application.reopening)
        .with_only_columns(
            Application.id, Application.applicant_name, Application.reference,
            newest.label("revision"), correction_ends.label("correctable_until"),
        )
        .order_by(Application.applicant_key, Application.id)
    )  # fmt: skip
    return db.session.execute(statement.limit(MOST + 1)).all()


def checks_of(ids: Collection[UUID]) -> Mapping[tuple[UUID, UUID], EligibilityCheck]:
    """Return what was said of the terms, by application and term."""
    statement = select(EligibilityCheck).where(EligibilityCheck.application_id.in_(ids))
    return {
        (each.application_id, each.criterion_id): each for each in db.session.scalars(statement)
    }


def applications(call: Call, ids: Collection[UUID], *, actor: Actor) -> Sequence[Application]:
    """Return some applications to a call, by name, with what rules and letters ask of them."""
    statement = Application.visible_to(actor).where(
        Application.call_id == call.id, Application.id.in_(ids)
    )
    whole = statement.options(*call_and_organisation())
    return db.session.scalars(whole.order_by(Application.applicant_key, Application.id)).all()
