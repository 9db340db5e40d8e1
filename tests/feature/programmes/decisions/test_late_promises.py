"""A letter promises no day that has passed."""

import pytest
from sqlalchemy import select

from portal.models import Outcome, OutgoingMail
from tests.factories.base import days
from tests.feature.programmes.records import approved


@pytest.mark.parametrize(("day", "promise"), [(-2, "as soon as we have"), (0, "from us by")])
def test_who_goes_on_to_the_next_stage_reads_when_they_hear(
    browser, session, make, call, in_review, team, colleague, day, promise
):
    in_review.stage = make.CallStage(call=call, position=1, answer_on=days(-3).date())
    make.CallStage(call=call, position=2, answer_on=None)
    call.opens_at, call.closes_at, call.decision_on = days(-40), days(-20), days(day).date()
    approved(make, in_review, team, colleague, outcome=Outcome.ADVANCE)
    browser.sign_in(team)
    browser.press("programmes.assess", "Publish", id=in_review.id)
    assert promise in session.scalar(select(OutgoingMail.text))


@pytest.mark.parametrize(("day", "is_told"), [(-3, False), (5, True)])
def test_who_is_taken_in_hears_of_a_later_day_unless_it_has_passed(
    browser, session, make, team, company, founder, day, is_told
):
    call = make.Call()
    application = make.Application(call=call, organisation=company, sent=True)
    make.CallStage(call=call, position=1, answer_on=days(day).date())
    call.opens_at, call.closes_at, call.decision_on = days(-40), days(-20), days(-10).date()
    browser.sign_in(team)
    browser.send("programmes.take_in", id=application.id)
    subjects = session.scalars(select(OutgoingMail.subject))
    assert any("comes later" in subject for subject in subjects) is is_told
