"""A cluster enters, in July, cohorts that began before it had the portal."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.models import Agreement, FigureMoment, FigureRequest, Participation
from portal.programmes import jobs
from tests.feature.programmes.figures.request_steps import newest_link
from tests.feature.programmes.report_data import made

NOW = datetime(2026, 7, 20, 9, tzinfo=UTC)
HALF_DONE = date(2026, 1, 12), date(2026, 12, 15)
OVER = date(2025, 9, 1), date(2026, 3, 31)
TEXT = {"text_en": "As signed on paper.", "text_nb": "Som signert."}
ON_PAPER = "sign on paper already?"


@pytest.fixture(autouse=True)
def _july(at):
    at(NOW)


@pytest.fixture
def move_in(browser, session, make, team, company, founder):
    def enter(starts_on, ends_on):
        cohort = make.Cohort(manager=team, starts_on=starts_on, ends_on=ends_on, created_at=NOW)
        browser.sign_in(team)
        answers = {"organisation": company.display_name, "reason": "From our old list."}
        browser.fill("programmes.admit", answers | {"joined_on": str(starts_on)}, id=cohort.id)
        browser.send("programmes.move_cohort", id=cohort.id, move="start")
        return session.scalar(select(Participation))

    return enter


def test_nobody_has_to_sign_for_a_cohort_that_was_over(browser, move_in):
    place = move_in(*OVER)
    assert "Write the agreement" not in browser.get("programmes.participation", id=place.id).text
    browser.fill("programmes.write_agreement", TEXT, id=place.cohort_id)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    assert (place.state, place.agreement) == ("active", None)


def test_an_agreement_that_is_written_is_not_asked_for_when_the_cohort_goes_on(browser, move_in):
    place = move_in(*OVER)
    browser.fill("programmes.write_agreement", TEXT, id=place.cohort_id)
    browser.fill("programmes.edit_cohort", {"ends_on": "2026-12-15"}, id=place.cohort_id)
    assert "Write the agreement" not in browser.get("programmes.participation", id=place.id).text


def test_who_signed_on_paper_is_spared_by_what_the_warning_says(browser, make, company, move_in):
    make.AidScheme(key="small")
    place = move_in(*HALF_DONE)
    assert ON_PAPER in browser.get("programmes.write_agreement", id=place.cohort_id).text
    worth = {"purpose": "The place", "currency": "EUR", "amount": "3000"}
    browser.fill("aid.enter_earlier", worth, slug=company.slug, place=place.id)
    assert ON_PAPER not in browser.get("programmes.write_agreement", id=place.cohort_id).text
    browser.fill("programmes.write_agreement", TEXT, id=place.cohort_id)
    browser.send("programmes.move_participation", id=place.id, move="begin")


def test_an_agreement_that_is_saved_as_it_was_is_no_new_version(browser, session, move_in):
    place = move_in(*HALF_DONE)
    for text in (TEXT, {}, {"text_nb": "Annerledes."}):
        browser.fill("programmes.write_agreement", text, id=place.cohort_id)
    versions = session.scalars(select(Agreement.text_nb).order_by(Agreement.number)).all()
    assert versions == ["Som signert.", "Annerledes."]


@pytest.mark.both_databases
@pytest.mark.parametrize(("from_on", "lacks"), [("2026-07-19", True), ("2026-07-20", False)])
def test_the_funder_is_told_of_days_before_the_portal(
    app, browser, session, move_in, from_on, lacks
):
    place = move_in(*HALF_DONE)
    browser.send("programmes.move_participation", id=place.id, move="begin")
    report = made(
        app, browser, session, place.cohort.programme, from_on=from_on, to_on="2026-12-31"
    )
    page = browser.get("programmes.funder_report", id=report.id)
    assert ("entered in the portal after it had begun" in page.text) is lacks


def test_a_company_of_a_past_cohort_is_asked_about_its_start_and_its_end(
    app, browser, session, make, move_in
):
    place = move_in(*OVER)
    make.PlannedFigure(programme=place.cohort.programme, figure=make.Figure(key="employees"))
    for move in ("begin", "graduate"):
        browser.send("programmes.move_participation", id=place.id, move=move)
    session.commit()
    with app.app_context():
        for _hour in range(3):
            jobs.ask_for_figures()
    asked = select(FigureRequest.moment, FigureRequest.as_of).order_by(FigureRequest.as_of)
    assert session.execute(asked).all() == [
        (FigureMoment.START, OVER[0]), (FigureMoment.END, OVER[1]),
    ]  # fmt: skip


@pytest.mark.both_databases
def test_the_year_after_does_not_replace_an_end_that_is_asked_with_it(
    app, browser, session, make, move_in, at
):
    place = move_in(date(2025, 1, 13), date(2025, 6, 20))
    make.PlannedFigure(programme=place.cohort.programme, figure=make.Figure(key="employees"))
    for move in ("begin", "graduate"):
        browser.send("programmes.move_participation", id=place.id, move=move)
    browser.sign_out()
    links = []
    for hour in (10, 11, 12):
        session.commit()
        at(NOW.replace(hour=hour))
        with app.app_context():
            jobs.ask_for_figures()
        links.append(newest_link(session))
    _start, end, year_after = links
    browser.fill("figures.answer", {"figure_employees": "9"}, token=year_after)
    browser.fill("figures.answer", {"figure_employees": "7"}, token=end)
    answered = select(FigureRequest.moment).where(FigureRequest.answered_at.is_not(None))
    assert set(session.scalars(answered)) == {FigureMoment.END, FigureMoment.AFTERWARDS}


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("moves", "to_on", "lacks"),
    [(["begin"], "2026-03-31", True), (["begin"], "2026-03-30", False),
     (["begin", "graduate"], "2026-03-31", False)],
)  # fmt: skip
def test_the_funder_is_told_of_a_cohort_that_is_over_and_not_completed(
    app, browser, session, move_in, moves, to_on, lacks
):
    place = move_in(*OVER)
    for move in moves:
        browser.send("programmes.move_participation", id=place.id, move=move)
    report = made(app, browser, session, place.cohort.programme, from_on="2026-01-01", to_on=to_on)
    page = browser.get("programmes.funder_report", id=report.id)
    assert ("is over and not completed yet" in page.text) is lacks
