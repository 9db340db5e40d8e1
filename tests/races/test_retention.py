"""Somebody comes back after a run has listed what is due, and before it comes to them."""

import pytest

from portal.core import clock
from portal.extensions import db
from portal.members.privacy import inactive_accounts
from portal.members.privacy.retention.rule import clear_batch
from portal.members.privacy.retention.rules import BY_KEY
from portal.models import Person, PersonState, Reminder
from portal.platform.auth import sessions
from portal.platform.database import transaction
from tests.factories.base import days
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.on_postgresql


def test_who_signs_in_while_silent_accounts_are_cleared_keeps_theirs(app, session, make):
    back, silent = (make.Person(created_at=days(-1000)) for _each in range(2))
    for person in (back, silent):
        session.add(Reminder(subject_id=person.id, rule=inactive_accounts.RULE, sent_at=days(-61)))
    id = back.id
    session.commit()

    def clear() -> None:
        with transaction():
            clear_batch(BY_KEY["dormant_unanswered"], now=clock.now())

    with app.app_context(), meanwhile(app, clear, after=(db.session, "flush")), transaction():
        person = db.session.get_one(Person, id)
        sessions.open_session(person, browser="test", address="127.0.0", now=clock.now())
        db.session.flush()
    assert (back.state, silent.state) == (PersonState.ACTIVE, PersonState.CLOSED)
