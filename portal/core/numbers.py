"""Numbers that are names: kept in one way, and written so that people can read them out."""

import re

from portal.core.alphabet import HYPHENS

NINE = re.compile(r"\A([0-9]{3})([0-9]{3})([0-9]{3})\Z")
#: What people write between the parts of a registration number, or leave out.
SEPARATORS = " .-"


def number_key(number: str) -> str:
    """Return a registration number as it is compared: 356012-5790 is 3560125790."""
    return "".join(sign for sign in number if sign not in SEPARATORS + HYPHENS)


def in_threes(number: str) -> str:
    """Write a number of nine digits as registers print it, “312 345 678”; any other as it is.

    The spaces do not break, so that a number stays on its line.
    """
    return NINE.sub("\\1\u00a0\\2\u00a0\\3", number)
