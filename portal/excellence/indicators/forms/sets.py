"""What is asked about a set of indicators, and about how one of them is measured."""

from collections.abc import Mapping, Sequence
from decimal import Decimal
from hashlib import sha256
from typing import Any, ClassVar, Self

from flask_babel import lazy_gettext as _
from wtforms import BooleanField, Field, HiddenField, SelectField
from wtforms.fields import SelectChoice
from wtforms.validators import DataRequired, InputRequired, Length, NumberRange, ValidationError

from portal.core.alphabet import name_key
from portal.core.amounts import read_number
from portal.core.errors import Refused
from portal.excellence.indicators.queries.indicators import today
from portal.excellence.indicators.service.sets import IndicatorWords, SetWords
from portal.excellence.indicators.sheets import (
    SheetIndicator,
    read_indicators,
    read_sheet,
    write_lines,
)
from portal.models import Indicator, IndicatorUnit
from portal.platform.indicators import CALCULATIONS
from portal.platform.language import NAMES, number, translate, translate_sentence
from portal.web.forms.fields import (
    DayField,
    DisplayValue,
    MaxLength,
    NewKey,
    PercentField,
    Prose,
    TrimmedField,
    WholeField,
)
from portal.web.forms.form import Form, VersionedForm
from portal.web.forms.uploads import UploadField

LINE = MaxLength(200)
TEXT = Length(max=200_000, message=_("This list is too long."))
NEEDED = _("Write a number.")


class SheetField(UploadField):
    """A list, read before anything is written."""

    check = staticmethod(read_sheet)  # type: ignore[assignment]  # a table is no file to keep
    upload: Any = None


class SetForm(Form):
    """A sheet of indicators: it is previewed as parsed, and saved once that was confirmed."""

    name = TrimmedField(_("What is it called?"), [DataRequired(_("Write a name.")), LINE],
                   description=_("Such as “Quality indicators 2027”."))  # fmt: skip
    source = TrimmedField(_("Where is it from?"), [LINE])
    official = BooleanField(
        _("It is the official sheet"),
        description=_("Only then does missing one of its minimums fail."),
        default=True,
    )
    valid_from = DayField(_("From when does it count?"), [InputRequired(_("Choose a day."))])
    language = SelectField(
        _("Its language"), choices=[SelectChoice(*each) for each in NAMES.items()]
    )
    most_points = WholeField(
        _("Most points for an indicator"), [InputRequired(NEEDED), NumberRange(1, 100, NEEDED)]
    )
    pass_percent = PercentField(
        _("Share of all points needed to pass"),
        [InputRequired(NEEDED), NumberRange(1, 100, NEEDED)],
    )
    file = SheetField(
        _("The sheet as a file"),
        description=_("An Excel workbook (.xlsx) or CSV."),
        render_kw={"accept": ".csv,.txt,.xlsx,text/csv"},
    )
    lines = Prose(
        _("Or its lines, pasted from a spreadsheet"),
        [TEXT],
        description=_("A row for each: number, name, and what else there is. Headings help."),
        render_kw={"rows": 10},
    )
    seen = HiddenField()
    key = NewKey()
    indicators: Sequence[SheetIndicator] = ()
    other_sheets: Sequence[str] = ()

    @classmethod
    def about(cls, *_subjects: object) -> Self:
        """Begin with today, and with what is known of the label."""
        return cls(data={"valid_from": today(), "most_points": 4, "pass_percent": 80})

    def validate_lines(self, field: Field) -> None:
        """Read the indicators, from the file if there is one."""
        if self.file.upload:
            field.data = write_lines(self.file.upload)
            field.raw_data, self.other_sheets = [field.data], self.file.upload.other_sheets
            self.file.data = None  # its lines are kept, so nobody has to choose it again
        if not field.data:
            if not self.file.errors:
                raise ValidationError(str(_("Choose a file, or paste the lines.")))
            return
        try:
            self.indicators = read_indicators(field.data)
        except Refused as refusal:
            raise ValidationError(translate_sentence(refusal.reason)) from None

    def read(self) -> None:
        """Accept only the lines that were previewed; a change is previewed again first."""
        super().read()
        digest = sha256((self.lines.data or "").encode()).hexdigest()[:16]
        self.accepted = self.accepted and self.seen.data == digest
        self.seen.data = digest if self.indicators and not self.errors else ""

    def words(self) -> SetWords:
        """Return what was said of the whole set."""
        return SetWords(
            name=self.name.data or "", source=self.source.data or "",
            valid_from=self.valid_from.data, language=self.language.data,
            official=self.official.data, most_points=self.most_points.data,
            pass_percent=self.pass_percent.data,
        )  # fmt: skip


class HundredthsField(DisplayValue, TrimmedField):
    """A number as people type it, kept in hundredths."""

    data: Any

    def display_value(self) -> str:
        """Show what was typed, else the number."""
        if self.raw_data:
            return str(self.raw_data[0])
        return "" if self.data is None else number(Decimal(self.data) / 100)

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Read the number. Raises ValueError for what is none."""
        text = " ".join(" ".join(valuelist).split())
        self.data = None
        if not text:
            return
        read = read_number(text, decimals=2)
        if read is None or not 0 <= Decimal(read) < 1_000_000:
            raise ValueError(str(_("Write a number, such as 12 or 12.5.")))
        self.data = int(Decimal(read) * 100)


class IndicatorForm(VersionedForm, Form):
    """How an indicator is measured, what passes, and what we aim at."""

    calculation = SelectField(_("How the portal works it out"))
    unit = SelectField(_("Unit"))
    minimum = HundredthsField(
        _("Official minimum"), description=_("Leave it empty while nobody knows it.")
    )
    at_most = BooleanField(
        _("This limit is a maximum, not a minimum"),
        description=_(
            "Applies to the official limit, not to our own aim."
            " Without a number above, the tick is not saved. Where the portal counts the opposite,"
            " such as who stayed and not who left, turn the limit round: at most 10 of 100 is a"
            " minimum of 90."
        ),
    )
    aim = HundredthsField(_("Our own aim"))
    units: ClassVar[Mapping[str, IndicatorUnit]] = {unit.value: unit for unit in IndicatorUnit}

    @classmethod
    def about(cls, indicator: Indicator) -> Self:
        """Begin with what is kept, and offer what the portal can work out."""
        form: Self = super().about(indicator)
        calculations = [(key, translate(each.label)) for key, each in CALCULATIONS.items()]
        by_name = sorted(calculations, key=lambda each: name_key(each[1]))
        form.calculation.choices = [
            SelectChoice("", _("Not at all: documents show it")),
            *(SelectChoice(*each) for each in by_name),
        ]
        form.unit.choices = [
            SelectChoice("", _("None")),
            *(SelectChoice(unit.value, translate(unit.label)) for unit in IndicatorUnit),
        ]
        return form

    def words(self) -> IndicatorWords:
        """Return what was chosen."""
        return IndicatorWords(
            calculation=self.calculation.data or "",
            unit=self.units.get(self.unit.data),
            minimum=self.minimum.data,
            aim=self.aim.data,
            at_most=self.at_most.data and self.minimum.data is not None,
        )
