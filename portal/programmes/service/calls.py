"""What staff do with a call, from its draft to its end."""

from collections.abc import Sequence
from dataclasses import asdict, dataclass
from datetime import date, datetime
from uuid import UUID

from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Bilingual, InZone, Sentence, quote_reason
from portal.extensions import db
from portal.models import (
    Actor,
    Application,
    Call,
    CallState,
    Cohort,
    Criterion,
    FormState,
    FormVersion,
    Measure,
    Person,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes.audit_actions import ApplicationAction, ProgrammeAction
from portal.programmes.mails import calls as letters, reviews as review_letters
from portal.programmes.mails.interviews import with_talk_off
from portal.programmes.queries import (
    calls as queries,
    programmes as programme_queries,
    questions as question_queries,
)
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.cohorts import lock_cohort
from portal.programmes.queries.extensions import last_extension
from portal.programmes.queries.reviews import reviewers_who_owe
from portal.programmes.queries.stages import stages
from portal.programmes.rules import (
    calls as rules,
    offers as offer_rules,
    questions as question_rules,
)
from portal.programmes.service import copies, deadlines, positions, programmes
from portal.programmes.service.extensions import announce_cancellation
from portal.programmes.service.withdrawal import end_open_application, release_interview_time
from portal.programmes.workflow import CALL, FORM

STAGE_FIRST = N_(
    "The stage “%(stage)s” is to be over by then. Move its days first, or choose an earlier time."
)
COHORT_OVER = Sentence(N_("This cohort is over. Plan another one for new companies."))
ANSWERED = Sentence(
    N_("Somebody has begun to apply or has more time to do so, so this call stays public. You can"
       " still edit its text, begin a new version of its questions, or cancel it if nobody has"
       " got a place through it.")
)  # fmt: skip
NO_LIMIT = Sentence(N_("Write the lowest or the highest number that is fine."))
BELOW_LOWEST = Sentence(N_("Write a number that is not below the lowest."))
UNPREPARED = Sentence(N_("Decisions are prepared for this call. Take them back first."))
STILL_EXTENDED = N_("Somebody was given more time to apply, until %(when)s. Decide after that.")
NO_AGREEMENT = Sentence(N_("Write the agreement that companies sign to join the cohort first."))


@dataclass(frozen=True, kw_only=True)
class CallTerms:
    """What a call says, until when, and who answers for it. The texts are Markdown."""

    title_en: str
    title_nb: str
    contact_id: UUID
    opens_at: datetime
    closes_at: datetime
    decision_on: date
    zone: str = "Europe/Oslo"
    offer_days: int = 14
    summary_en: str = ""
    summary_nb: str = ""
    text_en: str = ""
    text_nb: str = ""


def make_call(
    cohort: Cohort,
    terms: CallTerms,
    *,
    like: Call | None = None,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Call:
    """Draft a call for a cohort, once for each key, perhaps as a copy of an earlier one."""
    if key and (existing := db.session.get(Call, key)):
        return existing
    if offer_rules.cohort_over(cohort):
        raise Refused(COHORT_OVER)
    require_order(terms)
    call = Call(
        id=key or uuid7(),
        programme_id=cohort.programme_id,
        cohort_id=cohort.id,
        slug=address_for(terms.title_en or terms.title_nb),
        **asdict(terms),
    )
    form = FormVersion(call=call, number=1)
    db.session.add_all([call, form])
    db.session.flush()
    if like is not None:
        copies.copy_words(like, call)
        copies.copy_criteria(like, call)
        copies.copy_stages(like, call)
        published = question_queries.newest_form(like, actor=actor, published=True)
        copies.copy_questions(published or question_queries.newest_form(like, actor=actor), form)
        programmes.copy_agreement(like.cohort, cohort, actor=actor, now=now)
    audit.record(ProgrammeAction.CALL_MADE, call, actor=actor, now=now)
    notify_contact(call, actor=actor)
    return call


def notify_contact(call: Call, *, actor: Actor) -> None:
    """Write to whoever answers for a call from now on, unless they took it themselves."""
    if call.contact_id != actor.id:
        mail.queue(letters.contact_notice(call, db.session.get_one(Person, call.contact_id)))


def edit_call(call: Call, terms: CallTerms, *, version: int, actor: Actor, now: datetime) -> None:
    """Change what a call says. An announced deadline only ever moves later, while it lasts."""
    if reason := rules.not_editable(call):
        raise Refused(reason)
    require_version(call, version, theirs={name: getattr(call, name) for name in asdict(terms)})
    require_order(terms)
    if reason := rules.opening_moved(call, terms.opens_at, now=now):
        raise Mistake("opens_at", reason)
    if reason := rules.deadline_moved(call, terms.closes_at, now=now):
        raise Mistake("closes_at", reason)
    require_stages_after(call, terms)
    before, contact_id = call.closes_at, call.contact_id
    with deadlines.announcing_later_answers(call, now=now):
        for name, value in asdict(terms).items():
            setattr(call, name, value)
    deadlines.announce_deadline(call, before=before, now=now)
    if call.contact_id != contact_id:
        notify_contact(call, actor=actor)
    about = AuditContext(details={"closes_at": terms.closes_at.isoformat()})
    audit.record(ProgrammeAction.CALL_EDITED, call, actor=actor, now=now, about=about)


def require_order(terms: CallTerms) -> None:
    """Require that a call opens, closes and is decided in this order."""
    if reason := rules.closes_first(terms.opens_at, terms.closes_at):
        raise Mistake("closes_at", reason)
    if reason := rules.promised_too_early(terms.decision_on, terms.closes_at, terms.zone):
        raise Mistake("decision_on", reason)


def require_stages_after(call: Call, terms: CallTerms) -> None:
    """Refuse to move a deadline past the day of a stage: its answers or reviews would be late."""
    for stage in stages(call):
        if rules.overtakes_stage(stage, call, terms.closes_at):
            name = Bilingual.of(stage, "name")
            raise Mistake("closes_at", Sentence(STAGE_FIRST, {"stage": name}))


def address_for(title: str) -> str:
    """Return a slug that no other call has."""
    base = slug(title) or "call"
    return distinct_name(base, programme_queries.taken_slugs(Call.slug, base))


@dataclass(frozen=True, kw_only=True)
class Limits:
    """Within which numbers an applicant must be, where a term can be checked by one."""

    measure: Measure | None = None
    at_least: int | None = None
    at_most: int | None = None


def add_criterion(
    call: Call,
    *,
    text_en: str,
    text_nb: str,
    limits: Limits = Limits(),
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Criterion:
    """Add a term that applicants have to meet, at the end, once for each key."""
    if key and (existing := db.session.get(Criterion, key)):
        return existing
    require_draft(call)
    require_limits(limits)
    last = max((each.position for each in queries.criteria(call)), default=0)
    criterion = Criterion(
        id=key or uuid7(),
        call=call,
        position=last + 1,
        text_en=text_en,
        text_nb=text_nb,
        **asdict(limits),
    )
    db.session.add(criterion)
    audit.record(ProgrammeAction.CRITERION_CHANGED, call, actor=actor, now=now)
    return criterion


def require_limits(limits: Limits) -> None:
    """Require a number where there is something to measure, and limits that somebody can meet."""
    if limits.measure and limits.at_least is None and limits.at_most is None:
        raise Mistake("at_most", NO_LIMIT)
    if limits.at_most is not None and limits.at_most < (limits.at_least or 0):
        raise Mistake("at_most", BELOW_LOWEST)


def edit_criterion(
    criterion: Criterion,
    texts: tuple[str, str],
    *,
    limits: Limits | None = None,
    version: int,
    actor: Actor,
    now: datetime,
) -> None:
    """Reword a term: first in English, then in Norwegian. Without limits, those stay."""
    names = ("text_en", "text_nb", "measure", "at_least", "at_most")
    theirs = {name: getattr(criterion, name) for name in names}
    require_version(criterion, version, theirs=theirs)
    require_draft(criterion.call)
    criterion.text_en, criterion.text_nb = texts
    if limits is not None:
        require_limits(limits)
        for name, value in asdict(limits).items():
            setattr(criterion, name, value)
    audit.record(ProgrammeAction.CRITERION_CHANGED, criterion.call, actor=actor, now=now)


def remove_criterion(criterion: Criterion, *, actor: Actor, now: datetime) -> None:
    """Drop a term."""
    call = criterion.call
    require_draft(call)
    db.session.delete(criterion)
    audit.record(ProgrammeAction.CRITERION_CHANGED, call, actor=actor, now=now)


def move_criterion(criterion: Criterion, *, up: bool, actor: Actor, now: datetime) -> None:
    """Put a term one place earlier or later."""
    require_draft(criterion.call)
    positions.shift_row(list(queries.criteria(criterion.call)), criterion, up=up)
    audit.record(ProgrammeAction.CRITERION_CHANGED, criterion.call, actor=actor, now=now)


def require_draft(call: Call) -> None:
    """Lock a call, and require that it is still a draft."""
    lock(call)
    if reason := rules.terms_published(call):
        raise Refused(reason)


def require_unchanged(call: Call, form: FormVersion | None, seen: str | None) -> None:
    """Refuse a draft that was changed since the page with this fingerprint was opened."""
    is_draft = call.state is CallState.DRAFT
    if is_draft and seen and seen != rules.fingerprint(call, queries.criteria(call), form):
        raise Refused(question_rules.CHANGED)


def preview_call(call: Call, *, seen: str | None = None, actor: Actor, now: datetime) -> None:
    """Note that somebody read a call as an applicant will, and found it ready."""
    require_unchanged(call, question_queries.newest_form(call, actor=actor), seen)
    call.previewed_at = now
    audit.record(ProgrammeAction.CALL_PREVIEWED, call, actor=actor, now=now)


def publish_call(call: Call, *, seen: str | None = None, actor: Actor, now: datetime) -> None:
    """Make a call public and freeze its questions. Its cohort may be about to end."""
    lock(call)
    if offer_rules.cohort_over(lock_cohort(call.cohort_id)):
        raise Refused(COHORT_OVER)
    form = question_queries.newest_form(call, actor=actor)
    lacking = publication_blockers(call, form, now=now)
    if lacking and CALL.offers("publish", call, actor=actor):
        raise Refused(lacking[0])
    require_unchanged(call, form, seen)
    step = CALL.make("publish", call, actor=actor, now=now)
    call.published_at = now
    if form is not None and form.state is FormState.DRAFT:
        FORM.make("publish", form, actor=actor, now=now)
        form.published_at = now
    audit.record(
        ProgrammeAction.CALL_PUBLISHED, call, actor=actor, now=now, about=AuditContext(step=step)
    )


def unpublish_call(call: Call, *, actor: Actor, now: datetime) -> None:
    """Make a draft of a call that was published too early, while nobody has begun to answer it."""
    lock(call)
    if CALL.offers("unpublish", call, actor=actor) and queries.is_answered(call):
        raise Refused(ANSWERED)
    step = CALL.make("unpublish", call, actor=actor, now=now)
    call.published_at = call.previewed_at = None
    unpublish_form(call, actor=actor, now=now)
    about = AuditContext(step=step)
    audit.record(ProgrammeAction.CALL_UNPUBLISHED, call, actor=actor, now=now, about=about)


def unpublish_form(call: Call, *, actor: Actor, now: datetime) -> None:
    """Let the questions of a call be edited again. If a newer version was begun, that one stays."""
    form = question_queries.newest_form(call, actor=actor, published=True)
    if form is None:
        return
    if form is not question_queries.newest_form(call, actor=actor):
        FORM.make("retire", form, actor=actor, now=now)
        return
    FORM.make("unpublish", form, actor=actor, now=now)
    form.published_at = None


def publication_blockers(
    call: Call, form: FormVersion | None, *, now: datetime
) -> Sequence[Sentence]:
    """Return everything that keeps a call from being published, in the order to mend it."""
    reasons = (
        question_rules.nothing_asked(form.sections if form else ()),
        None if programme_queries.last_agreement_number(call.cohort) else NO_AGREEMENT,
        rules.not_ready(call, now=now),
    )
    return [reason for reason in reasons if reason]


def why_not_cancelled(call: Call) -> Sentence | None:
    """Say that decisions about applications stand in the way of cancelling a call, if so."""
    if queries.has_pending_decisions(call):
        return UNPREPARED
    return rules.already_promised(queries.states_of_applications(call))


def cancel_call(
    call: Call,
    *,
    reason: str,
    actor: Actor,
    now: datetime,
    by_language: Bilingual | None = None,
) -> None:
    """Cancel a call: its applications end, and applicants and reviewers are told."""
    lock(call)  # nobody begins another meanwhile
    applications = queries.lock_applications_to_call_off(call)
    if refusal := why_not_cancelled(call):
        raise Refused(refusal)
    reviewers = reviewers_who_owe(call.id)
    step = CALL.make("cancel", call, actor=actor, now=now)
    mail.queue_to_notified(*map(review_letters.call_cancelled, reviewers))
    about = AuditContext(step=step, note=reason)
    audit.record(ProgrammeAction.CALL_CANCELLED, call, actor=actor, now=now, about=about)
    why = quote_reason(reason, by_language)
    announce_cancellation(call, why, now=now)
    for application in applications:
        application.save_reason(by_language)
        call_off(application, reason=reason, actor=actor, now=now)


def call_off(application: Application, *, reason: str, actor: Actor, now: datetime) -> None:
    """End one application because its call was cancelled."""
    step = end_open_application(application, actor=actor, now=now)
    application.closed_reason = reason
    about = AuditContext(organisation_id=application.organisation_id, step=step, note=reason)
    audit.record(ApplicationAction.CALLED_OFF, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    talk, zone = release_interview_time(application, now=now), application.call.zone
    mail.queue(*with_talk_off(letters.call_cancelled(application, people), talk, zone))


def decide_call(call: Call, *, actor: Actor, now: datetime) -> None:
    """Close a call once every applicant has an answer; a waiting list may stay open."""
    lock(call)  # nobody is given more time meanwhile
    if queries.has_pending_decisions(call):
        raise Refused(Sentence(N_("Some prepared decisions are not published yet.")))
    if waiting := rules.still_undecided(queries.states_of_applications(call)):
        raise Refused(waiting)
    if until := last_extension(call, now=now):
        raise Refused(Sentence(STILL_EXTENDED, {"when": InZone(until, call.zone)}))
    step = CALL.make("decide", call, actor=actor, now=now)
    audit.record(
        ProgrammeAction.CALL_DECIDED, call, actor=actor, now=now, about=AuditContext(step=step)
    )


def archive_call(call: Call, *, actor: Actor, now: datetime) -> None:
    """Archive a decided or cancelled call."""
    step = CALL.make("archive", call, actor=actor, now=now)
    audit.record(
        ProgrammeAction.CALL_ARCHIVED, call, actor=actor, now=now, about=AuditContext(step=step)
    )
