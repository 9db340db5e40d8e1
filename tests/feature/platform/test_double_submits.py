"""A form is a repeat only with the same key and content, and only if its deed was saved."""

from uuid import uuid4

import pytest

from portal.core import clock
from portal.extensions import db
from portal.models import Reminder
from portal.platform import jobs
from portal.platform.double_submits import REMEMBERED, is_repeat


@pytest.mark.both_databases
def test_only_the_same_key_with_the_same_content_is_a_repeat(app):
    key, now = uuid4(), clock.now()
    with app.app_context():
        assert not is_repeat(key, "words", now=now)
        db.session.rollback()  # as when the deed is refused
        assert [is_repeat(key, "words", now=now) for _click in range(2)] == [False, True]
        assert not is_repeat(key, "other words", now=now)
        assert not is_repeat(uuid4(), "words", now=now)
        assert not any(is_repeat(None, "words", now=now) for _click in range(2))


def test_old_forms_are_forgotten_and_other_reminders_are_not(app):
    old, new, now = uuid4(), uuid4(), clock.now()
    with app.app_context():
        is_repeat(old, now=now - REMEMBERED)
        is_repeat(new, now=now)
        reminder_id = uuid4()
        db.session.add(
            Reminder(id=reminder_id, subject_id=old, rule="due", sent_at=now - REMEMBERED)
        )
        db.session.commit()
        jobs.REGISTRY["site.forget_sent_forms"]()
        assert (is_repeat(old, now=now), is_repeat(new, now=now)) == (False, True)
        assert db.session.get(Reminder, reminder_id)
