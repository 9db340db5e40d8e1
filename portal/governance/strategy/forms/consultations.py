"""What staff fill in about a consultation, its questions, and what became of thoughts."""

from itertools import zip_longest
from typing import Self
from uuid import UUID

from flask import request
from flask_babel import gettext, lazy_gettext as _
from wtforms import BooleanField, SelectField, SelectMultipleField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, Optional, ValidationError
from wtforms.widgets import CheckboxInput, ListWidget

from portal.core.errors import require_found
from portal.core.wording import Bilingual
from portal.governance.strategy import rules
from portal.governance.strategy.forms.texts import LINE, TextsForm
from portal.governance.strategy.queries import (
    consultations as queries,
    strategies as strategy_queries,
)
from portal.governance.strategy.service.consultations import (
    ACTION,
    AIM,
    ConsultationTerms,
    QuestionTerms,
    ThoughtDecision,
    into_key,
    option_lines,
)
from portal.models import (
    Body,
    Consultation,
    ConsultationAnswer,
    ConsultationQuestion,
    ConsultationQuestionKind,
    GovernanceAudience,
    ThoughtOutcome,
)
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import in_order, localized_text
from portal.web.forms.choices import as_optional_id
from portal.web.forms.fields import (
    DayField,
    InRange,
    MaxLength,
    NewKey,
    OneLanguage,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import EditedVersion, Form, VersionedForm
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.words import WordField, choices

#: So many options a choice has at most.
MOST_OPTIONS = 12
DAY_IS_KNOWN = _("Those who are asked count on this day. If you change it, tell them yourself.")


class ConsultationForm(TextsForm):
    """What it is about, when, who is asked, and who reads what came in."""

    opens_on = DayField(_("First day"), validators=[InputRequired(_("Choose the first day."))])
    closes_on = DayField(_("Last day"), validators=[InputRequired(_("Choose the last day."))])
    asks_members = BooleanField(_("Every member is asked"), default=True)
    bodies = SelectMultipleField(
        _("Bodies that are asked"),
        description=_("Whoever sits for an organisation shares its one answer. Others answer for"
                      " themselves."),
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
        coerce=as_optional_id,
    )  # fmt: skip
    audience = SelectField(
        _("Who reads what came in"),
        coerce=WordField(GovernanceAudience),
        description=_(
            "They see totals after the last day, and written answers once you publish them."
            " After the first answer you can only choose fewer readers, and cannot undo that."
        ),
    )
    offered: dict[UUID, Body]

    @classmethod
    def about(cls, *subjects: Consultation) -> Self:
        """Offer the bodies that there are."""
        form: Self = super().about(*subjects)
        form.audience.choices = [
            SelectChoice(GovernanceAudience.MEMBERS, _("Members")),
            SelectChoice(GovernanceAudience.EVERYBODY, _("Everybody")),
            SelectChoice(GovernanceAudience.BODY, _("Those who are asked")),
        ]
        current_bodies = subjects[0].bodies if subjects else []
        bodies = [*strategy_queries.bodies(actor=current_actor()), *current_bodies]
        form.offered = {body.id: body for body in bodies}
        form.bodies.choices = [
            SelectChoice(id, localized_text(body, "name")) for id, body in form.offered.items()
        ]
        if not form.is_submitted():
            form.bodies.data = [body.id for body in current_bodies]
        if subjects and rules.has_opened(subjects[0], now=request_time()):
            form.closes_on.description = DAY_IS_KNOWN
        return form

    def validate_closes_on(self, field: DayField) -> None:
        """Refuse days that run backwards."""
        if self.opens_on.data and field.data and field.data < self.opens_on.data:
            raise ValidationError(_("The last day comes before the first."))

    def chosen_bodies(self) -> list[Body]:
        """Return the bodies that were chosen."""
        return [self.offered[id] for id in self.bodies.data or ()]

    def terms(self) -> ConsultationTerms:
        """Return the submitted values."""
        return ConsultationTerms(
            **self.texts(),
            opens_on=self.opens_on.data,
            closes_on=self.closes_on.data,
            asks_members=bool(self.asks_members.data),
            audience=self.audience.data,
        )


class NewConsultationForm(ConsultationForm):
    """Draft a consultation."""

    key = NewKey()


class EditConsultationForm(VersionedForm, ConsultationForm):
    """Edit an existing consultation."""


class QuestionForm(Form):
    """One thing to ask, and how it is answered."""

    label_en = TrimmedField(
        _("Question in English"),
        validators=[OneLanguage(_("Write the question, in English or in Norwegian.")), LINE],
    )
    label_nb = TrimmedField(_("Question in Norwegian"), validators=[LINE])
    kind = SelectField(
        _("How it is answered"),
        description=_("A rating is a number from 1, the lowest, to 5, the highest."),
        coerce=WordField(ConsultationQuestionKind),
    )
    options_en = Prose(
        _("What can be chosen, in English"),
        description=_("One per line. Only for “By choosing one of several”."),
        validators=[MaxLength(2000)],
    )
    options_nb = Prose(
        _("What can be chosen, in Norwegian"),
        description=_("In the same order."),
        validators=[MaxLength(2000)],
    )
    required = BooleanField(_("Nobody sends their answer without this one"))
    satisfaction = BooleanField(
        _("This is how satisfied members are with the cluster this year"),
        description=_(
            "Only for a rating, once a year. The consultation’s last day decides the year. The"
            " label’s indicators use the result."
        ),
    )
    position = WholeField(
        _("Place in the list"),
        description=_("1 comes first."),
        validators=[
            InputRequired(_("Write a number from 1 to 999.")),
            InRange(1, 999),
        ],
    )

    def options(self) -> list[dict[str, str]]:
        """Return what can be chosen, line by line; one language stands in for the other."""
        if self.kind.data is not ConsultationQuestionKind.CHOICE:
            return []
        english, norwegian = (
            filled_lines(self[name].data) for name in ("options_en", "options_nb")
        )
        both = zip_longest(english, norwegian, fillvalue="")
        return [{"en": en or nb, "nb": nb or en} for en, nb in both]

    def validate_options_en(self, field: Prose) -> None:
        """Require something to choose from, and the same in both languages."""
        is_or_was = (self.kind.data, self.kind.object_data)
        has_options = field.data or self.options_nb.data
        if has_options and ConsultationQuestionKind.CHOICE not in is_or_was:
            raise ValidationError(_("Only a choice has options. Make it one, or empty them."))
        if self.kind.data is not ConsultationQuestionKind.CHOICE:
            return
        if not 2 <= len(self.options()) <= MOST_OPTIONS:
            raise ValidationError(gettext("Write from 2 to %(most)s options.", most=MOST_OPTIONS))
        counts = {len(filled_lines(self[name].data)) for name in ("options_en", "options_nb")}
        if len(counts - {0}) > 1:
            raise ValidationError(_("Write as many options in both languages."))
        if any(len({each[code] for each in self.options()}) < max(counts) for code in ("en", "nb")):
            raise ValidationError(_("Write each option once."))

    def validate_satisfaction(self, field: BooleanField) -> None:
        """Refuse to take a text for a rating."""
        if field.data and self.kind.data is not ConsultationQuestionKind.RATING:
            raise ValidationError(_("Only a rating from 1 to 5 can tell this."))

    def terms(self) -> QuestionTerms:
        """Return the submitted values."""
        return QuestionTerms(
            position=self.position.data,
            kind=self.kind.data,
            label_en=self.label_en.data or "",
            label_nb=self.label_nb.data or "",
            options=self.options(),
            required=bool(self.required.data),
            satisfaction=bool(self.satisfaction.data),
        )


def filled_lines(text: str | None) -> list[str]:
    """Return the lines of a text that say something."""
    return [line.strip() for line in (text or "").splitlines() if line.strip()]


class NewQuestionForm(QuestionForm):
    """Add a question."""

    key = NewKey()

    @classmethod
    def about(cls, consultation: Consultation) -> Self:
        """Put it last."""
        form = cls(position=len(consultation.questions) + 1)
        form.kind.choices = choices(ConsultationQuestionKind)
        return form


class EditQuestionForm(VersionedForm, QuestionForm):
    """Edit an existing question."""

    @classmethod
    def about(cls, question: ConsultationQuestion) -> Self:
        """Show the options line by line."""
        form = cls(obj=question, data=option_lines(question))
        form.kind.choices = choices(ConsultationQuestionKind)
        form.edited_version.data = form.edited_version.data or question.version
        return form


class VerdictForm(ReasonInBothLanguages):
    """What became of one thought, or of several that say the same."""

    edited_version = EditedVersion(validators=[Optional()])  # only of one that is answered anew
    thoughts = SelectMultipleField(
        _("Thoughts"),
        widget=ListWidget(prefix_label=False),
        option_widget=CheckboxInput(),
        coerce=as_optional_id,
        validators=[InputRequired(_("Choose at least one thought."))],
        invalid_choice_message=_("Somebody has answered one of these meanwhile. Choose again."),
    )
    outcome = SelectField(_("What became of it"), coerce=WordField(ThoughtOutcome))
    reason = Prose(
        _("Because"),
        description=_("Everybody reads this who reads the thought."),
        validators=[
            DataRequired(_("Say why. Whoever gave the thought reads it.")),
            MaxLength(4000),
        ],
    )
    into = SelectField(_("Where it went"))
    waiting: dict[UUID, ConsultationAnswer]

    @classmethod
    def about(cls, consultation: Consultation) -> Self:
        """Offer the next thoughts without an answer, or the one that was asked for."""
        form = cls()
        only = request.args.get("only", type=UUID)
        thoughts = queries.thoughts_to_answer(consultation, only=only, actor=current_actor())
        form.waiting = {each.id: each for each in thoughts}
        form.thoughts.choices = [SelectChoice(each.id, name_thought(each)) for each in thoughts]
        form.outcome.choices = choices(ThoughtOutcome)
        form.into.choices = [SelectChoice("", _("Nowhere")), *parts()]
        if only and thoughts:
            form.offer_present(thoughts[0])
            if not form.is_submitted():
                form.fill_in(thoughts[0])
        return form

    def offer_present(self, thought: ConsultationAnswer) -> None:
        """Keep where a thought went as a choice, though a newer version was begun since."""
        key = into_key(thought)
        if key in {choice.value for choice in self.into.choices}:
            return
        aim = require_found(thought.action.aim if thought.action else thought.aim)
        version = gettext("Version %(number)s", number=aim.strategy.number)
        title = localized_text(thought.action or aim, "title")
        self.into.choices.append(SelectChoice(key, f"{version}: {title}"))

    def fill_in(self, thought: ConsultationAnswer) -> None:
        """Begin with what was said of a thought before."""
        self.thoughts.data, self.edited_version.data = [thought.id], thought.version
        self.outcome.data = thought.outcome
        self.into.data = into_key(thought)
        self.reason.data, self.reason_again.data = in_order(Bilingual.of(thought, "reason"))

    def validate_into(self, field: SelectField) -> None:
        """Refuse to lead what was not taken up anywhere."""
        if field.data and self.outcome.data is ThoughtOutcome.NOT_TAKEN_UP:
            raise ValidationError(_("What was not taken up went nowhere. Choose “Nowhere”."))

    def chosen_thoughts(self) -> list[ConsultationAnswer]:
        """Return the thoughts that were chosen."""
        return [self.waiting[id] for id in self.thoughts.data]

    def verdict(self) -> ThoughtDecision:
        """Return what was said of them."""
        kind, _colon, id = (self.into.data or "").partition(":")
        return ThoughtDecision(
            outcome=self.outcome.data,
            reason=self.reason_by_language(),
            aim_id=as_optional_id(id) if kind == AIM else None,
            action_id=as_optional_id(id) if kind == ACTION else None,
        )


def name_thought(thought: ConsultationAnswer) -> str:
    """Return a thought behind its question, without which it may say nothing."""
    return f"{localized_text(thought.question, 'label')} – {thought.text}"


def parts() -> list[SelectChoice]:
    """Return the aims and actions to choose; those of an older version name it."""
    options, aims = [], queries.parts_to_choose()
    for aim in aims:
        version = gettext("Version %(number)s", number=aim.strategy.number)
        prefix = "" if aim.strategy is aims[0].strategy else f"{version}: "
        options.append(SelectChoice(f"{AIM}:{aim.id}", f"{prefix}{localized_text(aim, 'title')}"))
        options += [
            SelectChoice(f"{ACTION}:{each.id}", f"– {prefix}{localized_text(each, 'title')}")
            for each in aim.actions
        ]
    return options
