"""Without script a double click sends a form twice: one with a key does its work once."""

from uuid import uuid4

import pytest
from lxml.html import document_fromstring

from portal.web.forms.fields import FormKey, NewKey
from portal.web.unsent_forms import fields_of
from tests.architecture.sample_portal import SamplePortal
from tests.architecture.visits import ROWS, has_page, other_answer, who_may

#: Nothing else keeps these from making a second row.
NEED_A_KEY = {
    "events.add_quota", "events.add_ticket", "events.duplicate_event", "events.make_event",
    "governance.update_strategy_action", "members.new_import", "news.make_article", "news.propose",
    "programmes.add_question", "programmes.criteria", "programmes.make_call",
    "programmes.make_cohort", "programmes.make_programme", "programmes.questions",
    "programmes.rubric", "programmes.stages",
}  # fmt: skip
#: These write once for each key, and again from a page that is opened anew.
SEND_AGAIN = {
    "figures.hand_over", "members.invite_staff", "members.resend_invitation", "mentors.invite",
    "programmes.reopen", "programmes.send_figures_letter",
}  # fmt: skip
#: These can be sent with other answers, though the same are refused.
STAY_OPEN = {
    "events.move_event", "members.ask_privacy", "members.enter_privacy_request",
    "members.give_grant", "members.merge_organisation", "members.merge_person",
    "members.start_membership",
}  # fmt: skip


def has_key(sample: SamplePortal, endpoint: str, kind=FormKey) -> bool:
    """Tell whether the form of an address names what it makes."""
    return "key" in fields_of(sample.app.view_functions[endpoint].__form__, kind)


@pytest.mark.usefixtures("no_throttle")
def test_a_form_with_a_key_that_is_sent_again_adds_nothing(sample: SamplePortal, subtests) -> None:
    actions = [row for row in ROWS if row.method == "POST" and row.status(who_may(row)) < 400]
    keyed = [row for row in actions if has_key(sample, row.endpoint)]
    assert {row.endpoint for row in keyed} >= NEED_A_KEY | SEND_AGAIN
    for row in keyed:
        with subtests.test(str(row)):
            path, body = sample.path_of(row), sample.resolve(row.to.body) | {"key": str(uuid4())}
            try:
                first = sample.post(path, body, kind=who_may(row))
                once = sample.changed_rows("throttle")
                second = sample.post(path, body, kind=who_may(row))
                assert sample.changed_rows("throttle") == once
                assert (second.status_code, second.location) == (302, first.location)
                if row.endpoint in SEND_AGAIN:
                    sample.post(path, body | {"key": str(uuid4())}, kind=who_may(row))
                    letters = sample.changed_rows()["outgoing_mail"]
                    assert len(letters) == 2 * len(once["outgoing_mail"])
            finally:
                sample.restore()


def changed_answers(sample: SamplePortal, row, body: dict):
    """Yield the answers with one of them changed, for each field of the page."""
    page = document_fromstring(sample.open("GET", sample.path_of(row), kind=who_may(row)).text)
    for control in page.xpath("//form[input[@name='key']]//*[@name]"):
        name = control.get("name")
        if control.tag != "button" and (other := other_answer(control, body.get(name, ""))):
            yield body | {name: other}


@pytest.mark.usefixtures("no_throttle")
def test_other_answers_under_a_used_key_come_back(sample: SamplePortal, subtests) -> None:
    actions = [row for row in ROWS if row.method == "POST" and row.status(who_may(row)) < 400]
    for row in actions:
        if not has_page(row) or not has_key(sample, row.endpoint, NewKey):
            continue
        with subtests.test(str(row)):
            path, body = sample.path_of(row), sample.resolve(row.to.body) | {"key": str(uuid4())}
            try:
                others = [*changed_answers(sample, row, body)]
                sample.post(path, body, kind=who_may(row))
                once = sample.changed_rows("throttle")
                pages = (sample.post(path, other, kind=who_may(row)).text for other in others)
                assert any("sent before with other answers" in page for page in pages)
                assert sample.changed_rows("throttle") == once
            finally:
                sample.restore()


@pytest.mark.parametrize("action", ["members.resend_invitation", "programmes.send_figures_letter"])
def test_a_button_that_sends_again_has_a_new_key_on_each_visit(
    sample: SamplePortal, action: str
) -> None:
    path = sample.path_of(next(row for row in ROWS if row.endpoint == action))
    try:
        back = sample.post(path, {}, kind="boss").location
        pages = [document_fromstring(sample.open("GET", back, kind="boss").text) for _ in range(2)]
    finally:
        sample.restore()
    first, second = (page.cssselect(f"form[action='{path}'] [name=key]")[0] for page in pages)
    assert first.value != second.value


@pytest.mark.usefixtures("no_throttle")
def test_a_form_that_is_refused_the_second_time_says_so_on_opening(sample: SamplePortal) -> None:
    still_open = set()
    for row in ROWS:
        kind = who_may(row)
        if row.method != "POST" or row.status(kind) >= 400 or not has_page(row):
            continue
        path, body = sample.path_of(row), sample.resolve(row.to.body)
        try:
            sample.post(path, body, kind=kind)
            if sample.post(path, body, kind=kind).status_code == 409:
                page = sample.open("GET", path, kind=kind)
                forms = document_fromstring(page.text).cssselect("main form[method=post]")
                if page.status_code == 200 and forms:
                    still_open.add(row.endpoint)
        finally:
            sample.restore()
    assert still_open == STAY_OPEN
