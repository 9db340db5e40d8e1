"""Sharing the applications of a stage out among its reviewers."""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    CallStage,
    ConflictKind,
    ConflictOfInterest,
    ConflictSource,
    Reminder,
    Review,
    Reviewer,
    ReviewState,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.reminders import was_reminded
from portal.platform.versions import short_hash
from portal.programmes.audit_actions import ReviewAction
from portal.programmes.mails import reviews as letters
from portal.programmes.queries import assignment as queries, reviews as review_queries
from portal.programmes.queries.assignment import DetectedTie
from portal.programmes.queries.owed_reviews import REMINDERS, count_readable
from portal.programmes.rules import assignment as rules
from portal.programmes.rules.applications import reminder_of
from portal.programmes.service import reviews
from portal.programmes.service.applications import CONFIRM_FIRST

NOTHING_TO_GIVE = Sentence(N_("There is nothing to share out: every application has its reviews."))
OTHERWISE = Sentence(
    N_("Reviewers or applications changed since you opened this page. Look at the plan again.")
)
REVIEWED = N_(
    "%(name)s has reviewed this application already, with an account that was merged since."
)
NO_MORE = Sentence(N_("There is no application left that lacks a review by you. Thank you."))


def save_ties(ties: Sequence[DetectedTie], *, now: datetime) -> None:
    """Store the detected ties as conflicts of interest, for staff to judge."""
    for tie in ties:
        if tie.kind is None:
            continue
        declared = tie.kind is ConflictKind.OTHER  # what the portal finds itself has another kind
        row = ConflictOfInterest(
            application_id=tie.application_id, person_id=tie.person_id, kind=tie.kind,
            source=ConflictSource.REVIEWER if declared else ConflictSource.PORTAL, created_at=now,
        )  # fmt: skip
        db.session.add(row)
    db.session.flush()


def pause_reviews(ties: Sequence[DetectedTie]) -> None:
    """Let whoever had begun to read wait until staff have judged a tie that was found since."""
    if pairs := {(tie.application_id, tie.reviewer_id) for tie in ties if tie.kind}:
        of_tied = Review.reviewer_id.in_({reviewer_id for _application, reviewer_id in pairs})
        for review in review_queries.changeable_reviews(of_tied):
            if (review.application_id, review.reviewer_id) in pairs:
                review.independent_since = None


def assign_unless_tied(
    application: Application, reviewer: Reviewer, *, actor: Actor, now: datetime
) -> Review | None:
    """Give an application to a reviewer, unless they have ties to it: staff judge those first."""
    lock(reviewer, shared=True)  # they do not leave meanwhile
    if queries.has_reviewed_before_merge(reviewer, application):
        raise Refused(Sentence(REVIEWED, {"name": reviewer.person.name}))
    if tie := queries.tie_between(reviewer, application):
        save_ties([tie], now=now)
        return None
    earlier = review_queries.review_by(reviewer, application)
    is_new = earlier is None or earlier.state is ReviewState.VOID
    review = reviews.assign_review(application, reviewer, actor=actor, now=now)
    if is_new and review.submitted_at is None:
        mail.queue(letters.to_read(reviewer, 1))
    return review


def fingerprint(proposal: rules.AssignmentProposal) -> str:
    """Return a short hash of the proposed assignments."""
    return short_hash(proposal.pairs)


def share_out(stage: CallStage, *, seen: str, actor: Actor, now: datetime) -> int:
    """Create the reviews of the proposed assignment, and return how many."""
    lock(stage)
    pool = queries.pool(stage)
    proposal = rules.propose_assignment(pool.readers, pool.needs)
    if not proposal.pairs:
        raise Refused(NOTHING_TO_GIVE)
    if seen != fingerprint(proposal):
        raise Mistake("seen", OTHERWISE)
    save_ties(pool.ties, now=now)
    pause_reviews(pool.ties)
    save_reviews(stage, proposal, pool, actor=actor, now=now)
    counts = Counter(reviewer_id for _application, reviewer_id in proposal.pairs)
    for reviewer in review_queries.reviewers(stage):
        if number := counts[reviewer.id]:
            mail.queue(letters.to_read(reviewer, number))
    about = AuditContext(internal=True)
    audit.record(ReviewAction.SHARED_OUT, stage.call, actor=actor, now=now, about=about)
    return len(proposal.pairs)


def save_reviews(
    stage: CallStage,
    proposal: rules.AssignmentProposal,
    pool: queries.Pool,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Store a review for each proposed pair; one that its reviewer had left goes on."""
    sent = queries.newest_revision_ids({application for application, _reviewer in proposal.pairs})
    for application_id, reviewer_id in proposal.pairs:
        if left_id := pool.left.get((application_id, reviewer_id)):
            reviews.share_again(db.session.get_one(Review, left_id), actor=actor, now=now)
            continue
        row = Review(
            application_id=application_id, stage_id=stage.id, reviewer_id=reviewer_id,
            revision_id=sent[application_id], assigned_by_id=actor.id, created_at=now,
        )  # fmt: skip
        db.session.add(row)


def find_one_more(reviewer: Reviewer) -> UUID | None:
    """Return the application that a reviewer who asks for one more would get: none they had."""
    pool = queries.pool(reviewer.stage)
    asking = next((each for each in pool.readers if each.id == reviewer.id), None)
    new = [each for each in pool.needs if (each.id, reviewer.id) not in pool.left]
    return rules.next_for(asking, new) if asking else None


def take_one_more(
    reviewer: Reviewer, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Review:
    """Give a reviewer who asks for it one application more, where it is needed most."""
    if not actor.verified:
        raise Refused(CONFIRM_FIRST)
    stage = reviewer.stage
    lock(stage)
    if key and (existing := db.session.get(Review, key)):
        return existing
    application_id = find_one_more(reviewer)
    if application_id is None:
        raise Refused(NO_MORE)
    sent = queries.newest_revision_ids([application_id])
    row = Review(
        id=key or uuid7(), application_id=application_id, stage_id=stage.id, reviewer=reviewer,
        revision_id=sent[application_id], assigned_by_id=actor.id, created_at=now,
    )  # fmt: skip
    db.session.add(row)
    db.session.flush()
    reviews.audit_review(ReviewAction.ASSIGNED, row, actor=actor, now=now)
    return row


def remind_reviewer(reviewer: Reviewer, *, now: datetime) -> bool:
    """Remind a reviewer of what is due soon, once for each of the days that we remind on."""
    lock(reviewer)
    due = reviewer.stage.reviews_due_at
    name = reminder_of(due, REMINDERS, now=now) if due else None
    unread = count_readable(reviewer)
    if name is None or not unread or was_reminded(reviewer.id, name):
        return False
    db.session.add(Reminder(subject_id=reviewer.id, rule=name, sent_at=now))
    mail.queue(letters.reminder(reviewer, unread))
    return True
