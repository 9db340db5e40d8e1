"""Correcting what was sent: answers change as in a draft, and count when they are sent again."""

from collections.abc import Container
from datetime import datetime

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Application, ApplicationRevision, ApplicationState, Reminder
from portal.platform import audit, files, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.reminders import was_reminded
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.mails import corrections as letters
from portal.programmes.queries import answers as queries
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.rules import answers as rules
from portal.programmes.rules.applications import CORRECTION
from portal.programmes.service import reopenings
from portal.programmes.service.answers import AnswerInput, save_answer
from portal.programmes.service.applications import CHANGED, make_revision, submit_application
from portal.programmes.service.deadlines import forget_reminder, lock_with_deadline

CHANGED_SINCE = Sentence(
    N_("An answer was changed since you opened this page. Look at the changes once more, then drop"
       " them.")
)  # fmt: skip

CORRECTED_SINCE = Sentence(
    N_("The applicant sent a correction since you opened this page. Read it, then go on.")
)


def send_answers(
    application: Application, *, seen: str | None = None, actor: Actor, now: datetime
) -> ApplicationRevision:
    """Send a draft, or let changed answers take the place of those that were sent.

    `seen` is the fingerprint of the answers that were read before sending. Whoever presses twice
    sends once.
    """
    lock_with_deadline(application)
    queries.refresh_answers(application)
    if application.state is ApplicationState.DRAFT:
        return submit_application(application, seen=seen, actor=actor, now=now)
    if not policy.binds_applicant(actor, application):
        raise NotAllowed
    questionnaire = queries.questionnaire_of(application)
    unread = seen is not None and seen != questionnaire.fingerprint
    received = application.state in rules.CORRECTED
    if received and questionnaire.sent and not questionnaire.changes and not unread:
        return questionnaire.sent
    if reason := rules.not_answerable(application, now=now):
        raise Refused(reason)
    if unread:
        raise Mistake("confirm", CHANGED)
    if reason := rules.why_incomplete(questionnaire.progress):
        raise Refused(reason)
    revision = make_revision(questionnaire, actor=actor, now=now)
    forget_reminder(application.id, CORRECTION)
    publish_or_discard_files(application, sent=set(map(str, revision.answers.values())))
    about = AuditContext(organisation_id=application.organisation_id)
    audit.record(ApplicationAction.CORRECTED, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.correction_receipt(application, revision, people=people))
    if application.reopening is not None:
        reopenings.announce_correction(application, application.reopening, revision, now=now)
    return revision


def drop_correction(
    application: Application, *, seen: str | None = None, actor: Actor, now: datetime
) -> None:
    """Put back the answers as they were sent. `seen` is the fingerprint of what is dropped."""
    if not policy.edits_application(actor, application):
        raise NotAllowed
    lock(application)
    if reason := rules.not_answerable(application, now=now):
        raise Refused(reason)
    questionnaire = queries.questionnaire_of(application)
    if seen is not None and seen != questionnaire.fingerprint:
        raise Refused(CHANGED_SINCE)
    for change in questionnaire.changes:
        key = change.question.key
        entry, answer = AnswerInput(key=key, value=change.before), questionnaire.answers.get(key)
        save_answer(application, entry, answer, actor=actor, now=now)
    publish_or_discard_files(application, sent=())


def remind_of_correction(application: Application, *, actor: Actor, now: datetime) -> bool:
    """Remind once of a correction that is not sent. Return whether letters were written."""
    lock(application)
    if rules.not_answerable(application, now=now) or was_reminded(application.id, CORRECTION):
        return False
    questionnaire = queries.questionnaire_of(application)
    changed = [questionnaire.answers.get(each.question.key) for each in questionnaire.changes]
    if not changed:
        return False
    db.session.add(Reminder(subject_id=application.id, rule=CORRECTION, sent_at=now))
    writers = {answer.edited_by_id for answer in changed if answer and answer.edited_by_id}
    people = applicants_to_notify(application, writers=writers, now=now)
    lacking = len(questionnaire.progress.lacks)
    mail.queue(
        *letters.correction_reminder(application, people, changed=len(changed), lacking=lacking)
    )
    audit.record(ApplicationAction.REMINDED, application, actor=actor, now=now)
    return True


def require_newest(application: Application, seen: int | None) -> None:
    """Refuse to act on what was read when the applicant has corrected it since."""
    newest = queries.newest_revision(application) if seen is not None else None
    if newest is not None and newest.number != seen:
        raise Refused(CORRECTED_SINCE)


def announce_end(application: Application, *, now: datetime) -> None:
    """Tell an applicant who still had time that what was sent cannot be corrected any more."""
    unsent = len(queries.questionnaire_of(application).changes)
    people = applicants_to_notify(application, now=now)
    mail.queue(*letters.taken_in(application, people, unsent=unsent))


def publish_or_discard_files(application: Application, *, sent: Container[str]) -> None:
    """Attach the sent files of a correction to the application; discard unreferenced ones.

    A file that answers a question that does not apply now stays private to the organisation.
    """
    referenced = {str(answer.value) for answer in queries.answers_of(application).values()}
    for file in queries.files_of_correction(application):
        if str(file.id) in sent:
            file.owner_type = Application.__tablename__
        elif str(file.id) not in referenced:
            files.discard(file)
