"""What a registration asks of the database: little, and no more where many are registered."""

import pytest

from portal.core import clock
from portal.events.service.registrations import Attendee, Booking, register_delegates
from portal.extensions import db
from portal.models import Event, Person
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.support.statements import recorded_statements

MOST = 22


@pytest.fixture
def statements(app, session, ticket, company, coordinator):
    """What is sent while somebody registers themself for an event to which others go."""
    session.commit()
    wanted = Booking(
        organisation_id=company.id,
        client_token="own",
        people=(Attendee(name="Kari Nes", email=coordinator.email, ticket_id=ticket.id),),
    )
    event_id, now = ticket.event_id, clock.now()
    with app.app_context(), transaction():
        actor = actor_of(db.session.get_one(Person, coordinator.id), now=now)
        event = db.session.get_one(Event, event_id)
        with recorded_statements() as sent:
            register_delegates(event, wanted, actor=actor, now=now)
    session.commit()
    return sent


def test_a_registration_takes_few_statements(statements):
    assert len(statements) <= MOST, "\n".join(statements)


def test_places_are_looked_up_by_the_address_and_the_person_and_not_among_all_of_an_event(
    statements, session, dialect
):
    """Else each registration would take the longer, the more people were registered."""
    if dialect != "sqlite":
        pytest.skip("It reads the plans of SQLite")
    asked = [each for each in statements if "FROM delegate" in each and " IN (?)" in each]
    plans = [
        step.detail
        for each in asked
        for step in session.connection().exec_driver_sql(
            f"EXPLAIN QUERY PLAN {each}", each.parameters
        )
    ]
    searches = [plan.partition("(")[2] for plan in plans if "SEARCH delegate" in plan]
    assert sorted(searches) == ["event_id=? AND email=?)", "person_id=?)"], plans
