"""What staff fill in about a call."""

from typing import Any, Self

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import SelectField, ValidationError
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, NumberRange, Optional

from portal.models import Call, Cohort, Measure
from portal.platform import language
from portal.platform.auth.who import current_actor
from portal.programmes.forms.programmes import (
    LINE,
    MARKS,
    SUMMARY,
    TEXT,
    team_choices,
)
from portal.programmes.queries import calls as queries
from portal.programmes.service.calls import CallTerms, Limits
from portal.web.forms.choices import as_id, as_optional_id, keep_choice
from portal.web.forms.fields import (
    DayField,
    InRange,
    MarkedText,
    MaxLength,
    NewKey,
    OneLanguage,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.reasons import ReasonInBothLanguages
from portal.web.forms.times import ZonedField, ZonedForm
from portal.web.forms.words import WordField, choices

BOUND = NumberRange(min=0, max=10**12, message=_("Write a whole number that is not below 0."))
TITLE = OneLanguage(_("Write a title, in English or in Norwegian."))


class CallForm(ZonedForm):
    """What a call says, until when, and who answers for it."""

    title_en = TrimmedField(_("Title in English"), validators=[TITLE, LINE])
    title_nb = TrimmedField(_("Title in Norwegian"), validators=[LINE])
    summary_en = Prose(
        _("In one sentence, in English"),
        description=_("Stands in lists: for whom it is and what they get."),
        validators=[SUMMARY],
    )
    summary_nb = Prose(_("In one sentence, in Norwegian"), validators=[SUMMARY])
    text_en = MarkedText(_("The whole text in English"), description=MARKS, validators=[TEXT])
    text_nb = MarkedText(_("The whole text in Norwegian"), description=MARKS, validators=[TEXT])
    contact_id = SelectField(
        _("Contact person"),
        description=_("Their name and address stand on the public page."),
        coerce=as_id,
    )
    opens_at = ZonedField(
        _("Opens"), validators=[InputRequired(_("Choose when applicants can begin."))]
    )
    closes_at = ZonedField(
        _("Closes"),
        description=_("What arrives at this time or later is not taken."),
        validators=[InputRequired(_("Choose until when applications are taken."))],
    )
    decision_on = DayField(
        _("Decision promised by"),
        description=_("Applicants read this day, unless their stage has a day of its own."),
        validators=[InputRequired(_("Choose the day by which applicants have an answer."))],
    )
    offer_days = WholeField(
        _("Days to answer an offer"),
        validators=[
            InputRequired(_("Write how many days an offer stays open.")),
            InRange(1, 60),
        ],
    )

    @classmethod
    def about(cls, *subjects: Any) -> Self:
        """Offer the team as contacts; a contact who has left it stays as a choice."""
        form: Self = super().about(*subjects)
        form.contact_id.choices = team_choices()
        if contact := getattr(subjects[0], "contact", None):
            keep_choice(form.contact_id, contact.id, contact.name)
        return form

    def terms(self) -> CallTerms:
        """Return what was decided."""
        names = CallTerms.__dataclass_fields__
        return CallTerms(**{name: self[name].data for name in names})


class EditCallForm(VersionedForm, CallForm):
    """Edit a call."""


class NewCallForm(CallForm):
    """The first terms of a call for a cohort, perhaps like an earlier one."""

    key = NewKey()
    like = SelectField(
        _("Begin with a copy of"),
        description=_("With its questions, terms and assessment; with its text, where you write"
                      " none; and with its agreement, if the cohort has none yet. You can change"
                      " all of it before you publish."),
        coerce=as_optional_id,
    )  # fmt: skip

    @classmethod
    def about(cls, cohort: Cohort) -> Self:
        """Begin with whoever is asking, and the zone and days to answer of the call to copy."""
        actor = current_actor()
        like = request.args.get("like")
        earlier = queries.earlier_calls(cohort, actor=actor)
        old = next((call for call in earlier if str(call.id) == like), None)
        zone, offer_days = (old.zone, old.offer_days) if old else (language.zone(), 14)
        form = cls(zone=zone, offer_days=offer_days, contact_id=actor.id, like=like)
        form.contact_id.choices = team_choices()
        call_choices = [SelectChoice(call.id, title_of(call, beside=cohort)) for call in earlier]
        form.like.choices = [SelectChoice("", _("None: write a new one")), *call_choices]
        return form

    def model(self) -> Call | None:
        """Return the earlier call to begin with, if one was chosen."""
        return queries.call(self.like.data, actor=current_actor()) if self.like.data else None


def title_of(call: Call, *, beside: Cohort) -> str:
    """Return the title of a call, with its programme where that is not the one of a cohort."""
    title = language.localized_text(call, "title")
    if call.programme_id == beside.programme_id:
        return title
    return f"{language.localized_text(call.programme, 'name')}: {title}"


class CriterionForm(Form):
    """A term that applicants have to meet."""

    text_en = TrimmedField(
        _("Term in English"),
        description=_("A sentence that is true or not: “Your company is younger than five years.”"),
        validators=[
            OneLanguage(_("Write the term, in English or in Norwegian.")),
            MaxLength(300),
        ],
    )
    text_nb = TrimmedField(
        _("Term in Norwegian"),
        validators=[MaxLength(300)],
    )

    measure = SelectField(
        _("Can it be checked by a number?"),
        description=_("Then anybody can see on the public page whether they fit, before they sign"
                      " up."),
        coerce=WordField(Measure),
        choices=lambda: choices(Measure, ask=_("No")),
    )  # fmt: skip
    at_least = WholeField(_("At least"), validators=[Optional(), BOUND])
    at_most = WholeField(_("At most"), validators=[Optional(), BOUND])

    def validate_measure(self, field: SelectField) -> None:
        """Refuse limits of nothing, unless the term is just losing its number."""
        has_limits = self.at_least.data is not None or self.at_most.data is not None
        if has_limits and not (field.data or field.object_data):
            raise ValidationError(_("Choose what the limits are of, or empty them."))

    def limits(self) -> Limits:
        """Return within which numbers an applicant must be."""
        if not self.measure.data:
            return Limits()
        bounds = {"at_least": self.at_least.data, "at_most": self.at_most.data}
        return Limits(measure=self.measure.data, **bounds)


class NewCriterionForm(CriterionForm):
    """Add a term."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin empty: the call's own text is no term."""
        return cls()


class EditCriterionForm(VersionedForm, CriterionForm):
    """Edit a term."""


class CancelCallForm(ReasonInBothLanguages):
    """Why a call is cancelled."""

    reason = Prose(
        _("Why do you cancel it?"),
        description=_("Everybody who has begun or sent an application reads this."),
        validators=[
            DataRequired(_("Write a sentence that applicants will understand.")),
            MaxLength(1000),
        ],
    )
