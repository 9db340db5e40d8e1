"""A day begins at the cluster's midnight. At 00:30 in Oslo it is still the day before in UTC."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import literal, select, update

from portal.extensions import db
from portal.models import Cluster, CohortState, CompanyFate, ParticipationState, SessionState
from portal.models.base import Moment
from portal.platform import cluster
from portal.platform.auth.who import actor_of
from portal.programmes.queries import cohort_companies, figure_requests
from portal.programmes.rules.register_figures import RECORD_COUNTS, employees
from tests.feature.programmes.figures.request_steps import record
from tests.feature.programmes.mentors.test_reports import used

NIGHT = datetime(2026, 6, 9, 22, 30, tzinfo=UTC)
YESTERDAY, TODAY = date(2026, 6, 9), date(2026, 6, 10)


@pytest.fixture(autouse=True)
def night(at):
    at(NIGHT)


@pytest.fixture
def cohort(night, make, team):
    return make.Cohort(state=CohortState.RUNNING, manager=team, starts_on=YESTERDAY)


@pytest.fixture
def place(make, cohort, company):
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE, joined_on=TODAY
    )


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("zone", "moment", "day"),
    [
        ("Europe/Oslo", NIGHT, TODAY),
        ("Europe/Oslo", NIGHT.replace(month=1), date(2026, 1, 9)),
        ("America/Los_Angeles", NIGHT + timedelta(hours=6), YESTERDAY),
        ("UTC", NIGHT, YESTERDAY),
        ("Europe/Oslo", None, None),
    ],
)
def test_the_database_knows_the_day_of_a_moment(app, session, zone, moment, day):
    session.execute(update(Cluster).values(zone=zone))
    session.commit()
    with app.app_context():
        assert db.session.scalar(select(cluster.day_of(literal(moment, Moment)))) == day


@pytest.mark.both_databases
def test_an_hour_after_the_last_day_of_a_mentoring_is_the_next_ones(browser, make, team, place):
    ended = make.Mentoring(participation=place, began_on=date(2026, 5, 1), ended_on=YESTERDAY)
    both = {"mentor": ended.mentor, "participation": place}
    again = make.Mentoring(hours=4, began_on=TODAY, **both)
    make.MentorSession(
        state=SessionState.HELD, starts_at=NIGHT, minutes=60, mentor_confirmed_at=NIGHT,
        company_confirmed_at=NIGHT, **both,
    )  # fmt: skip
    browser.sign_in(team)
    assert (used(browser, ended), used(browser, again)) == ("0 of 10", "1 of 4")
    assert "1 of 4" in browser.get("programmes.cohort", id=place.cohort_id).text


@pytest.mark.both_databases
def test_the_desk_asks_who_came_on_the_day_that_a_company_joined(browser, make, team, place):
    make.CohortSession(cohort=place.cohort, title="Night shift", starts_at=NIGHT)
    browser.sign_in(team)
    assert "Night shift" in browser.get("site.desk").text


@pytest.mark.both_databases
def test_a_company_is_bankrupt_since_the_day_that_the_register_said_so(app, session, team, place):
    session.add(record(place.organisation, NIGHT, bankrupt=True))
    session.commit()
    with app.test_request_context():
        asked = {"actor": actor_of(team, now=NIGHT), "now": NIGHT}
        [line] = cohort_companies.all_lines(place.cohort, cohort_companies.CompanyFilter(), **asked)
        assert line.company.closed_on == TODAY


def test_a_company_that_is_taken_in_joins_today(browser, team, cohort):
    browser.sign_in(team)
    field = browser.get("programmes.admit", id=cohort.id).select_one("#joined_on")
    assert field["value"] == TODAY.isoformat()


def test_a_milestone_of_yesterday_is_not_ticked(browser, make, team, cohort, place):
    _past, coming = (
        make.MilestoneTemplate(programme_id=cohort.programme_id, days_after=days) for days in (0, 1)
    )
    browser.sign_in(team)
    page = browser.get("programmes.give_milestone", id=cohort.id)
    assert [box["value"] for box in page.select("[name=template_ids][checked]")] == [str(coming.id)]


def test_a_cohort_is_completed_on_its_last_day_without_a_warning(browser, team, cohort):
    cohort.ends_on = TODAY
    browser.sign_in(team)
    page = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert "This cohort is not over" not in page.text


def test_a_mentor_who_was_away_until_yesterday_is_back(browser, make, team, place):
    mentor = make.Mentor(away_from=date(2026, 6, 1), away_until=YESTERDAY)
    make.Mentoring(mentor=mentor, participation=place)
    browser.sign_in(team)
    pages = [
        browser.get("mentors.index"),
        browser.get("mentors.mentor", id=mentor.id),
        browser.get("programmes.participation", id=place.id),
    ]
    browser.sign_in(mentor.person)
    pages.append(browser.get("mentors.week"))
    assert ["Away from" in page.text for page in pages] == [False] * 4


def test_an_answer_that_was_promised_for_yesterday_is_late(browser, make, company, founder):
    closed = {"opens_at": NIGHT - timedelta(days=30), "closes_at": NIGHT - timedelta(days=9)}
    call = make.Call(decision_on=YESTERDAY, **closed)
    make.Application(call=call, organisation=company, sent=True)
    assert "You have an answer by" not in browser.get("programmes.call", slug=call.slug).text
    browser.sign_in(founder)
    assert "Our answer is late" in browser.get("programmes.applications").text


def test_a_sale_told_of_the_day_before_a_company_applied_ends_nothing(app, session, make, place):
    sold = {"fate": CompanyFate.SOLD, "answered_at": NIGHT, "state": "waived"}
    make.FigureRequest(participation=place, as_of=YESTERDAY, **sold)
    application = make.Application(organisation=place.organisation, created_at=NIGHT)
    session.commit()
    with app.app_context():
        assert figure_requests.end_reported_elsewhere(application) is None


def test_what_a_register_said_counts_from_the_day_that_it_names(company):
    said = record(company, NIGHT)
    assert employees(said, as_of=TODAY + RECORD_COUNTS).source.endswith("2026-06-10")
    assert employees(said, as_of=YESTERDAY - RECORD_COUNTS) is None


def test_who_was_asked_to_read_on_new_years_night_read_in_the_new_year(browser, make, team):
    before = make.Reviewer(created_at=datetime(2025, 12, 31, 23, 30, tzinfo=UTC))
    stage = make.CallStage(call=make.Call(programme=before.stage.call.programme))
    browser.sign_in(team)
    assert (
        f"{before.person.name}, {before.person.email} (2026)"
        in browser.get("programmes.reviewers", id=stage.id).text
    )
