"""An ending that was undone leaves the figures of a company as if it had not happened."""

from datetime import date

import pytest
from sqlalchemy import select, update

from portal.models import (
    ApplicationState,
    CohortState,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureRhythm,
    PlannedFigure,
)
from tests.factories import days
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.records import mails
from tests.feature.programmes.report_data import made

M, S = FigureMoment, FigureRequestState


def requests(session):
    return session.scalars(select(FigureRequest).order_by(FigureRequest.as_of)).all()


@pytest.fixture(autouse=True)
def each_quarter(session, cohort):
    session.execute(update(PlannedFigure).values(rhythm=FigureRhythm.QUARTER))


@pytest.fixture
def report_jobs(browser, session):
    """Answer the newest letter."""
    return lambda jobs: browser.fill(
        "figures.answer", {"figure_employees": jobs}, token=newest_link(session)
    )


@pytest.fixture
def graduate_by_mistake(browser, later, run_jobs, place, team):
    """Let the company graduate on 10 July, and take it back once it was asked about that end."""

    def and_undo():
        later(2026, 7, 10)
        browser.sign_in(team)
        browser.press("programmes.participation", "Graduate", id=place.id)
        run_jobs()
        browser.fill("programmes.readmit", {"reason": "We meant another."}, id=place.id)
        run_jobs()

    return and_undo


@pytest.fixture
def end_on(browser, team, cohort, run_jobs):
    """Give the cohort another last day."""

    def move(day):
        browser.sign_in(team)
        browser.fill("programmes.edit_cohort", {"ends_on": day}, id=cohort.id)
        run_jobs()

    return move


@pytest.mark.both_databases
def test_a_company_that_ends_again_on_the_same_day_is_asked_about_its_end(
    browser, session, figure_request, place, run_jobs, graduate_by_mistake, report_jobs
):
    graduate_by_mistake()
    browser.fill("programmes.finish_participation", {"reason": "Half a year."}, id=place.id)
    letters = len(mails(session))
    for _hour in range(2):
        run_jobs()
    end = requests(session)[-1]
    assert (end.moment, end.months, end.state) == (M.END, 0, S.OPEN)
    assert len(mails(session)) == letters + 1


@pytest.mark.parametrize("state", [S.OPEN, S.ANSWERED])
def test_a_cohort_that_gets_its_last_day_back_has_the_figures_of_its_end(
    session, figure_request, later, run_jobs, end_on, report_jobs, state
):
    later(2026, 9, 1)
    run_jobs()
    if state is S.ANSWERED:
        report_jobs("5")
    end_on("2026-12-15")
    end_on("2026-08-31")
    end = requests(session)[-1]
    assert (end.moment, end.months, end.state) == (M.END, 0, state)


def test_an_end_that_was_put_off_and_not_answered_does_not_stand_for_the_next_quarter(
    session, figure_request, later, run_jobs, end_on
):
    later(2026, 9, 1)
    run_jobs()
    end_on("2026-12-15")
    later(2026, 9, 2)
    run_jobs()
    last = requests(session)[-1]
    assert (last.as_of, last.months, last.state) == (date(2026, 9, 2), 6, S.OPEN)


@pytest.mark.both_databases
def test_a_company_that_was_taken_back_counts_with_what_it_told(
    app, browser, session, cohort, figure_request, later, run_jobs, graduate_by_mistake, report_jobs
):
    report_jobs("2")
    later(2026, 6, 2)
    run_jobs()
    report_jobs("5")
    graduate_by_mistake()
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert "2 → 5" in page.text
    assert page.select_one("option[selected]")["value"] == "during-3"
    year = {"from_on": "2026-01-01", "to_on": "2026-12-31"}
    report = made(app, browser, session, cohort.programme, **year)
    [answers] = [each for each in report.content["sections"] if each["key"] == "answers"]
    assert [each["value"] for each in answers["numbers"]] == [2, 2, 0]


def test_a_request_that_was_taken_back_is_no_time_and_no_line(
    browser, cohort, figure_request, graduate_by_mistake, report_jobs
):
    report_jobs("2")
    graduate_by_mistake()
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert not page.select("option[value^=end]")
    browser.get("programmes.export_cohort_figures", id=cohort.id, kind="csv")
    assert "2026-07-10" not in browser.response.text


def test_what_a_company_owed_before_it_was_taken_back_is_on_its_desk_still(
    browser, figure_request, founder, later, run_jobs, graduate_by_mistake, report_jobs, session
):
    report_jobs("2")
    later(2026, 6, 2)
    run_jobs()
    quarter = requests(session)[-1]
    graduate_by_mistake()
    browser.sign_in(founder)
    assert browser.get("site.desk").select(f"a[href*='/figures/{quarter.id.hex}']")


@pytest.fixture
def complete(browser, cohort, place, team):
    """Complete the cohort, and say what becomes of the figures that its company owes."""

    def with_figures(choice="asked"):
        browser.sign_in(team)
        answers = {f"company_{place.id.hex}": "graduates", f"figures_{place.id.hex}": choice}
        answers |= {"excuse": "It is over."}
        browser.fill("programmes.end_cohort", answers, id=cohort.id, move="complete")

    return with_figures


