"""A talk that was booked does not outlast the decision of its stage."""

import pytest
from sqlalchemy import select

from portal.models import InterviewTime, OutgoingMail
from tests.factories.base import days
from tests.feature.programmes.records import approved

DAY = days(30).date()
TIMES = {"starts_at": f"{DAY}T10:00", "minutes": "30", "number": "1", "zone": "Europe/Oslo"}


@pytest.mark.parametrize("outcome", ["advance", "waitlist", "offer", "unsuccessful"])
def test_the_letter_of_a_decision_calls_the_talk_off(
    browser, make, session, team, colleague, read, outcome
):
    read.stage.kind = "interview"
    make.CallStage(call=read.stage.call, position=2)
    make.Agreement(cohort_id=read.stage.call.cohort_id)
    application = read("Alfa", 50.0)[0].application
    browser.sign_in(team)
    browser.fill("programmes.interview_times", TIMES, id=read.stage.id)
    time = session.scalars(select(InterviewTime)).one()
    time.application_id = application.id
    founder = make.colleague(application.organisation, "administrator")
    approved(make, application, team, colleague, outcome=outcome)
    browser.fill("programmes.publish_decisions", id=application.call_id)
    text = session.scalars(select(OutgoingMail.text).filter_by(recipient=founder.email)).one()
    assert f"Our talk on {DAY:%A} {DAY.day} {DAY:%B %Y}" in " ".join(text.split())
    assert time.application_id is None
