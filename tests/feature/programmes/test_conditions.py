"""A question that only some answers ask for: written by staff, filled in, sent, read."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationRevision, Question, QuestionKind
from tests.support.drafts import saved_answers


@pytest.fixture
def call(make):
    """Have you customers? Only if so: how many, on this page, and who, on the next."""
    call = make.Call()
    version = make.questions(call, "yesno", "number")
    [first] = version.sections
    first.questions[1].condition_key, first.questions[1].condition_code = "yesno", "yes"
    second = make.Section(form_version_id=version.id, position=2, title_en="Customers")
    make.Question(
        form_version_id=version.id, section_id=second.id, key="who", kind=QuestionKind.LONG,
        condition_key="yesno", condition_code="yes",
    )  # fmt: skip
    return call


@pytest.fixture
def draft(make, call, browser):
    organisation = make.Organisation()
    founder = make.colleague(organisation, "administrator")
    browser.sign_in(founder)
    return make.Application(call=call, organisation=organisation, lead_id=founder.id)


def fill(browser, draft, *, position=1, **answers):
    values = {f"answer_{key}": value for key, value in answers.items()}
    browser.fill("programmes.section", values, id=draft.id, position=position)
    return browser.response.location.removeprefix(f"/programmes/applications/{draft.id}/")


def question_labels(page) -> list[str]:
    return [dt.text for dt in page.select("[aria-labelledby=answers] dt")]


def test_what_is_not_asked_is_not_sent_and_comes_back(browser, session, draft):
    page = browser.get("programmes.section", id=draft.id, position=1)
    assert page.select_one(".only-if").text == "Only if “What about yesno?” is “Yes”"
    assert fill(browser, draft, yesno="yes", number="12") == "sections/2"
    assert fill(browser, draft, position=2, who="Two ferries") == "send"
    assert len(question_labels(browser.get("programmes.send", id=draft.id))) == 3
    assert fill(browser, draft, yesno="no") == "send", "the next page asks nothing"
    browser.open("GET", f"/programmes/applications/{draft.id}/sections/2", expect=302)
    assert browser.response.location == f"/programmes/applications/{draft.id}/send"
    page = browser.get("programmes.send", id=draft.id)
    assert question_labels(page) == ["What about yesno?"]
    assert "1 of 1 question answered." in page.text
    assert "Customers" not in page.select_one(".steps").text
    assert saved_answers(session) == {"yesno": "no", "number": "12", "who": "Two ferries"}
    fill(browser, draft, yesno="yes")
    assert "3 of 3 questions answered." in browser.get("programmes.application", id=draft.id).text


def test_what_was_sent_shows_only_what_was_asked(browser, session, make, draft):
    fill(browser, draft, yesno="yes", number="12")
    fill(browser, draft, yesno="no")
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    assert session.scalar(select(ApplicationRevision)).answers == {"yesno": "no"}
    assert question_labels(browser.get("programmes.application", id=draft.id)) == [
        "What about yesno?"
    ]
    browser.sign_in(make.staff("programmes"))
    assert question_labels(browser.get("programmes.assess", id=draft.id)) == ["What about yesno?"]
    browser.get("programmes.export_applications", id=draft.call_id, kind="csv")
    assert browser.response.text.splitlines()[1].endswith(";No;NOT_ASKED;NOT_ASKED")


def test_a_correction_compares_what_is_asked(browser, session, draft):
    fill(browser, draft, yesno="yes", number="12")
    fill(browser, draft, position=2, who="Two ferries")
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    fill(browser, draft, yesno="no")
    changed = question_labels(browser.get("programmes.send", id=draft.id))
    assert changed == ["What about yesno?", "What about number?", "What about who?"]
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    newest = select(ApplicationRevision).order_by(ApplicationRevision.number.desc())
    assert session.scalars(newest).first().answers == {"yesno": "no"}


def test_what_is_not_asked_need_not_be_readable(browser, session, draft):
    assert fill(browser, draft, yesno="no", number="a few") == "send"
    assert saved_answers(session) == {"yesno": "no"}


def test_what_was_typed_is_kept_when_somebody_else_unasks_it_meanwhile(browser, session, draft):
    fill(browser, draft, yesno="yes", number="12")
    page = browser.get("programmes.section", id=draft.id, position=2)
    typed = {field["name"]: field.get("value", "") for field in page.select("main form input")}
    fill(browser, draft, yesno="no")
    url = browser.address("programmes.section", id=draft.id, position=2)
    browser.open("POST", url, data=typed | {"answer_who": "Two ferries"}, expect=302)
    assert saved_answers(session)["who"] == "Two ferries"


def test_staff_choose_the_answer_that_asks_for_a_question(browser, session, make):
    browser.sign_in(make.staff("programmes"))
    call = make.Call(draft=True)
    form = make.FormVersion(call=call, state="draft", published_at=None)
    page = make.Section(form_version_id=form.id, position=1)
    for kind in ("yesno", "short"):
        values = {"label_en": f"The {kind}"}
        browser.fill("programmes.add_question", values, id=page.id, kind=kind)
    short = session.scalar(select(Question).where(Question.kind == QuestionKind.SHORT))
    shown = browser.get("programmes.edit_question", id=short.id)
    assert [each.text for each in shown.select("#condition option")] == [
        "Always ask it", "“The yesno” is “Yes”", "“The yesno” is “No”"
    ]  # fmt: skip
    browser.fill("programmes.edit_question", {"condition": "the_yesno:no"}, id=short.id)
    assert "Only if “The yesno” is “No”" in browser.get("programmes.questions", id=call.id).text
    assert (
        browser.get("programmes.edit_question", id=short.id).select_one(
            "#condition option[selected]"
        )["value"]
        == "the_yesno:no"
    )
    browser.send("programmes.raise_question", id=short.id)
    assert "Asked always" in browser.get("programmes.questions", id=call.id).text
