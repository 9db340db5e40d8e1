"""Fields for numbers, texts and days, as people type them."""

from collections.abc import Callable, Sequence
from typing import Any
from uuid import UUID

from flask_babel import LazyString, gettext, lazy_gettext as _
from markupsafe import Markup
from uuid_utils.compat import uuid7
from wtforms import Field, HiddenField, IntegerField, StringField, TextAreaField
from wtforms.fields import DateField
from wtforms.form import BaseForm
from wtforms.validators import Length, NumberRange, ValidationError

from portal.core.amounts import read_number
from portal.core.dates import is_meant, read_day
from portal.platform.language import LANGUAGES, number
from portal.web.markdown import MOST_LEVELS, count_levels

#: What stands at a field, and what looks at its answer.
Label = LazyString | str
Validator = Callable[..., None]
#: What a database calls a whole number ends here.
TOO_MANY = 2**31
#: The box of a number that may be below 0. It asks for no keypad: that of an iPhone has no minus.
SIGNED_NUMBER = {"data-signed": True, "autocomplete": "off"}


class DisplayValue(Field):  # type: ignore[misc]  # WTForms has no type hints
    """A field that says itself what stands in its box. It comes first among the base classes."""

    def display_value(self) -> str:
        """Return what stands in the box."""
        raise NotImplementedError

    def __call__(self, **attributes: object) -> Markup:
        """Render the box."""
        box: Markup = super().__call__(**{"value": self.display_value()} | attributes)
        return box


class WholeField(IntegerField):  # type: ignore[misc]  # WTForms has no type hints
    """A whole number that a database takes."""

    data: Any

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Refuse what is no whole number, or has more figures than any that is asked for."""
        plain = [read_number(typed, decimals=0) or "" for typed in valuelist]
        try:
            super().process_formdata(plain)
        except ValueError:
            raise ValueError(_("Write a whole number, such as 12.")) from None
        if self.data is not None and abs(self.data) >= TOO_MANY:
            self.data = None
            raise ValueError(_("This number is too large."))


class PercentField(WholeField):
    """A whole per cent, with or without its sign."""

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Drop the sign."""
        super().process_formdata([typed.strip().removesuffix("%") for typed in valuelist])


class TrimmedField(StringField):  # type: ignore[misc]  # WTForms has no type hints
    """One line of text without spaces around it."""

    data: str | None

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Drop the spaces that copying brings along."""
        super().process_formdata(valuelist)
        self.data = " ".join((self.data or "").split())


class FormKey(HiddenField):  # type: ignore[misc]  # WTForms has no type hints
    """Tells one opening of a form from another, so that a deed knows a second press."""

    data: UUID

    def __init__(self, **kwargs: object) -> None:
        super().__init__(default=uuid7, **kwargs)

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Take the key that came with the form; what is none becomes a fresh one."""
        try:
            self.data = UUID(valuelist[0])
        except (ValueError, IndexError):
            self.data = uuid7()


class NewKey(FormKey):
    """The key of what a form makes. A button that is pressed twice then makes it once."""


class OneTimeCode(TrimmedField):
    """A code that is shown once, and kept nowhere."""


class Prose(TextAreaField):  # type: ignore[misc]  # WTForms has no type hints
    """Several lines of text, with line ends as we keep them."""

    data: str | None

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Make the line ends of every browser the same, so that equal texts are equal."""
        super().process_formdata(valuelist)
        lines = (self.data or "").splitlines()
        self.data = "\n".join(line.rstrip() for line in lines).strip("\n")


class MarkedText(Prose):
    """A text that is shown with its lists, quotations and links."""

    def post_validate(self, form: BaseForm, validation_stopped: bool) -> None:
        """Refuse lists that stand in each other deeper than anybody reads them.

        Only a text that is not too long is looked through.
        """
        if not self.errors and count_levels(self.data or "") > MOST_LEVELS:
            message = gettext(
                "At most %(most)s lists or quotations may stand in each other.", most=MOST_LEVELS
            )
            raise ValidationError(message)


class MaxLength(Length):  # type: ignore[misc]  # WTForms has no type hints
    """Limit a text to so many characters. A stored one may stay: it can be a longer copy."""

    def __init__(self, characters: int) -> None:
        super().__init__(max=characters)

    def __call__(self, _form: BaseForm, field: Field) -> None:
        """Refuse a longer one, with the number as its reader writes it."""
        if len(field.data or "") > self.max and field.data != field.object_data:
            message = gettext("Write at most %(most)s characters.", most=number(self.max))
            raise ValidationError(message)


class InRange(NumberRange):  # type: ignore[misc]  # WTForms has no type hints
    """Limit a number at both ends."""

    def __init__(self, least: int, most: int) -> None:
        super().__init__(min=least, max=most)

    def __call__(self, _form: BaseForm, field: Field) -> None:
        """Refuse any other, with the limits as their reader writes them."""
        if field.data is None or not self.min <= field.data <= self.max:
            limits = {"least": number(self.min), "most": number(self.max)}
            raise ValidationError(gettext("Write a number from %(least)s to %(most)s.", **limits))


class OneLanguage:
    """Require a text in one of our languages, of a field such as `title_en` and its siblings."""

    def __init__(self, message: LazyString | str) -> None:
        self.message = message

    def __call__(self, form: BaseForm, field: Field) -> None:
        """Refuse where the text is in no language; who reads another sees the one there is."""
        stem = field.name.rpartition("_")[0]
        if not any(form[f"{stem}_{each}"].data for each in LANGUAGES):
            raise ValidationError(str(self.message))


class DayField(DateField):  # type: ignore[misc]  # WTForms has no type hints
    """A day, in a century that is meant."""

    data: Any

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Refuse what is a slip of the keys; other code may count on from any day."""
        day = read_day(" ".join(valuelist))
        try:
            super().process_formdata([day.isoformat()] if day else valuelist)
        except ValueError as wrong:
            raise ValueError(_("Choose a day, such as 2026-12-01.")) from wrong
        if self.data is not None and not is_meant(self.data):
            self.data = None
            raise ValueError(_("Choose a year between 1900 and 2199."))
