"""Texts that people accept: which version, when, and being asked again when they change."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.policy import administrator
from portal.members.accounts.queries.current_texts import current_texts
from portal.members.accounts.service.accounts import require_current_texts
from portal.members.privacy.audit_actions import PrivacyAction
from portal.models import Actor, ConsentEvent, MaterialChange, PageRevision, Person
from portal.platform import audit

ANNOUNCED = Sentence(N_("Everybody was asked to read this version already."))


def why_not_again(revision: PageRevision) -> Sentence | None:
    """Say that a version of a text was announced already, if so."""
    existing = select(MaterialChange.id).where(MaterialChange.revision_id == revision.id)
    return ANNOUNCED if db.session.scalar(existing) else None


def announce_text(
    revision: PageRevision, *, summary_en: str, summary_nb: str, actor: Actor, now: datetime
) -> MaterialChange:
    """Ask everybody to accept a text as it stands now, saying what is new in it."""
    if not administrator(actor):
        raise NotAllowed
    if reason := why_not_again(revision):
        raise Refused(reason)
    row = MaterialChange(
        revision_id=revision.id,
        summary_en=summary_en,
        summary_nb=summary_nb,
        announced_at=now,
        announced_by_id=actor.id,
        created_at=now,
    )
    db.session.add(row)
    audit.record(PrivacyAction.ANNOUNCED, row, actor=actor, now=now)
    return row


def accept_texts(revision_ids: Collection[UUID], *, actor: Actor, now: datetime) -> None:
    """Accept the texts as they were shown, each in a version of its own, while they stand."""
    require_current_texts(revision_ids)
    person = db.session.get_one(Person, actor.id, with_for_update=True)
    accepted = select(ConsentEvent.revision_id).where(ConsentEvent.person_id == actor.id)
    there = set(db.session.scalars(accepted))
    fresh = [id for id in current_texts() if id not in there]
    db.session.add_all(
        ConsentEvent(person_id=actor.id, revision_id=id, at=now, created_at=now) for id in fresh
    )
    audit.record(PrivacyAction.ACCEPTED, person, actor=actor, now=now)
