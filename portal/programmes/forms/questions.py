"""What staff fill in about the questions of a call."""

from collections.abc import Sequence
from typing import ClassVar, Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import Optional as MayBeEmpty, Regexp

from portal.models import CompanyFact, Question, QuestionKind
from portal.platform.language import translate_sentence
from portal.programmes.queries.questions import NewQuestion, earlier_questions
from portal.programmes.rules.company_facts import facts_for
from portal.programmes.rules.conditions import Condition, codes_of
from portal.programmes.service.questions import QuestionWords, condition_of
from portal.web.forms.fields import (
    InRange,
    MaxLength,
    NewKey,
    OneLanguage,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.words import WordField, choices

HELP = MaxLength(600)
LABEL = MaxLength(300)
OPTIONS = MaxLength(4000)


class SectionForm(Form):
    """What a page of questions is called."""

    title_en = TrimmedField(
        _("Title in English"),
        description=_("For example: About your company."),
        validators=[
            OneLanguage(_("Write a title, in English or in Norwegian.")),
            MaxLength(120),
        ],
    )
    title_nb = TrimmedField(
        _("Title in Norwegian"),
        validators=[MaxLength(120)],
    )


class NewSectionForm(SectionForm):
    """Add a page."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin empty: the call's own title is not a page's."""
        return cls()


class EditSectionForm(VersionedForm, SectionForm):
    """Rename a page."""


class QuestionForm(Form):
    """What a question asks; it shows only what the kind of answer has a use for."""

    label_en = TrimmedField(
        _("Question in English"),
        validators=[OneLanguage(_("Write the question, in English or in Norwegian.")), LABEL],
    )
    label_nb = TrimmedField(_("Question in Norwegian"), validators=[LABEL])
    help_en = Prose(
        _("Help in English"),
        description=_("What a good answer holds. It stands under the question."),
        validators=[HELP],
    )
    help_nb = Prose(_("Help in Norwegian"), validators=[HELP])
    options_en = Prose(
        _("Options in English"),
        description=_("One on each line, in the order they are shown."),
        validators=[OneLanguage(_("Write at least two options, each on its own line.")), OPTIONS],
    )
    options_nb = Prose(
        _("Options in Norwegian"),
        description=_("The same ones, in the same order."),
        validators=[OPTIONS],
    )
    word_limit = WholeField(
        _("At most this many words"),
        validators=[
            MayBeEmpty(),
            InRange(10, 3000),
        ],
    )
    unit = TrimmedField(
        _("Unit"),
        description=_("Stands after the number: people, NOK, per cent."),
        validators=[MaxLength(30)],
    )
    currency = TrimmedField(
        _("Currency"),
        description=_("In three letters: NOK, EUR."),
        validators=[Regexp("^([A-Za-z]{3})?$", message=_("Write three letters, such as NOK."))],
    )
    fact = SelectField(
        _("Fill in what we know of the company"),
        description=_("Applicants see where it comes from, and can change it."),
        coerce=WordField(CompanyFact),
    )
    condition = SelectField(
        _("Ask this only if"),
        description=_("Whoever answers otherwise does not see the question, and sends no answer."),
    )
    required = BooleanField(_("An answer is required"))
    for_blind_reviewers = BooleanField(
        _("Reviewers who do not learn who applied read the answer, too"),
        description=_("Leave it out where people name their company, themselves or a customer."),
    )

    #: The parts that only some kinds of answer have a use for.
    ONLY: ClassVar[dict[str, tuple[QuestionKind, ...]]] = {
        "word_limit": (QuestionKind.LONG,),
        "unit": (QuestionKind.NUMBER,),
        "currency": (QuestionKind.AMOUNT,),
        "options_en": (QuestionKind.SINGLE, QuestionKind.MULTIPLE, QuestionKind.ROWS),
        "options_nb": (QuestionKind.SINGLE, QuestionKind.MULTIPLE, QuestionKind.ROWS),
    }

    def adapt_to_kind(self, kind: QuestionKind) -> None:
        """Drop the parts that this kind of answer has no use for."""
        for name, kinds in self.ONLY.items():
            if kind not in kinds:
                del self[name]
        if kind is QuestionKind.ROWS:
            self.options_en.label.text = _("Columns in English")
            self.options_en.description = _("One on each line, at most six: Name, Role, Share.")
            self.options_nb.label.text = _("Columns in Norwegian")
        if facts := facts_for(kind):
            self.fact.choices = choices(facts, ask=_("No, applicants write it"))
        else:
            del self.fact

    def offer_conditions(self, earlier: Sequence[Question]) -> None:
        """Offer the answers to earlier questions that this one can depend on."""
        offered = [
            SelectChoice(f"{each.key}:{code}", translate_sentence(Condition(each, code).answer))
            for each in earlier
            for code in codes_of(each)
        ]
        if offered:
            self.condition.choices = [SelectChoice("", _("Always ask it")), *offered]
        else:
            del self.condition

    def words(self) -> QuestionWords:
        """Return what was written."""
        condition = self["condition"].data if "condition" in self else ""
        key, _colon, code = (condition or "").partition(":")
        return QuestionWords(
            label_en=self.label_en.data or "",
            label_nb=self.label_nb.data or "",
            help_en=self.help_en.data or "",
            help_nb=self.help_nb.data or "",
            required=self.required.data,
            for_blind_reviewers=self.for_blind_reviewers.data,
            word_limit=self["word_limit"].data if "word_limit" in self else None,
            unit=next((self[name].data for name in ("unit", "currency") if name in self), ""),
            options_en=self.lines("options_en"),
            options_nb=self.lines("options_nb"),
            fact=self["fact"].data if "fact" in self else None,
            condition_key=key,
            condition_code=code,
        )

    def lines(self, name: str) -> tuple[str, ...]:
        """Return what stands on each line of a field, if the field is there."""
        text = self[name].data if name in self else ""
        return tuple(line.strip() for line in (text or "").splitlines() if line.strip())


class NewQuestionForm(QuestionForm):
    """Add a question."""

    key = NewKey()

    @classmethod
    def about(cls, new: NewQuestion) -> Self:
        """Begin empty and required, with the parts that the kind of answer needs."""
        form = cls(
            required=True, currency="NOK", word_limit=200 if new.kind is QuestionKind.LONG else None
        )
        form.adapt_to_kind(new.kind)
        form.offer_conditions(earlier_questions(new.section))
        return form


class EditQuestionForm(VersionedForm, QuestionForm):
    """Edit a question."""

    @classmethod
    def about(cls, question: Question) -> Self:
        """Show the options line by line."""
        lines = {
            f"options_{language}": "\n".join(option[language] for option in question.options)
            for language in ("en", "nb")
        }
        form = cls(
            obj=question, data=lines, condition=condition_of(question), currency=question.unit
        )
        form.edited_version.data = form.edited_version.data or question.version
        form.adapt_to_kind(question.kind)
        form.offer_conditions(earlier_questions(question.section, question))
        return form
