"""What the room puts on desks: each subject selects its rows, and one statement reads them all."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Protocol
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Integer,
    Select,
    String,
    Uuid,
    cast,
    literal,
    null,
    select,
    type_coerce,
    union_all,
)

from portal.extensions import db
from portal.models import Actor
from portal.models.base import Moment, PersonName
from portal.web.panels import DeskItem

#: A desk shows no more of one kind: the oldest, unless the kind has an order of its own.
MOST = 30
#: What a row may hold, by name; what a subject leaves out is empty.
TYPES: dict[str, Any] = {
    "id": Uuid(),
    "slug": String(),
    "name_en": String(),
    "name_nb": String(),
    "text": String(),
    "person": PersonName(),
    "whose": String(),
    "number": Integer(),
    "at": Moment(),
}
#: Selects the columns of a `DeskRow`, in their order.
DeskQuery = Select[UUID, str, str, str, str, str, str, int, datetime]


class DeskRow(Protocol):
    """A row of a `DeskQuery`. A column that its query leaves out is None."""

    id: UUID
    slug: str
    name_en: str
    name_nb: str
    text: str
    person: str
    whose: str
    number: int
    at: datetime


class DeskRowsQuery(Protocol):
    """A query for the rows of one kind of desk line."""

    def __call__(self, *, actor: Actor, now: datetime) -> DeskQuery | None:
        """Select the rows through `columns`, or nothing where this person has none."""


@dataclass(frozen=True, kw_only=True)
class DeskLineKind:
    """One kind of line: its rows, and how a row reads."""

    key: str
    rows: DeskRowsQuery
    line: Callable[[DeskRow], DeskItem]


PARTS: dict[str, DeskLineKind] = {}


def register_kinds(*parts: DeskLineKind) -> None:
    """Add kinds of lines: once, however often an app is made."""
    PARTS.update({part.key: part for part in parts})


def columns(**expressions: object) -> Sequence[ColumnElement[Any]]:
    """Return the columns of a row in their order; those that are not given are empty."""
    empty = {name: cast(null(), kind) for name, kind in TYPES.items() if name not in expressions}
    typed_columns = {name: type_coerce(column, TYPES[name]) for name, column in expressions.items()}
    return [(typed_columns | empty)[name].label(name) for name in TYPES]


def desk_lines(*, actor: Actor, now: datetime) -> Iterator[DeskItem]:
    """Yield what the room has for this person: at most one statement."""
    selects = []
    for part in PARTS.values():
        rows = part.rows(actor=actor, now=now)
        if rows is not None:
            some = rows.order_by("at", "slug", "id").limit(MOST).subquery()
            selects.append(select(literal(part.key).label("part"), *some.c))
    if selects:
        for row in db.session.execute(union_all(*selects)):
            yield PARTS[row.part].line(row)
