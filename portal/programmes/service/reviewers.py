"""Reviewers of a stage: invitations, answers and reminders."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import reduce
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence, list_names
from portal.extensions import db
from portal.models import (
    Actor,
    CallStage,
    PersonState,
    Reminder,
    Reviewer,
    ReviewerState,
    ReviewerTie,
    Tag,
)
from portal.platform import audit, invitees, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.invitees import InvitedPerson, find_or_make
from portal.platform.locks import lock
from portal.platform.organisations import organisations_meant
from portal.platform.reminders import was_reminded
from portal.programmes import policy
from portal.programmes.audit_actions import ReviewAction
from portal.programmes.mails import reviews as letters
from portal.programmes.queries import reviews as queries
from portal.programmes.queries.assignment import select_competitors
from portal.programmes.queries.owed_reviews import count_readable
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.rules import stages as stage_rules
from portal.programmes.service import conflicts, reviews
from portal.programmes.service.applications import CONFIRM_FIRST
from portal.programmes.workflow import REVIEWER

ALREADY = Sentence(N_("This person was asked already."))
COMPETES = Sentence(N_("Their own company applies to this call. Ask somebody else."))
CALL_OVER = Sentence(N_("This call is over, so there is nothing more to read. Thank you."))
NOT_NEEDED = Sentence(N_("The programme team does not need you to read this time. Thank you."))
IN_A_ROW = "%(one)s %(other)s"


@dataclass(frozen=True, kw_only=True)
class ReviewerCapacity:
    """How many applications somebody reads, of which trades, and to whom they have ties."""

    capacity: int
    trades: Sequence[UUID] = ()
    ties: Sequence[str] = ()


def invite_reviewer(
    stage: CallStage, invited: InvitedPerson, *, actor: Actor, now: datetime
) -> Reviewer:
    """Ask somebody to read in a stage, by mail."""
    if reason := stage_rules.not_planned(stage.call):
        raise Refused(reason)
    person = find_or_make(invited, now=now)
    reviewer = queries.reviewer_of(stage, person)
    if reviewer is None:
        reviewer = Reviewer(stage=stage, person=person, created_at=now)
        db.session.add(reviewer)
    elif reviewer.state in {ReviewerState.INVITED, ReviewerState.READY}:
        raise Mistake("email", ALREADY)
    else:
        REVIEWER.make("invite_again", reviewer, actor=actor, now=now)
    reviewer.invited_by_id = actor.id
    db.session.flush()
    if reviewer.id in set(db.session.scalars(select_competitors(stage))):
        raise Mistake("email", COMPETES)
    mail.queue(letters.invitation(reviewer, link_for(reviewer, now=now)))
    audit_reviewer(ReviewAction.INVITED, reviewer, actor=actor, now=now)
    return reviewer


def invite_together(
    stage: CallStage, invited: Iterable[InvitedPerson], *, field: str, actor: Actor, now: datetime
) -> Sequence[str]:
    """Ask several people to read in a stage; return the addresses of those who were asked before.

    If one cannot be asked, nobody is: a mistake at the `field` names all of them.
    """
    lock(stage)
    before, refused = [], defaultdict(list)
    for each in invited:
        try:
            invite_reviewer(stage, each, actor=actor, now=now)
        except Mistake as mistake:
            if mistake.reason is ALREADY:
                before.append(each.email)
            else:
                refused[mistake.reason.text].append(each.email)
    if refused:
        raise Mistake(field, describe_refusals(refused))
    return before


def describe_refusals(refused: Mapping[str, Sequence[str]]) -> Sentence:
    """Return one sentence that lists each refusal with the addresses that it concerns."""
    sentences = [
        Sentence(N_("%(names)s: %(reason)s"), {"names": list_names(who), "reason": Sentence(why)})
        for why, who in refused.items()
    ]
    return reduce(lambda one, other: Sentence(IN_A_ROW, {"one": one, "other": other}), sentences)


def link_for(reviewer: Reviewer, *, now: datetime) -> str:
    """Return the link to the invitation; a newcomer chooses a password first."""
    page = f"/programmes/reviews/invitations/{reviewer.id}"
    return invitees.link_for(reviewer.person, page, now=now)


def why_no_answer(reviewer: Reviewer, *, actor: Actor) -> Sentence | None:
    """Say why somebody who was asked to read cannot say how many, if so."""
    if stage_rules.not_planned(reviewer.stage.call):
        return CALL_OVER
    if not actor.verified:  # anybody can open an account with the address that staff asked
        return CONFIRM_FIRST
    return None if REVIEWER.offers("accept", reviewer, actor=actor) else NOT_NEEDED


def accept_invitation(
    reviewer: Reviewer, commitment: ReviewerCapacity, *, actor: Actor, now: datetime
) -> None:
    """Accept an invitation to review, with capacity, trades, ties and confidentiality."""
    if not policy.is_invited_reviewer(actor, reviewer):
        raise NotAllowed
    if reason := why_no_answer(reviewer, actor=actor):
        raise Refused(reason)
    REVIEWER.make("accept", reviewer, actor=actor, now=now)
    reviewer.capacity, reviewer.answered_at = commitment.capacity, now
    reviewer.confidential_since = reviewer.confidential_since or now
    tags = select(Tag).where(Tag.id.in_(commitment.trades))
    reviewer.trades = list(db.session.scalars(tags))
    conflicts.reopen_cleared(name_ties(commitment.ties, actor=actor), actor=actor, now=now)
    conflicts.save_new_ties(actor.id, now=now)
    audit_reviewer(ReviewAction.ACCEPTED, reviewer, actor=actor, now=now)


def name_ties(names: Sequence[str], *, actor: Actor) -> set[UUID]:
    """Replace a reviewer's declared ties; return the known organisations that are new in them."""
    earlier = db.session.scalars(ReviewerTie.visible_to(actor)).all()
    for tie in earlier:
        db.session.delete(tie)
    named = set()
    for name in names:
        meant = organisations_meant(name)
        id = meant[0].id if len(meant) == 1 else None  # of several, staff judge each that applies
        db.session.add(ReviewerTie(person_id=actor.id, name=name, organisation_id=id))
        if id:
            named.add(id)
    return named - {tie.organisation_id for tie in earlier}


