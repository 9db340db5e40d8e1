"""Rows of the name index for rows that are inserted without the session."""

from collections.abc import Iterator, Mapping
from typing import Any

from portal.models import Delegate, Organisation, Person
from portal.models.names import name_words

NAMED = {"delegate": Delegate, "organisation": Organisation, "person": Person}


def words_of(table: str, row: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the words of a row of a table; most tables have none."""
    if model := NAMED.get(table):
        texts = (row.get(name) for name in model.found_by)
        found_in = row["event_id"].hex if table == "delegate" else table
        yield from name_words(texts, found_in=found_in, subject_id=row["id"])
