"""Deadlines of single organisations."""

from collections.abc import Collection, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, and_, select
from sqlalchemy.orm import joinedload, load_only

from portal.core.errors import require_found
from portal.core.wording import Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationRevision,
    ApplicationState,
    Call,
    DeadlineExtension,
    Organisation,
)
from portal.programmes.rules.calls import not_open


def closes_at(call: Call, organisation_ids: Collection[UUID]) -> datetime:
    """Return until when one of these organisations can answer a call."""
    statement = select(DeadlineExtension.until).where(
        DeadlineExtension.call_id == call.id,
        DeadlineExtension.organisation_id.in_(organisation_ids),
    )
    extended: list[datetime] = list(db.session.scalars(statement))
    return max([call.closes_at, *extended])


def select_extensions(call: Call) -> Select[DeadlineExtension]:
    """Select the extensions that were given for a call and not taken back."""
    return select(DeadlineExtension).where(
        DeadlineExtension.call_id == call.id,
        DeadlineExtension.until > DeadlineExtension.created_at,
    )


def extensions_of(call: Call) -> Sequence[DeadlineExtension]:
    """Return who has more time than others to answer a call, the longest first."""
    name = joinedload(DeadlineExtension.organisation).load_only(Organisation.display_name)
    statement = select_extensions(call).options(name)
    newest = statement.order_by(DeadlineExtension.until.desc(), DeadlineExtension.id)
    return db.session.scalars(newest.limit(200)).all()


def extension(id: UUID, *, actor: Actor) -> DeadlineExtension:
    """Return one extension for a call that this person may see. Raises Missing otherwise."""
    seen = Call.visible_to(actor).with_only_columns(Call.id)
    statement = select(DeadlineExtension).where(
        DeadlineExtension.id == id, DeadlineExtension.call_id.in_(seen)
    )
    around = joinedload(DeadlineExtension.call), joinedload(DeadlineExtension.organisation)
    return require_found(db.session.scalar(statement.options(*around)))


def sent_since(call: Call) -> Collection[UUID]:
    """Return which organisations sent something after they were given more time for a call."""
    statement = (
        select(DeadlineExtension.organisation_id)
        .join(
            Application,
            and_(
                Application.call_id == DeadlineExtension.call_id,
                Application.organisation_id == DeadlineExtension.organisation_id,
            ),
        )
        .join(ApplicationRevision, ApplicationRevision.application_id == Application.id)
        .where(DeadlineExtension.call_id == call.id)
        .where(ApplicationRevision.submitted_at >= DeadlineExtension.created_at)
    )
    return db.session.scalars(statement.distinct()).all()


def last_extension(call: Call, *, now: datetime) -> datetime | None:
    """Return until when the last organisation can still answer a call, if one has more time."""
    statement = select(DeadlineExtension.until).where(
        DeadlineExtension.call_id == call.id, DeadlineExtension.until > now
    )
    return db.session.scalar(statement.order_by(DeadlineExtension.until.desc()).limit(1))


def not_open_to_anybody(call: Call, *, now: datetime) -> Sentence | None:
    """Say why nobody can begin to answer a call, if so: some may have more time than others."""
    reason = not_open(call, now=now)
    if reason is None or now < call.closes_at:
        return reason
    return not_open(call, now=now, closes_at=last_extension(call, now=now))


def lock_extension(call: Call, organisation_id: UUID) -> DeadlineExtension | None:
    """Return the extension that an organisation has already, locked."""
    statement = select(DeadlineExtension).where(
        DeadlineExtension.call_id == call.id, DeadlineExtension.organisation_id == organisation_id
    )
    return db.session.scalar(statement.with_for_update().execution_options(populate_existing=True))


def lapsed_application(call: Call, organisation_id: UUID) -> Application | None:
    """Return the draft that an organisation did not send in time, locked, if it is still kept."""
    statement = select(Application).where(
        Application.call_id == call.id,
        Application.organisation_id == organisation_id,
        Application.state == ApplicationState.LAPSED,
        Application.cleared_at.is_(None),
    )
    last = statement.order_by(Application.id.desc()).limit(1)
    return db.session.scalar(last.with_for_update(of=Application))


def earlier_application(
    call: Call, organisation_id: UUID, *, but: Application | None = None
) -> Application | None:
    """Return the last application of an organisation to a call, whatever became of it."""
    statement = select(Application).where(
        Application.call_id == call.id, Application.organisation_id == organisation_id
    )
    if but is not None:
        statement = statement.where(Application.id != but.id)
    only = load_only(Application.id, Application.reference)
    return db.session.scalar(statement.options(only).order_by(Application.id.desc()).limit(1))
