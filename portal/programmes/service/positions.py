"""Reordering of rows by their `position`."""

from typing import Protocol, TypeVar

from portal.core.errors import Missing


class Positioned(Protocol):
    """Anything that has a place among others."""

    position: int


P = TypeVar("P", bound=Positioned)


def shift_row(rows: list[P], row: P, *, up: bool) -> bool:
    """Move a row one place; number all afresh, so that old gaps and ties are gone.

    Returns False when it stood at the edge already. Raises Missing when somebody removed it.
    """
    if row not in rows:
        raise Missing
    place = rows.index(row)
    goal = place - 1 if up else place + 1
    if not 0 <= goal < len(rows):
        return False
    rows.insert(goal, rows.pop(place))
    number_rows(rows)
    return True


def number_rows(rows: list[P]) -> None:
    """Number rows as they stand, from 1."""
    for position, row in enumerate(rows, start=1):
        if row.position != position:
            row.position = position
