"""What cannot be undone is asked on a page of its own where no script asks."""

import pytest
from sqlalchemy import func, select

from portal.models import Criterion
from tests.support.browser import filled_in


@pytest.fixture
def terms(make):
    """The address at which the terms of a draft call stand."""
    call = make.Call(draft=True)
    make.Criterion(call_id=call.id, text_en="Younger than five years")
    return {"id": call.id}


def press_remove(browser, terms):
    """Press “Remove” as a browser without script does."""
    page = browser.get("programmes.criteria", **terms)
    [form] = [each for each in page.select("main form") if "Remove" in each.text]
    return form["action"], browser.open("POST", form["action"], data=filled_in(form))


def test_the_first_click_asks_and_the_second_does_it(browser, session, make, terms):
    browser.sign_in(make.staff("programmes"))
    address, page = press_remove(browser, terms)
    said = [each.text for each in page.select("main p, main button")]
    assert said == ["Remove this term?", "Younger than five years", "Remove"]
    assert session.scalar(select(func.count(Criterion.id))) == 1
    assert page.select_one("main a.btn")["href"] == "/"
    answers = filled_in(page.select_one("main form"))
    browser.open("POST", address, data=answers, expect=302)
    assert session.scalar(select(func.count(Criterion.id))) == 0


def test_who_may_not_do_it_is_not_asked(browser, make, terms, session):
    browser.sign_in(make.colleague(make.Organisation(), "administrator"))
    id = session.scalar(select(Criterion.id))
    question = {"ask_question": "Remove this term?"}
    browser.send("programmes.remove_criterion", question, id=id, expect=404)


def test_the_question_carries_what_was_sent_and_leads_back_to_our_own_pages(browser, make, terms):
    browser.sign_in(make.staff("programmes"))
    url = browser.address("programmes.archive_call", **terms)
    sent = {
        "csrf_token": browser.token(), "ask_question": "<b>Sure?</b>", "ask_label": "Archive",
        "several": ["a", "b"],
    }  # fmt: skip
    for referrer, back in (
        ("http://localhost/programmes/manage?state=draft", "/programmes/manage?state=draft"),
        ("http://localhost//elsewhere.example/", "/"),
    ):
        page = browser.open("POST", url, data=sent, headers={"Referer": referrer})
        assert page.select_one("main p").text == "<b>Sure?</b>"
        assert [each["value"] for each in page.select("[name=several]")] == ["a", "b"]
        assert page.select_one("main a.btn")["href"] == back
