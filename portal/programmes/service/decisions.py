"""Assessment of a submitted application: checklist, intake, decision and publication."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from portal.core.errors import Clash, Mistake, Refused
from portal.core.wording import N_, Bilingual, Quotation, Sentence, quote_reason
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationDecision,
    CallStage,
    DecisionState,
    EligibilityCheck,
    Outcome,
)
from portal.platform import audit, language, mail
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.organisations import MERGED
from portal.platform.versions import require_version
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.mails import decisions as letters
from portal.programmes.mails.calls import decision_day_moved
from portal.programmes.queries import decisions as queries
from portal.programmes.queries.applications import applicants_to_notify, live_application
from portal.programmes.queries.cohorts import earlier_place, lock_cohort
from portal.programmes.queries.decisions import Checklist, ChecklistItem
from portal.programmes.queries.organisations import lock_organisation
from portal.programmes.queries.stages import stages
from portal.programmes.rules import answers as answer_rules, calls as call_rules, decisions as rules
from portal.programmes.rules.applications import promised_on
from portal.programmes.rules.reopenings import being_corrected
from portal.programmes.rules.stages import next_stage
from portal.programmes.service import corrections, offers, support
from portal.programmes.service.copies import take_files_back
from portal.programmes.service.permissions import require_permission
from portal.programmes.service.results import drop_barred_score, enter_stage
from portal.programmes.service.withdrawal import release_interview_time
from portal.programmes.workflow import APPLICATION, DECISION

NOTHING_APPROVED = Sentence(N_("No decision is approved yet, so there is nothing to publish."))
OTHERS = Sentence(
    N_("Decisions were approved or taken back since you opened this page. Look again, then"
       " publish.")
)  # fmt: skip
REWORDED = Sentence(
    N_("The decision or a reviewer’s comment has changed since you opened this page. Read it once"
       " more, then approve.")
)  # fmt: skip
LED_TO_PLACE = Sentence(N_("It led to a place. Take the company back into its cohort instead."))
APPLIED_ANEW = Sentence(N_("The company has another application to this call. Assess that one."))
LAST_STAGE = Sentence(N_("There is no stage after this one. Decide about the application."))
MOVES = {
    Outcome.ADVANCE: "advance",
    Outcome.OFFER: "offer",
    Outcome.WAITLIST: "waitlist",
    Outcome.UNSUCCESSFUL: "turn_down",
    Outcome.INELIGIBLE: "exclude",
}


@dataclass(frozen=True, kw_only=True)
class Check:
    """The result of one checklist item."""

    met: bool
    note: str = ""


@dataclass(frozen=True, kw_only=True)
class DecisionWords:
    """What is decided. The applicant reads the feedback; the rationale stays with staff.

    `waiting_rank` is the requested place on the waiting list; without one it is the last.
    `by_language` has the feedback in the languages in which it was written.
    """

    outcome: Outcome
    feedback: str = ""
    rationale: str = ""
    waiting_rank: int | None = None
    by_language: Bilingual | None = None


def fill_checklist(
    application: Application,
    checks: Mapping[UUID, Check],
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Say of each criterion whether the application meets it. `version` is what was on screen."""
    require_permission(policy.assesses_application(actor, application))
    lock(application)
    if reason := rules.not_checkable(application):
        raise Refused(reason)
    checklist = queries.checklist(application)
    if version is not None and version != checklist.version:
        raise Clash(field_values(checklist), version=checklist.version)
    for item in checklist.items:
        check = checks.get(item.criterion.id)
        if check is not None:
            save_check(item, check, application, actor=actor, now=now)
    about = AuditContext(internal=True)
    audit.record(ApplicationAction.CHECKED, application, actor=actor, now=now, about=about)


def save_check(
    item: ChecklistItem, check: Check, application: Application, *, actor: Actor, now: datetime
) -> None:
    """Save one checklist item, if it changed."""
    saved = item.check
    if saved is None:
        saved = EligibilityCheck(application_id=application.id, criterion_id=item.criterion.id)
        db.session.add(saved)
    elif (saved.met, saved.note) == (check.met, check.note):
        return
    saved.met, saved.note = check.met, check.note
    saved.checked_by_id, saved.checked_at = actor.id, now


def field_values(checklist: Checklist) -> dict[str, object]:
    """Return the checklist as saved, by the names of the form's fields."""
    values: dict[str, object] = {}
    for item in checklist.items:
        if item.check:
            values[f"met_{item.criterion.id.hex}"] = "yes" if item.check.met else "no"
            values[f"note_{item.criterion.id.hex}"] = item.check.note
    return values


