"""Many companies for one hour of a mentor, and many promises of a mentor's last hours."""

from multiprocessing.synchronize import Barrier
from uuid import UUID

import pytest
from sqlalchemy import func, select
from sqlalchemy.orm.attributes import set_committed_value

from portal.core import clock
from portal.extensions import db
from portal.models import Mentoring, MentorSession, Participation, ParticipationState, SessionState
from portal.platform.database import begin, transaction
from portal.programmes.service import mentor_sessions, mentorings
from portal.programmes.service.mentorings import MentoringTerms
from tests.factories.base import days
from tests.races.concurrency import Race, load_actor, no_patch

pytestmark = pytest.mark.both_databases

COMPANIES = 5


def book(session_id: UUID, participation_id: UUID, person_id: UUID) -> None:
    """Book an hour, as the page does."""
    with transaction():
        session = db.session.get_one(MentorSession, session_id)
        given = {"topic": "Prices", "actor": load_actor(person_id), "now": clock.now()}
        mentor_sessions.book_session(session, participation_id, **given)


def agree(participation_id: UUID, mentor_id: UUID, person_id: UUID) -> None:
    """Give a company its mentor, as the page does."""
    with transaction():
        place = db.session.get_one(Participation, participation_id)
        terms = MentoringTerms(goal="A customer", hours=6)
        mentorings.begin_mentoring(
            place, mentor_id, terms, actor=load_actor(person_id), now=clock.now()
        )


def book_without_lock(everybody: Barrier) -> None:
    """Look in one transaction whether an hour is free, and act on it in another."""

    def look(session: MentorSession) -> None:
        free = session.state is SessionState.FREE
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        db.session.refresh(session)
        if free:
            set_committed_value(session, "state", SessionState.FREE)

    mentor_sessions.lock = look


def agree_without_lock(everybody: Barrier) -> None:
    """Count a mentor's hours in one transaction, and promise some in another."""
    count = mentorings.mentor_queries.commitments

    def look(mentor, **but):
        agreed = count(mentor, **but)
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return agreed

    mentorings.mentor_queries.commitments = look
    mentorings.lock = lambda _row: None


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def places(make):
    cohort = make.Cohort(ends_on=days(90).date())
    found = [make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
             for _number in range(COMPANIES)]  # fmt: skip
    return [(place, make.colleague(place.organisation, "administrator")) for place in found]


@pytest.fixture
def bookings(make, places):
    """Every company wants the same hour."""
    hour = make.MentorSession()
    return [(book, hour.id, place.id, person.id) for place, person in places]


@pytest.fixture
def promises(make, places):
    """The mentor has six hours left until the end, and each company is to get all of them."""
    mentor, staff = make.Mentor(hours_a_month=2), make.staff("programmes")
    return [(agree, place.id, mentor.id, staff.id) for place, _person in places]


def test_one_company_of_many_gets_the_hour(session, race, bookings):
    outcomes = race(bookings, no_patch)
    assert outcomes.count("done") == 1, outcomes
    assert all(each == "done" or "not free any more" in each for each in outcomes), outcomes
    assert session.scalar(select(MentorSession.state)) is SessionState.BOOKED


@pytest.mark.on_postgresql
def test_without_the_lock_no_company_is_told_that_the_hour_is_gone(race, bookings):
    outcomes = race(bookings, book_without_lock)
    assert not any("not free any more" in each for each in outcomes), outcomes
    # The row's version still stops the others, with an error in place of the sentence.
    assert outcomes.count("done") == 1, outcomes
    assert sum("StaleDataError" in each for each in outcomes) == COMPANIES - 1, outcomes


def test_a_mentors_last_hours_are_promised_once(session, race, promises):
    outcomes = race(promises, no_patch)
    assert outcomes.count("done") == 1, outcomes
    assert all(each == "done" or "hours free until" in each for each in outcomes), outcomes
    assert session.scalar(select(func.sum(Mentoring.hours))) == 6


@pytest.mark.on_postgresql
def test_without_the_lock_they_are_promised_to_everybody(session, race, promises):
    assert race(promises, agree_without_lock) == ["done"] * COMPANIES
    assert session.scalar(select(func.sum(Mentoring.hours))) == 6 * COMPANIES


def test_two_of_one_company_book_one_hour_of_two_at_the_same_time(make, session, race, places):
    place, first = places[0]
    second, starts_at = make.colleague(place.organisation, "member"), days(3)
    hours = [make.MentorSession(starts_at=starts_at) for _number in range(2)]
    outcomes = race([(book, hour.id, place.id, who.id)
                  for hour, who in zip(hours, (first, second), strict=True)], no_patch)  # fmt: skip
    assert outcomes.count("done") == 1, outcomes
    assert any("another time with a mentor" in each for each in outcomes), outcomes
