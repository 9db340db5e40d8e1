"""What staff fill in about programmes, cohorts and agreements."""

from typing import Self

from flask_babel import lazy_gettext as _
from wtforms import SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import InputRequired, Optional

from portal.models import Cohort, ProgrammeKind
from portal.platform.auth.who import current_actor, request_time
from portal.programmes.queries import programmes as queries
from portal.programmes.service.programmes import RETENTION_MONTHS, CohortTerms, ProgrammeWords
from portal.web.forms.choices import as_id, distinct_names, keep_choice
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
from portal.web.forms.form import EditedVersion, Form, VersionedForm
from portal.web.forms.words import WordField, choices

LINE = MaxLength(120)
SUMMARY = MaxLength(400)
TEXT = MaxLength(20_000)
MARKS = _("Lines and lists stay as you paste them. **Bold** and [links](https://…) work.")
NAME = OneLanguage(_("Write a name, in English or in Norwegian."))


class ProgrammeForm(Form):
    """What a programme says of itself, in one language or both."""

    kind = SelectField(_("Kind"), coerce=WordField(ProgrammeKind))
    name_en = TrimmedField(_("Name in English"), validators=[NAME, LINE])
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    summary_en = Prose(
        _("In one sentence, in English"),
        description=_("Stands in lists, beside the name."),
        validators=[SUMMARY],
    )
    summary_nb = Prose(_("In one sentence, in Norwegian"), validators=[SUMMARY])
    text_en = MarkedText(_("The whole story in English"), description=MARKS, validators=[TEXT])
    text_nb = MarkedText(_("The whole story in Norwegian"), description=MARKS, validators=[TEXT])
    retention_months = WholeField(
        _("For how many months we keep applications without a place"),
        description=_(
            "Then answers, files, messages and reviews are deleted; the numbers stay. Applicants"
            " read the day. A change also holds for applications that have ended: with fewer"
            " months, some may be deleted within a day. 12 if you leave it empty."
        ),
        default=RETENTION_MONTHS,
        validators=[
            Optional(),
            InRange(1, 120),
        ],
    )

    @classmethod
    def about(cls, *subjects: object) -> Self:
        """Offer the kinds of programme that there are."""
        form: Self = super().about(*subjects)
        form.kind.choices = choices(ProgrammeKind)
        return form

    def words(self) -> ProgrammeWords:
        """Return what was written."""
        return ProgrammeWords(
            kind=self.kind.data,
            name_en=self.name_en.data or "",
            name_nb=self.name_nb.data or "",
            summary_en=self.summary_en.data or "",
            summary_nb=self.summary_nb.data or "",
            text_en=self.text_en.data or "",
            text_nb=self.text_nb.data or "",
            retention_months=self.retention_months.data or RETENTION_MONTHS,
        )


class NewProgrammeForm(ProgrammeForm):
    """Create a programme."""

    key = NewKey()


class EditProgrammeForm(VersionedForm, ProgrammeForm):
    """Edit a programme."""


def team_choices() -> list[SelectChoice]:
    """Return the people who run programmes now, to choose one."""
    team = queries.programme_team(now=request_time())
    names = distinct_names([(row.id, row.name, row.email) for row in team])
    return [SelectChoice(id, name) for id, name in names.items()]


class CohortForm(Form):
    """When a cohort runs, with how many places, and under whom."""

    name_en = TrimmedField(
        _("Name in English"),
        description=_("It stands alone in letters and notices of aid: “Accelerator, spring 2027”."),
        validators=[NAME, LINE],
    )
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    starts_on = DayField(_("First day"), validators=[InputRequired(_("Choose the first day."))])
    ends_on = DayField(_("Last day"), validators=[InputRequired(_("Choose the last day."))])
    capacity = WholeField(
        _("Places"),
        description=_("How many companies can take part. An open offer holds a place."),
        validators=[
            InputRequired(_("Write how many companies can take part.")),
            InRange(1, 500),
        ],
    )
    manager_id = SelectField(_("Who runs it"), coerce=as_id)

    @classmethod
    def about(cls, *subjects: object) -> Self:
        """Offer the team as managers; a manager who has left it stays as a choice."""
        form: Self = super().about(*subjects)
        form.manager_id.choices = team_choices()
        if manager := getattr(subjects[0], "manager", None):
            keep_choice(form.manager_id, manager.id, manager.name)
        return form

    def terms(self) -> CohortTerms:
        """Return what was decided."""
        return CohortTerms(
            name_en=self.name_en.data or "",
            name_nb=self.name_nb.data or "",
            starts_on=self.starts_on.data,
            ends_on=self.ends_on.data,
            capacity=self.capacity.data,
            manager_id=self.manager_id.data,
        )


class NewCohortForm(CohortForm):
    """The first terms of a cohort of a programme."""

    key = NewKey()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin empty, but run by whoever plans it: the programme's name is not the cohort's."""
        form = cls(manager_id=current_actor().id)
        form.manager_id.choices = team_choices()
        return form


class EditCohortForm(VersionedForm, CohortForm):
    """Edit a cohort."""


class AgreementForm(Form):
    """A new version of what companies sign."""

    text_en = MarkedText(
        _("The agreement in English"),
        description=MARKS,
        validators=[OneLanguage(_("Write the agreement, in English or in Norwegian.")), TEXT],
    )
    text_nb = MarkedText(_("The agreement in Norwegian"), description=MARKS, validators=[TEXT])
    edited_version = EditedVersion()

    @classmethod
    def about(cls, cohort: Cohort) -> Self:
        """Begin with the latest version, which is seldom far from the next."""
        latest = next(iter(queries.agreements(cohort)), None)
        return cls(obj=latest, data={"edited_version": latest.number if latest else 0})
