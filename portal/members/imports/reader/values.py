"""From the cells of a row to its typed values, with an error for each that cannot be read."""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import lru_cache
from itertools import product
from typing import Any, NamedTuple
from unicodedata import normalize

from portal.core import slugs
from portal.core.addresses import decode_punycode, is_web_address, web_address
from portal.core.errors import Refused
from portal.core.legible import WEB_ADDRESS
from portal.core.phones import split_phone
from portal.core.wording import N_, Sentence
from portal.members.imports.reader.days import read_day
from portal.members.imports.reader.fields import FIELDS, PERSON
from portal.members.imports.reader.layout import cells_by_field, fill_down
from portal.members.imports.reader.sizes import read_size
from portal.members.imports.reader.vocabulary import KINDS, read_language, read_role, read_word
from portal.members.organisations.rules import organisations
from portal.models import ImportRow, MemberImport, NumberKind
from portal.platform.spreadsheets import is_total

NORWAY = "NO"
#: How many figures a registration number has where it may begin with noughts that Excel drops.
#: Norwegian ones begin with 8 or 9: a shorter one has lost something that nobody can put back.
WIDTHS = {"BE": 10, "DK": 8, "EE": 8, "FI": 8, "FR": 9, "GB": 8, "NL": 8, "PT": 9}
LONGEST = {"place": 80, "standfirst": 200, "website": 300, "phone": 30, "invoice_reference": 80}
OF_PERSON = [field.key for field in FIELDS if field.group == PERSON]
OF_ORGANISATION = [
    field.key for field in FIELDS if field.group != PERSON and field.key != "country"
]
#: These are kept letter by letter; in others, letters and digits of full width are plain ones.
FREE_TEXT = {"display_name", "legal_name", "place", "standfirst", "person_name", "given_name",
             "middle_name", "family_name", "title"}  # fmt: skip
#: What people and programs write where there is nothing.
NOTHING = {"-", "–", "—", "n/a", "null", "nan", "none"}
SALUTATIONS = {"mr", "mrs", "ms", "miss", "dr", "herr", "fru", "frk"}
SHORTENED = re.compile(r"(\d)(?:[.,](\d+))?E\+(\d{1,2})", re.IGNORECASE)
FAILED = re.compile(r"#(?:N/A|REF!|VALUE!|NAME\?|DIV/0!|NUM!|NULL!|I/T|VERDI!|NAVN\?)")
#: An apostrophe is a part of an address only between its letters: o'brien@example.org.
IN_EMAIL = r"[^\s<>()\[\]\"',;:|/]+"
EMAIL = re.compile(rf"(?:{IN_EMAIL}')?{IN_EMAIL}@{IN_EMAIL}")
#: The beginning of an address that a slip of the keys cut off: “kari,” before “lie@example.org”.
CUT_OFF = re.compile(r"[\w.-]+[ ,]")
#: Its end, cut off in the same way: “,no” after “kari@mail.fjord”.
CUT_OFF_END = re.compile(r",[a-z]{2,3}")
#: What people put between two values in a cell.
BETWEEN = re.compile(r"[/;|\n]")
#: The same between two names, but not in “A/S” or within brackets; and what may be part of a name.
BETWEEN_NAMES = re.compile(r"(?:(?<!\b\w)/|[;|\n])(?![^()]*\))")
PERHAPS_BETWEEN = re.compile(BETWEEN_NAMES.pattern + r"|(?:[,&+]| og | and )(?![^()]*\))")

#: What lists write beside a name: “v/”, something in brackets, and a telephone number at the end.
BESIDE_NAME = re.compile(
    r"\Av/|\(.*?\)|\[.*?\]|"
    r"(?:\b(?:tlf|telefon|mobil|mob|phone)\b[.: ]*)?\+?[0-9](?:[- .]*[0-9]){4,}\Z",
    re.IGNORECASE,
)
#: What stands behind a comma and is a job title, not the first name of “Næss, Kari”.
TITLE = re.compile(
    r"leder\b|sjef\b|direktør\b|ansvarlig\b|rådgiver\b|manager\b|director\b|officer\b|\bc[efmot]o\b",
    re.IGNORECASE,
)
IN_SMALL = re.compile(r"[a-zæøå]")

