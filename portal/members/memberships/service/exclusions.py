"""Exclusion: proposed with a reason, decided by a second person where the terms ask for one."""

from datetime import date, datetime

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import MembershipAction
from portal.members.memberships.mails import memberships
from portal.members.memberships.queries import exclusions, terms
from portal.members.memberships.rules import periods
from portal.members.memberships.service.memberships import (
    end_membership,
    lock_membership,
    lock_organisation,
)
from portal.members.memberships.workflow import EXCLUSION
from portal.models import Actor, EndReason, Exclusion, ExclusionState, Membership
from portal.platform import audit, cluster, mail
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext

PROPOSED_ALREADY = Sentence(N_("It was proposed already to exclude this member."))
ANOTHER = Sentence(
    N_("You proposed this. The terms of membership ask for a second person to decide it.")
)
PAST = Sentence(N_("An exclusion does not begin before today."))


def why_not_again(membership: Membership, *, actor: Actor) -> Sentence | None:
    """Say that a proposal to exclude a member waits already, if so."""
    open_one = Exclusion.visible_to(actor).where(
        Exclusion.membership_id == membership.id, Exclusion.state == ExclusionState.PROPOSED
    )
    return PROPOSED_ALREADY if db.session.scalar(open_one) else None


def exclude_member(
    membership: Membership,
    reason: str,
    *,
    from_on: date,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> Exclusion:
    """Propose to exclude a member; decide it at once where the terms ask for one person alone."""
    if not policy.proposes_exclusion(actor, membership):
        raise NotAllowed
    lock_membership(membership, now=now)
    if from_on < cluster.today(now=now):
        raise Mistake("from_on", PAST)
    if refusal := why_not_again(membership, actor=actor):
        raise Refused(refusal)
    row = Exclusion(
        membership=membership,
        reason=reason,
        from_on=from_on,
        proposed_by_id=actor.id,
        created_at=now,
    )
    row.save_reason(by_language)
    db.session.add(row)
    audit_exclusion(MembershipAction.EXCLUSION_PROPOSED, row, step=None, actor=actor, now=now)
    if not terms.terms().two_exclude:
        decide_exclusion(row, actor=actor, now=now)
    return row


def decide_exclusion(exclusion: Exclusion, *, actor: Actor, now: datetime) -> bool:
    """Exclude the member, from the day that was proposed or from today if that is past.

    Return whether it is decided. Where two have to, and the first may not decide any more, whoever
    decides is the first.
    """
    two = terms.terms().two_exclude
    if periods.needs_another(exclusion, actor.id, two=two):
        raise Refused(ANOTHER)
    first = exclusion.proposed_by_id
    if two and not still_counts(first, policy.decides_exclusion, exclusion, now=now):
        propose_anew(exclusion, actor=actor, now=now)
        return False
    lock_organisation(exclusion.membership.organisation)  # before what belongs to it
    step = EXCLUSION.make("decide", exclusion, actor=actor, now=now)
    exclusion.decided_by_id, exclusion.decided_at = actor.id, now
    membership = exclusion.membership
    lock_membership(membership, now=now)
    from_on = max(exclusion.from_on, cluster.today(now=now))
    from_on = min(from_on, membership.ends_on or date.max)  # it lengthens no membership
    exclusion.from_on = from_on
    end_membership(
        membership,
        from_on,
        reason=EndReason.EXCLUDED,
        note=exclusion.reason,
        actor=actor,
        now=now,
    )
    audit_exclusion(MembershipAction.EXCLUSION_DECIDED, exclusion, step=step, actor=actor, now=now)
    readers = exclusions.people_to_notify([membership.organisation_id], now=now)
    recipients = readers.get(membership.organisation_id, [])
    quotation = exclusion.quote_reason(exclusion.reason)
    mail.queue(
        *(
            memberships.membership_excluded(membership, quotation, from_on, to=who)
            for who in recipients
        )
    )
    return True


def propose_anew(exclusion: Exclusion, *, actor: Actor, now: datetime) -> None:
    """Propose what somebody proposed who may not do so any more."""
    step = EXCLUSION.make("propose_anew", exclusion, actor=actor, now=now)
    exclusion.proposed_by_id = actor.id
    audit_exclusion(MembershipAction.EXCLUSION_PROPOSED, exclusion, step=step, actor=actor, now=now)


def drop_exclusion(exclusion: Exclusion, *, actor: Actor, now: datetime) -> None:
    """Let a member stay whom somebody proposed to exclude."""
    step = EXCLUSION.make("drop", exclusion, actor=actor, now=now)
    exclusion.decided_by_id, exclusion.decided_at = actor.id, now
    audit_exclusion(MembershipAction.EXCLUSION_DROPPED, exclusion, step=step, actor=actor, now=now)


def audit_exclusion(
    action: MembershipAction, row: Exclusion, *, step: Step | None, actor: Actor, now: datetime
) -> None:
    """Write down what staff decide about an exclusion: among themselves."""
    about = AuditContext(
        organisation_id=row.membership.organisation_id, step=step, note=row.reason, internal=True
    )
    audit.record(action, row, actor=actor, now=now, about=about)
