"""The questions of a call as an applicant will meet them: to try them, and nothing is kept."""

from typing import Self

from portal.core.wording import Sentence
from portal.models import Question, QuestionKind
from portal.platform.language import translate_sentence
from portal.programmes.forms.answers import PageForm, name_of
from portal.programmes.forms.question_fields import field_for
from portal.programmes.queries.questions import CallPreview
from portal.programmes.rules import answers as rules


class PreviewForm(PageForm):
    """Every question of a call, with the very fields that applicants get."""

    @classmethod
    def about(cls, preview: CallPreview) -> Self:
        """Make the form for what a call asks, published or not."""
        questions = preview.form.questions if preview.form else []
        fields = {name_of(question.key): field_for(question) for question in questions}
        form: Self = type(
            cls.__name__, (cls,), {"questions": questions, "whole": questions, **fields}
        )()
        return form

    def read(self) -> None:
        """Say what would keep the answers from being sent; a file is looked at and not kept."""
        super().read()
        for question in self.questions:
            field = self[name_of(question.key)]
            if question.kind is not QuestionKind.FILE or field.upload or field.errors:
                continue
            if reason := self.answer_error(question, None):
                field.errors = [translate_sentence(reason)]
                self.accepted = False

    def answer_error(self, question: Question, value: object) -> Sentence | None:
        """Say what would keep an answer from being sent, if it is asked."""
        return (
            rules.submission_error(question, value)
            if question.key in self.applicable_keys
            else None
        )
