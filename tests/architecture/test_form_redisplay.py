"""Every form can be shown again with what was written in it, and does nothing by that."""

from collections.abc import Iterator

from bs4 import BeautifulSoup
from wtforms import TextAreaField

from portal.web.forms.form import Form
from portal.web.unsent_forms import SHOWN_AGAIN, fields_of
from tests.architecture.matrix import Row
from tests.architecture.sample_data import KINDS
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, has_page, who_may

SECRET = {"password", "current"}
WORDS = "Words that took long to find."


def forms(sample: SamplePortal) -> Iterator[Row]:
    """Yield the forms that stand on a page at their own address."""
    for row in ROWS:
        form = sample.app.view_functions[row.endpoint].__form__
        # Some are open to experts on their visit alone.
        closed = all(row.status(kind) in {401, 403, 404} for kind in KINDS)
        if row.method == "POST" and form not in {None, Form} and has_page(row) and not closed:
            yield row


def written(html: str) -> set[str]:
    """Return the texts that stand in the fields of a page."""
    page = BeautifulSoup(html, "html.parser")
    lines = {box.get("value", "") for box in page.select("main input")}
    return lines | {box.text.strip() for box in page.select("main textarea")}


def test_every_form_is_shown_again_as_it_was_sent(sample: SamplePortal, no_throttle: None) -> None:
    shown = 0
    for row in forms(sample):
        path, sent, kind = sample.path_of(row), sample.resolve(row.to.body), who_may(row)
        response = sample.post(path, sent | {SHOWN_AGAIN: ""}, kind=kind)
        assert response.status_code in {200, 302, 409}, f"{row}: {response.status}"
        assert sample.changed_rows() == {}, row
        if response.status_code == 200 and row.status(kind) < 400:
            texts = {t for n, t in sent.items() if isinstance(t, str) and n not in SECRET}
            assert {text for text in texts if " " in text} - written(response.text) == set(), row
            shown += 1
    assert shown > 100


def long_answers(sample: SamplePortal, row: Row) -> list[str]:
    """Name the longer texts that a form asks of somebody who may send it."""
    if not has_page(row):
        form = sample.app.view_functions[row.endpoint].__form__
        return list(fields_of(form, TextAreaField))
    page = sample.open("GET", sample.path_of(row), kind=who_may(row))
    boxes = BeautifulSoup(page.text, "html.parser").select("main form:not([action]) textarea")
    return [box["name"] for box in boxes]


def test_a_long_answer_is_shown_though_a_colleague_was_first(
    sample: SamplePortal, no_throttle: None
) -> None:
    tried, lost = 0, set()
    for row in ROWS:
        kind = who_may(row)
        if row.method != "POST" or row.status(kind) >= 400:
            continue
        if not (names := long_answers(sample, row)):
            continue
        path, body = sample.path_of(row), sample.resolve(row.to.body)
        try:
            sample.post(path, body, kind=kind)
            late = sample.post(path, body | {names[0]: WORDS, SHOWN_AGAIN: ""}, kind=kind)
        finally:
            sample.restore()
        tried += 1
        if WORDS not in BeautifulSoup(late.text, "html.parser").text:
            lost.add(row.endpoint)
    assert lost == set()
    assert tried > 100
