"""Without script a double click sends a form twice: one with a key makes its row once."""

from uuid import uuid4

import pytest

from portal.web.forms.fields import NewKey
from portal.web.unsent_forms import fields_of
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, who_may

#: Nothing else keeps these from making a second row.
NEED_A_KEY = {
    "events.add_quota", "events.add_ticket", "events.duplicate_event", "events.make_event",
    "news.make_article", "news.propose",
    "programmes.add_question", "programmes.make_call", "programmes.make_cohort",
    "programmes.make_programme", "programmes.stages",
}  # fmt: skip


def has_key(sample: SamplePortal, endpoint: str) -> bool:
    """Tell whether the form of an address names what it makes."""
    return "key" in fields_of(sample.app.view_functions[endpoint].__form__, NewKey)


@pytest.mark.usefixtures("no_throttle")
def test_a_form_with_a_key_that_is_sent_again_adds_nothing(sample: SamplePortal, subtests) -> None:
    actions = [row for row in ROWS if row.method == "POST" and row.status(who_may(row)) < 400]
    keyed = [row for row in actions if has_key(sample, row.endpoint)]
    assert {row.endpoint for row in keyed} >= NEED_A_KEY
    for row in keyed:
        with subtests.test(str(row)):
            path, body = sample.path_of(row), sample.resolve(row.to.body) | {"key": str(uuid4())}
            try:
                first = sample.post(path, body, kind=who_may(row))
                once = sample.changed_rows("throttle")
                second = sample.post(path, body, kind=who_may(row))
                assert sample.changed_rows("throttle") == once
                assert (second.status_code, second.location) == (302, first.location)
            finally:
                sample.restore()
