"""The picture of an article: drawn anew, described, and seen where its story is."""

from io import BytesIO

import feedparser
import pytest
from PIL import Image
from sqlalchemy import select

from portal.models import ArticleRevision
from tests.feature.news.writing import WORDS, written


def photograph():
    """A picture that says where it was taken."""
    image, told = Image.new("RGB", (40, 30), "teal"), Image.Exif()
    told[0x010E] = "taken at home"
    content = BytesIO()
    image.save(content, "JPEG", exif=told)
    return BytesIO(content.getvalue()), "harbour.jpg"


@pytest.mark.usefixtures("noon")
def test_a_picture_is_drawn_anew_and_described(desk, session, browser):
    article = written(desk, session)
    answers = {"picture": photograph(), "alternative": "A harbour", "credit": "Kari Nes"}
    desk.fill("news.edit_text", answers, id=article.id)
    desk.press("news.article", "Send to review", id=article.id)
    desk.fill("news.publish", id=article.id)
    browser.sign_out()
    story = browser.get("news.story", slug=article.slug)
    picture = story.select_one("figure img")
    assert (picture["alt"], picture["width"], picture["height"]) == ("A harbour", "40", "30")
    assert story.figcaption.text == "Picture: Kari Nes"
    shared = story.select_one("meta[property='og:image']")["content"]
    assert shared.endswith(picture["src"])
    file = browser.client.get(picture["src"])
    assert (file.status_code, file.mimetype) == (200, "image/webp")
    assert not Image.open(BytesIO(file.data)).getexif()
    assert b"taken at home" not in file.data
    assert file.headers["Cross-Origin-Resource-Policy"] == "cross-origin"
    [told] = feedparser.parse(browser.client.get("/news/feed.rss").data).entries
    assert [each["url"] for each in told.media_content] == [shared]


@pytest.mark.usefixtures("noon")
def test_a_picture_that_not_everybody_sees_is_shown_on_no_other_site(desk, session):
    article = written(desk, session)
    desk.fill("news.edit_text", {"picture": photograph(), "decorative": "y"}, id=article.id)
    address = desk.get("news.article", id=article.id).select_one("figure img")["src"]
    file = desk.client.get(address)
    assert (file.status_code, file.headers["Cross-Origin-Resource-Policy"]) == (200, "same-origin")


@pytest.mark.usefixtures("noon")
@pytest.mark.parametrize(
    ("answers", "said"),
    [
        ({}, "Describe the picture"),
        ({"alternative": "A harbour", "decorative": "y"}, "Choose one of the two"),
    ],
)
def test_a_picture_has_words_or_is_said_to_need_none(desk, session, answers, said):
    article = written(desk, session)
    given = {"picture": photograph()} | answers
    page = desk.fill("news.edit_text", given, id=article.id, expect=422)
    assert said in page.select_one("#alternative-error").text
    desk.fill("news.edit_text", {"picture": photograph(), "decorative": "y"}, id=article.id)
    newest = session.scalars(select(ArticleRevision).order_by(ArticleRevision.number.desc()))
    assert newest.first().decorative


@pytest.mark.usefixtures("noon")
def test_a_picture_is_seen_where_its_story_is_and_nowhere_else(desk, session, browser, make):
    article = written(desk, session)
    desk.fill("news.edit_text", {"picture": photograph(), "decorative": "y"}, id=article.id)
    address = desk.get("news.article", id=article.id).select_one("figure img")["src"]
    browser.sign_out()
    assert browser.client.get(address).status_code == 404
    browser.sign_in(make.staff("programmes"))
    assert browser.client.get(address).status_code == 404


@pytest.mark.usefixtures("noon")
def test_a_proposer_sees_their_own_picture_and_not_that_of_the_editors_draft(
    desk, session, another_browser, colleague
):
    another_browser.sign_in(colleague)
    another_browser.fill("news.propose", WORDS | {"picture": photograph(), "decorative": "y"})
    sent = session.scalars(select(ArticleRevision)).one()
    another_browser.get("files.show", id=sent.picture_id)
    desk.press("news.article", "Take it up", id=sent.article_id)
    desk.fill("news.edit_text", {"picture": photograph()}, id=sent.article_id)
    draft = session.scalars(select(ArticleRevision).filter_by(number=2)).one()
    another_browser.get("files.show", id=draft.picture_id, expect=404)


@pytest.mark.usefixtures("noon")
def test_a_picture_stays_from_version_to_version_until_it_is_taken_away(desk, session):
    article = written(desk, session)
    answers = {"picture": photograph(), "alternative": "A harbour"}
    desk.fill("news.edit_text", answers, id=article.id)
    desk.fill("news.edit_text", {"title": "Another"}, id=article.id)
    assert desk.get("news.article", id=article.id).select_one("figure img")["alt"] == "A harbour"
    desk.fill("news.edit_text", {"unpictured": "y"}, id=article.id)
    assert not desk.get("news.article", id=article.id).select("figure img")


@pytest.mark.parametrize("endpoint", ["news.make_article", "news.edit_text"])
def test_enter_in_the_description_keeps_the_picture(desk, session, endpoint):
    where = {"id": written(desk, session).id} if endpoint == "news.edit_text" else {}
    first = desk.get(endpoint, **where).select_one("#alternative").find_parent("form").button
    pressed = {first["name"]: first["value"]} if first.has_attr("name") else {}
    answers = WORDS | {"picture": photograph(), "alternative": "A harbour"}
    desk.fill(endpoint, answers | pressed, **where)
    assert desk.open("GET", desk.response.location).select("img[alt='A harbour']")


@pytest.mark.parametrize("endpoint", ["news.propose", "news.edit_proposal"])
def test_enter_keeps_the_picture_of_a_proposal_too(browser, colleague, session, endpoint):
    browser.sign_in(colleague)
    where = {}
    if endpoint == "news.edit_proposal":
        browser.fill("news.propose", WORDS)
        where = {"id": session.scalar(select(ArticleRevision.article_id))}
    first = browser.get(endpoint, **where).select_one("#alternative").find_parent("form").button
    pressed = {first["name"]: first["value"]} if first.has_attr("name") else {}
    answers = WORDS | {"picture": photograph(), "alternative": "A harbour"}
    browser.fill(endpoint, answers | pressed, **where)
    assert browser.open("GET", browser.response.location).select("img[alt='A harbour']")
