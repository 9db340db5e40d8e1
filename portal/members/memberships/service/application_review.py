"""What staff do with an application: ask, put off, approve, decline, hand over."""

from datetime import date, datetime, timedelta

from portal.core.errors import CHANGED, Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence, quote_reason
from portal.extensions import db
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import MembershipApplicationAction
from portal.members.memberships.mails import applications as applications_mails
from portal.members.memberships.queries import applications as applications_queries, prices
from portal.members.memberships.rules import applications as applications_rules
from portal.members.memberships.service.application_steps import (
    applicant_recipients,
    audit_context,
    deciders,
    lock_application,
)
from portal.members.memberships.service.applications import (
    confirm_applicant,
    open_application,
    require_no_membership,
    require_no_request,
)
from portal.members.memberships.service.memberships import start_membership
from portal.members.memberships.service.status_changes import note_return
from portal.members.memberships.workflow import JOINING
from portal.members.organisations.queries.organisations import membership_of
from portal.models import (
    Actor,
    EndReason,
    JoiningMessage,
    JoiningState,
    JoiningTerms,
    Membership,
    MembershipApplication,
    Person,
)
from portal.platform import audit, mail
from portal.platform.approvals import still_counts
from portal.platform.auth.who import actor_of
from portal.platform.cluster import days_after, today
from portal.platform.versions import require_version

#: No membership is begun, and nothing put off, further ahead than this.
FURTHEST = timedelta(days=366)

OWN = Sentence(N_("You belong to this organisation, so somebody else of the staff decides."))
ANOTHER = Sentence(N_("You have approved this already. Somebody else has to approve it too."))
NOT_A_HANDLER = Sentence(N_("This person does not look after membership any more."))
THEIRS = Sentence(N_("This person belongs to the organisation, so somebody else decides."))
RENEWS_INSTEAD = Sentence(
    N_("They have asked to renew their membership since. Answer that instead.")
)
APPLIED_ANEW = Sentence(N_("They have applied anew meanwhile. Go on with that application."))
PAST = Sentence(N_("Choose a day after today."))
OTHER_DAY = Sentence(
    N_("You approved this already, with another first day. Correct it on the membership’s page.")
)
TOO_FAR = Sentence(N_("Choose a day within a year."))
BEFORE_TODAY = Sentence(N_("A membership begins today at the earliest."))


def require_handler(row: MembershipApplication, *, actor: Actor) -> None:
    """Let nobody decide about their own organisation, and nobody but staff at all."""
    if actor.is_staff_of_any and actor.is_own(row.organisation_id):
        raise NotAllowed(OWN)
    if not policy.handles_application(actor, row):
        raise NotAllowed


def lock_for_staff(row: MembershipApplication, *, actor: Actor, now: datetime) -> None:
    """Lock an application for an action of staff; the first to act becomes its handler."""
    lock_application(row)
    require_handler(row, actor=actor)
    if row.handler_id != actor.id and applications_queries.handler_of(row, now=now) is None:
        row.handler_id = actor.id


def assign_application(
    row: MembershipApplication, handler: Person, *, actor: Actor, now: datetime
) -> None:
    """Give an application to somebody who looks after membership."""
    lock_application(row)
    require_handler(row, actor=actor)
    able = {person.id for person in applications_queries.handlers(now=now)}
    if handler.id not in able:
        raise Mistake("handler", NOT_A_HANDLER)
    if actor_of(handler, now=now).is_own(row.organisation_id):
        raise Mistake("handler", THEIRS)
    if row.handler_id == handler.id:
        return
    row.handler_id = handler.id
    if handler.id != actor.id:
        mail.queue(*applications_mails.application_assigned(row, handler, actor.name))
    about = audit_context(row, internal=True).naming(handler)
    audit.record(MembershipApplicationAction.ASSIGNED, row, actor=actor, now=now, about=about)


