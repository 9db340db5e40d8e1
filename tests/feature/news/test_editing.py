"""What editors do: write, review, schedule, publish, revise and archive."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import Article, AuditEvent
from tests.factories.base import days
from tests.feature.news.conftest import NOON
from tests.feature.news.writing import WORDS, published, written


@pytest.mark.usefixtures("noon")
def test_an_article_goes_from_a_draft_over_review_to_its_readers(desk, session, browser):
    article = written(desk, session)
    assert (article.state, article.slug, article.byline) == (
        "draft", "a-ferry-without-a-crew", "Eline Editor",
    )  # fmt: skip
    page = desk.get("news.article", id=article.id)
    assert page.select_one(".lead .status").text == "Draft"
    desk.press("news.article", "Send to review", id=article.id)
    assert "Review “A ferry without a crew”" in desk.get("site.desk").text
    desk.fill("news.publish", id=article.id)
    assert desk.get("news.article", id=article.id).select_one(".status").text == "Published"
    browser.sign_out()
    assert browser.get("news.story", slug=article.slug).h1.text == "A ferry without a crew"
    told = session.scalars(select(AuditEvent.action).order_by(AuditEvent.seq)).all()
    assert told[-3:] == ["article.made", "article.submitted", "article.published"]


@pytest.mark.usefixtures("noon")
def test_an_article_is_scheduled_in_a_zone_and_taken_out_again(desk, session, browser):
    article = written(desk, session)
    desk.press("news.article", "Send to review", id=article.id)
    answers = {"at": "2026-03-20T09:00", "zone": "Europe/Amsterdam"}
    desk.fill("news.publish", answers, id=article.id)
    assert article.published_at == datetime(2026, 3, 20, 8, tzinfo=UTC)
    lead = desk.get("news.article", id=article.id).select_one(".lead").get_text(" ", strip=True)
    assert lead == "Scheduled Friday 20 March 2026 at 09:00 Amsterdam time"
    desk.get("news.story", slug=article.slug, expect=404)
    desk.fill("news.edit_text", {"title": "A ferry with a cat"}, id=article.id)
    desk.fill("news.publish_version", id=article.id)
    assert article.updated_at == article.published_at, "no reader saw it change"
    desk.press("news.article", "Take out of the schedule", id=article.id)
    assert (article.state, article.published_at) == ("draft", None)


@pytest.mark.usefixtures("noon")
def test_what_readers_see_cannot_be_taken_out_of_the_schedule(desk, session):
    article = published(desk, session)
    page = desk.send("news.call_back", id=article.id, expect=409)
    assert "Readers see this article already" in page.text


@pytest.mark.usefixtures("noon")
def test_nothing_is_published_without_review(desk, session):
    article = written(desk, session)
    desk.send("news.publish", {"zone": "UTC"}, id=article.id, expect=409)
    assert article.state == "draft"


@pytest.mark.usefixtures("noon")
@pytest.mark.parametrize(
    ("answers", "said"),
    [
        ({"standfirst": ""}, "Write a standfirst"),
        ({"body": ""}, "Write the story itself."),
    ],
)
def test_an_article_that_lacks_something_is_not_reviewed(desk, session, answers, said):
    article = written(desk, session, **answers)
    assert said in desk.get("news.article", id=article.id).select_one(".banner--wait").text
    assert said in desk.send("news.submit", id=article.id, expect=409).text


@pytest.mark.usefixtures("noon")
def test_an_edit_of_a_live_article_waits_until_it_is_published(desk, session, at, browser):
    article = published(desk, session)
    desk.fill("news.edit_text", {"title": "A ferry with a cat"}, id=article.id)
    story = desk.get("news.story", slug=article.slug)
    assert story.h1.text == "A ferry without a crew"
    assert "Readers see version 1" in desk.get("news.article", id=article.id).text
    at(NOON + timedelta(hours=2))
    desk.fill("news.publish_version", id=article.id)
    assert desk.get("news.story", slug=article.slug).h1.text == "A ferry with a cat"
    assert article.updated_at == NOON + timedelta(hours=2)
    assert article.published_at == NOON
    desk.send("news.publish_version", id=article.id, expect=409)


@pytest.mark.usefixtures("noon")
def test_versions_are_kept_and_compared(desk, session):
    article = written(desk, session)
    desk.fill("news.edit_text", {"body": "The last crossing took four minutes."}, id=article.id)
    rows = [a.text for a in desk.get("news.versions", id=article.id).select(".rows a")]
    assert rows == ["Version 2", "Version 1"]
    page = desk.get("news.version", id=article.id, number=2)
    assert [tag.text.strip() for tag in page.select("del, ins")] == [
        "first", "last", "**four**", "four",
    ]  # fmt: skip
    assert "This is the first version." in desk.get("news.version", id=article.id, number=1).text
    desk.get("news.version", id=article.id, number=3, expect=404)


@pytest.mark.usefixtures("noon")
def test_an_earlier_version_can_be_brought_back(desk, session):
    article = written(desk, session)
    first = desk.get("news.edit_text", id=article.id).select_one("[name=body]").text
    desk.fill("news.edit_text", {"body": "Not so good."}, id=article.id)
    old = desk.get("news.version", id=article.id, number=1)
    form = desk.open("GET", old.select_one("main .buttons a")["href"])
    assert form.select_one("[name=body]").text == first
    newest = desk.get("news.version", id=article.id, number=2)
    assert not newest.select("main .buttons a")
    desk.get("news.edit_text", id=article.id, **{"from": 9}, expect=404)
    desk.get("news.edit_text", id=article.id, **{"from": "9" * 40})


@pytest.mark.usefixtures("noon")
def test_a_preview_shows_and_keeps_nothing(desk, session):
    answers = WORDS | {"preview": "1", "body": "<script>x</script> **so**"}
    page = desk.fill("news.make_article", answers, expect=200)
    shown = page.select_one("section.panel .prose")
    assert shown.strong.text == "so"
    assert not shown.select("script")
    assert page.select_one("textarea[name=body]").text.strip() == answers["body"]
    assert session.scalar(select(Article)) is None


@pytest.mark.usefixtures("noon")
def test_two_editors_at_once_lose_nothing(desk, session, another_browser, make):
    article = written(desk, session)
    version = desk.get("news.edit_text", id=article.id).select_one("[name=edited_version]")
    another_browser.sign_in(make.staff("editor"))
    another_browser.fill("news.edit_text", {"title": "Theirs"}, id=article.id)
    answers = WORDS | {"title": "Ours", "edited_version": version["value"]}
    page = desk.send("news.edit_text", answers, id=article.id, expect=409)
    assert "Theirs" in page.select_one(".theirs").text
    assert page.select_one("input[name=title]")["value"] == "Ours"


@pytest.mark.usefixtures("noon")
@pytest.mark.parametrize("endpoint", ["news.publish", "news.publish_version"])
def test_nobody_publishes_what_another_wrote_since_they_looked(
    desk, session, another_browser, make, endpoint
):
    article = written(desk, session)
    desk.press("news.article", "Send to review", id=article.id)
    if endpoint == "news.publish_version":
        desk.fill("news.publish", id=article.id)
        desk.fill("news.edit_text", {"title": "Second"}, id=article.id)
    read = desk.get(endpoint, id=article.id).select_one("[name=number]")["value"]
    another_browser.sign_in(make.staff("editor"))
    another_browser.fill("news.edit_text", {"title": "Half a sen"}, id=article.id)
    page = desk.send(endpoint, {"number": read, "zone": "UTC"}, id=article.id, expect=422)
    assert "Somebody wrote another version meanwhile" in page.select_one(".errors").text
    assert "Half a sen" in page.h1.text
    assert article.live_number != article.number
    assert page.select_one("[name=number]")["value"] == str(article.number)


@pytest.mark.usefixtures("noon")
def test_a_time_that_has_passed_is_asked_about_once_more(desk, session):
    article = written(desk, session)
    desk.press("news.article", "Send to review", id=article.id)
    then = {"at": "2020-03-20T09:00", "zone": "Europe/Oslo"}
    page = desk.fill("news.publish", then, id=article.id, expect=422)
    assert "That has passed already" in page.select_one("#at-error").text
    assert article.state == "in_review"
    number = page.select_one("[name=number]")["value"]
    desk.send("news.publish", then | {"backdated": "y", "number": number}, id=article.id)
    assert article.published_at == datetime(2020, 3, 20, 8, tzinfo=UTC)


@pytest.mark.usefixtures("noon")
def test_saving_the_same_words_again_makes_no_new_version(desk, session):
    article = written(desk, session)
    desk.fill("news.edit_text", id=article.id)
    assert article.number == 1


@pytest.mark.usefixtures("noon")
def test_another_address_keeps_the_old_one_leading_there_and_back_again(desk, session, browser):
    article = published(desk, session)
    desk.fill("news.edit_details", {"slug": "Ferga vår", "success": "y"}, id=article.id)
    assert "A success story" in desk.get("news.article", id=article.id).text
    assert article.slug == "ferga-var"
    desk.get("news.story", slug="a-ferry-without-a-crew", expect=301)
    assert desk.response.headers["Location"] == "/news/ferga-var"
    desk.fill("news.edit_details", {"slug": "a-ferry-without-a-crew"}, id=article.id)
    desk.get("news.story", slug="a-ferry-without-a-crew")
    desk.get("news.story", slug="ferga-var", expect=301)


@pytest.mark.usefixtures("noon")
def test_an_address_that_readers_had_leads_on_also_after_the_archive(desk, session):
    article = published(desk, session)
    desk.fill("news.archive", id=article.id)
    desk.press("news.article", "Bring back as a draft", id=article.id)
    desk.fill("news.edit_details", {"slug": "ferry"}, id=article.id)
    desk.fill("news.edit_details", {"slug": "never-shown"}, id=article.id)
    desk.fill("news.edit_details", {"slug": "our-ferry"}, id=article.id)
    desk.press("news.article", "Send to review", id=article.id)
    desk.fill("news.publish", id=article.id)
    desk.get("news.story", slug="a-ferry-without-a-crew", expect=301)
    assert desk.response.headers["Location"] == "/news/our-ferry"
    desk.get("news.story", slug="never-shown", expect=404)


@pytest.mark.usefixtures("noon")
def test_an_address_belongs_to_one_article_for_good(desk, session):
    first = published(desk, session)
    desk.fill("news.edit_details", {"slug": "ferry"}, id=first.id)
    second = written(desk, session)
    assert second.slug == "a-ferry-without-a-crew-2"
    for wrong, said in {
        "ferry": "Another article has or had this address",
        "a-ferry-without-a-crew": "Another article has or had this address",
        "manage": "A page of ours has this address",
        "---": "Write an address with letters or digits",
    }.items():
        page = desk.fill("news.edit_details", {"slug": wrong}, id=second.id, expect=422)
        assert said in page.select_one("#slug-error").text


@pytest.mark.usefixtures("noon")
def test_details_name_tags_and_members(desk, session, make, member):
    make.Tag(key="sea", label_en="Sea")
    article = published(desk, session)
    answers = {"tags": ["sea"], "members": "fjord media\n"}
    desk.fill("news.edit_details", answers, id=article.id)
    aside = desk.get("news.story", slug=article.slug).aside.text
    assert "Sea" in aside
    assert "Fjord Media" in aside
    page = desk.fill("news.edit_details", {"members": "Nobody AS"}, id=article.id, expect=422)
    assert "“Nobody AS”" in page.select_one("#members-error").text
    page = desk.fill("news.edit_details", {"members": "A\n" * 26}, id=article.id, expect=422)
    assert "at most 25 members" in page.select_one("#members-error").text


@pytest.mark.usefixtures("noon")
def test_of_two_members_of_one_name_the_address_says_which(desk, session, make):
    for slug in ("nord", "nord-2"):
        make.Organisation(display_name="Nord", slug=slug)
    article = written(desk, session)
    page = desk.fill("news.edit_details", {"members": "Nord"}, id=article.id, expect=422)
    assert "nord, nord-2" in page.select_one("#members-error").text
    desk.fill("news.edit_details", {"members": "nord-2"}, id=article.id)
    assert [each.slug for each in article.organisations] == ["nord-2"]
    desk.fill("news.edit_details", {"byline": "Eline"}, id=article.id)
    assert [each.slug for each in article.organisations] == ["nord-2"]


@pytest.mark.usefixtures("noon")
def test_a_duplicate_that_was_merged_is_no_second_of_its_name(desk, session, make, member):
    make.Organisation(display_name=member.display_name, slug="twin", merged_into_id=member.id)
    article = written(desk, session)
    desk.fill("news.edit_details", {"members": member.display_name}, id=article.id)
    assert article.organisations == [member]


@pytest.mark.usefixtures("noon")
def test_for_one_tier_it_must_be_said_which(desk, session):
    article = written(desk, session)
    page = desk.fill("news.edit_details", {"audience": "tier"}, id=article.id, expect=422)
    assert "Choose the kind" in page.select_one("#tier_id-error").text


@pytest.mark.usefixtures("noon")
def test_an_archived_article_is_gone_and_comes_back_as_a_draft(desk, session):
    article = published(desk, session)
    desk.fill("news.archive", id=article.id)
    desk.get("news.story", slug=article.slug, expect=404)
    desk.send("news.edit_text", WORDS | {"edited_version": article.version}, id=article.id,
              expect=409)  # fmt: skip
    desk.press("news.article", "Bring back as a draft", id=article.id)
    assert (article.state, article.published_at, article.live_number) == ("draft", None, None)


@pytest.mark.usefixtures("noon")
def test_a_reviewer_asks_for_changes_with_a_note(desk, session):
    article = written(desk, session)
    desk.press("news.article", "Send to review", id=article.id)
    desk.fill("news.send_back", {"note": "Who was aboard?"}, id=article.id)
    page = desk.get("news.article", id=article.id)
    assert page.select_one(".lead .status").text == "Draft"
    assert "Who was aboard?" in page.select_one(".timeline").text


@pytest.mark.usefixtures("noon")
def test_the_list_shows_what_stands_where(desk, make):
    make.article(title="A draft")
    make.story(title="Out", published_at=NOON - timedelta(days=1))
    make.story(title="Later", published_at=NOON + timedelta(days=1), language="nb")
    make.story(title="Gone", published_at=NOON - timedelta(days=2), state="archived")
    shown = {
        "": {"A draft", "Out", "Later", "Gone"},
        "draft": {"A draft"},
        "published": {"Out"},
        "scheduled": {"Later"},
        "archived": {"Gone"},
        "nonsense": {"A draft", "Out", "Later", "Gone"},
    }
    for phase, titles in shown.items():
        page = desk.get("news.manage", phase=phase)
        assert {link.text for link in page.select("tbody a")} == titles
    assert {a.text for a in desk.get("news.manage", language="nb").select("tbody a")} == {"Later"}


@pytest.mark.usefixtures("noon")
def test_a_long_address_with_a_number_stays_when_details_are_saved(desk, session):
    series = "Monthly letter from the cluster to its members and its partners"
    for month in ("May", "June"):
        article = written(desk, session, title=f"{series}: {month}")
    address = article.slug
    assert len(address) > 60
    desk.fill("news.edit_details", {"byline": "The office"}, id=article.id)
    assert (article.slug, article.byline) == (address, "The office")


@pytest.mark.parametrize(("day", "is_seen"), [(-1, True), (5, False)])
def test_details_are_said_to_be_seen_at_once_only_of_what_is_out(browser, make, day, is_seen):
    article = make.story(published_at=days(day))
    browser.sign_in(make.staff("editor"))
    assert ("is seen at once" in browser.get("news.edit_details", id=article.id).text) == is_seen
