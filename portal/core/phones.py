"""Telephone numbers, as people and spreadsheets write them."""

import re

NUMBER = re.compile(r"\(?\+?[0-9][-0-9 ().]*")
#: So many figures a number has, with its country's or without; there are short ones of five.
LENGTHS = {5, *range(7, 16)}


def split_phone(text: str) -> tuple[str, str]:
    """Return the first number in a text, "" if none is whole, and what else stands there.

    Ten figures that begin with 47 are Norwegian, and a spreadsheet dropped their plus.
    """
    match = NUMBER.search(text)
    if match is None:
        return "", text
    number = " ".join(match[0].rstrip("-( .").replace(".", " ").split())
    figures = re.sub(r"\D", "", number)
    if len(figures) not in LENGTHS:
        return "", text
    lost_plus = len(figures) == 10 and number.startswith("47")
    rest = text[: match.start()] + text[match.start() + len(match[0].rstrip("-( .")) :]
    return f"+{number}" if lost_plus else number, rest.strip()
