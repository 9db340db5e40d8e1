"""Somebody acts on a request after a job has listed it, and before the job comes to it."""

from datetime import UTC, date, datetime
from functools import partial

import pytest

from portal.models import CompanyFate, FigureRequest, ParticipationState
from portal.programmes.queries import owed_figures, register_lookups
from tests.feature.programmes.figures.request_steps import record
from tests.feature.programmes.records import mails
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


@pytest.mark.parametrize("overdue", [0, 7], ids=["reminder", "call"])
def test_nothing_follows_a_letter_that_was_just_sent_again(
    app, browser, session, team, later, place, founder, figure_request, run_jobs, overdue
):
    place.state, place.left_on = ParticipationState.LEFT_EARLY, date(2026, 8, 1)
    figure_request.due_on = date(2026, 3, 20 - overdue)
    later(2026, 3, 20)
    browser.sign_in(team)
    before = len(mails(session))
    again = partial(
        browser.press, "programmes.figure_request", "Send the letter again", id=figure_request.id
    )
    with meanwhile(app, again, after=(owed_figures, "requests_to_call")):
        run_jobs()
    assert [to for to, _subject in mails(session)[before:]] == [founder.email]


def test_a_register_does_not_overrule_what_a_company_has_just_told(
    app, browser, session, later, company, figure_request, link, run_jobs
):
    session.add(record(company, datetime(2026, 3, 20, tzinfo=UTC), bankrupt=True))
    later(2026, 4, 1)
    sold = partial(browser.fill, "figures.answer", {"fate": "sold"}, token=link)
    with meanwhile(app, sold, after=(register_lookups, "requests_to_look_up")):
        run_jobs()
    assert figure_request.fate is CompanyFate.SOLD


def test_who_closed_is_not_reminded_of_its_start_in_another_programme(
    browser, session, make, company, founder, team, employees, place, later, run_jobs
):
    days = {"starts_on": place.cohort.starts_on, "ends_on": place.cohort.ends_on}
    other = make.Cohort(state=place.cohort.state, **days)
    make.PlannedFigure(programme=other.programme, figure=employees)
    make.Participation(
        cohort=other, organisation=company, state=place.state, joined_on=place.joined_on
    )
    run_jobs()
    here = session.query(FigureRequest).filter_by(participation_id=place.id).one()
    browser.sign_in(team)
    browser.fill("programmes.enter_figures", {"fate": "closed", "source_note": "Phone"}, id=here.id)
    before = mails(session)
    for day in (17, 24):
        later(2026, 3, day)
        run_jobs()
    assert mails(session) == before
    assert session.query(FigureRequest).filter_by(state="open").count() == 1
