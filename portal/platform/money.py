"""Amounts of money, as people read them."""

from decimal import Decimal

from portal.core.amounts import read_amount
from portal.models import VatCode
from portal.platform import language


def amount(ore: int, currency: str = "NOK") -> str:
    """Write an amount that is kept in hundredths, with its currency: NOK 4,500."""
    return language.money(ore, currency)


def parse_amount(text: str) -> int | None:
    """Return what somebody typed or copied from a page, in hundredths; None is no amount."""
    plain = read_amount(text)
    return None if plain is None else int(Decimal(plain) * 100)


def vat(code: VatCode) -> str:
    """Write how value added tax is added to a price: 25 % VAT."""
    return language.translate(code.label)
