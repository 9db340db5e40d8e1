"""What is corrected, erased or put away before anybody has read it."""

from sqlalchemy import select

from portal.models import Article
from tests.factories.base import days
from tests.feature.news.writing import WORDS, written


def publish(desk, article, **answers):
    desk.press("news.article", "Send to review", id=article.id)
    desk.fill("news.publish", answers, id=article.id)


def test_the_address_does_not_tell_a_title_that_editors_corrected(desk, another_browser, session):
    article = written(desk, session, title="Fjord signs with Nordlys")
    desk.fill("news.edit_text", {"title": "Fjord signs with a customer"}, id=article.id)
    publish(desk, article)
    link = another_browser.get("news.index").find("a", string="Fjord signs with a customer")
    assert "nordlys" not in link["href"]


def test_a_guest_writer_who_is_erased_is_not_named_later(
    erase_on_request, desk, session, colleague
):
    article = written(desk, session)
    desk.fill("news.edit_details", {"byline": "Kari Nes"}, id=article.id)
    publish(desk, article, at="2199-01-20T09:00")
    erase_on_request(colleague)
    session.expire_all()
    assert article.byline == ""


def test_a_company_keeps_its_byline_when_the_proposer_is_erased(
    erase_on_request, browser, session, colleague
):
    browser.sign_in(colleague)
    browser.fill("news.propose", WORDS)
    erase_on_request(colleague)
    assert session.scalar(select(Article.byline)) == "Fjord Media"


def test_what_was_archived_before_its_day_was_never_published(at, desk, editor, session):
    article = written(desk, session)
    publish(desk, article, at=f"{days(3):%Y-%m-%dT%H:%M}")
    desk.fill("news.archive", id=article.id)
    at(days(30))
    desk.sign_in(editor)
    facts = [each.text for each in desk.get("news.article", id=article.id).select(".facts dt")]
    desk.press("news.article", "Bring back", id=article.id)
    told = desk.get("news.article", id=article.id).text
    assert ("Published" in facts, "It was published on" in told) == (False, False)


def test_an_address_that_was_chosen_or_published_stays(desk, session):
    article = written(desk, session, title="First")
    desk.fill("news.edit_details", {"slug": "chosen"}, id=article.id)
    desk.fill("news.edit_text", {"title": "Second"}, id=article.id)
    assert article.slug == "chosen"
    desk.fill("news.edit_text", {"title": "Chosen"}, id=article.id)
    publish(desk, article)
    desk.fill("news.edit_text", {"title": "Third"}, id=article.id)
    desk.fill("news.archive", id=article.id)
    desk.press("news.article", "Bring back", id=article.id)
    for title in ("Chosen", "Fourth"):
        desk.fill("news.edit_text", {"title": title}, id=article.id)
    assert article.slug == "chosen"


def test_a_story_that_is_brought_back_keeps_the_address_that_was_given_out(desk, session):
    article = written(desk, session, title="A ferry sails")
    desk.fill("news.edit_details", {"slug": "a-ferry-sails"}, id=article.id)
    publish(desk, article, at=f"{days(3):%Y-%m-%dT%H:%M}")
    assert "/news/a-ferry-sails" in desk.get("news.article", id=article.id).text
    desk.fill("news.archive", id=article.id)
    desk.press("news.article", "Bring back", id=article.id)
    desk.fill("news.edit_text", {"title": "A ferry sails alone"}, id=article.id)
    publish(desk, article)
    desk.get("news.story", slug="a-ferry-sails")
    assert article.slug == "a-ferry-sails"


def test_a_story_called_back_to_take_a_name_out_has_none_in_its_address(browser, session, make):
    browser.sign_in(make.staff("editor"))
    article = written(browser, session, title="Fjord signs with Nordlys")
    publish(browser, article, at=f"{days(3):%Y-%m-%dT%H:%M}")
    browser.press("news.article", "Take out of the schedule", id=article.id)
    browser.fill("news.edit_text", {"title": "Fjord signs with a customer"}, id=article.id)
    publish(browser, article)
    link = browser.get("news.index").find("a", string="Fjord signs with a customer")
    assert "nordlys" not in link["href"]
