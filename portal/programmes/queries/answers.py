"""What is looked up to fill in an application: its questions, and the answers so far."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from functools import cached_property
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, select
from sqlalchemy.orm import joinedload, load_only, raiseload

from portal.core.errors import Missing, require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Answer,
    Application,
    ApplicationRevision,
    AuditEvent,
    FormState,
    FormVersion,
    Person,
    Question,
    QuestionKind,
    Section,
    StoredFile,
)
from portal.programmes.audit_actions import ApplicationAction
from portal.programmes.queries.applications import application_with_call
from portal.programmes.rules import answers as rules
from portal.programmes.rules.conditions import Condition, conditions, on_page

#: Who owns files of a correction that is not sent: they are seen by the organisation alone.
CORRECTION = "correction"


@dataclass(frozen=True)
class Questionnaire:
    """The questions that an application answers, with the answers so far by their keys.

    `sent` is what counts until the answers are sent (again).
    """

    application: Application
    sections: Sequence[Section]
    answers: Mapping[str, Answer]
    sent: ApplicationRevision | None = None

    @property
    def questions(self) -> Sequence[Question]:
        """All questions, in order."""
        return [question for section in self.sections for question in section.questions]

    def is_open(self, section_id: UUID) -> bool:
        """Tell whether a whole section can be changed: all can, or those opened again."""
        reopening = self.application.reopening
        return reopening is None or str(section_id) in reopening.sections

    def is_answerable(self, question: Question) -> bool:
        """Tell whether a question can be answered now, if it is asked.

        In a closed section that is what was not asked when it was sent: a corrected answer to
        another question may ask for it.
        """
        if self.is_open(question.section_id):
            return True
        sent = self.sent.answers if self.sent else {}
        return question.key in self.conditions and question.key not in sent

    @property
    def open_sections(self) -> Sequence[tuple[int, Section]]:
        """The sections in which something can be changed, with their numbers."""
        return [
            (number, section)
            for number, section in enumerate(self.sections, 1)
            if self.is_open(section.id) or number in self.pages
        ]

    @cached_property
    def values(self) -> Mapping[str, object]:
        """What would be sent now, by the keys of the questions: what is closed as it was sent.

        What is not asked any more is among them.
        """
        if self.sent is None:
            return {key: answer.value for key, answer in self.answers.items()}
        open_keys = {each.key for each in self.questions if self.is_answerable(each)}
        written = {key: each.value for key, each in self.answers.items() if key in open_keys}
        return {**self.sent.answers, **written}

    @cached_property
    def to_send(self) -> Mapping[str, object]:
        """What would be sent now: an entry for each question that is asked."""
        return rules.frozen_answers(self.questions, self.values)

    @cached_property
    def conditions(self) -> Mapping[str, Condition]:
        """What questions depend on, by their keys."""
        return conditions(self.questions)

    @cached_property
    def pages(self) -> Mapping[int, Sequence[Question]]:
        """What stands on each page, by its number. A page on which nothing is asked is left out."""
        answerable = {
            number: [each for each in section.questions if self.is_answerable(each)]
            for number, section in enumerate(self.sections, 1)
        }
        pages = {
            number: on_page(questions, self.conditions, self.to_send)
            for number, questions in answerable.items()
        }
        return {number: questions for number, questions in pages.items() if questions}

    @cached_property
    def changes(self) -> Sequence[rules.AnswerChange]:
        """What was changed since it was sent, and is not sent yet."""
        return rules.changes(self.questions, self.sent.answers, self.to_send) if self.sent else ()

    @cached_property
    def progress(self) -> rules.Progress:
        """How much is answered, and what is missing. What cannot be answered is not demanded."""
        overall = rules.progress(self.questions, self.values)
        lacks = [lack for lack in overall.lacks if self.is_answerable(lack.question)]
        return replace(overall, lacks=lacks)

    @property
    def form_version_id(self) -> UUID | None:
        """The version of the questions that it answers, if the call asks any."""
        return next((section.form_version_id for section in self.sections), None)

    @property
    def fingerprint(self) -> str:
        """A short hash of the answers to send."""
        return rules.checksum(self.to_send)[:16]


@dataclass(frozen=True)
class QuestionnaireSection:
    """One section of a questionnaire. `number` counts from 1, as people do."""

    questionnaire: Questionnaire
    section: Section
    number: int

    @property
    def is_open(self) -> bool:
        """Whether the section is among those that can be changed."""
        return any(number == self.number for number, _section in self.questionnaire.open_sections)

    @property
    def application(self) -> Application:
        """The application that it belongs to."""
        return self.questionnaire.application

    @property
    def questions(self) -> Sequence[Question]:
        """What stands on its page."""
        return self.questionnaire.pages.get(self.number, ())


@dataclass(frozen=True)
class ApplicationQuestion:
    """One question of an application."""

    application: Application
    question: Question


def published_sections(call_id: UUID) -> Sequence[Section]:
    """Return what a call asks now, section by section."""
    published = (FormVersion.call_id == call_id, FormVersion.state == FormState.PUBLISHED)
    return with_questions(select(Section).join(Section.form).where(*published))


def sections_of_version(form_version_id: UUID) -> Sequence[Section]:
    """Return what one version of a form asks, section by section."""
    return with_questions(select(Section).where(Section.form_version_id == form_version_id))


def retired_section(call_id: UUID, id: UUID) -> Section | None:
    """Return a section that a call asked before its questions got a new version."""
    retired = (FormVersion.call_id == call_id, FormVersion.state == FormState.RETIRED)
    sections = with_questions(select(Section).join(Section.form).where(Section.id == id, *retired))
    return sections[0] if sections else None


def with_questions(statement: Select[Section]) -> Sequence[Section]:
    """Return sections in order, with their questions."""
    whole = statement.options(joinedload(Section.questions), raiseload("*"))
    return db.session.scalars(whole.order_by(Section.position, Section.id)).unique().all()


def is_answered_by(application: Application) -> ColumnElement[bool]:
    """Pick the questions that an application answers: those that it was sent with, else today's."""
    if application.reference is None:
        today = FormVersion.state == FormState.PUBLISHED
        return and_(FormVersion.call_id == application.call_id, today)
    sent = select(ApplicationRevision.form_version_id).where(
        ApplicationRevision.application_id == application.id
    )
    return FormVersion.id.in_(sent)


