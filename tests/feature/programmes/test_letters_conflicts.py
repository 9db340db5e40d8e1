"""Whom a conflict of interest keeps from an application reads nothing of it in letters."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import ConflictState, OutgoingMail
from tests.feature.programmes.records import mails


@pytest.fixture
def application(browser, make, team, colleague, company, founder):
    """An application to the call of somebody who may not read it."""
    call = make.Call(contact=team)
    row = make.Application(call=call, organisation=company, lead_id=founder.id, sent=True)
    make.ConflictOfInterest(
        application=row, person=team, state=ConflictState.UPHELD, judged_at=clock.now()
    )
    browser.sign_in(founder)
    return row


def test_a_message_does_not_go_to_them(browser, session, application):
    box = "#messages form[action$=messages]"
    browser.fill("programmes.application", {"text": "Our margin."}, form=box, id=application.id)
    assert mails(session) == []


def test_the_others_hear_why_it_was_withdrawn(browser, session, application, colleague, founder):
    browser.fill("programmes.withdraw", {"reason": "We were bought."}, id=application.id)
    assert {address for address, _subject in mails(session)} == {colleague.email, founder.email}


def test_the_others_are_not_told_that_the_call_has_no_contact(
    browser, session, application, colleague
):
    browser.fill("programmes.withdraw", {"reason": "We were bought."}, id=application.id)
    letter = session.scalars(select(OutgoingMail).filter_by(person_id=colleague.id)).one()
    assert "You get this because you work on programmes." in letter.text
