"""An answer to a consultation is taken back, loses its name, or has two hands in it."""

import pytest

from portal.core import clock
from portal.extensions import db
from portal.governance.strategy.service.responses import recipients_of
from portal.models import ConsultationResponse
from tests.factories.base import days

PAGE = "governance.consultation_response"


@pytest.fixture
def fjord(make):
    return make.voting_member(display_name="Fjord")


@pytest.fixture
def kari(make, fjord):
    return make.colleague(fjord)


@pytest.fixture
def response(browser, make, fjord, kari):
    """An answer by name, which Kari has sent."""
    question = make.ConsultationQuestion()
    row = make.ConsultationResponse(consultation=question.consultation, organisation=fjord)
    browser.sign_in(kari)
    browser.fill(PAGE, {f"answer_{question.id.hex}": "More courses.", "named": "y"}, id=row.id)
    return row


def test_an_answer_is_taken_back_while_it_is_open(browser, response):
    browser.press(PAGE, "Take the answer back", id=response.id)
    assert response.sent_at is None
    assert "More courses." in browser.get(PAGE, id=response.id).text


def test_after_the_last_day_the_name_goes_but_the_answer_stays(browser, at, kari, response):
    at(days(60))
    browser.sign_in(kari)
    browser.send("governance.take_response_back", id=response.id, expect=409)
    browser.press(PAGE, "Show it without the name", id=response.id)
    assert response.sent_at
    assert not response.named


def test_everybody_who_wrote_hears_what_became_of_it(app, browser, session, make, kari, response):
    colleague = make.colleague(response.organisation, "member")
    browser.sign_in(colleague)
    browser.fill(PAGE, id=response.id)
    id, both = response.id, {kari.id, colleague.id}
    session.commit()
    with app.app_context():
        row = db.session.get_one(ConsultationResponse, id)
        assert {person.id for person in recipients_of(row, now=clock.now())} == both
