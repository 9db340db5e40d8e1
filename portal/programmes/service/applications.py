"""What applicants do with an application, from the draft to the withdrawal."""

from datetime import datetime
from zoneinfo import ZoneInfo

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    ApplicationRevision,
    ApplicationState,
    Call,
    Organisation,
    Reminder,
)
from portal.platform import audit, counters, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.organisations import require_unmerged
from portal.platform.reminders import was_reminded
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.mails import applications as letters
from portal.programmes.queries import (
    answers as answer_queries,
    applications as queries,
    extensions as extension_queries,
)
from portal.programmes.queries.answers import Questionnaire
from portal.programmes.queries.organisations import lock_organisation
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.rules import (
    answers as answer_rules,
    applications as rules,
    calls as call_rules,
    extensions as extension_rules,
)
from portal.programmes.service import company_facts, copies, earlier_answers
from portal.programmes.service.deadlines import lock_with_deadline
from portal.programmes.service.withdrawal import end_dependents
from portal.programmes.workflow import APPLICATION

CONFIRM_FIRST = Sentence(
    N_("Confirm your e-mail address first: open the link in the message that we sent you.")
)
NOT_YOURS = Sentence(N_("You can only apply for an organisation that you belong to."))
ALREADY = Sentence(
    N_("This organisation already has an application to this call. You find it among your"
       " applications.")
)  # fmt: skip
CHANGED = Sentence(
    N_("An answer was changed since you opened this page. Read it once more, then send.")
)
PLACE_SINCE = Sentence(
    N_("A place was offered or accepted since you opened this page. Read what you would give up.")
)
WITH_A_PLACE = (ApplicationState.OFFERED, ApplicationState.ACCEPTED)


def begin_application(
    call: Call, organisation: Organisation, *, actor: Actor, now: datetime
) -> Application:
    """Begin an organisation's draft, which all of its people can edit.

    The programme team may begin one for any organisation, on its behalf. Whoever begins again goes
    on with the answers of before.
    """
    ours = actor.belongs_to(organisation.id)
    if not ours and not policy.runs_programmes(actor):
        raise NotAllowed(NOT_YOURS)
    if ours and not actor.verified:
        raise NotAllowed(CONFIRM_FIRST)
    lock(call, shared=True)
    closes_at = extension_queries.closes_at(call, [organisation.id])
    if not ours and (reason := extension_rules.not_open_for(call, closes_at=closes_at, now=now)):
        raise Mistake("organisation", reason)
    if reason := call_rules.not_open(call, now=now, closes_at=closes_at):
        raise Refused(reason)
    lock_organisation(organisation.id)
    require_unmerged(organisation.id)
    if queries.live_application(call, organisation.id):
        raise Refused(ALREADY)
    earlier = extension_queries.earlier_application(call, organisation.id)
    application = Application(
        created_at=now,
        call=call,
        organisation=organisation,
        applicant_name=organisation.display_name,
        applicant_key=organisation.name_key,
        lead_id=actor.id if ours else None,
    )
    db.session.add(application)
    about = on_behalf(application, actor=actor)
    audit.record(ApplicationAction.BEGUN, application, actor=actor, now=now, about=about)
    if earlier is None:
        company_facts.fill_in(application, now=now)
        earlier_answers.fill_in(application)
    else:
        copies.copy_answers(earlier, application)
    return application


def submit_application(
    application: Application, *, seen: str | None = None, actor: Actor, now: datetime
) -> ApplicationRevision:
    """Hand a draft to the programme team: freeze what it says, number it, and send the receipt.

    `seen` is the fingerprint of the answers that were read before sending.
    """
    lock_with_deadline(application)
    questionnaire = answer_queries.questionnaire_of(application)
    with db.session.no_autoflush:  # constraints hold only after all changes
        step = APPLICATION.make("submit", application, actor=actor, now=now)
        if seen is not None and seen != questionnaire.fingerprint:
            raise Mistake("confirm", CHANGED)
        if reason := answer_rules.why_incomplete(questionnaire.progress):
            raise Refused(reason)
        application.submitted_at = now
        application.reference = next_reference(application.call, now=now)
        application.applicant_name = application.organisation.display_name
        application.applicant_key = application.organisation.name_key
    revision = make_revision(questionnaire, actor=actor, now=now)
    copies.copy_conflicts(application, now=now)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.SUBMITTED, application, actor=actor, now=now, about=about)
    mail.queue(*letters.receipt(application, queries.applicants_to_notify(application, now=now)))
    return revision


