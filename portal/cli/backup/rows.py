"""Rows as lines of JSON that belong to no database, and back."""

import base64
import json
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from decimal import Decimal
from enum import Enum
from itertools import islice
from typing import Any
from uuid import UUID

from sqlalchemy import (
    JSON,
    Column,
    ColumnElement,
    Connection,
    Enum as EnumType,
    String,
    Table,
    insert,
    null,
    select,
    type_coerce,
)
from sqlalchemy.types import TypeDecorator

from portal.core.wording import NAMELESS
from portal.models.base import PersonName

BATCH = 500


@dataclass(frozen=True, kw_only=True)
class SavedTable:
    """The rows of a table, a line each, and what stands in them in which order."""

    name: str
    columns: Sequence[str]
    lines: Iterable[bytes]


def dump_all(connection: Connection, tables: Iterable[Table]) -> Iterator[SavedTable]:
    """Yield the tables by name with their rows."""
    for table in sorted(tables, key=lambda table: table.name):
        columns = [column.name for column in table.columns]
        yield SavedTable(name=table.name, columns=columns, lines=dump(connection, table))


def dump(connection: Connection, table: Table) -> Iterator[bytes]:
    """Yield the rows of a table by key, a line each, without holding them all."""
    order = list(table.primary_key.columns) or list(table.columns)
    result = connection.execute(
        select(*map(_stored_column, table.columns)).order_by(*order),
        execution_options={"yield_per": BATCH},
    )
    for row in result:
        yield json.dumps([_to_json(value) for value in row]).encode() + b"\n"


def load(connection: Connection, table: Table, saved: SavedTable) -> None:
    """Insert rows that `dump` wrote, as they were."""
    rows = read(table, saved)
    while batch := list(islice(rows, BATCH)):
        connection.execute(insert(table), batch)


def read(table: Table, saved: SavedTable) -> Iterator[dict[str, object]]:
    """Yield what to insert for each line. Raises ValueError for what the table would refuse."""
    named = [table.columns[name] for name in saved.columns]
    for line in saved.lines:
        values = zip(named, json.loads(line), strict=True)
        yield {column.name: _from_json(column, value) for column, value in values}


def _stored_column(column: Column[Any]) -> ColumnElement[Any]:
    """Return the column as it is kept: who was erased has no name, and reads as having one."""
    shown = isinstance(column.type, TypeDecorator) and isinstance(column.type.impl, String)
    return type_coerce(column, String()) if shown else column


def _to_json(value: object) -> object:
    if isinstance(value, Enum):
        return value.value
    if isinstance(value, date):  # a datetime is one too
        return value.isoformat()
    if isinstance(value, UUID | Decimal):
        return str(value)
    if isinstance(value, bytes):
        return base64.b64encode(value).decode("ascii")
    return value


def _from_json(column: Column[Any], value: Any) -> object:
    kind = column.type
    if isinstance(kind, JSON):  # None is a value in JSON; where a row may have none, it has none
        return null() if value is None and column.nullable else value
    if value is None:
        if not column.nullable:
            raise ValueError(f"{column} is empty")
        return None
    if isinstance(kind, PersonName) and value == NAMELESS:  # as older archives say it
        return ""
    if isinstance(kind, EnumType) and kind.enum_class:
        return kind.enum_class(value)
    python_type = (kind.impl_instance if isinstance(kind, TypeDecorator) else kind).python_type
    return READ.get(python_type, lambda same: same)(value)


READ: dict[type, Any] = {
    datetime: datetime.fromisoformat,
    date: date.fromisoformat,
    UUID: UUID,
    Decimal: Decimal,
    bytes: base64.b64decode,
}
