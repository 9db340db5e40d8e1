"""What the forms of the strategy and of consultations share."""

import re
from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from flask_babel import lazy_gettext as _

from portal.core.amounts import read_number
from portal.models import GovernanceAudience
from portal.platform import language
from portal.web.forms.fields import (
    TOO_MANY,
    DisplayValue,
    MarkedText,
    MaxLength,
    OneLanguage,
    TrimmedField,
)
from portal.web.forms.form import Form

LINE = MaxLength(200)
TEXT = MaxLength(20_000)
MARKS = _("Lines and lists stay as you paste them. **Bold** and [links](https://…) work.")
#: Who reads the strategy, or what came in.
READERS = (GovernanceAudience.MEMBERS, GovernanceAudience.EVERYBODY)
#: More than a thousand in English, but not in Norwegian and not as a share.
THREE_DECIMALS = re.compile(r"-?[0-9]{1,3},[0-9]{3}")


class TextsForm(Form):
    """What something is called and what it says, in one language or both."""

    title_en = TrimmedField(
        _("Title in English"),
        validators=[OneLanguage(_("Write a title, in English or in Norwegian.")), LINE],
    )
    title_nb = TrimmedField(_("Title in Norwegian"), validators=[LINE])
    text_en = MarkedText(_("Text in English"), description=MARKS, validators=[TEXT])
    text_nb = MarkedText(_("Text in Norwegian"), description=MARKS, validators=[TEXT])

    def texts(self) -> dict[str, str]:
        """Return the submitted values."""
        return {
            name: self[name].data or "" for name in ("title_en", "title_nb", "text_en", "text_nb")
        }


class Hundredths(DisplayValue, TrimmedField):
    """A figure with at most two decimals, kept in hundredths; `percent` when a “%” was typed."""

    data: Any
    percent = False

    def display_value(self) -> str:
        """Show what was typed, else the figure with the reader's separators."""
        if self.raw_data:
            return str(self.raw_data[0])
        return "" if self.data is None else language.number(Decimal(self.data) / 100)

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Parse the figure. Raises ValueError if it is invalid or ambiguous."""
        text = " ".join(valuelist).strip()
        self.percent = text.endswith("%")
        text = text.removesuffix("%").strip()
        self.data = None
        if not text:
            return
        if THREE_DECIMALS.fullmatch(text) and (self.percent or language.current() == "nb"):
            raise ValueError(_("Write at most two decimals."))
        plain = read_number(text, decimals=2)
        if plain is None:
            raise ValueError(_("Write a number, such as 12 or 4.5."))
        hundredths = int(Decimal(plain) * 100)
        if abs(hundredths) >= TOO_MANY:
            raise ValueError(_("This number is too large."))
        self.data = hundredths
