"""By when an answer is owed, and what stands in the way of one or of a clearing."""

from datetime import UTC, datetime, time, timedelta
from zoneinfo import ZoneInfo

from portal.core.dates import months_after
from portal.core.wording import N_, Sentence
from portal.models import PrivacyRequest, RetentionRun
from portal.platform import cluster

#: Within how many calendar months an answer is owed; and with reasons, how many more.
MONTHS, MORE_MONTHS = 1, 2

EXTENDED = Sentence(N_("The time was extended once already."))
TOO_LATE = Sentence(N_("The time is over. It can be extended only before it ends."))
COUNT_AGAIN = Sentence(N_("The periods were changed since this was counted. Count again."))


def due_at(received_at: datetime, zone: str, *, months: int = MONTHS) -> datetime:
    """Return the first moment that is too late: the midnight that ends the last day."""
    local = ZoneInfo(zone)
    last = months_after(received_at.astimezone(local).date(), months)
    return datetime.combine(last + timedelta(days=1), time(), local).astimezone(UTC)


def is_late(request: PrivacyRequest, *, now: datetime) -> bool:
    """Tell whether an answer is owed for too long."""
    return request.closed_at is None and now >= request.due_at


def cannot_extend(request: PrivacyRequest, *, now: datetime) -> Sentence | None:
    """Say why the time cannot be extended."""
    if request.extended_at is not None:
        return EXTENDED
    return TOO_LATE if is_late(request, now=now) else None


def outdated_count(run: RetentionRun, *, now: datetime) -> Sentence | None:
    """Say that a run was counted with other periods: it would clear what nobody agreed to."""
    current = cluster.note_years(), cluster.figure_years(), cluster.ledger_years()
    return COUNT_AGAIN if (run.note_years, run.figure_years, run.ledger_years) != current else None
