"""Hours with mentors and milestones after late entries and undoing."""

import pytest
from sqlalchemy import select

from portal.models import CohortState, MentorSession, ParticipationState, SessionState
from portal.programmes.jobs import miss_milestones
from tests.factories.base import days
from tests.feature.programmes.mentors.test_settled_hours import typed
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers

pytestmark = pytest.mark.both_databases


@pytest.fixture
def team(make):
    return make.staff("programmes")


@pytest.fixture
def cohort(make, team):
    period = {"starts_on": days(-150).date(), "ends_on": days(30).date()}
    return make.Cohort(state=CohortState.RUNNING, manager=team, capacity=5, **period)


def admitted(make, cohort):
    cohort.held += 1
    company = make.Organisation()
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE,
        joined_on=cohort.starts_on, responsible=make.colleague(company, "administrator"),
    )  # fmt: skip


@pytest.fixture
def place(make, cohort):
    return admitted(make, cohort)


@pytest.fixture
def mentor(make):
    return make.Mentor(hours_a_month=6)


@pytest.fixture
def hour(make, mentor, place):
    booked = {"state": SessionState.BOOKED, "is_office_hour": True, "created_at": days(-20)}
    return make.MentorSession(mentor=mentor, participation=place, starts_at=days(-10), **booked)


def complete(browser, place, outcome):
    answers = {"reason": "It is over.", f"company_{place.id.hex}": outcome}
    browser.fill("programmes.end_cohort", answers, id=place.cohort_id, move="complete")


def is_linked(browser, hour, place):
    page = browser.get("programmes.participation", id=place.id)
    times = browser.open("GET", page.find("a", string="All times with mentors")["href"])
    return bool(times.select(f"a[href='/mentors/sessions/{hour.id}']"))


def test_staff_find_the_notes_of_an_office_hour_with_another_mentor(
    browser, team, place, mentor, hour
):
    browser.sign_in(mentor.person)
    notes = {"outcome": "held", "staff_notes": "Their money runs out in May."}
    browser.fill("mentors.report", notes, id=hour.id)
    browser.sign_in(team)
    assert is_linked(browser, hour, place)
    browser.sign_in(place.responsible)
    browser.press("mentors.session", "Yes, we met", id=hour.id)
    browser.sign_in(team)
    assert is_linked(browser, hour, place), "once both have confirmed it"


def test_a_company_finds_what_it_booked_with_another_mentor(browser, make, place, mentor):
    free = make.MentorSession(mentor=mentor, starts_at=days(20), is_office_hour=True)
    browser.sign_in(place.responsible)
    browser.fill("mentors.book", {"topic": "Prices"}, id=free.id)
    assert is_linked(browser, free, place)


def test_a_cohort_that_is_completed_anew_reports_the_same_milestones(
    app, browser, session, make, team, cohort, place
):
    def due():
        period = {"from_on": str(cohort.starts_on), "to_on": str(days(60).date())}
        return numbers(made(app, browser, session, cohort.programme, **period))["milestones.due"]

    cohort.ends_on = days(-2).date()
    make.Milestone(participation=place, due_on=cohort.ends_on)
    browser.sign_in(team)
    complete(browser, place, "finishes")
    assert due() == 1
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reopen_cohort", {"reason": "A wrong result."}, id=cohort.id)
    complete(browser, place, "graduates")
    assert due() == 1, "after it was completed anew"


def test_a_time_is_written_down_until_the_day_on_which_the_mentoring_ended(
    browser, make, team, cohort, place, mentor
):
    cohort.ends_on = days(-10).date()
    mentoring = make.Mentoring(mentor=mentor, participation=place)
    browser.sign_in(team)
    complete(browser, place, "graduates")
    assert mentoring.ended_on > days(-5).date()
    browser.sign_in(mentor.person)
    browser.fill("mentors.plan_session", typed(days(-5)), id=mentoring.id)


def test_a_time_that_did_not_take_place_leaves_room_for_one_that_did(
    browser, make, cohort, place, mentor, hour
):
    other = make.Mentoring(mentor=mentor, participation=admitted(make, cohort))
    browser.sign_in(place.responsible)
    browser.press("mentors.session", "We could not come", id=hour.id)
    browser.sign_in(mentor.person)
    browser.fill("mentors.report", {"outcome": "company"}, id=hour.id)
    browser.fill("mentors.plan_session", typed(hour.starts_at), id=other.id)


def test_hours_that_were_added_late_are_not_free_for_another_company(
    browser, make, team, cohort, place, mentor
):
    both = {"mentor": mentor, "participation": place}
    mentoring = make.Mentoring(**both, hours=2, began_on=cohort.starts_on)
    make.MentorSession(**both, state=SessionState.HELD, starts_at=days(-90), minutes=120)
    browser.sign_in(team)
    browser.fill("mentors.change_terms", {"hours": "9"}, id=mentoring.id, expect=422)
    browser.fill("mentors.change_terms", {"hours": "8"}, id=mentoring.id)
    answers = {"mentor_id": str(mentor.id), "goal": "Export", "hours": "4"}
    browser.fill("mentors.match", answers, id=admitted(make, cohort).id, expect=422)


