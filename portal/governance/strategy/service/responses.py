"""Responses to consultations: one for each organisation or person, and the letters to them."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import and_, func, select, update
from sqlalchemy.orm import selectinload

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.governance.bodies.queries.electorate import is_member
from portal.governance.strategy import mails, rules
from portal.governance.strategy.audit_actions import ConsultationAuditAction
from portal.governance.strategy.queries import consultations as queries
from portal.models import (
    Actor,
    Affiliation,
    AuditEvent,
    BodySeat,
    Consultation,
    ConsultationAnswer,
    ConsultationQuestionKind,
    ConsultationResponse,
    Person,
)
from portal.models.governance.consultations import keeps_seat
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_asked
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.auth.who import actor_of
from portal.platform.database import insert
from portal.platform.locks import lock
from portal.platform.organisations import BINDING, people_to_notify
from portal.platform.versions import bump_version, require_version

INVITE = "consultations.invite"
OTHER_READERS = Sentence(
    N_("Who can read the answers has changed since you opened this page. Check it above, then try"
       " again.")
)  # fmt: skip
SEAT_OVER = Sentence(
    N_("Your seat has ended, so you can change this answer, but not take it back.")
)


@dataclass(frozen=True, kw_only=True)
class ResponseData:
    """The answers by question: a number for what is chosen or rated, else a text."""

    answers: Mapping[UUID, int | str | None]
    named: bool = False
    #: The fingerprint of the readers for whom they were written.
    seen: str | None = None


def add_responses(consultation: Consultation, *, now: datetime) -> None:
    """Create an empty response for each consulted organisation or person that has none."""
    organisations = queries.organisations_to_ask(consultation, now=now)
    people = queries.people_to_ask(consultation, now=now)
    existing = select(ConsultationResponse.organisation_id, ConsultationResponse.person_id).where(
        ConsultationResponse.consultation_id == consultation.id
    )
    have = {id for row in db.session.execute(existing) for id in row if id}
    if people - have:  # who answered with an account that was merged since gets no second voice
        sent = existing.join(ConsultationResponse.person).where(
            ConsultationResponse.sent_at.is_not(None), Person.merged_into_id.is_not(None)
        )
        people -= set(db.session.scalars(sent.with_only_columns(Person.merged_into_id)))
    nobody: dict[str, UUID | None] = {"organisation_id": None, "person_id": None}
    new = [nobody | {"organisation_id": id} for id in sorted(organisations - have)]
    new += [nobody | {"person_id": id} for id in sorted(people - have)]
    if new:
        defaults = {"consultation_id": consultation.id, "version": 1, "created_at": now}
        once = insert(ConsultationResponse).on_conflict_do_nothing()
        db.session.execute(once, [row | defaults for row in new])


def lock_response(response: ConsultationResponse) -> None:
    """Lock a response and reload its answers."""
    query = (
        select(ConsultationResponse)
        .where(ConsultationResponse.id == response.id)
        .options(selectinload(ConsultationResponse.answers))
        .with_for_update()
        .execution_options(populate_existing=True)
    )
    db.session.scalar(query)


def save_response(
    response: ConsultationResponse,
    data: ResponseData,
    *,
    version: int | None,
    send: bool = True,
    actor: Actor,
    now: datetime,
) -> None:
    """Save a response, as a draft or as sent.

    What was sent can be changed until the last day is over, and counts as it then stands.
    """
    lock(response.consultation, shared=True)  # nobody counts or publishes past this answer
    lock_response(response)
    require_version(response, version, theirs=saved_answers(response))
    require_open(response, now=now)
    db.session.expire(response.consultation, ["bodies"])
    if data.seen and data.seen != rules.readers_fingerprint(response.consultation):
        raise Mistake("seen", OTHER_READERS)
    write_answers(response, data)
    response.named, response.author_id, response.saved_at = data.named, actor.id, now
    if send or response.sent_at:
        response.sent_at = now
    action = ConsultationAuditAction.SENT if response.sent_at else ConsultationAuditAction.DRAFTED
    about = AuditContext(organisation_id=response.organisation_id)
    audit.record(action, response, actor=actor, now=now, about=about)


def take_back(response: ConsultationResponse, *, actor: Actor, now: datetime) -> None:
    """Make a sent response a draft again, while the consultation is open."""
    lock(response.consultation, shared=True)
    lock_response(response)
    require_open(response, now=now)
    if has_lapsed(response, now=now):
        raise Refused(SEAT_OVER)
    if response.sent_at:
        response.sent_at = None
        about = AuditContext(organisation_id=response.organisation_id)
        audit.record(ConsultationAuditAction.UNSENT, response, actor=actor, now=now, about=about)


def has_lapsed(response: ConsultationResponse, *, now: datetime) -> bool:
    """Tell whether a voice has outlived its seat or membership: it lasts only while it is sent."""
    if response.organisation_id:
        lasts = keeps_seat(now=now)
        if response.consultation.asks_members:
            lasts |= ConsultationResponse.organisation.has(is_member(now=now))
        voice = select(ConsultationResponse.id).filter_by(id=response.id)
        return db.session.scalar(voice.where(lasts)) is None
    person_id = response.person_id
    return bool(
        person_id and person_id not in queries.people_to_ask(response.consultation, now=now)
    )


def remove_name(response: ConsultationResponse, *, actor: Actor, now: datetime) -> None:
    """Show a response's thoughts without a name from now on, also after the last day."""
    lock_response(response)
    if response.named:
        response.named = False
        about = AuditContext(organisation_id=response.organisation_id)
        audit.record(ConsultationAuditAction.UNNAMED, response, actor=actor, now=now, about=about)


