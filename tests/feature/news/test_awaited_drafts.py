"""A draft that somebody waits for stays on the editors' desks."""

import pytest

from portal.models import ArticleState
from tests.feature.news.writing import written


@pytest.mark.both_databases
def test_one_that_was_sent_back(browser, session, make):
    writer, reader = make.staff("editor"), make.staff("editor")
    browser.sign_in(writer)
    article = written(browser, session)
    assert "Finish “" not in browser.get("site.desk").text
    browser.press("news.article", "Send to review", id=article.id)
    browser.sign_in(reader)
    browser.fill("news.send_back", {"note": "The date is wrong."}, id=article.id)
    browser.sign_in(writer)
    assert "sent back for changes" in browser.get("site.desk").text
    browser.fill("news.archive", id=article.id)
    browser.press("news.article", "Bring back as a draft", id=article.id)
    assert "Finish “" not in browser.get("site.desk").text


def test_one_that_a_member_proposed_until_it_is_put_away(browser, session, make):
    browser.sign_in(make.staff("editor"))
    article = written(browser, session)
    article.proposed_for_id = make.Organisation(display_name="Nordlys").id
    assert "Nordlys proposed it, and waits" in browser.get("site.desk").text
    browser.fill("news.archive", id=article.id)
    assert article.state is ArticleState.ARCHIVED
    browser.press("news.article", "Bring back as a draft", id=article.id)
    assert "Nordlys proposed it" not in browser.get("site.desk").text
