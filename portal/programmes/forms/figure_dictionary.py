"""What staff fill in about the dictionary of figures, and when a programme asks for which."""

from collections.abc import Mapping, Sequence
from typing import ClassVar, Self
from uuid import UUID

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field, SelectField

from portal.models import (
    Figure,
    FigurePeriod,
    FigureRhythm,
    FigureTotal,
    FigureUnit,
    Programme,
)
from portal.platform.language import localized_text
from portal.programmes.queries import figures as queries
from portal.programmes.service.figure_dictionary import (
    PARTS,
    FigurePlan,
    FigureWords,
    field_name,
    field_values,
)
from portal.web.forms.fields import MaxLength, OneLanguage, TrimmedField
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.words import WordField, choices

NAME = OneLanguage(_("Write a name, in English or in Norwegian."))
LINE = MaxLength(120)
HELP = MaxLength(300)
#: What is suggested to a programme that asks for nothing yet.
USUAL = FigurePlan(at_start=True, rhythm=FigureRhythm.YEAR, at_end=True, afterwards=True)


class FigureForm(Form):
    """What a figure is called, and what its values mean."""

    name_en = TrimmedField(_("Name in English"), validators=[NAME, LINE])
    name_nb = TrimmedField(_("Name in Norwegian"), validators=[LINE])
    help_en = TrimmedField(
        _("What counts, in English"),
        description=_("Companies read this below the name."),
        validators=[HELP],
    )
    help_nb = TrimmedField(_("What counts, in Norwegian"), validators=[HELP])
    unit = SelectField(
        _("Unit"),
        description=_("No figure can be below 0, so do not ask for a result or for equity."),
        coerce=WordField(FigureUnit),
    )
    period = SelectField(_("What time it is about"), coerce=WordField(FigurePeriod))
    total = SelectField(
        _("How it adds up"),
        description=_("Employees: the latest value counts. Grants: the values are added up."),
        coerce=WordField(FigureTotal),
    )

    @classmethod
    def about(cls, *subjects: object) -> Self:
        """Offer units, periods and ways to add up."""
        form: Self = super().about(*subjects)
        form.unit.choices = choices(FigureUnit)
        form.period.choices = choices(FigurePeriod)
        form.total.choices = choices(FigureTotal)
        return form

    def words(self) -> FigureWords:
        """Return what was written."""
        return FigureWords(
            name_en=self.name_en.data or "",
            name_nb=self.name_nb.data or "",
            help_en=self.help_en.data or "",
            help_nb=self.help_nb.data or "",
            unit=self.unit.data,
            period=self.period.data,
            total=self.total.data,
        )


class EditFigureForm(VersionedForm, FigureForm):
    """Edit an existing figure."""


def fields_of(figure: Figure | None) -> dict[str, Field]:
    """Return the fields that say when a figure is asked."""
    fields = (
        BooleanField(_("At the start")),
        SelectField(_("While it takes part"), coerce=WordField(FigureRhythm)),
        BooleanField(_("At the end")),
        BooleanField(_("Yearly for five years after it")),
    )
    return {field_name(figure, part): field for part, field in zip(PARTS, fields, strict=True)}


class PlanForm(Form):
    """When a programme asks for each figure of the dictionary; None stands for “Alive or sold”."""

    figures: ClassVar[Sequence[Figure]] = ()
    #: Whether the ticks are only the usual ones, since the programme asks for nothing.
    is_proposal = False

    @classmethod
    def about(cls, programme: Programme) -> Self:
        """Show what is asked; a programme that asks for nothing yet begins with all, as usual."""
        figures = queries.figures_to_ask()
        plan = {row.figure_id: row for row in queries.planned_figures(programme)}
        entries = [None, *figures]
        fields = {name: field for each in entries for name, field in fields_of(each).items()}
        usual = {} if plan else {each.id if each else None: USUAL for each in entries}
        values = field_values(figures, plan or usual)
        form: Self = type(cls.__name__, (cls,), {"figures": figures, **fields})(data=values)
        form.is_proposal = not plan
        for figure, parts in form.rows:
            parts[1].choices = choices(FigureRhythm)
            for field in parts:
                field.about = localized_text(figure, "name") if figure else _("Alive or sold")
        return form

    @property
    def rows(self) -> Sequence[tuple[Figure | None, Sequence[Field]]]:
        """The figures with their fields."""
        entries = [None, *self.figures]
        return [(each, [self[field_name(each, part)] for part in PARTS]) for each in entries]

    def plan(self) -> Mapping[UUID | None, FigurePlan]:
        """Return when each figure is asked, of those that stood on the page."""
        return {
            figure.id if figure else None: FigurePlan(
                **{part: field.data for part, field in zip(PARTS, fields, strict=True)}
            )
            for figure, fields in self.rows
            if self[field_name(figure, "rhythm")].raw_data
        }


class EditPlanForm(VersionedForm, PlanForm):
    """The plan with its version, which detects concurrent edits."""
