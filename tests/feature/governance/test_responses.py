"""An answer to a consultation is taken back, loses its name, or has two hands in it."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.governance.strategy.service.responses import recipients_of
from portal.models import ConsultationResponse, OutgoingMail
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.test_consultations import work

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


@pytest.mark.both_databases
def test_after_the_last_day_its_giver_withdraws_a_thought(browser, at, make, kari, response):
    at(days(60))
    [thought] = [each for each in response.answers if each.text]
    thought.outcome, thought.reason_en = "partly", "As to “More courses”: two."
    browser.sign_in(make.staff("membership"))
    browser.send("governance.withdraw_thought", {"thought": thought.id}, id=response.id, expect=404)
    browser.sign_in(kari)
    form = browser.get(PAGE, id=response.id).select_one("form[action$=withdraw-thought]")
    sent = {"thought": form.select_one("[name=thought]")["value"]}
    for _twice in range(2):
        browser.send("governance.withdraw_thought", sent, id=response.id)
    assert (thought.text, thought.reason_en, thought.outcome) == ("", "", None)
    browser.get("governance.consultation_thought", id=thought.id, expect=404)


def test_nobody_withdraws_the_thought_of_another_through_their_own_answer(
    browser, make, kari, response
):
    other = make.ConsultationAnswer(text="Fewer fairs.")
    browser.sign_in(kari)
    browser.send("governance.withdraw_thought", {"thought": other.id}, id=response.id, expect=404)
    assert other.text == "Fewer fairs."


def test_everybody_who_wrote_hears_what_became_of_it(app, browser, session, make, kari, response):
    colleague = make.colleague(response.organisation, "member")
    browser.sign_in(colleague)
    browser.fill(PAGE, id=response.id)
    id, both = response.id, {kari.id, colleague.id}
    session.commit()
    with app.app_context():
        row = db.session.get_one(ConsultationResponse, id)
        assert {person.id for person in recipients_of(row, now=clock.now())} == both


def test_an_answer_that_outlived_its_seat_is_not_taken_back(browser, make):
    person = make.Person()
    row = make.ConsultationResponse(organisation=None, person=person, sent_at=days(-1))
    browser.sign_in(person)
    assert "Take the answer back" not in browser.get(PAGE, id=row.id).text
    browser.send("governance.take_response_back", id=row.id, expect=409)


def test_who_sits_for_an_organisation_is_asked_beside_who_binds_it(app, session, make, fjord, kari):
    professor, _other = (make.colleague(fjord, "member") for _ in range(2))
    seat = make.BodySeat(person=professor, organisation=fjord)
    make.ConsultationQuestion(
        consultation=make.Consultation(bodies=[seat.body], asks_members=False)
    )
    session.commit()
    work(app)
    session.rollback()
    assert set(session.scalars(select(OutgoingMail.recipient))) == {kari.email, professor.email}


def test_a_strategy_says_that_its_resolution_was_replaced(browser, make):
    adopted = make.StrategyAim().strategy.resolution
    later = make.Resolution(body=adopted.body, supersedes_id=adopted.id)
    browser.sign_in(make.staff("membership"))
    assert f"later replaced by {later.number}." in browser.get("governance.strategy").text


def test_an_answer_that_was_taken_back_waits_for_no_outcome_and_gets_no_letter(
    app, at, browser, session, make, response
):
    browser.press(PAGE, "Take the answer back", id=response.id)
    at(days(60))
    browser.sign_in(make.staff("membership"))
    browser.send("governance.publish_consultation_answers", id=response.consultation_id)
    work(app)
    session.rollback()
    assert response.consultation.state == "answered"
    assert session.scalars(select(OutgoingMail.subject)).all() == []


def test_what_became_of_it_is_not_published_on_its_last_day(browser, make):
    consultation = make.Consultation(closes_on=today())
    browser.sign_in(make.staff("membership"))
    page = browser.send("governance.publish_consultation_answers", id=consultation.id, expect=409)
    assert "It is still open." in page.text
