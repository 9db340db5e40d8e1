"""Offers: made, answered, taken back, expired; and the waiting list behind them."""

from datetime import datetime

from sqlalchemy import delete, select, update

from portal.aid.service.ledger import release_room as release_aid
from portal.core.errors import Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationDecision,
    Call,
    Offer,
    OfferState,
    Outcome,
    Participation,
    Reminder,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.reminders import was_reminded
from portal.programmes import places
from portal.programmes.audit_actions import ApplicationAction, CohortAction
from portal.programmes.mails import decisions as letters
from portal.programmes.queries import cohorts as cohort_queries, offers as queries
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.decisions import ApprovedDecisions
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.rules import offers as rules
from portal.programmes.service import support
from portal.programmes.service.cohort_sessions import calendars_follow
from portal.programmes.service.cohorts import end_other_waits
from portal.programmes.service.figure_requests import stop_comparing
from portal.programmes.service.results import drop_barred_score
from portal.programmes.workflow import APPLICATION, OFFER

NO_AGREEMENT = Sentence(
    N_("Nothing is written yet that companies sign to join this cohort. Write the agreement first.")
)
NO_SECOND_PLACE = N_(
    "%(applicant)s takes part in this cohort already, or did, and can be offered no second place."
    " Nothing was done."
)
HAS_A_PLACE = N_(
    "%(applicant)s takes part in this cohort already, or did. Take back the decision on it to"
    " publish the others."
)
NO_SECOND_OFFER = N_("%(applicant)s has an offer for this cohort already, by another call.")
NO_SECOND_OFFER_MADE = N_("%(applicant)s has an offer for this cohort already. Nothing was done.")
IN_IT_ALREADY = Sentence(N_("This company is in the cohort already, or was."))


def make_offer(
    application: Application, *, decision: ApplicationDecision | None = None, now: datetime
) -> Offer:
    """Create an offer, and hold a place for it. The caller moves the application."""
    call = application.call
    agreement = queries.latest_agreement(call.cohort_id)
    if agreement is None:
        raise Refused(NO_AGREEMENT)
    require_no_place(application)
    if why_no_second_offer(application):
        raise Refused(Sentence(NO_SECOND_OFFER_MADE, {"applicant": application.applicant_name}))
    places.take_place(call.cohort_id)
    offer = Offer(
        application=application,
        decision_id=decision and decision.id,
        cohort=call.cohort,
        agreement=agreement,
        offered_at=now,
        expires_at=rules.answer_until(now, call.offer_days, call.zone),
    )
    db.session.add(offer)
    return offer


def why_no_second_offer(application: Application) -> Sentence | None:
    """Say that a place in the cohort is held for the company already, if so."""
    if cohort_queries.has_open_offer(application.call.cohort_id, application.organisation_id):
        return Sentence(NO_SECOND_OFFER, {"applicant": application.applicant_name})
    return None


def why_twice(approved: ApprovedDecisions) -> Sentence | None:
    """Name a company to which approved decisions would give a second offer or place, if any."""
    for each in approved.decisions:
        if each in approved.placed and each.outcome in {Outcome.OFFER, Outcome.WAITLIST}:
            return Sentence(HAS_A_PLACE, {"applicant": each.application.applicant_name})
        if each in approved.offered and each.outcome is Outcome.OFFER:
            return Sentence(NO_SECOND_OFFER, {"applicant": each.application.applicant_name})
    return None


def require_no_place(application: Application) -> None:
    """Refuse a company that is in the cohort already: no second place waits for it."""
    cohort_id = application.call.cohort_id
    if cohort_queries.takes_part_already(cohort_id, application.organisation_id):
        raise Refused(Sentence(NO_SECOND_PLACE, {"applicant": application.applicant_name}))


def assign_waiting_rank(application: Application, position: int | None) -> int:
    """Return a rank on the waiting list: at `position`, shifting the others down, or the last.

    Admitted applications that keep a rank shift too.
    """
    cohort_id = application.call.cohort_id
    cohort_queries.lock_cohort(cohort_id)
    require_no_place(application)
    rank = queries.waiting_rank_at(cohort_id, position) if position else None
    if rank is None:
        return queries.last_waiting_rank(cohort_id) + 1
    calls = select(Call.id).where(Call.cohort_id == cohort_id)
    behind = update(Application).where(
        Application.call_id.in_(calls),
        Application.waiting_rank >= rank,
        Application.id != application.id,
    )
    db.session.execute(behind.values(waiting_rank=Application.waiting_rank + 1))
    return rank


