"""What the portal does by itself when a day has come. Done twice, it does no harm."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, select

from portal.extensions import db
from portal.members.memberships.audit_actions import MembershipApplicationAction
from portal.members.memberships.mails import applications
from portal.members.memberships.service import application_review
from portal.members.memberships.service.application_steps import (
    applicant_recipients,
    audit_context,
    lock_application,
)
from portal.members.memberships.workflow import JOINING
from portal.models import PORTAL, QUEUED_JOINING, JoiningState, MembershipApplication
from portal.platform import audit, mail
from portal.platform.cluster import today

#: So long before the time for an answer is over the applicants are reminded.
REMIND = timedelta(days=14)
#: So many are looked after in one run; the next run takes those that are left.
MOST = 500


def due_applications(*conditions: ColumnElement[bool]) -> Sequence[UUID]:
    """Return the applications of which something is true, in order."""
    ids = select(MembershipApplication.id).where(*conditions).order_by(MembershipApplication.id)
    return db.session.scalars(ids.limit(MOST)).all()


def to_remind(*, now: datetime) -> Sequence[UUID]:
    """Return those whose question will be too late to answer soon."""
    return due_applications(
        MembershipApplication.answer_by <= now + REMIND,
        MembershipApplication.answer_by > now,
        MembershipApplication.reminded_at.is_(None),
    )


def to_lapse(*, now: datetime) -> Sequence[UUID]:
    """Return those whose question is too late to answer."""
    return due_applications(MembershipApplication.answer_by <= now)


def to_resume(*, now: datetime) -> Sequence[UUID]:
    """Return those whose day to be taken up again has come."""
    return due_applications(
        MembershipApplication.state.in_(QUEUED_JOINING),
        MembershipApplication.state == JoiningState.DEFERRED,
        MembershipApplication.deferred_until <= today(now=now),
    )


def lock_due(id: UUID) -> MembershipApplication:
    """Lock one of them, and read it afresh: people may have been faster."""
    row = db.session.get_one(MembershipApplication, id)
    lock_application(row)
    return row


def remind_applicants(id: UUID, *, now: datetime) -> None:
    """Remind the applicants of a question, once."""
    row = lock_due(id)
    is_near = row.answer_by is not None and now < row.answer_by <= now + REMIND
    if not is_near or row.reminded_at is not None:
        return
    row.reminded_at = now
    mail.queue(*applications.question_reminder(row, applicant_recipients(row)))
    audit.record(
        MembershipApplicationAction.REMINDED, row, actor=PORTAL, now=now, about=audit_context(row)
    )


def lapse_application(id: UUID, *, now: datetime) -> None:
    """Take an application as withdrawn whose question nobody answered by the end of its day."""
    row = lock_due(id)
    if row.answer_by is None or today(now=now) <= today(now=row.answer_by):
        return
    step = JOINING.make("lapse", row, actor=PORTAL, now=now)
    row.answer_by, row.decided_at = None, now
    mail.queue(*applications.application_lapsed(row, applicant_recipients(row)))
    audit.record(
        MembershipApplicationAction.LAPSED,
        row,
        actor=PORTAL,
        now=now,
        about=audit_context(row, step=step),
    )


def resume_deferred(id: UUID, *, now: datetime) -> None:
    """Take up again what was put off to this day."""
    row = lock_due(id)
    if row.deferred_until is not None and row.deferred_until <= today(now=now):
        application_review.resume_application(row, actor=PORTAL, now=now)
