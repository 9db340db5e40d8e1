"""A second place in a programme that came to nothing hides no figure of the real one."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    CohortState,
    FigureMoment,
    FigureRequest,
    ParticipationState,
    PlannedFigure,
)
from portal.programmes.queries.figure_requests import link_token
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.records import mails
from tests.support.spreadsheets import read_csv


@pytest.fixture
def answer(browser, session, later, run_jobs):
    def report_figures(day, *, jobs, grants):
        later(*day)
        run_jobs()
        browser.sign_out()
        figures = {"figure_employees": str(jobs), "figure_grants_raised": str(grants)}
        browser.fill("figures.answer", figures, token=newest_link(session))

    return report_figures


@pytest.fixture
def join(make, team, cohort, company, founder, later, run_jobs):
    def start(starts_on, ends_on, state):
        later(starts_on.year, starts_on.month, starts_on.day)
        other = make.Cohort(
            programme=cohort.programme, manager=team, state=CohortState.RUNNING,
            starts_on=starts_on, ends_on=ends_on, held=1,
        )  # fmt: skip
        place = make.Participation(
            cohort=other, organisation=company, state=state, responsible=founder,
            joined_on=starts_on,
        )  # fmt: skip
        run_jobs()
        return place

    return start


@pytest.fixture
def portfolio(browser, team, cohort):
    def read():
        browser.sign_in(team, now=clock.now())
        page = browser.get("programmes.programme_figures", id=cohort.programme_id)
        return " ".join(page.main.text.split())

    return read


@pytest.fixture
def second_place(browser, team, place, answer, join):
    answer((2026, 3, 2), jobs=2, grants=0)
    answer((2026, 8, 31), jobs=5, grants=100_000)
    place.state, place.left_on = ParticipationState.GRADUATED, date(2026, 8, 31)
    second = join(date(2027, 3, 1), date(2027, 8, 1), ParticipationState.ONBOARDING)
    browser.sign_in(team, now=clock.now())
    return second


def test_a_company_that_came_a_cohort_later_counts_from_that_start(
    browser, team, join, answer, portfolio
):
    first = join(date(2026, 3, 2), date(2026, 8, 1), ParticipationState.ONBOARDING)
    browser.sign_in(team, now=clock.now())
    browser.fill("programmes.end_participation", {"reason": "In the autumn."}, id=first.id)
    join(date(2026, 9, 1), date(2027, 2, 1), ParticipationState.ACTIVE)
    answer((2026, 9, 1), jobs=2, grants=0)
    answer((2027, 2, 1), jobs=9, grants=0)
    assert "2 → 9 jobs" in portfolio()


def test_a_graduate_keeps_its_result(browser, later, second_place, portfolio):
    browser.fill("programmes.end_participation", {"reason": "No time."}, id=second_place.id)
    later(2027, 5, 1)
    assert "2 → 5 jobs" in portfolio()


@pytest.mark.parametrize("how", ["left", "postponed", "cancelled"])
def test_what_a_graduate_raises_later_is_added(
    browser, session, second_place, answer, portfolio, how
):
    id = second_place.cohort_id
    if how == "left":
        browser.fill("programmes.end_participation", {"reason": "No time."}, id=second_place.id)
    elif how == "postponed":
        days = {"starts_on": "2028-10-01", "ends_on": "2029-03-01"}
        browser.fill("programmes.edit_cohort", days, id=id)
    else:
        second_place.state = ParticipationState.ACTIVE
        session.commit()
        answers = {"reason": "No money.", f"company_{second_place.id.hex}": "finishes"}
        browser.fill("programmes.end_cohort", answers, id=id, move="cancel")
    answer((2027, 8, 31), jobs=8, grants=500_000)
    answer((2028, 8, 31), jobs=12, grants=900_000)
    assert "1,500,000" in portfolio()


def test_what_was_told_in_a_cohort_stays_when_it_is_cancelled(
    session, second_place, answer, portfolio
):
    second_place.state = ParticipationState.ACTIVE
    answer((2027, 3, 2), jobs=5, grants=0)
    answer((2027, 8, 1), jobs=6, grants=700_000)
    second_place.cohort.state = CohortState.CANCELLED
    session.commit()
    assert "800,000" in portfolio()


@pytest.fixture
def cancelled(browser, team, second_place, answer):
    """Let a company with grants of 100,000 tell of 700,000 in a cohort that is then cancelled."""
    second_place.state = ParticipationState.ACTIVE
    answer((2027, 3, 2), jobs=5, grants=0)
    answer((2027, 8, 1), jobs=6, grants=700_000)
    browser.sign_in(team, now=clock.now())
    ending = {"reason": "No money.", f"company_{second_place.id.hex}": "finishes"}
    browser.fill("programmes.end_cohort", ending, id=second_place.cohort_id, move="cancel")


@pytest.mark.both_databases
@pytest.mark.parametrize("has_start", [True, False])
def test_the_first_place_is_followed_again_after_a_cancelled_second(
    session, place, cancelled, answer, portfolio, has_start
):
    if not has_start:
        start = select(FigureRequest).filter_by(participation_id=place.id, moment="start")
        session.scalars(start).one().moment = FigureMoment.END
    assert "800,000" in portfolio()
    answer((2027, 8, 31), jobs=8, grants=750_000)  # of a whole year, with the 700,000
    assert "850,000" in portfolio()


def test_an_answer_without_the_figure_replaces_nothing(
    browser, session, team, cancelled, later, run_jobs, portfolio
):
    later(2027, 8, 31)
    run_jobs()
    request = session.scalars(select(FigureRequest).filter_by(moment="afterwards")).one()
    browser.sign_in(team, now=clock.now())
    browser.fill(
        "programmes.enter_figures", {"fate": "closed", "source_note": "Phone"}, id=request.id
    )
    assert "800,000" in portfolio()


def test_a_company_that_came_back_is_not_unreachable_any_more(
    browser, session, team, place, answer, join, portfolio, later, run_jobs
):
    answer((2026, 3, 2), jobs=2, grants=0)
    later(2026, 8, 31)
    run_jobs()
    place.state, place.left_on = ParticipationState.GRADUATED, date(2026, 8, 31)
    end = session.scalars(select(FigureRequest).filter_by(moment="end")).one()
    browser.sign_in(team, now=clock.now())
    browser.fill(
        "programmes.enter_figures", {"fate": "unreachable", "source_note": "Phone"}, id=end.id
    )
    join(date(2027, 3, 1), date(2027, 8, 1), ParticipationState.ACTIVE)
    answer((2027, 3, 2), jobs=5, grants=0)
    answer((2027, 8, 1), jobs=9, grants=0)
    later(2027, 8, 31)
    run_jobs()
    assert "2 → 9 jobs" in portfolio()


@pytest.mark.both_databases
def test_an_applicant_who_got_in_later_is_not_counted_on_both_sides(
    make, company, founder, cohort, answer, join, portfolio
):
    make.Application(
        call=make.Call(closed=True, cohort=cohort, programme=cohort.programme), sent=True,
        organisation=company, lead_id=founder.id, state="unsuccessful",
        figures_agreed_at=clock.now(),
    )  # fmt: skip
    answer((2027, 3, 3), jobs=2, grants=0)
    assert "In business 0 1" in portfolio()
    join(date(2027, 9, 1), date(2028, 2, 1), ParticipationState.ACTIVE)
    answer((2027, 9, 1), jobs=3, grants=0)
    assert "In business 1 1" not in portfolio()
    assert "In business 1" in portfolio()


def test_consent_that_is_taken_back_ends_the_letters_of_an_earlier_application(
    browser, session, make, company, founder, cohort, later, run_jobs
):
    for day in ((2026, 4, 1), (2026, 10, 1)):
        later(*day)
        newest = make.Application(
            call=make.Call(closed=True, cohort=make.Cohort(programme=cohort.programme)),
            organisation=company, lead_id=founder.id, sent=True, state="unsuccessful",
            figures_agreed_at=clock.now(),
        )  # fmt: skip
    elsewhere = make.Application(organisation=company, sent=True, figures_agreed_at=clock.now())
    browser.sign_in(founder, now=clock.now())
    browser.send("programmes.take_back_figures", id=newest.id)
    later(2027, 4, 2)
    run_jobs()
    assert session.scalars(select(FigureRequest)).all() == []
    assert elsewhere.figures_agreed_at, "to another programme"


@pytest.fixture
def report_figures(app, browser, session, later, run_jobs):
    def send(place, day, **figures):
        later(day.year, day.month, day.day)
        run_jobs()
        asked = select(FigureRequest).filter_by(participation_id=place.id, as_of=day)
        with app.test_request_context():
            token = link_token(session.scalars(asked).one())
        browser.sign_out()
        values = {f"figure_{key}": str(value) for key, value in figures.items()}
        browser.fill("figures.answer", values, token=token)

    return send


def test_grants_count_once_in_two_cohorts_also_where_no_start_is_asked(
    session, place, join, report_figures, portfolio
):
    for planned in session.scalars(select(PlannedFigure)):
        planned.at_start = False
    report_figures(place, date(2026, 8, 31), employees=3, grants_raised=100_000)
    place.state, place.left_on = ParticipationState.GRADUATED, date(2026, 8, 31)
    second = join(date(2027, 3, 1), date(2027, 8, 1), ParticipationState.ACTIVE)
    report_figures(second, date(2027, 8, 1), employees=5, grants_raised=700_000)
    report_figures(place, date(2027, 8, 31), employees=5, grants_raised=700_000)
    assert "NOK 800,000" in portfolio()


@pytest.mark.parametrize("answered", [0, 1])
def test_of_two_requests_about_one_day_the_answered_one_counts(
    place, join, report_figures, later, run_jobs, portfolio, answered
):
    report_figures(place, date(2026, 3, 2), employees=2, grants_raised=0)
    report_figures(place, date(2026, 8, 31), employees=3, grants_raised=0)
    place.state, place.left_on = ParticipationState.GRADUATED, date(2026, 8, 31)
    second = join(date(2027, 3, 1), date(2027, 8, 31), ParticipationState.ACTIVE)
    report_figures(second, date(2027, 3, 1), employees=3, grants_raised=0)
    report_figures([place, second][answered], date(2027, 8, 31), employees=9, grants_raised=0)
    later(2027, 9, 29)
    run_jobs()
    assert "2 → 9" in portfolio()


@pytest.mark.parametrize("answered", [0, 1])
def test_of_two_starts_on_one_day_the_answered_one_counts(
    place, join, report_figures, run_jobs, portfolio, answered
):
    run_jobs()
    second = join(date(2026, 3, 2), date(2026, 10, 1), ParticipationState.ACTIVE)
    report_figures([place, second][answered], date(2026, 3, 2), employees=2, grants_raised=0)
    report_figures(place, date(2026, 8, 31), employees=5, grants_raised=0)
    assert "2 → 5 jobs" in portfolio()


def test_a_place_that_was_left_on_its_first_day_hides_no_grants(
    browser, team, place, join, report_figures, portfolio
):
    report_figures(place, date(2026, 3, 2), employees=2, grants_raised=0)
    report_figures(place, date(2026, 8, 31), employees=3, grants_raised=100_000)
    place.state, place.left_on = ParticipationState.GRADUATED, date(2026, 8, 31)
    second = join(date(2027, 3, 1), date(2027, 8, 1), ParticipationState.ACTIVE)
    browser.sign_in(team, now=clock.now())
    browser.fill("programmes.end_participation", {"reason": "No time."}, id=second.id)
    report_figures(place, date(2027, 8, 31), employees=5, grants_raised=700_000)
    assert "NOK 800,000" in portfolio()


@pytest.mark.both_databases
def test_the_file_of_a_programme_marks_the_figures_of_a_place_that_never_began(
    browser, cohort, place, team, answer_on
):
    def not_counted():
        browser.get("programmes.export_programme_figures", id=cohort.programme_id, kind="csv")
        return [row["Not counted in the sums"] or "" for row in read_csv(browser.response.data)]

    place.state, cohort.held = ParticipationState.ONBOARDING, 1
    answer_on((2026, 3, 2), {"figure_employees": "40"})
    browser.sign_in(team)
    assert not_counted() == [""]
    browser.fill("programmes.leave_cohort", {"reason": "No time."}, id=place.id)
    assert not_counted() == ["Employees"]


def test_a_company_that_is_put_back_on_the_waiting_list_is_not_chased_for_figures(
    browser, session, make, cohort, company, founder, team, later, run_jobs
):
    call = make.Call(cohort=cohort, programme=cohort.programme, closed=True)
    make.Application(
        call=call, organisation=company, sent=True, state="waitlisted", waiting_rank=1,
        lead_id=founder.id,
    )  # fmt: skip
    browser.sign_in(team)
    taken_in = {"organisation": company.display_name, "reason": "A place is free."}
    browser.fill("programmes.admit", taken_in, id=cohort.id)
    run_jobs()
    start = session.scalars(select(FigureRequest)).one()
    mistake = {"reason": "We meant another.", "waits_again": "y"}
    browser.fill("programmes.end_participation", mistake, id=start.participation_id)
    before = mails(session)
    for day in (16, 23, 30):
        later(2026, 3, day)
        run_jobs()
    assert mails(session) == before


def test_a_company_that_was_not_reached_stays_so_until_it_answers_itself(
    session, make, company, place, later, run_jobs
):
    unreachable = {"state": "waived", "fate": "unreachable"}
    make.FigureRequest(participation=place, as_of=date(2026, 3, 2), **unreachable)
    june = {"as_of": date(2026, 6, 1), "due_on": date(2026, 12, 1)}
    make.FigureRequest(state="accepted", answered_at=clock.now(), **june)
    make.FigureRequest(participation__organisation=company, **june)
    make.FigureRequest(
        participation__organisation=company, answered_at=clock.now(), **unreachable, **june
    )
    later(2026, 8, 31)
    run_jobs()
    end = select(FigureRequest.fate).filter_by(participation_id=place.id, moment="end")
    assert session.scalars(end).one() == "unreachable"
