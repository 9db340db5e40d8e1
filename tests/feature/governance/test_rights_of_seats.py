"""A seat gives its rights while it has a source, and not a moment longer."""

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.models import AffiliationRole, Body, Cluster, GovernanceAudience, Person
from portal.platform.auth.who import actor_of
from tests.factories.base import days


@pytest.fixture(autouse=True)
def inside(app):
    with app.app_context():
        yield


def actor_at(person, *, now):
    return actor_of(db.session.get_one(Person, person.id), now=now)


def sees(person, body, *, now):
    query = Body.visible_to(actor_at(person, now=now)).where(Body.id == body.id)
    return db.session.scalar(query) is not None


@pytest.mark.both_databases
def test_a_seat_for_an_organisation_ends_with_the_affiliation(session, make, app):
    closed = make.Body(audience=GovernanceAudience.BODY)
    belongs = make.Affiliation(role=AffiliationRole.MEMBER, ends_at=days(3))
    make.BodySeat(body=closed, person=belongs.person, organisation=belongs.organisation)
    session.commit()
    assert sees(belongs.person, closed, now=days(0))
    assert not sees(belongs.person, closed, now=days(4))


@pytest.mark.both_databases
def test_a_seat_in_person_ends_with_its_term(session, make, app):
    closed = make.Body(audience=GovernanceAudience.BODY)
    seat = make.BodySeat(body=closed, ends_at=days(1))
    session.commit()
    assert sees(seat.person, closed, now=days(0))
    assert not sees(seat.person, closed, now=seat.ends_at)


def test_a_seat_in_the_board_asks_for_a_second_factor(session, make, app):
    session.scalars(select(Cluster)).one().factors_from = days(-1)
    seat = make.BodySeat()
    session.commit()
    assert actor_at(seat.person, now=days(0)).factor_by


@pytest.mark.parametrize(("kind", "reads"), [("board", False), ("working_group", True)])
def test_an_overdue_second_factor_closes_a_board_but_no_group(session, make, kind, reads):
    session.scalars(select(Cluster)).one().factors_from = days(-1)
    closed = make.Body(kind=kind, audience=GovernanceAudience.BODY)
    seat = make.BodySeat(body=closed, ends_at=days(400))
    session.commit()
    assert sees(seat.person, closed, now=days(0))
    assert sees(seat.person, closed, now=days(100)) is reads
