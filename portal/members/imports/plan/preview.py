"""The preview: plans stored beside their rows as JSON, and read back for display."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from portal.core.wording import Bilingual, Sentence
from portal.members.imports.plan.row_plan import RowPlan
from portal.members.imports.reader.company_register import mark_of
from portal.members.imports.reader.layout import cells_by_field
from portal.members.imports.reader.values import RowFinding
from portal.models import ImportRow, MemberImport

#: A row is known to people by the first of these that it has, of its person and its organisation.
KNOWN_BY = (
    (("person_name",), ("given_name", "family_name"), ("email",)),
    (("display_name",), ("legal_name",), ("number",)),
)


def store_preview(row: ImportRow, plan: RowPlan) -> None:
    """Store the plan of a row on it."""
    row.verdict, row.mark = plan.verdict, mark_of(plan.values)
    row.registered = dict(plan.values.registered)
    row.steps = [to_json(step) for step in plan.steps]
    store_findings(row, plan.findings)


def store_findings(row: ImportRow, findings: Sequence[RowFinding]) -> None:
    """Store the errors of a row on it."""
    row.findings = [
        {"field": each.field, "typed": each.typed, "reason": to_json(each.reason)}
        for each in findings
    ]


def to_json(value: object) -> object:
    """Return a sentence, or what stands in a gap of one, as JSON."""
    if isinstance(value, Sentence):
        return {
            "text": value.text,
            "values": {gap: to_json(each) for gap, each in value.values.items()},
        }
    if isinstance(value, Bilingual):
        return {"en": value.en, "nb": value.nb}
    if isinstance(value, date):
        return {"day": value.isoformat()}
    return value if isinstance(value, int) else str(value)


def from_json(stored: object) -> Any:
    """Return a sentence that was kept, or what stands in a gap of one."""
    if not isinstance(stored, dict):
        return stored
    if "text" in stored:
        values = {gap: from_json(each) for gap, each in stored["values"].items()}
        return Sentence(stored["text"], values)
    if "day" in stored:
        return date.fromisoformat(stored["day"])
    return Bilingual(stored["en"], stored["nb"])


@dataclass(frozen=True, kw_only=True)
class PreviewRow:
    """A row with its stored texts decoded; each finding comes with the heading of its column."""

    row: ImportRow
    name: str
    steps: Sequence[Sentence]
    findings: Sequence[tuple[str, RowFinding]]


def preview_row(row: ImportRow, of: MemberImport) -> PreviewRow:
    """Read a row as it is kept: who it is about, what it does, what is wrong in which column."""
    cells = cells_by_field(row.cells, of.columns)
    names = (
        next(filter(None, (" ".join(filter(None, map(cells.get, keys))) for keys in ways)), "")
        for ways in KNOWN_BY
    )
    headings = cells_by_field(of.headings, of.columns)
    first = next((cell for cell in row.cells if cell), "")
    findings = (
        RowFinding(field=each["field"], typed=each["typed"], reason=from_json(each["reason"]))
        for each in row.findings
    )
    return PreviewRow(
        row=row,
        name=", ".join(filter(None, names)) or first,
        steps=[from_json(step) for step in row.steps],
        findings=[(headings.get(each.field, ""), each) for each in findings],
    )
