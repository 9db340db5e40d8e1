"""Copying from an earlier call, form version or application. The callers write the audit."""

from datetime import datetime

from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    Answer,
    Application,
    Call,
    CallStage,
    ConflictOfInterest,
    ConflictState,
    Criterion,
    FormVersion,
    Question,
    RubricCriterion,
    Section,
)
from portal.programmes.queries import answers as answer_queries, calls as queries
from portal.programmes.queries.stages import stages

OF_A_TERM = ("position", "text_en", "text_nb", "measure", "at_least", "at_most")
OF_A_QUESTION = (
    "position", "key", "kind", "label_en", "label_nb", "help_en", "help_nb", "required",
    "word_limit", "unit", "options", "options_count", "fact", "for_blind_reviewers",
    "condition_key", "condition_code",
)  # fmt: skip
OF_A_STAGE = (
    "position", "kind", "name_en", "name_nb", "reviews_wanted", "reviews_from_trade", "blind",
    "shows_other_scores",
)  # fmt: skip
OF_A_RUBRIC = (
    "position", "label_en", "label_nb", "lowest_en", "lowest_nb", "middle_en", "middle_nb",
    "highest_en", "highest_nb", "weight", "required", "comment", "shared",
)  # fmt: skip
OF_AN_ANSWER = ("key", "value", "source", "edited_by_id", "edited_at")


def copy_words(source: Call, target: Call) -> None:
    """Give a call what another one says, where nobody wrote anything in any language."""
    for text in ("summary", "text"):
        names = (f"{text}_en", f"{text}_nb")
        if not any(getattr(target, name) for name in names):
            for name in names:
                setattr(target, name, getattr(source, name))


def copy_criteria(source: Call, target: Call) -> None:
    """Give a call the terms of another one."""
    for each in queries.criteria(source):
        values = {name: getattr(each, name) for name in OF_A_TERM}
        db.session.add(Criterion(call_id=target.id, **values))


def copy_stages(source: Call, target: Call) -> None:
    """Give a call the stages of another one with what is scored; their days are new."""
    for stage in stages(source):
        copied = CallStage(call=target, **{name: getattr(stage, name) for name in OF_A_STAGE})
        copied.criteria = [
            RubricCriterion(**{name: getattr(each, name) for name in OF_A_RUBRIC})
            for each in stage.criteria
        ]
        db.session.add(copied)


def copy_answers(earlier: Application, application: Application) -> None:
    """Give an application the answers of an earlier one to the same call, with their files."""
    answers = answer_queries.answers_of(earlier)
    for answer in answers.values():
        values = {name: getattr(answer, name) for name in OF_AN_ANSWER}
        db.session.add(Answer(application_id=application.id, **values))
    sections = answer_queries.published_sections(application.call_id)
    questions = [question for section in sections for question in section.questions]
    given = {key: answer.value for key, answer in answers.items()}
    # Other files stay with the earlier application, and are cleared with it.
    for file in answer_queries.files_in(questions, given).values():
        file.owner_type, file.owner_id = Application.__tablename__, application.id


def take_files_back(application: Application) -> None:
    """Give an application the files that it was sent with, which `copy_answers` may have moved."""
    if sent := answer_queries.newest_revision(application):
        questions = select(Question).where(Question.form_version_id == sent.form_version_id)
        for file in answer_queries.files_in(db.session.scalars(questions), sent.answers).values():
            file.owner_id = application.id


def copy_questions(source: FormVersion | None, target: FormVersion) -> None:
    """Give a form the pages and questions of another one, under the same keys."""
    for section in source.sections if source else ():
        page = Section(
            form_version_id=target.id,
            position=section.position,
            title_en=section.title_en,
            title_nb=section.title_nb,
        )
        db.session.add(page)
        db.session.flush()
        for question in section.questions:
            db.session.add(copy_question(question, page))


def copy_question(question: Question, page: Section) -> Question:
    """Return a question as it stands, for another page."""
    values = {name: getattr(question, name) for name in OF_A_QUESTION}
    values["options"] = [dict(option) for option in question.options]
    return Question(form_version_id=page.form_version_id, section_id=page.id, **values)


def copy_conflicts(application: Application, *, now: datetime) -> None:
    """Keep from an application whoever was kept from the applicant's last one to the same call."""
    rows = (
        select(ConflictOfInterest)
        .join(ConflictOfInterest.application)
        .where(
            Application.call_id == application.call_id,
            Application.organisation_id == application.organisation_id,
        )
    )
    in_order = rows.order_by(Application.id == application.id, Application.id)  # its own last
    newest = {row.person_id: row for row in db.session.scalars(in_order)}
    for old in newest.values():
        if old.application_id != application.id and old.state is not ConflictState.CLEARED:
            new = ConflictOfInterest(
                application=application, person_id=old.person_id, kind=old.kind, source=old.source,
                state=old.state, note=old.note, judged_at=old.judged_at,
                judged_by_id=old.judged_by_id, created_at=now,
            )  # fmt: skip
            db.session.add(new)
