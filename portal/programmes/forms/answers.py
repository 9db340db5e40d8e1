"""Forms made of a call's questions: a whole section, or one answer that saves itself."""

from collections.abc import Container, Iterable, Mapping, Sequence
from functools import cached_property
from hashlib import sha256
from typing import Any, ClassVar, Self
from uuid import UUID

from flask import request
from flask_babel import gettext
from wtforms import (
    BooleanField,
    Field,
    HiddenField,
)
from wtforms.validators import Optional

from portal.core.errors import Clash, Mistake
from portal.core.wording import Sentence
from portal.models import Answer, Question, QuestionKind, Section, StoredFile
from portal.platform.files import Upload
from portal.platform.language import translate_sentence
from portal.programmes.forms.question_fields import field_for, write_number
from portal.programmes.queries.answers import (
    ApplicationQuestion,
    QuestionnaireSection,
    files_in,
    retired_section,
)
from portal.programmes.rules import answer_values, answers as rules
from portal.programmes.service.answers import AnswerInput
from portal.web.forms.form import EditedVersion, Form

#: The field that says which section a page was made from.
SHOWN = "section_shown"


def name_of(key: str) -> str:
    """Return the name of the field for a question."""
    return f"answer_{key}"


def fingerprint(value: object) -> str:
    """Return a short hash of an answer, to detect whether it was edited."""
    return sha256(repr(value).encode()).hexdigest()[:12]


class AnswersForm(Form):
    """What a form of questions shares: how answers are read, refused and shown beside others'."""

    questions: ClassVar[Sequence[Question]] = ()
    files: ClassVar[Mapping[str, StoredFile]] = {}

    def field_of(self, key: str) -> str:
        """Return the name of the field for a question."""
        return name_of(key)

    def read_value(self, question: Question) -> object:
        """Return the value that was given to a question."""
        return answer_values.read_answer(question, self[self.field_of(question.key)].data)

    def read(self) -> None:
        """Read what was sent, and find what does not fit its question."""
        super().read()
        for question in self.questions:
            field = self[self.field_of(question.key)]
            if question.kind is QuestionKind.FILE or field.errors:
                continue
            if reason := self.answer_error(question, self.read_value(question)):
                field.errors = [translate_sentence(reason)]
                self.accepted = False

    def answer_error(self, question: Question, value: object) -> Sentence | None:
        """Return what keeps an answer from being saved, if anything."""
        return rules.format_error(question, value)

    def refuse(self, refusal: Mistake | Clash) -> None:
        """Attach a refusal to the field of its question."""
        if isinstance(refusal, Mistake) and self.field_of(refusal.field) in self:
            refusal = Mistake(self.field_of(refusal.field), refusal.reason)
        super().refuse(refusal)

    def clash(self, clash: Clash) -> None:
        """Put what others answered beside what was typed, and take note of its version."""
        self.theirs = {}
        for question in self.questions:
            saved = clash.theirs.get(question.key)
            if isinstance(saved, Answer):
                name = self.field_of(question.key)
                self.theirs[name] = self[name].theirs = self.readable(question, saved.value)
                self.take_version(question, saved)

    def readable(self, question: Question, value: Any) -> Any:
        """Return an answer as the form shows it beside another: a file by its name."""
        if question.kind is QuestionKind.FILE and value is not None:
            stored = self.files.get(value)
            return stored.name if stored else gettext("Another file")
        if question.kind is QuestionKind.ROWS and value is not None:
            return rules.rows_text(value)
        if question.kind in {QuestionKind.NUMBER, QuestionKind.AMOUNT} and value is not None:
            return write_number(question, value)
        return value

    def take_version(self, question: Question, saved: Answer) -> None:
        """Adopt the stored version, so that sending again overwrites it."""


def was_shown(question: Question) -> bool:
    """Tell whether a question stood on the page that was sent, whatever was answered meanwhile."""
    return f"{name_of(question.key)}_version" in request.form


def section_shown(current: QuestionnaireSection) -> Section:
    """Return the section whose page was sent: new questions may have been published since."""
    id = request.form.get(SHOWN, type=UUID)
    if id is None or id == current.section.id:
        return current.section
    return retired_section(current.application.call_id, id) or current.section


def questions_of(section: Section, current: QuestionnaireSection) -> list[Question]:
    """Return the questions on a section's page as they are asked now.

    A table stays as it was shown: its cells are sent by position.
    """
    by_key, visible = {q.key: q for q in current.questionnaire.questions}, set(current.questions)
    return [
        each if each.kind is QuestionKind.ROWS else by_key[each.key]
        for each in section.questions
        if each in visible or (was_shown(each) and each.key in by_key)
    ]


class PageForm(AnswersForm):
    """Questions that stand on a page together; some are asked only with certain answers.

    `whole` are all questions of the call, and `saved` the answers so far.
    """

    whole: ClassVar[Sequence[Question]] = ()
    saved: ClassVar[Mapping[str, object]] = {}

    @cached_property
    def applicable_keys(self) -> Container[str]:
        """The questions that are asked with the answers that were typed, by their keys."""
        typed = {each.key: self.read_value(each) for each in self.questions if each.kind != "file"}
        return rules.frozen_answers(self.whole, {**self.saved, **typed})


