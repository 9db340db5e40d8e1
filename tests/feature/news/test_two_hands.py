"""What editors and proposers see of each other's work, and what none of them loses by it."""

import pytest
from sqlalchemy import select

from portal.models import Audience, MembershipTier
from tests.factories.base import days
from tests.feature.news.writing import published, written
from tests.support.browser import data_to_submit
from tests.support.erasure import erase


@pytest.fixture
def other(another_browser, make):
    another_browser.sign_in(make.staff("editor"))
    return another_browser


def on_screen(browser):
    return data_to_submit(browser.read().cssselect("main form[method=post]")[0])


def test_tags_and_members_that_another_saved_are_shown(desk, other, make, session, member):
    tag, article = make.Tag(label_en="Subtitles"), written(desk, session)
    desk.get("news.edit_details", id=article.id)
    answers = on_screen(desk)
    other.fill("news.edit_details", {"tags": [tag.key], "members": "Fjord Media"}, id=article.id)
    address = desk.address("news.edit_details", id=article.id)
    page = desk.open("POST", address, data=answers, expect=409)
    assert {each.text for each in page.select(".theirs p")} == {"Subtitles", "Fjord Media"}


def test_a_mistake_in_the_time_publishes_no_version_that_was_not_read(desk, other, session):
    article = written(desk, session)
    desk.press("news.article", "Send to review", id=article.id)
    desk.get("news.publish", id=article.id)
    answers, address = on_screen(desk), desk.address("news.publish", id=article.id)
    other.fill("news.edit_text", {"body": "Unread words"}, id=article.id)
    desk.open("POST", address, data=answers | {"at": "2020-01-01T10:00"}, expect=422)
    desk.open("POST", address, data=on_screen(desk) | {"at": ""}, expect=422)
    assert article.live_number is None
    desk.open("POST", address, data=on_screen(desk), expect=302)
    assert article.live_number == 2


def test_a_kind_that_is_chosen_does_not_leave_an_article_public(desk, session, member):
    article, tier = written(desk, session), str(session.scalar(select(MembershipTier.id)))
    page = desk.fill("news.edit_details", {"tier_id": tier}, id=article.id, expect=422)
    assert "It is for everybody as it stands" in page.text
    desk.fill("news.edit_details", {"audience": "tier", "tier_id": tier}, id=article.id)
    desk.fill("news.edit_details", {"audience": "public"}, id=article.id)
    assert (article.audience, article.tier_id) == (Audience.PUBLIC, None)


def test_who_brings_an_article_back_reads_when_it_was_published(desk, session):
    article = published(desk, session)
    desk.fill("news.archive", id=article.id)
    desk.press("news.article", "Bring back", id=article.id)
    assert "It was published on" in desk.get("news.article", id=article.id).text


def test_the_name_of_who_is_erased_leaves_what_is_only_scheduled(app, session, make):
    by = {"author": make.Person(name="Kari Ås"), "byline": "Kari Ås"}
    scheduled, out = (make.story(**by, published_at=days(number)) for number in (9, -9))
    erase(app, session, by["author"])
    session.expire_all()
    assert (scheduled.byline, out.byline) == ("", "Kari Ås")


@pytest.fixture(params=["news.publish", "news.publish_version"])
def opened(request, desk, session):
    """An article for members, and the address and answers of the page that publishes it."""
    article = written(desk, session)
    desk.fill("news.edit_details", {"audience": "members"}, id=article.id)
    desk.press("news.article", "Send to review", id=article.id)
    if request.param == "news.publish_version":
        desk.fill("news.publish", id=article.id)
        desk.fill("news.edit_text", {"title": "Second"}, id=article.id)
    desk.get(request.param, id=article.id)
    return article, desk.address(request.param, id=article.id), on_screen(desk)


def test_nobody_publishes_for_readers_that_another_chose_since(desk, other, opened):
    article, address, answers = opened
    other.fill("news.edit_details", {"audience": "public"}, id=article.id)
    if "at" in answers:  # another mistake does not hide it
        desk.open("POST", address, data=answers | {"at": "2020-01-01T10:00"}, expect=422)
        answers = on_screen(desk) | {"at": ""}
    page = desk.open("POST", address, data=answers, expect=422)
    assert "Somebody changed who can read" in page.select_one(".errors").text
    assert "Check “For whom” above" in page.select_one(".errors").text
    assert article.live_number != article.number
    desk.open("POST", address, data=on_screen(desk), expect=302)
    assert article.live_number == article.number


def test_other_details_stop_nothing(desk, other, opened):
    article, address, answers = opened
    other.fill("news.edit_details", {"byline": "Kari Nes"}, id=article.id)
    desk.open("POST", address, data=answers, expect=302)
    assert article.live_number == article.number


def test_the_page_that_publishes_names_the_readers(desk, opened):
    article, address, _answers = opened
    assert desk.open("GET", address).select_one(".facts dd").text == article.audience.label
