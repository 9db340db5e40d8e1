"""Somebody is erased while others act on their account or their organisation."""

from functools import partial

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.core.errors import Refused
from portal.extensions import db
from portal.members.accounts.service import staff_roles
from portal.members.organisations.service import affiliations
from portal.members.privacy import erasure, service
from portal.models import (
    Affiliation,
    AffiliationRole,
    Organisation,
    Person,
    PrivacyKind,
    PrivacyRequest,
    StaffRole,
)
from portal.platform.database import transaction
from tests.races.concurrency import load_actor
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def firm(make):
    return make.Organisation().id


@pytest.fixture
def administrators(session, make, firm):
    """Who is to be erased, and their colleague."""
    return [make.colleague(session.get(Organisation, firm)).id for _each in range(2)]


@pytest.fixture
def staff(make):
    return [make.staff("membership", "administrator").id for _each in range(2)]


@pytest.fixture
def erase_while(app, session, administrators, staff):
    """Return what erases somebody, and does something else once it has found no reason against."""

    def erase(other):
        session.commit()
        with app.app_context():
            with transaction():
                asks, now = load_actor(administrators[0]), clock.now()
                row = service.request_privacy(PrivacyKind.ERASE, "", actor=asks, now=now)
                service.check(row, "Called.", actor=load_actor(staff[0]), now=now)
            checked = (erasure, "reason_against_erasure")
            with meanwhile(app, transaction()(other), after=checked), transaction():
                row = db.session.scalar(select(PrivacyRequest))
                erasure.erase(row, "", actor=load_actor(staff[1]), now=now)

    return erase


def give_role(person, organisation, *, by):
    subjects = db.session.get_one(Person, person), db.session.get_one(Organisation, organisation)
    role = AffiliationRole.MEMBER
    affiliations.affiliate(*subjects, role=role, actor=load_actor(by), now=clock.now())


@pytest.mark.parametrize("is_theirs", [True, False])
def test_they_get_no_role_in_an_organisation(
    make, erase_while, firm, administrators, staff, is_theirs
):
    where = firm if is_theirs else make.Organisation().id
    with pytest.raises(Refused, match="closed"):
        erase_while(partial(give_role, administrators[0], where, by=staff[0]))


def test_they_get_no_role_in_the_staff(erase_while, administrators, staff):
    def give():
        person, actor = db.session.get_one(Person, administrators[0]), load_actor(staff[0])
        staff_roles.give_grant(person, StaffRole.EVENTS, actor=actor, now=clock.now())

    with pytest.raises(Refused, match="closed"):
        erase_while(give)


def test_the_other_administrator_cannot_leave(erase_while, administrators):
    def leave():
        row = db.session.scalar(select(Affiliation).filter_by(person_id=administrators[1]))
        affiliations.end_affiliation(row, actor=load_actor(administrators[1]), now=clock.now())

    with pytest.raises(Refused, match="administrator"):
        erase_while(leave)