TOO_LONG = N_("This is longer than %(most)s characters.")
EXCEL_FAILED = N_("This cell holds an error of Excel’s, “%(typed)s”. Correct it in the list.")
EXCEL_SHORTENED = Sentence(
    N_("Excel has shortened this number and its last digits are lost. Format the column as text"
       " and write the number again.")
)  # fmt: skip
WRONG_CHECK = N_(
    "The check digit is wrong: with these first eight digits the last would be %(digit)s. One of"
    " the nine is a slip of the keys."
)
NO_CHECK = Sentence(
    N_("No organisation number begins with these eight digits. One of the nine is a slip of the"
       " keys.")
)  # fmt: skip
NOT_NINE = N_("A Norwegian organisation number has nine digits. This one has %(count)s.")
NOT_EMAIL = Sentence(N_("Write a whole e-mail address, such as name@example.org."))
NAME_ALONE = N_("Of “%(typed)s” only the name is kept: %(name)s.")
NO_PHONE = N_("“%(typed)s” is no whole telephone number. It is left out.")
TWO_PHONES = N_("“%(typed)s” holds several telephone numbers. Only %(number)s is kept.")
TWO_EMAILS = N_("“%(typed)s” holds several e-mail addresses. Only %(address)s is kept.")
NO_LETTER = Sentence(N_("A name has letters or digits."))
NOT_A_NAME = Sentence(N_("Write a name, without a web address."))
NOT_WEBSITE = Sentence(N_("Write the whole address, beginning with https://."))
NO_SUCH_COUNTRY = Sentence(N_("We know no country of this name. Write it out, or its two letters."))


#: What is taken where a list says nothing, and how its days and sizes are written.
Settings = Mapping[str, Any]


@dataclass(frozen=True, kw_only=True)
class RowFinding:
    """What is wrong with a row, and in which field if it is one."""

    field: str
    reason: Sentence
    typed: str = ""


class ValueWithNote(NamedTuple):
    """What a cell says, and what people should know of how it was read."""

    value: str
    note: Sentence


@dataclass(kw_only=True)
class RowValues:
    """What a row says, by field; what it does not say is not there.

    `number` is that of the row in its file. `fields` are those of its organisation and membership,
    `people` those of each person. `notes` tell what of a cell is left out. `registered` is what the
    register of companies has on its organisation.
    """

    number: int = 0
    fields: dict[str, Any] = field(default_factory=dict)
    people: list[dict[str, object]] = field(default_factory=list)
    findings: list[RowFinding] = field(default_factory=list)
    notes: list[Sentence] = field(default_factory=list)
    is_total: bool = False
    states_country: bool = False  # else `fields` has the one chosen for the whole list
    registered: Mapping[str, Any] = field(default_factory=dict)

    @property
    def names(self) -> list[str]:
        """The names that the row gives its organisation."""
        return [self.fields[key] for key in ("display_name", "legal_name") if key in self.fields]


def read_rows(
    rows: Iterable[ImportRow], of: MemberImport, above: Mapping[int, Sequence[str]]
) -> list[RowValues]:
    """Read rows as they are kept, with what the register told of them before.

    `above` holds, by number, the rows whose organisation is also that of another.
    """
    read_values = []
    for row in rows:
        cells = fill_down(row.cells, above.get(row.number, ()), of.columns)
        read_values.append(read_row(cells, of.columns, of.defaults, number=row.number))
        read_values[-1].registered = row.registered
    return read_values


