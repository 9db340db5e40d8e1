"""A report to a funder counts what belongs to its programme and its period, and nothing else."""

from datetime import date

import pytest

from portal.models import AidKind, BudgetLine, Expense, ParticipationState, SessionState
from tests.feature.programmes.report_data import at, made
from tests.feature.programmes.test_funder_reports import numbers

FIRST, LAST = date(2025, 4, 1), date(2025, 6, 30)
#: The first and the last day of the period, between the days just outside it.
EDGES = (date(2025, 3, 31), FIRST, LAST, date(2025, 7, 1))


@pytest.fixture
def cohort(browser, make, team):
    browser.sign_in(team)
    return make.Cohort(starts_on=date(2025, 1, 1), ends_on=date(2025, 12, 1))


@pytest.fixture
def place(make, cohort):
    return make.Participation(
        cohort=cohort, joined_on=cohort.starts_on, state=ParticipationState.ACTIVE
    )


@pytest.fixture
def counted(app, browser, session, cohort):
    """Make a report on the second quarter, and return some of its numbers."""

    def count(*keys):
        report = made(app, browser, session, cohort.programme, from_on=str(FIRST), to_on=str(LAST))
        return [numbers(report)[key] for key in keys]

    return count


def give_aid(make, place, day, **more):
    about = {"about_type": "participation", "about_id": place.id}
    return make.AidEntry(organisation=place.organisation, granted_on=day, **about, **more)


def test_applications_count_from_the_first_day_through_the_last(make, cohort, counted):
    call = make.Call(programme=cohort.programme)
    for day in EDGES:
        make.Application(call=call, sent=True, submitted_at=at(day.month, day.day))
    make.Application(sent=True, submitted_at=at(5))  # to another programme
    assert counted("selection.sent") == [2]


def test_a_company_that_begins_on_the_first_or_the_last_day_has_joined(make, cohort, counted):
    for day in EDGES:
        make.Participation(cohort=cohort, joined_on=day, state=ParticipationState.ACTIVE)
    assert counted("companies.took_part", "companies.joined") == [3, 2]


def test_a_company_that_leaves_on_the_first_or_the_last_day_took_part_and_has_ended(
    make, cohort, counted
):
    left = {"joined_on": cohort.starts_on, "state": ParticipationState.LEFT_EARLY}
    for day in EDGES:
        make.Participation(cohort=cohort, left_on=day, **left)
    assert counted("companies.took_part", "companies.ended") == [3, 2]


def test_hours_are_those_that_were_held_in_the_programme_in_the_period(make, place, counted):
    held = {
        "state": SessionState.HELD, "mentor_confirmed_at": at(8), "company_confirmed_at": at(8),
    }  # fmt: skip
    for day in EDGES:
        make.MentorSession(participation=place, starts_at=at(day.month, day.day), **held)
    make.MentorSession(participation=place, starts_at=at(5), booked=True)
    elsewhere = make.Participation(organisation=place.organisation)
    make.MentorSession(participation=elsewhere, starts_at=at(5, 2), **held)
    assert counted("hours.confirmed", "hours.by_one") == [2_00, 0]


def test_milestones_are_those_whose_day_is_in_the_period(make, place, counted):
    for day in EDGES:
        make.Milestone(participation=place, due_on=day)
    assert counted("milestones.due") == [2]


def test_aid_is_what_came_with_a_place_in_the_programme_in_the_period(make, place, counted):
    for day in EDGES:
        give_aid(make, place, day, cents=1_000_00)
    give_aid(make, make.Participation(organisation=place.organisation), FIRST)
    make.AidEntry(organisation=place.organisation, granted_on=FIRST)  # with no place at all
    assert counted("aid.total") == [2_000_00]


def test_a_company_whose_aid_was_all_taken_back_was_given_none(make, place, counted):
    grant = give_aid(make, place, FIRST, kind=AidKind.GRANTED)
    give_aid(make, place, FIRST, kind=AidKind.REVERSED, cents=-grant.cents, reverses_id=grant.id)
    assert counted("aid.companies", "aid.total") == [0, 0]


def test_money_is_the_budget_of_the_programme_and_what_was_paid_in_the_period(
    session, make, team, cohort, counted
):
    for programme in (cohort.programme, make.Programme()):
        line = BudgetLine(programme=programme, title="Fairs", year=2025, amount=5_000_00)
        paid = {"line": line, "text": "A stand", "amount": 100_00, "entered_by_id": team.id}
        session.add_all([Expense(spent_on=day, **paid) for day in EDGES])
    assert counted("money.budget", "money.spent") == [5_000_00, 200_00]


def test_milestones_of_another_programme_are_left_out(make, place, counted):
    elsewhere = make.Participation(joined_on=place.joined_on, state=ParticipationState.ACTIVE)
    for participation in (place, elsewhere):
        make.Milestone(participation=participation, due_on=FIRST)
    assert counted("milestones.due") == [1]
