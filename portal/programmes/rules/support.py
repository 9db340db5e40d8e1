"""What a place in a cohort brings, and how much of it is aid."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from portal.core.vocabulary import Word
from portal.core.wording import N_


class SupportKind(Word):
    """What a company gets with its place."""

    HOURS = "hours", N_("Hours with a mentor")
    DESK = "desk", N_("Months at a desk")
    VOUCHER = "voucher", N_("Voucher")
    TRAINING = "training", N_("Days of training")
    EVENT = "event", N_("Place at an event")
    OTHER = "other", N_("Something else")


@dataclass(frozen=True, kw_only=True)
class SupportLine:
    """One thing that a place brings: how many, what one is worth, and what the company pays for it.

    Sums are in øre. `scheme` is the key of the legal basis that it is given on, and `basis` what
    the law was called when the agreement was written.
    """

    kind: str
    quantity: int
    worth: int
    price: int
    scheme: str
    title_en: str = ""
    title_nb: str = ""
    basis_en: str = ""
    basis_nb: str = ""

    @property
    def each(self) -> int:
        """How much of one is aid: what it is worth beyond its price, never below nothing."""
        return max(self.worth - self.price, 0)

    @property
    def value(self) -> int:
        """How much of all of them is aid."""
        return self.quantity * self.each

    @property
    def what(self) -> SupportKind:
        """What it is."""
        return SupportKind.of(self.kind)


def support_lines(stored: Iterable[Mapping[str, Any]]) -> Sequence[SupportLine]:
    """Load the support lines stored in an agreement."""
    return [SupportLine(**line) for line in stored]


def value_by_scheme(lines: Iterable[SupportLine]) -> Mapping[str, int]:
    """Add up what is aid, for each legal basis."""
    sums: dict[str, int] = {}
    for line in lines:
        if line.value:
            sums[line.scheme] = sums.get(line.scheme, 0) + line.value
    return sums


def draw_from_balances(amount: int, among: Iterable[int]) -> Sequence[int]:
    """Split an amount over several balances, using up each before the next."""
    parts = []
    for there in among:
        parts.append(min(amount, there))
        amount -= parts[-1]
    return parts


def share_out(amount: int, among: Sequence[int]) -> Sequence[int]:
    """Split an amount in proportion to the balances; the last takes the rounding remainder."""
    parts, rest = [], sum(among)
    for there in among:
        parts.append(amount * there // max(rest, 1))
        amount, rest = amount - parts[-1], rest - there
    return parts