def read_row(
    cells: Sequence[str], columns: Mapping[str, int], defaults: Settings, *, number: int = 0
) -> RowValues:
    """Read the cells of a row that have a meaning."""
    if is_total(cells):
        return RowValues(number=number, is_total=True)
    typed = cells_by_field(cells, columns)
    typed = {key: text for key, text in typed.items() if text and text.casefold() not in NOTHING}
    values = RowValues(number=number, fields={"country": defaults.get("country", NORWAY)})
    values.fields |= read_cells(typed, ["country"], defaults, of=values)
    values.states_country = "country" in typed
    settings = {**defaults, "country": values.fields["country"]}
    values.fields |= read_cells(typed, OF_ORGANISATION, settings, of=values)
    settings["names"] = values.names
    for person in split_people(typed):
        fields = read_cells(person, OF_PERSON, settings, of=values)
        names = [fields.pop(key, "") for key in ("given_name", "middle_name", "family_name")]
        if any(names):
            fields.setdefault("person_name", " ".join(filter(None, names)))
        if fields:
            values.people.append(fields)
    return values


def read_cells(
    typed: Mapping[str, str], keys: Iterable[str], settings: Settings, *, of: RowValues
) -> dict[str, Any]:
    """Read the cells of some fields; what is wrong with one is kept with the values of its row."""
    fields: dict[str, object] = {}
    for key in keys:
        if not (text := " ".join(typed.get(key, "").split())):
            continue
        try:
            if FAILED.fullmatch(text):
                raise Refused(Sentence(EXCEL_FAILED, {"typed": text}))
            plain = whole_number(text if key in FREE_TEXT else normalize("NFKC", text))
            read = READERS[key](plain, settings) if key in READERS else read_line(plain, key)
        except Refused as wrong:
            of.findings.append(RowFinding(field=key, reason=wrong.reason, typed=text))
        else:
            if isinstance(read, ValueWithNote):
                read, note = read
                of.notes.append(note)
            fields |= {key: read} if read else {}
    return fields


def whole_number(text: str) -> str:
    """Write a number out that a spreadsheet wrote as 3.12E+08, if none of its digits are lost."""
    if not (short := SHORTENED.fullmatch(text)):
        return text
    digits, length = short[1] + (short[2] or ""), int(short[3]) + 1
    if len(digits) > length or len(digits) < length > 6:
        raise Refused(EXCEL_SHORTENED)
    return digits.ljust(length, "0")


def split_people(typed: Mapping[str, str]) -> Iterator[dict[str, str]]:
    """Return the cells about each person of a row, who may share them: two names, two addresses.

    An address that is nobody's is the organisation's own. What else is said counts for the first,
    unless the cell has a part for each.
    """
    cells = {key: typed[key] for key in OF_PERSON if key in typed}
    addresses = find_addresses(cells.get("email", ""))
    names = split_names(cells.get("person_name", ""), addresses)
    if len(addresses) < 2 and len(names) < 2:
        yield cells | {"person_name": names[0] if names else ""}
        return
    owners = match_names(addresses, names)
    people = [{"email": each} | ({"person_name": owners[each]} if each in owners else {})
              for each in addresses]  # fmt: skip
    people += [{"person_name": name} for name in names if name not in owners.values()]
    with_names = [person for person in people if "person_name" in person]
    with_names = with_names or find_by_name_parts(people, cells) or people
    for key in cells.keys() - {"email", "person_name"}:
        parts = BETWEEN.split(cells[key])
        if len(parts) != len(with_names):
            parts = [cells[key]] + [""] * (len(with_names) - 1)
        for person, part in zip(with_names, parts, strict=True):
            person[key] = part
    yield from people


def find_addresses(text: str) -> list[str]:
    """Return the e-mail addresses in a cell, each once."""
    return list(dict.fromkeys(EMAIL.findall(text.lower())))


def find_by_name_parts(
    people: Sequence[dict[str, str]], cells: Mapping[str, str]
) -> list[dict[str, str]]:
    """Return the one whose address fits the first and last name of a row, if those are one's."""
    name = f"{cells.get('given_name', '')} {cells.get('family_name', '')}"
    if BETWEEN.search(name):
        return []
    owners = match_names([person["email"] for person in people], [name])
    return [person for person in people if person["email"] in owners]


def split_names(text: str, addresses: Sequence[str]) -> list[str]:
    """Split a cell into names: at signs that may be part of one, only into as many as addresses.

    A single word beside a comma, as in “Næss, Kari”, is somebody only where an address holds it.
    """
    names = cut_names(text, PERHAPS_BETWEEN)
    whole = "," not in text or all(
        " " in name or any(rate_fit(address, name) for address in addresses) for name in names
    )
    return names if whole and len(names) == len(addresses) > 1 else cut_names(text, BETWEEN_NAMES)


