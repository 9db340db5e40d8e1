"""Frozen evidence in the reader's language: the same in the portal and in the archive."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from typing import Any
from uuid import UUID

from portal.core.slugs import slug
from portal.excellence.assessments.queries.results import RESULTS
from portal.excellence.indicators.presentation import write_table, write_value
from portal.platform import language


@dataclass(frozen=True, kw_only=True)
class EnclosedDocument:
    """A document of the evidence, and where it lies in the archive."""

    id: UUID
    title: str
    place: str


@dataclass(frozen=True, kw_only=True)
class Evidence:
    """What shows one thing: a value with its list, documents, and what we say of it."""

    id: UUID
    position: int
    code: str
    words: Mapping[str, str]
    value: str
    formula: str
    day: date | None
    calculation: str
    listed: Mapping[str, Any]
    total: int
    note: str
    documents: Sequence[EnclosedDocument]

    @property
    def rows(self) -> Sequence[Sequence[str]]:
        """The list behind its value, below its headings."""
        return write_table(self.listed, self.calculation)

    @property
    def page(self) -> str:
        """What its page in the archive is called, without its ending."""
        return page_of(self.code, self.words)


@dataclass(frozen=True, kw_only=True)
class Recommendation:
    """Something that an earlier report recommended, and what came of it."""

    title: str
    due_on: date
    done_on: date | None
    note: str


def evidence_of(content: Mapping[str, Any], position: int) -> Evidence:
    """Return what a pack says of the question at a place."""
    question = content["questions"][position - 1]
    documents = [
        EnclosedDocument(id=UUID(each["id"]), title=each["title"], place=place_of(question, number))
        for number, each in enumerate(question["documents"])
    ]
    listed, value = question["listed"], question["value"]
    calculation = question.get("calculation", "")  # older packs do not say
    return Evidence(
        id=UUID(question["id"]),
        position=position,
        code=question["code"],
        words=question["words"],
        value=write_value(value, question["unit"], calculation) if value is not None else "",
        formula=question["words"].get(f"formula_{language.current()}", ""),
        day=date.fromisoformat(question["as_of"]) if question["as_of"] else None,
        calculation=calculation,
        listed=listed,
        total=next(iter(listed.get("totals", ())), 0),
        note=question["note"],
        documents=documents,
    )


def page_of(code: str, words: Mapping[str, str]) -> str:
    """Name an indicator in the archive, in letters that every system knows."""
    return slug(f"{code} {words['name_en'] or words['name_nb']}")


def place_of(question: Mapping[str, Any], number: int) -> str:
    """Return where a document lies in the archive: in a folder that says what it is about."""
    document, folder = question["documents"][number], page_of(question["code"], question["words"])
    ending = document["name"].rpartition(".")[2]
    name = f"{number + 1}-{slug(document['title'])}".strip("-")
    return f"documents/{folder}/{name}.{ending}"


def all_evidence(content: Mapping[str, Any]) -> Sequence[Evidence]:
    """Return everything that a pack says, in the order of the questions."""
    return [evidence_of(content, number + 1) for number in range(len(content["questions"]))]


def recommended_in(content: Mapping[str, Any]) -> Sequence[Recommendation]:
    """Return what the report before recommended; evidence frozen earlier does not say."""
    return [
        Recommendation(
            title=each["title"],
            due_on=date.fromisoformat(each["due_on"]),
            done_on=date.fromisoformat(each["done_on"]) if each["done_on"] else None,
            note=each["note"],
        )
        for each in content.get("recommended", ())
    ]


def day_frozen(content: Mapping[str, Any]) -> date | None:
    """Return the day that it was where the cluster was then; older packs do not say."""
    return date.fromisoformat(content["frozen_on"]) if content.get("frozen_on") else None


def results_of(content: Mapping[str, Any]) -> Sequence[tuple[str, Sequence[int]]]:
    """Return what the cluster did year by year, in words."""
    return [(language.translate(RESULTS[key]), row) for key, row in content["results"]["rows"]]
