"""Readmission of a company whose participation has ended."""

from datetime import datetime

from portal.core.errors import NotAllowed, Refused, require_found
from portal.core.wording import N_, Bilingual, Quotation, Sentence, quote_reason
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Application,
    ApplicationState,
    AuditEvent,
    Milestone,
    Participation,
)
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.queries import cohort_endings as queries
from portal.programmes.queries.applications import live_application
from portal.programmes.queries.cohorts import lock_waiting_applications
from portal.programmes.queries.organisations import lock_organisation
from portal.programmes.rules.cohorts import LEFT, MERGED
from portal.programmes.rules.offers import COHORT_OVER, OVER, no_free_place
from portal.programmes.service import mentorings, milestones, support
from portal.programmes.service.cohort_endings import reinstate_milestone, reinstate_participation
from portal.programmes.service.cohort_sessions import calendars_follow
from portal.programmes.service.cohorts import end_waits
from portal.programmes.service.copies import take_files_back
from portal.programmes.workflow import APPLICATION

NOT_GONE = Sentence(N_("This company has not left the cohort."))


def why_not_readmitted(participation: Participation) -> Sentence | None:
    """Say that a company has not left, is merged, or that its cohort is over, if so."""
    if queries.last_departure(participation) is None:
        return NOT_GONE
    if participation.cohort.state in OVER:
        return COHORT_OVER
    return MERGED if participation.organisation.merged_into_id else None


def why_no_place(participation: Participation) -> Sentence | None:
    """Say that no place is free for a company that left early, if so. Others have kept theirs."""
    return no_free_place(participation.cohort) if participation.state in LEFT else None


def readmit_company(
    participation: Participation,
    *,
    reason: str,
    by_language: Bilingual | None = None,
    declared: bool = True,
    actor: Actor,
    now: datetime,
) -> None:
    """Let a company take part again as before it left, while there is a place for it.

    One that was put back on the waiting list waits no more; a withdrawn application stands again.
    Aid is granted again only if the company has `declared` what it had from others.
    """
    if not policy.guides_company(actor, participation):
        raise NotAllowed
    ids = participation.cohort_id, participation.organisation_id
    lock_organisation(participation.organisation_id)
    waiting = lock_waiting_applications(*ids)
    came_by = participation.application
    if came_by and came_by.state is ApplicationState.WITHDRAWN:  # others are locked after cohorts
        accept_again(came_by, actor=actor, now=now)
    lock(participation)
    if refusal := why_not_readmitted(participation):
        raise Refused(refusal)
    if not declared:
        support.require_nothing_taken_back(participation)
    departure = require_found(queries.last_departure(participation))
    why = quote_reason(reason, by_language)
    with calendars_follow(participation.cohort, now=now):
        reinstate_participation(participation, departure, reason=why, actor=actor, now=now)
    bring_back_parts(participation, departure, reason=why, actor=actor, now=now)
    milestones.give_time_after_pause(participation, actor=actor, now=now)
    end_waits(participation, waiting, actor=actor, now=now)


def accept_again(application: Application, *, actor: Actor, now: datetime) -> None:
    """Let a withdrawn application stand again, unless it is cleared or another has followed it."""
    lock(application)
    is_whole = application.state is ApplicationState.WITHDRAWN and not application.cleared_at
    if is_whole and not live_application(application.call, application.organisation_id):
        step = APPLICATION.make("accept_again", application, actor=PORTAL, now=now)
        application.closed_reason = ""
        take_files_back(application)
        about = AuditContext(organisation_id=application.organisation_id, step=step)
        action = ApplicationAction.ACCEPTED_AGAIN
        audit.record(action, application, actor=actor, now=now, about=about)


def bring_back_parts(
    participation: Participation,
    departure: AuditEvent,
    *,
    reason: Quotation | str,
    actor: Actor,
    now: datetime,
) -> None:
    """Let a company go on with the milestones and the mentors that it had."""
    for event in queries.ended_with(participation.cohort, departure):
        milestone = db.session.get(Milestone, event.subject_id)
        if milestone and milestone.participation_id == participation.id:
            reinstate_milestone(milestone, event, reason=reason, actor=actor, now=now)
    for mentoring in queries.mentorings_ended_with(participation.cohort, departure):
        if mentoring.participation_id == participation.id:
            mentorings.resume_mentoring(mentoring, actor=actor, now=now)
