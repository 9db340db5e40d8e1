"""A request that a later one replaced is owed on no desk: not the company's, nor that of staff."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, FigureMoment, FigureRequest, FigureRequestState
from tests.factories import days
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.records import mails


@pytest.fixture
def skipped(make, later, place):
    """The company let March pass, and told its figures of June."""
    later(2026, 7, 1)
    make.FigureRequest(
        participation=place, moment=FigureMoment.DURING, months=6, as_of=date(2026, 6, 2),
        state=FigureRequestState.ANSWERED, answered_at=days(-20), created_at=days(-29),
    )  # fmt: skip
    return make.FigureRequest(
        participation=place, moment=FigureMoment.DURING, months=3, as_of=date(2026, 3, 2),
        due_on=date(2026, 3, 23),
    )  # fmt: skip


@pytest.mark.both_databases
@pytest.mark.parametrize("moment", [FigureMoment.DURING, FigureMoment.START])
def test_staff_and_company_agree_on_what_is_owed(browser, cohort, skipped, founder, team, moment):
    is_owed = moment is FigureMoment.START
    skipped.moment, skipped.months = moment, 0 if is_owed else 3
    browser.sign_in(founder)
    assert ("Tell a few figures" in browser.get("site.desk").text) is is_owed
    browser.sign_in(team)
    assert ("owes figures" in browser.get("site.desk").text) is is_owed
    assert ("Owes figures since" in browser.get("programmes.cohort", id=cohort.id).text) is is_owed
    ending = browser.get("programmes.end_cohort", id=cohort.id, move="complete")
    assert bool(ending.select("[name^=figures_]")) is is_owed


@pytest.mark.both_databases
def test_an_applicant_who_skipped_a_year_has_one_line(browser, make, cohort, company, founder):
    application = make.Application(
        call=make.Call(cohort=cohort, closed=True), organisation=company, sent=True,
        state=ApplicationState.UNSUCCESSFUL, figures_agreed_at=days(-800), ended_at=days(-740),
    )  # fmt: skip
    for months, ago in ((12, -375), (24, -10)):
        make.FigureRequest(
            participation=None, application=application, organisation=company, months=months,
            moment=FigureMoment.AFTERWARDS, as_of=days(ago).date(),
        )  # fmt: skip
    browser.sign_in(founder)
    assert browser.get("site.desk").text.count("Tell a few figures") == 1


@pytest.mark.parametrize(("moment", "letters"), [(FigureMoment.DURING, 0), (FigureMoment.START, 1)])
def test_nobody_is_reminded_of_what_a_later_request_replaced(
    session, skipped, run_jobs, moment, letters
):
    skipped.moment, skipped.months = moment, 0 if moment is FigureMoment.START else 3
    skipped.due_on = date(2026, 7, 3)
    run_jobs()
    assert len(mails(session)) == letters


@pytest.mark.both_databases
@pytest.mark.parametrize("kind", ["replaced", "start", "asked back"])
def test_the_page_of_the_company_asks_for_nothing_replaced(browser, skipped, founder, team, kind):
    if kind == "start":
        skipped.moment, skipped.months = FigureMoment.START, 0
    if kind == "asked back":
        skipped.state, skipped.question = FigureRequestState.RETURNED, "So many?"
        skipped.answered_at = days(-90)
    for reader, button in ((founder, "Report your figures for"), (team, "Figures owed for")):
        browser.sign_in(reader)
        page = browser.get("programmes.participation", id=skipped.participation_id)
        assert (button in page.text) is (kind != "replaced")
        assert reader is founder or not page.select("a[href^='/figures/']")


@pytest.mark.both_databases
def test_a_question_about_older_figures_is_followed_up(
    browser, session, skipped, founder, team, run_jobs, later
):
    skipped.state, skipped.question = FigureRequestState.RETURNED, "So many?"
    skipped.answered_at, skipped.due_on = days(-90), date(2026, 7, 3)
    run_jobs()
    assert len(mails(session)) == 1
    browser.sign_in(founder)
    assert "Tell a few figures" in browser.get("site.desk").text
    later(2026, 7, 20)
    browser.sign_in(team)
    assert "owes figures" in browser.get("site.desk").text


@pytest.fixture
def june(browser, session, quarterly_grants, answer_on, later, run_jobs, team):
    """Staff asked back about June's grants, just before the company was asked about its end."""
    answer_on((2026, 6, 3), {"figure_grants_raised": "500000"})
    request = session.query(FigureRequest).filter_by(moment=FigureMoment.DURING).one()
    later(2026, 8, 30)
    browser.sign_in(team)
    browser.fill("programmes.ask_back", {"question": "So much?"}, id=request.id)
    later(2026, 9, 1)
    run_jobs()
    return request


