"""What happens around a report to a funder before it is handed over."""

from datetime import date

import pytest

from portal.core import clock
from portal.models import AidKind, ParticipationState, ReportState, SessionState, SessionWord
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


@pytest.mark.both_databases
def test_aid_that_is_taken_back_from_an_older_report_is_told_once(
    app, browser, session, make, places
):
    def report_on(first, last):
        report = made(app, browser, session, places[0].cohort.programme, from_on=first, to_on=last)
        browser.fill("programmes.funder_report", FINAL, id=report.id)
        return browser.get("programmes.funder_report", id=report.id).text

    def enter(place, day, **more):
        about = {"about_type": "participation", "about_id": place.id, "created_at": clock.now()}
        return make.AidEntry(organisation=place.organisation, granted_on=day, **about, **more)

    spring = date(2025, 3, 1)
    grant = enter(places[0], spring, kind=AidKind.GRANTED)
    report_on("2025-03-01", "2025-06-30")
    report_on("2025-07-01", "2025-12-31")
    enter(places[0], spring, kind=AidKind.REVERSED, cents=-5_000_00, reverses_id=grant.id)
    enter(places[1], spring, cents=300_00)
    enter(places[1], date(2025, 7, 1), cents=400_00)
    for day in (date(2025, 2, 28), date(2026, 1, 1)):  # in no earlier report
        enter(places[2], day)
    enter(make.Participation(), spring, cents=900_00)  # of another programme
    slip = enter(places[2], spring, cents=100_00)
    enter(places[2], spring, kind=AidKind.REVERSED, cents=-100_00, reverses_id=slip.id)
    less, more, other = (place.organisation.display_name for place in places)
    text = " ".join(report_on("2026-01-01", "2026-03-31").split())
    assert f"{less} was given EUR 5,000 less in aid than an older report says." in text
    assert f"{more} was given EUR 700 more in aid" in text
    assert "EUR 900" not in text
    assert f"{other} was given" not in text
    assert "older report" not in report_on("2026-04-01", "2026-06-30")


def test_aid_that_an_older_report_has_is_no_change(app, browser, session, make, places):
    programme = places[0].cohort.programme
    autumn = made(app, browser, session, programme, from_on="2025-07-01")
    about = {"about_type": "participation", "about_id": places[0].id, "created_at": clock.now()}
    make.AidEntry(organisation=places[0].organisation, granted_on=date(2025, 3, 1), **about)
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    for report in (spring, autumn):
        browser.fill("programmes.funder_report", FINAL, id=report.id)
    following = made(app, browser, session, programme, from_on="2026-01-01", to_on="2026-03-31")
    assert following.content["older_aid"] == []


def test_a_report_is_compared_with_the_one_on_its_programme_that_was_handed_over_last(
    app, browser, session, make, places
):
    programme = places[0].cohort.programme
    autumn = made(app, browser, session, programme, from_on="2025-07-01")
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    elsewhere = made(app, browser, session, make.Programme())
    for report in (autumn, spring, elsewhere):
        browser.fill("programmes.funder_report", FINAL, id=report.id)
    hold_hour(make, places[0], 2)
    following = made(app, browser, session, programme, from_on="2026-01-01", to_on="2026-03-31")
    page = browser.get("programmes.funder_report", id=following.id)
    assert "in the last report, for 1 January 2025 to 30 June 2025" in page.text


def test_a_draft_that_misses_a_change_of_older_aid_is_made_again(
    app, browser, session, make, places
):
    programme = places[0].cohort.programme
    spring = made(app, browser, session, programme, to_on="2025-06-30")
    browser.fill("programmes.funder_report", FINAL, id=spring.id)
    autumn = made(app, browser, session, programme, from_on="2025-07-01")
    winter = made(app, browser, session, programme, from_on="2026-01-01", to_on="2026-03-31")
    about = {"about_type": "participation", "about_id": places[0].id, "created_at": clock.now()}
    make.AidEntry(organisation=places[0].organisation, granted_on=date(2025, 3, 1), **about)
    browser.fill("programmes.funder_report", FINAL, id=autumn.id)
    page = browser.fill("programmes.funder_report", FINAL, id=winter.id, expect=409)
    assert "Make it again, so that it says what has changed." in page.text


def test_aid_is_a_change_only_if_a_report_to_the_same_funder_lacked_it(
    app, browser, session, make, places
):
    programme = places[0].cohort.programme
    for each, first in ((programme, "2025-07-01"), (make.Programme(), "2025-01-01")):
        report = made(app, browser, session, each, from_on=first)
        browser.fill("programmes.funder_report", FINAL, id=report.id)
    made(app, browser, session, programme, to_on="2025-06-30")  # stays a draft
    about = {"about_type": "participation", "about_id": places[0].id, "created_at": clock.now()}
    for day in (date(2025, 3, 1), date(2025, 12, 1)):
        make.AidEntry(organisation=places[0].organisation, granted_on=day, **about)
    winter = made(app, browser, session, programme, from_on="2025-12-01", to_on="2026-03-31")
    assert winter.content["older_aid"] == []


def test_a_cohort_that_was_entered_before_it_began_has_no_unrecorded_days(
    app, browser, session, places
):
    cohort = places[0].cohort
    for month, is_late in ((2, False), (4, True)):
        cohort.created_at = at(month)
        assert made(app, browser, session, cohort.programme).content["entered_late"] is is_late


def test_a_company_that_left_before_the_first_day_took_no_part(app, browser, session, places):
    early = places[0]
    early.joined_on, early.left_on, early.state = date(2025, 2, 1), date(2025, 2, 20), "terminated"
    report = made(app, browser, session, early.cohort.programme)
    assert numbers(report)["companies.took_part"]["value"] == 2
