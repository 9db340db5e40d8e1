"""Files in the store that no row names, so that no deletion or erasure finds them."""

import re
from dataclasses import dataclass
from datetime import datetime, timedelta

from sqlalchemy import select

from portal.extensions import db
from portal.models import StoredFile
from portal.platform import files

#: A folder and a UUIDv7, which begins with its milliseconds. Any other key is not the portal's.
KEY = re.compile(
    rf"[a-z_]+/(?P<time>[0-9a-f]{{12}})7[0-9a-f]{{3}}[89ab][0-9a-f]{{15}}(\.{files.SMALL_WIDTH})?"
)
#: Bytes are stored before their row is committed.
GRACE = timedelta(days=1)


@dataclass(frozen=True)
class Orphans:
    """Keys without a row: those that can go, and those that are too new to tell."""

    old: list[str]
    recent: list[str]


def keys_in_use() -> set[str]:
    """Return the keys of all rows, with those of their small renditions."""
    keys = db.session.scalars(select(StoredFile.key)).all()
    return {*keys, *map(files.small_key, keys)}


def find_orphans(in_use: set[str], *, now: datetime) -> Orphans:
    """Compare the store with the keys in use.

    A file is old only if a later one is in use: an empty or outdated database, or that of another
    store, cannot tell who needs it.
    """
    # The time in a key survives a restore; the store's own does not.
    matches = filter(None, map(KEY.fullmatch, files.every_key()))
    stored_at = {match.string: int(match["time"], 16) / 1000 for match in matches}
    newest = max((stored_at[key] for key in stored_at.keys() & in_use), default=0)
    cutoff = min(newest, (now - GRACE).timestamp())
    unused = sorted(stored_at.keys() - in_use)
    return Orphans(
        old=[key for key in unused if stored_at[key] < cutoff],
        recent=[key for key in unused if stored_at[key] >= cutoff],
    )