def make_revision(
    questionnaire: Questionnaire, *, actor: Actor, now: datetime
) -> ApplicationRevision:
    """Store the current answers as a new revision."""
    if questionnaire.form_version_id is None:
        raise Refused(Sentence(N_("This call asks nothing yet. Ask the programme team about it.")))
    answers = answer_rules.frozen_answers(questionnaire.questions, questionnaire.values)
    revision = ApplicationRevision(
        application_id=questionnaire.application.id,
        number=questionnaire.sent.number + 1 if questionnaire.sent else 1,
        form_version_id=questionnaire.form_version_id,
        answers=answers,
        checksum=answer_rules.checksum(answers),
        submitted_by_id=actor.id,
        submitted_at=now,
    )
    db.session.add(revision)
    return revision


def next_reference(call: Call, *, now: datetime) -> str:
    """Return the next reference of the year that it is where the call is."""
    year = now.astimezone(ZoneInfo(call.zone)).year
    return answer_rules.reference(year, counters.take_next_number(f"application-{year}"))


def withdraw_application(
    application: Application,
    *,
    reason: str = "",
    seen: str | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Withdraw an application, and end its offer, decision and participation.

    `seen` is the state that the page showed: no place is given up that it did not warn of.
    """
    lock(application)
    if seen and seen != application.state.value and application.state in WITH_A_PLACE:
        raise Mistake("seen", PLACE_SINCE)
    sent = application.state is not ApplicationState.DRAFT
    had_place = application.state is ApplicationState.ACCEPTED
    step = APPLICATION.make("withdraw", application, actor=actor, now=now)
    application.waiting_rank = None
    application.closed_reason = reason
    application.save_reason(None)
    end_dependents(application, actor=actor, now=now)
    about = AuditContext(organisation_id=application.organisation_id, step=step, note=reason)
    audit.record(ApplicationAction.WITHDRAWN, application, actor=actor, now=now, about=about)
    if sent:
        team = responsible_staff(application.call, about=application, now=now)
        if had_place:  # those who run the cohort are told that it has left
            cohort_staff = responsible_staff(application.call.cohort, now=now)
            team = [person for person in team if person not in cohort_staff]
        people = queries.applicants_to_notify(application, now=now)
        mail.queue(
            *letters.withdrawal_receipt(application, people, had_place=had_place),
            *letters.withdrawal_notice(application, team),
        )


def lapse_application(application: Application, *, actor: Actor, now: datetime) -> None:
    """End a draft that was not sent in time. The portal does this by itself."""
    lock(application)
    step = APPLICATION.make("lapse", application, actor=actor, now=now)
    about = AuditContext(organisation_id=application.organisation_id, step=step)
    audit.record(ApplicationAction.LAPSED, application, actor=actor, now=now, about=about)
    mail.queue(
        *letters.lapse_notice(application, queries.applicants_to_notify(application, now=now))
    )


def remind_of_deadline(application: Application, *, actor: Actor, now: datetime) -> bool:
    """Send each deadline reminder of a draft once, and return whether mail was sent.

    A reminder that was due before the draft was begun is marked as sent, without mail.
    """
    lock(application)
    closes_at, begun_at = application.closes_at, application.created_at
    name = rules.reminder_of(closes_at, now=now)
    still = application.state is ApplicationState.DRAFT
    if name is None or not still or was_reminded(application.id, name):
        return False
    db.session.add(Reminder(subject_id=application.id, rule=name, sent_at=now))
    if not rules.is_worth_reminding(name, closes_at, begun_at):
        return False
    progress = answer_queries.questionnaire_of(application).progress
    mail.queue(
        *letters.reminder(application, progress, queries.applicants_to_notify(application, now=now))
    )
    audit.record(ApplicationAction.REMINDED, application, actor=actor, now=now)
    return True


def on_behalf(application: Application, *, actor: Actor) -> AuditContext:
    """Return the audit context, with the organisation on whose behalf staff act."""
    id = application.organisation_id or application.organisation.id
    ours = actor.belongs_to(id)
    return AuditContext(organisation_id=id, on_behalf_of_id=None if ours else id)
