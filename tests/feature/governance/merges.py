"""Merging two organisations, for tests of what they took part in before."""

from portal.extensions import db
from portal.members.merges import service
from portal.models import Organisation, Person
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.factories.base import days


def merge_organisations(app, session, make, survivor, duplicate):
    """Let two of the office merge the duplicate into the survivor."""
    staff_ids = [make.staff("membership").id for _each in range(2)]
    ids, now = (survivor.id, duplicate.id), days(0)
    session.commit()
    with app.app_context(), transaction():
        one, two = (actor_of(db.session.get_one(Person, id), now=now) for id in staff_ids)
        pair = [db.session.get_one(Organisation, id) for id in ids]
        service.approve(service.propose(*pair, "Twice.", actor=one, now=now), actor=two, now=now)
