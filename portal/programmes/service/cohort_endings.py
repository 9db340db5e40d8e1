"""Ending a cohort with all that is open in it, and reopening it."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import select

from portal.aid.service.ledger import release_room as release_aid
from portal.core.errors import Mistake, Refused
from portal.core.wording import Bilingual, Quotation, quote_reason
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Application,
    ApplicationState,
    AuditEvent,
    Call,
    CallState,
    Cohort,
    CohortState,
    FigureRequest,
    FigureRequestState,
    Milestone,
    Participation,
    ParticipationState,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.programmes import places
from portal.programmes.audit_actions import (
    ApplicationAction,
    CohortAction,
    FigureAction,
    ProgrammeAction,
)
from portal.programmes.mails import cohort_endings as letters, reviews as review_letters
from portal.programmes.mails.interviews import times_offered, with_talk_off
from portal.programmes.queries import cohort_endings as queries, cohort_sessions as session_queries
from portal.programmes.queries.applications import applicants_to_notify, live_application
from portal.programmes.queries.cohorts import lock_cohort, people_to_sign, why_it_joined
from portal.programmes.queries.decisions import lock_pending_decision
from portal.programmes.queries.figure_requests import CALL as CALL_REMINDER, UNANSWERED
from portal.programmes.queries.interviews import free_times, taken_time
from portal.programmes.queries.offers import lock_open_offer
from portal.programmes.queries.reviews import reviewers_who_owe
from portal.programmes.rules import cohort_endings as rules
from portal.programmes.rules.calls import too_late
from portal.programmes.rules.figure_times import SILENT_AFTER, is_same_time
from portal.programmes.service import (
    cohort_sessions,
    cohorts,
    decisions,
    figure_requests,
    mentorings,
    milestones,
    support,
)
from portal.programmes.service.deadlines import forget_reminder
from portal.programmes.service.extensions import announce_cancellation, announce_resumption
from portal.programmes.service.results import drop_barred_score
from portal.programmes.service.withdrawal import end_open_application, release_interview_time
from portal.programmes.workflow import (
    APPLICATION,
    CALL,
    COHORT,
    FIGURES,
    MILESTONE,
    OFFER,
    PARTICIPATION,
)

MERGED = Bilingual(
    "The company was merged with another in this cohort.",
    "Bedriften ble slått sammen med en annen i dette kullet.",
)
#: The moves that end a participation or a call, by audit action.
ENDINGS = {
    CohortAction.GRADUATED.value: "graduate",
    CohortAction.FINISHED.value: "finish",
    CohortAction.LEFT.value: "leave",
    CohortAction.TERMINATED.value: "terminate",
    ProgrammeAction.CALL_CANCELLED.value: "cancel",
    ProgrammeAction.CALL_DECIDED.value: "decide",
}


@dataclass(frozen=True, kw_only=True)
class ClosingPlan:
    """What becomes of those who are in a cohort when it ends.

    `graduates` are the participations that graduate, `finishers` those that stayed to the end and
    do not, `leavers` those that have left; the others end with the cohort. All but graduates read
    the `reason`, as applicants do, and those whose milestones are dropped; `by_language` has it as
    it was written. Of those who owe figures, somebody calls the `called`, the `excused` owe them no
    more because of the `excuse`, and the others are asked still. `seen` is the fingerprint of what
    was open on the screen.
    """

    reason: str
    graduates: Collection[UUID] = ()
    finishers: Collection[UUID] = ()
    leavers: Collection[UUID] = ()
    called: Collection[UUID] = ()
    excused: Collection[UUID] = ()
    excuse: str = ""
    seen: str | None = None
    by_language: Bilingual | None = None


def end_cohort(
    cohort: Cohort,
    move: str,
    plan: ClosingPlan | None = None,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Complete or cancel a cohort. If anything is open in it, a plan must say how that ends."""
    locked = queries.lock_parts(cohort)
    parts = queries.open_parts(cohort)
    if plan is None and not parts.is_empty(now=now):
        raise Refused(rules.STILL_OPEN)
    plan = plan or ClosingPlan(reason="")
    if plan.seen is not None and plan.seen != parts.fingerprint:
        raise Mistake("seen", rules.OTHERS)
    if ours := rules.own_part(locked.organisation_ids, actor=actor):
        raise Refused(ours)
    step = COHORT.make(move, cohort, actor=actor, now=now)
    for session in session_queries.sessions_to_cancel(cohort, now=now):
        cohort_sessions.cancel_session(session, actor=actor, now=now)
    for participation in locked.participations:
        end_participation(participation, plan, actor=actor, now=now)
        close_figure_requests(participation, plan, actor=actor, now=now)
    announce_end_of_calls(locked.calls, plan, now=now)
    for application in locked.applications:
        end_application(application, plan, actor=actor, now=now)
    for call in locked.calls:
        end_call(call, plan.reason, actor=actor, now=now)
    about = AuditContext(step=step, note=plan.reason)
    audit.record(ProgrammeAction.COHORT_MOVED, cohort, actor=actor, now=now, about=about)


