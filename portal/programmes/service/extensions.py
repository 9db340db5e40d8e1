"""More time for one organisation, also after the deadline."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Bilingual, Quotation, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationState,
    Call,
    CallState,
    DeadlineExtension,
    Organisation,
    Person,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.organisations import people_who_bind
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.mails import extensions as letters
from portal.programmes.queries import extensions as queries
from portal.programmes.queries.applications import applicants_to_notify, live_application
from portal.programmes.queries.organisations import lock_organisation
from portal.programmes.rules import extensions as rules
from portal.programmes.rules.applications import CORRECTION
from portal.programmes.service.deadlines import forget_reminder, reset_reminders
from portal.programmes.workflow import APPLICATION

OWN = Sentence(N_("Somebody else on the team gives more time to an organisation of yours."))


def extend_deadline(
    call: Call,
    organisation: Organisation,
    *,
    until: datetime,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> DeadlineExtension:
    """Give an organisation more time to apply. A draft that was not sent in time opens again."""
    if not policy.runs_programmes(actor):
        raise NotAllowed
    if actor.is_own(organisation.id):
        raise NotAllowed(OWN)
    lock(call, shared=True)
    lock_organisation(organisation.id)
    application = live_application(call, organisation.id)
    if refusal := rules.not_extendable(call, application):
        raise Refused(refusal)
    closes_at = queries.closes_at(call, [organisation.id])
    if refusal := rules.no_extension(call, until, closes_at=closes_at, now=now):
        raise Mistake("until", refusal)
    extension = queries.lock_extension(call, organisation.id)
    if extension is None:
        extension = DeadlineExtension(call_id=call.id, organisation=organisation, created_at=now)
        db.session.add(extension)
    elif extension.until <= max(now, call.closes_at):
        extension.created_at = now  # what was sent before was not sent in this time
    extension.until, extension.reason, extension.granted_by_id = until, reason, actor.id
    extension.save_reason(by_language)
    application = application or queries.lapsed_application(call, organisation.id)
    apply_extension(call, extension, application, actor=actor, now=now)
    people = people_to_notify(organisation.id, application, now=now)
    mail.queue(*letters.extension_notice(call, extension, people))
    return extension


def take_back(extension: DeadlineExtension, *, actor: Actor, now: datetime) -> None:
    """Give an organisation the deadline of the call again. If that has passed, its draft lapses."""
    if not policy.runs_programmes(actor):
        raise NotAllowed
    call, organisation_id = extension.call, extension.organisation_id
    lock_organisation(organisation_id)
    lock(extension)
    application = live_application(call, organisation_id)
    if application is not None:
        lock(application)
    sent = organisation_id in queries.sent_since(call)
    if refusal := rules.not_taken_back(extension, sent=sent, now=now):
        raise Refused(refusal)
    people = people_to_notify(organisation_id, application, now=now)
    mail.queue(*letters.taken_back(extension, people, now=now))
    extension.until = min(extension.created_at, call.closes_at)
    if application is not None:
        reset_reminders([application], call.closes_at, now=now)
    about = AuditContext(organisation_id=organisation_id)
    subject = application or call
    audit.record(ApplicationAction.NOT_EXTENDED, subject, actor=actor, now=now, about=about)


def announce_cancellation(call: Call, why: Quotation | str, *, now: datetime) -> None:
    """Tell those who still have more time and have not begun. Call it before applications end."""
    for extension in unused_extensions(call, now=now):
        people = people_who_bind(extension.organisation_id, now=now)
        mail.queue(*letters.call_cancelled(extension, people, reason=why))


def announce_resumption(call: Call, *, now: datetime) -> None:
    """Tell them that they have more time after all. Call it once applications are back."""
    if call.state is not CallState.PUBLISHED:  # archived meanwhile
        return
    for extension in unused_extensions(call, now=now):
        people = people_who_bind(extension.organisation_id, now=now)
        mail.queue(*letters.extension_notice(call, extension, people))


def unused_extensions(call: Call, *, now: datetime) -> Sequence[DeadlineExtension]:
    """Return the extensions that still run, of organisations that have not begun."""
    running = (each for each in queries.extensions_of(call) if now < each.until)
    return [each for each in running if not live_application(call, each.organisation_id)]


def people_to_notify(
    organisation_id: UUID, application: Application | None, *, now: datetime
) -> Sequence[Person]:
    """Return who hears of more time: those who bind the organisation, and who leads its draft."""
    if application is None:
        return people_who_bind(organisation_id, now=now)
    return applicants_to_notify(application, now=now)


def apply_extension(
    call: Call,
    extension: DeadlineExtension,
    application: Application | None,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Reopen a lapsed draft, and audit the extension on the application, or else on the call."""
    step = None
    if application is not None:
        lock(application)
        if application.state is ApplicationState.LAPSED:
            step = APPLICATION.make("reopen", application, actor=actor, now=now)
        if application.reopening is not None:  # all can be corrected again, not some sections
            db.session.delete(application.reopening)
        reset_reminders([application], extension.until, now=now)
        forget_reminder(application.id, CORRECTION)
    about = AuditContext(
        organisation_id=extension.organisation.id, step=step, note=extension.reason
    )
    subject = application or call
    audit.record(ApplicationAction.EXTENDED, subject, actor=actor, now=now, about=about)
