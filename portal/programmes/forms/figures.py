"""What is asked about figures: of companies by their link, and of staff."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any, ClassVar, Self

from flask import request
from flask_babel import lazy_gettext as _
from wtforms import BooleanField, EmailField, Field, SelectField
from wtforms.validators import DataRequired

from portal.core.addresses import email_address
from portal.core.amounts import names_foreign_currency, read_amount
from portal.core.errors import Clash
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import CompanyFate, FigureRequest, FigureSource, FigureUnit
from portal.platform import throttle
from portal.platform.language import localized_text, translate, translate_sentence
from portal.programmes.presentation.figures import write_figure, write_number, write_source
from portal.programmes.queries.figure_sheets import FigureSheet, SheetEntry
from portal.programmes.rules.answers import NOT_A_NUMBER, NOT_AN_AMOUNT, OTHER_CURRENCY
from portal.programmes.rules.figure_times import OVER
from portal.programmes.rules.figure_values import guess_meant, is_counted_whole, read_figure
from portal.programmes.service.figure_answers import SubmittedAnswer, SubmittedFigure
from portal.web.forms.addresses import ADDRESS
from portal.web.forms.fields import DisplayValue, FormKey, MaxLength, Prose, TrimmedField
from portal.web.forms.form import BlankForm, EditedVersion, Form, SeenFingerprint
from portal.web.forms.words import WordField, choices

SINCE = N_("Since %(day)s.")
LAST_TIME = N_("Last time: %(value)s on %(day)s.")
REPORTED_ELSEWHERE = N_("%(value)s on %(day)s, told in “%(cohort)s”.")
FROM_REGISTER = N_("The register says %(value)s (%(register)s).")
MEANT = N_(
    "Did you mean %(meant)s? Last time it was %(before)s. If %(typed)s is right, send it again."
)
MEANT_OTHERWISE = N_(
    "Did you mean %(meant)s? The register says %(before)s. If %(typed)s is right, send it again."
)
BELOW_ZERO = N_("A figure here cannot be below 0. You wrote “%(typed)s”.")
NOT_WHOLE = N_("Only whole numbers count here. Did you mean %(below)s or %(above)s?")
AS_BEFORE = N_("We filled in the blanks with your previous figures.")
NOTHING_NEW = N_("Where only what is new since then counts, that is 0.")
STILL_EMPTY = N_("What you did not answer then is empty, which is no answer, and not 0.")
NOTHING = _("Write at least one figure, or say what has become of the company.")
NO_FIGURE = _("Write at least one figure.")
#: In these states a value that was filled in from a register is not saved.
GONE = frozenset({CompanyFate.CLOSED, CompanyFate.SOLD, CompanyFate.UNREACHABLE})
#: How many colleagues one company may send its link to.
HANDED_OVER = "5 per 1 day"


class FigureField(DisplayValue, TrimmedField):
    """A figure as people type it, kept in hundredths. Empty is no answer, and not 0.

    `meant` is what was probably meant instead, while that is asked. `is_confirmed` says that it was
    asked, and left as typed.
    """

    data: Any
    meant: int | None = None
    is_confirmed = False

    def __init__(self, *, unit: FigureUnit, whole: bool = False, **options: object) -> None:
        super().__init__(**options)
        self.unit, self.whole = unit, whole

    def display_value(self) -> str:
        """Show what was typed, else the figure with the reader's separators."""
        return str(self.raw_data[0]) if self.raw_data else write_number(self.data)

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Read the figure. Raises ValueError for what is none, or may be two."""
        typed = " ".join(" ".join(valuelist).split())
        self.data = read_figure(typed, self.unit) if typed else None
        if typed and self.data is None:
            raise ValueError(translate_sentence(why_refused(typed, self.unit)))
        if self.data and self.whole and self.data % 100:
            below, self.data = self.data // 100, None
            raise ValueError(
                translate_sentence(Sentence(NOT_WHOLE, {"below": below, "above": below + 1}))
            )


def why_refused(typed: str, unit: FigureUnit) -> Sentence:
    """Say why a text is no figure: its currency, its sign, or how it is written."""
    is_money = unit is FigureUnit.MONEY
    if is_money and names_foreign_currency(typed):
        return Sentence(OTHER_CURRENCY, {"currency": "NOK", "typed": typed})
    is_negative_amount = (read_amount(typed) or "").startswith("-")
    if is_negative_amount or read_figure(typed.lstrip("-−–"), unit) is not None:
        return Sentence(BELOW_ZERO, {"typed": typed})
    return Sentence(NOT_AN_AMOUNT if is_money else NOT_A_NUMBER, {"typed": typed})


def name_of(entry: SheetEntry) -> str:
    """Return the name of the field for a figure."""
    return f"figure_{entry.figure.key}"


def describe_figure(entry: SheetEntry) -> str:
    """Say what a figure counts, what it was last time, and where it is known from."""
    figure = entry.figure
    sentences = [localized_text(figure, "help")]
    if entry.since:
        sentences.append(translate_sentence(Sentence(SINCE, {"day": entry.since})))
    elif figure.period != "day":
        sentences.append(f"{translate(figure.period.label)}.")
    if there := entry.elsewhere:
        value = write_figure(there.hundredths, figure.unit)
        values = {"cohort": Bilingual.of(there, "name"), "value": value, "day": there.as_of}
        sentences.append(translate_sentence(Sentence(REPORTED_ELSEWHERE, values)))
    elif entry.before is not None:
        before = {"value": write_figure(entry.before, figure.unit), "day": entry.before_on}
        sentences.append(translate_sentence(Sentence(LAST_TIME, before)))
    sentences.append(describe_register_value(entry))
    return " ".join(filter(None, sentences))


def describe_register_value(entry: SheetEntry) -> str:
    """Say what a register tells of a figure, also once that was put down as the answer."""
    from_register, current = entry.from_register, entry.current
    if current and current.source is FigureSource.REGISTER:
        value, register = current.hundredths, write_source(current.source_note)
        if from_register and from_register.hundredths == value:
            register = from_register.label
    elif from_register and from_register.hint:
        return translate_sentence(from_register.hint)
    elif from_register and current is None:
        value, register = from_register.hundredths, from_register.label
    else:
        return ""
    return translate(FROM_REGISTER, value=write_figure(value, entry.figure.unit), register=register)


class FiguresForm(Form):
    """The figures of a company: a field for each that is asked, and what has become of it."""

    sheet: ClassVar[FigureSheet]
    edited_version = EditedVersion()
    fate = SelectField(_("How is the company?"), coerce=WordField(CompanyFate))
    reply = Prose(
        _("Your answer to our question"),
        validators=[MaxLength(1000)],
    )
    filled = False

    @classmethod
    def about(cls, sheet: FigureSheet) -> Self:
        """Fill in what was told so far, what registers know, or on demand what was last time."""
        repeat = "same" in request.args
        fields = {
            name_of(each): FigureField(
                unit=each.figure.unit,
                whole=is_counted_whole(each.figure.unit, each.figure.total),
                label=localized_text(each.figure, "name"),
                description=describe_figure(each),
                render_kw={"inputmode": "decimal", "autocomplete": "off"},
            )
            for each in sheet.entries
        }
        values = {name_of(each): first_value(sheet, each, repeat=repeat) for each in sheet.entries}
        fate = sheet.request.fate or (CompanyFate.CLOSED if sheet.is_closed else None)
        form: Self = type(cls.__name__, (cls,), {"sheet": sheet, **fields})(
            data=values | {"fate": fate if fate in cls.company_states() else CompanyFate.TRADING},
            reply=sheet.request.reply,
        )
        form.filled = repeat and not form.is_submitted()
        if not sheet.request.question:
            del form.reply
        form.fate.choices = choices(cls.company_states())
        if sheet.closing and sheet.closing.hint:
            form.fate.description = translate_sentence(sheet.closing.hint)
        if not cls.asks_fate(sheet):
            del form.fate
        if form.edited_version.data is None:
            form.edited_version.data = sheet.request.version
        return form

    @staticmethod
    def company_states() -> Sequence[CompanyFate]:
        """Return what a company can say has become of it."""
        return [fate for fate in CompanyFate if fate is not CompanyFate.UNREACHABLE]

    @staticmethod
    def asks_fate(sheet: FigureSheet) -> bool:
        """Tell whether to ask how the company is: as planned, or to confirm that it is gone."""
        return sheet.request.asks_fate or bool(sheet.closing) or sheet.request.fate in OVER

    @property
    def chosen_fate(self) -> CompanyFate | None:
        """What has become of the company, if that is asked."""
        return self.fate.data if "fate" in self else None

    @property
    def figures(self) -> Sequence[tuple[SheetEntry, Field]]:
        """The figures with their fields, in order."""
        return [(each, self[name_of(each)]) for each in self.sheet.entries]

    def read(self) -> None:
        """Ask where thousands may be missing; require a figure from a company in business."""
        if "same" in request.form:
            self.fill_as_before()
            return
        super().read()
        for entry, field in self.figures:
            if not field.errors:
                self.ask_what_was_meant(entry, field)
        nothing = self.figures and all(field.data is None for _entry, field in self.figures)
        if self.accepted and nothing and self.chosen_fate in {None, CompanyFate.TRADING}:
            self.form_errors.append(str(NOTHING if self.chosen_fate else NO_FIGURE))
            self.accepted = False

    def fill_as_before(self) -> None:
        """Fill in what was told last time wherever nothing was written yet."""
        self.filled = True
        for entry, field in self.figures:
            at_first = write_number(first_value(self.sheet, entry, repeat=False))
            if "".join(field.raw_data or ()).strip() in {"", at_first}:
                field.data, field.raw_data = first_value(self.sheet, entry, repeat=True), None

    def describe_filled(self) -> str:
        """Say what was filled in as last time: nothing new is 0, and no answer is none."""
        figures = self.figures
        nothing_new = any(each.since and field.data == 0 for each, field in figures)
        still_empty = any(field.data is None for _entry, field in figures)
        sentences = [AS_BEFORE, nothing_new and NOTHING_NEW, still_empty and STILL_EMPTY]
        return " ".join(translate(text) for text in sentences if text)

    def ask_what_was_meant(self, entry: SheetEntry, field: Field) -> None:
        """Ask once about an amount that is a thousand times another; the answer counts."""
        unit, before, text = entry.figure.unit, entry.before, MEANT
        if before is None and entry.from_register:
            before, text = entry.from_register.hundredths, MEANT_OTHERWISE
        meant = guess_meant(field.data, before, unit)
        if meant is None:
            return
        if request.form.get(f"{field.name}_asked") == str(field.data):
            if f"{field.name}_meant" in request.form:
                field.data, field.raw_data = meant, None
            else:
                field.is_confirmed = True
            return
        values = {"meant": meant, "before": before, "typed": field.data}
        amounts = {name: write_figure(value, unit) for name, value in values.items()}
        field.meant, field.errors = meant, [translate_sentence(Sentence(text, amounts))]
        self.accepted = False

    def clash(self, clash: Clash) -> None:
        """Show what others told as people write it."""
        super().clash(clash)
        for entry, field in self.figures:
            if field.name in self.theirs:
                field.theirs = write_figure(field.theirs, entry.figure.unit)

    def answer(self) -> SubmittedAnswer:
        """Return the submitted answer."""
        return SubmittedAnswer(
            figures=[self.with_source(entry, field.data) for entry, field in self.figures],
            fate=self.chosen_fate,
            reply=self.reply.data or "" if "reply" in self else None,
            version=self.edited_version.data,
        )

    def with_source(self, entry: SheetEntry, value: int | None) -> SubmittedFigure:
        """Return a value with its source: what a register told and the company left as it is.

        Of a company that is gone nobody has confirmed what stood in the field at first.
        """
        from_register = (
            entry.from_register
            if entry.from_register and entry.from_register.hundredths == value
            else None
        )
        if from_register and entry.current is None and self.chosen_fate in GONE:
            from_register, value = None, None
        return SubmittedFigure(
            figure_id=entry.figure.id,
            key=entry.figure.key,
            hundredths=value,
            source=FigureSource.REGISTER
            if from_register and value is not None
            else FigureSource.COMPANY,
            source_note=from_register.source if from_register else "",
        )


def first_value(sheet: FigureSheet, entry: SheetEntry, *, repeat: bool) -> int | None:
    """Return what stands in a field at first.

    What was looked up or emptied for a silent company gives way to its own figure as before.
    """
    current = entry.current
    is_silent = sheet.request.answered_at is None or sheet.request.fate is CompanyFate.UNREACHABLE
    is_unanswered = current is None or (
        is_silent and (current.hundredths is None or current.source is FigureSource.REGISTER)
    )
    if repeat and is_unanswered and entry.same is not None:
        return entry.same
    if current is not None:
        return current.hundredths
    if entry.from_register and entry.from_register.hundredths is not None:
        return entry.from_register.hundredths
    return None


class EnterFiguresForm(FiguresForm):
    """Figures that staff learned elsewhere, and from where."""

    source_note = TrimmedField(
        _("Where do you know it from?"),
        description=_("For example: by telephone from Kari Nes, or the annual report."),
        validators=[
            DataRequired(_("Write where you know it from.")),
            MaxLength(200),
        ],
    )

    @staticmethod
    def company_states() -> Sequence[CompanyFate]:
        """Return everything that may have become of a company."""
        return list(CompanyFate)

    @staticmethod
    def asks_fate(_sheet: FigureSheet) -> bool:
        """Let staff always say that a company closed, was sold or cannot be reached."""
        return True

    def answer(self) -> SubmittedAnswer:
        """Return what was told, and where staff know it from."""
        return replace(super().answer(), source=self.source_note.data or "")

    def with_source(self, entry: SheetEntry, value: int | None) -> SubmittedFigure:
        """Return a value with what staff say of its source, or what a register told."""
        reported = super().with_source(entry, value)
        if reported.source is FigureSource.REGISTER:
            return reported
        return SubmittedFigure(
            figure_id=entry.figure.id,
            key=entry.figure.key,
            hundredths=reported.hundredths,
            source=FigureSource.STAFF,
            source_note=self.source_note.data or "",
        )


class QuestionForm(BlankForm):
    """What staff want to know about the figures of a company."""

    seen = SeenFingerprint()
    question = Prose(
        _("What do you want to know?"),
        description=_("The company reads this in a letter, and answers by its link."),
        validators=[
            DataRequired(_("Write what you want to know.")),
            MaxLength(1000),
        ],
    )


class WaiveFiguresForm(BlankForm):
    """Why staff do without the figures of a company."""

    reason = Prose(
        _("Why do you do without figures?"),
        description=_("Appears in the timeline of each company excused from reporting."),
        validators=[
            DataRequired(_("Say why.")),
            MaxLength(1000),
        ],
    )


class HandOverForm(BlankForm):
    """Which colleague knows the figures."""

    email = EmailField(
        _("Your colleague’s e-mail address"),
        description=_("We send the link there. Yours works as before."),
        filters=[email_address],
        validators=[DataRequired(_("Write the e-mail address.")), *ADDRESS],
    )
    replaces = BooleanField(
        _("Disable the links that were forwarded earlier"),
        description=_("Tick this if one went to a wrong address."),
    )
    key = FormKey()

    figure_request: FigureRequest

    @classmethod
    def about(cls, *subjects: FigureRequest, **_options: object) -> Self:
        """Remember which company's link is sent on."""
        form = cls()
        form.figure_request = subjects[0]
        return form

    def read(self) -> None:
        """Apply the rate limit on handing over."""
        super().read()
        if self.accepted:
            throttle.hit(HANDED_OVER, "figures", str(self.figure_request.id))


def read_shown_at() -> datetime | None:
    """Return when the page was drawn from which staff accept figures, if its button says so."""
    moment = request.form.get("shown_at", type=datetime.fromisoformat)
    return moment and moment.replace(tzinfo=moment.tzinfo or UTC)