@pytest.fixture
def reopen(browser, cohort, colleague):
    def by_colleague():
        browser.sign_in(colleague)
        browser.fill("programmes.reopen_cohort", {"reason": "Too early."}, id=cohort.id)

    return by_colleague


def test_figures_that_came_due_while_they_were_given_up_get_time_and_a_reminder(
    session, figure_request, later, run_jobs, complete, reopen
):
    later(2026, 3, 5)
    complete("excused")
    later(2026, 4, 10)
    reopen()
    assert (figure_request.state, figure_request.due_on) == (S.OPEN, date(2026, 4, 24))
    letters = len(mails(session))
    later(2026, 4, 17)
    run_jobs()
    assert len(mails(session)) == letters + 1


def test_a_call_is_asked_for_again_when_a_cohort_ends_a_second_time(
    session, figure_request, later, team, complete, reopen
):
    later(2026, 4, 10)
    complete("called")
    reopen()
    later(2026, 5, 20)
    complete("called")
    assert [to for to, _subject in mails(session)].count(team.email) == 2


@pytest.mark.parametrize(("given_up_by", "state"), [("applicant", S.OPEN), ("staff", S.WAIVED)])
def test_an_applicant_who_agrees_again_is_asked_again(
    browser, session, make, run_jobs, cohort, company, founder, team, given_up_by, state
):
    application = make.Application(
        call=make.Call(cohort=cohort, closed=True), organisation=company, sent=True,
        state=ApplicationState.UNSUCCESSFUL, lead_id=founder.id, figures_agreed_at=days(-400),
        ended_at=days(-370),
    )  # fmt: skip
    run_jobs()
    [request] = requests(session)
    if given_up_by == "staff":
        browser.sign_in(team)
        browser.fill("programmes.waive_figures", {"reason": "Not this year."}, id=request.id)
    browser.sign_in(founder)
    browser.send("programmes.take_back_figures", id=application.id)
    run_jobs()
    assert request.state is S.WAIVED
    browser.send("programmes.agree_to_figures", id=application.id)
    run_jobs()
    assert request.state is state


@pytest.mark.both_databases
@pytest.mark.parametrize("reopened_on", [(8, 28), (11, 10)])
def test_the_end_stays_the_end_when_a_cohort_is_completed_anew(
    session, figure_request, later, run_jobs, report_jobs, complete, reopen, reopened_on
):
    later(2026, 8, 28)
    complete()
    run_jobs()
    report_jobs("5")
    later(2026, *reopened_on)
    reopen()
    complete()
    run_jobs()
    assert [(each.moment, each.as_of) for each in requests(session)[1:]] == [
        (M.END, date(2026, 8, 28))
    ]


@pytest.mark.parametrize("last_day", [None, "2026-05-29"])
def test_a_quarter_on_or_after_the_last_day_is_the_end(
    session, figure_request, later, run_jobs, end_on, complete, last_day
):
    later(2026, 6, 2)
    run_jobs()
    end_on(last_day) if last_day else complete()
    run_jobs()
    assert [each.moment for each in requests(session)] == [M.START, M.END]


def test_a_request_that_a_later_one_replaced_is_not_reminded_of(
    session, figure_request, later, run_jobs, report_jobs, complete
):
    report_jobs("2")
    later(2026, 6, 2)
    run_jobs()
    later(2026, 6, 5)
    complete()
    for day in (5, 16, 19, 23, 26):
        later(2026, 6, day)
        run_jobs()
    assert sum("still miss" in subject for _to, subject in mails(session)) == 2


def test_a_postponed_cohort_is_asked_about_its_new_start(
    browser, session, team, cohort, figure_request, later, run_jobs
):
    cohort.state = CohortState.PLANNED
    later(2026, 3, 3)
    browser.sign_in(team)
    new_days = {"starts_on": "2026-09-01", "ends_on": "2027-03-01"}
    browser.fill("programmes.edit_cohort", new_days, id=cohort.id)
    later(2026, 9, 1)
    run_jobs()
    assert [(each.moment, each.state) for each in requests(session)] == [
        (M.START, S.WAIVED),
        (M.START, S.OPEN),
    ]


def test_a_start_stays_asked_where_the_new_day_is_long_ago(
    browser, team, cohort, figure_request, later
):
    cohort.state = CohortState.PLANNED
    later(2026, 5, 20)
    browser.sign_in(team)
    browser.fill("programmes.edit_cohort", {"starts_on": "2026-03-09"}, id=cohort.id)
    assert figure_request.state is S.OPEN


def test_figures_that_were_asked_anew_and_waived_stay_waived(
    browser, figure_request, team, later, report_jobs, complete, reopen
):
    report_jobs("2")
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "Sure?"}, id=figure_request.id)
    complete("excused")
    later(2026, 4, 10)
    browser.sign_in(team)
    browser.press("programmes.figure_request", "Ask again", id=figure_request.id)
    browser.fill("programmes.waive_figures", {"reason": "No answer."}, id=figure_request.id)
    reopen()
    assert figure_request.state is S.WAIVED
