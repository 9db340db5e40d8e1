"""What no form expects, in every class of field: answered with a sentence, never a failure."""

from collections import defaultdict
from collections.abc import Sequence

import pytest
from wtforms import PasswordField, StringField
from wtforms.fields.core import UnboundField
from wtforms.validators import InputRequired

from portal.web.forms.fields import Prose
from portal.web.unsent_forms import SHOWN_AGAIN
from tests.architecture.forms import NASTY, fields_of_class, is_explained
from tests.architecture.matrix import Row
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, who_may

#: In so many forms each class of field is tried. What PostgreSQL takes of one, it takes of all.
FORMS = {"sqlite": 3, "postgresql": 1}

pytestmark = [pytest.mark.both_databases, pytest.mark.usefixtures("no_throttle")]


def fields_by_class(sample: SamplePortal, forms: int) -> dict[str, list[tuple[Row, str]]]:
    """Return fields of each class, in so many forms that somebody may send."""
    found: dict[str, list[tuple[Row, str]]] = defaultdict(list)
    for row in ROWS:
        if row.method == "POST" and row.those_who(get_in=True):
            for name, kind in fields_of_class(sample, row).items():
                found[kind].append((row, name))
    return {kind: some[:: -(-len(some) // forms)] for kind, some in found.items()}


@pytest.mark.parametrize("text", NASTY.values(), ids=NASTY)
def test_every_class_of_field_takes_anything_without_failing(
    sample: SamplePortal, dialect: str, text: str
) -> None:
    found = fields_by_class(sample, FORMS[dialect])
    assert len(found) > 10
    try:
        for fields in found.values():
            for row, name in fields:  # by itself, so that the deed is reached as well
                body = sample.resolve(row.to.body) | {name: text}
                response = sample.post(sample.path_of(row), body, kind=who_may(row))
                assert is_explained(response), f"{row}, {name}: {response.status}"
                if response.status_code < 400:
                    sample.restore()
    finally:
        sample.restore()


@pytest.mark.parametrize(
    ("endpoint", "hint"),
    [
        ("programmes.start_requirements", "Needed for “Something else”"),
        ("programmes.edit_start_requirement", "Needed for “Something else”"),
        ("programmes.agree_on_score", "Needed with a score."),
        ("programmes.judge_milestone", "Needed if you ask for more."),
    ],
)
def test_what_is_needed_at_times_says_when(sample: SamplePortal, endpoint: str, hint: str) -> None:
    row = next(row for row in ROWS if (row.method, row.endpoint) == ("POST", endpoint))
    page = sample.open("GET", sample.path_of(row), kind=who_may(row)).text
    assert hint in page


def required_fields(sample: SamplePortal, row: Row) -> list[str]:
    """Return the fields of a form that must be answered with a text."""
    form = sample.app.view_functions[row.endpoint].__form__
    fields = {name: getattr(form, name) for name in fields_of_class(sample, row)}
    return [
        name
        for name, field in fields.items()
        if issubclass(field.field_class, StringField | Prose)
        and field.field_class is not PasswordField
        and any(isinstance(each, InputRequired) for each in validators_of(field))
    ]


def validators_of(field: UnboundField) -> Sequence[object]:
    """Return the validators of a field, wherever among its arguments they stand."""
    lists = [each for each in (*field.args, *field.kwargs.values()) if isinstance(each, list)]
    return [validator for each in lists for validator in each]


@pytest.mark.parametrize(
    ("endpoint", "name"),
    [
        ("programmes.write_package", "lines-0-price"),
        ("programmes.write_package", "lines-0-title_en"),
        ("programmes.hand_over_report", "comment"),
    ],
)
def test_what_may_stay_empty_is_called_optional(
    sample: SamplePortal, endpoint: str, name: str
) -> None:
    row = next(row for row in ROWS if (row.method, row.endpoint) == ("POST", endpoint))
    page = sample.post(sample.path_of(row), {SHOWN_AGAIN: ""}, kind=who_may(row)).text
    assert "(optional)" in page.split(f'for="{name}">')[1].partition("</label>")[0]


def test_spaces_alone_are_no_answer(sample: SamplePortal) -> None:
    rows = [row for row in ROWS if row.method == "POST" and row.those_who(get_in=True)]
    asked = [(row, name) for row in rows for name in required_fields(sample, row)]
    assert len(asked) > 100
    wrong = {}
    for row, name in asked:
        path, body, kind = sample.path_of(row), sample.resolve(row.to.body), who_may(row)
        statuses = []
        for text in ("", " \r\n\u00a0"):
            statuses.append(sample.post(path, body | {name: text}, kind=kind).status_code)
            sample.restore()
        if statuses[0] != statuses[1]:
            wrong[f"{row}, {name}"] = statuses
    assert wrong == {}


@pytest.mark.parametrize(
    ("endpoint", "name"),
    [
        ("governance.new_ballot", "text_en"),
        ("governance.new_election", "title_en"),
        ("governance.add_consultation_question", "label_en"),
        ("governance.write_review", "text_en"),
        ("initiatives.make", "name_en"),
        ("initiatives.add_item", "name_en"),
        ("programmes.criteria", "text_en"),
        ("programmes.questions", "title_en"),
        ("members.identity", "number"),
    ],
)
def test_what_is_needed_is_not_called_optional(
    sample: SamplePortal, endpoint: str, name: str
) -> None:
    row = next(row for row in ROWS if (row.method, row.endpoint) == ("POST", endpoint))
    page = sample.open("GET", sample.path_of(row), kind=who_may(row)).text
    assert "(optional)" not in page.split(f'for="{name}">')[1].partition("</label>")[0]
    assert ("One language is enough" in page) == name.endswith("_en")
