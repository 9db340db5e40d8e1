"""Somebody comes back after a run has listed what is due, and before it comes to them."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.members.memberships.service import application_review, enquiries
from portal.members.privacy import inactive_accounts
from portal.members.privacy.retention.batches import clear_batch
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import MembershipApplication, MembershipEnquiry, Person, PersonState, Reminder
from portal.platform.auth import sessions
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.factories.base import days
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


def clear(rule: str) -> None:
    with transaction():
        clear_batch(BY_KEY[rule], now=clock.now())


def clearing(app, rule: str):
    """Clear by a rule when a deed has changed its row and has not committed."""
    return meanwhile(app, lambda: clear(rule), after=(db.session, "flush"))


def test_who_signs_in_while_silent_accounts_are_cleared_keeps_theirs(app, session, make):
    back, silent = (make.Person(created_at=days(-1000)) for _each in range(2))
    for person in (back, silent):
        session.add(Reminder(subject_id=person.id, rule=inactive_accounts.RULE, sent_at=days(-61)))
    id = back.id
    session.commit()

    with app.app_context(), clearing(app, "dormant_unanswered"), transaction():
        person = db.session.get_one(Person, id)
        sessions.open_session(person, browser="test", address="127.0.0", now=clock.now())
        db.session.flush()
    assert (back.state, silent.state) == (PersonState.ACTIVE, PersonState.CLOSED)


def test_an_enquiry_that_is_taken_up_again_meanwhile_stays(app, session, make):
    staff = make.staff("membership").id
    closed = {"state": "closed", "handled_at": days(-400), "handled_by_id": staff}
    id, _other = (make.MembershipEnquiry(**closed).id for _each in range(2))
    session.commit()
    with app.app_context(), transaction():
        row, now = db.session.get_one(MembershipEnquiry, id), clock.now()
        actor = actor_of(db.session.get_one(Person, staff), now=now)
        enquiries.handle_enquiry(row, "take", actor=actor, now=now)
        with clearing(app, "enquiries"):
            db.session.flush()
            db.session.commit()
    assert session.scalars(select(MembershipEnquiry.id)).all() == [id]


def test_an_application_that_is_resumed_meanwhile_keeps_its_answers(app, session, make):
    staff = make.staff("membership").id
    declined = {"state": "declined", "decided_at": days(-400), "decided_by_id": staff}
    application = make.MembershipApplication(sent=True, reason="Too early.", **declined)
    id = application.id
    session.commit()
    with app.app_context(), transaction():
        row, now = db.session.get_one(MembershipApplication, id), clock.now()
        actor = actor_of(db.session.get_one(Person, staff), now=now)
        application_review.resume_application(row, actor=actor, now=now)
        with clearing(app, "applications"):
            db.session.flush()
            db.session.commit()
    assert (application.state, application.answers) == ("submitted", {"why": "We make robots."})
