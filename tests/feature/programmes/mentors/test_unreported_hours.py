"""Hours of which neither the mentor nor the company ever says anything."""

import pytest
from sqlalchemy import select

from portal.models import AuditEvent, MentorSession, SessionState
from tests.factories import days
from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.report_data import made
from tests.feature.programmes.test_funder_reports import numbers
from tests.support.browser import data_to_submit

HELD = {"counts": "held", "reason": "We phoned."}


@pytest.fixture
def hour(make, browser, team, mentor, place):
    browser.sign_in(team)
    times = {"starts_at": days(-61), "created_at": days(-70)}
    return make.MentorSession(
        mentor=mentor, participation=place, state=SessionState.BOOKED, **times
    )


def test_staff_count_it_in_their_own_name(app, browser, session, team, cohort, hour):
    assert "Say what counts" in browser.get("mentors.session", id=hour.id).main.text
    browser.fill("mentors.settle", HELD, id=hour.id)
    page = browser.get("mentors.session", id=hour.id).main.text
    assert page.count("No answer") == 2
    assert "both sides" not in page
    assert hour.state is SessionState.HELD
    event = session.scalars(select(AuditEvent).filter_by(action="mentor_session.settled")).one()
    assert event.actor_id == team.id
    period = {"from_on": str(days(-70).date()), "to_on": str(days(0).date())}
    found = numbers(made(app, browser, session, cohort.programme, **period))
    assert (found["hours.confirmed"], found["hours.by_one"]) == (0, 100)


def test_it_is_listed_until_settled_and_can_be_corrected(browser, mentor, hour):
    assert browser.get("mentors.mentor", id=mentor.id).select("#unsettled")
    browser.fill("mentors.settle", HELD | {"counts": "company"}, id=hour.id)
    assert not browser.get("mentors.mentor", id=mentor.id).select("#unsettled")
    assert hour.state is SessionState.MISSED
    browser.fill("mentors.settle", HELD, id=hour.id)
    assert hour.state is SessionState.HELD


@pytest.mark.parametrize("recent", ["starts_at", "created_at"])
def test_both_sides_have_their_time_first(browser, hour, recent):
    setattr(hour, recent, days(-59))
    assert "Say what counts" not in browser.get("mentors.session", id=hour.id).main.text
    assert not browser.get("mentors.settle", id=hour.id).select("[name=counts]")


@pytest.mark.parametrize("state", [SessionState.FREE, SessionState.CANCELLED])
def test_a_time_that_nobody_booked_is_not_settled(browser, hour, state):
    hour.state, hour.participation = state, None
    assert not browser.get("mentors.settle", id=hour.id).select("[name=counts]")


def test_a_long_list_of_them_hides_no_free_time(browser, make, monkeypatch, mentor, hour):
    monkeypatch.setattr("portal.programmes.queries.mentor_sessions.MOST", 1)
    make.MentorSession(mentor=mentor, state=SessionState.FREE, starts_at=days(3))
    page = browser.get("mentors.mentor", id=mentor.id)
    assert page.select("[aria-labelledby=free] li")
    assert page.select("[aria-labelledby=unsettled] li")


def test_staff_read_that_reports_leave_it_out(browser, mentor, hour):
    page = browser.get("mentors.mentor", id=mentor.id)
    assert "not at all if nobody has said that they met" in page.main.text


def test_the_mentor_is_not_asked_how_it_went_once_it_is_settled(browser, mentor, hour):
    browser.fill("mentors.settle", HELD, id=hour.id)
    browser.sign_in(mentor.person)
    assert not browser.get("mentors.report", id=hour.id).select("[name=outcome]")
    assert "Say how it went" not in browser.get("mentors.session", id=hour.id).main.text


def test_a_mentor_who_answers_too_late_reads_so_and_keeps_the_notes(browser, mentor, hour):
    browser.fill("mentors.settle", HELD, id=hour.id)
    browser.sign_in(mentor.person)
    browser.send("mentors.report", {"outcome": "company", "notes": "I waited."}, id=hour.id)
    assert "whether you met is not saved" in browser.get("mentors.session", id=hour.id).text
    assert (hour.state, hour.notes) == (SessionState.HELD, "I waited.")
    browser.fill("mentors.report", {"notes": "I waited long."}, id=hour.id)
    assert "not saved" not in browser.get("mentors.session", id=hour.id).text


def test_a_company_that_answers_too_late_reads_who_settled_it(browser, founder, hour):
    browser.fill("mentors.settle", HELD, id=hour.id)
    browser.sign_in(founder)
    page = browser.send("mentors.confirm", id=hour.id, outcome="mentor", expect=409)
    assert "team has said what counts" in page.text


