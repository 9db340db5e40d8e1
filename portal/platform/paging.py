"""Lists a page at a time, by key: as fast at the end of a long list as at its beginning."""

import base64
import binascii
import json
import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Integer,
    Select,
    TypeDecorator,
    func,
    literal,
    literal_column,
    select,
    tuple_,
)

from portal.core.errors import Refused
from portal.core.legible import without_controls
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import AnySelect

SIZE = 25
#: No name that a list is sorted by makes a mark as long as this.
LONGEST_MARK = 4000
BASE64URL = re.compile(r"[A-Za-z0-9_=-]+")
#: What a database calls a whole number ends here.
MOST = 2**31
#: The rows of one spreadsheet.
MOST_IN_FILE = 50_000
TOO_MANY = N_("These are more than %(most)s rows, too many for one file. Filter the list first.")


@dataclass(frozen=True)
class Order:
    """How a list is sorted: an indexed column, a key as the last tie-breaker, a direction.

    Where the key alone is the order, it is the column too.
    """

    column: Any
    key: Any
    descending: bool = False

    @property
    def columns(self) -> Sequence[Any]:
        """Return what the rows are sorted by, one after the other."""
        return (self.key,) if self.column is self.key else (self.column, self.key)


@dataclass(frozen=True)
class PageCursor:
    """Where a page begins: after the row with this value and key, or before it."""

    value: object
    key: object
    back: bool


@dataclass(frozen=True)
class PageOfRows:
    """Some rows of a list, and where the list goes on. The marks are opaque to everybody else."""

    rows: Sequence[Any]
    next: str | None
    previous: str | None


def page(
    rows: AnySelect,
    order: Order,
    mark: str | None,
    *,
    size: int = SIZE,
) -> PageOfRows:
    """Fetch one page of a list: one statement, one row more than shown, no OFFSET, no count.

    The statement selects one model, whose objects are returned, or columns, among them those of the
    order. Where no row is left beyond the mark, the first page is returned.
    """
    place = read_mark(mark, order)
    backwards = place is not None and place.back
    descending = order.descending != backwards
    rest = rows.where(is_beyond(place, order, descending=descending)) if place else rows
    sort = [column.desc() if descending else column for column in order.columns]
    fetched = fetch(rest.order_by(None).order_by(*sort).limit(size + 1))
    if place and not fetched:  # its rows were dealt with: the list is not empty for that
        return page(rows, order, None, size=size)
    more, fetched = len(fetched) > size, fetched[:size]
    if backwards:
        fetched.reverse()
    has_next, has_previous = (True, more) if backwards else (more, place is not None)
    return PageOfRows(
        rows=fetched,
        next=make_mark(fetched[-1], order, back=False) if has_next else None,
        previous=make_mark(fetched[0], order, back=True) if has_previous else None,
    )


def fetch(rows: AnySelect) -> list[Any]:
    """Return the objects of the model that a statement selects, or its rows of columns."""
    selected = rows.column_descriptions
    if len(selected) == 1 and selected[0]["expr"] is selected[0]["entity"]:
        return list(db.session.scalars(rows).unique().all())
    return list(db.session.execute(rows).all())


def fetch_for_file(rows: AnySelect, *, most: int | None = None) -> list[Any]:
    """Fetch a whole list. Raises Refused where it is too long: a cut file would pass for whole."""
    most = most or MOST_IN_FILE
    fetched = fetch(rows.limit(most + 1))
    if len(fetched) > most:
        raise Refused(Sentence(TOO_MANY, {"most": most}))
    return fetched


def select_count(rows: AnySelect, *, up_to: int) -> Select[int]:
    """Select how many rows there are, up to a number: a long list costs no more than a short one.

    No column is read, so that an index answers without its table.
    """
    one = literal_column("1", Integer)
    some = rows.with_only_columns(one, maintain_column_froms=True).limit(up_to)
    return select(func.count()).select_from(some.subquery())


def is_beyond(place: PageCursor, order: Order, *, descending: bool) -> ColumnElement[bool]:
    """Return what is true of the rows after a place in the list.

    The two are compared as a pair: an index then goes straight to the place, where an OR of the
    same meaning would read the list from its beginning.
    """
    values = zip((place.value, place.key), order.columns, strict=False)
    there = tuple_(*(literal(value, column.type) for value, column in values))
    here = tuple_(*order.columns)
    return here < there if descending else here > there


def make_mark(row: object, order: Order, *, back: bool) -> str:
    """Write down a place in a list as text that fits in an address."""
    value = getattr(row, order.column.key)
    kind, plain = "is", value
    if isinstance(value, datetime):
        kind, plain = "at", value.isoformat()
    elif isinstance(value, date):
        kind, plain = "on", value.isoformat()
    elif isinstance(value, UUID):
        kind, plain = "id", value.hex
    key = getattr(row, order.key.key)
    text = json.dumps([kind, plain, key.hex if isinstance(key, UUID) else key, back])
    return base64.urlsafe_b64encode(text.encode()).decode().rstrip("=")


def read_mark(mark: str | None, order: Order) -> PageCursor | None:
    """Read a place in a list; what we never wrote, or for another list, leads to the beginning."""
    if not mark or len(mark) > LONGEST_MARK or not BASE64URL.fullmatch(mark):
        return None
    try:
        text = base64.urlsafe_b64decode(mark + "=" * (-len(mark) % 4))
        kind, value, key, back = json.loads(text)
        readers: dict[str, Callable[[str], object]] = {
            "at": parse_moment,
            "on": date.fromisoformat,
            "id": UUID,
        }
        read = readers[kind](value) if kind in readers else value
        key = UUID(key) if isinstance(key, str) else key
        place = PageCursor(read, key, back=bool(back))
    except (ValueError, TypeError, AttributeError, RecursionError, OverflowError, binascii.Error):
        return None
    return place if fits_column(read, order.column) and fits_column(key, order.key) else None


def parse_moment(text: str) -> datetime:
    """Read a moment. Raises ValueError for one without a zone, OverflowError outside all time."""
    read = datetime.fromisoformat(text)
    if read.tzinfo is None:
        raise ValueError
    return read.astimezone(UTC)


def fits_column(value: object, column: Any) -> bool:
    """Tell whether a value could stand in a column that the list is sorted by."""
    kind = column.type
    wanted: type = (kind.impl_instance if isinstance(kind, TypeDecorator) else kind).python_type
    if isinstance(value, str):
        return issubclass(str, wanted) and without_controls(value) == value
    if isinstance(value, int):
        return wanted is int and type(value) is int and abs(value) < MOST
    return isinstance(value, wanted)
