"""Retention of event guests who have no account."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, delete, or_, select, update

from portal.extensions import db
from portal.members.privacy.retention.batches import empty_audit_notes, execute_bulk
from portal.models import (
    GUESTS_KEPT,
    AuditEvent,
    Delegate,
    Event,
    NameWord,
    OutgoingMail,
    Registration,
    UnconfirmedRegistration,
)
from portal.platform.personal_data import erased_address_of


def select_guests(*, now: datetime) -> Select[UUID]:
    """Select who came by themselves, without an account, to events that are long over."""
    return (
        select(Delegate.id)
        .join(Event, Event.id == Delegate.event_id)
        .where(
            Event.ends_at <= now - GUESTS_KEPT,
            Delegate.organisation_id.is_(None),
            Delegate.person_id.is_(None),
            Delegate.name_key != "",
        )
        .order_by(Delegate.id)
    )


def forget_guests(keys: Sequence[UUID], *, now: datetime) -> None:
    """Empty who they are, and delete our letters to them. That somebody came stays."""
    addresses = db.session.scalars(select(Delegate.email).where(Delegate.id.in_(keys))).all()
    forget_letters(addresses)
    unnamed = update(Delegate).where(Delegate.id.in_(keys))
    emptied = (
        "name", "name_key", "phone", "title", "replaced_name", "closed_reason", "reason_en",
        "reason_nb",
    )  # fmt: skip
    cleared = dict.fromkeys(emptied, "")
    execute_bulk(unnamed.values(email=erased_address_of(Delegate.id), **cleared))
    is_place = AuditEvent.subject_type == Delegate.__tablename__
    empty_audit_notes(is_place & AuditEvent.subject_id.in_(keys), now=now)
    execute_bulk(delete(NameWord).where(NameWord.subject_id.in_(keys)))
    theirs = select(Delegate.registration_id).where(Delegate.id.in_(keys))
    execute_bulk(update(Registration).where(Registration.id.in_(theirs)).values(note=""))


def forget_unconfirmed(keys: Sequence[UUID], *, now: datetime) -> None:
    """Delete registrations that nobody confirmed, and our letters about them."""
    in_batch = UnconfirmedRegistration.id.in_(keys)
    addresses = db.session.scalars(select(UnconfirmedRegistration.email).where(in_batch)).all()
    forget_letters(addresses)
    execute_bulk(delete(UnconfirmedRegistration).where(in_batch))


def forget_letters(addresses: Sequence[str]) -> None:
    """Delete the letters to nobody's account that were sent there, or came back."""
    gone = delete(OutgoingMail).where(
        OutgoingMail.recipient.in_(addresses),
        OutgoingMail.person_id.is_(None),
        or_(OutgoingMail.sent_at.is_not(None), OutgoingMail.refused_at.is_not(None)),
    )
    execute_bulk(gone)
