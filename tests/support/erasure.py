"""Erase somebody without the steps that lead there, and look for what is left."""

from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.members.privacy import erasure
from portal.models import PORTAL, Base, Person
from portal.platform.database import transaction


def erase(app, session, *people):
    session.commit()
    for id in [person.id for person in people]:
        with app.test_request_context(), transaction():
            erasure.wipe_identity(db.session.get_one(Person, id), actor=PORTAL, now=clock.now())
    session.rollback()


def tables_holding(session, text):
    return {
        table.name
        for table in Base.metadata.tables.values()
        if any(text in str(tuple(row)) for row in session.execute(select(table)))
    }
