"""A seat begins to count while its body resolves in writing."""

import pytest
from sqlalchemy import select

from portal.governance.meetings import jobs
from portal.models import OutgoingMail, WrittenProcedure
from portal.platform.jobs import drain
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import proposal


@pytest.mark.both_databases
def test_who_joins_the_company_that_they_sit_for_is_asked_once(
    app, browser, session, make, board, people
):
    def asked_after_a_job():
        session.commit()
        with app.app_context():
            jobs.close_written_procedures()
        letters = select(OutgoingMail.recipient).where(OutgoingMail.subject.startswith("Answer by"))
        return sorted(session.scalars(letters))

    seat = make.BodySeat(body=board, organisation=make.voting_member())
    browser.sign_in(people[0])
    browser.fill("governance.propose_in_writing", proposal(), slug="styret")
    before = asked_after_a_job()
    assert seat.person.email not in before
    make.Affiliation(person=seat.person, organisation=seat.organisation)
    for _run in range(2):
        assert asked_after_a_job() == sorted([*before, seat.person.email])


def test_who_gets_a_seat_is_not_asked_what_was_taken_back(app, office, make, board, mails):
    make.WrittenProcedure(body=board, title="A hall")
    make.WrittenProcedure(body=board, title="A car", state="cancelled")
    office.fill("governance.appoint", {"email": make.Person().email}, slug="styret")
    with app.app_context():
        drain()
    asked = [each.subject for each in mails() if each.subject.startswith("Answer by")]
    assert ["A hall" in subject for subject in asked] == [True]


def test_the_same_words_are_a_new_proposal_two_hours_later(at, browser, session, people):
    given = proposal()
    for _time in range(2):
        browser.sign_in(people[0])
        browser.fill("governance.propose_in_writing", given, slug="styret")
        at(days(2 / 24))
    assert session.query(WrittenProcedure).count() == 2