def try_signing(offer: Offer, *, name: str, actor: Actor, now: datetime) -> Participation | None:
    """Accept an offer; where its aid does not fit today, leave it open and hand it to staff."""
    lock(offer.application)
    lock(offer)
    company = offer.application.organisation
    cohort_queries.lock_waiting_applications(offer.cohort_id, company.id)
    cohort_queries.lock_cohort(offer.cohort_id)  # before the aid, as those who offer a place do
    support.lock_room(offer.agreement)
    stands = offer.state is OfferState.OPEN and not rules.not_acceptable(offer, now=now)
    if stands and (reason := support.why_unfit(offer.agreement, company, about=offer, now=now)):
        give_more_time(offer, now=now)
        support.postpone_signing(offer, reason, actor=actor, now=now)
        return None
    return accept_offer(offer, name=name, actor=actor, now=now)


def give_more_time(offer: Offer, *, now: datetime) -> None:
    """Extend an offer to the full answer period from now, and reset its reminders."""
    call = offer.application.call
    until = rules.answer_until(now, call.offer_days, call.zone)
    offer.expires_at = max(offer.expires_at, until)
    of_its_end = Reminder.rule.in_([name for name, _before in rules.OFFER_REMINDERS])
    db.session.execute(delete(Reminder).where(Reminder.subject_id == offer.id, of_its_end))


