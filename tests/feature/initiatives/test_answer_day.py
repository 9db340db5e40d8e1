"""The day by which a company is promised an answer to its request for help."""

from datetime import date, timedelta

import pytest

from tests.feature.initiatives.request_steps import NOW, answer, ask, only

pytestmark = pytest.mark.usefixtures("that_day")


def test_the_days_until_an_answer_begin_anew_when_the_company_writes_back(
    browser, make, session, member, item, expert, at
):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person, answer="question", text="How many are there?")
    at(NOW + timedelta(days=33))  # Tuesday 2 June
    browser.sign_in(request.asked_by)
    reply = {"text": "Ten thousand."}
    browser.fill("initiatives.help_request", reply, id=request.id, form="form[action$=reply]")
    page = browser.get("initiatives.help_request", id=request.id)
    assert "You get an answer by 9 June 2026." in page.text


@pytest.mark.usefixtures("expert")
def test_an_answer_is_late_only_after_its_day(browser, make, item):
    request = make.HelpRequest(item=item, due_on=NOW.date())
    browser.sign_in(make.colleague(request.organisation), now=NOW)
    page = browser.get("initiatives.help_request", id=request.id)
    assert "You get an answer by 30 April 2026." in page.text
    request.due_on = date(2026, 4, 29)
    page = browser.get("initiatives.help_request", id=request.id)
    assert "An answer was promised by 29 April 2026." in page.text


def test_the_day_follows_the_working_days_of_the_offer(
    browser, make, session, member, item, expert
):
    browser.sign_in(expert.person)
    browser.fill("initiatives.edit_item", {"answer_days": "10"}, id=item.id)
    ask(browser, make, member, item)
    page = browser.get("initiatives.help_request", id=only(session).id)
    assert "You get an answer by 18 May 2026." in page.text  # 1 and 14 May are holidays