def withdraw_thought(
    response: ConsultationResponse, thought_id: UUID, *, actor: Actor, now: datetime
) -> None:
    """Delete the words of a thought and what was said of it, also after the last day."""
    lock(response.consultation, shared=True)
    lock_response(response)
    thought = require_found(
        next((each for each in response.answers if each.id == thought_id), None)
    )
    if not thought.text:
        return
    thought.text = thought.reason_en = thought.reason_nb = ""
    thought.outcome = thought.aim_id = thought.action_id = thought.struck_at = None
    bump_version(response)  # or a form that is still open would bring the words back
    about = AuditContext(organisation_id=response.organisation_id)
    audit.record(ConsultationAuditAction.WITHDRAWN, response, actor=actor, now=now, about=about)


def require_open(response: ConsultationResponse, *, now: datetime) -> None:
    """Refuse answers before the first day and after the last."""
    if not rules.is_open(response.consultation, now=now):
        raise Refused(rules.NOT_OPEN)


def field_of(question_id: UUID) -> str:
    """Return what a form calls the answer to a question."""
    return f"answer_{question_id.hex}"


def saved_answers(response: ConsultationResponse) -> dict[str, object]:
    """Return the saved answers, by form field."""
    values: dict[str, object] = {
        field_of(each.question_id): each.text if each.number is None else str(each.number)
        for each in response.answers
    }
    return values | {"named": response.named}


def write_answers(response: ConsultationResponse, data: ResponseData) -> None:
    """Write each answer into its row; what is emptied stays as an empty one."""
    rows = {each.question_id: each for each in response.answers}
    for question in response.consultation.questions:
        value = data.answers.get(question.id)
        row = rows.get(question.id)
        if row is None:
            row = ConsultationAnswer(question_id=question.id)
            response.answers.append(row)
        if question.kind is ConsultationQuestionKind.TEXT:
            words = str(value or "")
            if words != row.text:  # the outcome applied to the earlier text
                row.outcome = row.aim_id = row.action_id = None
            row.text = words
        else:
            row.number = int(value) if value else None


