"""An application whose answers were cleared stays over when what ended it is undone."""

import pytest

from portal.core import clock
from portal.extensions import db
from portal.members.privacy.retention.programme_applications import clear_applications, select_ended
from portal.models import ApplicationState, CohortState, ParticipationState
from tests.factories.base import days

WHY = {"reason": "A mistake."}


@pytest.fixture
def cohort(make, team):
    programme = make.Programme(retention_months=1)
    return make.Cohort(programme=programme, state=CohortState.RUNNING, manager=team)


def waiting(make, cohort, company, rank):
    call = make.Call(cohort=cohort, opens_at=days(-30), closes_at=days(-5))
    waits = {"sent": True, "state": ApplicationState.WAITLISTED, "waiting_rank": rank}
    return make.Application(call=call, organisation=company, **waits)


def clear_what_is_due(app):
    with app.app_context():
        due = db.session.scalars(select_ended(now=clock.now())).all()
        clear_applications(due, now=clock.now())
        db.session.commit()


def test_a_cohort_comes_back_without_it(app, browser, make, at, team, colleague, cohort, company):
    application = waiting(make, cohort, company, 1)
    browser.sign_in(team)
    browser.fill("programmes.end_cohort", WHY, id=cohort.id, move="cancel")
    at(days(40))
    clear_what_is_due(app)
    browser.sign_in(colleague)
    browser.fill("programmes.reopen_cohort", WHY, id=cohort.id)
    assert cohort.state is CohortState.RUNNING
    assert application.state is ApplicationState.UNSUCCESSFUL


def test_a_company_waits_again_without_it(app, browser, make, at, team, cohort, company):
    first, second = (waiting(make, cohort, company, rank) for rank in (1, 2))
    browser.sign_in(team)
    browser.fill("programmes.admit", WHY | {"organisation": company.display_name}, id=cohort.id)
    place = first.participation
    at(days(40))
    clear_what_is_due(app)
    browser.sign_in(team)
    browser.fill("programmes.end_participation", WHY | {"waits_again": "y"}, id=place.id)
    assert place.state is ParticipationState.TERMINATED
    assert first.state is ApplicationState.WAITLISTED
    assert second.state is ApplicationState.PLACED_OTHERWISE


def test_its_decision_is_not_said_to_have_had_no_reason(app, browser, make, at, team, cohort):
    application = make.Application(
        call=make.Call(cohort=cohort, closed=True), sent=True,
        state=ApplicationState.UNSUCCESSFUL, ended_at=days(0),
    )  # fmt: skip
    published = {"state": "published", "approved_by": team, "published_at": days(0)}
    make.ApplicationDecision(
        application=application, feedback="Too early.", approved_at=days(0), **published
    )
    browser.sign_in(team)
    assert "Too early." in browser.get("programmes.assess", id=application.id).text
    at(days(40))
    clear_what_is_due(app)
    browser.sign_in(team)
    assert (
        "What the applicant reads" not in browser.get("programmes.assess", id=application.id).text
    )