def take_in(
    application: Application, *, seen: int | None = None, actor: Actor, now: datetime
) -> None:
    """Take an application into assessment, once its checklist is filled in.

    `seen` is the number of the revision that was read.
    """
    lock(application)
    corrections.require_newest(application, seen)
    correctable = not answer_rules.not_answerable(application, now=now)
    step = APPLICATION.make("take_in", application, actor=actor, now=now)
    if reason := call_rules.checklist_open(complete=queries.checklist(application).complete):
        raise Refused(reason)
    promised = promised_on(application)
    enter_first_stage(application)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.TAKEN_IN, application, actor=actor, now=now, about=about)
    if correctable:  # this letter names the day too
        corrections.announce_end(application, now=now)
    elif promised_on(application) > promised and promised_on(application) >= today(now=now):
        people = applicants_to_notify(application, now=now)
        mail.queue(*decision_day_moved(application, people, before=promised))


def enter_first_stage(application: Application) -> None:
    """Put an application that is in no stage into the first, if the call has any."""
    if application.stage_id is None and (first := next(iter(stages(application.call)), None)):
        enter_stage(application, first)


def prepare_decision(
    application: Application,
    words: DecisionWords,
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> ApplicationDecision:
    """Prepare a decision, or reword the one that is prepared; the applicant learns nothing of it.

    Whoever worded it last has prepared it, and somebody else has to approve it. `version` is that
    of the prepared decision on the screen, 0 when there was none.
    """
    require_permission(policy.assesses_application(actor, application))
    lock(application)
    db.session.refresh(application, ["reopening"])
    if reason := rules.not_assessed(application) or being_corrected(application, now=now):
        raise Refused(reason)
    if words.outcome is Outcome.ADVANCE and stage_after(application) is None:
        raise Mistake("outcome", LAST_STAGE)
    if reason := rules.without_feedback(words.outcome, words.feedback):
        raise Mistake("feedback", reason)
    decision = queries.lock_pending_decision(application)
    if decision is None:
        decision = ApplicationDecision(application=application, created_at=now)
        db.session.add(decision)
    else:
        require_unchanged(decision, version)
    decision.outcome, decision.rationale = words.outcome, words.rationale
    decision.feedback = words.feedback
    decision.save_reason(words.by_language)
    decision.waiting_rank = words.waiting_rank if words.outcome is Outcome.WAITLIST else None
    decision.prepared_by_id = actor.id
    about = AuditContext(internal=True)
    audit.record(
        ApplicationAction.DECISION_PREPARED, application, actor=actor, now=now, about=about
    )
    return decision


def require_unchanged(decision: ApplicationDecision, version: int | None) -> None:
    """Refuse to reword what is approved, or what somebody else reworded first."""
    if reason := rules.already_approved(decision):
        raise Refused(reason)
    if version is not None:
        require_version(decision, version, theirs=decision_values(decision))


def decision_values(decision: ApplicationDecision) -> dict[str, object]:
    """Return a decision as saved, by the names of the form's fields."""
    names = ("outcome", "rationale", "waiting_rank")
    values: dict[str, object] = {name: getattr(decision, name) for name in names}
    feedback = decision.quote_reason(decision.feedback)
    texts = language.in_order(feedback) if isinstance(feedback, Quotation) else (feedback, "")
    return values | {"feedback": texts[0], "reason_again": texts[1]}


def approve_decision(
    decision: ApplicationDecision, *, seen: int | None = None, actor: Actor, now: datetime
) -> bool:
    """Approve a decision that somebody else prepared, and return whether it is approved.

    `seen` is the version that was read. Idempotent. If the preparer has lost the permission, the
    actor becomes the preparer instead, and another approval is needed.
    """
    lock(decision.application)
    lock(decision)
    if decision.state is DecisionState.APPROVED and decision.approved_by_id == actor.id:
        return True
    waits = decision.state is DecisionState.DRAFT
    if waits and seen is not None and seen != decision.version:
        raise Mistake("edited_version", REWORDED)
    if waits and not still_counts(
        decision.prepared_by_id, policy.prepares_decision, decision, now=now
    ):
        take_over(decision, actor=actor, now=now)
        return False
    DECISION.make("approve", decision, actor=actor, now=now)
    decision.approved_by_id, decision.approved_at = actor.id, now
    record_for_staff(ApplicationAction.DECISION_APPROVED, decision, actor=actor, now=now)
    return True


def take_over(decision: ApplicationDecision, *, actor: Actor, now: datetime) -> None:
    """Make the actor the preparer of a decision, without changing it."""
    require_permission(policy.approves_decision(actor, decision))
    decision.prepared_by_id = actor.id
    record_for_staff(ApplicationAction.DECISION_TAKEN_OVER, decision, actor=actor, now=now)


def revoke_decision(decision: ApplicationDecision, *, actor: Actor, now: datetime) -> None:
    """Revoke a decision that is not published."""
    lock(decision.application)
    lock(decision)
    DECISION.make("revoke", decision, actor=actor, now=now)
    record_for_staff(ApplicationAction.DECISION_REVOKED, decision, actor=actor, now=now)


def record_for_staff(
    action: ApplicationAction, decision: ApplicationDecision, *, actor: Actor, now: datetime
) -> None:
    """Record an internal event in the application's timeline."""
    about = AuditContext(internal=True)
    audit.record(action, decision.application, actor=actor, now=now, about=about)


def publish_decision(decision: ApplicationDecision, *, actor: Actor, now: datetime) -> None:
    """Let an approved decision take effect, and tell the applicant."""
    lock(decision.application)
    lock(decision)
    apply_decision(decision, actor=actor, now=now)


def publish_all(
    approved: queries.ApprovedDecisions, *, seen: str | None = None, actor: Actor, now: datetime
) -> int:
    """Publish every approved decision of a call, and return how many.

    Only offers wait whose aid cannot be given today.
    """
    queries.lock_applications([each.application_id for each in approved.decisions])
    for decision in approved.decisions:
        lock(decision)
    if not approved.decisions:
        raise Refused(NOTHING_APPROVED)
    if seen is not None and seen != approved.fingerprint:
        raise Mistake("seen", OTHERS)
    cohort = lock_cohort(approved.call.cohort_id)
    if reason := rules.too_few_places(approved.offers, cohort.capacity - cohort.held):
        raise Refused(reason)
    published, in_order = 0, approved.in_order
    separate_ties(in_order)
    for decision in in_order:
        if not waits_for_aid(decision, now=now):
            apply_decision(decision, actor=actor, now=now)
            published += 1
    return published


def separate_ties(in_order: Sequence[ApplicationDecision]) -> None:
    """Give the next place on the waiting list to the second of two that ask for the same."""
    last = 0
    for decision in in_order:
        if decision.waiting_rank:
            last = decision.waiting_rank = max(decision.waiting_rank, last + 1)


def waits_for_aid(decision: ApplicationDecision, *, now: datetime) -> bool:
    """Tell whether a decision offers a place whose aid cannot be given today."""
    offers_place = decision.outcome is Outcome.OFFER
    return offers_place and support.why_not_today(decision.application, now=now) is not None


def apply_decision(decision: ApplicationDecision, *, actor: Actor, now: datetime) -> None:
    """Move the application to where the decision leads, and write to the applicant."""
    application, offer = decision.application, None
    with db.session.no_autoflush:  # constraints hold only after all changes
        DECISION.make("publish", decision, actor=actor, now=now)
        decision.published_at = now
        step = APPLICATION.make(MOVES[decision.outcome], application, actor=actor, now=now)
        if decision.outcome is Outcome.WAITLIST:
            rank = offers.assign_waiting_rank(application, decision.waiting_rank)
            application.waiting_rank = rank
        if decision.outcome is Outcome.OFFER:
            offer = offers.make_offer(application, decision=decision, now=now)
    if offer is not None:
        support.hold_package(offer, now=now)
    talk = release_interview_time(application, now=now)
    if decision.outcome is Outcome.ADVANCE:
        advance_application(application)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    action = ApplicationAction.DECISION_PUBLISHED
    audit.record(action, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    is_overdue = promised_on(application) < today(now=now)
    mail.queue(
        *letters.decision_notice(
            application, decision, offer, people=people, talk=talk, is_overdue=is_overdue
        )
    )


def why_no_second_look(application: Application) -> Sentence | None:
    """Say that an applicant is gone, or that it got a place: nobody is offered a second one."""
    if application.organisation.merged_into_id:
        return MERGED
    place = earlier_place(application)
    return LED_TO_PLACE if place and place.application_id == application.id else None


def assess_again(
    application: Application,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Assess once more what was decided by mistake, and tell the applicant why."""
    lock_organisation(application.organisation_id)
    lock(application)
    applicant_id = application.organisation.merged_into_id or application.organisation_id
    other = live_application(application.call, applicant_id)
    if other is not None and other is not application:
        raise Refused(APPLIED_ANEW)
    if refusal := why_no_second_look(application):
        raise Refused(refusal)
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = APPLICATION.make("assess_again", application, actor=actor, now=now)
        application.waiting_rank, application.closed_reason = None, ""
    application.save_reason(None)
    enter_first_stage(application)
    drop_barred_score(application, actor=actor, now=now)
    take_files_back(application)
    about = AuditContext(organisation_id=application.organisation_id, step=step, note=reason)
    audit.record(ApplicationAction.ASSESSED_AGAIN, application, actor=actor, now=now, about=about)
    why = quote_reason(reason, by_language)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.assessed_again(application, why, people))


def advance_application(application: Application) -> None:
    """Let an application reach the next stage. Raises Refused when there is none any more."""
    stage = stage_after(application)
    if stage is None:
        raise Refused(LAST_STAGE)
    enter_stage(application, stage)


def stage_after(application: Application) -> CallStage | None:
    """Return the stage that comes after the one that an application has reached."""
    return next_stage(stages(application.call), application.stage)
