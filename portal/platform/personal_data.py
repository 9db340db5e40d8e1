"""What each room keeps about people: for a copy of it, and for the day when somebody is erased.

Each room names its tables, once, with the reason why rows go or stay. Nobody else lists them.
"""

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from json import dumps
from uuid import UUID

from sqlalchemy import (
    ColumnElement,
    Select,
    SQLColumnExpression,
    String,
    cast,
    delete,
    false,
    func,
    literal,
    or_,
    select,
    union_all,
    update,
)

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.extensions import db
from portal.models import AnySelect, Base, EmailAddress, NameWord, Person
from portal.models.names import Named

#: The domain of the addresses that stand in for erased ones. Nobody can ever have one there.
ERASED = "erased.invalid"
#: The same of an account that became a part of another.
MERGED = "merged.invalid"
#: So many of one category are counted for a preview; it says "or more" then.
MOST = 1_000
#: Parts of regular expressions that Python, for SQLite, and PostgreSQL read alike. In JSON an
#: escape such as that of a line break ends in a letter, and one of a letter begins with none.
LETTER = "[A-Za-zÀ-ÖØ-öø-ɏ]"
WORD_START = rf"(?:(?<!{LETTER})|(?<=\\[nrt])|(?<=\\u....))"
WORD_END = rf"(?!{LETTER}|\\u00[c-f])"


class Erasure(Word):
    """What becomes of a row when its person is erased."""

    DELETED = "deleted", N_("Deleted"), "bad"
    NAMELESS = "nameless", N_("Kept without their name"), "progress"
    KEPT = "kept", N_("Kept as it is"), "good"


@dataclass(frozen=True, kw_only=True)
class DataSubject:
    """Somebody whose rows are looked for: by key, by their addresses, by their name.

    Each of the `removed_addresses` comes with the moment until which it was theirs.
    """

    id: UUID
    name: str
    addresses: tuple[str, ...]
    removed_addresses: tuple[tuple[str, datetime], ...] = ()

    @property
    def has_distinct_name(self) -> bool:
        """Whether the name by itself shows that a text is about them: one word may be a common one.

        Such a name counts in a text only where it is all that stands there.
        """
        return " " in self.name.strip() and len(self.name) >= 5

    @property
    def identifiers(self) -> tuple[str, ...]:
        """What shows that a text is about them: addresses, and a name of several words."""
        return (*self.addresses, *((self.name,) if self.has_distinct_name else ()))


Condition = Callable[[DataSubject], ColumnElement[bool]]
Joins = Callable[[AnySelect], AnySelect]


@dataclass(frozen=True, kw_only=True)
class DataCategory:
    """One kind of row about people.

    `keys` are the columns that name the person; `belongs_to` finds the rows. `exported` are the
    columns of a copy, perhaps of tables that `joined` adds; without any, a copy does not have it.
    `cleared` is what stands in its columns afterwards where it is kept without a name. `reason`
    says, to the person and to staff, why it goes or stays.
    """

    key: str
    label: str
    model: type[Base]
    belongs_to: Condition
    on_erasure: Erasure
    reason: str
    keys: tuple[SQLColumnExpression[object], ...] = ()
    exported: tuple[SQLColumnExpression[object], ...] = ()
    joined: Joins = lambda rows: rows
    cleared: Mapping[str, object] = field(default_factory=dict)

    def rows(self, subject: DataSubject, *merged: DataSubject) -> Iterator[dict[str, object]]:
        """Read what a copy has of somebody and of the accounts merged into theirs, row by row."""
        theirs = or_(*map(self.belongs_to, (subject, *merged)))
        wanted = self.joined(select(*self.exported).select_from(self.model))
        for row in db.session.execute(wanted.where(theirs)).mappings():
            yield dict(row)

    def count(self, subject: DataSubject) -> Select[str, int]:
        """Select how many rows there are, at most so many."""
        some = select(literal(1)).select_from(self.model).where(self.belongs_to(subject))
        return select(literal(self.key), func.count()).select_from(some.limit(MOST).subquery())

    def erase(self, subject: DataSubject) -> None:
        """Delete or empty the rows of somebody who is erased."""
        if self.on_erasure is Erasure.DELETED:
            gone = delete(self.model).where(self.belongs_to(subject))
            db.session.execute(gone, execution_options={"synchronize_session": False})
        elif self.on_erasure is Erasure.NAMELESS and self.cleared:
            self.delete_words(subject)
            emptied = update(self.model).where(self.belongs_to(subject)).values(**self.cleared)
            db.session.execute(emptied, execution_options={"synchronize_session": False})

    def delete_words(self, subject: DataSubject) -> None:
        """Let no list find rows any more by the names that are emptied."""
        if issubclass(self.model, Named) and self.cleared.keys() & {*self.model.found_by}:
            rows = select(self.model.id).where(self.belongs_to(subject))
            gone = delete(NameWord).where(NameWord.subject_id.in_(rows))
            db.session.execute(gone, execution_options={"synchronize_session": False})


