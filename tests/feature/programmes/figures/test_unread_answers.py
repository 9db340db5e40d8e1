"""Staff accept the figures that their page showed, not those that came while it was open."""

from datetime import timedelta

import pytest

from portal.models import ApplicationState, CohortState, FigureRequestState
from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.figures.conftest import FIRST
from tests.support.browser import data_to_submit


@pytest.fixture
def changed_after(at, browser, figure_request, link, team):
    """Open a page on 3 employees, and let the company say 4; return what its button sends."""

    def open_page(endpoint, **values):
        browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
        browser.sign_in(team)
        button = data_to_submit(browser.get(endpoint, **values).select_one("form[action$=accept]"))
        at(FIRST + timedelta(minutes=5))
        browser.fill("figures.answer", {"figure_employees": "4"}, token=link, correct="1")
        return button

    return open_page


def test_figures_that_were_changed_meanwhile_are_read_again(browser, figure_request, changed_after):
    of = {"id": figure_request.id}
    button = changed_after("programmes.figure_request", **of)
    page = browser.send("programmes.move_figures", button, move="accept", expect=409, **of)
    assert "changed its figures" in page.text
    assert figure_request.state is FigureRequestState.ANSWERED
    browser.press("programmes.figure_request", "Accept the figures", **of)
    assert figure_request.state is FigureRequestState.ACCEPTED


def test_accepting_all_leaves_what_came_meanwhile(browser, cohort, figure_request, changed_after):
    button = changed_after("programmes.cohort_figures", id=cohort.id)
    browser.send("programmes.accept_all_figures", button, id=cohort.id)
    assert figure_request.state is FigureRequestState.ANSWERED
    browser.press("programmes.cohort_figures", "Accept all that wait: 1", id=cohort.id)
    assert figure_request.state is FigureRequestState.ACCEPTED


@pytest.mark.parametrize("typed", ["", "soon", "0001-01-01T00:00+23:00", "9999-12-31"])
def test_a_moment_that_no_page_wrote_is_no_error(browser, cohort, team, changed_after, typed):
    changed_after("programmes.cohort_figures", id=cohort.id)
    browser.send("programmes.accept_all_figures", {"shown_at": typed}, id=cohort.id, expect=302)


def test_accepting_all_leaves_the_answers_of_other_cohorts(browser, make, team, cohort, place):
    elsewhere = make.Participation(cohort=make.Cohort(programme=cohort.programme, manager=team))
    ours, theirs = (
        make.FigureRequest(participation=each, state="answered", answered_at=FIRST)
        for each in (place, elsewhere)
    )
    browser.sign_in(team)
    browser.send("programmes.accept_all_figures", id=cohort.id)
    assert (ours.state, theirs.state) == (FigureRequestState.ACCEPTED, FigureRequestState.ANSWERED)


@pytest.mark.both_databases
def test_the_desk_leads_to_a_late_answer_about_an_earlier_time(
    browser, make, team, cohort, figure_request, link
):
    make.FigureRequest(
        participation=make.Participation(cohort=cohort), moment="during", months=3,
        as_of=figure_request.as_of + timedelta(days=90), state="accepted", answered_at=FIRST,
    )  # fmt: skip
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    browser.sign_in(team)
    [line] = browser.get("site.desk").select("a:-soup-contains('Read the figures of')")
    address = browser.address("programmes.figure_request", id=figure_request.id)
    assert browser.open("GET", line["href"]).select(f"a[href='{address}']")
    browser.press("programmes.figure_request", "Accept the figures", id=figure_request.id)
    assert "Waits for you" not in browser.open("GET", line["href"]).text


