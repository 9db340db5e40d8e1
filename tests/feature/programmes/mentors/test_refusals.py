"""What mentors, companies and staff are told when a time or a mentoring cannot be had."""

import pytest

from portal.models import CohortState, ParticipationState
from tests.factories.base import days
from tests.support.open_forms import OpenForm, refusal_of_button

WHY = {"reason": "They said so."}
TOPIC = {"topic": "Our prices abroad"}


@pytest.fixture
def hour(make, mentor):
    return make.MentorSession(mentor=mentor, is_office_hour=True)


@pytest.fixture
def leave(another_browser, team, place):
    """Have staff take the company out of its cohort."""
    another_browser.sign_in(team)
    return OpenForm(another_browser, "programmes.leave_cohort", WHY, id=place.id).send


@pytest.fixture
def second_place(make, company):
    cohort = make.Cohort(name_en="Accelerator", held=1, state=CohortState.RUNNING)
    return make.Participation(cohort=cohort, organisation=company, state=ParticipationState.ACTIVE)


def test_a_mentor_does_not_book_their_own_hour(browser, make, company, ola, place, hour):
    make.Affiliation(person=ola, organisation=company)
    browser.sign_in(ola)
    form = OpenForm(browser, "mentors.book", TOPIC, id=hour.id)
    assert form.refusal() == "This is your own time. You cannot book it."


def test_an_hour_is_not_booked_for_another_place_than_the_chosen_one(
    browser, founder, place, second_place, hour, leave
):
    browser.sign_in(founder)
    form = OpenForm(browser, "mentors.book", TOPIC, id=hour.id)
    form.data["participation_id"] = str(place.id)
    leave()
    assert form.refusal(at="participation_id").startswith("Choose from what is offered now.")
    form.data["participation_id"] = str(second_place.id)
    form.send()
    assert hour.participation is second_place


def test_an_hour_is_not_booked_for_a_place_that_is_left_at_that_moment(
    browser, founder, place, second_place, hour, leave
):
    browser.sign_in(founder)
    form = OpenForm(browser, "mentors.book", TOPIC | {"participation_id": place.id}, id=hour.id)
    said = form.refusal(at="participation_id", meanwhile=leave)
    assert said == "Choose a company of yours that takes part."


@pytest.mark.parametrize(
    ("who", "status", "sentence"),
    [("founder", 404, "or it is not for you."), ("staff", 422, "None of yours does now.")],
)
def test_the_topic_stays_when_the_only_place_was_left_meanwhile(
    browser, make, company, founder, colleague, hour, leave, who, status, sentence
):
    make.Affiliation(person=colleague, organisation=company)  # staff go on seeing the hour
    browser.sign_in(founder if who == "founder" else colleague)
    form = OpenForm(browser, "mentors.book", TOPIC, id=hour.id)
    leave()
    page = form.send(status)
    assert sentence in page.main.text
    assert TOPIC["topic"] in page.main.text


def test_the_goal_stays_when_the_last_mentor_was_taken_meanwhile(
    browser, make, team, mentor, place
):
    browser.sign_in(team)
    form = OpenForm(browser, "mentors.match", {"goal": "Sell abroad", "hours": 2}, id=place.id)
    form.data["mentor_id"] = str(mentor.id)
    make.Mentoring(mentor=mentor, participation=place)
    assert form.refusal(at="mentor_id").startswith("Choose from what is offered now.")
    assert "There is no mentor who could follow this company." in form.send(422).main.text


def test_an_absence_that_is_over_is_not_saved(browser, ola, mentor):
    browser.sign_in(ola)
    typed = {"away_from": days(-9).date(), "away_until": days(-3).date(), "reason": "At sea."}
    form = OpenForm(browser, "mentors.away", typed, id=mentor.id)
    assert form.refusal(at="away_until") == "That day is past. Choose a later one."


def test_a_company_that_left_meanwhile_gets_no_mentor(browser, team, mentor, place, leave):
    browser.sign_in(team)
    typed = {"mentor_id": mentor.id, "goal": "Sell abroad", "hours": 2}
    form = OpenForm(browser, "mentors.match", typed, id=place.id)
    leave()
    assert form.refusal().startswith("This company is not in the cohort any more.")


def test_two_who_choose_the_same_mentor_at_once_begin_one_mentoring(
    browser, another_browser, team, colleague, mentor, place
):
    browser.sign_in(team)
    another_browser.sign_in(colleague)
    typed = {"mentor_id": mentor.id, "goal": "Sell abroad", "hours": 2}
    form = OpenForm(browser, "mentors.match", typed, id=place.id)
    other = OpenForm(another_browser, "mentors.match", typed, id=place.id)
    assert form.refusal(at="mentor_id", meanwhile=other.send).endswith("or mentor it already.")


def test_a_mentoring_is_ended_once(browser, team, mentoring):
    browser.sign_in(team)
    browser.press("mentors.mentoring", "End", id=mentoring.id)
    said = refusal_of_button(browser, "mentors.end_mentoring", id=mentoring.id)
    assert said == "This has ended already."


def test_the_goal_stays_when_the_mentoring_ended_meanwhile(browser, team, mentoring):
    browser.sign_in(team)
    form = OpenForm(browser, "mentors.change_terms", {"goal": "Two customers"}, id=mentoring.id)
    browser.press("mentors.mentoring", "End", id=mentoring.id)
    assert form.refusal() == "This has ended already."


def test_no_time_is_added_to_a_mentoring_that_ended_months_ago(browser, team, mentoring):
    browser.sign_in(team)
    typed = {"starts_at": f"{days(-2):%Y-%m-%dT10:00}"} | TOPIC
    form = OpenForm(browser, "mentors.plan_session", typed, id=mentoring.id)
    mentoring.began_on, mentoring.ended_on = days(-200).date(), days(-100).date()
    assert form.refusal() == "This mentor does not follow the company any more."