def sections_of(application: Application) -> Sequence[Section]:
    """Return what an application answers, section by section, with the questions."""
    return with_questions(select(Section).join(Section.form).where(is_answered_by(application)))


def newest_revision(application: Application) -> ApplicationRevision | None:
    """Return what was sent last, if anything was."""
    if application.reference is None:
        return None
    statement = select(ApplicationRevision).where(
        ApplicationRevision.application_id == application.id
    )
    return db.session.scalar(statement.order_by(ApplicationRevision.number.desc()).limit(1))


def answers_of(application: Application) -> Mapping[str, Answer]:
    """Return the answers of a draft by their keys, with who edited each."""
    statement = select(Answer).where(Answer.application_id == application.id)
    edited_by = joinedload(Answer.edited_by).load_only(Person.name)
    answers = db.session.scalars(statement.options(edited_by, raiseload("*")))
    return {answer.key: answer for answer in answers}


def refresh_answers(application: Application) -> None:
    """Read answers that are loaded afresh: a colleague may have saved one before we got a lock."""
    statement = select(Answer).where(Answer.application_id == application.id)
    db.session.scalars(statement.execution_options(populate_existing=True)).all()


def questionnaire_of(application: Application) -> Questionnaire:
    """Return the questions and answers of an application that was found already."""
    sections, answers = sections_of(application), answers_of(application)
    return Questionnaire(application, sections, answers, newest_revision(application))


def questionnaire(id: UUID, *, actor: Actor) -> Questionnaire:
    """Return an application with its questions and answers. Raises Missing otherwise."""
    return questionnaire_of(application_with_call(id, actor=actor))


def questionnaire_section(id: UUID, number: int, *, actor: Actor) -> QuestionnaireSection:
    """Return one section of an application. Raises Missing otherwise."""
    whole = questionnaire(id, actor=actor)
    if not 1 <= number <= len(whole.sections):
        raise Missing
    return QuestionnaireSection(whole, whole.sections[number - 1], number)


def application_question(id: UUID, key: str, *, actor: Actor) -> ApplicationQuestion:
    """Return one question of an application. Raises Missing otherwise.

    Files and tables do not save themselves while somebody writes: they are sent with their page.
    """
    application = application_with_call(id, actor=actor)
    statement = (
        select(Question)
        .join(FormVersion, FormVersion.id == Question.form_version_id)
        .where(is_answered_by(application))
        .where(Question.key == key, Question.kind.not_in((QuestionKind.FILE, QuestionKind.ROWS)))
    )
    question = require_found(db.session.scalar(statement.options(raiseload("*"))))
    return ApplicationQuestion(application, question)


def files_in(
    questions: Iterable[Question], *answers: Mapping[str, Any]
) -> Mapping[str, StoredFile]:
    """Return the files that answers name, by their ids as text."""
    keys = [question.key for question in questions if question.kind is QuestionKind.FILE]
    ids = {UUID(values[key]) for values in answers for key in keys if values.get(key)}
    if not ids:
        return {}
    columns = load_only(StoredFile.name, StoredFile.size, StoredFile.media_type)
    statement = select(StoredFile).where(StoredFile.id.in_(ids)).options(columns)
    return {str(row.id): row for row in db.session.scalars(statement)}


def files_of_correction(application: Application) -> Sequence[StoredFile]:
    """Return the files of a correction that is not sent."""
    statement = select(StoredFile).where(
        StoredFile.owner_type == CORRECTION, StoredFile.owner_id == application.id
    )
    return db.session.scalars(statement).all()


def helped_recently(application: Application, *, actor: Actor, now: datetime) -> bool:
    """Tell whether this person's editing on behalf was audited within the last hour."""
    recent = AuditEvent.at > now - timedelta(hours=1)
    statement = select(AuditEvent.seq).where(
        AuditEvent.subject_type == Application.__tablename__,
        AuditEvent.subject_id == application.id,
        AuditEvent.action == ApplicationAction.ANSWERED.value,
        AuditEvent.actor_id == actor.id,
        recent,
    )
    return db.session.scalar(statement.limit(1)) is not None
