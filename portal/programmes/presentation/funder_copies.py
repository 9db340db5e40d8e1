"""The funder's copy of a report: a document, and a workbook with its code book."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any

from portal.core.wording import N_
from portal.models import FunderReport, ReportState
from portal.platform import cluster, language
from portal.platform.documents import write_pdf
from portal.platform.language import localized_text, translate
from portal.programmes.presentation.funder_reports import (
    NOT_DISCLOSED,
    SECTIONS,
    UNITS,
    changes_in,
    days_of_last,
    describe_gaps,
    disclosed_numbers,
    document_rows,
    explain_number,
    head_changes,
    headings,
    list_rows,
    localized_name,
    name_change,
    name_number,
    sections_of,
    shows_value,
    write_change,
    write_coverage,
    write_number,
    write_value,
)
from portal.programmes.rules.funder_reports import (
    ChangedNumber,
    ReportNumber,
    ReportSection,
    Shares,
)

#: The lists that a funder gets: names, dates, and aid by company.
FOR_FUNDERS = ("companies", "aid", "money")
#: The column that funders get only as totals.
IN_TOTALS = "participation_state"
#: How columns of names and words share the width that days, numbers and sums leave.
WIDTHS: Mapping[str, float] = {
    "company": 1.5, "cohort": 1, "aid_kind": 1, "legal_basis": 1, "purpose": 2, "budget_line": 1,
}  # fmt: skip
#: What the code book says of the columns whose heading leaves a question open.
MEANINGS: Mapping[str, str] = {
    "joined_on": N_("When the company began in this cohort. It has a line for each of its places."),
    "left_on": N_("When its place ended; empty if it still took part when the report was made."),
    "granted_on": N_("The day from which the aid counts towards the company’s ceiling."),
    "euro": N_("At the rate of the grant. A sum below zero takes aid back."),
    "kroner": N_("Empty where the aid was valued in another currency."),
    "budget": N_("In kroner, for the whole year; empty for a year outside the period."),
    "spent": N_("In kroner, paid in the period; empty where nothing was entered."),
}
#: Stands in the name of a file.
DRAFT = N_("draft")


def for_funder(section: ReportSection) -> ReportSection:
    """Remove the participation state from a list.

    Reports that were handed over with those numbers public keep the column.
    """
    if IN_TOTALS not in section.columns or all(number.public for number in section.numbers):
        return section
    at = section.columns.index(IN_TOTALS)
    return replace(
        section,
        columns=[*section.columns[:at], *section.columns[at + 1 :]],
        rows=[[*row[:at], *row[at + 1 :]] for row in section.rows],
    )


def disclosed_changes(report: FunderReport) -> Sequence[ChangedNumber]:
    """Return what a funder reads of the changes since the last report."""
    return [change for change in changes_in(report) if change.public]


def name_file(report: FunderReport) -> str:
    """Return the name of a report's files, without their ending."""
    name = f"{report.programme.slug}-{report.from_on}-{report.to_on}"
    return name if report.state is ReportState.HANDED_OVER else f"{name}-{translate(DRAFT)}"


def describe_draft(report: FunderReport) -> str:
    """Say that a report is a draft, and of which day; nothing of one that was handed over."""
    if report.state is ReportState.HANDED_OVER:
        return ""
    return translate(N_("Draft, as of %(day)s"), day=language.day(report.made_at))


def name_sender() -> str:
    """Return who sends reports."""
    profile = cluster.profile()
    return profile.name if profile else ""


def sender_of(report: FunderReport) -> str:
    """Return who sends a report; of one that was handed over, as they were called then."""
    return report.content.get("sender") or name_sender()


def write_workbook(
    report: FunderReport, earlier: Mapping[str, Sequence[Shares]]
) -> tuple[Sequence[Sequence[object]], Mapping[str, Sequence[Sequence[object]]]]:
    """Return the sheets of the funder's copy: the numbers, then the lists and the code book."""
    sections = sections_of(report)
    first: list[Sequence[object]] = [
        [translate(heading) for heading in
         (N_("Section"), N_("What"), N_("At the start"), N_("Value"), N_("Unit"), N_("Covers"))],
        *rows_about(report),
    ]  # fmt: skip
    book = [[translate(N_("What")), translate(N_("What it means"))]]
    for section in sections:
        for number, text in disclosed_numbers(section, earlier):
            cells = cells_of(number, text) if shows_value(text) else ("", text, "")
            first.append([translate(SECTIONS[section.key]), name_number(number), *cells])
            book.append([name_number(number), explain_number(number)])
    first += [[translate(N_("Method and gaps")), gap] for gap in describe_gaps(report)]
    sheets: dict[str, Sequence[Sequence[object]]] = {}
    for section in (for_funder(each) for each in sections if each.key in FOR_FUNDERS):
        sheets[translate(SECTIONS[section.key])[:31]] = [headings(section), *list_rows(section)]
        book += explain_columns(section)
    if changes := disclosed_changes(report):
        sheets[translate(N_("Changes in the last report"))] = rows_of_changes(report, changes)
    return first, sheets | {translate(N_("Code book")): book}


