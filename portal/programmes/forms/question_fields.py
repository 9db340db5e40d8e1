"""How each kind of question is asked: the field that it becomes on a page."""

import re
from decimal import Decimal
from typing import Any, ClassVar

from babel.numbers import format_decimal
from flask import render_template
from flask_babel import gettext, lazy_gettext as _
from markupsafe import Markup
from wtforms import Field, RadioField, SelectField, SelectMultipleField, StringField, TextAreaField
from wtforms.fields import SelectChoice
from wtforms.validators import Optional
from wtforms.widgets import CheckboxInput, DateInput, EmailInput, ListWidget, TelInput, URLInput

from portal.core.wording import Bilingual
from portal.models import Question, QuestionKind
from portal.platform import language
from portal.platform.language import localized_text
from portal.programmes.rules import answer_values
from portal.programmes.rules.answers import MOST_ROWS
from portal.web.forms.fields import SIGNED_NUMBER, DisplayValue
from portal.web.forms.uploads import UploadField

#: From this many options on, a select replaces the radio buttons.
MANY = 8
#: How many empty rows a table offers.
EMPTY_ROWS = 3
YEAR = re.compile(r"(1[89]|20|21)\d\d", re.ASCII)


class RequiredToSend:
    """Mark a question that has to be answered before sending; a draft is saved without."""

    field_flags: ClassVar[dict[str, bool]] = {"required": True}

    def __call__(self, form: object, field: object) -> None:
        """Accept any answer: drafts may be incomplete."""


class DayInput(DateInput):  # type: ignore[misc]  # WTForms has no type hints
    """A day, typed or chosen from the browser's calendar, and kept as it was typed."""


def field_for(question: Question) -> Field:
    """Return the field that asks a question."""
    kwargs: dict[str, object] = {
        "label": localized_text(question, "label"),
        "description": localized_text(question, "help"),
        "validators": [RequiredToSend()] if question.required else [Optional()],
    }
    return FIELDS[question.kind](question, kwargs)


def short_text_field(_question: Question, kwargs: dict[str, object]) -> StringField:
    """Ask for a line."""
    return StringField(**kwargs)


def long_text_field(_question: Question, kwargs: dict[str, object]) -> TextAreaField:
    """Ask for a text."""
    return TextAreaField(**kwargs)


class NumberField(DisplayValue, StringField):  # type: ignore[misc]  # WTForms has no type hints
    """A number or an amount of money, typed as people type it and kept in plain figures."""

    def __init__(self, question: Question, **kwargs: object) -> None:
        super().__init__(**kwargs)
        self.question = question

    def display_value(self) -> str:
        """Show what was typed, else the number with the reader's separators."""
        if self.raw_data or self.data is None:
            return "" if self.data is None else str(self.data)
        return write_number(self.question, self.data)


def write_number(question: Question, value: str) -> str:
    """Write a kept number with the reader's separators if it is read again as the same.

    The English 1,200 may be two numbers, and stays 1200. So does what may be a year.
    """
    may_be_year = question.kind is QuestionKind.NUMBER and YEAR.fullmatch(value)
    if may_be_year or not answer_values.is_number(value):
        return value
    decimals = "0" * len(value.partition(".")[2])
    locale = language.LOCALES[language.current()]
    written = str(format_decimal(Decimal(value), format=f"#,##0.{decimals}", locale=locale))
    return written if answer_values.read_answer(question, written) == value else value


def number_field(question: Question, kwargs: dict[str, object]) -> NumberField:
    """Ask for a number."""
    return NumberField(question, **kwargs, render_kw=SIGNED_NUMBER)


def day_field(_question: Question, kwargs: dict[str, object]) -> StringField:
    """Ask for a day."""
    return StringField(**kwargs, widget=DayInput())


def link_field(_question: Question, kwargs: dict[str, object]) -> StringField:
    """Ask for the address of a page."""
    return StringField(**kwargs, widget=URLInput())


def email_field(_question: Question, kwargs: dict[str, object]) -> StringField:
    """Ask for an e-mail address."""
    return StringField(**kwargs, widget=EmailInput())


