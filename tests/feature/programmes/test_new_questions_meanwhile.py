"""Staff publish a new version of the questions while applicants write, or after they sent."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationRevision, ApplicationState, Question
from tests.factories.programmes import CHOICES
from tests.support.browser import data_to_submit
from tests.support.drafts import saved_answers
from tests.support.spreadsheets import read_csv, read_xlsx

KARI = {"name": "Kari", "role": "CEO"}


@pytest.fixture
def form(make, session):
    form = make.questions(make.Call(), "rows", "short", "number")
    columns = [{"code": name.lower(), "en": name, "nb": ""} for name in ("Name", "Role")]
    table = newest(session, "rows")
    table.options, table.options_count = columns, 2
    return form


@pytest.fixture
def draft(make, browser, form, company, founder):
    browser.sign_in(founder)
    return make.Application(call=form.call, organisation=company, lead_id=founder.id)


@pytest.fixture
def staff(another_browser, team):
    another_browser.sign_in(team)
    return another_browser


@pytest.fixture
def publish(staff, session, form):
    def publish(key, words):
        staff.send("programmes.draft_form", id=form.call_id)
        staff.fill("programmes.edit_question", words, id=newest(session, key).id)
        staff.send("programmes.publish_form", id=form.call_id)

    return publish


def newest(session, key):
    return session.scalar(select(Question).filter_by(key=key).order_by(Question.id.desc()))


def open_page(browser, draft):
    browser.get("programmes.section", id=draft.id, position=1)
    return data_to_submit(browser.read().cssselect("main form[method=post]")[0])


@pytest.mark.parametrize("columns", ["Name\nRole\nShare", "Role\nName"])
def test_cells_stay_in_the_columns_that_they_were_typed_in(
    browser, session, draft, publish, columns
):
    page = open_page(browser, draft) | {"answer_rows": ["Kari", "CEO", "Per", "CTO"]}
    publish("rows", {"options_en": columns, "options_nb": ""})
    browser.send("programmes.section", page, id=draft.id, position=1)
    assert saved_answers(session)["rows"] == [KARI, {"name": "Per", "role": "CTO"}]


def test_a_page_that_has_moved_is_saved_and_the_one_in_its_place_is_left_alone(
    browser, session, make, form, draft, staff
):
    second = make.Section(form_version_id=form.id, position=2)
    make.Question(
        form_version_id=form.id, section_id=second.id, key="to", kind="multiple", options=CHOICES
    )
    browser.fill("programmes.section", {"answer_to": ["no"]}, id=draft.id, position=2)
    page = open_page(browser, draft) | {"answer_rows": ["Kari", "CEO"]}
    staff.send("programmes.draft_form", id=form.call_id)
    staff.send("programmes.raise_section", id=newest(session, "to").section_id)
    staff.send("programmes.publish_form", id=form.call_id)
    browser.send("programmes.section", page, id=draft.id, position=1)
    assert saved_answers(session) == {"rows": [KARI], "to": ["no"]}


def test_a_column_keeps_its_cells_when_its_heading_gets_longer(browser, draft, publish):
    browser.fill("programmes.section", {"answer_rows": ["Kari", "CEO"]}, id=draft.id, position=1)
    publish("rows", {"options_en": "Full name\nRole\nShare", "options_nb": ""})
    assert open_page(browser, draft)["answer_rows"][:2] == ["Kari", "CEO"]


def test_a_new_column_does_not_take_the_cells_of_one_with_a_like_heading(browser, draft, publish):
    browser.fill("programmes.section", {"answer_rows": ["Kari", "CEO"]}, id=draft.id, position=1)
    publish("rows", {"options_en": "Company name\nContact name\nRole", "options_nb": ""})
    assert open_page(browser, draft)["answer_rows"][:3] == ["", "", "CEO"]


def test_a_page_that_is_refused_asks_as_the_new_questions_do(browser, draft, publish):
    page = open_page(browser, draft) | {"answer_number": "many"}
    publish("short", {"label_en": "What do you sell?"})
    again = browser.send("programmes.section", page, id=draft.id, position=1, expect=422)
    assert "What do you sell?" in again.text


def test_a_number_of_kroner_does_not_become_one_of_another_currency(session, form, staff):
    staff.send("programmes.draft_form", id=form.call_id)
    id = newest(session, "number").id
    page = staff.fill("programmes.edit_question", {"unit": "SEK"}, id=id, expect=422)
    assert "Applicants may have answered in this currency." in page.text
    for unit in ("kr", "NOK"):
        staff.fill("programmes.edit_question", {"unit": unit}, id=id)


@pytest.mark.parametrize("is_open", [True, False])
def test_blind_reviewers_read_what_was_last_opened_to_them(
    browser, session, make, form, draft, staff, publish, is_open
):
    newest(session, "short").for_blind_reviewers = not is_open
    answers = {"answer_rows": ["Kari", "CEO"], "answer_short": "Zebrafisk", "answer_number": "1"}
    browser.fill("programmes.section", answers, id=draft.id, position=1)
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    publish("short", {"for_blind_reviewers": "y" if is_open else ""})
    staff.send("programmes.draft_form", id=form.call_id)
    staff.send("programmes.remove_question", id=newest(session, "short").id)
    staff.send("programmes.publish_form", id=form.call_id)
    stage = make.CallStage(call=form.call, blind=True)
    make.RubricCriterion(stage=stage)
    draft.state, draft.stage = ApplicationState.IN_REVIEW, stage
    sent = session.scalar(select(ApplicationRevision))
    review = make.Review(reviewer=make.Reviewer(stage=stage), application=draft, revision=sent)
    browser.sign_in(review.reviewer.person)
    assert ("Zebrafisk" in browser.get("programmes.review", id=review.id).text) is is_open


@pytest.mark.parametrize(
    ("asked", "unit", "cell"),
    [("months", "years", "18 months"), ("NOK", "kr", 18), ("", "years", 18)],
)
def test_a_number_is_downloaded_in_the_unit_that_it_was_asked_in(
    browser, session, draft, staff, publish, asked, unit, cell
):
    newest(session, "number").unit = asked
    session.commit()
    answers = {"answer_number": "18", "answer_short": "Subtitles", "answer_rows": ["Kari", "CEO"]}
    browser.send("programmes.section", open_page(browser, draft) | answers, id=draft.id, position=1)
    browser.fill("programmes.send", {"confirm": True}, id=draft.id)
    publish("number", {"unit": unit})
    staff.get("programmes.export_applications", id=draft.call_id, kind="csv")
    [row] = read_csv(staff.response.data)
    assert row[f"What about number? ({unit})"] == cell


def test_the_sheet_of_questions_lists_every_unit(session, draft, staff, publish):
    newest(session, "number").unit = "months"
    session.commit()
    publish("number", {"unit": "years"})
    staff.get("programmes.export_applications", id=draft.call_id, kind="xlsx")
    units = {row["Key"]: row["Unit"] for row in read_xlsx(staff.response.data)["Questions"]}
    assert units["number"] == "years; months"
