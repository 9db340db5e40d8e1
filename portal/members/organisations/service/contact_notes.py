"""Talks with organisations: noted by staff, corrected by whoever noted them."""

from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.organisations import policy
from portal.members.organisations.audit_actions import ContactAction
from portal.models import Actor, ContactKind, ContactNote, Organisation
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.organisations import require_unmerged
from portal.platform.versions import require_version

TO_COME = Sentence(N_("Note a talk when it was held."))
#: An organisation's people read its timeline, so these audit lines are left out of it.
OURS = AuditContext(internal=True)


@dataclass(frozen=True, kw_only=True)
class TalkWords:
    """How staff talked with an organisation, when, with whom and about what."""

    kind: ContactKind
    held_on: date
    text: str
    talked_with: str = ""


def note_talk(
    organisation: Organisation, words: TalkWords, *, key: UUID, actor: Actor, now: datetime
) -> ContactNote:
    """Note a talk under a key; what is sent twice under the same one is noted once."""
    if not policy.reads_notes(actor, organisation):
        raise NotAllowed
    statement = select(Organisation.id).where(Organisation.id == organisation.id)
    db.session.execute(statement.with_for_update(key_share=True))
    require_unmerged(organisation.id)
    if here := db.session.get(ContactNote, key):
        return here
    require_past(words, now=now)
    note = ContactNote(id=key, organisation=organisation, author_id=actor.id, **asdict(words))
    db.session.add(note)
    audit.record(ContactAction.NOTED, note, actor=actor, now=now, about=OURS)
    return note


def correct_note(
    note: ContactNote, words: TalkWords, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Write a note anew."""
    if not policy.corrects_note(actor, note):
        raise NotAllowed
    require_version(note, version, theirs={name: getattr(note, name) for name in asdict(words)})
    require_past(words, now=now)
    for name, value in asdict(words).items():
        setattr(note, name, value)
    audit.record(ContactAction.CORRECTED, note, actor=actor, now=now, about=OURS)


def remove_note(note: ContactNote, *, actor: Actor, now: datetime) -> None:
    """Take away a note, such as one about another organisation."""
    if not policy.corrects_note(actor, note):
        raise NotAllowed
    audit.record(ContactAction.REMOVED, note, actor=actor, now=now, about=OURS)
    db.session.delete(note)


def require_past(words: TalkWords, *, now: datetime) -> None:
    """Refuse a day in the future."""
    if words.held_on > today(now=now):
        raise Mistake("held_on", TO_COME)
