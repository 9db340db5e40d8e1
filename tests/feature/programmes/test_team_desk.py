"""What whoever runs a cohort finds on their desk of mentors, and of figures that nobody read."""

import pytest
from sqlalchemy import select

from portal.models import (
    ApplicationState,
    CallState,
    CohortState,
    ParticipationState,
    SessionState,
    StaffGrant,
)
from tests.factories.base import days


@pytest.fixture
def cohort(make, team):
    return make.Cohort(
        name_en="Spring cohort", state=CohortState.RUNNING, manager=team, capacity=9,
        starts_on=days(-10).date(), ends_on=days(80).date(),
    )  # fmt: skip


@pytest.fixture
def place(make, cohort):
    firm = make.Organisation(display_name="Nordlys Graphics")
    return make.Participation(cohort=cohort, organisation=firm, state=ParticipationState.ACTIVE)


def lines(browser):
    page = browser.get("site.desk")
    return [line.get_text(" ", strip=True) for line in page.select(".rows li")]


@pytest.mark.both_databases
def test_hours_that_a_side_does_not_confirm_come_to_the_desk_after_a_week(
    browser, make, team, place
):
    mentor = make.Mentor(person=make.Person(name="Ola Berg"))
    for far in (-190, -20, -8, -2, 3):
        hour = {"starts_at": days(far), "state": SessionState.BOOKED}
        make.MentorSession(mentor=mentor, participation=place, **hour)
    make.MentorSession(
        mentor=mentor, participation=place, starts_at=days(-9), state=SessionState.HELD,
        mentor_confirmed_at=days(-8), company_confirmed_at=days(-8),
    )  # fmt: skip
    other = make.Cohort(state=CohortState.RUNNING, manager=make.staff("programmes"))
    theirs = make.Participation(cohort=other, state=ParticipationState.ACTIVE)
    make.MentorSession(participation=theirs, starts_at=days(-20), state=SessionState.BOOKED)
    browser.sign_in(team)
    [line] = [each for each in lines(browser) if "meet the companies" in each]
    assert "Did Ola Berg meet the companies?" in line
    assert "has not confirmed: 2." in line


def test_a_mentor_who_gave_all_their_time_is_named(browser, make, team, place):
    mentor = make.Mentor(person=make.Person(name="Ola Berg"), hours_a_month=4)
    mentoring = make.Mentoring(
        mentor=mentor, participation=place, hours=11, began_on=days(-10).date()
    )
    browser.sign_in(team)
    assert "no time left" not in browser.get("site.desk").text
    mentoring.hours = 12  # in three months
    browser.sign_in(team)
    [line] = [each for each in lines(browser) if "no time left" in each]
    assert "Ola Berg has no time left Hours agreed a month: 4 of 4." in line


@pytest.mark.both_databases
def test_thirds_of_hours_add_up_as_in_the_pool(browser, make, team, cohort):
    mentor = make.Mentor(hours_a_month=2)
    for each in (1, 4, 1):  # in three months
        place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
        make.Mentoring(mentor=mentor, participation=place, hours=each, began_on=days(-10).date())
    browser.sign_in(team)
    assert any("no time left" in each for each in lines(browser))


def test_a_mentor_who_goes_away_or_stops_is_named_with_the_companies(
    browser, make, team, cohort, place
):
    ola = make.Person(name="Ola Berg")
    mentor = make.Mentor(person=ola, hours_a_month=40)
    ravn = make.Organisation(display_name="Ravn Interactive")
    also = make.Participation(cohort=cohort, organisation=ravn, state=ParticipationState.ACTIVE)
    for company in (also, place, make.Participation()):
        make.Mentoring(mentor=mentor, participation=company)
    browser.sign_in(ola)
    first, last = days(3).date(), days(9).date()
    away = {"away_from": first.isoformat(), "away_until": last.isoformat()}
    browser.fill("mentors.away", away, id=mentor.id)
    browser.sign_in(team)
    [line] = [each for each in lines(browser) if "Ola Berg" in each]
    assert f"Ola Berg is away from {first:%-d %B %Y} to {last:%-d %B %Y}" in line
    assert "Follows Nordlys Graphics, Ravn Interactive." in line

    browser.press("mentors.mentor", "No mentor any more", id=mentor.id)
    [line] = [each for each in lines(browser) if "Ola Berg" in each]
    assert "Ola Berg is no mentor any more Followed Nordlys Graphics, Ravn Interactive." in line
    make.Mentoring(participation=place, began_on=mentor.ended_on)
    [line] = [each for each in lines(browser) if "Ola Berg" in each]
    assert "Followed Ravn Interactive." in line