def phone_field(_question: Question, kwargs: dict[str, object]) -> StringField:
    """Ask for a telephone number."""
    return StringField(**kwargs, widget=TelInput())


def single_choice_field(question: Question, kwargs: dict[str, object]) -> SelectField:
    """Ask for one of several; what need not be answered can be unanswered again."""
    chosen = options(question)
    if not question.required or len(chosen) >= MANY:
        ask = _("Choose") if question.required else _("No answer")
        chosen.insert(0, SelectChoice("", ask))
    kind = SelectField if len(chosen) >= MANY else RadioField
    return kind(**kwargs, choices=chosen, validate_choice=False)


def multiple_choice_field(question: Question, kwargs: dict[str, object]) -> SelectMultipleField:
    """Ask for as many of several as apply."""
    boxes = {"widget": ListWidget(prefix_label=False), "option_widget": CheckboxInput()}
    return SelectMultipleField(**kwargs, **boxes, choices=options(question), validate_choice=False)


def yes_or_no(question: Question, kwargs: dict[str, object]) -> RadioField:
    """Ask for a yes or a no, neither of which is chosen beforehand."""
    both = [SelectChoice("yes", _("Yes")), SelectChoice("no", _("No"))]
    if not question.required:
        both.append(SelectChoice("", _("No answer")))
    return RadioField(**kwargs, choices=both, validate_choice=False)


def upload_field(_question: Question, kwargs: dict[str, object]) -> UploadField:
    """Ask for a file, and say which."""
    kinds = gettext("PDF, Word, Excel, PowerPoint or a picture, at most 20 megabytes.")
    return UploadField(**kwargs | {"description": f"{kwargs['description']} {kinds}".strip()})


class RowsInput:
    """A small table to write in, with some empty rows at its end."""

    def __call__(self, field: "RowsField", **_kwargs: object) -> Markup:
        """Write the table; each field says in which row and column it is."""
        return Markup(render_template("programmes/applications/rows.html", field=field))  # noqa: S704


class RowsField(Field):  # type: ignore[misc]  # WTForms has no type hints
    """Rows of texts. The data are the texts one after the other, row by row."""

    widget = RowsInput()

    def __init__(self, question: Question, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.question, self.columns = question, [choice.label for choice in options(question)]

    def process_data(self, value: Any) -> None:
        """Take rows as they are kept."""
        self.data = answer_values.cells(self.question, value or ())

    def process_formdata(self, valuelist: list[str]) -> None:
        """Take what was typed."""
        self.data = valuelist

    @property
    def rows(self) -> list[list[str]]:
        """What was written, row by row, and empty rows as long as there may be more."""
        width = len(self.columns)
        filled = answer_values.rows(self.question, self.data)
        texts = answer_values.cells(self.question, filled)
        empty = max(0, min(EMPTY_ROWS, MOST_ROWS - len(filled)))
        texts += [""] * (width * empty)
        return [texts[at : at + width] for at in range(0, len(texts), width)]


def rows_field(question: Question, kwargs: dict[str, object]) -> RowsField:
    """Ask for rows of a table."""
    more = gettext("Leave out what you do not need. More rows appear when you save.")
    help = f"{kwargs['description']} {more}".strip()
    return RowsField(question, **kwargs | {"description": help})


FIELDS = {
    QuestionKind.SHORT: short_text_field,
    QuestionKind.LONG: long_text_field,
    QuestionKind.NUMBER: number_field,
    QuestionKind.SINGLE: single_choice_field,
    QuestionKind.MULTIPLE: multiple_choice_field,
    QuestionKind.YESNO: yes_or_no,
    QuestionKind.DATE: day_field,
    QuestionKind.LINK: link_field,
    QuestionKind.EMAIL: email_field,
    QuestionKind.PHONE: phone_field,
    QuestionKind.AMOUNT: number_field,
    QuestionKind.FILE: upload_field,
    QuestionKind.ROWS: rows_field,
}


def options(question: Question) -> list[SelectChoice]:
    """Return the options of a question in the reader's language."""
    return [
        SelectChoice(option["code"], localized_text(Bilingual(option["en"], option["nb"])))
        for option in question.options
    ]
