"""Leaving: notice that a member gives, and takes back."""

from datetime import datetime, timedelta
from functools import partial
from typing import Protocol

from portal.core.errors import CHANGED, Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships import policy
from portal.members.memberships.mails import memberships as mails
from portal.members.memberships.queries import exclusions, status_changes, terms
from portal.members.memberships.service import applications
from portal.members.memberships.service.memberships import (
    BY_HAND,
    MEMBER_ALREADY,
    OVER,
    audit_membership,
    lock_membership,
    lock_organisation,
    periods_of,
)
from portal.members.memberships.service.status_changes import status_of
from portal.members.organisations.queries import organisations
from portal.members.organisations.rules import memberships
from portal.models import Actor, EndReason, Membership, MembershipStatus, MembershipTurn, Person
from portal.platform import cluster, mail
from portal.platform.mail import Letter

NOTICE_ALREADY = Sentence(N_("Notice was given already."))
NO_NOTICE = Sentence(N_("No notice was given."))
OTHER_DAY = Sentence(
    N_("The last day has changed since you opened this page. Read it once more, then send.")
)


def give_notice(
    membership: Membership, why: str, *, shown: str | None = None, actor: Actor, now: datetime
) -> None:
    """Give notice for a member: the membership ends when the statutes say.

    `shown` is the first day without membership that the page went by.
    """
    if not policy.gives_notice(actor, membership):
        raise NotAllowed
    lock_membership(membership, now=now)
    if membership.ends_on is not None:
        raise Refused(NOTICE_ALREADY)
    given_on = cluster.today(now=now)
    ends_on = memberships.resignation_takes_effect(
        periods_of(membership), given_on, terms=terms.terms()
    )
    if shown not in (None, ends_on.isoformat()):
        raise Mistake("sure", OTHER_DAY)
    membership.notice_given_on, membership.end_note = given_on, why
    membership.ends_on, membership.end_reason = ends_on, EndReason.RESIGNED
    audit_membership(MemberAction.RESIGNED, membership, note=why, actor=actor, now=now)
    last = ends_on - timedelta(days=1)
    write = mails.left_at_once if ends_on <= given_on else mails.notice_given
    notify_member_and_staff(membership, partial(write, membership, last, who=actor), now=now)


def withdraw_notice(
    membership: Membership, *, shown: str | None = None, actor: Actor, now: datetime
) -> None:
    """Take back that a member leaves: the membership goes on as it was, with its number.

    Staff take back also what they entered themselves or an exclusion, and after the last day.
    `shown` is the reason for the end that the page had.
    """
    if not policy.gives_notice(actor, membership):
        raise NotAllowed
    lock_organisation(membership.organisation)
    db.session.refresh(membership)
    over = is_over(membership, now=now)
    if not may_stay(membership, actor=actor, now=now):
        raise Refused(OVER if over else NO_NOTICE)
    if shown not in (None, membership.end_reason):
        raise Refused(CHANGED)
    make_way_for(membership, actor=actor, now=now)
    was_told, was_excluded = knows_of_end(membership), membership.end_reason is EndReason.EXCLUDED
    membership.notice_given_on, membership.end_note = None, ""
    membership.ends_on = membership.end_reason = None
    action = MemberAction.EXCLUSION_TAKEN_BACK if was_excluded else MemberAction.NOTICE_WITHDRAWN
    audit_membership(action, membership, actor=actor, now=now)
    has_applied = over and applications.close_fulfilled(membership, actor=actor, now=now)
    if was_told or has_applied:
        write = partial(mails.notice_withdrawn, has_lapsed=has_lapsed(membership, now=now))
        notify_member_and_staff(membership, partial(write, membership, who=actor), now=now)


def make_way_for(membership: Membership, *, actor: Actor, now: datetime) -> None:
    """Refuse to let a membership go on beside another; one without any period ends."""
    id = membership.organisation_id
    other = organisations.unended_membership(id)
    if organisations.membership_of(id, actor=actor) != membership or (other and other.periods):
        raise Refused(MEMBER_ALREADY)
    if other:
        other.ends_on, other.end_reason = cluster.today(now=now), EndReason.LAPSED
        db.session.flush()  # only one is without an end at a time


def has_lapsed(membership: Membership, *, now: datetime) -> bool:
    """Tell whether the last period of a membership and its days of grace are over."""
    return status_of(membership, now=now) is MembershipStatus.LAPSED


def knows_of_end(membership: Membership) -> bool:
    """Tell whether the people of a member were told that it leaves: before, or on the day."""
    if membership.notice_given_on is not None or membership.end_reason is EndReason.EXCLUDED:
        return True
    ends_on = membership.ends_on
    changes = status_changes.notified_changes([membership.id], ends_on) if ends_on else ()
    return (membership.id, MembershipTurn.OVER) in changes


def may_stay(membership: Membership, *, actor: Actor, now: datetime) -> bool:
    """Tell whether somebody who speaks for a member may take back that it leaves."""
    under_notice = membership.notice_given_on is not None and not is_over(membership, now=now)
    ends = membership.end_reason in (*BY_HAND, EndReason.EXCLUDED)
    return ends and (under_notice or policy.changes_membership(actor, membership))


def is_over(membership: Membership, *, now: datetime) -> bool:
    """Tell whether the last day of a membership has passed."""
    return membership.ends_on is not None and membership.ends_on <= cluster.today(now=now)


class NoticeLetter(Protocol):
    """A letter about notice."""

    def __call__(self, *, to: Person, why: Sentence = mails.WHY) -> Letter:
        """Write it to somebody."""


def notify_member_and_staff(membership: Membership, write: NoticeLetter, *, now: datetime) -> None:
    """Write to the people of a member, and to the staff who look after membership."""
    id = membership.organisation_id
    people = exclusions.people_to_notify([id], now=now).get(id, [])
    staff = [each for each in exclusions.membership_staff(now=now) if each not in people]
    mail.queue(*(write(to=each) for each in people))
    mail.queue(*(write(to=each, why=mails.TASKS) for each in staff))