def people_behind(response: ConsultationResponse, *, now: datetime) -> Sequence[Person]:
    """Return the person, or who binds the organisation or sits for it in a body that is asked."""
    if response.organisation_id:
        seats = queries.select_seats(response.consultation, now=now)
        sit = seats.with_only_columns(BodySeat.person_id).where(
            BodySeat.organisation_id == response.organisation_id
        )
        speaks = and_(Affiliation.role.in_(BINDING) | Person.id.in_(sit), *is_asked())
        return people_to_notify(response.organisation_id, speaks, now=now)
    giver = response.person and (response.person.merged_into_id or response.person.id)
    query = select(Person).where(Person.id == giver, *is_asked())
    return db.session.scalars(query).all()


def representatives_of(organisation_id: UUID, *, now: datetime) -> Sequence[Person]:
    """Return who is written to for an organisation."""
    speaks = and_(Affiliation.role.in_(BINDING), *is_asked())
    return people_to_notify(organisation_id, speaks, now=now)


def invite_respondent(response: ConsultationResponse, *, now: datetime) -> None:
    """Send the invitation for a response, once; not while its seat or membership has ended."""
    if response.invited_at is None and not has_lapsed(response, now=now):
        note_letter(response, invited_at=now)
        people = people_behind(response, now=now)
        mail.queue(*(mails.invitation_letter(response, person) for person in people))


def remind_respondents(response: ConsultationResponse, *, now: datetime) -> None:
    """Remind whoever has not answered, once; nobody whose seat has ended since they were asked."""
    if response.reminded_at is None and response.sent_at is None:
        note_letter(response, reminded_at=now)
        if has_lapsed(response, now=now):
            return
        people = people_behind(response, now=now)
        mail.queue(*(mails.reminder_letter(response, person) for person in people))


def note_letter(response: ConsultationResponse, **when: datetime) -> None:
    """Note when a letter went out. That is no new version, or an open form would clash."""
    db.session.execute(update(ConsultationResponse).filter_by(id=response.id).values(when))


def forget_reminders(consultation: Consultation) -> None:
    """Let those who were reminded of a last day be reminded of the new one."""
    reminded = update(ConsultationResponse).where(
        ConsultationResponse.consultation_id == consultation.id,
        ConsultationResponse.reminded_at.is_not(None),
    )
    db.session.execute(reminded.values(reminded_at=None))


def recipients_of(response: ConsultationResponse, *, now: datetime) -> Sequence[Person]:
    """Return who hears what became of thoughts: who wrote them, else who took over."""
    if response.organisation is None:
        return people_behind(response, now=now)
    organisation_id = response.organisation.merged_into_id or response.organisation.id
    saved_by = select(AuditEvent.actor_id).where(
        AuditEvent.subject_type == response.__tablename__,
        AuditEvent.subject_id == response.id,
        AuditEvent.action.in_(
            (ConsultationAuditAction.SENT.value, ConsultationAuditAction.DRAFTED.value)
        ),
    )
    wrote = (Person.id == response.author_id) | Person.id.in_(saved_by)
    # An answer stays with an account that was merged.
    accounts = select(func.coalesce(Person.merged_into_id, Person.id)).where(wrote).correlate(None)
    authors = people_to_notify(organisation_id, Person.id.in_(accounts) & is_reachable(), now=now)
    return authors or representatives_of(organisation_id, now=now)


def notify_contributors(response: ConsultationResponse, *, now: datetime) -> None:
    """Tell who gave thoughts what became of them, once."""
    if response.told_at is None:
        response.told_at = now
        for person in recipients_of(response, now=now):
            reader = actor_of(person, now=now)
            readable = queries.strategies_of_response(response, actor=reader)
            mail.queue(mails.thoughts_answered(response, person, readable=readable))


def correct_outcome_letters(response: ConsultationResponse, *, now: datetime) -> None:
    """Tell who gave thoughts that what they went into is not adopted after all."""
    people = recipients_of(response, now=now)
    mail.queue(*(mails.correction_letter(response, person) for person in people))


def notify_of_struck(response: ConsultationResponse, *, now: datetime) -> None:
    """Tell who gave thoughts that what one of them went into has left the draft."""
    people = recipients_of(response, now=now)
    mail.queue(*(mails.thought_struck(response, person) for person in people))