def test_the_answer_of_their_own_company_does_not_wait_for_staff(
    browser, make, team, cohort, place, link
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    make.Affiliation(person=team, organisation=place.organisation)
    browser.sign_in(team)
    assert "Accept all" not in browser.get("programmes.cohort_figures", id=cohort.id).text
    make.FigureRequest(
        participation=make.Participation(cohort=cohort), state="answered", answered_at=FIRST
    )
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert "Accept all that wait: 1" in page.text
    assert len(page.select("[aria-labelledby=unread] li")) == 1


@pytest.fixture
def of_applicant(make, cohort):
    """The answer of a company that was turned down for the cohort."""
    application = make.Application(
        call=make.Call(cohort=cohort, closed=True), sent=True,
        state=ApplicationState.UNSUCCESSFUL, figures_agreed_at=FIRST, ended_at=FIRST,
    )  # fmt: skip
    return make.FigureRequest(
        participation=None, application=application, organisation=application.organisation,
        moment="afterwards", months=12, state="answered", answered_at=FIRST,
    )  # fmt: skip


@pytest.mark.both_databases
def test_the_desk_leads_to_the_answer_of_an_applicant(browser, team, cohort, of_applicant):
    browser.sign_in(team)
    [line] = browser.get("site.desk").select("a:-soup-contains('Read the figures of')")
    [row] = browser.open("GET", line["href"]).select("[aria-labelledby=unread] li")
    assert row.a["href"] == browser.address("programmes.figure_request", id=of_applicant.id)
    assert "Turned down, to compare" in row.text
    browser.press("programmes.cohort_figures", "Accept all that wait: 1", id=cohort.id)
    assert of_applicant.state is FigureRequestState.ACCEPTED
    assert "Read the figures" not in browser.get("site.desk").text


@pytest.mark.both_databases
def test_participants_and_applicants_share_a_line(browser, make, team, place, of_applicant):
    make.FigureRequest(participation=place, state="answered", answered_at=FIRST)
    browser.sign_in(team)
    assert "Read 2 answers" in browser.get("site.desk").text


def test_the_team_reads_an_applicants_answer_once_the_manager_has_left_a_past_cohort(
    browser, make, team, cohort, of_applicant
):
    cohort.manager = make.Person()
    browser.sign_in(team)
    assert "Read the figures" not in browser.get("site.desk").text
    cohort.state = CohortState.COMPLETED
    assert "Read the figures" in browser.get("site.desk").text


@pytest.mark.both_databases
def test_the_team_reads_an_applicants_answer_while_a_merge_leaves_the_manager_waiting(
    app, browser, session, make, team, of_applicant
):
    duplicate, survivor = of_applicant.organisation, make.Organisation()
    make.colleague(survivor)
    make.Affiliation(person=team, organisation=duplicate)
    merge_organisations(app, session, make, survivor, duplicate)
    browser.sign_in(make.staff("programmes"))
    assert "Read the figures" in browser.get("site.desk").text
    browser.sign_in(team)
    assert "Read the figures" not in browser.get("site.desk").text


def test_accepted_figures_are_found_on_the_application(browser, team, of_applicant):
    of_applicant.state = FigureRequestState.ACCEPTED
    browser.sign_in(team)
    address = browser.address("programmes.figure_request", id=of_applicant.id)
    page = browser.get("programmes.assess", id=of_applicant.application_id)
    assert page.select(f"a[href='{address}']")


def test_staff_alone_find_accepted_figures_on_the_companys_page(
    browser, team, founder, place, figure_request, link
):
    browser.fill("figures.answer", {"figure_employees": "3", "figure_turnover": "0"}, token=link)
    figure_request.state = FigureRequestState.ACCEPTED
    address = browser.address("programmes.figure_request", id=figure_request.id)
    for reader, links in ((team, 1), (founder, 0)):
        browser.sign_in(reader)
        page = browser.get("programmes.participation", id=place.id)
        assert len(page.select(f"a[href='{address}']")) == links


@pytest.mark.both_databases
@pytest.mark.parametrize("agrees", [True, False])
def test_a_cleared_applicant_is_named_only_while_it_agrees(
    browser, team, cohort, of_applicant, agrees
):
    application, name = of_applicant.application, of_applicant.organisation.display_name
    application.cleared_at, application.figures_agreed_at = FIRST, FIRST if agrees else None
    browser.sign_in(team)
    assert (name in browser.get("site.desk").text) is agrees
    page = browser.get("programmes.cohort_figures", id=cohort.id).text
    assert (name in page, "Accept all" in page) == (agrees, agrees)


def test_the_page_says_when_more_wait_than_it_lists(browser, make, team, cohort, monkeypatch):
    for _company in range(3):
        place = make.Participation(cohort=cohort)
        make.FigureRequest(participation=place, state="answered", answered_at=FIRST)
    browser.sign_in(team)
    assert "are shown" not in browser.get("programmes.cohort_figures", id=cohort.id).text
    monkeypatch.setattr("portal.programmes.views.portfolio.LISTED", 2)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert "Accept all that wait: 3" in page.text
    assert "The first 2 are shown." in page.text


@pytest.mark.both_databases
@pytest.mark.parametrize(("cleared", "agreed"), [(FIRST, None), (FIRST, FIRST), (None, None)])
def test_neither_file_nor_request_names_a_forgotten_applicant(
    browser, team, cohort, of_applicant, cleared, agreed
):
    application, company = of_applicant.application, of_applicant.organisation
    application.cleared_at, application.figures_agreed_at = cleared, agreed
    company.number_kind, company.number = "norwegian", "923609016"
    named = bool(agreed or not cleared)
    browser.sign_in(team)
    browser.get("programmes.export_cohort_figures", id=cohort.id, kind="csv")
    file = browser.response.text
    assert (company.display_name in file, company.number in file) == (named, named)
    assert (application.reference in file) is not named
    browser.get("programmes.figure_request", id=of_applicant.id, expect=200 if named else 404)
    page = browser.get("programmes.assess", id=application.id)
    assert (str(of_applicant.id) in str(page)) is named


@pytest.mark.both_databases
def test_colleagues_read_the_answer_of_the_managers_own_applicant(
    browser, make, team, of_applicant
):
    browser.sign_in(make.staff("programmes"))
    assert "Read the figures" not in browser.get("site.desk").text
    make.Affiliation(person=team, organisation=of_applicant.organisation)
    assert "Read the figures" in browser.get("site.desk").text
    browser.sign_in(team)
    assert "Read the figures" not in browser.get("site.desk").text