def decline_invitation(reviewer: Reviewer, *, actor: Actor, now: datetime) -> None:
    """Say no, also after having said yes: what was not read goes to others."""
    if not actor.verified:
        raise Refused(CONFIRM_FIRST)
    lock_to_leave(reviewer)
    REVIEWER.make("decline", reviewer, actor=actor, now=now)
    reviewer.answered_at = now
    leave_unread(reviewer, actor=actor, now=now)
    mail.queue(*letters.decline_notice(reviewer, responsible_staff(reviewer.stage.call, now=now)))
    audit_reviewer(ReviewAction.DECLINED, reviewer, actor=actor, now=now)


def release_reviewer(reviewer: Reviewer, *, actor: Actor, now: datetime) -> None:
    """Ask somebody to read no more. What they handed in counts."""
    lock_to_leave(reviewer)
    REVIEWER.make("release", reviewer, actor=actor, now=now)
    if queries.count_owed(reviewer) and reviewer.person_id != actor.id:
        mail.queue_to_notified(letters.release_notice(reviewer))
    leave_unread(reviewer, actor=actor, now=now)
    audit_reviewer(ReviewAction.RELEASED, reviewer, actor=actor, now=now)


def remind_all(stage: CallStage, *, actor: Actor, now: datetime) -> list[str]:
    """Write to everybody who owes an answer or reviews, once a day; return their addresses."""
    if reason := stage_rules.not_planned(stage.call):
        raise Refused(reason)
    lock(stage)
    rule = f"asked-{today(now=now)}"
    reminded = []
    for reviewer in queries.reviewers(stage):
        unread = count_readable(reviewer)
        is_invited = reviewer.state is ReviewerState.INVITED
        can_sign_in = reviewer.person.state is PersonState.ACTIVE
        if not (can_sign_in and (unread or is_invited)) or was_reminded(reviewer.id, rule):
            continue
        db.session.add(Reminder(subject_id=reviewer.id, rule=rule, sent_at=now))
        again = letters.invitation(reviewer, link_for(reviewer, now=now)) if is_invited else None
        mail.queue(again or letters.reminder(reviewer, unread))
        reminded.append(reviewer.person.email)
    if reminded:
        about = AuditContext(internal=True)
        audit.record(ReviewAction.REMINDED, stage.call, actor=actor, now=now, about=about)
    return reminded


def lock_to_leave(reviewer: Reviewer) -> None:
    """Wait for whoever shares out a stage's applications, or gives this reviewer one."""
    lock(reviewer.stage, shared=True)
    lock(reviewer)


def leave_unread(reviewer: Reviewer, *, actor: Actor, now: datetime) -> None:
    """Void the reviews that a reviewer has not submitted."""
    for review in queries.unread_by(reviewer):
        reviews.void_unread_review(review, actor=actor, now=now)


def audit_reviewer(
    action: ReviewAction, reviewer: Reviewer, *, actor: Actor, now: datetime
) -> None:
    """Record in the call's timeline what became of a reviewer."""
    about = AuditContext(internal=True)
    audit.record(action, reviewer.stage.call, actor=actor, now=now, about=about)
