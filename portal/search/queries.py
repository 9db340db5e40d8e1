"""What has the words of a question, of all that the visitor may open: one statement."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, NamedTuple
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Integer,
    Select,
    Text,
    cast,
    column,
    literal_column,
    select,
    table,
    union_all,
)
from sqlalchemy.dialects.postgresql import TSQUERY, TSVECTOR

from portal.core.alphabet import search_words
from portal.core.legible import legible
from portal.extensions import db
from portal.models import Actor, AnySelect, ResultRow, SearchDocument
from portal.models.search import POSTGRESQL_TERMS
from portal.search.highlight import excerpt
from portal.search.sources import OF_STAFF, SOURCES, Source, in_order
from portal.search.stems import COMMON, normalise_text, stems, words

#: More letters and words than these are not looked at.
LONGEST_QUESTION, MOST_WORDS = 200, 6
#: So many letters at the beginning of a name are enough to find it.
SHORTEST = 3

#: The index of `portal.models.search`: a table on SQLite, an expression on PostgreSQL.
SQLITE_INDEX = table("search_index", column("rowid", Integer), column("stems", Text))
POSTGRESQL_INDEX = literal_column(POSTGRESQL_TERMS, TSVECTOR)


#: The stems of the words of a question, for each language.
Stems = Mapping[str, Sequence[str]]


@dataclass(frozen=True)
class Question:
    """What somebody looks for: as typed, and its stems in each language."""

    text: str
    stems: Stems

    @property
    def has_words(self) -> bool:
        """Whether there is any word in it, and not marks alone."""
        return any(True for _word in words(self.text))

    @property
    def says_something(self) -> bool:
        """Whether there is a word that not every text has, whichever language it is meant in."""
        return all(stems for language, stems in self.stems.items() if language in COMMON)


class SearchHit(NamedTuple):
    """One row that matches: its title and a piece of its text in one language."""

    language: str
    title: str
    piece: str
    address: str


@dataclass(frozen=True, kw_only=True)
class HitGroup:
    """What matches of one kind, and whether there is more."""

    source: Source
    results: Sequence[SearchHit]
    more: bool


def read_question(typed: str) -> Question:
    """Read a question. Nothing that can be typed is an error; what has no words finds nothing."""
    text = normalise_text(legible(typed))[:LONGEST_QUESTION].strip()
    languages = dict.fromkeys(language for s in in_order() for language in s.languages)
    by_language = {each: stems(text, each)[:MOST_WORDS] for each in languages}
    return Question(text, by_language | {OF_STAFF: search_words(text)[:MOST_WORDS]})


def search(
    question: Question,
    *,
    kind: str | None = None,
    most: int,
    language: str,
    actor: Actor | None,
) -> list[HitGroup]:
    """Return what a visitor finds, by kind; the best of each kind first."""
    wanted: dict[str, AnySelect] = {}
    of_staff = (OF_STAFF,) if actor and actor.is_staff_of_any else ()
    for source in in_order():
        languages = (*source.languages, *of_staff)
        stems = {each: question.stems[each] for each in languages if question.stems[each]}
        visible = source.visible(actor) if stems and kind in (None, source.kind) else None
        if visible is not None:
            wanted[source.kind] = best_documents(source, stems, visible, most=most + 1)
    rows = read_best(list(wanted.values()))
    groups = []
    for source in in_order():
        documents = once_each(rows.get(source.kind, ()), language=language)
        if documents:
            results = [result(row, source, question, actor=actor) for row in documents[:most]]
            groups.append(HitGroup(source=source, results=results, more=len(documents) > most))
    return groups


def read_best(wanted: Sequence[AnySelect]) -> Mapping[str, Sequence[Any]]:
    """Return the best documents of each kind.

    What has a word in its title comes first, then the newest.
    """
    by_kind: defaultdict[str, list[Any]] = defaultdict(list)
    if wanted:
        rows = db.session.execute(union_all(*wanted)).all()
        for row in sorted(rows, key=lambda row: (row.in_title, row.number), reverse=True):
            by_kind[row.kind].append(row)
    return by_kind


def best_documents(source: Source, stems: Stems, visible: AnySelect, *, most: int) -> AnySelect:
    """Select the best documents of one kind that match, if their page opens to the visitor."""
    few = most * len(source.languages)
    parts = [
        newest_matches(source, stems, visible, in_title=in_title, most=few)
        for in_title in (True, False)
    ]
    best = union_all(*parts).subquery("best")
    return select(
            SearchDocument.kind, best.c.in_title, SearchDocument.number,
            SearchDocument.subject_id, SearchDocument.language, SearchDocument.title,
            SearchDocument.text, SearchDocument.address,
        ).join(best, best.c.number == SearchDocument.number)  # fmt: skip


def newest_matches(
    source: Source, stems: Stems, visible: AnySelect, *, in_title: bool, most: int
) -> Select[int, int]:
    """Select the newest documents of one kind that match, if their page opens to the visitor.

    The matches are put in order first, so that rights are checked only until there are enough.
    SQLite stops early if it is asked in the order of its index.
    """
    number = SearchDocument.number if on_postgresql() else SQLITE_INDEX.c.rowid
    matching = (
        select(number.label("number"), SearchDocument.subject_id)
        .where(matches(source.kind, stems, in_title=in_title))
        .order_by(number.desc())
        .subquery()
    )
    opens = visible.where(source.model.id == matching.c.subject_id).exists()
    rank = literal_column(str(int(in_title)), Integer).label("in_title")
    numbers = select(matching.c.number, rank).where(opens).order_by(matching.c.number.desc())
    return select(numbers.limit(most).subquery())  # SQLite wants a limit inside a union wrapped


def on_postgresql() -> bool:
    """Tell which of the two databases is asked."""
    return db.session.get_bind().dialect.name == "postgresql"


def matches(kind: str, stems: Stems, *, in_title: bool = False) -> ColumnElement[bool]:
    """Return what is true of a document of a kind that has all the words of a question."""
    if on_postgresql():
        query = Syntax("'{}'", "'{}':*", " & ", " | ").query(kind, stems, in_title=in_title)
        return POSTGRESQL_INDEX.bool_op("@@")(cast(query, TSQUERY))
    query = Syntax('"{}"', '"{}"*', " AND ", " OR ").query(kind, stems, in_title=in_title)
    return SQLITE_INDEX.c.stems.match(query) & (SQLITE_INDEX.c.rowid == SearchDocument.number)


class Syntax(NamedTuple):
    """How a database writes what is asked of its index.

    Stems hold letters and digits alone, so there is nothing in them to escape.
    """

    term: str
    beginning: str
    both: str
    either: str

    def query(self, kind: str, stems: Stems, *, in_title: bool) -> str:
        """Ask for documents of a kind that have all the stems of one language.

        The terms are those of `portal.search.index`.
        """
        named = SOURCES[kind].named
        all_words = (
            f"({self.both.join(self.word(language, stem, named=named) for stem in of_language)})"
            for language, of_language in stems.items()
        )
        parts = [self.term.format(f"kind:{kind}"), self.any_of(all_words)]
        if in_title:
            parts.append(
                self.any_of(
                    self.term.format(f"{language}:title:{stem}")
                    for language, of_language in stems.items()
                    for stem in of_language
                )
            )
        return self.both.join(parts)

    def word(self, language: str, stem: str, *, named: bool) -> str:
        """Ask for a stem, or for a name that begins so where the documents have names."""
        whole = self.term.format(f"{language}:{stem}")
        if len(stem) < SHORTEST or not named:
            return whole
        return self.any_of((whole, self.beginning.format(f"name:{stem}")))

    def any_of(self, parts: Iterable[str]) -> str:
        """Ask for one of several."""
        return f"({self.either.join(parts)})"


def once_each(rows: Sequence[ResultRow], *, language: str) -> Sequence[ResultRow]:
    """Return each row once, in the order of the best, and rather in the reader's language."""
    by_subject: dict[UUID, Any] = {}
    for row in rows:
        if row.subject_id not in by_subject or row.language == language:
            by_subject[row.subject_id] = row
    return list(by_subject.values())


def result(row: ResultRow, source: Source, question: Question, *, actor: Actor | None) -> SearchHit:
    """Return one row as a visitor is shown it."""
    return SearchHit(
        language=row.language,
        title=row.title,
        piece=excerpt(row.text, question.stems[row.language], language=row.language),
        address=source.address(row.address, row.subject_id, actor=actor),
    )
