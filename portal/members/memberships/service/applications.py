"""What applicants do: begin, write, send, answer, withdraw."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.core.workflow import wrong_state
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.memberships import policy
from portal.members.memberships.audit_actions import MembershipApplicationAction
from portal.members.memberships.mails import applications as applications_mails
from portal.members.memberships.queries import (
    applications as applications_queries,
    prices,
    terms as terms_queries,
)
from portal.members.memberships.queries.tier_requests import has_open_request
from portal.members.memberships.rules import applications as applications_rules
from portal.members.memberships.service.application_steps import (
    applicant_recipients,
    audit_context,
    lock_application,
    staff_recipients,
)
from portal.members.memberships.service.memberships import periods_of
from portal.members.memberships.workflow import JOINING
from portal.members.organisations.queries.organisations import membership_status
from portal.members.organisations.rules import memberships as memberships_rules
from portal.members.organisations.service import affiliations, seats
from portal.members.organisations.service.organisations import CONFIRM_FIRST
from portal.models import (
    OPEN_JOINING,
    Actor,
    ConsentEvent,
    JoiningMessage,
    JoiningState,
    Membership,
    MembershipApplication,
    MembershipStatus,
    MembershipTerms,
    MembershipTier,
    Organisation,
    TierPrice,
)
from portal.platform import audit, cluster, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import days_after, today
from portal.platform.counters import take_next_number
from portal.platform.organisations import require_unmerged
from portal.platform.versions import require_version, short_hash

#: The version of the form that is asked today; answers of older ones stay as they were given.
FORM_VERSION = 1
ASKED_TO_RENEW = Sentence(
    N_("You have asked to renew the membership. Take that back on its page first, or wait for the"
       " answer.")
)  # fmt: skip
MEMBER_ALREADY = Sentence(N_("This organisation is a member already."))
#: With these statuses an organisation cannot apply.
COUNTS = (
    MembershipStatus.UPCOMING,
    MembershipStatus.ACTIVE,
    MembershipStatus.GRACE,
    MembershipStatus.SUSPENDED,
)
NOT_A_DRAFT = Sentence(N_("This application was sent already, and is not changed any more."))
OTHER_OFFER = Sentence(
    N_("The kind of membership, its price or the terms have changed since you opened this page."
       " Read them once more before you send it.")
)  # fmt: skip


@dataclass(frozen=True, kw_only=True)
class Draft:
    """What somebody writes in an application."""

    tier: MembershipTier
    why: str = ""
    billing_email: str = ""
    invoice_reference: str = ""


@dataclass(frozen=True, kw_only=True)
class JoiningOffer:
    """What is accepted by sending an application. `revision_id` is of the terms of use."""

    tier_id: UUID
    price: TierPrice | None
    terms: MembershipTerms
    revision_id: UUID | None

    @property
    def mark(self) -> str:
        """A text that differs as soon as anything does that the applicant reads of it."""
        price = self.price and (self.price.price_ore, self.price.vat_code.value)
        leaving = self.terms.resignation.value, self.terms.notice_months, self.terms.grace_days
        return short_hash(self.tier_id, price, leaving, self.revision_id)


def offer_to(row: MembershipApplication, *, now: datetime) -> JoiningOffer:
    """Return what would be accepted by sending an application now."""
    listed, size = prices.prices_of(row.tier_id), row.organisation.size
    return JoiningOffer(
        tier_id=row.tier_id,
        price=applications_rules.price_for(listed, size, today=today(now=now)),
        terms=terms_queries.terms(),
        revision_id=applications_queries.terms_in_force(),
    )


def begin_application(
    organisation: Organisation, tier: MembershipTier, *, actor: Actor, now: datetime
) -> MembershipApplication:
    """Begin an application, or return the organisation's open one."""
    if not actor.verified:
        raise NotAllowed(CONFIRM_FIRST)
    if not actor.represents(organisation.id):
        raise NotAllowed
    affiliations.lock_organisation(organisation.id)
    require_unmerged(organisation.id)
    if existing := open_application(organisation):
        return existing
    require_no_membership(organisation, actor=actor, now=now)
    require_no_request(organisation)
    row = MembershipApplication(
        organisation=organisation,
        applicant_id=actor.id,
        tier=tier,
        form_version=FORM_VERSION,
        answers={},
        billing_email=actor.email,
        created_at=now,
    )
    db.session.add(row)
    audit.record(
        MembershipApplicationAction.BEGUN, row, actor=actor, now=now, about=audit_context(row)
    )
    return row