class SectionForm(PageForm):
    """The questions of one section."""

    section: ClassVar[Section]

    @classmethod
    def about(cls, current: QuestionnaireSection) -> Self:
        """Make the form for a section of an application, with the answers so far."""
        section, answers = section_shown(current), current.questionnaire.answers
        questions = questions_of(section, current)
        uploads = any(question.kind is QuestionKind.FILE for question in questions)
        files = files_in(questions, current.questionnaire.values) if uploads else {}
        fields = fields_of(questions, answers, files) | {SHOWN: HiddenField(default=section.id)}
        whole = {"whole": current.questionnaire.questions, "saved": current.questionnaire.values}
        parts = {"section": section, "questions": questions, "files": files, **whole, **fields}
        form: Self = type(cls.__name__, (cls,), parts)(data=initial_values(questions, answers))
        return form

    def answer_error(self, question: Question, value: object) -> Sentence | None:
        """Also check the word limit; skip questions that do not apply."""
        if question.key not in self.applicable_keys:
            return None
        return rules.format_error(question, value) or rules.too_wordy(question, value)

    def inputs(self) -> Sequence[AnswerInput]:
        """Return the submitted answers, without unchanged files."""
        entries = (self.input_for(question) for question in self.questions)
        return [each for each in entries if each is not None]

    def input_for(self, question: Question) -> AnswerInput | None:
        """Return the submitted answer to one question, if any."""
        name = name_of(question.key)
        version = self[f"{name}_version"].data or 0
        if question.kind is QuestionKind.FILE:
            chosen: Upload | None = self[name].upload
            removed = f"{name}_remove" in self and self[f"{name}_remove"].data
            if not (chosen or removed):
                return None
            return AnswerInput(key=question.key, upload=chosen, version=version)
        value = self.read_value(question)
        if question.key not in self.applicable_keys and rules.format_error(question, value):
            return None
        touched = self[f"{name}_seen"].data != fingerprint(value)
        return AnswerInput(key=question.key, value=value, version=version, touched=touched)

    def take_version(self, question: Question, saved: Answer) -> None:
        """Note the version that is shown beside what was typed."""
        self[f"{name_of(question.key)}_version"].data = saved.version


def fields_of(
    questions: Iterable[Question],
    answers: Mapping[str, Answer],
    files: Mapping[str, StoredFile],
) -> dict[str, Field]:
    """Return the fields of a section: the questions, and which answers were on the screen."""
    fields: dict[str, Field] = {}
    for question in questions:
        name, answer = name_of(question.key), answers.get(question.key)
        fields[name] = field_for(question)
        fields[f"{name}_version"] = EditedVersion(default=answer.version if answer else 0)
        if question.kind is not QuestionKind.FILE:
            seen = fingerprint(as_read(question, answer.value) if answer else None)
            fields[f"{name}_seen"] = HiddenField(default=seen)
        elif answer and answer.value in files:
            label = gettext("Remove %(name)s", name=files[answer.value].name)
            fields[f"{name}_remove"] = BooleanField(label)
    return fields


def as_read(question: Question, value: Any) -> object:
    """Return a stored answer as it would be parsed from its own field."""
    if question.kind is QuestionKind.ROWS:
        value = answer_values.cells(question, value or ())
    return answer_values.read_answer(question, value)


def initial_values(
    questions: Iterable[Question], answers: Mapping[str, Answer]
) -> dict[str, object]:
    """Return the initial data of the fields."""
    return {
        name_of(question.key): answers[question.key].value
        for question in questions
        if question.key in answers and question.kind is not QuestionKind.FILE
    }


class AnswerForm(AnswersForm):
    """One autosaved answer: the script sends it as `value`."""

    version = EditedVersion(validators=[Optional()])

    @classmethod
    def about(cls, subject: ApplicationQuestion) -> Self:
        """Make the form for one question."""
        question = subject.question
        fields = {"questions": [question], "value": field_for(question)}
        form: Self = type(cls.__name__, (cls,), fields)()
        return form

    def field_of(self, key: str) -> str:
        """Return the field name that the autosave script uses."""
        return "value"

    def answer_input(self) -> AnswerInput:
        """Return the submitted answer."""
        [question] = self.questions
        value = self.read_value(question)
        return AnswerInput(key=question.key, value=value, version=self.version.data or 0)

    def take_version(self, question: Question, saved: Answer) -> None:
        """Adopt the stored version, to return it to the script."""
        self.version.data = saved.version

    def refusal(self) -> tuple[dict[str, object], int]:
        """Tell the script why nothing was saved: a clash with both texts, or a mistake."""
        if self.theirs:
            theirs = self.theirs["value"]
            return {"theirs": theirs, "version": self.version.data}, 409
        texts = [text for errors in self.errors.values() for text in errors]
        return {"error": " ".join(str(text) for text in texts)}, 422
