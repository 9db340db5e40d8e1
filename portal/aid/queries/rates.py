"""Which exchange rates were entered by hand, and by whom."""

import re
from dataclasses import replace
from datetime import date
from decimal import Decimal

from sqlalchemy import select

from portal.aid.audit_actions import AidAction
from portal.extensions import db
from portal.models import AuditEvent, Cluster
from portal.platform import audit, language
from portal.platform.exchange_rates import write_rate
from portal.platform.paging import PageOfRows

#: How `enter_rate` begins its note in the audit, which is the same in every language.
NOTED = re.compile(r"\A(?P<day>\d{4}-\d\d-\d\d): 1 EUR = (?P<rate>[\d.]+)")


def entered_rates(mark: str | None) -> PageOfRows:
    """Return a page of the rates that were entered, also those corrected since, newest first."""
    cluster_id = db.session.scalars(select(Cluster.id)).one()
    is_rate = AuditEvent.action == AidAction.RATE_ENTERED.value
    history = audit.timeline_of(Cluster, cluster_id, mark, internal=True, most=10, only=is_rate)
    rows = [replace(row, note=NOTED.sub(localize_rate, row.note)) for row in history.rows]
    return replace(history, rows=rows)


def localize_rate(noted: re.Match[str]) -> str:
    """Write a day and its rate in the reader's language."""
    day, rate = date.fromisoformat(noted["day"]), Decimal(noted["rate"])
    return f"{language.day(day)}: 1 EUR = {write_rate(rate)}"
