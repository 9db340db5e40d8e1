"""Conflicts of interest: declared before a review, and judged by staff."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationState,
    ConflictKind,
    ConflictOfInterest,
    ConflictSource,
    ConflictState,
    Review,
    Reviewer,
    ReviewerState,
    ReviewState,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.auth.who import actor_of
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ReviewAction
from portal.programmes.queries import assignment as assignment_queries, reviews as queries
from portal.programmes.queries.decisions import lock_pending_decision
from portal.programmes.queries.programmes import select_accounts
from portal.programmes.queries.stages import stage_result
from portal.programmes.rules.reviews import has_joined, why_not_opened
from portal.programmes.service import assignment, decisions, results, reviews
from portal.programmes.service.permissions import require_permission
from portal.programmes.workflow import CONFLICT

#: The `void_reason` of a review that a conflict voids.
TIED = "conflict"
OWN_COMPANY = N_("%(name)s belongs to the applicant. Nobody reviews their own company.")


@dataclass(frozen=True, kw_only=True)
class ConflictDetails:
    """What ties somebody to an applicant."""

    kind: ConflictKind
    note: str = ""


def declare_ties(
    review: Review, tie: ConflictDetails | None, *, actor: Actor, now: datetime
) -> None:
    """Say whether anything ties one to the applicant: before reading, or once one sees it.

    What the portal knows of counts, too. Whoever is tied reads on once staff have judged it.
    """
    require_permission(policy.writes_review(actor, review))
    if tie is None:
        if reason := why_not_opened(review):
            raise Refused(reason)
        note_own_company(review, actor=actor, now=now)
        detected = assignment_queries.tie_between(review.reviewer, review.application)
        assignment.save_ties([detected] if detected else [], now=now)
        review.independent_since = None if detected else now
        return
    review.independent_since = None
    source = ConflictSource.REVIEWER
    declare_conflict(review.application, actor.id, tie, source=source, actor=actor, now=now)


def note_own_company(review: Review, *, actor: Actor, now: datetime) -> None:
    """Let staff judge, also once more, where a reviewer has joined the applicant."""
    if has_joined(review, actor=actor):
        tie, source = ConflictDetails(kind=ConflictKind.EMPLOYMENT), ConflictSource.PORTAL
        declare_conflict(review.application, actor.id, tie, source=source, actor=actor, now=now)


def save_new_ties(person_id: UUID, *, now: datetime) -> None:
    """Let staff judge what ties somebody to the applications that they were given already."""
    reviews_held = queries.changeable_reviews(Reviewer.person_id == person_id)
    by_pair = {(each.application_id, each.reviewer_id): each for each in reviews_held}
    for stage in {each.reviewer.stage for each in reviews_held}:
        for tie in assignment_queries.detect_ties(stage):
            if tie.kind and (review := by_pair.get((tie.application_id, tie.reviewer_id))):
                assignment.save_ties([tie], now=now)
                review.independent_since = None


def reopen_cleared(organisation_ids: Collection[UUID], *, actor: Actor, now: datetime) -> None:
    """Let staff judge again where a reviewer names an applicant that they were cleared for."""
    for old in assignment_queries.cleared_conflicts(actor.id, organisation_ids):
        tie, source = ConflictDetails(kind=old.kind, note=old.note), ConflictSource.REVIEWER
        declare_conflict(old.application, actor.id, tie, source=source, actor=actor, now=now)
        for review in queries.reviews_of(actor.id, old.application_id):
            review.independent_since = None


def declare_conflict(
    application: Application,
    person_id: UUID,
    tie: ConflictDetails,
    *,
    source: ConflictSource,
    actor: Actor,
    now: datetime,
) -> ConflictOfInterest:
    """Store a possible conflict of interest, for staff to judge."""
    conflict = queries.conflict_between(person_id, application.id)
    if conflict is None:
        conflict = ConflictOfInterest(
            application=application, person_id=person_id, kind=tie.kind, source=source,
            note=tie.note, created_at=now,
        )  # fmt: skip
        db.session.add(conflict)
        audit_conflict(ReviewAction.CONFLICT_TOLD, conflict, actor=actor, now=now)
    elif conflict.state is ConflictState.CLEARED:
        with db.session.no_autoflush:  # constraints hold only after all changes
            CONFLICT.make("tell_again", conflict, actor=actor, now=now)
            conflict.judged_at = conflict.judged_by_id = None
        conflict.kind, conflict.source, conflict.note = tie.kind, source, tie.note
        audit_conflict(ReviewAction.CONFLICT_TOLD, conflict, actor=actor, now=now)
    return conflict


def uphold_conflict(conflict: ConflictOfInterest, *, actor: Actor, now: datetime) -> bool:
    """Keep somebody from an application: what they read of it does not count.

    Return whether a decision or an agreed score of theirs was taken back too.
    """
    lock(conflict.application)
    judge_conflict(conflict, "uphold", actor=actor, now=now)
    for review in queries.reviews_of(conflict.person_id, conflict.application_id):
        if review.state is not ReviewState.VOID:
            reviews.take_away(review, reason=TIED, actor=actor, now=now)
    had_part = revoke_contributions(conflict.application, conflict.person_id, actor=actor, now=now)
    audit_conflict(ReviewAction.CONFLICT_UPHELD, conflict, actor=actor, now=now)
    return had_part


def affects_pending_decision(conflict: ConflictOfInterest) -> bool:
    """Tell whether an unpublished decision may rest on a review by the person, or quote it."""
    own = queries.reviews_of(conflict.person_id, conflict.application_id)
    handed_in = any(each.submitted_at for each in own)
    return handed_in and lock_pending_decision(conflict.application) is not None


def revoke_contributions(
    application: Application, person_id: UUID, *, actor: Actor, now: datetime
) -> bool:
    """Take back what somebody of the team did about an application that is still assessed."""
    if application.state is not ApplicationState.IN_REVIEW:
        return False
    had_part, stage_id = False, application.stage_id
    accounts = set(db.session.scalars(select_accounts(person_id)))
    decision = lock_pending_decision(application)
    if decision and accounts & {decision.prepared_by_id, decision.approved_by_id}:
        decisions.revoke_decision(decision, actor=actor, now=now)
        had_part = True
    result = stage_result(application.id, stage_id) if stage_id else None
    if result and result.agreed_by_id in accounts:
        results.agree_on_score(application, None, "", actor=actor, now=now)
        had_part = True
    return had_part


def clear_conflict(conflict: ConflictOfInterest, *, actor: Actor, now: datetime) -> None:
    """Let somebody read an application: what they had handed in counts as before."""
    if actor_of(conflict.person, now=now).is_own(conflict.application.organisation_id):
        raise Refused(Sentence(OWN_COMPANY, {"name": conflict.person.name}))
    judge_conflict(conflict, "clear", actor=actor, now=now)
    for review in queries.reviews_of(conflict.person_id, conflict.application_id):
        review.independent_since = review.independent_since or now
        can_count = review.submitted_at or review.reviewer.state is ReviewerState.READY
        if review.state is ReviewState.VOID and review.void_reason == TIED and can_count:
            reviews.restore_review(review, actor=actor, now=now)
    audit_conflict(ReviewAction.CONFLICT_CLEARED, conflict, actor=actor, now=now)


def judge_conflict(conflict: ConflictOfInterest, move: str, *, actor: Actor, now: datetime) -> None:
    """Make the move of a conflict, and store who judged it and when."""
    with db.session.no_autoflush:  # constraints hold only after all changes
        CONFLICT.make(move, conflict, actor=actor, now=now)
        conflict.judged_at, conflict.judged_by_id = now, actor.id


def audit_conflict(
    action: ReviewAction, conflict: ConflictOfInterest, *, actor: Actor, now: datetime
) -> None:
    """Record an internal event in the application's timeline."""
    about = AuditContext(internal=True)
    audit.record(action, conflict.application, actor=actor, now=now, about=about)
