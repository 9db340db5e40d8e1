"""What aid is worth in euro, at the rate of its day."""

from dataclasses import dataclass
from datetime import date
from decimal import ROUND_CEILING, Decimal

from portal.core.errors import Refused
from portal.core.wording import N_, Money, Sentence
from portal.models import (
    ExchangeRate,
)
from portal.platform.exchange_rates import EURO, rate_on

#: Whose rate it is that was typed with a grant.
AS_ENTERED = N_("as entered")
NO_RATE = N_(
    "There is no exchange rate for the euro on %(day)s, nor for the seven days before it. The"
    " programme team enters one under “Aid”."
)
IN_BOTH = N_("%(euro)s (%(priced)s)")


@dataclass(frozen=True, kw_only=True)
class AidValue:
    """What something is worth: as it was priced, and in cents of a euro at a rate."""

    amount: int
    currency: str
    cents: int
    rate: ExchangeRate

    @classmethod
    def of(
        cls, amount: int, currency: str, *, on: date, typed_rate: Decimal | None = None
    ) -> "AidValue":
        """Value an amount in hundredths on a day. Raises Refused without a rate of that week.

        `typed_rate` is a rate entered by hand. Fractions of a cent are rounded up.
        """
        if currency == EURO:
            same = ExchangeRate(currency=EURO, quoted_on=on, millionths=1_000_000, source="")
            return cls(amount=amount, currency=currency, cents=amount, rate=same)
        if typed_rate:
            millionths = int(typed_rate.scaleb(6))
            euro = ExchangeRate(
                currency=EURO, quoted_on=on, millionths=millionths, source=AS_ENTERED
            )
        else:
            euro = euro_rate(on)
        return cls.at_rate(amount, currency, euro)

    @classmethod
    def at_rate(cls, amount: int, currency: str, euro: ExchangeRate) -> "AidValue":
        """Value an amount in hundredths at a rate of the euro."""
        cents = (Decimal(amount) / euro.rate).to_integral_value(ROUND_CEILING)
        return cls(amount=amount, currency=currency, cents=int(cents), rate=euro)

    def write(self, cents: int) -> Money | Sentence:
        """Write cents of a euro, and beside them what they are in the currency of the price."""
        euro = Money(cents, EURO)
        if self.currency == EURO:
            return euro
        priced = self.amount if cents == self.cents else int(cents * self.rate.rate)
        return Sentence(IN_BOTH, {"euro": euro, "priced": Money(priced, self.currency)})


def euro_rate(on: date) -> ExchangeRate:
    """Return the rate of the euro on a day. Raises Refused without one of that week."""
    try:
        return rate_on(EURO, on)
    except Refused:
        raise Refused(Sentence(NO_RATE, {"day": on})) from None
