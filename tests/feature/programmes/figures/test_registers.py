"""What the open registers know stands in the figures of a company already."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    ApplicationState,
    CompanyFate,
    FigureRequest,
    FigureRequestState,
    FigureSource,
    FigureValue,
)
from portal.programmes.queries import figure_requests
from tests.feature.programmes.figures.request_steps import (
    accounts,
    figure_values,
    newest_link,
    record,
)
from tests.feature.programmes.records import mails

STATES = FigureRequestState


def test_what_registers_know_stands_there_and_is_only_confirmed(
    browser, session, make, company, link
):
    told_at = datetime(2026, 3, 1, tzinfo=UTC)
    session.add(record(company, told_at))
    session.add(accounts(company, told_at, turnover=1_200_000))
    page = browser.get("figures.answer", token=link)
    assert page.select_one("#figure_employees")["value"] == "12"
    assert "The register says 12 (Enhetsregisteret)" in page.text
    browser.fill("figures.answer", {"figure_turnover": "1300000"}, token=link)
    assert figure_values(session) == [
        ("employees", 1, 1200, "register"), ("turnover", 1, 130_000_000, "company"),
    ]  # fmt: skip


def test_staff_read_where_a_register_differs_and_never_take_it_for_an_earlier_figure(
    browser, session, team, company, figure_request, link
):
    told_at = datetime(2026, 3, 1, tzinfo=UTC)
    session.add_all([record(company, told_at), accounts(company, told_at, turnover=1_200_000)])
    browser.fill("figures.answer", {"figure_turnover": "1300000"}, token=link)
    browser.sign_in(team)
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert {cell.text for cell in page.select("td[data-label=Before]")} == {"–"}
    [differs] = page.select("td[data-label=Source] .quiet")
    assert "1,200,000 (Regnskapsregisteret 2025)" in differs.text


def test_the_accounts_of_the_year_stand_there_and_are_only_confirmed(
    browser, session, company, link
):
    session.add(accounts(company, datetime(2026, 3, 1, tzinfo=UTC), turnover=1_200_000))
    of_group = accounts(company, datetime(2026, 3, 1, tzinfo=UTC), turnover=9_000_000)
    of_group.of_group, of_group.last_on = True, date(2026, 1, 31)
    session.add(of_group)
    page = browser.get("figures.answer", token=link)
    assert page.select_one("#figure_turnover")["value"] == "1,200,000"
    assert "1,200,000 (Regnskapsregisteret 2025)" in page.text
    browser.fill("figures.answer", {}, token=link)
    assert figure_values(session) == [("turnover", 1, 120_000_000, "register")]
    assert session.scalar(select(FigureValue.source_note)) == "Regnskapsregisteret 2026-03-01: 2025"


@pytest.mark.parametrize(
    ("note", "words"),
    [
        ("Enhetsregisteret 2026-03-01", "Enhetsregisteret, looked up on 1 March 2026"),
        (
            "Regnskapsregisteret 2026-03-01: 2025",
            "annual accounts for 2025 in Regnskapsregisteret, looked up on 1 March 2026",
        ),
        (
            "Regnskapsregisteret 2026-03-01: 2025, EUR 100000",
            "looked up on 1 March 2026, converted from EUR 100,000",
        ),
        ("Some other register", "Some other register"),
        ("Enhetsregisteret 2026-13-01", "Enhetsregisteret 2026-13-01"),
    ],
)
def test_where_a_figure_was_looked_up_is_said_in_words(
    browser, session, team, figure_request, link, note, words
):
    figure = figure_request.figures[0]
    value = {"hundredths": 1200, "source": FigureSource.REGISTER, "source_note": note}
    session.add(FigureValue(request=figure_request, figure=figure, created_at=clock.now(), **value))
    assert words in " ".join(browser.get("figures.answer", token=link).text.split())
    browser.sign_in(team)
    for endpoint in ("programmes.figure_request", "programmes.enter_figures"):
        assert words in " ".join(browser.get(endpoint, id=figure_request.id).text.split())


def test_when_a_company_was_found_to_be_gone_is_said_in_words(
    browser, session, team, later, company, figure_request, link, run_jobs
):
    session.add(record(company, datetime(2026, 3, 20, tzinfo=UTC), bankrupt=True))
    later(2026, 4, 1)
    run_jobs()
    browser.sign_in(team, now=clock.now())
    page = browser.get("programmes.figure_request", id=figure_request.id)
    assert "Enhetsregisteret, looked up on 20 March 2026" in " ".join(page.text.split())


def test_what_registers_know_is_no_answer_of_a_company_that_was_sold(
    browser, session, company, link
):
    session.add(record(company, datetime(2026, 3, 1, tzinfo=UTC)))
    browser.fill("figures.answer", {"fate": "sold", "figure_turnover": "5000"}, token=link)
    assert figure_values(session) == [("turnover", 1, 500_000, "company")]


def test_the_same_as_before_is_what_the_company_told_and_not_what_a_register_says(
    browser, session, later, company, link, run_jobs
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    session.add(record(company, datetime(2026, 8, 30, tzinfo=UTC)))
    newer = newest_link(session)
    page = browser.get("figures.answer", token=newer)
    assert page.select_one("#figure_employees")["value"] == "12"
    page = browser.get("figures.answer", token=newer, same=1)
    assert page.select_one("#figure_employees")["value"] == "3"
    assert "The register says 12" in page.text


def test_the_same_as_before_is_its_own_figure_also_for_a_company_that_was_looked_up(
    browser, session, later, company, link, run_jobs
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    session.add(record(company, datetime(2026, 8, 30, tzinfo=UTC)))
    newer = newest_link(session)
    later(2026, 9, 29)
    run_jobs()
    assert figure_values(session)[-1][2] == 12_00
    page = browser.press("figures.answer", "Same as before", token=newer, expect=200)
    assert page.select_one("#figure_employees")["value"] == "3"
    browser.fill("figures.answer", token=newer)  # it confirms the register after all
    page = browser.get("figures.answer", token=newer, same=1, correct=1)
    assert page.select_one("#figure_employees")["value"] == "12"


@pytest.mark.both_databases
def test_the_same_as_before_is_its_own_figure_also_a_year_after_a_look_up(
    browser, session, later, company, link, run_jobs
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    session.add(record(company, datetime(2026, 8, 30, tzinfo=UTC)))
    for day in ((2026, 9, 29), (2027, 8, 31)):
        later(*day)
        run_jobs()
    assert figure_values(session)[-1][2] == 12_00
    page = browser.get("figures.answer", token=newest_link(session), same=1)
    assert page.select_one("#figure_employees")["value"] == "3"


def test_the_same_as_before_is_its_own_figure_also_after_staff_took_theirs_back(
    browser, session, team, later, link, run_jobs
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    end = session.scalars(select(FigureRequest).filter_by(moment="end")).one()
    browser.sign_in(team)
    wrong = {"figure_employees": "30", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", wrong, id=end.id)
    browser.press("programmes.figure_request", "Ask again", id=end.id)
    browser.sign_out()
    page = browser.get("figures.answer", token=newest_link(session), same=1)
    assert page.select_one("#figure_employees")["value"] == "3"


@pytest.mark.both_databases
@pytest.mark.parametrize("year_after", [False, True])
def test_the_same_as_before_is_its_own_figure_also_when_it_was_not_reached(
    browser, session, team, later, company, link, run_jobs, year_after
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    later(2026, 8, 31)
    run_jobs()
    end = session.scalars(select(FigureRequest).filter_by(moment="end")).one()
    browser.sign_in(team)
    silent = {"fate": "unreachable", "source_note": "Rang twice"}
    browser.fill("programmes.enter_figures", silent, id=end.id)
    session.add(record(company, datetime(2026, 8, 30, tzinfo=UTC)))
    later(2026, 9, 29)
    run_jobs()
    assert figure_values(session)[-1][2] == 12_00
    if year_after:
        later(2027, 8, 31)
        run_jobs()
        after = session.scalars(select(FigureRequest).filter_by(moment="afterwards")).one()
        browser.sign_in(team)
        browser.press("programmes.figure_request", "Ask again", id=after.id)
    browser.sign_out()
    page = browser.get("figures.answer", token=newest_link(session), same=1)
    assert page.select_one("#figure_employees")["value"] == "3"


@pytest.mark.both_databases
def test_a_silent_company_is_followed_in_registers_but_nobody_who_trades_alone(
    session, make, later, company, figure_request, run_jobs, cohort
):
    alone = make.Organisation(display_name="Kari Nes", legal_form="ENK")
    make.Participation(cohort=cohort, organisation=alone, joined_on=date(2026, 3, 1))
    for each in (company, alone):
        session.add(record(each, datetime(2026, 3, 20, tzinfo=UTC)))
    later(2026, 4, 1)
    run_jobs()
    run_jobs()
    assert figure_values(session) == [("employees", 1, 1200, "register")]
    assert figure_request.state is STATES.OPEN
    figure_request.fate, figure_request.state = CompanyFate.UNREACHABLE, STATES.ACCEPTED
    figure_request.answered_at = datetime(2026, 4, 1, tzinfo=UTC)
    letters = len(mails(session))
    later(2026, 8, 31)
    run_jobs()
    newer = session.scalars(
        select(FigureRequest)
        .where(FigureRequest.participation_id == figure_request.participation_id)
        .order_by(FigureRequest.as_of)
    ).all()
    assert [each.state for each in newer] == [STATES.ACCEPTED, STATES.WAIVED]
    assert [to for to, _subject in mails(session)[letters:] if "nordlys" in to] == []


@pytest.mark.parametrize("given_up", [False, True])
def test_who_answers_no_more_is_followed_in_registers_until_five_years_after_the_programme(
    session, later, company, figure_request, run_jobs, given_up
):
    if given_up:
        figure_request.fate, figure_request.state = CompanyFate.UNREACHABLE, STATES.ACCEPTED
        figure_request.answered_at = datetime(2026, 3, 2, tzinfo=UTC)
    known = record(company, None)
    session.add(known)
    for jobs, year in enumerate(range(2026, 2033), start=20):
        known.employees, known.asked_at = jobs, datetime(year, 8, 20, tzinfo=UTC)
        for day in ((8, 31), (9, 28)):  # three weeks to answer, and one more
            later(year, *day)
            run_jobs()
    query = select(FigureRequest.as_of, FigureValue.hundredths).join(FigureRequest.values)
    assert [(day.year, value) for day, value in session.execute(query.order_by("as_of"))] == [
        (2026, 2000), (2027, 2100), (2028, 2200), (2029, 2300), (2030, 2400), (2031, 2500),
    ]  # fmt: skip
    assert {source for *_value, source in figure_values(session)} == {"register"}


def test_who_trades_alone_and_cannot_be_reached_is_followed_no_further(
    session, later, company, figure_request, run_jobs
):
    company.legal_form = "ENK"
    figure_request.fate, figure_request.state = CompanyFate.UNREACHABLE, STATES.ACCEPTED
    figure_request.answered_at = clock.now()
    later(2026, 8, 31)
    run_jobs()
    assert session.scalars(select(FigureRequest)).all() == [figure_request]


def test_who_answers_late_reads_where_a_figure_comes_from_that_was_looked_up(
    browser, session, later, company, link, run_jobs
):
    session.add(record(company, datetime(2026, 3, 20, tzinfo=UTC)))
    later(2026, 4, 1)
    run_jobs()
    assert figure_values(session) == [("employees", 1, 1200, "register")]
    page = browser.get("figures.answer", token=link)
    assert "The register says 12 (Enhetsregisteret)" in page.text


def test_a_silent_company_is_followed_also_where_another_has_told_its_figures(
    browser, session, make, later, company, figure_request, link, run_jobs, cohort
):
    browser.fill("figures.answer", {"figure_employees": "3", "figure_turnover": "5000"}, token=link)
    silent = make.Organisation(display_name="Stille Film")
    make.Participation(cohort=cohort, organisation=silent, joined_on=date(2026, 3, 1))
    session.add(record(silent, datetime(2026, 3, 20, tzinfo=UTC)))
    for day in (3, 31):
        later(2026, 3, day)
        run_jobs()
    assert figure_values(session)[-1] == ("employees", 1, 1200, "register")


def test_companies_that_no_register_knows_keep_nobody_from_being_looked_up(
    session, make, later, figure_request, run_jobs, cohort, monkeypatch
):
    for _number in range(5):
        last = make.Participation(cohort=cohort, joined_on=date(2026, 3, 1)).organisation
        later(2026, 3, 3)
        run_jobs()
    session.add(record(last, datetime(2026, 3, 20, tzinfo=UTC)))
    monkeypatch.setattr(figure_requests, "AT_ONCE", 1)
    later(2026, 3, 31)
    run_jobs()
    assert figure_values(session) == [("employees", 1, 1200, "register")]


def test_that_a_company_is_bankrupt_stands_there_and_is_only_confirmed(
    browser, session, company, figure_request, link
):
    known = record(company, datetime(2026, 3, 1, tzinfo=UTC))
    known.bankrupt = True
    session.add(known)
    page = browser.get("figures.answer", token=link)
    assert "Enhetsregisteret says that the company is bankrupt." in page.text
    browser.fill("figures.answer", {}, token=link)
    assert figure_request.fate is CompanyFate.CLOSED


def test_a_silent_company_that_is_gone_counts_as_closed(
    session, make, later, company, place, figure_request, run_jobs, cohort
):
    alone = make.Organisation(display_name="Kari Nes", legal_form="ENK")
    make.Participation(cohort=cohort, organisation=alone, joined_on=date(2026, 3, 1))
    for each in (company, alone):
        known = record(each, datetime(2026, 3, 20, tzinfo=UTC))
        known.deleted_on = date(2026, 3, 15)
        session.add(known)
    make.FigureRequest(
        participation__organisation=company, as_of=date(2026, 3, 21), due_on=date(2026, 12, 1)
    )
    for day in ((2026, 3, 25), (2026, 4, 1), (2026, 8, 31)):
        later(*day)
        run_jobs()
    rows = session.scalars(select(FigureRequest).filter_by(participation=place)).all()
    assert [(row.state, row.fate) for row in rows] == [(STATES.WAIVED, CompanyFate.CLOSED)]
    theirs = session.scalars(select(FigureRequest).filter_by(organisation_id=alone.id)).all()
    assert {row.fate for row in theirs} == {None}


def test_that_few_work_there_is_a_hint_and_no_answer(browser, session, company, link):
    known = record(company, clock.now(), few_employees=True)
    known.employees = None
    session.add(known)
    page = browser.get("figures.answer", token=link)
    assert "Enhetsregisteret says 1 to 4 employees." in page.text
    assert not page.select_one("#figure_employees").get("value")


def test_nothing_is_filled_in_for_somebody_who_trades_alone(browser, session, company, link):
    company.legal_form = "ENK"
    session.add_all([record(company, clock.now()), accounts(company, clock.now(), turnover=900)])
    page = browser.get("figures.answer", token=link)
    for field in ("#figure_employees", "#figure_turnover"):
        assert not page.select_one(field).get("value")


@pytest.mark.parametrize(("news", "value"), [("deleted_on", date(2026, 5, 1)), ("bankrupt", True)])
def test_figures_of_a_day_stay_when_the_company_closes_later(
    session, later, company, figure_request, run_jobs, news, value
):
    known = record(company, datetime(2026, 3, 20, tzinfo=UTC))
    session.add(known)
    for day in ((2026, 3, 25), (2026, 4, 1)):
        later(*day)
        run_jobs()
    later(2026, 5, 2)
    setattr(known, news, value)
    known.asked_at = clock.now()
    run_jobs()
    assert (figure_request.fate, figure_values(session)) == (
        None,
        [("employees", 1, 1200, "register")],
    )
    for day in ((2026, 8, 31), (2026, 10, 1)):
        later(*day)
        run_jobs()
    fates = session.scalars(select(FigureRequest.fate).order_by(FigureRequest.as_of)).all()
    assert fates == [None, CompanyFate.CLOSED]


@pytest.mark.parametrize("takes_back", [False, True])
def test_an_applicant_who_was_not_reached_is_looked_up_only_while_it_agrees(
    browser, make, session, later, run_jobs, cohort, company, founder, team, takes_back
):
    application = make.Application(
        call=make.Call(programme=cohort.programme, cohort=cohort), organisation=company, sent=True,
        state=ApplicationState.UNSUCCESSFUL, lead_id=founder.id, figures_agreed_at=clock.now(),
    )  # fmt: skip
    later(2027, 3, 3)
    run_jobs()
    request = session.scalars(select(FigureRequest)).one()
    browser.sign_in(team, now=clock.now())
    learned = {"fate": "unreachable", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", learned, id=request.id)
    if takes_back:
        browser.sign_in(founder, now=clock.now())
        browser.send("programmes.take_back_figures", id=application.id)
    session.add(record(company, clock.now()))
    run_jobs()
    assert figure_values(session) == ([] if takes_back else [("employees", 1, 1200, "register")])


def test_a_request_that_was_taken_back_hides_no_closure(
    session, make, later, company, place, figure_request, run_jobs
):
    make.FigureRequest(
        participation=place, moment="during", months=1, as_of=date(2026, 3, 21), state="waived"
    )
    session.add(record(company, datetime(2026, 3, 20, tzinfo=UTC), deleted_on=date(2026, 3, 1)))
    later(2026, 4, 1)
    run_jobs()
    assert figure_request.fate is CompanyFate.CLOSED
