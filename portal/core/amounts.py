"""Numbers and amounts of money as people type them, the Norwegian way and the English."""

import re
from datetime import date
from decimal import Decimal
from functools import cache

from babel.core import get_global
from babel.numbers import get_currency_name, get_territory_currencies

#: The spaces and marks that people and spreadsheets put between figures, and Word’s dashes.
GAPS = str.maketrans("\u2212\u2013\u2014", "---", " \t\u00a0\u202f\u2009'’")
#: A gap between figures that sets no thousands apart: “1 30” is two numbers.
TWO_NUMBERS = re.compile(
    r"[0-9](?:\t\s*[0-9]|[ \u00a0\u202f\u2009]+(?=[0-9])(?![0-9]{3}(?![0-9])))"
)
PLAIN = re.compile(r"-?[0-9]{1,15}(?:\.([0-9]{1,6}))?")
#: Thousands behind one separator, and perhaps decimals behind the other: 1,200,000.50.
GROUPED = re.compile(r"-?[1-9][0-9]{0,2}([.,])[0-9]{3}(?:\1[0-9]{3})*(?:(?!\1)[.,][0-9]+)?")
#: What may stand around an amount: its currency, and whether thousands or millions are counted.
AMOUNT = re.compile(
    r"(?:(?P<before>[mt])?nok|kr\.?)?(?P<number>.*?)(?:[.,]-)?"
    r"(?P<behind>mill(?:ion(?:s|er)?)?\.?|mio\.?|tusen|thousand|[mt](?=nok|kr)|[mk]$)?(?:nok|kr(?:oner)?\.?)?",
    re.IGNORECASE,
)
#: A minus before the currency, as spreadsheets write it: -kr 1 200.
MINUS_FIRST = re.compile(r"\A-([mt]?nok|kr\.?)", re.IGNORECASE)
#: How people name the currency of an amount.
CURRENCIES = {
    "NOK": re.compile(r"nok|kr", re.IGNORECASE),
    "EUR": re.compile(r"€|eur", re.IGNORECASE),
}
#: How common foreign currencies are named, also in thousands or millions: TEUR, MUSD.
FOREIGN_CURRENCIES = {
    code: re.compile(rf"(?<![a-z])[kmt]?{code}(?![a-z])|{other_names}", re.IGNORECASE)
    for code, other_names in {
        "EUR": r"€|euros?\b",
        "USD": r"\$|dollar",
        "GBP": r"£|\bpo?unds?\b",
        "SEK": "svenske kr|swedish kr",
        "DKK": "danske kr|danish kr",
        "CHF": r"francs?\b",
        "ISK": "islandske kr|icelandic kr",
        "PLN": "z[lł]oty",
        "JPY": r"\byen\b",
        "HUF": "forint",
        "CZK": "korun[ay]|tsjekkiske kr|czech crown",
        "CNY": "yuan|renminbi",
    }.items()
}
#: Signs and short names of rarer currencies. Their codes may be words, and count in capitals only.
RARE_CURRENCIES = {
    "ILS": re.compile(r"₪|s[hj]ekel"),
    "INR": re.compile(r"₹|\brup(?:ees?|i|ier)\b"),
    "KRW": re.compile(r"₩"),
    "RUB": re.compile(r"₽|\bro?ub(?:les?|el|ler)\b"),
    "THB": re.compile(r"฿|\bbaht\b"),
    "TRY": re.compile(r"₺|\blira\b"),
    "UAH": re.compile(r"₴|hryvn"),
}
#: What may be the code of a rarer currency: in capitals, or alone in brackets.
POSSIBLE_CODE = re.compile(r"(?<![^\W\d_])[kmtKMT]?([A-Z]{3})(?![^\W\d_])|\(([A-Za-z]{3})\)")
#: Codes of currencies that are far more often words.
ORDINARY_WORDS = {"ALL", "TOP"}
#: An amount with the sign or name of a foreign currency before or behind it.
WITH_CURRENCY = {
    code: re.compile(
        rf"(?:(?P<minus>[-−–]?)\s*(?:{name}))?(?P<number>.*?)(?:{name})?", re.IGNORECASE
    )
    for code, name in (("EUR", "€|euro?"), ("USD", r"\$|usd"))
}
#: By the first letter of their names: how many they are, and what decimals they leave room for.
SCALES = {"m": (1_000_000, 6), "t": (1_000, 5), "k": (1_000, 5)}