def test_a_blocked_mentor_is_on_the_desk_while_they_follow_a_company(browser, make, team, place):
    mentor = make.Mentor(person=make.Person(name="Ola Berg", state="blocked"), hours_a_month=40)
    make.Mentor(person=make.Person(name="Siri Dahl", state="blocked"))
    make.Mentoring(mentor=mentor, participation=place)
    browser.sign_in(team)
    [line] = [each for each in lines(browser) if "cannot sign in" in each]
    assert "Ola Berg cannot sign in Follows Nordlys Graphics, but the account is blocked." in line
    assert "Blocked" in browser.get("mentors.mentor", id=mentor.id).select(".lead")[0].text

    browser.press("mentors.mentor", "No mentor any more", id=mentor.id)
    [line] = [each for each in lines(browser) if "Ola Berg" in each]
    assert "Ola Berg is no mentor any more" in line


def test_answers_that_nobody_read_lead_to_the_figures_of_the_cohort(
    browser, make, team, cohort, place
):
    told = {"state": "answered", "answered_at": days(-1)}
    make.FigureRequest(participation=place, as_of=days(-90).date(), **told)
    browser.sign_in(team)
    assert "Read the figures of Nordlys Graphics" in browser.get("site.desk").text
    make.FigureRequest(participation=place, as_of=days(-1).date(), **told)
    browser.sign_in(team)
    page = browser.get("site.desk")
    [link] = [each for each in page.select("a") if "Read 2 answers about figures" in each.text]
    assert link["href"] == f"/programmes/manage/cohorts/{cohort.id}/figures"
    browser.press("programmes.cohort_figures", "Accept", id=cohort.id)
    assert "answers about figures" not in browser.get("site.desk").text


def test_a_cohort_whose_manager_left_asks_the_team_who_runs_it(
    browser, session, make, team, colleague, cohort
):
    browser.sign_in(colleague)
    assert not [each for each in lines(browser) if "Say who runs" in each]
    grant = session.scalars(select(StaffGrant).filter_by(person_id=team.id)).one()
    grant.starts_at, grant.ends_at = days(-9), days(-1)
    [line] = [each for each in lines(browser) if "Say who runs" in each]
    assert "“Spring cohort” Ingrid Vik runs no programmes any more." in line
    browser.fill("programmes.edit_cohort", {"manager_id": str(colleague.id)}, id=cohort.id)
    assert not [each for each in lines(browser) if "Say who runs" in each]


def test_a_call_whose_contact_left_asks_the_team_who_answers_for_it(
    browser, make, team, colleague, cohort
):
    call = make.Call(cohort=cohort, title_en="Spring intake", contact=colleague)
    browser.sign_in(team)
    assert not [each for each in lines(browser) if "Say who answers" in each]
    call.contact = make.Person(name="Nora Dal")
    [line] = [each for each in lines(browser) if "Say who answers for “Spring intake”" in each]
    assert "Nora Dal runs no programmes any more." in line
    browser.fill("programmes.edit_call", {"contact_id": str(colleague.id)}, id=call.id)
    assert not [each for each in lines(browser) if "Say who answers" in each]


