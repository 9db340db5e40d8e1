"""The field that asks for an amount of money."""

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from flask_babel import gettext, lazy_gettext as _

from portal.platform import language
from portal.platform.money import parse_amount
from portal.web.forms.fields import DisplayValue, TrimmedField

#: No price of ours has more figures.
MOST_ORE = 100_000_000


class KronerField(DisplayValue, TrimmedField):
    """An amount in kroner, kept in øre; 0 is an amount too."""

    data: Any
    least, most = 0, MOST_ORE
    unreadable = _("Write an amount in kroner, such as 4500 or 4500,50.")

    def display_value(self) -> str:
        """Show the amount as people write it."""
        if self.raw_data:
            return str(self.raw_data[0])
        return "" if self.data is None else self.written(self.data)

    @staticmethod
    def written(ore: int) -> str:
        """Return an amount as people write it."""
        return f"{Decimal(ore) / 100:.2f}" if ore % 100 else str(ore // 100)

    def process_formdata(self, valuelist: Sequence[str]) -> None:
        """Read the amount. Raises ValueError for what is none, or may be two."""
        text = valuelist[0].strip() if valuelist else ""
        self.data = None
        if not text:
            return
        ore = parse_amount(text)
        if ore is not None and ore > self.most:
            raise ValueError(
                gettext("Write at most %(most)s.", most=language.number(self.most // 100))
            )
        if ore is None or ore < self.least:
            raise ValueError(self.unreadable)
        self.data = ore
