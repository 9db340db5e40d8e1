"""The reviews that people have yet to write: for their desk, and to remind them."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import ColumnElement, and_, case, exists, func, or_, select

from portal.extensions import db
from portal.models import (
    Actor,
    AnySelect,
    Call,
    CallStage,
    ConflictOfInterest,
    ConflictState,
    Person,
    PersonState,
    Reminder,
    Review,
    Reviewer,
    ReviewerState,
    ReviewState,
)
from portal.programmes.queries.reviews import MOST, is_changeable, is_owed
from portal.programmes.rules.stages import PLANNED

#: How long before they are due reviewers are reminded, and by which name.
REMINDERS = (("reviews-day", timedelta(days=1)), ("reviews-week", timedelta(days=5)))


def is_readable() -> ColumnElement[bool]:
    """Say whether a review is owed, and the team is not judging a tie of its reviewer.

    In a blind stage ties are left aside: the count would tell the reviewer who has applied.
    """
    open_tie = exists().where(
        ConflictOfInterest.application_id == Review.application_id,
        ConflictOfInterest.person_id == Reviewer.person_id,
        ConflictOfInterest.state == ConflictState.OPEN,
    )
    return is_owed() & (CallStage.blind | ~open_tie.correlate_except(ConflictOfInterest))


def count_readable(reviewer: Reviewer) -> int:
    """Return how many reviews somebody owes and can write now."""
    reviews = select(func.count(Review.id)).join(Review.application).join(Review.stage)
    own = reviews.join(Review.reviewer).where(Reviewer.id == reviewer.id)
    return db.session.scalar(own.where(is_readable())) or 0


def reviewers_to_remind(*, now: datetime, within: timedelta) -> Sequence[UUID]:
    """Return those who owe reviews that are due soon and were not reminded of it, for jobs."""
    rule = case(*((CallStage.reviews_due_at <= now + before, name) for name, before in REMINDERS))
    sent = select(Reminder.id).where(Reminder.subject_id == Reviewer.id, Reminder.rule == rule)
    owed = select(Review.id).join(Review.application).where(Review.reviewer_id == Reviewer.id)
    statement = (
        select(Reviewer.id)
        .join(Reviewer.stage)
        .where(CallStage.reviews_due_at > now, CallStage.reviews_due_at <= now + within)
        .where(Reviewer.state == ReviewerState.READY)
        .where(Reviewer.person.has(Person.state == PersonState.ACTIVE))
        .where(owed.where(is_readable()).exists(), ~sent.exists())
    )
    return db.session.scalars(statement.order_by(Reviewer.id).limit(MOST)).all()


def select_owed_reviews(actor: Actor, *, now: datetime) -> AnySelect:
    """Select the stages in which somebody is asked to read, will, has to, or may change reviews."""
    unread = (
        select(func.count(Review.id))
        .join(Review.application)
        .where(Review.reviewer_id == Reviewer.id, is_readable())
        .correlate(Reviewer, CallStage)
        .scalar_subquery()
    )
    changeable = (
        select(Review.id)
        .join(Review.application)
        .where(Review.reviewer_id == Reviewer.id, Review.state == ReviewState.SUBMITTED)
        .where(Reviewer.state == ReviewerState.READY, is_changeable())
        .correlate(Reviewer)
        .exists()
    )
    stands_by = and_(
        Reviewer.state == ReviewerState.READY,
        or_(CallStage.reviews_due_at.is_(None), CallStage.reviews_due_at > now),
        ~select(Review.id).where(Review.reviewer_id == Reviewer.id).correlate(Reviewer).exists(),
    )
    return (
        select(
            Reviewer.id, Reviewer.created_at, CallStage.reviews_due_at, Call.title_en,
            Call.title_nb, unread.label("unread"), changeable.label("changeable"),
            stands_by.label("stands_by"),
        )
        .join(Reviewer.stage)
        .join(CallStage.call)
        .where(Reviewer.person_id == actor.id, Call.state.in_(PLANNED))
        .where(or_(Reviewer.state == ReviewerState.INVITED, unread > 0, changeable, stands_by))
        .order_by(Reviewer.id)
        .limit(20)
    )  # fmt: skip
