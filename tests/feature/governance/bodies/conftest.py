"""Who looks after boards and groups, who joins them, and what tests read of them."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    Affiliation,
    BodyKind,
    BodySeat,
    OutgoingMail,
)
from tests.factories.members import today

GROUP = {"kind": BodyKind.WORKING_GROUP, "name_en": "Captions", "name_nb": "Teksting"}


@pytest.fixture
def member(make):
    """Somebody of a member in good standing."""
    firm = make.Organisation(display_name="Nordlys")
    make.MembershipPeriod(
        membership=make.Membership(organisation=firm), to_on=today() + timedelta(days=90)
    )
    return make.colleague(firm, "member", name="Kari Nes")


def seats(session, **of):
    return session.scalars(select(BodySeat).filter_by(**of).order_by(BodySeat.id)).all()


def place_of(session, person):
    return session.scalars(select(Affiliation).filter_by(person_id=person.id)).one()


def subjects(session):
    return set(session.scalars(select(OutgoingMail.subject)))
