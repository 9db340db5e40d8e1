"""Sessions and letters of a cohort whose companies come late, go early or cannot be reached."""

import pytest
from sqlalchemy import select

from portal.models import CohortSession, FigureRequest, Participation
from tests.factories.base import days
from tests.feature.programmes.records import mails


@pytest.fixture
def cohort(browser, make):
    team = make.staff("programmes")
    browser.sign_in(team)
    return make.Cohort(
        state="running", manager=team, starts_on=days(-60).date(), ends_on=days(90).date(), held=1
    )


@pytest.fixture
def place(make, cohort):
    return make.Participation(cohort=cohort, state="active", joined_on=cohort.starts_on)


def take_in(browser, session, make, cohort):
    company = make.Organisation(display_name="Ravn")
    answers = {"organisation": "Ravn", "reason": "Agreed.", "joined_on": str(cohort.starts_on)}
    browser.fill("programmes.admit", answers, id=cohort.id)
    return session.scalars(select(Participation).filter_by(organisation=company)).one()


@pytest.mark.parametrize("page", ["cohort", "cohort_session", "cohort_session_calendar"])
def test_a_company_that_is_out_reads_no_later_session(browser, session, make, cohort, place, page):
    founder = make.colleague(place.organisation, "administrator")
    browser.fill("programmes.end_participation", {"reason": "Broke confidence."}, id=place.id)
    link = "https://meet.example/pitch"
    pitch = {"title": "Pitching", "starts_at": f"{days(9):%Y-%m-%dT%H:%M}", "place": link}
    browser.fill("programmes.plan_cohort_session", pitch, id=cohort.id)
    id = cohort.id if page == "cohort" else session.scalars(select(CohortSession.id)).one()
    browser.sign_in(founder)
    assert link not in browser.get("programmes.participation", id=place.id).text
    browser.get(f"programmes.{page}", id=id, expect=200 if page == "cohort" else 404)
    assert link not in browser.response.text
    assert "Plan one" not in browser.response.text
    browser.get(
        "programmes.cohort_session", id=make.CohortSession(cohort=cohort, starts_at=days(-3)).id
    )


def test_a_letter_is_sent_again_once_somebody_can_read_it(browser, session, make, cohort, place):
    liv = make.colleague(place.organisation, "member")
    letter = {"subject": "Demo day", "text": "Bring slides."}
    browser.fill("programmes.write_to_companies", letter, id=cohort.id)
    assert "Nobody can be written to" in browser.get("programmes.cohort", id=cohort.id).text
    browser.fill("programmes.name_responsible", {"responsible_id": str(liv.id)}, id=place.id)
    browser.fill("programmes.write_to_companies", letter, id=cohort.id)
    assert "1 e-mail is on its way." in browser.get("programmes.cohort", id=cohort.id).text
    assert (liv.email, "Demo day") in mails(session)


def test_who_is_entered_after_a_session_was_ticked_is_not_both_absent_and_ticked(
    browser, session, make, cohort, place
):
    held = make.CohortSession(cohort=cohort, starts_at=days(-3))
    browser.fill("programmes.attendance", id=held.id)
    late = take_in(browser, session, make, cohort)
    assert "Not noted" in browser.get("programmes.cohort_session", id=held.id).text
    form = browser.get("programmes.attendance", id=held.id)
    assert not form.select_one(f"[value='{late.id}']").has_attr("checked")


def test_a_wrong_company_that_came_to_no_session_is_still_taken_out(
    browser, session, make, cohort, place
):
    make.Milestone(participation=place, state="in_progress")
    make.Mentoring(participation=place)
    make.AidEntry(organisation=place.organisation, about_type="participation", about_id=place.id)
    asked = make.FigureRequest(participation=place)
    wrong = take_in(browser, session, make, cohort)
    assert browser.get("programmes.end_participation", id=wrong.id).select("[name=by_mistake]")
    held = make.CohortSession(cohort=cohort, starts_at=days(-1))
    browser.fill("programmes.attendance", {"came": str(place.id)}, id=held.id)
    assert browser.get("programmes.end_participation", id=wrong.id).select("[name=by_mistake]")
    mistake = {"reason": "Another was meant.", "by_mistake": "y"}
    browser.fill("programmes.end_participation", mistake, id=wrong.id)
    assert session.scalars(select(Participation)).all() == [place]
    assert session.scalars(select(FigureRequest)).all() == [asked]