def cut_names(text: str, sign: re.Pattern[str]) -> list[str]:
    """Cut a cell at a sign; a job title or a telephone number stays with the name before it."""
    names: list[str] = []
    for part in filter(None, map(str.strip, sign.split(text))):
        bare = BESIDE_NAME.sub("", part).strip()
        is_title = TITLE.search(bare) and len(bare.split()) <= 2 and "," not in bare
        if names and (is_title or not bare):
            names[-1] += f", {part}"
        else:
            names.append(part)
    return names


def match_names(addresses: Sequence[str], names: Sequence[str]) -> dict[str, str]:
    """Return whose each address is: the one whose name fits it best, or else the next in order."""
    owners: dict[str, str] = {}
    for address, name in sorted(product(addresses, names), key=lambda pair: -rate_fit(*pair)):
        if rate_fit(address, name) and name not in owners.values():
            owners.setdefault(address, name)
    free = [address for address in addresses if address not in owners]
    unmatched = [name for name in names if name not in owners.values()]
    return owners | (dict(zip(free, unmatched, strict=True)) if len(free) == len(unmatched) else {})


def rate_fit(address: str, name: str) -> int:
    """Count the letters of a name that an address holds; the same initial counts beside them."""
    local, parts = slugs.slug(address.partition("@")[0], between=""), slugs.slug(name).split("-")
    letters = sum(len(part) for part in parts if len(part) > 2 and part in local)
    return letters + (local[0] == parts[0][0]) if letters else 0


def read_line(text: str, key: str = "") -> str:
    """Read a line of text, as long as this field may be."""
    most = LONGEST.get(key, 120)
    if len(text) > most:
        raise Refused(Sentence(TOO_LONG, {"most": most}))
    return text


def read_organisation_name(text: str, _settings: Settings) -> str:
    """Read the name of an organisation, which has a letter or a digit."""
    if not any(sign.isalnum() for sign in text):
        raise Refused(NO_LETTER)
    return read_line(text)


def read_person_name(text: str, settings: Settings) -> str | ValueWithNote:
    """Read the name of a person, whom letters will greet by it: “Næss, Kari” is Kari Næss.

    What else stands there is left out, but not of an organisation's name at its own address.
    """
    if WEB_ADDRESS.search(text):
        raise Refused(NOT_A_NAME)
    if text in settings.get("names", ()):
        return read_line(text)
    bare = " ".join(BESIDE_NAME.sub(" ", text).split()).strip(" ,;:-") or text
    last, comma, first = bare.partition(", ")
    if comma and (TITLE.search(first) or (" " in last and IN_SMALL.match(first))):
        bare, comma = last, ""
    name = read_line(f"{first} {last}" if comma and " " not in last else bare)
    if bare == text:
        return name
    return ValueWithNote(name, Sentence(NAME_ALONE, {"typed": text, "name": name}))


def read_title(text: str, _settings: Settings) -> str:
    """Read a job title; some programs keep there how somebody is addressed."""
    return "" if text.casefold().rstrip(".") in SALUTATIONS else read_line(text)


def read_email(text: str, _settings: Settings) -> str | ValueWithNote:
    """Read the first address of a cell, as it is kept: in lower case. Another one is told of."""
    from email_validator import EmailNotValidError, validate_email  # noqa: PLC0415 - only here

    match = EMAIL.search(text)
    if match is None or CUT_OFF.fullmatch(text[: match.start()]):
        raise Refused(NOT_EMAIL)
    if CUT_OFF_END.fullmatch(text[match.end() :]):
        raise Refused(NOT_EMAIL)
    address = decode_punycode(match[0].strip(".").lower())
    try:
        validate_email(address, check_deliverability=False, allow_smtputf8=False)
    except EmailNotValidError as error:
        raise Refused(NOT_EMAIL) from error
    if len(find_addresses(text)) > 1:
        return ValueWithNote(address, Sentence(TWO_EMAILS, {"typed": text, "address": address}))
    return address


