"""What happens around a report to a funder before it is handed over."""

from datetime import date

import pytest

from portal.models import ParticipationState, ReportState, SessionState, SessionWord
from tests.feature.programmes.report_data import at, made

FINAL = {"comment": "", "is_final": "y"}


@pytest.fixture
def places(browser, make, team):
    """Three companies in a cohort of 2025."""
    browser.sign_in(team)
    cohort = make.Cohort(starts_on=date(2025, 3, 1), ends_on=date(2026, 9, 1))
    facts = {"joined_on": cohort.starts_on, "state": ParticipationState.ACTIVE}
    return [make.Participation(cohort=cohort, **facts) for _ in range(3)]


def hold_hour(make, place, day, **more):
    confirmed = {"mentor_confirmed_at": at(4), "company_confirmed_at": at(4)}
    held = {"state": SessionState.HELD, "minutes": 60, "starts_at": at(3, day)}
    make.MentorSession(participation=place, **held, **confirmed, **more)


def numbers(report):
    sections = report.content["sections"]
    return {number["key"]: number for section in sections for number in section["numbers"]}


@pytest.mark.both_databases
def test_merged_companies_are_one_of_the_three_that_a_total_needs(
    app, browser, session, make, places
):
    for day, place in enumerate(places, start=2):
        hold_hour(make, place, day)
        make.Milestone(participation=place, due_on=date(2025, 5, 1))
    places[1].organisation.merged_into_id = places[0].organisation_id
    counted = numbers(made(app, browser, session, places[0].cohort.programme))
    two = {str(places[0].organisation_id), str(places[2].organisation_id)}
    assert set(counted["hours.confirmed"]["who"]) == set(counted["milestones.due"]["who"]) == two


def test_an_hour_that_staff_settled_is_not_confirmed_by_both(app, browser, session, make, places):
    denied = next(word for word in SessionWord if word.absent)
    hold_hour(make, places[0], 2, mentor_said=SessionWord.HELD, company_said=denied)
    counted = numbers(made(app, browser, session, places[0].cohort.programme))
    assert (counted["hours.confirmed"]["value"], counted["hours.by_one"]["value"]) == (0, 100)


@pytest.mark.both_databases
def test_a_draft_that_misses_what_has_changed_is_made_again(app, browser, session, make, places):
    programme = places[0].cohort.programme
    first = made(app, browser, session, programme, to_on="2025-06-30")
    hold_hour(make, places[0], 2)
    second = made(app, browser, session, programme, from_on="2025-07-01")
    browser.fill("programmes.funder_report", FINAL, id=first.id)
    page = browser.fill("programmes.funder_report", FINAL, id=second.id, expect=409)
    assert "Make it again, so that it says what has changed." in page.text
    assert second.state is not ReportState.HANDED_OVER
    again = made(app, browser, session, programme, from_on="2025-07-01")
    browser.fill("programmes.funder_report", FINAL, id=again.id)
    assert again.content["changes"]
