"""Text for people, before anybody knows which language it will be read in."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Self


def N_(text: str) -> str:  # noqa: N802 - the name that translators' tools look for
    """Mark a text for the translators. It stays as it is until somebody reads it."""
    return text


#: So many names are read in one sentence.
MOST_NAMED = 50
ALL_NAMED = "%(names)s"
#: What somebody is called whose name was erased.
NAMELESS = N_("Former member")


@dataclass(frozen=True)
class Sentence:
    """A marked text and what goes in its gaps; put into a language where it is shown.

    A gap may hold a `Word`, a date, a moment, a `Bilingual` text or another sentence: each is put
    into the reader's language and zone along with the text around it.
    """

    text: str
    values: Mapping[str, object] = field(default_factory=dict)


def list_names(
    names: Sequence[str], *, total: int | None = None, most: int = MOST_NAMED
) -> Sentence:
    """Name some of many, and say how many more there are: of those given, or of a `total`."""
    shown = names[:most]
    more = (len(names) if total is None else total) - len(shown)
    if more <= 0:
        return Sentence(ALL_NAMED, {"names": ", ".join(shown)})
    return Sentence(N_("%(names)s and %(more)s more"), {"names": ", ".join(shown), "more": more})


@dataclass(frozen=True)
class Bilingual:
    """A text that is kept in both languages, for a gap in a sentence."""

    en: str
    nb: str

    @classmethod
    def of(cls, row: object, field: str) -> Self:
        """Return what a row keeps as `field_en` and `field_nb`."""
        return cls(getattr(row, f"{field}_en"), getattr(row, f"{field}_nb"))


@dataclass(frozen=True)
class Quotation(Bilingual):
    """What somebody wrote, in one language or both; in the other one it says which it is."""


def quote_reason(text: str, by_language: Bilingual | None) -> Quotation | str:
    """Return a reason by language; the text alone where its language is not known."""
    return Quotation(by_language.en, by_language.nb) if by_language else text


@dataclass(frozen=True)
class Money:
    """An amount in hundredths, for a gap in a sentence."""

    hundredths: int
    currency: str = "NOK"


@dataclass(frozen=True)
class InZone:
    """A moment that is told in a zone of its own, such as the deadline of a call."""

    at: datetime
    zone: str


@dataclass(frozen=True)
class TimeSpan:
    """From when to when something lasts, on the cluster's clock."""

    first: datetime
    last: datetime