def read_phone(text: str, _settings: Settings) -> str | ValueWithNote:
    """Read the first telephone number of a cell. Another one is told of, and so is what is none."""
    written_out = whole_number(re.sub(r"(?<=\d)E(?=\d)", "E+", text))
    number, rest = split_phone(re.sub(r"(?<=\d{5})[.,]0\Z", "", written_out))
    if not number:
        return ValueWithNote("", Sentence(NO_PHONE, {"typed": text}))
    if split_phone(rest)[0]:
        return ValueWithNote(number, Sentence(TWO_PHONES, {"typed": text, "number": number}))
    return read_line(number, "phone")


def read_website(text: str, _settings: Settings) -> str:
    """Read the address of a website; what people leave out is put before it."""
    address = web_address(text)
    if not is_web_address(address):
        raise Refused(NOT_WEBSITE)
    return read_line(address, "website")


def read_place(text: str, settings: Settings) -> str:
    """Read a town, without the postcode that addresses have before it."""
    return organisations.town_of(read_line(text, "place"), settings["country"])


def read_country(text: str, _settings: Settings) -> str:
    """Read a country by its name in either language, or by its two letters."""
    country = countries().get(text.casefold())
    if country is None:
        raise Refused(NO_SUCH_COUNTRY)
    return country


@lru_cache(maxsize=1)
def countries() -> Mapping[str, str]:
    """Return the codes of countries by their names and by the codes themselves."""
    from babel import Locale  # noqa: PLC0415 - its list of countries is read only here

    codes = {"uk": "GB", "usa": "US"}
    for language in ("en", "nb"):
        for code, name in Locale.parse(language).territories.items():
            if len(code) == 2 and code.isalpha():
                codes |= {name.casefold(): code, code.casefold(): code}
    return codes


def read_registration(text: str, settings: Settings) -> str:
    """Read a registration number, with the noughts at its beginning that Excel dropped."""
    country = settings["country"]
    kind = number_kind(country)
    plain = re.sub(r"(?<=\d)[.,]0\Z", "", text)
    number = organisations.tidy_number(kind, plain) or ""
    if kind is NumberKind.NORWEGIAN:
        number = re.sub(r"\D", "", number)
        check_norwegian(number)
        return number
    if number.isascii() and number.isdigit():
        number = number.zfill(WIDTHS.get(country, 0))
    if reason := organisations.wrong_number(kind, number, country):
        raise Refused(reason)
    return number


def number_kind(country: str) -> NumberKind:
    """Return which kind of number a country's register gives."""
    return NumberKind.NORWEGIAN if country == NORWAY else NumberKind.FOREIGN


def check_norwegian(number: str) -> None:
    """Check the nine digits, and say which the last would have to be."""
    if len(number) != 9:
        raise Refused(Sentence(NOT_NINE, {"count": len(number)}))
    if organisations.is_norwegian(number):
        return
    right = [digit for digit in "0123456789" if organisations.is_norwegian(number[:8] + digit)]
    raise Refused(Sentence(WRONG_CHECK, {"digit": right[0]}) if right else NO_CHECK)


READERS: dict[str, Callable[[str, Settings], object]] = {
    "display_name": read_organisation_name,
    "legal_name": read_organisation_name,
    "number": read_registration,
    "country": read_country,
    "kind": lambda text, _settings: read_word(text, KINDS),
    "size": lambda text, settings: read_size(text, settings.get("sizes", "")),
    "website": read_website,
    "place": read_place,
    "person_name": read_person_name,
    "given_name": read_person_name,
    "middle_name": read_person_name,
    "family_name": read_person_name,
    "email": read_email,
    "phone": read_phone,
    "role": lambda text, _settings: read_role(text),
    "title": read_title,
    "language": lambda text, _settings: read_language(text),
    "from_on": lambda text, settings: read_day(text, settings.get("days", ""))[0],
    "last_on": lambda text, settings: read_day(text, settings.get("days", ""))[1],
    "left_on": lambda text, settings: read_day(text, settings.get("days", ""))[1],
    "billing_email": read_email,
}
