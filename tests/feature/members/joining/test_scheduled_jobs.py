"""What happens by itself when a day has come."""

from datetime import datetime, timedelta

from sqlalchemy import func, select

from portal.core import clock
from portal.members.memberships import jobs
from portal.members.memberships.jobs import look_after_applications
from portal.members.memberships.service import application_reminders
from portal.models import AuditEvent, JoiningState, MembershipApplication, OutgoingMail
from tests.factories.members import today


def sweep(app, session, times=2):
    """Let the worker do it twice: the second time changes nothing."""
    session.commit()
    counts = []
    for _time in range(times):
        with app.app_context():
            look_after_applications()
        session.rollback()
        counts.append(
            (
                session.scalar(select(func.count(AuditEvent.seq))),
                session.scalar(select(func.count(OutgoingMail.id))),
            )
        )
    assert len(set(counts)) == 1
    return session.scalars(select(MembershipApplication)).one()


def test_a_question_nobody_answers_is_reminded_of_once(app, session, open_question, letters):
    open_question.answer_by = clock.now() + timedelta(days=13)
    row = sweep(app, session)
    assert row.state is JoiningState.ASKED
    assert [m.subject for m in letters("kari@nordlys.example")] == [
        f"We still wait for your answer ({open_question.reference})"
    ]


def test_after_its_last_day_the_application_is_taken_as_withdrawn(
    app, session, open_question, letters, time_machine
):
    open_question.answer_by = datetime.fromisoformat("2027-03-10T09:00:00+01:00")
    time_machine.move_to("2027-03-10T23:59:00+01:00", tick=False)
    assert sweep(app, session).state is JoiningState.ASKED
    time_machine.move_to("2027-03-11T00:00:00+01:00", tick=False)
    row = sweep(app, session)
    assert (row.state, row.answer_by, row.decided_by_id) == (JoiningState.WITHDRAWN, None, None)
    assert [m.subject for m in letters("kari@nordlys.example")] == [
        f"Your application is withdrawn ({open_question.reference})"
    ]


def test_with_time_left_nothing_happens(app, session, open_question, letters):
    row = sweep(app, session)
    assert (row.state, letters("kari@nordlys.example")) == (JoiningState.ASKED, [])


def test_a_question_that_was_asked_anew_after_the_list_was_read_keeps_its_reminder(
    app, session, open_question, letters, monkeypatch
):
    id = open_question.id
    monkeypatch.setattr(
        jobs, "ROUNDS", [(lambda now: [id], application_reminders.remind_applicants)]
    )
    assert (sweep(app, session).reminded_at, letters("kari@nordlys.example")) == (None, [])


def test_what_was_put_off_comes_back_on_its_day(app, session, submission):
    submission.state, submission.deferred_until = JoiningState.DEFERRED, today() + timedelta(days=1)
    assert sweep(app, session).state is JoiningState.DEFERRED
    submission.deferred_until = today()
    row = sweep(app, session)
    assert (row.state, row.deferred_until) == (JoiningState.SUBMITTED, None)
    assert row.promised_at > clock.now() + timedelta(days=13)
