"""Rows of several selects, read in one statement: a desk shows much and asks little."""

from collections.abc import Mapping, Sequence
from typing import Any

from sqlalchemy import CompoundSelect, cast, literal, null, select, union_all

from portal.extensions import db
from portal.models import AnySelect, ResultRow


def read_together(parts: Mapping[str, AnySelect]) -> Sequence[ResultRow]:
    """Read the rows of several selects in one statement."""
    return db.session.execute(select_together(parts)).all() if parts else []


def select_together(parts: Mapping[str, AnySelect]) -> CompoundSelect[*tuple[Any, ...]]:
    """Select the rows of several selects; `part` is the name of the one that a row comes from.

    Each keeps its own order and limit. Columns of one name are of one type everywhere; those that
    a select does not have are None in its rows.
    """
    columns = {part: found.subquery().c for part, found in parts.items()}
    types = {column.name: column.type for own in columns.values() for column in own}
    missing = {name: cast(null(), type_).label(name) for name, type_ in types.items()}
    whole = [
        select(literal(part).label("part"), *(own.get(name, missing[name]) for name in types))
        for part, own in columns.items()
    ]
    return union_all(*whole)
