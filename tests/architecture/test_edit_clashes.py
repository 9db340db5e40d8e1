"""Who saves a form that was opened before a colleague saved theirs is shown what would be lost."""

import pytest
from lxml.html import document_fromstring

from portal.web.forms.form import EditedVersion
from portal.web.unsent_forms import fields_of
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, has_page, other_answer, who_may
from tests.support.browser import data_to_submit


def on_screen(sample, path, kind):
    page = document_fromstring(sample.open("GET", path, kind=kind).text)
    forms = page.cssselect("main form[method=post]")
    return next((form for form in forms if form.cssselect("[name=edited_version]")), None)


def lost_unseen(sample, path, kind, form):
    """Yield the fields whose change by a colleague is not shown to who sends the older form."""
    answers = data_to_submit(form)
    del answers["csrf_token"]
    changes = {each.name: other_answer(each, answers.get(each.name)) for each in form.inputs}
    for name, changed in changes.items():
        if changed is None:
            continue
        sample.restore()
        if sample.post(path, answers | {name: changed}, kind=kind).status_code != 302:
            continue
        saved = on_screen(sample, path, kind)
        if saved is None or data_to_submit(saved).get(name) == answers.get(name):
            continue  # the form is closed, or the answer does not apply
        older = sample.post(path, answers, kind=kind)
        if older.status_code == 422 and "No answer here differs" not in older.text:
            continue  # it lacks an answer, so nothing is saved
        page = document_fromstring(older.text)
        if not any(
            box.getparent().cssselect(f"[name='{name}']") for box in page.cssselect(".theirs")
        ):
            yield name


@pytest.mark.usefixtures("no_throttle")
def test_every_field_that_a_colleague_changed_is_shown(sample: SamplePortal, subtests) -> None:
    actions = {
        row.endpoint: row for row in reversed(ROWS) if row.method == "POST" and has_page(row)
    }
    for endpoint, row in actions.items():
        form_class = sample.app.view_functions[endpoint].__form__
        if "edited_version" not in fields_of(form_class, EditedVersion):
            continue
        path, kind = sample.path_of(row), who_may(row)
        with subtests.test(endpoint):
            try:
                form = on_screen(sample, path, kind)
                assert form is None or [*lost_unseen(sample, path, kind, form)] == []
            finally:
                sample.restore()
