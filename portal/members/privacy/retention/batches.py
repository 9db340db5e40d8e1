"""A retention rule: which rows are due, and how they are cleared.

Cleared rows are no longer due, so an interrupted run can go on, and a second changes nothing.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any, Protocol

from sqlalchemy import (
    ColumnElement,
    Executable,
    Select,
    delete,
    func,
    insert,
    literal,
    or_,
    select,
    update,
)
from sqlalchemy.orm import InstrumentedAttribute

from portal.core.wording import N_
from portal.extensions import db
from portal.models import AuditEvent, AuditRedaction
from portal.models.base import Moment

#: So much is cleared at once; others who write wait no longer than for this.
BATCH = 500
#: So much is counted; a preview says "or more" then.
MOST = 100_000


class DueQuery(Protocol):
    """What selects the keys of the rows that are due."""

    def __call__(self, *, now: datetime) -> Select[object]:
        """Select them, as they are due at a moment."""


class ClearingFunction(Protocol):
    """What clears some rows."""

    def __call__(self, keys: Sequence[Any], /, *, now: datetime) -> object:
        """Clear the rows with these keys."""


@dataclass(frozen=True, kw_only=True)
class RetentionRule:
    """A retention rule. `nightly` rules run by themselves.

    `after` may have a gap for the years that the cluster keeps `notes` or `figures`.
    `batch_size` stands in place of `BATCH` where one row takes long to clear.
    """

    key: str
    label: str
    after: str
    because: str
    due: DueQuery
    clear: ClearingFunction
    nightly: bool = False
    batch_size: int | None = None


def older_than(
    *columns: InstrumentedAttribute[datetime | None], than: timedelta
) -> Callable[[datetime], ColumnElement[bool]]:
    """Return what is true of rows one of whose moments was longer ago."""
    return lambda now: or_(*(column < now - than for column in columns))


def due_selector(
    key: InstrumentedAttribute[object],
    *so: ColumnElement[bool],
    when: Callable[[datetime], ColumnElement[bool]],
) -> DueQuery:
    """Return what selects the keys of the rows that are due."""
    return lambda *, now: select(key).where(*so, when(now)).order_by(key)


def row_deleter(key: InstrumentedAttribute[object]) -> ClearingFunction:
    """Return what deletes rows by their keys."""

    def clear(keys: Sequence[object], *, now: datetime) -> None:
        gone = delete(key.class_).where(key.in_(keys))
        db.session.execute(gone, execution_options={"synchronize_session": False})

    return clear


def column_clearer(key: InstrumentedAttribute[object], **values: object) -> ClearingFunction:
    """Return what empties columns of rows by their keys."""

    def clear(keys: Sequence[object], *, now: datetime) -> None:
        emptied = update(key.class_).where(key.in_(keys)).values(**values)
        db.session.execute(emptied, execution_options={"synchronize_session": False})

    return clear


NOT_NEEDED = N_("Kept no longer than it is needed (GDPR, article 5 no. 1 e).")


def expiring_rows(
    key: str,
    column: InstrumentedAttribute[object],
    *moments: InstrumentedAttribute[datetime | None],
    than: timedelta,
    label: str,
    after: str,
    because: str,
) -> RetentionRule:
    """Return the rule about rows that are removed some time after they are over, every night."""
    return RetentionRule(
        key=key,
        label=label,
        after=after,
        because=because,
        due=due_selector(column, when=older_than(*moments, than=than)),
        clear=row_deleter(column),
        nightly=True,
    )


def count_due(rule: RetentionRule, *, now: datetime) -> int:
    """Count what is due by a rule, at most so much."""
    some = rule.due(now=now).order_by(None).limit(MOST).subquery()
    return db.session.scalar(select(func.count()).select_from(some)) or 0


def clear_batch(rule: RetentionRule, *, now: datetime) -> int:
    """Clear some of what is due by a rule. Return how much.

    The rows are locked as they are listed: of one that somebody is changing, the database waits
    for the change and asks again whether it is due.
    """
    due = rule.due(now=now).limit(rule.batch_size or BATCH)
    keys = db.session.scalars(due.with_for_update(of=due.selected_columns[0])).all()
    if keys:
        rule.clear(keys, now=now)
    return len(keys)


def execute_bulk(statement: Executable) -> None:
    """Run a bulk statement without synchronising the session."""
    db.session.execute(statement, execution_options={"synchronize_session": False})


def empty_audit_notes(about: ColumnElement[bool], *, now: datetime) -> None:
    """Empty reasons in the timelines, and note in which lines: as when their writer is erased."""
    noted = (about, AuditEvent.actor_id.is_not(None), AuditEvent.note != "")
    known = select(AuditRedaction.seq).where(AuditRedaction.seq == AuditEvent.seq)
    lines = select(AuditEvent.seq, AuditEvent.actor_id, literal(now, Moment()))
    new = lines.where(*noted, ~known.exists())
    execute_bulk(insert(AuditRedaction).from_select(["seq", "person_id", "at"], new))
    execute_bulk(update(AuditEvent).where(*noted).values(note=""))
