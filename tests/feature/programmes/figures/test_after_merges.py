"""The figures of a company that another has become a part of."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.models import FigureRequest
from portal.programmes.queries.figure_curves import values_of_others
from portal.programmes.queries.figure_sheets import reported_values
from tests.feature.governance.merges import merge_organisations
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.figures.test_portfolio import cells, change_of

pytestmark = pytest.mark.both_databases
TIMES = (("start", date(2026, 3, 2)), ("end", date(2026, 8, 31)))


@pytest.fixture
def report_jobs(make, cohort, employees):
    """Put down the jobs of a new company at the start and at the end. None is no answer."""

    def put(*jobs):
        cohort.held += 1
        place = make.Participation(cohort=cohort, state="active", joined_on=date(2026, 3, 2))
        for (moment, day), number in zip(TIMES, jobs, strict=False):
            request = make.FigureRequest(
                participation=place, moment=moment, as_of=day, due_on=day, figures=[employees]
            )
            if number is not None:
                request.answered_at, request.state = datetime(2026, 9, 1, tzinfo=UTC), "answered"
                make.FigureValue(request=request, figure=employees, hundredths=number * 100)
        return place

    return put


@pytest.fixture
def merge(app, session, make):
    def done(kept, lost):
        merge_organisations(app, session, make, kept.organisation, lost.organisation)
        session.expire_all()

    return done


@pytest.mark.parametrize("last", [3, None])
def test_the_portfolio_does_not_go_from_the_start_of_one_to_the_end_of_the_other(
    browser, team, cohort, report_jobs, merge, later, last
):
    kept, lost = report_jobs(20, 25), report_jobs(2, last)
    later(2026, 9, 10)
    merge(kept, lost)
    assert change_of(browser, team, cohort) == "1 of 1 company: 20 → 25 jobs"
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert cells(page, "At the end") == ["Employees", "25", "25", "1 of 1"]


def test_what_the_one_that_went_told_counts_where_the_other_told_nothing(
    browser, team, cohort, report_jobs, merge, later
):
    kept, lost = report_jobs(), report_jobs(2, 3)
    later(2026, 9, 10)
    merge(kept, lost)
    assert change_of(browser, team, cohort) == "1 of 1 company: 2 → 3 jobs"


def test_its_answers_are_still_accepted_and_in_the_file(
    browser, team, cohort, report_jobs, merge, later
):
    kept, lost = report_jobs(20), report_jobs(2, 3)
    later(2026, 9, 10)
    merge(kept, lost)
    browser.sign_in(team)
    page = browser.get("programmes.cohort_figures", id=cohort.id)
    assert "Accept all that wait: 3" in page.text
    assert cells(page, "At the start") == ["Employees", "20", "20", "1 of 1"]
    browser.get("programmes.export_cohort_figures", id=cohort.id, kind="csv")
    assert len(browser.response.text.splitlines()) == 4


def test_the_form_does_not_offer_the_jobs_of_the_one_that_went(
    app, session, report_jobs, merge, later
):
    kept, lost = report_jobs(20, None), report_jobs(2, 3)
    later(2026, 9, 10)
    merge(kept, lost)
    owed = session.scalars(select(FigureRequest).filter_by(state="open")).one()
    with app.app_context():
        assert [row.hundredths for row in reported_values(owed)] == [20_00]


def test_the_two_are_one_of_the_others_in_a_range(
    app, session, report_jobs, merge, later, employees
):
    kept, lost, reader = report_jobs(20), report_jobs(2), report_jobs(7)
    later(2026, 9, 10)
    merge(kept, lost)
    own = session.scalars(select(FigureRequest).filter_by(participation=reader)).one()
    with app.app_context():
        others = values_of_others(reader, {employees.id: own}, own={reader.organisation_id})
    assert others == {employees.id: [20_00]}


@pytest.mark.parametrize(("told_on", "state"), [((2026, 5, 1), "open"), ((2026, 7, 1), "waived")])
def test_the_buyer_is_asked_still_when_the_one_that_went_said_that_it_was_sold(
    session, make, place, merge, later, run_jobs, told_on, state
):
    lost = make.Participation(state="active", joined_on=date(2026, 3, 2))
    make.FigureRequest(
        participation=lost, as_of=date(2026, 4, 1), state="accepted", fate="sold",
        answered_at=datetime(*told_on, tzinfo=UTC),
    )  # fmt: skip
    later(2026, 6, 1)
    merge(place, lost)
    later(2026, 8, 31)
    run_jobs()
    asked = session.scalars(select(FigureRequest).filter_by(participation=place)).one()
    assert asked.state == state


@pytest.fixture
def enter(browser, team):
    def by_telephone(fate, on):
        given = {"fate": fate, "source_note": "By telephone"}
        browser.sign_in(team)
        browser.fill("programmes.enter_figures", given, id=on.id)

    return by_telephone


@pytest.fixture
def correct(browser, enter):
    def enter_or_ask_again(figure_request, *, to):
        if to:
            enter(to, on=figure_request)
        else:
            browser.press("programmes.figure_request", "Ask again", id=figure_request.id)

    return enter_or_ask_again


@pytest.mark.parametrize("corrected_to", [None, "sold"])
def test_a_mistake_about_the_buyer_leaves_what_became_of_the_one_that_went(
    make, place, figure_request, merge, later, enter, correct, corrected_to
):
    lost = make.Participation(state="active", joined_on=date(2026, 3, 2))
    at_end = {"moment": "end", "as_of": date(2026, 4, 1)}
    told = make.FigureRequest(participation=lost, **at_end)
    copy = make.FigureRequest(participation__organisation=lost.organisation, **at_end)
    enter("closed", on=told)
    later(2026, 6, 1)
    merge(place, lost)
    later(2026, 6, 2)
    asked_since = make.FigureRequest(participation__organisation=place.organisation, **at_end)
    enter("closed", on=figure_request)
    correct(figure_request, to=corrected_to)
    assert (copy.state, copy.fate) == ("waived", "closed")
    assert asked_since.fate == corrected_to


@pytest.mark.parametrize("corrected_to", [None, "sold"])
def test_a_mistake_about_the_one_that_went_leaves_what_became_of_the_buyer(
    make, place, figure_request, merge, later, enter, correct, corrected_to
):
    lost = make.Participation(state="active", joined_on=date(2026, 3, 2))
    at_end = {"moment": "end", "as_of": date(2026, 4, 1)}
    told = make.FigureRequest(participation=lost, **at_end)
    copy = make.FigureRequest(participation__organisation=place.organisation, **at_end)
    enter("unreachable", on=told)
    enter("closed", on=figure_request)
    later(2026, 6, 1)
    merge(place, lost)
    later(2026, 6, 2)
    asked_since = make.FigureRequest(participation=lost, moment="during", as_of=date(2026, 5, 1))
    enter("closed", on=told)
    assert asked_since.fate == "closed"
    correct(told, to=corrected_to)
    assert (copy.state, copy.fate) == ("waived", "closed")
    assert asked_since.fate == corrected_to


def test_what_the_merged_company_says_by_a_link_is_undone_in_all_its_programmes(
    browser, session, make, team, place, figure_request, merge, later
):
    kept = make.Participation(state="active", joined_on=date(2026, 3, 2))
    make.colleague(kept.organisation, "administrator")
    other = make.FigureRequest(participation=kept, moment="end", as_of=date(2026, 4, 1))
    figure_request.asks_fate = True
    later(2026, 3, 10)
    merge(kept, place)
    later(2026, 3, 11)
    browser.sign_in(team)
    browser.press("programmes.figure_request", "Send the letter again", id=figure_request.id)
    link = newest_link(session)
    browser.fill("figures.answer", {"fate": "closed"}, token=link)
    assert (other.state, other.fate) == ("waived", "closed")
    corrected = {"fate": "trading", "figure_employees": "3", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", corrected, id=figure_request.id)
    assert (other.state, other.fate) == ("open", None)
