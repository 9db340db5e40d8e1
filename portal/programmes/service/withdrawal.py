"""What ends with a withdrawn application: an offer, a place, a talk, a pending decision."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.aid.service.ledger import release_room as release_aid
from portal.core.wording import Bilingual
from portal.core.workflow import Step
from portal.extensions import db
from portal.models import PORTAL, Actor, Application, ApplicationState
from portal.platform import audit
from portal.platform.audit import AuditContext
from portal.programmes import places
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.queries.cohorts import lock_participation
from portal.programmes.queries.decisions import lock_pending_decision
from portal.programmes.queries.interviews import taken_time
from portal.programmes.queries.offers import lock_open_offer
from portal.programmes.service.cohorts import leave_cohort
from portal.programmes.workflow import APPLICATION, DECISION, OFFER

MERGED = Bilingual(
    "The company was merged with another that applied to this call.",
    "Bedriften ble slått sammen med en annen som har søkt på denne utlysningen.",
)


def end_dependents(application: Application, *, actor: Actor, now: datetime) -> None:
    """End all that depends on an application. Places are given back once for each departure."""
    drop_decision(application, actor=actor, now=now)
    decline_offer(application, actor=actor, now=now)
    end_participation(application, actor=actor, now=now)
    release_interview_time(application, now=now)


def release_interview_time(application: Application, *, now: datetime) -> datetime | None:
    """Free the time that was taken for a talk, if it is still to come, and return it."""
    time = taken_time(application)
    if time is None or time.starts_at <= now:
        return None
    time.application_id = None
    return time.starts_at


def decline_offer(application: Application, *, actor: Actor, now: datetime) -> None:
    """Decline the offer that is still open, if there is one."""
    if (offer := lock_open_offer(application)) is None:
        return
    step = OFFER.make("decline", offer, actor=actor, now=now)
    offer.answered_at, offer.answered_by_id = now, actor.id
    places.give_back(offer.cohort_id)
    release_aid(offer)
    audit.record(
        ApplicationAction.DECLINED, offer, actor=actor, now=now, about=AuditContext(step=step)
    )


def end_participation(application: Application, *, actor: Actor, now: datetime) -> None:
    """Leave the cohort that the application led to, if it did."""
    if participation := lock_participation(application):
        why = application.closed_reason
        leave_cohort(participation, reason=why, actor=actor, now=now)


def drop_decision(application: Application, *, actor: Actor, now: datetime) -> None:
    """Revoke the pending decision, with an internal audit event."""
    if (decision := lock_pending_decision(application)) is None:
        return
    step = DECISION.make("fall_away", decision, actor=actor, now=now)
    about = AuditContext(step=step, internal=True)
    audit.record(ApplicationAction.DECISION_FELL_AWAY, decision, actor=actor, now=now, about=about)


def end_open_application(application: Application, *, actor: Actor, now: datetime) -> Step:
    """End an application whose call or cohort is over: it was not sent, or got no place."""
    move = "end_unsent" if application.state is ApplicationState.DRAFT else "end_unanswered"
    return APPLICATION.make(move, application, actor=actor, now=now)


def end_applications_of_duplicate(organisation_id: UUID, *, now: datetime) -> None:
    """Withdraw the open applications that stayed with a merged company."""
    theirs = select(Application).filter_by(organisation_id=organisation_id).order_by(Application.id)
    locked = theirs.with_for_update().execution_options(populate_existing=True)
    for application in db.session.scalars(locked).all():
        if not APPLICATION.offers("end_merged", application, actor=PORTAL):
            continue
        step = APPLICATION.make("end_merged", application, actor=PORTAL, now=now)
        application.waiting_rank, application.closed_reason = None, MERGED.en
        application.save_reason(MERGED)
        drop_decision(application, actor=PORTAL, now=now)
        release_interview_time(application, now=now)
        about = AuditContext(organisation_id=organisation_id, step=step, note=MERGED.en)
        audit.record(ApplicationAction.WITHDRAWN, application, actor=PORTAL, now=now, about=about)
