"""One voice for each organisation: who has one, what it says, and what is written to it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import and_, select
from sqlalchemy.orm import selectinload

from portal.core.errors import Refused
from portal.extensions import db
from portal.governance.strategy import mails, rules
from portal.governance.strategy.audit_actions import ConsultationAuditAction
from portal.governance.strategy.queries import consultations as queries
from portal.models import (
    Actor,
    Affiliation,
    Consultation,
    ConsultationAnswer,
    ConsultationQuestionKind,
    ConsultationResponse,
    Person,
)
from portal.models.members.people import is_asked
from portal.platform import audit, mail
from portal.platform.audit import About
from portal.platform.auth.who import actor_of
from portal.platform.database import insert
from portal.platform.organisations import BINDING, people_to_notify
from portal.platform.versions import require_version

INVITE = "consultations.invite"


@dataclass(frozen=True, kw_only=True)
class Given:
    """The answers by question: a number for what is chosen or rated, else a text."""

    answers: Mapping[UUID, int | str | None]
    named: bool = False


def add_voices(consultation: Consultation, *, now: datetime) -> None:
    """Give a voice to everybody who is asked now and has none: one for each organisation."""
    organisations = queries.organisations_to_ask(consultation, now=now)
    people = queries.people_to_ask(consultation, now=now)
    known = select(ConsultationResponse.organisation_id, ConsultationResponse.person_id).where(
        ConsultationResponse.consultation_id == consultation.id
    )
    have = {id for row in db.session.execute(known) for id in row if id}
    nobody: dict[str, Any] = {"organisation_id": None, "person_id": None}
    new = [nobody | {"organisation_id": id} for id in sorted(organisations - have)]
    new += [nobody | {"person_id": id} for id in sorted(people - have)]
    if new:
        given = {"consultation_id": consultation.id, "version": 1, "created_at": now}
        once = insert(ConsultationResponse).on_conflict_do_nothing()
        db.session.execute(once, [row | given for row in new])


def lock_response(response: ConsultationResponse) -> None:
    """Let nobody else answer with the same voice meanwhile, and read what they said before."""
    found = (
        select(ConsultationResponse)
        .where(ConsultationResponse.id == response.id)
        .options(selectinload(ConsultationResponse.answers))
        .with_for_update()
        .execution_options(populate_existing=True)
    )
    db.session.scalar(found)


def answer(
    response: ConsultationResponse,
    given: Given,
    *,
    version: int | None,
    send: bool = True,
    actor: Actor,
    now: datetime,
) -> None:
    """Keep what somebody answers, as a draft or for the cluster to read.

    What was sent can be changed until the last day is over, and counts as it then stands.
    """
    lock_response(response)
    require_version(response, version, theirs=kept_answers(response))
    require_open(response, now=now)
    write_answers(response, given)
    response.named, response.author_id, response.saved_at = given.named, actor.id, now
    if send or response.sent_at:
        response.sent_at = now
    deed = ConsultationAuditAction.SENT if response.sent_at else ConsultationAuditAction.DRAFTED
    about = About(organisation_id=response.organisation_id)
    audit.record(deed, response, actor=actor, now=now, about=about)


def require_open(response: ConsultationResponse, *, now: datetime) -> None:
    """Refuse answers before the first day and after the last."""
    if not rules.is_open(response.consultation, now=now):
        raise Refused(rules.NOT_OPEN)


def field_of(question_id: UUID) -> str:
    """Return what a form calls the answer to a question."""
    return f"answer_{question_id.hex}"


def kept_answers(response: ConsultationResponse) -> dict[str, object]:
    """Return the answers that are kept, by field of the form."""
    kept: dict[str, object] = {
        field_of(each.question_id): each.text if each.number is None else str(each.number)
        for each in response.answers
    }
    return kept | {"named": response.named}


def write_answers(response: ConsultationResponse, given: Given) -> None:
    """Write each answer into its row; what is emptied stays as an empty one."""
    rows = {each.question_id: each for each in response.answers}
    for question in response.consultation.questions:
        value = given.answers.get(question.id)
        row = rows.get(question.id)
        if row is None:
            row = ConsultationAnswer(question_id=question.id)
            response.answers.append(row)
        if question.kind is ConsultationQuestionKind.TEXT:
            words = str(value or "")
            if words != row.text:  # what became of it was said of other words
                row.outcome = row.aim_id = row.action_id = None
            row.text = words
        else:
            row.number = int(value) if value else None


def people_behind(response: ConsultationResponse, *, now: datetime) -> Sequence[Person]:
    """Return who is written to about a voice: those who bind the organisation, or its person."""
    if response.organisation_id:
        speaks = and_(Affiliation.role.in_(BINDING), *is_asked())
        return people_to_notify(response.organisation_id, speaks, now=now)
    found = select(Person).where(Person.id == response.person_id, *is_asked())
    return db.session.scalars(found).all()


def invite(response: ConsultationResponse, *, now: datetime) -> None:
    """Ask whoever has a voice, once."""
    if response.invited_at is None:
        response.invited_at = now
        people = people_behind(response, now=now)
        mail.queue(*(mails.invited(response, person) for person in people))


def remind(response: ConsultationResponse, *, now: datetime) -> None:
    """Remind whoever has not answered, once."""
    if response.reminded_at is None and response.sent_at is None:
        response.reminded_at = now
        people = people_behind(response, now=now)
        mail.queue(*(mails.reminded(response, person) for person in people))


def recipients_of(response: ConsultationResponse, *, now: datetime) -> Sequence[Person]:
    """Return who hears what became of thoughts: who wrote them, else who took over."""
    author: Sequence[Person] = ()
    if response.organisation_id:
        wrote = Person.id == response.author_id
        author = people_to_notify(response.organisation_id, wrote, now=now)
    return author or people_behind(response, now=now)


def notify_contributors(response: ConsultationResponse, *, now: datetime) -> None:
    """Tell who gave thoughts what became of them, once."""
    if response.told_at is None:
        response.told_at = now
        for person in recipients_of(response, now=now):
            reader = actor_of(person, now=now)
            readable = queries.strategies_from(response.consultation, actor=reader)
            mail.queue(mails.thoughts_answered(response, person, readable=readable))


def correct(response: ConsultationResponse, *, now: datetime) -> None:
    """Tell who gave thoughts that what they went into is not adopted after all."""
    people = recipients_of(response, now=now)
    mail.queue(*(mails.corrected(response, person) for person in people))
