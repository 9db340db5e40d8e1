"""A company in two cohorts: an hour with a mentor counts in one of them."""

from portal.models import CohortState, ParticipationState, SessionState
from tests.factories.base import days
from tests.feature.programmes.records import mails


def test_the_cohort_that_a_mentor_follows_is_proposed_and_named(
    browser, make, company, founder, mentor, mentoring, place
):
    other = make.Cohort(name_en="Accelerator", held=1, state=CohortState.RUNNING)
    second = make.Participation(cohort=other, organisation=company, state=ParticipationState.ACTIVE)
    free = make.MentorSession(mentor=mentor, is_office_hour=True, starts_at=days(5))
    browser.sign_in(founder)
    chosen = browser.get("mentors.book", id=free.id).select("input[type=radio][checked]")
    assert [each["value"] for each in chosen] == [str(place.id)]
    browser.fill("mentors.book", {"participation_id": str(second.id), "topic": "Price"}, id=free.id)
    assert "Accelerator" in browser.get("mentors.session", id=free.id).select_one(".facts").text


def test_the_pool_counts_a_company_once_that_a_mentor_follows_in_both(
    browser, make, team, company, mentor, mentoring
):
    other = make.Cohort(held=1, state=CohortState.RUNNING)
    second = make.Participation(cohort=other, organisation=company, state=ParticipationState.ACTIVE)
    browser.sign_in(team)
    answers = {"goal": "Export", "hours": "1", "mentor_id": str(mentor.id)}
    browser.fill("mentors.match", answers, id=second.id)
    assert browser.get("mentors.index").select_one("[data-label=Companies]").text == "1"
    make.Mentoring(mentor=mentor)
    assert browser.get("mentors.index").select_one("[data-label=Companies]").text == "2"


def test_enter_books_no_other_hour_in_place_of_one_that_is_gone(
    browser, make, company, founder, mentor, place
):
    other = make.Cohort(held=1, state=CohortState.RUNNING)
    make.Participation(cohort=other, organisation=company, state=ParticipationState.ACTIVE)
    rival = make.Participation(cohort=other, state=ParticipationState.ACTIVE)
    gone = make.MentorSession(
        mentor=mentor, is_office_hour=True, participation=rival, state=SessionState.BOOKED
    )
    free = make.MentorSession(mentor=mentor, is_office_hour=True, starts_at=days(20))
    browser.sign_in(founder)
    typed = {"participation_id": str(place.id), "topic": "Price", "csrf_token": browser.token()}
    page = browser.send("mentors.book", typed, id=gone.id, expect=422)
    form = page.select_one("input[type=radio]").find_parent("form")
    action = form.button.get("formaction", form["action"])  # Enter presses the first button
    page = browser.open("POST", action, data=typed, expect=422)
    assert page.select_one("[name=topic]").text.strip() == "Price"
    assert free.state is SessionState.FREE


def test_letters_name_the_cohort_that_is_left_and_promise_no_hours_anew_on_return(
    browser, session, team, founder, mentoring, place
):
    place.cohort.name_en = "Incubator"
    browser.sign_in(team)
    browser.fill("programmes.leave_cohort", {"reason": "No time."}, id=place.id)
    browser.fill("programmes.readmit", {"reason": "Time again."}, id=place.id)
    assert [text for to, text in mails(session) if to == founder.email and "mentor" in text] == [
        "Ola Berg is no longer your mentor in “Incubator”",
        "Ola Berg is the mentor of Nordlys Graphics again",
    ]
