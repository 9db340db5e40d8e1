"""Sections that staff open again, so that an applicant adds what is missing."""

from collections.abc import Collection
from datetime import datetime
from uuid import UUID

from sqlalchemy import update

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationRevision,
    Person,
    PersonState,
    Reopening,
    Review,
    Reviewer,
    ReviewState,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.double_submits import is_repeat
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.mails import corrections as letters, reviews as review_letters
from portal.programmes.queries.applications import applicants_to_notify, still_assesses
from portal.programmes.queries.decisions import lock_pending_decision
from portal.programmes.queries.reviews import changeable_reviews
from portal.programmes.rules import reopenings as rules
from portal.programmes.rules.answers import CORRECTED
from portal.programmes.rules.applications import CORRECTION
from portal.programmes.service.deadlines import forget_reminder

PASSED = Sentence(N_("This time has passed. Choose a later one."))


def reopen_sections(
    application: Application,
    sections: Collection[str],
    *,
    request: str,
    until: datetime,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
    key: UUID | None = None,
) -> Reopening:
    """Let an applicant correct some sections, named by their ids, and say what is missing."""
    if not policy.assesses_application(actor, application):
        raise NotAllowed
    lock(application)
    decided = lock_pending_decision(application) is not None
    if reason := rules.not_reopenable(application, decided=decided, now=now):
        raise Refused(reason)
    if until <= now:
        raise Mistake("until", PASSED)
    asked = sorted(sections), request, by_language, until
    if is_repeat(key, *asked, now=now) and application.reopening:
        return application.reopening
    reopening = application.reopening or Reopening(application_id=application.id)
    reopening.created_at = now  # what was sent before does not answer this request
    reopening.sections = list(sections)
    reopening.request, reopening.until, reopening.opened_by_id = request, until, actor.id
    reopening.save_reason(by_language)
    application.reopening = reopening
    forget_reminder(application.id, CORRECTION)
    about = AuditContext(organisation_id=application.organisation_id, note=request)
    audit.record(ApplicationAction.REOPENED, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.correction_request(application, reopening, people=people))
    return reopening


def close_sections(application: Application, *, actor: Actor, now: datetime) -> None:
    """Close sections before their time: what was sent last counts."""
    if not policy.assesses_application(actor, application):
        raise NotAllowed
    lock(application)
    reopening = application.reopening
    if reopening is None or now >= reopening.until:
        return
    reopening.until = now
    about = AuditContext(organisation_id=application.organisation_id)
    audit.record(ApplicationAction.CLOSED_AGAIN, application, actor=actor, now=now, about=about)
    if application.state in CORRECTED:
        mail.queue(*letters.closed_early(application, applicants_to_notify(application, now=now)))


def announce_correction(
    application: Application, reopening: Reopening, revision: ApplicationRevision, *, now: datetime
) -> None:
    """Notify the requester and reviewers of a correction, and point open reviews at it."""
    waiting = update(Review).where(
        Review.application_id == application.id, Review.state == ReviewState.ASSIGNED
    )
    db.session.execute(waiting.values(revision_id=revision.id))
    handed_in = Review.application_id == application.id, Review.state == ReviewState.SUBMITTED
    active = Reviewer.person.has(state=PersonState.ACTIVE)
    mail.queue(*map(review_letters.correction_notice, changeable_reviews(*handed_in, active)))
    asked_by = db.session.get(Person, reopening.opened_by_id)
    if asked_by is not None and still_assesses(asked_by, application, now=now):
        mail.queue(letters.correction_notice(application, asked_by))