def announce_end_of_calls(calls: Sequence[Call], plan: ClosingPlan, *, now: datetime) -> None:
    """Tell reviewers who owe reviews, and who has more time to apply. Before applications end."""
    for call in calls:
        mail.queue_to_notified(*map(review_letters.call_cancelled, reviewers_who_owe(call.id)))
        announce_cancellation(call, quote_reason(plan.reason, plan.by_language), now=now)


def end_participation(
    participation: Participation, plan: ClosingPlan, *, actor: Actor, now: datetime
) -> None:
    """End a participation as the plan says: graduate, finish, leave or terminate."""
    reason, texts = plan.reason, plan.by_language
    if participation.id in {*plan.graduates, *plan.finishers}:
        milestones.drop_open(participation, reason=reason, by_language=texts, actor=actor, now=now)
        if participation.id in plan.graduates:
            cohorts.move_participation(participation, "graduate", actor=actor, now=now)
        else:
            cohorts.move_participation(
                participation, "finish", reason=reason, by_language=texts, actor=actor, now=now
            )
            people = cohorts.people_to_tell(participation, now=now)
            why = quote_reason(reason, texts)
            mail.queue(*letters.company_finished(participation, people, reason=why))
    elif participation.id in plan.leavers:
        cohorts.leave_cohort(
            participation, reason=reason, by_language=texts, alone=False, actor=actor, now=now
        )
    else:
        cohorts.terminate_participation(
            participation, reason=reason, by_language=texts, alone=False, actor=actor, now=now
        )


def end_places_of_duplicate(organisation_id: UUID, *, now: datetime) -> None:
    """End the places that stayed with a merged company, and waive the figures that it owes."""
    places_left = select(Participation).where(Participation.organisation_id == organisation_id)
    for participation in db.session.scalars(places_left.order_by(Participation.id)).all():
        if participation.left_on is None:
            cohorts.end_participation(
                participation, "terminate", reason=MERGED.en, actor=PORTAL, now=now
            )
            participation.save_reason(MERGED)
        for request in queries.lock_owed_figures(participation):
            figure_requests.waive_request(request, actor=PORTAL, now=now)
    unanswered = select(FigureRequest).where(
        FigureRequest.organisation_id == organisation_id, FigureRequest.state.in_(UNANSWERED)
    )
    for request in db.session.scalars(unanswered).all():  # on a place that went to its buyer
        figure_requests.waive_request(request, actor=PORTAL, now=now)


def close_figure_requests(
    participation: Participation, plan: ClosingPlan, *, actor: Actor, now: datetime
) -> None:
    """Waive a company's open figure requests, or ask for a phone call about the latest."""
    if participation.id not in {*plan.called, *plan.excused}:
        return
    owed = sorted(queries.lock_owed_figures(participation), key=lambda request: request.as_of)
    if participation.id in plan.called:
        for latest in owed[-1:]:  # none, where the company has answered meanwhile
            figure_requests.ask_for_call(latest, now=now)
        return
    for request in owed:
        figure_requests.waive_request(request, reason=plan.excuse, actor=actor, now=now)


