"""An application that was sent, as far as somebody may decide about it."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, FormVersion


@pytest.fixture
def call(make):
    spring_call = make.Call(closed=True, title_en="Accelerator, spring", offer_days=14)
    make.questions(spring_call, "short", "number")
    make.Agreement(cohort_id=spring_call.cohort.id)
    make.Criterion(call_id=spring_call.id, text_en="Registered in the EEA", position=1)
    make.Criterion(call_id=spring_call.id, text_en="Younger than five years", position=2)
    return spring_call


@pytest.fixture
def submission(make, session, call, company, founder):
    application = make.Application(call=call, organisation=company, lead_id=founder.id, sent=True)
    form = session.scalar(select(FormVersion.id).where(FormVersion.call_id == call.id))
    make.ApplicationRevision(
        application_id=application.id,
        form_version_id=form,
        submitted_by_id=founder.id,
        answers={"short": "We make subtitles.", "number": "1200000"},
    )
    return application


@pytest.fixture
def in_review(session, submission):
    submission.state = ApplicationState.IN_REVIEW
    return submission