@pytest.mark.parametrize("answered", ["mentor", "company"])
def test_staff_settle_an_hour_of_which_one_side_never_says_anything(
    browser, at, team, place, mentor, hour, answered
):
    if answered == "mentor":
        browser.sign_in(mentor.person)
        browser.fill("mentors.report", {"outcome": "held"}, id=hour.id)
    else:
        browser.sign_in(place.responsible)
        browser.press("mentors.session", "Yes, we met", id=hour.id)
    browser.sign_in(team)
    assert "Say what counts" not in browser.get("mentors.session", id=hour.id).main.text
    at(days(51))
    browser.sign_in(team)
    assert browser.get("mentors.mentor", id=mentor.id).select("#unsettled")
    assert "Say what counts" in browser.get("mentors.session", id=hour.id).main.text
    browser.fill("mentors.settle", {"counts": "held", "reason": "We phoned."}, id=hour.id)
    assert not browser.get("mentors.mentor", id=mentor.id).select("#unsettled")
    assert "No answer" in browser.get("mentors.session", id=hour.id).main.text


def test_an_hour_that_one_side_calls_missed_is_not_entered_twice(
    browser, make, place, mentor, hour
):
    mentoring = make.Mentoring(mentor=mentor, participation=place)
    browser.sign_in(place.responsible)
    browser.press("mentors.session", "We could not come", id=hour.id)
    browser.sign_in(mentor.person)
    browser.fill("mentors.plan_session", typed(hour.starts_at), id=mentoring.id, expect=422)


def test_a_mentor_does_not_take_back_what_staff_settled(
    browser, session, make, at, team, place, mentor
):
    mentoring = make.Mentoring(mentor=mentor, participation=place)
    browser.sign_in(mentor.person)
    browser.fill("mentors.plan_session", typed(days(-10)), id=mentoring.id)
    id = session.scalar(select(MentorSession.id))
    browser.fill("mentors.report", {"outcome": "held"}, id=id)
    at(days(52))
    browser.sign_in(team)
    browser.fill("mentors.settle", {"counts": "mentor", "reason": "We phoned."}, id=id)
    browser.sign_in(mentor.person)
    assert "Take back" not in browser.get("mentors.session", id=id).main.text


def test_hours_written_down_after_a_raise_take_no_time_to_come(
    browser, make, team, cohort, place, mentor
):
    both = {"mentor": mentor, "participation": place}
    mentoring = make.Mentoring(**both, hours=5, began_on=cohort.starts_on)
    browser.sign_in(team)
    browser.fill("mentors.change_terms", {"hours": "6"}, id=mentoring.id)
    make.MentorSession(**both, state=SessionState.HELD, starts_at=days(-40), minutes=300)
    answers = {"mentor_id": str(mentor.id), "goal": "Export", "hours": "4"}
    browser.fill("mentors.match", answers, id=admitted(make, cohort).id)


def test_reopening_a_cohort_does_not_miss_milestones_within_the_hour(
    app, browser, session, make, at, team, cohort, place
):
    cohort.ends_on = days(1).date()
    milestone = make.Milestone(participation=place, due_on=cohort.ends_on)
    browser.sign_in(team)
    complete(browser, place, "finishes")
    at(days(12))
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reopen_cohort", {"reason": "A wrong result."}, id=cohort.id)
    session.commit()
    with app.app_context():
        miss_milestones()
    session.rollback()
    assert milestone.state.value == "planned"
    at(days(8))
    with app.app_context():
        miss_milestones()
    session.rollback()
    assert milestone.state.value == "missed"


def test_office_hours_from_before_a_mentoring_take_no_time_to_come(
    browser, make, team, cohort, place, mentor
):
    both = {"mentor": mentor, "participation": place}
    for day in (-140, -135, -130):
        make.MentorSession(
            **both, state=SessionState.HELD, is_office_hour=True, starts_at=days(day), minutes=60
        )
    mentoring = make.Mentoring(**both, hours=4, began_on=days(-120).date())
    browser.sign_in(team)
    browser.fill("mentors.change_terms", {"hours": "5"}, id=mentoring.id)
    answers = {"mentor_id": str(mentor.id), "goal": "Export", "hours": "4"}
    browser.fill("mentors.match", answers, id=admitted(make, cohort).id)


def test_a_company_does_not_take_back_the_hour_that_its_mentor_wrote_down(
    browser, session, mentoring, mentor, place
):
    browser.sign_in(mentor.person)
    past = {"starts_at": f"{days(-2):%Y-%m-%d}T10:00", "topic": "Pricing"}
    browser.fill("mentors.plan_session", past, id=mentoring.id)
    hour = session.scalars(select(MentorSession)).one()
    assert browser.get("mentors.session", id=hour.id).main.find("a", string="Take back")
    browser.sign_in(place.responsible)
    assert not browser.get("mentors.session", id=hour.id).main.find("a", string="Take back")
    browser.send("mentors.cancel", id=hour.id, expect=403)
    assert (hour.state, hour.topic) == (SessionState.BOOKED, "Pricing")
