"""Merging two organisations or two accounts, for tests of what they took part in before."""

from portal.extensions import db
from portal.members.merges import service
from portal.members.merges.preview import sentences
from portal.models import Organisation, Person
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.factories.base import days


def merge_organisations(app, session, make, survivor, duplicate, **more):
    """Let two of the office merge the duplicate into the survivor."""
    return merge_rows(app, session, make, Organisation, survivor, duplicate, **more)


def merge_people(app, session, make, survivor, duplicate):
    """Let two of the office merge one account into another."""
    return merge_rows(app, session, make, Person, survivor, duplicate)


def merge_rows(app, session, make, model, survivor, duplicate, **more):
    """Merge the two, and return what the preview said: the number of each clash, by its key."""
    staff_ids = [make.staff("membership").id for _each in range(2)]
    ids, now = (survivor.id, duplicate.id), days(0)
    session.commit()
    with app.app_context(), transaction():
        one, two = (actor_of(db.session.get_one(Person, id), now=now) for id in staff_ids)
        pair = [db.session.get_one(model, id) for id in ids]
        row = service.propose_merge(*pair, "Twice.", actor=one, now=now, **more)
        service.approve_merge(row, actor=two, now=now)
        clashes = row.counted["clashes"]
    with app.test_request_context():
        assert len(sentences(clashes)) == len(clashes)
    return {clash["what"]: clash.get("number") for clash in clashes}


def registered(name, number):
    """Return what makes an organisation a company with a number of its own."""
    names = {"display_name": name, "legal_name": f"{name} AS"}
    return {**names, "number_kind": "norwegian", "number": number}


BUYER, BOUGHT = registered("Buyer", "310000014"), registered("Bought", "310000022")


def buyer_and_bought(make):
    return make.Organisation(**BUYER), make.Organisation(**BOUGHT)
