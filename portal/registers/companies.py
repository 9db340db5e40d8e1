"""Companies as the Norwegian register of legal entities (Enhetsregisteret) tells them."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time
from typing import Any
from zoneinfo import ZoneInfo

from portal.core.alphabet import name_key, organisation_key
from portal.models import SOLE_PROPRIETOR, SizeClass
from portal.registers.client import NotRegistered, RecordWithdrawn, Register, RegisterUnavailable

#: So many hits are asked for, and so many shown: words are joined by “or” in the register.
ASKED, SHOWN = 50, 8
#: The first number of employees of each class of size, the largest first.
SIZES = (
    (250, SizeClass.LARGE), (50, SizeClass.MEDIUM), (10, SizeClass.SMALL), (0, SizeClass.MICRO),
)  # fmt: skip
NUMBER = re.compile(r"[0-9]{9}\Z")


@dataclass(frozen=True, kw_only=True)
class RegisteredCompany:
    """What the register tells of a company. What it does not tell is empty or None."""

    number: str
    name: str
    legal_form: str = ""
    industry_code: str = ""
    address: str = ""
    postcode: str = ""
    place: str = ""
    country: str = "NO"
    website: str = ""
    founded_on: date | None = None
    employees: int | None = None
    few_employees: bool = False
    in_group: bool = False
    bankrupt: bool = False
    winding_up: bool = False
    deleted_on: date | None = None

    @property
    def size(self) -> SizeClass | None:
        """Its class of size by its own employees; None where the register does not know them."""
        return SizeClass.MICRO if self.few_employees else size_class(self.employees)

    @property
    def active(self) -> bool:
        """Whether it goes on, as far as the register knows."""
        return not (self.bankrupt or self.winding_up or self.deleted_on)


def size_class(employees: int | None) -> SizeClass | None:
    """Return the class of size of so many employees; None where nobody knows them."""
    if employees is None:
        return None
    return next(size for least, size in SIZES if employees >= least)


def find_company(register: Register, number: str) -> RegisteredCompany:
    """Return the company of a number, also by the number of one of its branches.

    Raises NotRegistered for a number that nobody has, and for that of a person.
    """
    if not NUMBER.match(number):
        raise NotRegistered
    try:
        company = register.read(f"enheter/{number}", read_company)
    except NotRegistered as error:
        if type(error) is not NotRegistered:  # withdrawn, and so are its branches
            raise
        branch = register.json(f"underenheter/{number}")
        company = register.read(f"enheter/{text(branch, 'overordnetEnhet')}", read_company)
    if company.legal_form == SOLE_PROPRIETOR:
        raise NotRegistered
    return company


def search_companies(register: Register, words: str) -> Sequence[RegisteredCompany]:
    """Return the companies whose name fits best, those that have every word first."""
    wanted = without_legal_form(words)
    question = {"navn": wanted, "size": str(ASKED)}
    companies = register.read("enheter", read_hits, question)
    key = organisation_key(wanted)
    fitting = [
        each
        for each in companies
        if each.legal_form != SOLE_PROPRIETOR
        and all(word in name_key(each.name) for word in key.split())
    ]
    fitting.sort(
        key=lambda each: (not organisation_key(each.name).startswith(key), name_key(each.name))
    )
    return fitting[:SHOWN]


def companies_by_number(register: Register, numbers: Sequence[str]) -> list[RegisteredCompany]:
    """Return the companies of several numbers with one question; numbers of nobody are left out."""
    found, _withdrawn, _failed = known_by_number(register, numbers)
    return [each for each in found if each.legal_form != SOLE_PROPRIETOR]


def known_by_number(
    register: Register, numbers: Sequence[str]
) -> tuple[list[RegisteredCompany], set[str], set[str]]:
    """Return the companies of some numbers, the numbers withdrawn, and those that gave an error.

    The search may leave out who was deleted, of whom the register still tells at their own address.
    """
    question = {"organisasjonsnummer": ",".join(numbers), "size": str(len(numbers))}
    found, withdrawn, failed = register.read("enheter", read_hits, question), set(), set()
    for number in sorted(set(numbers) - {each.number for each in found}):
        try:
            found.append(register.read(f"enheter/{number}", read_company))
        except RecordWithdrawn:
            withdrawn.add(number)
        except NotRegistered:
            pass
        except RegisterUnavailable as error:
            if error.rest:  # else it is a fault about this one, and the others go on
                raise
            failed.add(number)
    return [*map(without_person, found)], withdrawn, failed


def without_person(company: RegisteredCompany) -> RegisteredCompany:
    """Keep of a sole proprietor, who is a person, only that they are one."""
    if company.legal_form != SOLE_PROPRIETOR:
        return company
    return RegisteredCompany(number=company.number, name="", legal_form=SOLE_PROPRIETOR)


def changed_numbers(register: Register, since: date, *, zone: str = "UTC") -> Iterator[str]:
    """Yield the numbers of all companies of which something changed since a day began in a zone."""
    midnight = datetime.combine(since, time(), ZoneInfo(zone)).astimezone(UTC)
    question = {"dato": f"{midnight:%Y-%m-%dT%H:%M}:00.000Z", "size": "10000"}
    while True:
        updates = register.read("oppdateringer/enheter", read_updates, question)
        yield from (number for _id, number in updates)
        if len(updates) < int(question["size"]):
            return
        question = {"oppdateringsid": str(updates[-1][0] + 1), "size": "10000"}


def read_hits(page: Mapping[str, Any]) -> list[RegisteredCompany]:
    """Read the companies that were found; without any, there is no list of them."""
    return [read_company(each) for each in page.get("_embedded", {}).get("enheter", [])]


def read_updates(page: Mapping[str, Any]) -> list[tuple[int, str]]:
    """Read which companies changed, each with the number of its change."""
    updates = page.get("_embedded", {}).get("oppdaterteEnheter", [])
    return [(each["oppdateringsid"], text(each, "organisasjonsnummer")) for each in updates]


def read_company(found: Mapping[str, Any]) -> RegisteredCompany:
    """Read a company; a field without a value is absent."""
    address = found.get("forretningsadresse") or found.get("postadresse") or {}
    employees = found.get("antallAnsatte")
    return RegisteredCompany(
        number=text(found, "organisasjonsnummer"),
        name=readable_name(text(found, "navn")),
        legal_form=text(found.get("organisasjonsform", {}), "kode"),
        industry_code=text(found.get("naeringskode1", {}), "kode"),
        address=", ".join(filter(None, address.get("adresse", ()))),
        postcode=text(address, "postnummer"),
        place=readable_name(text(address, "poststed")),
        country=text(address, "landkode") or "NO",
        website=with_scheme(text(found, "hjemmeside")),
        founded_on=day(found, "stiftelsesdato"),
        employees=None if employees is None else int(employees),
        few_employees=employees is None and found.get("harRegistrertAntallAnsatte") is True,
        in_group=found.get("erIKonsern") is True,
        bankrupt=found.get("konkurs") is True,
        winding_up=found.get("underAvvikling") is True
        or found.get("underTvangsavviklingEllerTvangsopplosning") is True,
        deleted_on=day(found, "slettedato"),
    )


def text(found: Mapping[str, object], name: str) -> str:
    """Return a text, or none."""
    value = found.get(name)
    return value.strip() if isinstance(value, str) else ""


def day(found: Mapping[str, object], name: str) -> date | None:
    """Return a day, if there is one."""
    value = text(found, name)[:10]
    return date.fromisoformat(value) if value else None


def with_scheme(address: str) -> str:
    """Return the address of a website as a link needs it; the register often leaves it short."""
    if not address or address.lower().startswith(("http://", "https://")):
        return address
    return f"https://{address}"


#: Words that stay small inside a name; legal forms, which stay large, and short forms as well.
SMALL = {"OG", "I", "AV", "FOR", "PÅ", "TIL", "MED", "VED"}
FORMS = {"AS", "ASA", "ANS", "DA", "SA", "BA", "NUF", "KS", "IKS", "SF", "FKF", "KF", "STI", "ENK"}
SHORT = {"AI", "EU", "IT", "KI"}
VOWELS = set("AEIOUYÆØÅ")


def readable_name(name: str) -> str:
    """Write a name as people do: the register has all of it in capitals.

    Short forms such as NRK keep theirs; whoever knows better corrects it.
    """
    if name != name.upper():
        return name
    return " ".join(readable_word(word, first=not n) for n, word in enumerate(name.split()))


def readable_word(word: str, *, first: bool) -> str:
    """Write one word of a name."""
    if "-" in word:
        return "-".join(readable_word(part, first=True) for part in word.split("-"))
    if word in FORMS | SHORT or not VOWELS.intersection(word):
        return word
    return word.lower() if word in SMALL and not first else word.capitalize()


def without_legal_form(words: str) -> str:
    """Leave out what every company has in its name, or the register finds them all."""
    name_words = [word for word in words.split() if word.upper().strip(".") not in FORMS]
    return " ".join(name_words or words.split())


def everyday_name(name: str) -> str:
    """Return a name without its legal form: that stands last, or as “AS” first."""
    words = name.split()
    if len(words) > 1 and words[-1].upper().strip(".") in FORMS:
        return " ".join(words[:-1])
    return " ".join(words[1:] if len(words) > 1 and words[0].upper() == "AS" else words)
