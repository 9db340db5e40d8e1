"""Finding organisations by their number. A foreign one is stored with its separators."""

from sqlalchemy import ColumnElement, SQLColumnExpression, func

from portal.core.numbers import SEPARATORS, number_key
from portal.models.members.organisations import Organisation


def stored_number_key(country: str) -> SQLColumnExpression[str | None]:
    """Return the `number_key` of the organisations of a country, in SQL."""
    # Norwegian ones are stored bare, so that the index finds them.
    return Organisation.number if country == "NO" else bare_number()


def bare_number() -> SQLColumnExpression[str | None]:
    """Return an organisation's number without separators, in SQL."""
    key: SQLColumnExpression[str | None] = Organisation.number
    for separator in SEPARATORS:
        key = func.replace(key, separator, "")
    return key


def has_number(country: str, number: str) -> ColumnElement[bool]:
    """Return what is true of an organisation with this number, however either is written."""
    return (Organisation.country == country) & (stored_number_key(country) == number_key(number))


def has_foreign_number(number: str) -> ColumnElement[bool]:
    """Return what is true of an organisation with this number in any country but Norway."""
    # Two ranges of the partial index; with != all Norwegian organisations would be read.
    before, after = (
        side & Organisation.number.is_not(None)
        for side in (Organisation.country < "NO", Organisation.country > "NO")
    )
    return (before | after) & (bare_number() == number_key(number))
