"""Rows of a list by what was typed: the beginning of any word of a name, an address or a number."""

from collections.abc import Callable
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, false, literal, select
from sqlalchemy.orm import InstrumentedAttribute

from portal.core.alphabet import LAST, search_words
from portal.extensions import db
from portal.models import NameWord
from portal.platform.paging import select_count

#: What more rows than these have is common.
COMMON = 2_000
#: More letters and words than these are not looked at.
LONGEST, MOST_WORDS = 100, 6


def are_called(
    typed: str,
    key: InstrumentedAttribute[UUID],
    *,
    found_in: str,
    is_of: Callable[[Select[UUID]], ColumnElement[bool]] | None = None,
    common: int | None = None,
) -> ColumnElement[bool]:
    """Return what is true of rows that have every word typed, each perhaps only begun.

    `key` is the id by which a row is found; `is_of` says what is true of the rows of some ids,
    where an index answers that better than it finds the key. What more than `common` rows have is
    asked of each row in the order of its list, which is quick if they are spread over it; what
    fewer have is gathered first.
    """
    words = search_words(typed[:LONGEST])[:MOST_WORDS]
    if not words:
        return false()
    most = COMMON if common is None else common
    begins = [
        and_(NameWord.found_in == found_in, NameWord.word >= word, NameWord.word < word + LAST)
        for word in words
    ]
    lookups = (select(NameWord.word).where(each) for each in begins)
    counts = [select_count(each, up_to=most + 1).scalar_subquery() for each in lookups]
    return and_(
        *(
            # The limit cuts nothing; without it PostgreSQL would ask row by row after all.
            (is_of or key.in_)(select(NameWord.subject_id).where(each).limit(most + 1))
            if count <= most
            else select(literal(1)).where(NameWord.subject_id == key, each).exists()
            for each, count in zip(begins, db.session.execute(select(*counts)).one(), strict=True)
        )
    )