def end_application(
    application: Application, plan: ClosingPlan, *, actor: Actor, now: datetime
) -> None:
    """End an application that can lead to no place any more, with its offer, and say why."""
    reason = plan.reason
    if decision := lock_pending_decision(application):
        decisions.revoke_decision(decision, actor=actor, now=now)
    offer = lock_open_offer(application)
    with db.session.no_autoflush:  # constraints hold only after all changes
        if offer is not None:
            OFFER.make("revoke", offer, actor=actor, now=now)
            offer.answered_at, offer.answered_by_id, offer.answer_note = now, actor.id, reason
            offer.save_reason(plan.by_language)
        step = end_open_application(application, actor=actor, now=now)
        application.waiting_rank, application.closed_reason = None, reason
        application.save_reason(plan.by_language)
    if offer is not None:
        db.session.flush()
        places.give_back(offer.cohort_id)
        release_aid(offer)
    about = AuditContext(organisation_id=application.organisation_id, step=step, note=reason)
    audit.record(ApplicationAction.COHORT_OVER, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    written = letters.application_ended(application, people, offered=offer is not None)
    talk = release_interview_time(application, now=now)
    mail.queue(*with_talk_off(written, talk, application.call.zone))


def end_call(call: Call, reason: str, *, actor: Actor, now: datetime) -> None:
    """Close a call as decided when its time was up, and cancel it otherwise."""
    closed = call.state is CallState.PUBLISHED and call.closes_at <= now
    step = CALL.make("decide" if closed else "cancel", call, actor=actor, now=now)
    action = ProgrammeAction.CALL_DECIDED if closed else ProgrammeAction.CALL_CANCELLED
    audit.record(action, call, actor=actor, now=now, about=AuditContext(step=step, note=reason))


def reopen_cohort(
    cohort: Cohort,
    *,
    reason: str,
    by_language: Bilingual | None = None,
    declared: bool = True,
    actor: Actor,
    now: datetime,
) -> None:
    """Bring back a cohort that somebody else ended, with all that ended with it.

    Aid is granted again only if the companies have `declared` what they had from others.
    """
    queries.lock_places(cohort)
    lock_cohort(cohort.id)
    ending = queries.last_ending(cohort)
    ended = queries.ended_with(cohort, ending)
    concerned = [event.organisation_id for event in ended]
    another = rules.not_reopened(ending, actor=actor) or rules.own_part(concerned, actor=actor)
    if another:
        raise Refused(another)
    move = "complete" if cohort.state is CohortState.COMPLETED else "cancel"
    step = COHORT.undo(move, cohort, ending and ending.before or "", actor=actor)
    about = AuditContext(step=step, note=reason)
    audit.record(ProgrammeAction.COHORT_REOPENED, cohort, actor=actor, now=now, about=about)
    why = quote_reason(reason, by_language)
    reinstate_all(ended, reason=why, declared=declared, actor=actor, now=now)
    restore_mentorings_and_sessions(cohort, ending, actor=actor, now=now)


def reinstate_all(
    ended: Sequence[AuditEvent],
    *,
    reason: Quotation | str,
    declared: bool = True,
    actor: Actor,
    now: datetime,
) -> None:
    """Bring back what ended with a cohort, with more time for what came due meanwhile."""
    drafts_last = sorted(ended, key=lambda event: event.before == ApplicationState.DRAFT.value)
    for event in drafts_last:  # of two applications of one company, one that was sent goes on
        kind, bring_back = REINSTATED[event.subject_type]
        row = db.session.get_one(kind, event.subject_id)
        lock(row)
        if row.state.value == ended_as(event):  # else it has moved on by itself
            if isinstance(row, Participation) and not declared:
                support.require_nothing_taken_back(row)
            bring_back(row, event, reason=reason, actor=actor, now=now)
    for event in ended:  # once their milestones are back, too
        if event.subject_type == Participation.__tablename__:
            participation = db.session.get_one(Participation, event.subject_id)
            milestones.give_time_after_pause(participation, actor=actor, now=now)
        elif event.subject_type == Call.__tablename__:  # and their applications
            reviewers = reviewers_who_owe(event.subject_id)
            mail.queue_to_notified(*map(review_letters.call_resumed, reviewers))
            announce_resumption(db.session.get_one(Call, event.subject_id), now=now)


def restore_mentorings_and_sessions(
    cohort: Cohort, ending: AuditEvent | None, *, actor: Actor, now: datetime
) -> None:
    """Restore the mentorings and sessions that ended with the cohort."""
    if ending is None:
        return
    for mentoring in queries.mentorings_ended_with(cohort, ending):
        mentorings.resume_mentoring(mentoring, actor=actor, now=now)
    for session in session_queries.sessions_cancelled_at(cohort, ending.at, now=now):
        cohort_sessions.bring_back(session, actor=actor, now=now)


def ended_as(event: AuditEvent) -> str:
    """Return the state in which something ended with its cohort.

    Older audit events record applications that ended with a cohort as withdrawn.
    """
    if event.after != ApplicationState.WITHDRAWN.value:
        return event.after or ""
    unsent = event.before == ApplicationState.DRAFT.value
    return (ApplicationState.LAPSED if unsent else ApplicationState.UNSUCCESSFUL).value


def plain_text(reason: Quotation | str) -> str:
    """Return a reason as the plain text of an audit note."""
    return reason if isinstance(reason, str) else reason.en or reason.nb


def reinstate_participation(
    participation: Participation,
    event: AuditEvent,
    *,
    reason: Quotation | str,
    actor: Actor,
    now: datetime,
) -> None:
    """Let a company take part again as it did. One that left early needs its place again."""
    stayed = participation.state in {ParticipationState.GRADUATED, ParticipationState.FINISHED}
    move, before = ENDINGS[event.action], event.before or ""
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = PARTICIPATION.undo(move, participation, before, actor=actor)
        left_on, participation.left_on = participation.left_on, None
        ends_on = participation.cohort.ends_on
        was_the_end = stayed and ends_on < today(now=now) and is_same_time(left_on, ends_on)
        if left_on and left_on < ends_on and not was_the_end:  # else its last day is about the same
            figure_requests.count_as_during(participation, actor=actor, now=now)
        participation.reason = why_it_joined(participation)
        participation.save_reason(None)
    db.session.flush()
    if not stayed:
        places.take_place(participation.cohort_id)
    support.bring_back(participation, actor=actor, now=now)
    support.catch_up_agreement(participation, since=event.at, now=now)
    for request in queries.lock_owed_figures(participation):
        forget_reminder(request.id, CALL_REMINDER)
    figure_requests.stop_comparing(participation, now=now)
    about = AuditContext(
        organisation_id=participation.organisation_id, step=step, note=plain_text(reason)
    )
    audit.record(CohortAction.REINSTATED, participation, actor=actor, now=now, about=about)
    signers = people_to_sign(participation, now=now)
    others = [p for p in cohorts.people_to_tell(participation, now=now) if p not in signers]
    mail.queue(*letters.company_reinstated(participation, others, reason=reason))
    mail.queue(*letters.company_reinstated(participation, signers, reason=reason, to_sign=True))


def reinstate_milestone(
    milestone: Milestone, event: AuditEvent, *, reason: Quotation | str, actor: Actor, now: datetime
) -> None:
    """Let a company go on with a milestone that was dropped when it graduated."""
    step = MILESTONE.undo("drop", milestone, event.before or "", actor=actor)
    milestones.forget_note(milestone)
    milestones.forget_former_owner(milestone, now=now)
    about = milestones.audit_context(
        milestone, actor=actor, step=step, note=plain_text(reason), own=False
    )
    audit.record(CohortAction.MILESTONE_REOPENED, milestone, actor=actor, now=now, about=about)


def reinstate_figures(
    request: FigureRequest,
    event: AuditEvent,
    *,
    reason: Quotation | str,
    actor: Actor,
    now: datetime,
) -> None:
    """Let a company be asked again for figures that were given up, with time if it ran out."""
    if event.before == FigureRequestState.RETURNED.value and request.answered_at is None:
        return  # it was asked anew since, and given up once more
    step = FIGURES.undo("waive", request, event.before or "", actor=actor)
    if today(now=event.at) <= request.due_on < today(now=now):
        figure_requests.extend_deadline(request, today(now=now) + 2 * SILENT_AFTER)
    about = AuditContext(
        organisation_id=request.organisation_id, step=step, note=plain_text(reason)
    )
    audit.record(FigureAction.ASKED_AGAIN, request, actor=actor, now=now, about=about)


def reinstate_application(
    application: Application,
    event: AuditEvent,
    *,
    reason: Quotation | str,
    actor: Actor,
    now: datetime,
) -> None:
    """Let an application go on as it was; who had an offer or waited for one is assessed again."""
    if application.cleared_at is not None or application.organisation.merged_into_id:
        return  # nothing is left to send or assess, or nobody who applies
    if live_application(application.call, application.organisation_id):
        return  # two applicants were merged since
    was_promised = event.before in {state.value for state in queries.PROMISED}
    before = ApplicationState.IN_REVIEW.value if was_promised else event.before or ""
    move = "end_unsent" if before == ApplicationState.DRAFT.value else "end_unanswered"
    application.closed_reason = ""
    application.save_reason(None)
    if move == "end_unsent" and too_late(application, now=now):
        return  # it would lapse at once; more time opens it again
    step = APPLICATION.undo(move, application, before, actor=actor)
    drop_barred_score(application, actor=actor, now=now)
    about = AuditContext(
        organisation_id=application.organisation_id, step=step, note=plain_text(reason)
    )
    audit.record(ApplicationAction.REINSTATED, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.application_reinstated(application, people, reason=reason))
    chooses = application.state is ApplicationState.IN_REVIEW and not taken_time(application)
    if chooses and free_times(application, now=now):
        mail.queue(*times_offered(application, people))


def reinstate_call(
    call: Call, event: AuditEvent, *, reason: Quotation | str, actor: Actor, now: datetime
) -> None:
    """Let a call go on as its dates say."""
    step = CALL.undo(ENDINGS[event.action], call, event.before or "", actor=actor)
    about = AuditContext(step=step, note=plain_text(reason))
    audit.record(ProgrammeAction.CALL_REOPENED, call, actor=actor, now=now, about=about)


#: How what ended with a cohort comes back, by its table.
REINSTATED: Mapping[str, tuple[type[Any], Callable[..., None]]] = {
    Participation.__tablename__: (Participation, reinstate_participation),
    Application.__tablename__: (Application, reinstate_application),
    Call.__tablename__: (Call, reinstate_call),
    Milestone.__tablename__: (Milestone, reinstate_milestone),
    FigureRequest.__tablename__: (FigureRequest, reinstate_figures),
}
