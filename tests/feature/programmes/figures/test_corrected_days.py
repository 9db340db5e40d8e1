"""A company's first and last day in its cohort are put right."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import FigureMoment, FigureRequest, FigureRequestState
from portal.models.programmes.figures import is_withdrawn
from tests.support.browser import data_to_submit

PAGE = "programmes.correct_days"


@pytest.fixture
def late(browser, later, team, place):
    """A company that was entered in April, with that day as its first."""
    place.joined_on = date(2026, 4, 10)
    later(2026, 4, 10)
    browser.sign_in(team)
    return place


def test_the_day_is_corrected_and_the_timeline_tells_of_it_once(browser, late):
    for _twice in range(2):
        browser.fill(PAGE, {"joined_on": "2026-03-02"}, id=late.id)
    assert late.joined_on == date(2026, 3, 2)
    timeline = browser.get("programmes.participation", id=late.id).select_one("#timeline").text
    assert timeline.count("2 March 2026 instead of 10 April 2026") == 1


@pytest.mark.parametrize("day", ["2026-03-01", "2026-04-11"])
def test_it_lies_between_the_first_of_the_cohort_and_today(browser, late, day):
    page = browser.fill(PAGE, {"joined_on": day}, id=late.id, expect=422)
    assert "Choose a day from 2 March 2026 to 10 April 2026." in page.text
    assert late.joined_on == date(2026, 4, 10)


@pytest.fixture
def left(browser, later, team, late):
    """The same, whose leaving was noted in June."""
    later(2026, 6, 10)
    browser.sign_in(team)
    browser.fill("programmes.leave_cohort", {"reason": "No time."}, id=late.id)
    return late


def test_one_that_left_earlier_than_was_noted_gets_its_true_last_day(browser, left):
    browser.fill(PAGE, {"left_on": "2026-05-01"}, id=left.id)
    assert (left.joined_on, left.left_on) == (date(2026, 4, 10), date(2026, 5, 1))
    told = "10 April 2026 to 1 May 2026 instead of 10 April 2026 to 10 June 2026"
    assert told in browser.get("programmes.participation", id=left.id).text


@pytest.mark.parametrize("day", ["2026-04-09", "2026-06-11"])
def test_the_last_day_lies_between_its_first_and_today(browser, left, day):
    page = browser.fill(PAGE, {"joined_on": "2026-04-10", "left_on": day}, id=left.id, expect=422)
    assert "Choose a day from 10 April 2026 to 10 June 2026." in page.text


def test_one_whose_days_lie_in_a_wrong_year_gets_others(browser, left):
    left.joined_on, left.left_on = date(2025, 3, 2), date(2025, 5, 1)
    browser.fill(PAGE, {"left_on": "2026-05-01"}, id=left.id)
    assert (left.joined_on, left.left_on) == (date(2026, 3, 2), date(2026, 5, 1))


def test_what_was_asked_since_its_true_last_day_is_about_its_end(browser, make, left):
    asked = make.FigureRequest(
        participation=left, moment=FigureMoment.DURING, months=3, as_of=date(2026, 6, 2)
    )
    browser.fill(PAGE, {"left_on": "2026-05-20"}, id=left.id)
    assert asked.moment is FigureMoment.END


@pytest.fixture
def ends_after(browser, session, run_jobs, left):
    """Correct the last day, and return the requests about the end that stand then."""

    def correct(day):
        browser.fill(PAGE, {"left_on": day}, id=left.id)
        for _hour in range(2):
            run_jobs()
        ends = select(FigureRequest).filter_by(moment=FigureMoment.END).where(~is_withdrawn())
        return session.scalars(ends).all()

    return correct


@pytest.mark.both_databases
def test_the_company_is_asked_about_the_last_day_that_counts(ends_after):
    for day in ("2026-06-10", "2026-05-10", "2026-06-10"):
        assert [str(each.as_of) for each in ends_after(day)] == [day]


def test_what_it_told_of_its_end_outlasts_a_slip(ends_after):
    [told] = ends_after("2026-05-10")
    told.state, told.answered_at = FigureRequestState.ANSWERED, clock.now()
    assert told not in ends_after("2026-06-10")
    assert ends_after("2026-05-10") == [told]


def test_one_that_was_sold_keeps_its_figures_of_the_end(ends_after):
    [told] = ends_after("2026-05-10")
    told.state, told.answered_at, told.fate = FigureRequestState.ANSWERED, clock.now(), "sold"
    assert ends_after("2026-06-10") == [told]


def test_one_that_had_its_place_before_the_cohort_can_have_left_before_it(browser, left):
    left.joined_on = date(2026, 2, 20)
    page = browser.fill(PAGE, {"left_on": "2026-02-19"}, id=left.id, expect=422)
    assert "Choose a day from 20 February 2026" in page.text
    browser.fill(PAGE, {"joined_on": "2026-02-20", "left_on": "2026-02-25"}, id=left.id)
    assert (left.joined_on, left.left_on) == (date(2026, 2, 20), date(2026, 2, 25))


def test_a_slip_in_the_year_of_a_cohort_is_put_right_for_its_companies(browser, cohort, left):
    cohort.created_at, left.joined_on = datetime(2026, 3, 1, tzinfo=UTC), cohort.starts_on
    for year in (2025, 2026):
        answers = {"starts_on": f"{year}-03-02", "ends_on": f"{year}-08-31"}
        browser.fill("programmes.edit_cohort", answers, id=cohort.id)
    assert (left.joined_on, left.left_on) == (date(2026, 3, 2), date(2026, 6, 10))


def test_a_slip_in_the_last_day_of_a_cohort_costs_no_company_its_own(browser, cohort, left):
    cohort.created_at = datetime(2026, 3, 1, tzinfo=UTC)
    for day in ("2026-05-31", "2026-06-10", "2026-08-31"):
        browser.fill("programmes.edit_cohort", {"ends_on": day}, id=cohort.id)
    assert left.left_on == date(2026, 6, 10)


@pytest.mark.both_databases
@pytest.mark.parametrize("year", [2023, 2025])
def test_days_that_came_from_a_past_cohort_follow_its_correction(browser, make, team, cohort, year):
    cohort.starts_on, cohort.ends_on = date(2024, 2, 1), date(2024, 6, 30)
    days = {"joined_on": cohort.starts_on, "left_on": cohort.ends_on}
    place = make.Participation(cohort=cohort, state="graduated", **days)
    browser.sign_in(team)
    answers = {"starts_on": f"{year}-02-01", "ends_on": f"{year}-06-30"}
    browser.fill("programmes.edit_cohort", answers, id=cohort.id)
    assert (place.joined_on, place.left_on) == (date(year, 2, 1), date(year, 6, 30))


def test_the_start_is_not_asked_about_twice(browser, session, run_jobs, late):
    run_jobs()
    browser.fill(PAGE, {"joined_on": "2026-03-02"}, id=late.id)
    run_jobs()
    asked = session.execute(select(FigureRequest.moment, FigureRequest.as_of)).all()
    assert asked == [(FigureMoment.START, date(2026, 4, 10))]


def test_there_is_none_to_correct_before_the_cohort_begins(browser, cohort, late):
    cohort.starts_on = date(2026, 5, 1)
    assert "Correct its days" not in browser.get("programmes.participation", id=late.id).text
    browser.send(PAGE, {"joined_on": "2026-04-01"}, id=late.id, expect=409)


def test_a_quarter_that_stood_in_for_the_end_gives_way_when_the_slip_is_undone(
    ends_after, make, left
):
    quarter = {"moment": FigureMoment.DURING, "months": 3, "as_of": date(2026, 6, 2)}
    make.FigureRequest(participation=left, state="waived", **quarter)
    ends_after("2026-06-10")
    ends_after("2026-05-01")
    [end] = ends_after("2026-06-10")
    assert (end.as_of, end.state) == (date(2026, 6, 10), FigureRequestState.OPEN)


def test_an_older_form_does_not_undo_the_day_that_a_colleague_corrected(browser, left):
    opened = data_to_submit(browser.get(PAGE, id=left.id).select_one("main form"))
    browser.fill(PAGE, {"joined_on": "2026-03-02"}, id=left.id)
    page = browser.send(PAGE, opened | {"left_on": "2026-05-01"}, id=left.id, expect=409)
    assert "2026" in page.select_one(".theirs").text
    assert (left.joined_on, left.left_on) == (date(2026, 3, 2), date(2026, 6, 10))
    again = data_to_submit(page.select_one("main form")) | {"joined_on": "2026-03-02"}
    for _press in range(2):
        browser.send(PAGE, again, id=left.id)
    assert (left.joined_on, left.left_on) == (date(2026, 3, 2), date(2026, 5, 1))


def test_an_earlier_last_day_takes_back_nothing_that_another_company_is_asked(browser, make, left):
    theirs = make.FigureRequest(participation__cohort=left.cohort, as_of=date(2026, 6, 9))
    browser.fill(PAGE, {"left_on": "2026-04-20"}, id=left.id)
    assert theirs.state is FigureRequestState.OPEN


def test_of_two_requests_since_its_true_last_day_the_newer_is_about_its_end(browser, make, left):
    asked = [
        make.FigureRequest(participation=left, moment=FigureMoment.DURING, months=n, as_of=day)
        for n, day in ((1, date(2026, 5, 25)), (2, date(2026, 6, 2)))
    ]
    browser.fill(PAGE, {"left_on": "2026-05-20"}, id=left.id)
    assert [each.moment for each in asked] == [FigureMoment.DURING, FigureMoment.END]


def test_a_request_that_was_taken_back_is_not_renewed_for_another_company(make, left, ends_after):
    ends_after("2026-06-10")
    ends_after("2026-05-10")
    place = make.Participation(
        cohort=left.cohort, state="terminated", joined_on=left.joined_on, left_on=date(2026, 6, 10)
    )
    assert {each.participation: str(each.as_of) for each in ends_after("2026-05-10")} == {
        left: "2026-05-10", place: "2026-06-10",
    }  # fmt: skip