def test_a_later_answer_leaves_a_question_open(browser, june, answer_on, founder):
    answer_on((2026, 9, 2), {"figure_employees": "3"})
    assert june.state is FigureRequestState.RETURNED
    browser.sign_in(founder)
    assert "Tell a few figures" in browser.get("site.desk").text


@pytest.mark.parametrize("fate", ["closed", "sold", "unreachable"])
def test_no_question_waits_for_a_company_that_is_gone(browser, session, june, team, fate):
    end = session.query(FigureRequest).filter_by(moment=FigureMoment.END).one()
    browser.sign_in(team)
    browser.fill("programmes.enter_figures", {"fate": fate, "source_note": "A call"}, id=end.id)
    assert june.state is FigureRequestState.WAIVED


@pytest.fixture(params=["Ask again", "Send the letter again"])
def asked_again(request, browser, skipped, later, team):
    """Staff want March after all, though June was asked about since."""
    if request.param == "Ask again":
        skipped.state = FigureRequestState.WAIVED
    later(2026, 7, 2)
    browser.sign_in(team)
    browser.press("programmes.figure_request", request.param, id=skipped.id)
    return skipped


@pytest.mark.both_databases
def test_older_figures_that_staff_ask_for_again_are_followed_up(
    browser, session, asked_again, founder, team, run_jobs, later
):
    browser.sign_in(founder)
    assert "Tell a few figures" in browser.get("site.desk").text
    before = len(mails(session))
    later(2026, 7, asked_again.due_on.day - 1)
    run_jobs()
    assert len(mails(session)) == before + 1
    later(2026, 8, 10)
    browser.sign_in(team)
    assert "owes figures" in browser.get("site.desk").text


@pytest.mark.both_databases
def test_only_a_newer_request_replaces_what_staff_asked_for_again(
    browser, session, asked_again, answer_on
):
    june = session.query(FigureRequest).filter_by(months=6).one()
    browser.fill("programmes.enter_figures", {"source_note": "A call"}, id=june.id)
    assert june.state is FigureRequestState.ACCEPTED
    assert asked_again.state is FigureRequestState.OPEN
    answer_on((2026, 9, 2), {"figure_employees": "3"})
    assert asked_again.state is FigureRequestState.WAIVED


@pytest.mark.both_databases
@pytest.mark.usefixtures("link", "quarterly_grants")
@pytest.mark.parametrize("answers_late", [True, False])
def test_a_company_that_was_not_reached_is_written_to_again_once_it_answers(
    browser, session, later, run_jobs, team, answers_late
):
    later(2026, 6, 2)
    run_jobs()
    old_link = newest_link(session)
    quarter = session.scalars(select(FigureRequest).filter_by(months=3)).one()
    later(2026, 8, 20)
    browser.sign_in(team)
    noted = {"fate": "unreachable", "source_note": "Called"}
    browser.fill("programmes.enter_figures", noted, id=quarter.id)
    browser.sign_out()
    later(2026, 8, 31)
    run_jobs()  # its end is noted as not reached, without a letter
    if answers_late:
        later(2026, 9, 3)
        browser.fill("figures.answer", {"figure_grants_raised": "5000"}, token=old_link)
    later(2027, 8, 31)
    run_jobs()
    assert (newest_link(session) != old_link) is answers_late
