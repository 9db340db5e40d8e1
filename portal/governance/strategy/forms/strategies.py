"""What is asked about the strategy, its aims and actions, and the review of a year."""

from typing import Self
from uuid import UUID

from flask_babel import gettext, lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import (
    DataRequired,
    InputRequired,
    NumberRange,
    Optional,
    ValidationError,
)

from portal.core.dates import months_after
from portal.governance.bodies.namesakes import person_choices
from portal.governance.bodies.queries.seats import people_in_charge
from portal.governance.strategy import rules
from portal.governance.strategy.forms.texts import (
    LINE,
    MARKS,
    READERS,
    TEXT,
    Hundredths,
    TextsForm,
)
from portal.governance.strategy.queries import strategies as queries
from portal.governance.strategy.rules import local_day
from portal.governance.strategy.service.strategies import ActionTerms, AimTerms, StrategyTerms
from portal.models import (
    Body,
    GovernanceAudience,
    Person,
    Resolution,
    Strategy,
    StrategyAction,
    StrategyAim,
)
from portal.platform import cluster
from portal.platform.auth.who import current_actor, request_time
from portal.platform.language import localized_text
from portal.web.forms.choices import as_optional_id, keep_choice
from portal.web.forms.fields import (
    SIGNED_NUMBER,
    DayField,
    FormKey,
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import BlankForm, Form, SeenFingerprint, VersionedForm
from portal.web.forms.words import WordField, choices

YEAR = [
    InputRequired(_("Write a year, such as 2027.")),
    NumberRange(min=1990, max=2199, message=_("Write a year, such as 2027.")),
]
#: How many years a strategy is for, unless somebody says otherwise.
YEARS = 4


class StrategyForm(TextsForm):
    """What a version says of itself."""

    first_year = WholeField(_("First year"), validators=YEAR)
    last_year = WholeField(_("Last year"), validators=YEAR)
    audience = SelectField(_("Who reads it"), coerce=WordField(GovernanceAudience))

    @classmethod
    def about(cls, *subject: Strategy) -> Self:
        """Begin with this year until the summer, and then with the next."""
        form: Self = super().about(*subject)
        form.audience.choices = choices(READERS)
        if not subject and not form.is_submitted():
            first = months_after(local_day(now=request_time()), 6).year
            form.first_year.data, form.last_year.data = first, first + YEARS - 1
            if in_force := queries.strategy_in_force(actor=current_actor()):
                form.audience.data = in_force.audience
        return form

    def validate_last_year(self, field: WholeField) -> None:
        """Refuse years that run backwards."""
        if self.first_year.data and field.data and field.data < self.first_year.data:
            raise ValidationError(_("The last year comes before the first."))

    def terms(self) -> StrategyTerms:
        """Return the submitted values."""
        return StrategyTerms(
            **self.texts(),
            first_year=self.first_year.data,
            last_year=self.last_year.data,
            audience=self.audience.data,
        )


class NewStrategyForm(StrategyForm):
    """Begin a version."""

    key = NewKey()


class EditStrategyForm(VersionedForm, StrategyForm):
    """Edit an existing version."""


class AimForm(TextsForm):
    """An aim, and where it stands."""

    position = WholeField(
        _("Place in the list"),
        description=_("1 comes first."),
        validators=[
            InputRequired(_("Write a number from 1 to 999.")),
            InRange(1, 999),
        ],
    )

    def terms(self) -> AimTerms:
        """Return the submitted values."""
        return AimTerms(**self.texts(), position=self.position.data)


class NewAimForm(AimForm):
    """Add an aim."""

    key = NewKey()

    @classmethod
    def about(cls, strategy: Strategy) -> Self:
        """Put it last."""
        return cls(position=len(strategy.aims) + 1)


class EditAimForm(VersionedForm, AimForm):
    """Edit an existing aim."""


class ActionForm(AimForm):
    """What is done for an aim, by whom, until when, and how it is measured."""

    owner_id = SelectField(
        _("Who answers for it"),
        coerce=as_optional_id,
        validators=[InputRequired(_("Choose who answers for it."))],
    )
    body_id = SelectField(_("Which body drives it"), coerce=as_optional_id, validators=[Optional()])
    due_on = DayField(_("Until when"), validators=[Optional()])
    measure_en = TrimmedField(
        _("What is counted, in English"),
        description=_("For example: Members in a project, in percent. Leave it and the figures"
                      " empty if nothing can be counted."),
        validators=[LINE],
    )  # fmt: skip
    measure_nb = TrimmedField(_("What is counted, in Norwegian"), validators=[LINE])
    start = Hundredths(_("Figure at the start"), render_kw=SIGNED_NUMBER)
    target = Hundredths(_("Target"), render_kw=SIGNED_NUMBER)
    strategy: Strategy

    def offer(self, *also: Person) -> Self:
        """Offer bodies, those who can answer for an action, and `also` these people."""
        people = people_in_charge(now=request_time())
        bodies = queries.bodies(actor=current_actor())
        self.owner_id.choices = person_choices([*people, *also])
        self.body_id.choices = [SelectChoice("", _("None"))] + [
            SelectChoice(body.id, localized_text(body, "name")) for body in bodies
        ]
        return self

    def validate_due_on(self, field: DayField) -> None:
        """Require a day to come, in the years of the strategy. One that is kept may have passed."""
        is_past = field.data and field.data < cluster.today(now=request_time())
        if is_past and field.data != field.object_data:
            raise ValidationError(_("Choose a day that is not past."))
        first, last = self.strategy.first_year, self.strategy.last_year
        if field.data and not first <= field.data.year <= last:
            raise ValidationError(
                gettext("Choose a day from %(first)s to %(last)s: these are the years of the"
                        " strategy.", first=first, last=last)
            )  # fmt: skip

    def validate_measure_en(self, _field: TrimmedField) -> None:
        """Require a measure where there are figures."""
        figures = self.start.data is not None or self.target.data is not None
        if figures and not (self.measure_en.data or self.measure_nb.data):
            raise ValidationError(_("Write what the figures count, in English or in Norwegian."))

    def validate_target(self, field: Hundredths) -> None:
        """Require both start and target or neither, and that they differ."""
        if (self.start.data is None) != (field.data is None):
            raise ValidationError(_("Write both figures, or neither."))
        if field.data is not None and field.data == self.start.data:
            raise ValidationError(_("The target is where it starts. Choose another."))

    def measure_text(self, language: str) -> str:
        """Return what is counted, with the “%” that was typed behind a figure."""
        text = self[f"measure_{language}"].data or ""
        typed_percent = self.start.percent or self.target.percent
        return f"{text} (%)" if text and typed_percent and not names_percent(text) else text

    def terms(self) -> ActionTerms:
        """Return the submitted values."""
        return ActionTerms(
            **self.texts(),
            position=self.position.data,
            owner_id=self.owner_id.data,
            body_id=self.body_id.data,
            due_on=self.due_on.data,
            measure_en=self.measure_text("en"),
            measure_nb=self.measure_text("nb"),
            start=self.start.data,
            target=self.target.data,
        )


class NewActionForm(ActionForm):
    """Add an action."""

    key = NewKey()

    @classmethod
    def about(cls, aim: StrategyAim) -> Self:
        """Put it last, and let whoever writes it answer for it until somebody else does."""
        form = cls(position=len(aim.actions) + 1, owner_id=current_actor().id).offer()
        form.strategy = aim.strategy
        return form


class EditActionForm(VersionedForm, ActionForm):
    """Edit an existing action."""

    @classmethod
    def about(cls, *subjects: StrategyAction) -> Self:
        """Offer its owner, who may sit nowhere any more, and its body, which may be dissolved."""
        action = subjects[0]
        form: Self = super().about(action).offer(action.owner)
        form.strategy = action.aim.strategy
        if action.first_id:
            form.measure_en.description = _(
                "Figures from the previous version carry over. To measure something else, remove"
                " the action and add a new one."
            )
        if action.body:
            keep_choice(form.body_id, action.body.id, localized_text(action.body, "name"))
        return form


def names_percent(measure: str) -> bool:
    """Tell whether what an action counts is said to be a share."""
    return any(word in measure.lower() for word in ("%", "percent", "per cent", "prosent"))


class OwnerForm(Form):
    """Who answers for an action from now on."""

    owner_id = SelectField(_("Who answers for it"), coerce=as_optional_id)

    @classmethod
    def about(cls, action: StrategyAction) -> Self:
        """Offer whoever can."""
        form = cls(obj=action)
        people = people_in_charge(now=request_time())
        form.owner_id.choices = person_choices([*people, action.owner])
        return form


class UpdateForm(Form):
    """How far an action is: a figure, its day, and a word about it."""

    value = Hundredths(_("Now"), render_kw=SIGNED_NUMBER)
    read_on = DayField(
        _("On which day"),
        description=_("To correct a figure, enter a new one for the same day."),
        validators=[InputRequired(_("Choose the day."))],
    )
    note = Prose(
        _("A word about it"),
        description=_("What was done, or what stands in the way. Readers of the strategy see it."),
        validators=[MaxLength(1000)],
    )
    key = FormKey()
    measured = False
    measure = ""

    @classmethod
    def about(cls, action: StrategyAction) -> Self:
        """Begin with today; without a figure only words are asked."""
        form = cls(read_on=rules.local_day(now=request_time()))
        form.measured = action.target is not None
        form.measure = str(localized_text(action, "measure"))
        if not form.measured:
            del form.value
        return form

    def validate_read_on(self, field: DayField) -> None:
        """Refuse what nobody can know yet."""
        if field.data and field.data > rules.local_day(now=request_time()):
            raise ValidationError(_("This day has not come yet."))

    def validate_value(self, field: Hundredths) -> None:
        """Require the figure, and not how much of the way it is."""
        if field.percent and self.measure and not names_percent(self.measure):
            message = gettext(
                "Write the figure itself, without “%%”: %(measure)s.", measure=self.measure
            )
            raise ValidationError(message)
        if field.data is None and not field.errors:
            raise ValidationError(_("Write the figure of that day."))

    def validate_note(self, field: Prose) -> None:
        """Require a note where the action has no figure."""
        if not self.measured and not field.data:
            raise ValidationError(_("Write a word about how far it is."))


class ReadingDayForm(Form):
    """The day for which something was told of an action."""

    read_on = DayField(_("On which day"), validators=[InputRequired(_("Choose the day."))])


class AdoptForm(Form):
    """Which resolution adopted a version."""

    resolution_id = SelectField(
        _("Resolution"),
        description=_(
            "Of a board or the members’ assembly, at most half a year older than the draft."
        ),
        coerce=as_optional_id,
        validators=[InputRequired(_("Choose the resolution that adopted it."))],
    )
    seen = SeenFingerprint()

    offered: dict[UUID, Resolution]

    @classmethod
    def about(cls, strategy: Strategy) -> Self:
        """Offer what can have adopted it."""
        form = cls()
        form.seen.current = rules.draft_fingerprint(strategy)
        resolutions = queries.resolutions(strategy, actor=current_actor())
        form.offered = {each.id: each for each in resolutions}
        form.resolution_id.choices = [SelectChoice("", _("Choose a resolution"))] + [
            SelectChoice(each.id, f"{each.number} · {localized_text(each.titles)}")
            for each in resolutions
        ]
        return form

    def chosen_resolution(self) -> Resolution:
        """Return the resolution that was chosen."""
        return self.offered[self.resolution_id.data]


class AdoptFirstForm(Form):
    """Who adopted a strategy before the portal knew any, and when."""

    body_id = SelectField(_("Who adopted it"), coerce=as_optional_id)
    decided_on = DayField(_("On which day"), validators=[InputRequired(_("Choose the day."))])
    seen = SeenFingerprint()
    offered: dict[UUID, Body]

    @classmethod
    def about(cls, strategy: Strategy) -> Self:
        """Offer the bodies that adopt strategies."""
        form = cls()
        form.seen.current = rules.draft_fingerprint(strategy)
        form.offered = {each.id: each for each in queries.deciding_bodies()}
        form.body_id.choices = [
            SelectChoice(each.id, localized_text(each, "name")) for each in form.offered.values()
        ]
        return form

    def body(self) -> Body:
        """Return the body that was chosen."""
        return self.offered[self.body_id.data]


class MistakeForm(BlankForm):
    """Why a version was entered as adopted though no body had done so."""

    reason = Prose(
        _("What went wrong?"),
        description=_("Staff read it beside what was shown. For example: The board adopted the"
                      " other draft."),
        validators=[
            DataRequired(_("Write in a sentence what went wrong.")),
            MaxLength(1000),
        ],
    )  # fmt: skip


class ReviewForm(Form):
    """What a year brought."""

    year = WholeField(_("Year"), validators=YEAR)
    text_en = MarkedText(
        _("Text in English"),
        description=MARKS,
        validators=[OneLanguage(_("Write the review, in English or in Norwegian.")), TEXT],
    )
    text_nb = MarkedText(_("Text in Norwegian"), description=MARKS, validators=[TEXT])

    def validate_year(self, field: WholeField) -> None:
        """Refuse a year that has not begun."""
        if field.data and field.data > local_day(now=request_time()).year:
            raise ValidationError(_("Choose a year that has begun."))


class NewReviewForm(ReviewForm):
    """Add the review of a year."""

    @classmethod
    def about(cls, *_subject: object) -> Self:
        """Begin with the year that has no review yet."""
        return cls(year=queries.year_to_review(now=request_time()))


class EditReviewForm(VersionedForm, ReviewForm):
    """Edit an existing review."""