def open_application(organisation: Organisation) -> MembershipApplication | None:
    """Find the open application of an organisation."""
    return db.session.scalar(
        select(MembershipApplication).where(
            MembershipApplication.organisation_id == organisation.id,
            MembershipApplication.state.in_(OPEN_JOINING),
        )
    )


def require_no_membership(organisation: Organisation, *, actor: Actor, now: datetime) -> None:
    """Refuse to apply for what an organisation has; who lapsed may apply."""
    membership, status = membership_status(organisation.id, actor=actor, now=now)
    if membership and membership.periods and status in COUNTS:
        raise Refused(MEMBER_ALREADY)


def require_no_request(organisation: Organisation, refusal: Sentence = ASKED_TO_RENEW) -> None:
    """Refuse an application beside a request to renew: two answers would give two periods."""
    going_on = select(Membership).filter_by(organisation_id=organisation.id, ends_on=None)
    membership = db.session.scalar(going_on.with_for_update())  # as whoever asks to renew does
    if membership and has_open_request(membership):
        raise Refused(refusal)


def edit_draft(
    row: MembershipApplication, draft: Draft, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change a draft. Nothing has to be there before it is sent."""
    if not policy.speaks_for_applicant(actor, row):
        raise NotAllowed
    if row.state is not JoiningState.DRAFT:
        raise Refused(NOT_A_DRAFT if row.submitted_at else wrong_state(row))
    require_version(row, version, theirs=stored_draft(row))
    if draft.tier.id != row.tier_id and not draft.tier.open_to_apply:
        raise Mistake("tier", applications_rules.NOT_OFFERED)
    row.tier, row.form_version = draft.tier, FORM_VERSION
    row.answers = {"why": draft.why}
    row.billing_email, row.invoice_reference = draft.billing_email, draft.invoice_reference
    audit.record(
        MembershipApplicationAction.WRITTEN, row, actor=actor, now=now, about=audit_context(row)
    )


def stored_draft(row: MembershipApplication) -> dict[str, str]:
    """Return what is kept of a draft, by field of the form."""
    return {
        "tier": str(row.tier_id),
        "why": row.answers.get("why", ""),
        "billing_email": row.billing_email,
        "invoice_reference": row.invoice_reference,
    }


def submit_application(
    row: MembershipApplication, *, shown: str | None = None, actor: Actor, now: datetime
) -> None:
    """Send an application: what it costs and by when there is an answer is fixed with it.

    `shown` is the mark of the offer that was read.
    """
    lock_application(row)
    require_no_membership(row.organisation, actor=actor, now=now)
    require_no_request(row.organisation)
    seats.require_seats_for_people(row.organisation_id, row.tier)
    promise, day, offer = prices.joining_terms(), today(now=now), offer_to(row, now=now)
    if shown not in (None, offer.mark):
        raise Mistake("accepts", OTHER_OFFER)
    size, price, terms = row.organisation.size, offer.price, require_found(offer.revision_id)
    number = take_next_number(f"joining:{day.year}")
    step = JOINING.make("submit", row, actor=actor, now=now)
    row.reference = f"JOIN-{day.year}-{number:04}"
    row.submitted_at, row.applicant_id, row.size = now, actor.id, size
    row.promised_at = days_after(now, promise.promised_days)
    row.price_ore, row.vat_code = (price.price_ore, price.vat_code) if price else (None, None)
    row.terms_revision_id = terms
    db.session.add(ConsentEvent(person_id=actor.id, revision_id=terms, at=now))
    db.session.flush()
    mail.queue(*applications_mails.application_received(row, applicant_recipients(row)))
    mail.queue(*applications_mails.application_arrived(row, staff_recipients(row, now=now)))
    audit.record(
        MembershipApplicationAction.SUBMITTED,
        row,
        actor=actor,
        now=now,
        about=audit_context(row, step=step),
    )


def answer_question(row: MembershipApplication, text: str, *, actor: Actor, now: datetime) -> None:
    """Answer the question of staff. We answer as soon after as we promised at first, or later."""
    lock_application(row)
    step = JOINING.make("answer", row, actor=actor, now=now)
    row.answer_by = row.reminded_at = None
    again = days_after(now, prices.joining_terms().promised_days)
    row.promised_at = max(row.promised_at or again, again)
    db.session.add(
        JoiningMessage(
            application_id=row.id, person_id=actor.id, from_us=False, text=text, at=now,
            created_at=now,
        )
    )  # fmt: skip
    mail.queue(*applications_mails.question_answered(row, staff_recipients(row, now=now)))
    audit.record(
        MembershipApplicationAction.ANSWERED,
        row,
        actor=actor,
        now=now,
        about=audit_context(row, step=step),
    )


def withdraw_application(
    row: MembershipApplication, reason: str, *, actor: Actor, now: datetime
) -> None:
    """Withdraw an application; whoever handles it hears of it."""
    lock_application(row)
    was_submitted = row.submitted_at is not None
    step = JOINING.make("withdraw", row, actor=actor, now=now)
    row.answer_by = row.deferred_until = None
    row.decided_at, row.decided_by_id, row.reason = now, actor.id, reason
    if was_submitted:
        mail.queue(*applications_mails.application_withdrawn(row, applicant_recipients(row)))
    if row.handler_id:
        mail.queue(*applications_mails.withdrawal_to_staff(row, staff_recipients(row, now=now)))
    audit.record(
        MembershipApplicationAction.WITHDRAWN,
        row,
        actor=actor,
        now=now,
        about=audit_context(row, step=step),
    )


def close_fulfilled(
    membership: Membership, *, actor: Actor, now: datetime
) -> MembershipApplication | None:
    """Close the open application of an organisation that became a member another way.

    It is approved if it was sent for the kind that was given, else withdrawn; returned if sent.
    One that is locked is being answered, by somebody who waits for the organisation's lock.
    """
    waiting = select(MembershipApplication).where(
        MembershipApplication.organisation_id == membership.organisation_id,
        MembershipApplication.state.in_(OPEN_JOINING),
    )
    row = db.session.scalar(waiting.with_for_update(skip_locked=True))
    if row is None:
        return None
    periods, grace = periods_of(membership), cluster.grace()
    if (
        memberships_rules.status(membership, periods, today=today(now=now), grace=grace)
        not in COUNTS
    ):
        return None
    if row.submitted_at:
        email, reference = applications_queries.invoice_details(row)
        membership.billing_email = email or membership.billing_email
        membership.invoice_reference = reference or membership.invoice_reference
        confirm_applicant(row.organisation, actor=actor, now=now)
    if row.submitted_at is None or row.tier_id != periods[-1].tier_id:
        close_application(
            row, "supersede", MembershipApplicationAction.SUPERSEDED, actor=actor, now=now
        )
        return row if row.submitted_at else None
    with db.session.no_autoflush:  # the row meets its constraints only when it is approved
        row.membership = membership
        close_application(row, "fulfil", MembershipApplicationAction.APPROVED, actor=actor, now=now)
    return row


def close_application(
    row: MembershipApplication,
    move: str,
    action: MembershipApplicationAction,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Make the last move of an application, and record it."""
    step = JOINING.make(move, row, actor=actor, now=now)
    row.answer_by = row.deferred_until = None
    row.decided_at, row.decided_by_id = now, actor.id
    audit.record(action, row, actor=actor, now=now, about=audit_context(row, step=step))


def confirm_applicant(organisation: Organisation, *, actor: Actor, now: datetime) -> None:
    """Confirm the organisation of an application that has made it a member."""
    if organisation.confirmed_at is not None:
        return
    organisation.confirmed_at, organisation.confirmed_by_id = now, actor.id
    about = AuditContext(organisation_id=organisation.id)
    audit.record(
        MemberAction.ORGANISATION_CONFIRMED, organisation, actor=actor, now=now, about=about
    )
