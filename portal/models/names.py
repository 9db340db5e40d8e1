"""The words by which lists find people, organisations and delegates."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import ClassVar
from uuid import UUID

from sqlalchemy import Index, bindparam, delete, event, insert, inspect
from sqlalchemy.orm import Mapped, Session, mapped_column

from portal.core.alphabet import search_words
from portal.models.base import BY_LETTER, Base, Row


class NameWord(Base):
    """A word of what a row is called. `found_in` is the list that it is in."""

    __tablename__ = "name_word"
    __table_args__ = (Index(None, "subject_id", "word"), {"sqlite_with_rowid": False})

    found_in: Mapped[str] = mapped_column(BY_LETTER, primary_key=True)
    word: Mapped[str] = mapped_column(BY_LETTER, primary_key=True)
    subject_id: Mapped[UUID] = mapped_column(primary_key=True)


class Named(Row):
    """A row that is found by the words in some of its columns: `found_by`."""

    __abstract__ = True
    found_by: ClassVar[tuple[str, ...]]

    @property
    def found_in(self) -> str:
        """The list in which it is looked for."""
        return str(self.__tablename__)

    def name_words(self) -> Iterator[dict[str, str | UUID]]:
        """Yield the rows of its words."""
        texts = (getattr(self, name) for name in self.found_by)
        return name_words(texts, found_in=self.found_in, subject_id=self.id)


def name_words(
    texts: Iterable[str | None], *, found_in: str, subject_id: UUID
) -> Iterator[dict[str, str | UUID]]:
    """Yield the rows of the words in some texts, each word once."""
    for word in {word for text in texts if text for word in search_words(text)}:
        yield {"found_in": found_in, "word": word, "subject_id": subject_id}


@event.listens_for(Session, "after_flush")
def sync_name_words(session: Session, _context: object) -> None:
    """Keep the words in step with the rows that are written."""
    new = [row for row in session.new if isinstance(row, Named)]
    renamed = [row for row in session.dirty if isinstance(row, Named) and is_renamed(row)]
    words = [word for row in (*new, *renamed) for word in row.name_words()]
    if renamed:
        theirs = delete(NameWord).where(NameWord.subject_id == bindparam("renamed"))
        session.connection().execute(theirs, [{"renamed": row.id} for row in renamed])
    if words:
        session.connection().execute(insert(NameWord), words)


def is_renamed(row: Named) -> bool:
    """Tell whether one of the columns changed that a row is found by."""
    columns = inspect(row).attrs
    return any(columns[name].history.has_changes() for name in row.found_by)