def accept_offer(offer: Offer, *, name: str, actor: Actor, now: datetime) -> Participation:
    """Take the offered place and sign its agreement; the company joins the cohort."""
    application = offer.application
    lock(application)
    lock(offer)
    company_id = application.organisation_id
    waiting = cohort_queries.lock_waiting_applications(offer.cohort_id, company_id)
    cohort_queries.lock_cohort(offer.cohort_id)  # which may be about to end
    with db.session.no_autoflush:  # constraints hold only after all changes
        OFFER.make("accept", offer, actor=actor, now=now)
        step = APPLICATION.make("accept", application, actor=actor, now=now)
        offer.answered_at, offer.answered_by_id, offer.accepted_name = now, actor.id, name
        if cohort_queries.takes_part_already(offer.cohort_id, company_id):
            raise Refused(IN_IT_ALREADY)
    participation = add_to_cohort(offer, actor=actor, now=now)
    end_other_waits(waiting, actor=actor, now=now)
    release_aid(offer)
    support.grant_package(participation, offer.agreement, actor=actor, now=now)
    about = AuditContext(organisation_id=company_id, step=step).naming(actor, typed=name)
    audit.record(ApplicationAction.ACCEPTED, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    mail.queue(
        *letters.acceptance_receipt(offer, participation, people),
        *(
            letters.acceptance_notice(offer, participation, each)
            for each in responsible_staff(offer.cohort, now=now)
        ),
    )
    return participation


def add_to_cohort(offer: Offer, *, actor: Actor, now: datetime) -> Participation:
    """Let the company into the cohort, in the place that its offer held."""
    application = offer.application
    with calendars_follow(offer.cohort, now=now):
        participation = Participation(
            cohort=offer.cohort,
            organisation=application.organisation,
            application_id=application.id,
            joined_on=today(now=now),
        )
        db.session.add(participation)
    about = AuditContext(organisation_id=application.organisation_id)
    audit.record(CohortAction.JOINED, participation, actor=actor, now=now, about=about)
    stop_comparing(participation, now=now)
    return participation


def decline_offer(offer: Offer, *, note: str = "", actor: Actor, now: datetime) -> None:
    """Turn the offered place down; it is free for somebody else at once."""
    lock(offer.application)
    lock(offer)
    step = end_offer(offer, ("decline", "decline"), note=note, actor=actor, now=now)
    offer.answered_by_id = actor.id
    record_for_applicant(ApplicationAction.DECLINED, offer, step, note=note, actor=actor, now=now)
    team = responsible_staff(offer.application.call, about=offer.application, now=now)
    mail.queue(*letters.decline_notice(offer, team))


def lapse_offer(offer: Offer, *, actor: Actor, now: datetime) -> None:
    """End an offer that nobody answered in time. The portal does this by itself."""
    application = offer.application
    lock(application)
    lock(offer)
    step = end_offer(offer, ("lapse", "lapse_offer"), note="", actor=actor, now=now)
    record_for_applicant(ApplicationAction.OFFER_LAPSED, offer, step, actor=actor, now=now)
    people = applicants_to_notify(application, now=now)
    team = responsible_staff(application.call, about=application, now=now)
    mail.queue(*letters.expiry_notice(offer, people), *letters.not_answered(offer, team))


def take_back(
    offer: Offer,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Take back an offer that was made by mistake: the application is assessed once more."""
    application = offer.application
    lock(application)
    lock(offer)
    step = end_offer(offer, ("revoke", "take_back"), note=reason, actor=actor, now=now)
    offer.answered_by_id = actor.id
    offer.save_reason(by_language)
    record_for_applicant(
        ApplicationAction.OFFER_REVOKED, offer, step, note=reason, actor=actor, now=now
    )
    drop_barred_score(application, actor=actor, now=now)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.taken_back(offer, people))


def end_offer(
    offer: Offer, moves: tuple[str, str], *, note: str, actor: Actor, now: datetime
) -> Step:
    """End an open offer and free its place. `moves` are the offer's and the application's."""
    with db.session.no_autoflush:  # constraints hold only after all changes
        OFFER.make(moves[0], offer, actor=actor, now=now)
        step = APPLICATION.make(moves[1], offer.application, actor=actor, now=now)
        offer.answered_at, offer.answer_note = now, note
    db.session.flush()
    places.give_back(offer.cohort_id)
    release_aid(offer)
    return step


def record_for_applicant(
    action: ApplicationAction,
    offer: Offer,
    step: Step,
    *,
    note: str = "",
    actor: Actor,
    now: datetime,
) -> None:
    """Record in the application's timeline what became of its offer."""
    application = offer.application
    about = AuditContext(organisation_id=application.organisation_id, step=step, note=note)
    audit.record(action, application, actor=actor, now=now, about=about)


def promote_applicant(
    application: Application, *, reason: str = "", actor: Actor, now: datetime
) -> Offer:
    """Offer a free place to the next on the waiting list, or to another with a reason."""
    lock(application)
    cohort = cohort_queries.lock_cohort(application.call.cohort_id)
    is_next = queries.next_on_waiting_list(cohort.id) is application
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = APPLICATION.make("promote", application, actor=actor, now=now)
        application.waiting_rank = None
        if refused := rules.out_of_turn(is_next=is_next, reason=reason):
            raise Refused(refused)
        offer = make_offer(application, now=now)
    support.hold_package(offer, now=now)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.OFFERED, application, actor=actor, now=now, about=about)
    if not is_next:
        passed = AuditContext(internal=True, note=reason)
        audit.record(
            ApplicationAction.OUT_OF_TURN, application, actor=actor, now=now, about=passed
        )  # fmt: skip
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.waiting_list_offer(offer, people))
    return offer


def release_applicant(
    application: Application,
    *,
    message: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Take an applicant off the waiting list for good, and say why."""
    lock(application)
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = APPLICATION.make("release", application, actor=actor, now=now)
        application.waiting_rank = None
        application.closed_reason = message
        application.save_reason(by_language)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.RELEASED, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.release_notice(application, people))


def remind_of_offer(offer: Offer, *, actor: Actor, now: datetime) -> bool:
    """Remind of an offer whose end comes near, once for each of the times that we remind at."""
    lock(offer)
    name = rules.offer_reminder_of(offer, now=now)
    if name is None or offer.state is not OfferState.OPEN or was_reminded(offer.id, name):
        return False
    db.session.add(Reminder(subject_id=offer.id, rule=name, sent_at=now))
    application = offer.application
    audit.record(ApplicationAction.OFFER_REMINDED, application, actor=actor, now=now)
    mail.queue(*letters.reminder(offer, applicants_to_notify(application, now=now)))
    return True


#: The names of earlier versions, which other programs may use.
accept = accept_offer
decline = decline_offer
lapse = lapse_offer
release = release_applicant
remind = remind_of_offer
