"""Whom a conflict of interest keeps from an application hears nothing of its offer."""

import pytest

from portal.models import ConflictState
from portal.programmes import jobs
from portal.programmes.rules.applications import GRACE_PERIOD
from tests.feature.programmes.offers.records import BEFORE, ENDS
from tests.feature.programmes.records import mails


@pytest.fixture(autouse=True)
def conflict(make, application, team):
    make.ConflictOfInterest(
        application=application, person=team, state=ConflictState.UPHELD, judged_at=BEFORE
    )


def readers(session, *people):
    return [person for person in people if person.email in dict(mails(session))]


def test_the_others_hear_that_it_was_declined(
    browser, session, application, founder, team, colleague, at
):
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    browser.fill("programmes.decline_offer", id=application.id)
    assert readers(session, team, colleague) == [colleague]


def test_the_others_hear_that_it_lapsed(app, session, team, colleague, at):
    session.commit()
    at(ENDS + GRACE_PERIOD)
    with app.app_context():
        jobs.lapse_offers()
    session.commit()
    assert readers(session, team, colleague) == [colleague]
