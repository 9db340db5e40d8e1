"""The search index of the seeded rows, written in bulk."""

from collections.abc import Iterable

from sqlalchemy import Connection, func, select, text

from portal.models import SearchDocument
from portal.search import Document
from portal.search.index import values
from tests.bench.seeding.inserts import bulk_insert


def insert_documents(connection: Connection, documents: Iterable[tuple[str, Document]]) -> None:
    """Put documents in, each given with its kind; the database itself puts them in its index."""
    last = connection.scalar(select(func.max(SearchDocument.number))) or 0
    bulk_insert(connection, SearchDocument.__table__, (
        {"number": number, "kind": kind, "subject_id": each.subject_id, "language": each.language,
         **values(each, kind=kind)}
        for number, (kind, each) in enumerate(documents, last + 1)
    ))  # fmt: skip


def advance_sequence(connection: Connection) -> None:
    """Move PostgreSQL's sequence past the numbers that were inserted."""
    if connection.dialect.name == "postgresql":
        counter = "pg_get_serial_sequence('search_document', 'number')"
        last = connection.scalar(select(func.max(SearchDocument.number)))
        connection.execute(text(f"SELECT setval({counter}, :last)"), {"last": last})
