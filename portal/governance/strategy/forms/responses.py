"""What is asked in a consultation: a field for each question."""

from typing import Any, ClassVar, Self

from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, Field, RadioField, SubmitField
from wtforms.fields import SelectChoice
from wtforms.validators import StopValidation

from portal.core.wording import Bilingual
from portal.governance.strategy.rules import readers_fingerprint
from portal.governance.strategy.service.responses import ResponseData, field_of, saved_answers
from portal.models import ConsultationQuestion, ConsultationQuestionKind, ConsultationResponse
from portal.platform.language import localized_text
from portal.web.forms.fields import MaxLength, Prose, Validator
from portal.web.forms.form import EditedVersion, Form, SeenFingerprint

#: What each number of a rating says, whatever is asked: how good something is, or how important.
RATINGS = ((5, _("5, highest")), (4, "4"), (3, "3"), (2, "2"), (1, _("1, lowest")))


class AnsweredToSend:
    """Require an answer on sending; a draft may be incomplete."""

    field_flags: ClassVar[dict[str, bool]] = {"required": True}

    def __call__(self, form: Any, field: Field) -> None:
        """Look at what was typed or chosen."""
        if any(str(value).strip() for value in field.raw_data or ()):
            return
        field.errors = []
        raise StopValidation(None if form.is_draft else _("Answer this question."))


class OptionalAnswer:
    """Let a question be left out."""

    def __call__(self, _form: Form, field: Field) -> None:
        """Stop validation for an empty field."""
        if not any(str(value).strip() for value in field.raw_data or ()):
            field.errors = []
            raise StopValidation


def options_of(question: ConsultationQuestion) -> list[SelectChoice]:
    """Return what can be chosen, by number."""
    if question.kind is ConsultationQuestionKind.RATING:
        return [SelectChoice(str(number), label) for number, label in RATINGS]
    return [
        SelectChoice(str(number), localized_text(Bilingual(each["en"], each["nb"])))
        for number, each in enumerate(question.options, start=1)
    ]


def field_for(question: ConsultationQuestion) -> Field:
    """Return the field that asks a question."""
    label = localized_text(question, "label")
    validators: list[Validator] = [AnsweredToSend() if question.required else OptionalAnswer()]
    if question.kind is ConsultationQuestionKind.TEXT:
        longest = MaxLength(5000)
        return Prose(label, validators=[*validators, longest])
    none = [] if question.required else [SelectChoice("", _("No answer"))]
    return RadioField(label, choices=[*options_of(question), *none], validators=validators)


class ResponseForm(Form):
    """The answers of one respondent, as a draft or to be sent."""

    response: ClassVar[ConsultationResponse]
    edited_version = EditedVersion()
    seen = SeenFingerprint()
    named = BooleanField(
        _("Our name may stand beside what we wrote"),
        description=_("Otherwise it is shown without a name."),
    )
    keep = SubmitField(_("Keep as a draft"))

    @classmethod
    def about(cls, response: ConsultationResponse) -> Self:
        """Make a field for every question, filled in with the saved answers."""
        questions = response.consultation.questions
        fields = {field_of(question.id): field_for(question) for question in questions}
        form: Self = type(cls.__name__, (cls,), {"response": response, **fields})(
            data=saved_answers(response)
        )
        if response.organisation_id is None:
            form.named.label.text = gettext("My name may stand beside what I wrote")
        if form.edited_version.data is None:
            form.edited_version.data = response.version
        form.seen.current = readers_fingerprint(response.consultation)
        return form

    @property
    def is_draft(self) -> bool:
        """Whether to save without sending. A response that was sent once is always sent."""
        return bool(self.keep.data) and self.response.sent_at is None

    def response_data(self) -> ResponseData:
        """Return what was answered."""
        questions = self.response.consultation.questions
        answers = {question.id: self[field_of(question.id)].data for question in questions}
        return ResponseData(answers=answers, named=bool(self.named.data), seen=self.seen.data)
