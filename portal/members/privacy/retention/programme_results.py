"""What companies told in figures, and the lists behind the numbers of reports to funders."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import String, cast, delete, select

from portal.extensions import db
from portal.members.privacy.retention.guests import write
from portal.models import FigureRequest, FigureValue, FunderReport, requested_figure
from portal.platform import signals

#: What is true of reports that still have a list.
HAS_LISTS = cast(FunderReport.content, String).contains('"rows": [[')


def remove_figures(keys: Sequence[UUID], *, now: datetime) -> None:
    """Remove requests for figures with what was answered."""
    write(delete(FigureValue).where(FigureValue.request_id.in_(keys)))
    write(delete(requested_figure).where(requested_figure.c.request_id.in_(keys)))
    write(delete(FigureRequest).where(FigureRequest.id.in_(keys)))


def clear_lists(keys: Sequence[UUID], *, now: datetime) -> None:
    """Empty the lists of reports. Their numbers stay, and whom they count, but nobody's share."""
    signals.send(signals.REPORT_LISTS_EXPIRED, now=now)
    for report in db.session.scalars(select(FunderReport).where(FunderReport.id.in_(keys))):
        sections = [without_lists(section) for section in report.content["sections"]]
        cleared = {"sections": sections, "changed_lists": [], "lists_cleared": True}
        report.content = report.content | cleared


def without_lists(section: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a section of a report without its list, and without what each company brought."""
    numbers = [
        number | {"who": dict.fromkeys(number.get("who", ()))} for number in section["numbers"]
    ]
    return {**section, "rows": [], "records": [], "numbers": numbers}