@pytest.mark.both_databases
def test_a_cohort_whose_day_has_come_asks_to_be_started_and_completed(browser, team, cohort):
    browser.sign_in(team)
    for state, ends_on, held, told in (
        (CohortState.PLANNED, 80, 1, "Start “Spring cohort”"),
        (CohortState.PLANNED, 80, 0, None),
        (CohortState.RUNNING, 80, 1, None),
        (CohortState.RUNNING, -2, 1, "Complete “Spring cohort”"),
        (CohortState.COMPLETED, -2, 1, None),
    ):
        cohort.state, cohort.ends_on, cohort.held = state, days(ends_on).date(), held
        cohort_lines = [each for each in lines(browser) if "“Spring cohort” Its" in each]
        assert [each.startswith(told or "-") for each in cohort_lines] == [True] * bool(told)


def test_earlier_aid_is_asked_for_while_a_company_waits_to_sign(browser, make, team, cohort, place):
    place.agreement = make.Agreement(cohort_id=cohort.id, support=[])
    browser.sign_in(team)
    assert not [each for each in lines(browser) if "was given before" in each]
    hours = {"kind": "hours", "quantity": 20, "worth": 1500, "price": 0, "scheme": "small"}
    place.agreement = make.Agreement(cohort_id=cohort.id, number=2, support=[hours])
    [line] = [each for each in lines(browser) if "was given before" in each]
    assert "Confirm what Nordlys Graphics was given before" in line
    make.AidHistory(organisation_id=place.organisation_id)
    assert not [each for each in lines(browser) if "was given before" in each]


def test_a_session_that_was_held_asks_who_came(browser, make, team, cohort, place):
    held = make.CohortSession(cohort=cohort, title="Selling abroad", starts_at=days(-1))
    make.CohortSession(cohort=cohort, title="Called off", starts_at=days(-1), cancelled_at=days(-1))
    make.CohortSession(cohort=cohort, title="Before anybody came", starts_at=days(-90))
    make.CohortSession(cohort=cohort, title="To come", starts_at=days(1))
    make.CohortSession(cohort=make.Cohort(), title="Of others", starts_at=days(-1))
    place.joined_on = days(-10).date()
    browser.sign_in(team)
    [line] = [each for each in lines(browser) if "Say who came" in each]
    assert "Say who came to “Selling abroad” “Spring cohort”." in line
    browser.fill("programmes.attendance", {"came": str(place.id)}, id=held.id)
    assert not [each for each in lines(browser) if "Say who came" in each]


@pytest.mark.both_databases
def test_nobody_is_asked_who_came_after_the_last_company_left(
    browser, make, at, team, cohort, place
):
    place.joined_on = days(-10).date()
    make.CohortSession(cohort=cohort, title="On its last day", starts_at=days(0))
    later = make.CohortSession(cohort=cohort, title="After it left", starts_at=days(2))
    browser.sign_in(team)
    browser.fill("programmes.end_participation", {"reason": "No time."}, id=place.id)
    at(days(3))
    browser.sign_in(team)
    assert "No company was in" in browser.get("programmes.attendance", id=later.id).text
    [line] = [each for each in lines(browser) if "Say who came" in each]
    assert "On its last day" in line


def test_no_place_is_free_for_the_next_in_a_cohort_whose_last_day_is_past(
    browser, make, team, cohort
):
    call = make.Call(cohort=cohort, state=CallState.DECIDED)
    make.Application(call=call, sent=True, state=ApplicationState.WAITLISTED, waiting_rank=1)
    browser.sign_in(team)
    assert "Offer the free place to the next" in browser.get("site.desk").text
    cohort.starts_on, cohort.ends_on = days(-90).date(), days(-2).date()
    assert "Offer the free place to the next" not in browser.get("site.desk").text


@pytest.mark.both_databases
def test_many_later_calls_hide_none_that_needs_the_team(browser, make, team):
    call = make.Call(closed=True)
    make.Application(call=call, sent=True)
    for _month in range(20):
        make.Call()
    browser.sign_in(team)
    assert browser.get("site.desk").select(f"a[href*='{call.id}'][href*='state=submitted']")
