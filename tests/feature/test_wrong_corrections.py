"""What is edited is held to the same rules as what is entered for the first time."""

from datetime import date

import pytest

from portal.models import OfficePost
from tests.factories.base import days


@pytest.fixture
def staff(browser, make):
    person = make.staff("administrator")
    browser.sign_in(person)
    return person


@pytest.fixture
def marked(browser, staff):
    """Edit a row, and return the fields that are marked as wrong."""

    def edit(endpoint, row, **answers):
        page = browser.fill(endpoint, answers, id=row.id, expect=422)
        return {error["id"].removesuffix("-error") for error in page.select("[id$=-error]")}

    return edit


def noon(day):
    return f"{days(day):%Y-%m-%d}T12:00"


def test_a_vote_closes_after_it_opens(make, marked):
    ballot = make.ballot("draft", opens_at=days(5), closes_at=days(9))
    assert marked("governance.edit_ballot", ballot, closes_at=noon(3)) == {"closes_at"}


def test_one_question_alone_asks_how_satisfied_members_are(make, marked):
    draft = make.Consultation(state="draft")
    make.ConsultationQuestion(consultation=draft, kind="rating", satisfaction=True)
    other = make.ConsultationQuestion(consultation=draft)
    second = {"label_en": "Content?", "kind": "rating", "satisfaction": "y"}
    assert marked("governance.edit_consultation_question", other, **second) == {"satisfaction"}
    assert marked("governance.add_consultation_question", draft, **second) == {"satisfaction"}


def test_a_year_has_one_review(make, marked):
    strategy = make.Strategy(first_year=2024)
    _first, second = (make.StrategyReview(strategy=strategy, year=year) for year in (2024, 2025))
    assert marked("governance.edit_review", second, year="2024") == {"year"}


def test_nothing_more_is_to_be_decided_once_a_meeting_has_begun(make, staff, marked):
    meeting = make.BodyMeeting(starts_at=days(-0.01))
    make.BodySeat(body=meeting.body, person=staff, role="chair")
    item = make.AgendaItem(meeting=meeting, purpose="discuss")
    assert marked("governance.edit_item", item, purpose="decide") == {"purpose"}


def test_a_post_ends_after_it_begins_and_nobody_has_more_than_one_full_post(session, marked):
    posts = [
        OfficePost(name="Åse Lie", title=title, percent=50, from_on=date(2025, 1, 1))
        for title in ("Adviser", "Accountant")
    ]
    session.add_all(posts)
    session.commit()
    assert marked("label.edit_post", posts[0], last_on="2024-12-31") == {"last_on"}
    assert marked("label.edit_post", posts[0], percent="51") == {"percent"}


def test_a_talk_is_not_moved_into_the_future(make, staff, marked):
    note = make.ContactNote(author=staff)
    assert marked("members.correct_note", note, held_on=str(days(2).date())) == {"held_on"}


def test_a_session_is_not_moved_past_the_end_of_its_cohort(make, marked):
    planned = make.CohortSession()
    late = f"{planned.cohort.ends_on.year + 1}-01-15T12:00"
    assert marked("programmes.edit_cohort_session", planned, starts_at=late) == {"starts_at"}


def test_two_milestones_of_a_programme_have_two_titles(make, marked):
    first = make.MilestoneTemplate(title="A pilot")
    second = make.MilestoneTemplate(programme_id=first.programme_id, title="A customer")
    assert marked("programmes.edit_milestone_template", second, title="A pilot") == {"title"}


def test_two_tags_have_two_names(make, marked):
    make.Tag(label_en="Boats")
    assert marked("news.edit_tag", make.Tag(), label_en="boats") == {"label_en"}
