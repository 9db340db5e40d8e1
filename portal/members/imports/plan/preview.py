"""What rows would do and what is wrong with them, as it is kept until people read it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any

from portal.core.wording import Bilingual, Sentence
from portal.members.imports.plan.row_plan import Plan
from portal.members.imports.reader.company_register import mark_of
from portal.members.imports.reader.layout import cells_by_field
from portal.members.imports.reader.values import Finding
from portal.models import ImportRow, MemberImport

#: A row is known to people by the first of these that it has, of its person and its organisation.
KNOWN_BY = (
    (("person_name",), ("given_name", "family_name"), ("email",)),
    (("display_name",), ("legal_name",), ("number",)),
)


def keep_preview(row: ImportRow, plan: Plan) -> None:
    """Keep what a row would do beside it."""
    row.verdict, row.mark = plan.verdict, mark_of(plan.values)
    row.registered = dict(plan.values.registered)
    row.steps = [to_json(step) for step in plan.steps]
    keep_findings(row, plan.findings)


def keep_findings(row: ImportRow, findings: Sequence[Finding]) -> None:
    """Keep what is wrong with a row beside it."""
    row.findings = [
        {"field": each.field, "typed": each.typed, "reason": to_json(each.reason)}
        for each in findings
    ]


def to_json(value: object) -> Any:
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


def from_json(kept: Any) -> Any:
    """Return a sentence that was kept, or what stands in a gap of one."""
    if not isinstance(kept, dict):
        return kept
    if "text" in kept:
        values = {gap: from_json(each) for gap, each in kept["values"].items()}
        return Sentence(kept["text"], values)
    if "day" in kept:
        return date.fromisoformat(kept["day"])
    return Bilingual(kept["en"], kept["nb"])


@dataclass(frozen=True, kw_only=True)
class PreviewRow:
    """A row with its stored texts decoded; each finding comes with the heading of its column."""

    row: ImportRow
    name: str
    steps: Sequence[Sentence]
    findings: Sequence[tuple[str, Finding]]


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
        Finding(field=each["field"], typed=each["typed"], reason=from_json(each["reason"]))
        for each in row.findings
    )
    return PreviewRow(
        row=row,
        name=", ".join(filter(None, names)) or first,
        steps=[from_json(step) for step in row.steps],
        findings=[(headings.get(each.field, ""), each) for each in findings],
    )
