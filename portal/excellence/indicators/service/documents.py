"""Documents that prove indicators: who looks after each, and until when it holds."""

from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from portal.excellence.indicators.audit_actions import IndicatorAction
from portal.extensions import db
from portal.models import Actor, EvidenceDocument, Indicator
from portal.platform import audit, files
from portal.platform.files import Upload
from portal.platform.versions import require_version

OWNER = EvidenceDocument.__tablename__


@dataclass(frozen=True, kw_only=True)
class DocumentWords:
    """What a document is, where it is, who looks after it, and until when it holds."""

    title: str
    owner_id: UUID
    due_on: date
    url: str = ""
    upload: Upload | None = None


def add_document(
    indicator: Indicator, words: DocumentWords, *, key: UUID, actor: Actor, now: datetime
) -> EvidenceDocument:
    """File a document, or say that somebody has to get it; sent twice under one key, it is one."""
    if here := db.session.get(EvidenceDocument, key):
        return here
    document = EvidenceDocument(id=key, code=indicator.code, created_at=now)
    write_words(document, words, actor=actor)
    db.session.add(document)
    audit.record(IndicatorAction.DOCUMENT_ADDED, document, actor=actor, now=now)
    return document


def edit_document(
    document: EvidenceDocument,
    words: DocumentWords,
    *,
    code: str | None = None,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Replace a document that ran out, or hand it to somebody else or to another indicator."""
    names = ("code", "title", "url", "owner_id", "due_on")
    require_version(document, version, theirs={name: getattr(document, name) for name in names})
    document.code = code or document.code
    write_words(document, words, actor=actor)
    audit.record(IndicatorAction.DOCUMENT_EDITED, document, actor=actor, now=now)


def write_words(document: EvidenceDocument, words: DocumentWords, *, actor: Actor) -> None:
    """Write down what was said of a document; a new file takes the place of the old one."""
    document.title, document.url = words.title, words.url
    document.owner_id, document.due_on = words.owner_id, words.due_on
    if words.upload is None:
        return
    former = document.file
    document.file = files.store_upload(
        words.upload, owner_type=OWNER, owner_id=document.id, actor=actor
    )
    if former:
        db.session.flush()
        files.discard(former)


def remove_document(document: EvidenceDocument, *, actor: Actor, now: datetime) -> None:
    """Take a document out of the evidence."""
    audit.record(IndicatorAction.DOCUMENT_REMOVED, document, actor=actor, now=now)
    former = document.file
    db.session.delete(document)
    db.session.flush()
    if former:
        files.discard(former)
