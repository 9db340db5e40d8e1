"""What the label asks about events, services and news, worked out by hand from a few rows."""

from datetime import UTC, date, datetime, timedelta

import pytest

from portal.excellence.indicators.presentation import write_rows
from portal.models import Audience, HelpState, SessionState
from portal.platform import language
from tests.feature.excellence.indicators.conftest import NOW

pytestmark = pytest.mark.both_databases


def test_activities_are_all_that_was_offered_in_a_year(read, make):
    make.Event(title_en="To come")
    for name, days, more in (
        ("Fair", 30, {}),
        ("Years ago", 400, {}),
        ("Under way", 0, {}),
        ("Called off", 20, {"state": "cancelled", "cancelled_at": NOW - timedelta(days=21)}),
    ):
        begins = NOW - timedelta(days=days)
        make.Event(
            title_en=name, starts_at=begins, ends_at=begins + timedelta(hours=3),
            registration_opens_at=begins - timedelta(days=9), registration_closes_at=begins,
            **more,
        )  # fmt: skip
    value, names = read("activities")
    assert (value, names[-1]) == (1, "Fair")
    make.CohortSession(starts_at=NOW + timedelta(days=3))
    for days in (3, 365):
        make.CohortSession(starts_at=NOW - timedelta(days=days))
        make.MentorSession(
            state=SessionState.HELD, starts_at=NOW - timedelta(days=days),
            participation=make.Participation(), mentor_confirmed_at=NOW,
        )  # fmt: skip
    assert read("activities")[0] == 3
    promised = make.HelpRequest(state=HelpState.AGREED)
    make.HelpRequest(state=HelpState.DELIVERED, delivered_on=date(2025, 5, 11))  # a year ago
    assert read("activities")[0] == 3
    promised.state, promised.delivered, promised.delivered_on = HelpState.DELIVERED, 3, NOW.date()
    assert read("activities")[0] == 4


def test_news_is_counted_by_month(read, make):
    for days in (1, 2, 40, 400):
        make.story(published_at=NOW - timedelta(days=days))
    make.story(published_at=NOW + timedelta(days=1))
    assert read("months_with_news")[0] == 2
    make.story(published_at=NOW - timedelta(days=80))
    assert read("months_with_news")[0] == 3


def test_a_month_that_just_began_lacks_no_news_yet(read, make, at):
    for month in range(1, 13):
        make.story(published_at=datetime(2026, month, 20, 10, tzinfo=UTC))
    at(datetime(2027, 1, 2, 10, tzinfo=UTC))
    assert read("months_with_news")[0] == 12
    make.story(published_at=datetime(2027, 1, 1, 10, tzinfo=UTC))
    value, months = read("months_with_news")
    assert (value, months[0], months[-1]) == (12, "2027-01", "2026-02")


def test_the_oldest_month_counts_from_its_first_hour_where_the_cluster_is(reading, make):
    for hour in (21, 22):  # May begins at 22 o'clock UTC
        make.story(published_at=datetime(2025, 4, 30, hour, 30, tzinfo=UTC))
    assert reading("months_with_news").numbers == {"months": 1, "articles": 1, "english": 1}


def test_a_story_about_a_member_in_two_languages_counts_once(read, make):
    def publish_story(days, language, title, *about):
        day = NOW - timedelta(days=days)
        make.story(
            language=language, title=title, success=True, published_at=day, organisations=[*about]
        )

    nordlys, fjord = make.Organisation(), make.Organisation()
    publish_story(10, "en", "They sell in Berlin", nordlys)
    publish_story(9, "nb", "De selger i Berlin", nordlys)
    assert read("success_stories") == (1, ["They sell in Berlin"])
    publish_story(8, "nb", "De selger i Paris", nordlys)
    publish_story(7, "en", "They sell in Rome", fjord)
    publish_story(6, "nb", "Uten navn")
    publish_story(5, "en", "Without a name")
    assert read("success_stories")[0] == 5


def test_a_success_story_is_one_that_an_editor_ticked(read, make, browser, session):
    for days in (10, 700, 800):
        make.story(
            title=f"After {days} days", success=True, published_at=NOW - timedelta(days=days)
        )
    article = make.story(title="They sell in Berlin", published_at=NOW - timedelta(days=1))
    assert read("success_stories") == (2, ["After 10 days", "After 700 days"])
    browser.sign_in(make.staff("editor"))
    browser.fill("news.edit_details", {"success": "y"}, id=article.id)
    assert read("success_stories")[0] == 3
    browser.fill("news.edit_text", {"title": "They sell in Rome"}, id=article.id)
    make.story(title="Scheduled", success=True, published_at=NOW + timedelta(days=1))
    assert read("success_stories") == (
        3,
        ["They sell in Berlin", "After 10 days", "After 700 days"],
    )


def test_of_a_cancelled_cohort_only_sessions_count_that_somebody_came_to(make, read):
    cohort = make.Cohort(state="cancelled")
    held = make.CohortSession(cohort=cohort, starts_at=NOW - timedelta(days=12))
    make.CohortSession(cohort=cohort, starts_at=NOW - timedelta(days=5))
    make.Attendance(session_id=held.id, participation=make.Participation(cohort=cohort), came=True)
    assert read("activities")[0] == 1


def test_an_hour_with_a_mentor_that_was_not_held_is_no_activity(read, make):
    make.MentorSession(starts_at=NOW - timedelta(days=3))
    make.MentorSession(starts_at=NOW - timedelta(days=4), booked=True)
    assert read("activities")[0] == 0


def test_news_for_members_only_is_no_news_on_the_website(read, make):
    article = make.story(audience=Audience.MEMBERS, published_at=NOW - timedelta(days=1))
    assert read("months_with_news")[0] == 0
    article.audience = Audience.PUBLIC
    assert read("months_with_news")[0] == 1


def test_news_in_english_has_to_be_of_the_twelve_months(reading, make):
    make.story(language="nb", published_at=NOW - timedelta(days=1))
    article = make.story(language="en", published_at=datetime(2025, 5, 31, 10, tzinfo=UTC))
    assert "news in English" in reading("months_with_news").lacks
    article.published_at += timedelta(days=1)
    assert not reading("months_with_news").lacks


def test_an_old_session_and_an_empty_one_of_a_cancelled_cohort_are_no_activity(read, make):
    make.CohortSession(starts_at=NOW - timedelta(days=400))
    empty = make.CohortSession(starts_at=NOW - timedelta(days=3), cohort__state="cancelled")
    attendance = make.Attendance(session_id=empty.id, came=False)
    assert read("activities")[0] == 0
    attendance.came = True
    assert read("activities")[0] == 1


def test_help_to_any_company_is_not_said_to_be_for_members(read, make):
    make.HelpRequest(state=HelpState.DELIVERED, delivered_on=NOW.date())
    value, names = read("activities")
    assert (value, names[-1]) == (1, "Help that companies asked for")


def test_lists_that_were_kept_with_the_former_words_are_still_translated(app):
    kept = {"counted": [["", "", "Help that members asked for", None, 1]]}
    with app.test_request_context(), language.in_language("nb"):
        assert write_rows(kept)[0][0] == "Hjelp som medlemmer ba om"
