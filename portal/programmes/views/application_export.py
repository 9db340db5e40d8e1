"""Applications as the rows of a file: a column for each question that the call ever asked."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any
from uuid import UUID

from flask_babel import gettext as _

from portal.models import Criterion, Question, QuestionKind, ResultRow
from portal.platform.language import localized_text
from portal.programmes.rules.answer_values import currency_of, is_day, is_phone
from portal.web.exports import PhoneNumber

#: What a cell says when there is no answer in it, the same in every language.
NOT_ASKED, NOT_ANSWERED = "NOT_ASKED", "NOT_ANSWERED"
#: More characters no sheet of a workbook has in its name.
LONGEST_SHEET_NAME = 31

Checklist = tuple[Sequence[Criterion], Mapping[tuple[UUID, UUID], bool]]


def table_of(
    rows: Sequence[ResultRow], questions: Sequence[Question], checklist: Checklist, *, base: str
) -> Iterator[Sequence[object]]:
    """Write a heading and one row for each application."""
    versions_by_key = by_key(questions)
    criteria, ticks = checklist
    yield [
        *headings(),
        *(localized_text(each, "text") for each in criteria),
        *labels(versions_by_key),
    ]
    for row in rows:
        details = [yes_or_no(ticks.get((row.id, each.id))) for each in criteria]
        answers = [answer_cell(row, versions, base=base) for versions in versions_by_key.values()]
        yield [*application_cells(row), *details, *answers]


def headings() -> Sequence[str]:
    """Return what the columns about the application itself are called."""
    return [
        _("Reference"), _("Applicant"), _("Organisation number"), _("Town"), _("Status"),
        _("Sent"), _("Decision being prepared"),
    ]  # fmt: skip


def application_cells(row: ResultRow) -> Sequence[object]:
    """Return what is known of the application itself."""
    decision = ""
    if row.decision:
        outcome, state = _(row.outcome.label), _(row.decision.label)
        decision = f"{outcome} ({state})"
    return [
        row.reference, row.applicant_name, row.number, row.place, _(row.state.label),
        row.submitted_at, decision,
    ]  # fmt: skip


def by_key(questions: Sequence[Question]) -> Mapping[str, Mapping[UUID, Question]]:
    """Gather the versions of each question; the newest version of the form gives the order."""
    versions: dict[str, dict[UUID, Question]] = {}
    for question in questions:
        versions.setdefault(question.key, {})[question.section.form_version_id] = question
    return versions


def labels(versions_by_key: Mapping[str, Mapping[UUID, Question]]) -> Sequence[str]:
    """Return what the questions are called now, with units; those called alike with their keys."""
    newest = [next(iter(versions.values())) for versions in versions_by_key.values()]
    texts = [
        f"{localized_text(each, 'label')} ({each.unit})"
        if each.unit
        else str(localized_text(each, "label"))
        for each in newest
    ]
    return [
        text if texts.count(text) == 1 else f"{text} [{each.key}]"
        for text, each in zip(texts, newest, strict=True)
    ]


def codebook(questions: Sequence[Question]) -> Iterator[Sequence[object]]:
    """Write what each column of answers stands for: a heading and one row for each question."""
    yield [
        _("Key"), _("Question in English"), _("Question in Norwegian"), _("Kind of answer"),
        _("Unit"), _("Choices"),
    ]  # fmt: skip
    for versions in by_key(questions).values():
        newest = next(iter(versions.values()))
        units = dict.fromkeys(each.unit or "–" for each in versions.values())
        unit = "; ".join(units) if len(units) > 1 else newest.unit
        details = (newest.label_en, newest.label_nb, _(newest.kind.label), unit)
        yield [newest.key, *details, "; ".join(map(choice, newest.options))]


def table_sheets(
    rows: Sequence[ResultRow], questions: Sequence[Question]
) -> Mapping[str, Iterator[Sequence[object]]]:
    """Return a sheet for each question that is answered with a table, by its number and key."""
    numbered = enumerate(by_key(questions).items(), 1)
    return {
        f"{number} {key}"[:LONGEST_SHEET_NAME]: rows_of_tables(rows, versions)
        for number, (key, versions) in numbered
        if next(iter(versions.values())).kind is QuestionKind.ROWS
    }


def rows_of_tables(
    rows: Sequence[ResultRow], versions: Mapping[UUID, Question]
) -> Iterator[Sequence[object]]:
    """Write a heading and each row that applicants wrote in their tables, with whose it is."""
    columns: dict[str, str] = {}
    for version in versions.values():
        columns |= {each["code"]: localized_text(each) for each in version.options} | columns
    yield [_("Reference"), _("Applicant"), *columns.values()]
    for row in rows:
        question = versions.get(row.form_version_id)
        for written in (question and row.answers.get(question.key)) or ():
            cells = [written.get(code, "") for code in columns]
            yield [row.reference, row.applicant_name, *cells]


def choice(option: Mapping[str, str]) -> str:
    """Return one choice with the code that it is kept as: “eu: Rest of Europe / Resten av …”."""
    labels = dict.fromkeys(label for label in (option["en"], option.get("nb")) if label)
    return f"{option['code']}: {' / '.join(labels)}"


def yes_or_no(met: bool | None) -> str:
    """Return a point of the checklist as a word."""
    if met is None:
        return ""
    return str(_("Yes") if met else _("No"))


def answer_cell(row: ResultRow, versions: Mapping[UUID, Question], *, base: str) -> object:
    """Return one answer as people read it in a spreadsheet."""
    if not row.answers:  # never sent, or deleted since
        return None
    question = versions.get(row.form_version_id)
    if question is None or question.key not in row.answers:
        return NOT_ASKED
    value = row.answers[question.key]
    if value in (None, "", []):
        return NOT_ANSWERED
    newest = next(iter(versions.values()))  # its unit heads the column
    is_same_unit = (currency_of(question) or question.unit) == (currency_of(newest) or newest.unit)
    if question.unit and not is_same_unit:
        return f"{value} {question.unit}"
    return value_cell(question, value, base=base)


def value_cell(question: Question, value: Any, *, base: str) -> object:
    """Return what was answered: numbers and days as such, all else as text."""
    if question.kind in {QuestionKind.SINGLE, QuestionKind.MULTIPLE}:
        return choice_labels(question, value if isinstance(value, list) else [value])
    if question.kind is QuestionKind.ROWS:
        return "; ".join(row_text(question, row) for row in value)
    if question.kind is QuestionKind.YESNO:
        return yes_or_no(value == "yes")
    if question.kind is QuestionKind.FILE:
        return f"{base}/files/{value}"
    if question.kind in {QuestionKind.NUMBER, QuestionKind.AMOUNT}:
        return as_number(value)
    if question.kind is QuestionKind.DATE and is_day(value):
        return date.fromisoformat(value)
    dialled = question.kind is QuestionKind.PHONE or value.startswith("+")
    return PhoneNumber(value) if dialled and is_phone(value) else str(value)


def choice_labels(question: Question, codes: Sequence[str]) -> str:
    """Return the labels of what was chosen."""
    names = {each["code"]: localized_text(each) for each in question.options}
    return ", ".join(names.get(code, code) for code in codes)


def row_text(question: Question, row: Mapping[str, str]) -> str:
    """Return a row of a table with the names of its columns."""
    cells = [(localized_text(column), row.get(column["code"])) for column in question.options]
    return ", ".join(f"{label}: {text}" for label, text in cells if text)


def as_number(value: str) -> float | str:
    """Return a number as one, so that a spreadsheet can add it up."""
    try:
        return float(value) if "." in str(value) else int(value)
    except ValueError:
        return str(value)
