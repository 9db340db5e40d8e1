"""What companies told in figures, and the lists behind the numbers of reports to funders."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import String, cast, delete, select

from portal.extensions import db
from portal.members.privacy.retention.batches import execute_bulk
from portal.models import (
    Cohort,
    FigureRequest,
    FigureValue,
    FunderReport,
    Organisation,
    Participation,
    requested_figure,
)
from portal.platform import signals

#: What is true of reports that still have a list.
HAS_LISTS = cast(FunderReport.content, String).contains('"rows": [[')


def remove_figures(keys: Sequence[UUID], *, now: datetime) -> None:
    """Remove requests for figures with what was answered, and its copies in reports."""
    signals.send(signals.REPORT_LISTS_EXPIRED, now=now)
    clear_figure_lines(keys)
    execute_bulk(delete(FigureValue).where(FigureValue.request_id.in_(keys)))
    execute_bulk(delete(requested_figure).where(requested_figure.c.request_id.in_(keys)))
    execute_bulk(delete(FigureRequest).where(FigureRequest.id.in_(keys)))


def clear_figure_lines(keys: Sequence[UUID]) -> None:
    """Take companies out of their programmes' lists of figures, which go back to their start."""
    query = select(FigureRequest.organisation_id, Cohort.programme_id).where(
        FigureRequest.id.in_(keys)
    )
    query = query.join(FigureRequest.participation).join(Participation.cohort).distinct()
    companies = defaultdict(list)
    for organisation_id, programme_id in db.session.execute(query):
        companies[programme_id].append(organisation_id)
    reports = select(FunderReport).where(FunderReport.programme_id.in_(companies), HAS_LISTS)
    for report in db.session.scalars(reports.with_for_update()):
        ids, content = record_ids(companies[report.programme_id]), report.content
        sections = [
            without_lines(each, ids) if each["key"] == "figures" else each
            for each in content["sections"]
        ]
        changed = [each for each in content.get("changed_lists", ()) if each["key"] != "figures"]
        cleared = content | {"sections": sections, "changed_lists": changed}
        if cleared != content:
            report.content = cleared | {"figures_cleared": True}


def record_ids(organisation_ids: Sequence[UUID]) -> set[str]:
    """Return what reports know companies by: ids, before and after a merge, and their places."""
    merged = select(Organisation.id).where(Organisation.merged_into_id.in_(organisation_ids))
    places = select(Participation.id).where(Participation.organisation_id.in_(organisation_ids))
    asked = select(FigureRequest.participation_id).where(
        FigureRequest.organisation_id.in_(organisation_ids)
    )
    buyers = select(Organisation.merged_into_id).where(Organisation.id.in_(organisation_ids))
    others = db.session.scalars(merged.union(places, asked, buyers))
    return {str(id) for id in (*organisation_ids, *others) if id}


def without_lines(section: Mapping[str, Any], ids: Collection[str]) -> Mapping[str, object]:
    """Return a section of a report without the lines and shares of some companies.

    Reports of December 2026 have no shares, and lose all lines: these do not name their records.
    """
    lines = zip(section["rows"], section.get("records", ()), strict=False)
    other_lines = [(row, record) for row, record in lines if record not in ids]
    numbers = [
        without_shares(each, ids) if isinstance(each.get("who"), Mapping) else each
        for each in section["numbers"]
    ]
    rows, records = [row for row, _record in other_lines], [record for _row, record in other_lines]
    return {**section, "rows": rows, "records": records, "numbers": numbers}


def without_shares(number: Mapping[str, Any], ids: Collection[str]) -> Mapping[str, object]:
    """Return a number without what some companies brought to it; how many had closed stays."""
    who = {id: None if id in ids else share for id, share in number["who"].items()}
    closed = ["" if id in ids else id for id in number.get("closed", ())]
    return {**number, "who": who} | ({"closed": closed} if closed else {})


def clear_lists(keys: Sequence[UUID], *, now: datetime) -> None:
    """Empty the lists of reports. Their numbers stay, and whom they count, but nobody's share."""
    signals.send(signals.REPORT_LISTS_EXPIRED, now=now)
    for report in db.session.scalars(select(FunderReport).where(FunderReport.id.in_(keys))):
        sections = [without_lists(section) for section in report.content["sections"]]
        cleared = {"changed_lists": [], "older_aid": [], "lists_cleared": True}
        report.content = report.content | {"sections": sections} | cleared


def without_lists(section: Mapping[str, Any]) -> Mapping[str, object]:
    """Return a section of a report without its list, and without what each company brought."""
    numbers = [
        without_shares(
            number | {"who": dict.fromkeys(number.get("who", ()))}, number.get("closed", ())
        )
        for number in section["numbers"]
    ]
    return {**section, "rows": [], "records": [], "numbers": numbers}