def explain_columns(section: ReportSection) -> list[list[str]]:
    """Return the lines of the code book about a list, each named by its sheet and heading."""
    return [
        [f"{translate(SECTIONS[section.key])}: {heading}", translate(MEANINGS[column])]
        for column, heading in zip(section.columns, headings(section), strict=True)
        if column in MEANINGS
    ]


def rows_about(report: FunderReport) -> Sequence[Sequence[object]]:
    """Return what the first sheet says before the numbers: whose report it is, and of what time."""
    facts = (
        (N_("Sender"), sender_of(report)),
        (N_("Programme"), name_programme(report)),
        (N_("First day"), report.from_on),
        (N_("Last day"), report.to_on),
        (N_("As of"), language.day_of(report.made_at, language.zone())),
        (N_("Stands"), describe_draft(report)),
    )
    return [
        *([translate(N_("Report")), translate(what), "", value] for what, value in facts if value),
        *([translate(N_("Comment")), line] for line in report.comment.splitlines() if line),
    ]


def rows_of_changes(
    report: FunderReport, changes: Sequence[ChangedNumber]
) -> Sequence[Sequence[object]]:
    """Return the sheet of what has changed in the last report."""
    days = days_of_last(report)
    last = N_("Last report, for %(first)s to %(last)s") if days else N_("Last report")
    return [
        [translate(N_("What")), translate(last, **days), translate(N_("Now")),
         translate(N_("Unit"))],
        *([name_change(each), in_units(each.was, each.unit), in_units(each.now, each.unit),
           name_unit(each.unit)]
          for each in changes),
    ]  # fmt: skip


def cells_of(number: ReportNumber, text: str) -> Sequence[object]:
    """Return a number as a spreadsheet counts with it: at the start, now, its unit, its reach."""
    if number.value is None or (number.name and not number.who):
        return "", write_number(number), ""
    before = "" if number.before is None else in_units(number.before, number.unit)
    if text != write_number(number):  # the text for funders leaves the start out
        before = translate(NOT_DISCLOSED)
    reach = write_coverage(number, exactly=False)
    return before, in_units(number.value, number.unit), name_unit(number.unit), reach


def name_unit(unit: str) -> str:
    """Return what a unit is called; what is counted has none."""
    return translate(UNITS.get(unit, ""))


def in_units(value: int | None, unit: str) -> int | float | str:
    """Return a value in whole units: sums of money and figures are kept in hundredths."""
    if value is None:
        return write_value(value, unit)
    return value if unit == "number" else value / 100


def write_document(
    report: FunderReport, earlier: Mapping[str, Sequence[Shares]], *, now: datetime
) -> bytes:
    """Write the funder's copy as a document."""
    title = translate(N_("Report on %(programme)s"), programme=name_programme(report))
    parts = [document_part(section, earlier) for section in sections_of(report)]
    if changes := disclosed_changes(report):
        numbers = [{"name": name_change(each), "value": write_change(each)} for each in changes]
        parts.append({"heading": head_changes(report), "numbers": numbers})
    content = {
        "sender": sender_of(report),
        "period": f"{language.day(report.from_on)} – {language.day(report.to_on)}",
        "draft": describe_draft(report),
        "comment": report.comment.split("\n") if report.comment else [],
        "parts": parts,
        "columns": [translate(N_("What")), translate(N_("Value"))],
        "method": translate(N_("Method and gaps")),
        "gaps": list(describe_gaps(report)),
    }
    return write_pdf("report", title, content, at=report.handed_over_at or now)


def name_programme(report: FunderReport) -> str:
    """Return what a programme is called; in a report that was handed over, as it was then."""
    stored = report.content.get("programme")
    return localized_name(stored) if stored else str(localized_text(report.programme, "name"))


def document_part(
    section: ReportSection, earlier: Mapping[str, Sequence[Shares]]
) -> dict[str, Any]:
    """Return a section as the document shows it: its numbers, and the list that funders get."""
    numbers = [
        {
            "name": name_number(number), "means": explain_number(number), "value": text,
            "covers": write_coverage(number, exactly=False) if shows_value(text) else "",
        }
        for number, text in disclosed_numbers(section, earlier)
    ]  # fmt: skip
    part = {"heading": translate(SECTIONS[section.key]), "numbers": numbers}
    has_list = section.key in FOR_FUNDERS and section.rows
    return part | {"columns": columns_in_document(for_funder(section))} if has_list else part


def columns_in_document(section: ReportSection) -> Sequence[Mapping[str, object]]:
    """Return the columns of a list; what is empty all the way down is left out."""
    columns = zip(section.columns, headings(section), *document_rows(section), strict=True)
    return [
        {"heading": heading, "width": WIDTHS.get(key, 0), "cells": cells}
        for key, heading, *cells in columns
        if any(cells)
    ]
