"""Erase somebody without the steps that lead there."""

from portal.core import clock
from portal.extensions import db
from portal.members.privacy import erasure
from portal.models import PORTAL, Person
from portal.platform.database import transaction


def erase(app, session, *people):
    session.commit()
    for id in [person.id for person in people]:
        with app.test_request_context(), transaction():
            erasure.wipe(db.session.get_one(Person, id), actor=PORTAL, now=clock.now())
    session.rollback()
