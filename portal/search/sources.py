"""What rooms give to the search: which rows, as which text, for whose eyes."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, Protocol
from uuid import UUID

from portal.models import Actor, AnySelect, Row

#: The language of names, which have no stems.
OF_NAMES = ""
#: That of numbers and addresses which lead staff alone to a row: its page shows them to few others.
OF_STAFF = "staff"


@dataclass(frozen=True, kw_only=True)
class Document:
    """One row of a room in one language, as plain text, with the path of its page.

    It holds nothing that the page of the row does not show to everybody who may open it, but for
    what is `for_staff`, which is never shown. Words in its title lead to it before others, unless
    it is not `prominent`. What its page has `translated`, by language, leads to it as well.
    """

    subject_id: UUID
    language: str
    title: str
    text: str
    address: str
    prominent: bool = True
    for_staff: Sequence[str] = ()
    translated: Mapping[str, str] = field(default_factory=dict)


class AddressOf(Protocol):
    """Where a visitor finds a row, if not everybody finds it at the same address."""

    def __call__(self, address: str, subject_id: UUID, *, actor: Actor | None) -> str:
        """Return the path for this visitor."""


def same_for_all(address: str, subject_id: UUID, *, actor: Actor | None) -> str:
    """Lead everybody to the same address."""
    return address


@dataclass(frozen=True, kw_only=True)
class Source:
    """One kind of thing that is found.

    `documents` makes the documents of the rows with these ids; a row that it leaves out is not
    found. `visible` selects the rows whose page a visitor may open, through `visible_to`; None
    hides all. `follows` names the columns by which rows of other tables change a document: a column
    of `model` that holds the other row's id, or, as text, the name of an attribute of the other row
    that holds ours. What is `named` is found by the beginnings of the words in its title too.
    """

    kind: str
    label: str
    rank: int
    model: type[Row]
    documents: Callable[[Sequence[UUID]], Iterable[Document]]
    visible: Callable[[Actor | None], AnySelect | None]
    follows: Mapping[type, Any] = field(default_factory=dict)
    languages: tuple[str, ...] = ("en", "nb")
    named: bool = False
    address: AddressOf = same_for_all


SOURCES: dict[str, Source] = {}


def register_source(source: Source) -> None:
    """Let a kind of thing be found."""
    SOURCES[source.kind] = source


def in_order() -> tuple[Source, ...]:
    """Return all kinds in the order in which they are shown."""
    return tuple(sorted(SOURCES.values(), key=lambda source: (source.rank, source.kind)))
