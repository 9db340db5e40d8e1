"""Staff enter the figures of an earlier time after a company has told that it closed."""

from datetime import date

import pytest

from portal.models import CompanyFate, FigureMoment, FigureRequestState, ParticipationState
from tests.feature.programmes.records import mails

pytestmark = pytest.mark.both_databases

STILL_TRADING = {"fate": "trading", "figure_employees": "3", "source_note": "Annual accounts"}


@pytest.fixture
def asked_about(make, employees):
    def ask(place, day):
        given = {"moment": FigureMoment.DURING, "months": day.month, "figures": [employees]}
        return make.FigureRequest(participation=place, as_of=day, **given)

    return ask


@pytest.fixture
def other_place(make, company, founder, employees):
    cohort = make.Cohort(starts_on=date(2026, 1, 5), ends_on=date(2026, 12, 1))
    make.PlannedFigure(programme=cohort.programme, figure=employees)
    return make.Participation(
        cohort=cohort, organisation=company, state=ParticipationState.ACTIVE, responsible=founder,
        joined_on=date(2026, 1, 5),
    )  # fmt: skip


@pytest.fixture
def close(browser, later, team):
    def enter(request):
        later(2026, 6, 10)
        browser.sign_in(team)
        closed = {"fate": "closed", "source_note": "By telephone"}
        browser.fill("programmes.enter_figures", closed, id=request.id)
        later(2026, 6, 11)
        browser.sign_in(team)

    return enter


def test_another_programme_does_not_write_to_it(
    browser, session, later, run_jobs, place, other_place, asked_about, close
):
    march, june = asked_about(place, date(2026, 3, 2)), asked_about(place, date(2026, 6, 2))
    close(june)
    browser.fill("programmes.enter_figures", STILL_TRADING, id=march.id)
    before = mails(session)
    later(2026, 7, 6)
    run_jobs()
    assert mails(session) == before


@pytest.mark.parametrize(("day", "is_asked"), [(1, False), (3, True)])
def test_it_is_asked_again_only_if_it_traded_after_that(
    browser, place, other_place, asked_about, close, day, is_asked
):
    entered = asked_about(other_place, date(2026, 6, day))
    last = asked_about(other_place, date(2026, 6, 5))
    close(asked_about(place, date(2026, 6, 2)))
    assert last.fate is CompanyFate.CLOSED
    browser.fill("programmes.enter_figures", STILL_TRADING, id=entered.id)
    assert (last.state is FigureRequestState.OPEN) is is_asked


@pytest.mark.parametrize(("day", "stays_closed"), [(1, True), (3, False)])
def test_its_other_cohort_shows_the_closure_until_it_is_taken_back(
    browser, make, place, other_place, asked_about, close, day, stays_closed
):
    def closed():
        page = browser.get("programmes.cohort", id=other_place.cohort_id, need="closed")
        return page.main.text.count("Has closed or is bankrupt.")

    other_place.cohort.state = "running"
    make.Participation(cohort=other_place.cohort, state="active", joined_on=other_place.joined_on)
    close(asked_about(place, date(2026, 6, 2)))
    assert closed() == 1
    entered = asked_about(other_place, date(2026, 6, day))
    browser.fill("programmes.enter_figures", STILL_TRADING, id=entered.id)
    assert closed() == stays_closed


def test_a_cohort_that_it_joined_afterwards_shows_no_closure(
    browser, place, other_place, asked_about, close
):
    other_place.cohort.state, other_place.joined_on = "running", date(2026, 6, 5)
    close(asked_about(place, date(2026, 6, 2)))
    assert "Has closed" not in browser.get("programmes.cohort", id=other_place.cohort_id).tbody.text


def test_who_doubts_a_closure_reads_that_it_stays_and_how_to_undo_it(
    browser, session, place, asked_about, close
):
    june, stays = asked_about(place, date(2026, 6, 2)), "still counts as “Closed down”"
    close(june)
    assert stays in browser.get("programmes.ask_back", id=june.id).text
    browser.fill("programmes.ask_back", {"question": "Did you really close?"}, id=june.id)
    assert stays in browser.get("programmes.waive_figures", id=june.id).text
    browser.fill("programmes.waive_figures", {"reason": "No answer."}, id=june.id)
    session.refresh(june)
    assert june.fate is CompanyFate.CLOSED

    browser.fill("programmes.enter_figures", STILL_TRADING, id=june.id)
    session.refresh(june)
    assert june.fate is CompanyFate.TRADING
    assert "still counts as" not in browser.get("programmes.ask_back", id=june.id).text
