"""What is looked up of the questions of a call."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, func, select
from sqlalchemy.orm import joinedload, selectinload

from portal.core import clock
from portal.core.errors import Missing, require_found
from portal.extensions import db
from portal.models import Actor, Call, FormState, FormVersion, Question, QuestionKind, Section
from portal.programmes.queries import calls
from portal.programmes.rules.questions import call_closed


@dataclass(frozen=True)
class NewQuestion:
    """A question that is about to be asked: on which page, and for what kind of answer."""

    section: Section
    kind: QuestionKind


@dataclass(frozen=True)
class CallPreview:
    """A call with its newest questions, published or not."""

    call: Call
    form: FormVersion | None


def call_preview(id: UUID, *, actor: Actor) -> CallPreview:
    """Return a call with what it asks or will ask. Raises Missing otherwise."""
    call = calls.call(id, actor=actor)
    return CallPreview(call, shown_form(call, actor=actor, now=clock.now()))


def new_question(id: UUID, kind: str, *, actor: Actor) -> NewQuestion:
    """Return the page and the kind of a question to be. Raises Missing otherwise."""
    if kind not in set(QuestionKind):
        raise Missing
    return NewQuestion(section(id, actor=actor), QuestionKind.of(kind))


def section(id: UUID, *, actor: Actor) -> Section:
    """Return one page of questions with its form and call. Raises Missing otherwise."""
    seen = FormVersion.visible_to(actor).with_only_columns(FormVersion.id)
    statement = select(Section).where(Section.id == id, Section.form_version_id.in_(seen))
    up = joinedload(Section.form).joinedload(FormVersion.call)
    return require_found(db.session.scalar(statement.options(up)))


def question(id: UUID, *, actor: Actor) -> Question:
    """Return one question with its page, form and call. Raises Missing otherwise."""
    seen = FormVersion.visible_to(actor).with_only_columns(FormVersion.id)
    statement = select(Question).where(Question.id == id, Question.form_version_id.in_(seen))
    up = joinedload(Question.section).joinedload(Section.form).joinedload(FormVersion.call)
    return require_found(db.session.scalar(statement.options(up)))


def shown_form(call: Call, *, actor: Actor, now: datetime) -> FormVersion | None:
    """Return the newest questions of a call; once it has closed, those that were asked."""
    statement = FormVersion.visible_to(actor).where(FormVersion.call_id == call.id)
    if call_closed(call, now=now):
        statement = statement.order_by(FormVersion.state != FormState.PUBLISHED)
    return newest_of(statement)


def newest_form(call: Call, *, actor: Actor | None, published: bool = False) -> FormVersion | None:
    """Return the newest questions of a call that this visitor may see, whole: one statement.

    That is the draft while there is one, unless only the `published` ones are asked for.
    """
    statement = FormVersion.visible_to(actor).where(FormVersion.call_id == call.id)
    if published:
        statement = statement.where(FormVersion.state == FormState.PUBLISHED)
    return newest_of(statement)


def newest_of(statement: Select[FormVersion]) -> FormVersion | None:
    """Return the newest of some forms, with its pages and questions."""
    whole = joinedload(FormVersion.sections).joinedload(Section.questions)
    newest = statement.order_by(FormVersion.number.desc()).limit(1)
    return db.session.scalars(newest.options(whole)).unique().one_or_none()


def sections_of(form: FormVersion) -> Sequence[Section]:
    """Return the pages of a form in order, with their questions, as they are kept now."""
    statement = select(Section).where(Section.form_version_id == form.id)
    whole = statement.options(selectinload(Section.questions)).order_by(
        Section.position, Section.id
    )
    return db.session.scalars(whole.execution_options(populate_existing=True)).all()


def earlier_questions(section: Section, question: Question | None = None) -> Sequence[Question]:
    """Return what is asked before a question, or before one that is added to the end of a page."""
    pages = [each for each in sections_of(section.form) if each.position <= section.position]
    questions = [each for page in pages for each in page.questions]
    return questions[: questions.index(question)] if question else questions


def used_keys(call: Call) -> Sequence[str]:
    """Return every key that a question of this call had in any version: none is used again."""
    statement = (
        select(Question.key).join(FormVersion).where(FormVersion.call_id == call.id).distinct()
    )
    return db.session.scalars(statement).all()


def as_published(question: Question) -> Question | None:
    """Return a question of a draft as applicants are asked it now, if they are."""
    published = (
        select(Question)
        .join(FormVersion)
        .where(
            FormVersion.call_id == question.section.form.call_id,
            FormVersion.state == FormState.PUBLISHED,
            Question.key == question.key,
        )
    )
    return db.session.scalar(published)


def last_form_number(call: Call) -> int:
    """Return the number of the newest version of a call's questions."""
    highest = select(func.max(FormVersion.number)).where(FormVersion.call_id == call.id)
    return db.session.scalar(highest) or 0
