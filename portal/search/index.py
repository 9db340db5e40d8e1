"""The index follows every change of a row in the transaction that makes it, whoever makes it.

Nobody calls this: the session itself tells which rows changed, and before it commits the documents
that hang on them are made again. So no deed can forget it, and none that is taken back leaves a
trace.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Any
from uuid import UUID

from sqlalchemy import delete, event, exists, select
from sqlalchemy.orm import Session, SessionTransaction

from portal.core.alphabet import search_words
from portal.extensions import db
from portal.models import SearchDocument
from portal.platform.database import transaction
from portal.search.sources import OF_STAFF, SOURCES, Document, Source, in_order
from portal.search.stems import LONGEST, fold, normalise_text, stems, words

#: How many rows are made into documents at once.
BATCH = 200
CHANGED = "search: rows that changed"


def init_app() -> None:
    """Watch the portal's own session."""
    for moment, listener in (
        ("after_flush", note_changes),
        ("before_commit", index_changes),
        ("after_soft_rollback", forget_changes),
    ):
        if not event.contains(db.session, moment, listener):
            event.listen(db.session, moment, listener)


def note_changes(session: Session, _context: object) -> None:
    """Remember which rows changed that documents may hang on."""
    for row in (*session.new, *session.dirty, *session.deleted):
        for source in SOURCES.values():
            if type(row) is source.model or type(row) in source.follows:
                changed = session.info.setdefault(CHANGED, {})
                changed.setdefault((source.kind, type(row)), set()).update(
                    followed_ids(source, row)
                )


def followed_ids(source: Source, row: Any) -> set[UUID]:
    """Return the ids by which the documents are found that hang on a row."""
    followed = source.follows.get(type(row))
    if not isinstance(followed, str):
        return {row.id}
    own = row.id if type(row) is source.model else None  # it may name another of its kind
    return {id for id in (getattr(row, followed), own) if id}


def forget_changes(session: Session, rolled_back: SessionTransaction) -> None:
    """Forget changes that were taken back; what came before a savepoint still stands."""
    if rolled_back.parent is None:  # a flush that fails inside a savepoint is not `nested`
        session.info.pop(CHANGED, None)


def index_changes(session: Session) -> None:
    """Make the documents again that hang on what changed, as a part of the transaction.

    A savepoint that is released is no end of it: the whole is dealt with at once.
    """
    if session.in_nested_transaction():
        return
    session.flush()
    changed = session.info.pop(CHANGED, {})
    subject_ids: dict[str, set[UUID]] = {}
    for (kind, model), ids in changed.items():
        affected = find_subjects(session, SOURCES[kind], model, ids=ids)
        subject_ids.setdefault(kind, set()).update(affected)
    for kind, ids in subject_ids.items():
        for batch in batches(sorted(ids)):
            index_rows(session, SOURCES[kind], batch)


def find_subjects(
    session: Session, source: Source, model: type, *, ids: Iterable[UUID]
) -> Iterable[UUID]:
    """Return the rows of a source that hang on changed rows of a model."""
    if model is source.model or isinstance(source.follows[model], str):
        return ids
    followed = source.follows[model]
    subject_ids: set[UUID] = set()
    for batch in batches(sorted(ids)):
        subject_ids.update(session.scalars(select(source.model.id).where(followed.in_(batch))))
    return subject_ids


def batches(ids: Sequence[UUID]) -> Iterator[Sequence[UUID]]:
    """Cut a list into pieces that a statement takes."""
    return (ids[first : first + BATCH] for first in range(0, len(ids), BATCH))


def index_rows(session: Session, source: Source, ids: Sequence[UUID]) -> None:
    """Bring the documents of these rows up to date; those that stay as they are are not written."""
    mine = select(SearchDocument).where(
        SearchDocument.kind == source.kind, SearchDocument.subject_id.in_(ids)
    )
    existing = {(row.subject_id, row.language): row for row in session.scalars(mine)}
    documents = sorted(source.documents(ids), key=lambda each: (each.subject_id, each.language))
    for document in documents:  # the oldest first
        row = existing.pop((document.subject_id, document.language), None)
        if row is None:
            row = SearchDocument(
                kind=source.kind, subject_id=document.subject_id, language=document.language
            )
            session.add(row)
        for name, value in values(document, kind=source.kind).items():
            setattr(row, name, value)
    for row in existing.values():
        session.delete(row)
    session.flush()


def values(document: Document, *, kind: str) -> dict[str, str]:
    """Return the columns of a document: what is shown of it, and the terms that lead to it."""
    title, text = normalise_text(document.title), normalise_text(document.text)
    return {
        "title": title,
        "text": text,
        "address": document.address,
        "stems": " ".join(terms(kind, document, title=title, text=text)),
    }


def terms(kind: str, document: Document, *, title: str, text: str) -> Iterator[str]:
    """Yield the terms of the index for a document: its kind, and its stems in its language.

    Those of the title stand there once more, for the rank. The words of names do too, as they are
    written, so that they are found by their beginnings.
    """
    yield f"kind:{kind}"
    language = document.language
    in_title = stems(title, language)
    for stem in dict.fromkeys((*in_title, *stems(text, language))):
        yield f"{language}:{stem}"
    for stem in in_title if document.prominent else ():
        yield f"{language}:title:{stem}"
    for other, translation in document.translated.items():
        yield from (
            f"{other}:{stem}" for stem in stems(normalise_text(f"{title} {translation}"), other)
        )
    for written in document.for_staff:
        yield from (f"{OF_STAFF}:{word[:LONGEST]}" for word in search_words(written))
    if SOURCES[kind].named:
        yield from dict.fromkeys(f"name:{fold(word)[:LONGEST]}" for _, word in words(title))


def is_missing() -> bool:
    """Tell whether there is something to find and no index at all."""
    with transaction(writing=False):
        if db.session.scalar(select(SearchDocument.number).limit(1)):
            return False
        return any(db.session.scalar(select(s.model.id).limit(1)) for s in in_order())


def rebuild() -> int:
    """Make every document again, a batch to a transaction, and return of how many rows.

    Searches go on finding what there is meanwhile, and deeds wait no longer than for a batch.
    """
    with transaction():
        db.session.execute(delete(SearchDocument).where(SearchDocument.kind.not_in(SOURCES)))
    count = 0
    for source in in_order():
        with transaction():
            delete_orphans(source)
        for ids in batches_of_rows(source):
            with transaction():
                index_rows(db.session(), source, ids)
            count += len(ids)
    return count


def delete_orphans(source: Source) -> None:
    """Delete the documents of rows that are no more."""
    subject = exists().where(source.model.id == SearchDocument.subject_id)
    orphans = delete(SearchDocument).where(SearchDocument.kind == source.kind, ~subject)
    db.session.execute(orphans, execution_options={"synchronize_session": False})


def batches_of_rows(source: Source) -> Iterator[list[UUID]]:
    """Yield the ids of all rows in the order in which they were made, a batch at a time."""
    last: UUID | None = None
    while True:
        rows = select(source.model.id).order_by(source.model.id).limit(BATCH)
        if last:
            rows = rows.where(source.model.id > last)
        with transaction(writing=False):
            ids = list(db.session.scalars(rows))
        if not ids:
            return
        yield ids
        last = ids[-1]