def test_one_that_was_called_off_blames_nobody_and_opens_no_time(browser, session, mentor, hour):
    hour.is_office_hour, hour.topic = True, "Pricing"
    assert "It was called off" in browser.get("mentors.session", id=hour.id).main.text
    assert not browser.get("mentors.cancel", id=hour.id).select("[name=reopen]")
    browser.fill("mentors.cancel", {"reason": "Snow."}, id=hour.id)
    assert (hour.state, hour.absent, hour.topic) == (SessionState.CANCELLED, None, "Pricing")
    assert session.scalars(select(MentorSession)).all() == [hour]
    assert not browser.get("mentors.mentor", id=mentor.id).select("#unsettled")


def test_only_staff_call_it_off_and_not_early(browser, team, mentor, founder, hour):
    for person, began in [(mentor.person, -61), (founder, -61), (team, -59)]:
        hour.starts_at = days(began)
        browser.sign_in(person)
        assert "It was called off" not in browser.get("mentors.session", id=hour.id).main.text
        browser.send("mentors.cancel", id=hour.id, expect=409)
        assert hour.state is SessionState.BOOKED


def test_staff_read_an_answer_that_came_while_they_wrote(browser, another_browser, mentor, hour):
    opened = data_to_submit(browser.get("mentors.settle", id=hour.id).select_one("main form"))
    another_browser.sign_in(mentor.person)
    another_browser.fill("mentors.report", {"outcome": "company"}, id=hour.id)
    page = browser.send("mentors.settle", opened | HELD, id=hour.id, expect=422)
    assert "has answered since" in page.main.text
    assert hour.state is SessionState.MISSED
    browser.send("mentors.settle", data_to_submit(page.select_one("main form")), id=hour.id)
    assert (hour.state, hour.reason) == (SessionState.HELD, "We phoned.")


def test_a_colleagues_other_length_is_no_answer_of_a_side(browser, another_browser, make, hour):
    opened = data_to_submit(browser.get("mentors.settle", id=hour.id).select_one("main form"))
    another_browser.sign_in(make.staff("programmes"))
    another_browser.fill("mentors.settle", HELD | {"minutes": "45"}, id=hour.id)
    page = browser.send("mentors.settle", opened | HELD | {"minutes": "30"}, id=hour.id, expect=409)
    browser.send("mentors.settle", data_to_submit(page.select_one("main form")), id=hour.id)
    assert hour.minutes == 30


def test_staff_learn_who_reads_why_it_was_called_off(browser, hour):
    assert "Both sides read it." in browser.get("mentors.cancel", id=hour.id).main.text
    browser.fill("mentors.cancel", {"reason": "Snow."}, id=hour.id)
    assert "Cancelled. Nobody gets an e-mail." in browser.get("mentors.session", id=hour.id).text


@pytest.mark.both_databases
@pytest.mark.parametrize("mentor_has_answered", [True, False])
def test_it_is_on_the_desk_when_staff_can_settle_it(browser, hour, mentor_has_answered):
    if mentor_has_answered:
        hour.state, hour.mentor_said, hour.mentor_confirmed_at = "held", "held", days(-61)
    assert "Did Ola Berg meet the companies?" in browser.get("site.desk").text
    browser.fill("mentors.settle", HELD, id=hour.id)
    assert "Did Ola Berg meet the companies?" not in browser.get("site.desk").text


def test_old_ones_hide_no_new_one_on_the_desk(browser, make, place, hour):
    for _ in range(5):
        make.MentorSession(participation=place, state=SessionState.BOOKED, starts_at=days(-150))
    assert "Did Ola Berg meet the companies?" in browser.get("site.desk").text


def test_an_hour_of_the_manager_is_on_the_desk_of_colleagues(browser, make, cohort, hour):
    cohort.manager = make.staff("programmes")
    hour.mentor = make.Mentor(person=cohort.manager)
    assert "meet the companies?" in browser.get("site.desk").text
    browser.sign_in(cohort.manager)
    assert "meet the companies?" not in browser.get("site.desk").text


def test_an_hour_of_the_managers_company_is_on_the_desk_of_colleagues(browser, make, cohort, hour):
    cohort.manager = make.staff("programmes")
    make.Affiliation(person=cohort.manager, organisation=hour.participation.organisation)
    assert "meet the companies?" in browser.get("site.desk").text
    browser.sign_in(cohort.manager)
    assert "meet the companies?" not in browser.get("site.desk").text


def test_it_stays_there_while_the_manager_waits_to_join_after_a_merge(
    app, browser, session, make, cohort, hour
):
    cohort.manager = make.staff("programmes")
    duplicate, survivor = hour.participation.organisation, make.Organisation()
    make.colleague(survivor)
    make.Affiliation(person=cohort.manager, organisation=duplicate)
    merge_organisations(app, session, make, survivor, duplicate)
    assert "meet the companies?" in browser.get("site.desk").text
    browser.sign_in(cohort.manager)
    assert "meet the companies?" not in browser.get("site.desk").text


def test_another_company_does_not_find_it_on_the_mentors_page(browser, make, cohort, mentor, hour):
    other = make.Participation(cohort=cohort, state="active")
    browser.sign_in(make.colleague(other.organisation))
    page = browser.get("mentors.mentor", id=mentor.id)
    assert hour.participation.organisation.display_name not in page.text