CATEGORIES: dict[str, DataCategory] = {}


def register(*categories: DataCategory) -> None:
    """Add what a room keeps about people: once, however often an app is made."""
    CATEGORIES.update({category.key: category for category in categories})


def by_person(*columns: SQLColumnExpression[object]) -> Condition:
    """Return what finds the rows that name somebody in one of these columns."""
    return lambda subject: or_(*(column == subject.id for column in columns))


def by_address(column: SQLColumnExpression[object]) -> Condition:
    """Return what finds the rows that hold an address of somebody."""
    return lambda subject: column.in_(subject.addresses)


def by_address_at(
    column: SQLColumnExpression[object], moment: SQLColumnExpression[datetime]
) -> Condition:
    """Return the same, with the rows whose moment is before their address was removed."""
    return lambda subject: or_(
        column.in_(subject.addresses),
        *((column == address) & (moment <= until) for address, until in subject.removed_addresses),
    )


def mentioned_in(*columns: SQLColumnExpression[object]) -> Condition:
    """Return what finds the rows whose texts, or lists of texts, mention somebody.

    By their name or one of their addresses.
    """

    def condition(subject: DataSubject) -> ColumnElement[bool]:
        texts = [cast(column, String) for column in columns]
        return or_(false(), *(found for text in texts for found in mentions(text, subject)))

    return condition


def mentions(text: ColumnElement[str], subject: DataSubject) -> Iterator[ColumnElement[bool]]:
    """Yield the ways in which a text may mention somebody."""
    for word in subject.identifiers:
        # JSON has two codes for Ø and ø, and no database takes them for one letter.
        cases = [word] if word.isascii() else [word, word.lower(), word.upper()]
        for written in {word, *(dumps(each)[1:-1] for each in cases)}:
            yield contains_whole(text, written)
    if subject.name and not subject.has_distinct_name:
        yield text == subject.name
        yield text.contains(dumps(subject.name), autoescape=True)


def contains_whole(text: SQLColumnExpression[str | None], identifier: str) -> ColumnElement[bool]:
    """Return what is true of a text with this name or address, not as a part of a longer one.

    A name may have the s of the genitive. The regular expression is slow, so LIKE is asked first.
    """
    escaped = re.escape(identifier)
    address, name = rf"(?<!{LETTER}[._-]){escaped}(?!\.{LETTER})", f"(?<!{LETTER}-){escaped}s?"
    whole = address if "@" in identifier else name
    pattern = f"(?i){WORD_START}{whole}{WORD_END}"
    return text.icontains(identifier, autoescape=True) & text.regexp_match(pattern)


def former_addresses(account: Person) -> Sequence[str]:
    """Return the addresses that an account lost in a merge, and that no account has now."""
    if not account.former_addresses:
        return ()
    former = set(account.former_addresses.split())
    taken = select(EmailAddress.address).where(EmailAddress.address.in_(former))
    return sorted(former.difference(db.session.scalars(taken)))


def erased_address(id: UUID) -> str:
    """Return the address that stands in for one that was erased: nobody's, and nobody else's."""
    return f"{id.hex}@{ERASED}"


def erased_address_of(key: SQLColumnExpression[object]) -> ColumnElement[str]:
    """Return the same as an expression of a statement, for many rows at once."""
    return func.replace(cast(key, String), "-", "") + f"@{ERASED}"


def exported_categories() -> Sequence[DataCategory]:
    """Return what a copy of somebody's data has, in the order in which rooms named it."""
    return [category for category in CATEGORIES.values() if category.exported]


def count_rows(subject: DataSubject) -> dict[str, int]:
    """Count what there is of each category: one statement."""
    every = union_all(*(category.count(subject) for category in CATEGORIES.values()))
    return {key: number for key, number in db.session.execute(every) if number}


def erase(subject: DataSubject, *, but: Iterable[str] = ()) -> None:
    """Delete or empty all rows of somebody who is erased."""
    for key, category in CATEGORIES.items():
        if key not in but:
            category.erase(subject)
