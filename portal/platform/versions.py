"""Two people editing one thing: the second is shown what the first saved, and loses nothing."""

from collections.abc import Mapping
from hashlib import sha256

from sqlalchemy.orm.attributes import flag_modified

from portal.core.errors import Clash
from portal.models import Row


def require_version(row: Row, version: int | None, *, theirs: Mapping[str, object]) -> None:
    """Insist that nobody saved since this version was read. `theirs` is by field of the form.

    Raises Clash, which shows the form again with both texts.
    """
    if row.version != version:
        raise Clash(theirs, version=row.version)


def bump_version(row: Row) -> None:
    """Count a change of what belongs to a row, but stands in other tables, as one of the row."""
    flag_modified(row, "created_at")


def short_hash(*parts: object) -> str:
    """Return what a page carries in place of a version, where it shows several rows."""
    return sha256(repr(parts).encode()).hexdigest()[:16]