def ask_applicants(
    row: MembershipApplication, question: str, *, actor: Actor, now: datetime
) -> None:
    """Put a question to the applicants. An approval that waits for a second is taken back."""
    answer_days = prices.joining_terms().answer_days
    lock_for_staff(row, actor=actor, now=now)
    step = JOINING.make("ask", row, actor=actor, now=now)
    void_first_approval(row)
    row.deferred_until = None
    row.answer_by = days_after(now, answer_days)
    db.session.add(
        JoiningMessage(
            application_id=row.id, person_id=actor.id, from_us=True, text=question, at=now,
            created_at=now,
        )
    )  # fmt: skip
    mail.queue(*applications_mails.question_asked(row, question, applicant_recipients(row)))
    audit.record(
        MembershipApplicationAction.ASKED,
        row,
        actor=actor,
        now=now,
        about=audit_context(row, step=step),
    )


def defer_application(
    row: MembershipApplication,
    until: date,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Put an application off to a day, for a reason that the applicants read."""
    day = today(now=now)
    if until <= day:
        raise Mistake("until", PAST)
    if until > day + FURTHEST:
        raise Mistake("until", TOO_FAR)
    lock_for_staff(row, actor=actor, now=now)
    step = JOINING.make("defer", row, actor=actor, now=now)
    void_first_approval(row)
    row.deferred_until = until
    quotation = quote_reason(reason, by_language)
    mail.queue(
        *applications_mails.application_deferred(
            row, applicant_recipients(row), until=until, reason=quotation
        )
    )
    about = audit_context(row, step=step, note=reason)
    audit.record(MembershipApplicationAction.DEFERRED, row, actor=actor, now=now, about=about)


def resume_application(
    row: MembershipApplication, *, shown: str | None = None, actor: Actor, now: datetime
) -> None:
    """Take an application up again; the applicants are promised an answer anew.

    They are told only if it was declined: when one that was put off goes on, they know.
    `shown` is the state that the page had.
    """
    lock_application(row)
    if shown not in (None, row.state):
        raise Refused(CHANGED)
    declined = row.state is JoiningState.DECLINED
    if declined and open_application(row.organisation):
        raise Refused(APPLIED_ANEW)
    if declined:
        require_no_membership(row.organisation, actor=actor, now=now)
        require_no_request(row.organisation, RENEWS_INSTEAD)
    step = JOINING.make("resume", row, actor=actor, now=now)
    row.deferred_until = row.decided_at = row.decided_by_id = None
    row.promised_at = days_after(now, prices.joining_terms().promised_days)
    if declined:
        row.reason, row.reminded_at = "", None
        row.save_reason(None)
        void_first_approval(row)
        mail.queue(*applications_mails.application_resumed(row, applicant_recipients(row)))
    audit.record(
        MembershipApplicationAction.RESUMED,
        row,
        actor=actor,
        now=now,
        about=audit_context(row, step=step),
    )


def void_first_approval(row: MembershipApplication) -> None:
    """Void the first of two approvals."""
    row.first_approved_by_id = row.first_approved_at = None


def approve_application(
    row: MembershipApplication, from_on: date, *, actor: Actor, now: datetime
) -> bool:
    """Approve an application; return whether the organisation is a member now.

    Approving what is approved changes nothing. Where two have to approve, the first is kept, and
    the second, who is somebody else, makes the organisation a member. A first who may not approve
    any more is none.
    """
    lock_for_staff(row, actor=actor, now=now)
    if row.state is JoiningState.APPROVED:
        if row.decided_by_id == actor.id:
            require_same_start(row, from_on)
        return True
    require_valid_start(from_on, now=now)
    if waits_for_first(row, now=now):
        approve_first(row, actor=actor, now=now)
        return False
    if reason := why_not_second(row, actor=actor):
        raise Refused(reason)
    admit_member(row, from_on, actor=actor, now=now)
    return True


def excluded_or_dissolved(row: MembershipApplication, *, actor: Actor) -> Membership | None:
    """Return the applicant's last membership, if whoever approves has to know how it ended."""
    last = membership_of(row.organisation_id, actor=actor)
    return last if last and last.end_reason in (EndReason.EXCLUDED, EndReason.DISSOLVED) else None


def why_not_second(row: MembershipApplication, *, actor: Actor) -> Sentence | None:
    """Say that somebody gave the first approval, if so."""
    return ANOTHER if row.first_approved_by_id == actor.id else None


def waits_for_first(row: MembershipApplication, *, now: datetime) -> bool:
    """Tell whether two have to approve, and no valid first approval exists."""
    two = applications_rules.needs_two(row.tier, always=prices.joining_terms().two_approve)
    return two and not still_counts(
        row.first_approved_by_id, policy.handles_application, row, now=now
    )


def require_valid_start(from_on: date, *, now: datetime) -> None:
    """Let a membership begin neither in the past nor at some far day."""
    day = today(now=now)
    if from_on < day:
        raise Mistake("from_on", BEFORE_TODAY)
    if from_on > day + FURTHEST:
        raise Mistake("from_on", TOO_FAR)


def require_same_start(row: MembershipApplication, from_on: date) -> None:
    """Refuse a repeated approval whose first day the membership does not have."""
    if row.membership and all(each.from_on != from_on for each in row.membership.periods):
        raise Refused(OTHER_DAY)


def approve_first(row: MembershipApplication, *, actor: Actor, now: datetime) -> None:
    """Record the first of two approvals, and ask colleagues for the second."""
    promised_days = prices.joining_terms().promised_days
    step = JOINING.make("approve_first", row, actor=actor, now=now)
    if row.deferred_until:
        row.promised_at = days_after(now, promised_days)
    row.deferred_until = None
    row.first_approved_by_id, row.first_approved_at = actor.id, now
    mail.queue(
        *applications_mails.to_confirm(row, actor.name, deciders(row, but=actor.id, now=now))
    )
    about = audit_context(row, step=step, internal=True)
    audit.record(MembershipApplicationAction.FIRST_APPROVED, row, actor=actor, now=now, about=about)


def admit_member(row: MembershipApplication, from_on: date, *, actor: Actor, now: datetime) -> None:
    """Make the organisation a member, with all that follows from it."""
    first, after = applications_rules.first_period(row.tier.year, from_on)
    membership = start_membership(
        row.organisation, row.tier, from_on=first, to_on=after, actor=actor, now=now
    )
    email, reference = applications_queries.invoice_details(row)
    step = JOINING.make("approve", row, actor=actor, now=now)
    row.membership, row.deferred_until = membership, None
    membership.billing_email, membership.invoice_reference = email, reference
    row.decided_at, row.decided_by_id = now, actor.id
    confirm_applicant(row.organisation, actor=actor, now=now)
    db.session.flush()
    letters = applications_mails.application_approved(
        row, number=membership.number, period=(first, after), readers=applicant_recipients(row)
    )
    mail.queue(*letters)
    note_return(membership, first, now=now)
    audit.record(
        MembershipApplicationAction.APPROVED,
        row,
        actor=actor,
        now=now,
        about=audit_context(row, step=step),
    )


def decline_application(
    row: MembershipApplication,
    reason: str,
    *,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    version: int | None = None,
) -> None:
    """Decline an application, and say why and what can be done about it.

    `version` is what was read before: a colleague may have asked or put it off since.
    """
    lock_for_staff(row, actor=actor, now=now)
    step = JOINING.make("decline", row, actor=actor, now=now)
    if version is not None:
        require_version(row, version, theirs={})
    row.answer_by = row.deferred_until = None
    row.decided_at, row.decided_by_id, row.reason = now, actor.id, reason
    row.save_reason(by_language)
    quotation, appeal = row.quote_reason(reason), appeal_of(prices.joining_terms())
    mail.queue(
        *applications_mails.application_declined(
            row, applicant_recipients(row), reason=quotation, appeal=appeal
        )
    )
    about = audit_context(row, step=step, note=reason)
    audit.record(MembershipApplicationAction.DECLINED, row, actor=actor, now=now, about=about)


def appeal_of(promise: JoiningTerms) -> Sentence:
    """Return what the statutes say of an appeal, else what we say ourselves."""
    if not (promise.appeal_en or promise.appeal_nb):
        return applications_mails.APPEAL
    text = Bilingual(promise.appeal_en or promise.appeal_nb, promise.appeal_nb or promise.appeal_en)
    return Sentence(N_("What you can do: %(appeal)s"), {"appeal": text})
