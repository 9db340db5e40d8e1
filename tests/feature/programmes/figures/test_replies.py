"""What a company writes when staff ask back is never lost without a word."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.models import FigureRequest, OutgoingMail, ParticipationState
from tests.feature.programmes.figures.request_steps import newest_link
from tests.support.browser import data_to_submit


@pytest.fixture
def token(browser, session, figure_request, link, team):
    browser.fill("figures.answer", {"figure_employees": "300"}, token=link)
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "300, or 3?"}, id=figure_request.id)
    browser.sign_out()
    return newest_link(session)


def test_the_second_of_two_colleagues_reads_the_first_reply(browser, figure_request, token):
    opened = data_to_submit(browser.get("figures.answer", token=token).select_one("main form"))
    for _press in range(2):
        browser.send("figures.answer", opened | {"reply": "It is right."}, token=token)
    second = opened | {"reply": "297 are extras."}
    page = browser.send("figures.answer", second, token=token, expect=409)
    assert "It is right." in page.select_one(".theirs").text
    browser.send("figures.answer", data_to_submit(page.select_one("main form")), token=token)
    assert figure_request.reply == "297 are extras."


@pytest.mark.parametrize(
    ("change", "reply"),
    [({"reply": "No."}, "No."), ({"reply": ""}, ""), ({"figure_employees": "3"}, "Yes.")],
)
def test_a_reply_is_corrected_like_the_figures(browser, figure_request, token, change, reply):
    browser.fill("figures.answer", {"reply": "Yes."}, token=token)
    assert "300, or 3?" in browser.get("figures.answer", token=token, correct=1).text
    browser.fill("figures.answer", change, token=token, correct=1)
    assert figure_request.reply == reply


def test_who_is_asked_to_call_reads_the_question_that_is_open(
    session, place, token, later, run_jobs
):
    place.left_on, place.state = date(2026, 3, 18), ParticipationState.GRADUATED
    for day in (19, 24, 31):
        later(2026, 3, day)
        run_jobs()
    calls = select(OutgoingMail.text).where(OutgoingMail.subject.startswith("Call"))
    text = " ".join(session.scalars(calls).one().split())
    assert "has not reported" not in text
    assert "has not answered our question about its figures of 2 March 2026: 300, or 3?" in text


def test_a_reply_keeps_its_question_once_accepted(browser, figure_request, token, team):
    browser.fill("figures.answer", {"reply": "It is 300."}, token=token)
    browser.sign_in(team)
    browser.press("programmes.figure_request", "Accept the figures", id=figure_request.id)
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert [each.text for each in page.select("dd.said")] == ["300, or 3?", "It is 300."]


def test_an_end_that_staff_ask_about_keeps_its_figures_when_the_cohort_is_extended(
    browser, session, cohort, team, link, answer_on
):
    answer_on((2026, 8, 31), {"figure_employees": "5", "figure_grants_raised": "500000"})
    end = session.scalars(select(FigureRequest).filter_by(moment="end")).one()
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "Five with the founders?"}, id=end.id)
    token = newest_link(session)
    browser.fill("programmes.edit_cohort", {"ends_on": "2026-12-15"}, id=cohort.id)
    browser.fill("figures.answer", {"reply": "Yes."}, token=token)
    assert (end.moment, end.state) == ("during", "answered")
    assert "500,000" in browser.get("programmes.cohort_figures", id=cohort.id).text


def test_nobody_is_asked_about_figures_that_they_corrected_meanwhile(
    at, browser, another_browser, figure_request, link, team
):
    another_browser.fill("figures.answer", {"figure_employees": "300"}, token=link)
    browser.sign_in(team)
    form = browser.get("programmes.ask_back", id=figure_request.id).select_one("main form")
    typed = data_to_submit(form) | {"question": "300, or 3?"}
    at(figure_request.answered_at + timedelta(minutes=1))
    another_browser.fill("figures.answer", {"figure_employees": "3"}, token=link, correct=1)
    page = browser.send("programmes.ask_back", typed, id=figure_request.id, expect=422)
    assert ("Read them once more" in page.text, figure_request.state) == (True, "answered")
    again = data_to_submit(page.select_one("main form"))
    browser.send("programmes.ask_back", again, id=figure_request.id)
    assert figure_request.question == "300, or 3?"