def test_a_letter_sent_again_reaches_nobody_twice(browser, make, cohort, place, session):
    other = make.Participation(cohort=cohort, state="active", joined_on=cohort.starts_on)
    boss, liv = make.colleague(other.organisation), make.colleague(place.organisation, "member")
    letter = {"subject": "Demo day", "text": "Bring slides."}
    browser.fill("programmes.write_to_companies", letter, id=cohort.id)
    browser.fill("programmes.name_responsible", {"responsible_id": str(liv.id)}, id=place.id)
    browser.fill("programmes.write_to_companies", letter, id=cohort.id)
    assert mails(session).count((boss.email, "Demo day")) == 1


def test_who_is_out_before_the_first_day_does_not_read_the_kick_off(browser, make, cohort, place):
    cohort.state, place.state = "planned", "onboarding"
    cohort.starts_on = place.joined_on = days(20).date()
    founder = make.colleague(place.organisation)
    browser.fill("programmes.end_participation", {"reason": "Broke confidence."}, id=place.id)
    kick_off = make.CohortSession(cohort=cohort, starts_at=days(20))
    browser.sign_in(founder)
    browser.get("programmes.cohort_session", id=kick_off.id, expect=404)


def test_a_company_reads_the_session_that_it_came_to_on_its_last_day(browser, make, cohort, place):
    founder = make.colleague(place.organisation)
    held = make.CohortSession(cohort=cohort, starts_at=days(0))
    browser.fill("programmes.attendance", id=held.id)
    browser.fill("programmes.end_participation", {"reason": "Was bought."}, id=place.id)
    browser.sign_in(founder)
    browser.get("programmes.cohort_session", id=held.id, expect=200)
    of_another_cohort = make.CohortSession(starts_at=held.starts_at)
    browser.get("programmes.cohort_session", id=of_another_cohort.id, expect=404)


def test_nobody_is_preselected_in_place_of_a_blocked_responsible_person(browser, make, place):
    liv, _jon = (make.colleague(place.organisation, "member") for _each in range(2))
    browser.fill("programmes.name_responsible", {"responsible_id": str(liv.id)}, id=place.id)
    liv.state = "blocked"
    browser.fill("programmes.name_responsible", id=place.id, expect=422)
    assert place.responsible_id == liv.id


def test_what_other_companies_did_says_nothing_of_one_that_is_taken_in(
    browser, session, make, cohort
):
    make.Application(call=make.Call(cohort=cohort), reviewed=True)
    make.Organisation(display_name="Bris")
    browser.fill("programmes.admit", {"organisation": "Bris", "reason": "Won."}, id=cohort.id)
    first = session.scalars(select(Participation)).one()
    browser.fill("programmes.end_participation", {"reason": "Closed."}, id=first.id)
    second = take_in(browser, session, make, cohort)
    assert "still being assessed" not in browser.get("programmes.cohort", id=cohort.id).text
    browser.fill("programmes.end_participation", {"reason": "Moved."}, id=second.id)
    facts = browser.get("programmes.participation", id=second.id).select_one("dl.facts")
    assert facts.find("dt", string="How it came here").find_next("dd").text == "Agreed."


def test_a_full_cohort_is_not_said_to_be_over_because_another_is(browser, make, cohort):
    cohort.state = "completed"
    full = make.Cohort(capacity=1, held=1)
    answers = {"organisation": make.Organisation().display_name, "reason": "Agreed."}
    page = browser.send("programmes.admit", answers, id=full.id, expect=409)
    assert "Every place in this cohort is held." in page.text
