"""Parsing of typed answers into their stored form.

None means no answer. Input that cannot be parsed is stored as typed, and `format_error` reports it.
"""

import re
from collections.abc import Callable, Mapping, Sequence
from datetime import date

from email_validator import EmailNotValidError, validate_email

from portal.core.addresses import email_address, web_address
from portal.core.amounts import named_currencies, read_amount, read_number, without_currency
from portal.core.dates import read_day
from portal.core.legible import legible
from portal.models import Question, QuestionKind

DAY = re.compile(r"[0-9]{4}-[0-9]{2}-[0-9]{2}")
#: With the country or without it, in groups as people write them.
PHONE = re.compile(r"(\+|00)?[ (]*[0-9]([ ()./-]*[0-9]){4,14}")
#: Units that mean money, and their currency codes.
CURRENCIES = {"nok": "NOK", "kr": "NOK", "eur": "EUR", "usd": "USD"}

RawInput = str | Sequence[str] | None


def read_answer(question: Question, typed: RawInput) -> object:
    """Return the value to store for the input, or None if it is empty."""
    if question.kind is QuestionKind.MULTIPLE:
        chosen = [typed] if isinstance(typed, str) else list(typed or ())
        return in_order(question, [code for code in chosen if code]) or None
    if question.kind is QuestionKind.ROWS:
        return rows(question, typed or ()) or None
    text = typed if isinstance(typed, str) else next(iter(typed or ()), "")
    text = legible(text).strip()
    if text and (currency := currency_of(question)):
        return amount(text, currency)
    return READERS.get(question.kind, one_line)(text) if text else None


def rows(question: Question, cells: Sequence[str]) -> list[dict[str, str]]:
    """Return the rows that hold something, by the codes of their columns.

    The cells come one after the other, row by row, as a page sends them.
    """
    codes = [column["code"] for column in question.options]
    texts = [one_line(legible(cell)) for cell in cells]
    texts += [""] * (-len(texts) % len(codes))
    all_rows = [
        dict(zip(codes, texts[at : at + len(codes)], strict=True))
        for at in range(0, len(texts), len(codes))
    ]
    return [row for row in all_rows if any(row.values())]


def cells(question: Question, rows: Sequence[Mapping[str, str]]) -> list[str]:
    """Return the texts of rows one after the other, as a page sends them."""
    return [row.get(column["code"], "") for row in rows for column in question.options]


def in_order(question: Question, chosen: Sequence[str]) -> list[str]:
    """Return chosen options once each, in the order of the question; unknown ones at the end."""
    known_codes = [option["code"] for option in question.options if option["code"] in chosen]
    return known_codes + [code for code in dict.fromkeys(chosen) if code not in known_codes]


def one_line(text: str) -> str:
    """Return text without line breaks and double spaces."""
    return " ".join(text.split())


def keep_paragraphs(text: str) -> str:
    """Return text with its paragraphs."""
    return text


def number(text: str) -> str:
    """Return a number in plain figures with a point: 1200000.5. Else what was typed."""
    return read_number(text) or text


def currency_of(question: Question) -> str:
    """Return in which currency an answer is, or nothing where it is no money."""
    if question.kind is QuestionKind.AMOUNT:
        return question.unit or "NOK"
    unit = question.unit if question.kind is QuestionKind.NUMBER else ""
    return CURRENCIES.get((unit or "").casefold(), "")


def amount(text: str, currency: str) -> str:
    """Return an amount of money in plain figures. Else, or in another currency, what was typed."""
    if named_currencies(text) - {currency}:
        return text
    return read_amount(without_currency(text, currency)) or text


def day(text: str) -> str:
    """Return a day as 2026-12-01; other ways to write it are understood."""
    parsed = read_day(text)
    return parsed.isoformat() if parsed else text


READERS: dict[QuestionKind, Callable[[str], str]] = {
    QuestionKind.LONG: keep_paragraphs,
    QuestionKind.NUMBER: number,
    QuestionKind.DATE: day,
    QuestionKind.LINK: web_address,
    QuestionKind.EMAIL: email_address,
}


def is_number(value: str) -> bool:
    """Tell whether a value is a number in its stored form."""
    return read_number(value) == value


def is_amount(value: str) -> bool:
    """Tell whether a value is an amount of money in its stored form."""
    return read_amount(value) == value


def is_email(value: str) -> bool:
    """Tell whether a value is an e-mail address that a letter can be sent to."""
    try:
        validate_email(value, check_deliverability=False, allow_smtputf8=False)
    except EmailNotValidError:
        return False
    return True


def is_phone(value: str) -> bool:
    """Tell whether a value is a telephone number, of any country."""
    return PHONE.fullmatch(value) is not None


def is_day(value: str) -> bool:
    """Tell whether a value is a valid ISO date from 1900 to 2199."""
    try:
        parsed = date.fromisoformat(value)
    except ValueError:
        return False
    return DAY.fullmatch(value) is not None and 1900 <= parsed.year <= 2199
