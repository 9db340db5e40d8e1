"""The job for a seat that was given ahead runs on its first day, whatever became of the seat."""

import pytest
from sqlalchemy import select

from portal.models import BodySeat
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.governance.bodies.test_next_terms import day


@pytest.mark.both_databases
def test_a_seat_that_was_taken_back_does_not_take_the_answer_of_its_holder(
    app, at, browser, make, session, meeting
):
    liv = make.Person(name="Liv Aas")
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", {"email": liv.email, "starts_on": day(5)}, slug="styret")
    mistaken = session.scalars(select(BodySeat).filter_by(person_id=liv.id)).one()
    browser.send("governance.end_seat", id=mistaken.id)
    browser.fill("governance.appoint", {"email": liv.email}, slug="styret")
    browser.sign_in(liv)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    at(days(6))
    session.commit()
    with app.app_context():
        jobs.drain()
    browser.sign_in(liv)
    page = browser.get("governance.meeting", id=meeting.id)
    assert "Your answer: Cannot come" in " ".join(page.main.text.split())
