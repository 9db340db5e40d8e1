"""Reminders of what an assessment demands on a day."""

from datetime import datetime

from sqlalchemy import exists, select

from portal.excellence.assessments import mails, rules
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.queries import assessments as queries
from portal.extensions import db
from portal.models import PORTAL, Assessment, AssessmentState, Reminder
from portal.platform import audit, mail

FREEZE = "freeze"


def remind_to_freeze(*, now: datetime) -> None:
    """Write to the office once, when evidence can be frozen for a visit, or has to be anew."""
    before = exists().where(Reminder.subject_id == Assessment.id, Reminder.rule == FREEZE)
    due = select(Assessment).where(
        Assessment.state.in_((AssessmentState.PREPARING, AssessmentState.FROZEN)),
        Assessment.visit_starts_at < rules.freezable_before(now=now),
        Assessment.visit_ends_at > now,
        ~before,
    )
    for assessment in db.session.scalars(due.with_for_update()):
        if assessment.state is AssessmentState.FROZEN and not rules.is_old(assessment, now=now):
            continue
        db.session.add(Reminder(subject_id=assessment.id, rule=FREEZE, sent_at=now))
        audit.record(AssessmentAction.REMINDED, assessment, actor=PORTAL, now=now)
        mail.queue(
            *(mails.freeze_soon(assessment, each) for each in queries.membership_staff(now=now))
        )
