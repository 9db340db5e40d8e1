"""A company is taken into a running cohort months after its first day."""

from datetime import date

from sqlalchemy import select

from portal.models import FigureMoment, FigureRequest, FigureRhythm, PlannedFigure


def test_it_is_asked_about_its_start_also_just_after_a_quarter(
    browser, session, later, run_jobs, team, cohort, company, founder
):
    for planned in session.scalars(select(PlannedFigure)):
        planned.rhythm = FigureRhythm.QUARTER
    later(2026, 7, 1)
    browser.sign_in(team)
    answers = {"organisation": company.display_name, "reason": "Since March."}
    browser.fill("programmes.admit", answers | {"joined_on": "2026-03-02"}, id=cohort.id)
    for _hour in range(3):
        run_jobs()
    asked = select(FigureRequest.moment, FigureRequest.as_of).order_by(FigureRequest.as_of)
    assert session.execute(asked).all() == [
        (FigureMoment.START, date(2026, 3, 2)), (FigureMoment.DURING, date(2026, 6, 2)),
    ]  # fmt: skip
