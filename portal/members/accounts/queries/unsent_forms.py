"""Forms that were submitted after the session had expired."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.extensions import db
from portal.models import Actor, UnsentForm


def has_any(person_id: UUID, *, now: datetime) -> bool:
    """Tell whether something that somebody wrote waits for them."""
    waiting = select(UnsentForm.id).where(
        UnsentForm.person_id == person_id, UnsentForm.expires_at > now
    )
    return db.session.scalar(waiting.limit(1)) is not None


def unsent_forms(*, actor: Actor, now: datetime) -> Sequence[UnsentForm]:
    """Return what waits for somebody, the newest first."""
    waiting = UnsentForm.visible_to(actor).where(UnsentForm.expires_at > now)
    return db.session.scalars(waiting.order_by(UnsentForm.id.desc())).all()