def read_number(text: str, *, decimals: int = 6) -> str | None:
    """Return a number in plain figures with a point: 1200000.5.

    None is for what is no number, and for what may be two: 1,200 is more than a thousand here and
    little more than one there. With fewer than three decimals it can only be the first.
    """
    if TWO_NUMBERS.search(text):
        return None
    typed = text.translate(GAPS)
    readings = {typed.replace(",", ".")}
    if grouped := GROUPED.fullmatch(typed):
        readings.add(typed.replace(grouped[1], "").replace(",", "."))
    numbers = [each for each in readings if _is_plain(each, decimals)]
    return numbers[0] if len(numbers) == 1 else None


def read_amount(text: str) -> str | None:
    """Return an amount of money in plain figures: 14,900 and kr 14.900,- are both 14900.

    1,2 mill. is 1200000; 1,200 mill. may be two amounts, and is none.
    """
    match = AMOUNT.fullmatch(MINUS_FIRST.sub(r"\1-", text.translate(GAPS)))
    if match is None or TWO_NUMBERS.search(text):
        return None
    scale = match["before"] or match["behind"]
    if not scale:
        return read_number(match["number"], decimals=2)
    times, decimals = SCALES[scale[0].lower()]
    number = read_number(match["number"], decimals=decimals)
    whole = f"{(Decimal(number) * times).normalize():f}" if number else ""
    return whole if _is_plain(whole, 2) else None


def named_currencies(text: str) -> set[str]:
    """Return the currencies that an amount brings along, of kroner and euro."""
    return {code for code, name in CURRENCIES.items() if name.search(text)}


@cache
def _foreign_codes() -> set[str]:
    """Return the codes of recent currencies. Older ones, such as ESA, mean other things now."""
    return {
        code
        for territory in get_global("territory_currencies")
        for code in get_territory_currencies(territory, date(2020, 1, 1), date.max)
    } - {"NOK", *ORDINARY_WORDS}


@cache
def _full_names() -> dict[str, str]:
    """Return codes by full name: without their country, “som”, “real” and “won” are mere words."""
    return {
        get_currency_name(code, count, locale).casefold(): code
        for code in _foreign_codes() - FOREIGN_CURRENCIES.keys()
        for count in (1, 2)
        for locale in ("en", "nb")
    }


def foreign_currencies(text: str) -> set[str]:
    """Return the currencies other than Norwegian kroner that a text names."""
    codes = {"".join(groups).upper() for groups in POSSIBLE_CODE.findall(text)}
    common = {code for code, name in FOREIGN_CURRENCIES.items() if name.search(text)}
    lowered = text.casefold()
    rare = {code for name, code in _full_names().items() if name in lowered}
    rare = rare or {code for code, name in RARE_CURRENCIES.items() if name.search(lowered)}
    return common | rare | (codes & _foreign_codes())


def names_foreign_currency(text: str) -> bool:
    """Say whether an amount names a currency other than Norwegian kroner."""
    return bool(foreign_currencies(text))


def without_euro(text: str) -> str:
    """Return an amount without the sign or name of the euro."""
    return without_currency(text, "EUR")


def without_currency(text: str, currency: str) -> str:
    """Return an amount without the sign or name of a foreign currency: -€500 is -500."""
    pattern = WITH_CURRENCY.get(currency)
    match = pattern.fullmatch(text.strip()) if pattern else None
    return (match["minus"] or "") + match["number"].strip() if match else text


def _is_plain(text: str, decimals: int) -> bool:
    match = PLAIN.fullmatch(text)
    return match is not None and len(match[1] or "") <= decimals


def half_up(number: float) -> int:
    """Round as people and spreadsheets do: `round` makes 12 of 12.5."""
    return int(number + 0.5)
