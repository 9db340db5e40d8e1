"""Bulk inserts: `executemany` on SQLite, `COPY` on PostgreSQL."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from operator import itemgetter
from typing import Any

from sqlalchemy import Connection, Table

from portal.models import NameWord
from tests.support.names import NAMED, words_of


def bulk_insert(connection: Connection, table: Table, rows: Iterable[Mapping[str, Any]]) -> None:
    """Put rows into a table, with the words by which they are found; all have the same columns."""
    if table.name in NAMED:
        rows = list(rows)
        words = [word for row in rows for word in words_of(table.name, row)]
        bulk_insert(connection, NameWord.__table__, words)
    rows = iter(rows)
    first = next(rows, None)
    if first is None:
        return
    defaults = {
        column.name: column.default.arg
        for column in table.columns
        if column.name not in first and column.default is not None and column.default.is_scalar
    }
    names = [*defaults, *first]
    whole = (defaults | row for row in chain([first], rows))
    values = bind_values(connection, [table.c[name] for name in names], whole)
    columns = ", ".join(f'"{name}"' for name in names)
    cursor: Any = connection.connection.cursor()
    if connection.dialect.name == "sqlite":
        gaps = ", ".join("?" * len(names))
        into = f'INSERT INTO "{table.name}" ({columns}) VALUES ({gaps})'  # noqa: S608 - our names
        cursor.executemany(into, values)
    else:
        with cursor.copy(f'COPY "{table.name}" ({columns}) FROM STDIN') as copy:
            for row in values:
                copy.write_row(row)


def bind_values(
    connection: Connection, columns: Sequence[Any], rows: Iterable[Mapping[str, Any]]
) -> Iterator[Sequence[Any]]:
    """Yield the values of rows, converted for the database driver."""
    dialect = connection.dialect
    processors = [column.type.dialect_impl(dialect).bind_processor(dialect) for column in columns]
    changing = [(place, processor) for place, processor in enumerate(processors) if processor]
    pick = itemgetter(*(column.name for column in columns))
    for row in rows:
        values = list(pick(row))
        for place, processor in changing:
            values[place] = processor(values[place])
        yield values
