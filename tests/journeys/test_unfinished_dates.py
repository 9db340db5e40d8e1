"""A date that is half typed, or not in the calendar, is never taken for an empty field."""

import pytest
from playwright.sync_api import expect

from portal.models import Answer, ArticleState

EMAIL = "eline@cluster.example"
NO_DAY = "Fill in day, month and year, and check that the day exists."
NO_TIME = "Fill in both the day and the time, and check that the day exists."


@pytest.fixture
def article(db_session, make, credentials):
    """An article that waits for its editor."""
    make.staff("editor", email=EMAIL, **credentials)
    article = make.Article(state=ArticleState.IN_REVIEW)
    db_session.commit()
    return article


def publish_without_a_time(editor, article):
    """Type a day alone, which is what the calendar of Firefox leaves, and press the button."""
    editor.sign_in(EMAIL)
    editor.go(f"/news/manage/{article.id}/publish")
    when = editor.page.locator("[name=at]")
    when.press_sequentially("02022099")
    editor.button("Publish").click()
    expect(when).to_be_focused()
    return when


def test_a_day_without_a_time_publishes_nothing(db_session, article, visitor):
    when = publish_without_a_time(visitor, article)
    visitor.says(visitor.page.locator(".field--wrong"), NO_TIME)
    visitor.check_page()
    db_session.refresh(article)
    assert article.published_at is None

    when.fill("2099-02-02T09:00")
    visitor.does_not_see(NO_TIME)
    visitor.press("Publish")
    db_session.rollback()
    assert article.published_at.year == 2099


def test_the_message_goes_when_the_field_is_emptied(article, visitor):
    publish_without_a_time(visitor, article)
    visitor.sees(NO_TIME)
    for key in ("Backspace", "Tab", "Backspace", "Tab", "Backspace"):
        visitor.page.keyboard.press(key)
    visitor.does_not_see(NO_TIME)


def test_without_script_the_browser_holds_it_back(db_session, article, visitors):
    publish_without_a_time(visitors(script=False), article)
    db_session.refresh(article)
    assert article.published_at is None


def test_a_day_that_does_not_exist_is_not_a_seat_without_end(
    db_session, make, credentials, visitor
):
    make.staff("membership", email=EMAIL, **credentials)
    body = make.Body()
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go(f"/boards/{body.slug}")
    visitor.follow_first("main a[href$=appoint]")
    last_day = visitor.page.locator("[name=ends_on]")
    last_day.fill("2096-02-29")
    last_day.focus()
    for key in ("Tab", "Tab", "ArrowUp"):  # the year after, in either order of day and month
        visitor.page.keyboard.press(key)
    visitor.button("Give the seat").click()
    visitor.sees(NO_DAY)

    last_day.fill("2097-02-28")
    visitor.press("Give the seat")  # what else is missing is said in the portal's own words
    visitor.sees("Something needs another look")


def test_a_half_typed_answer_leaves_the_saved_one(db_session, make, credentials, visitor):
    organisation = make.Organisation()
    person = make.colleague(organisation, email=EMAIL, **credentials)
    call = make.Call()
    make.questions(call, "date")
    draft = make.Application(call=call, organisation=organisation, lead_id=person.id)
    db_session.commit()
    visitor.sign_in(EMAIL)
    visitor.go(f"/programmes/applications/{draft.id}/sections/1")
    day, status = visitor.page.locator("[name=answer_date]"), visitor.page.locator(".saved")
    day.fill("2020-02-02")
    visitor.says(status, "Saved a moment ago.")

    day.press("Backspace")
    visitor.says(status, "Not saved. What you wrote is still here.")
    visitor.button("Save and go on").click()
    visitor.sees(NO_DAY)
    assert visitor.is_asked_before_leaving()
    db_session.rollback()
    assert db_session.query(Answer).one().value == "2020-02-02"

    day.fill("2020-02-02")
    visitor.says(status, "Saved a moment ago.")
