"""Staff write a new agreement while somebody else acts on a place that is not signed for."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.core.errors import Refused
from portal.extensions import db
from portal.models import Cohort, Participation, Person
from portal.platform import audit
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from portal.programmes.service import cohorts, programmes, support
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def place(make):
    cohort = make.Cohort(held=1)
    return make.Participation(cohort=cohort, agreement=make.Agreement(cohort_id=cohort.id))


def acting(person):
    """Return a function that calls a service on a row as this person, in its own transaction."""
    person_id = person.id

    def act(service, kind, id, **arguments):
        with transaction():
            now = clock.now()
            actor = actor_of(db.session.get_one(Person, person_id), now=now)
            service(db.session.get_one(kind, id), actor=actor, now=now, **arguments)

    return act


def test_nobody_signs_a_version_that_came_while_they_signed(app, session, make, place):
    staff = acting(make.staff("programmes"))
    founder = acting(make.colleague(place.organisation, "administrator"))
    place_id, cohort_id, seen = place.id, place.cohort_id, place.agreement.number
    session.commit()

    def sign():
        founder(support.sign_agreement, Participation, place_id, name="Kari Nes", seen=seen)

    with (
        pytest.raises(Refused, match="was changed"),
        meanwhile(app, sign, after=(audit, "record")),
        app.app_context(),
    ):
        staff(programmes.write_agreement, Cohort, cohort_id, text_en="Less.", text_nb="")
    assert session.scalar(select(Participation.signed_at)) is None


def test_a_company_is_taken_out_while_an_agreement_is_written(app, session, make, place):
    staff = acting(make.staff("programmes"))
    place_id, cohort_id = place.id, place.cohort_id
    session.commit()

    def write():
        staff(programmes.write_agreement, Cohort, cohort_id, text_en="New.", text_nb="")

    with meanwhile(app, write, after=(cohorts, "lock")), app.app_context():
        staff(cohorts.take_out, Participation, place_id, reason="A slip.")
    session.expire_all()
    assert session.scalar(select(Cohort.held)) == 0
