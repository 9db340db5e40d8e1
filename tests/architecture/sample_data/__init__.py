"""A small portal with one of everything in it, and one of every kind of person.

`build` fills an empty database and returns what addresses and forms need, by name, as text. Every
text that a person might have typed stands «between these», so that it can be told from our words.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from flask import Flask
from sqlalchemy import event
from sqlalchemy.orm import Session

from portal.core.vocabulary import Word
from portal.extensions import db
from portal.models import Base
from portal.search.index import rebuild
from tests import factories
from tests.architecture.sample_data import (
    admissions,
    assessment,
    ballots,
    cohorts,
    companies,
    decisions,
    events,
    factors,
    governance,
    imports,
    indicators,
    initiatives,
    meetings,
    members,
    memberships,
    news,
    people,
    privacy,
    programmes,
    reviews,
    sign_in,
    site,
    strategy,
)
from tests.architecture.sample_data.people import KINDS

__all__ = ["KINDS", "build", "mark_new_rows"]

#: Columns that hold what somebody typed, beside all that end in `_en` and `_nb`.
TYPED = {
    "about", "accepted_name", "actor_name", "address", "agreed", "alternative", "answer",
    "answer_note", "applicant_name", "basis", "body", "body_en", "browser", "byline",
    "cancel_reason", "closed_reason", "correction", "credit", "description", "display_name",
    "error", "evidence", "extension", "feedback", "goal", "grantor", "identity", "legal_name",
    "message", "minutes_text", "move_reason", "name", "note", "notes", "organisation_name", "place",
    "proposal", "purchase_reference", "purpose", "rationale", "reason", "recipient_name",
    "replaced_name", "short_notice", "show", "staff_notes", "standfirst", "subject", "text",
    "title", "topic", "unit", "wish",
    "certificate_name", "comment", "own_note", "question", "report_note",
}  # fmt: skip


def build(app: Flask) -> dict[str, str]:
    """Fill an empty database; return ids, slugs, secrets and numbers by the names of the rows."""
    sign_in.name_issuer(app)
    with (
        app.app_context(),
        Session(db.engine) as session,
        factories.filling(session),
        mark_new_rows(),
    ):
        factories.set_up()
        everybody = people.make()
        own = members.make(everybody)
        running = programmes.make(everybody, own)
        decided = decisions.make(everybody, own, running)
        decided |= reviews.make(everybody, decided)
        decided |= cohorts.make(everybody, own, decided)
        kept = site.make(everybody, own) | imports.make(everybody)
        told = news.make(everybody, own) | events.make(everybody, own) | factors.make(everybody)
        own_data = privacy.make(everybody) | admissions.make(everybody, own)
        own_data |= memberships.make(everybody, own) | sign_in.make(everybody, own)
        own_data |= companies.make(everybody, own) | assessment.make(everybody)
        own_data |= governance.make(everybody, own) | meetings.make(everybody)
        own_data |= initiatives.make(everybody, own) | strategy.make(everybody, own)
        own_data |= indicators.make(everybody)
        own_data |= ballots.make(everybody, own, own_data)
        session.flush()
        known = {name: str(person.id) for name, person in everybody.items()}
        for part in (own_data, own, running, decided, kept, told):
            known |= {name: as_text(row) for name, row in part.items()}
        session.commit()
        rebuild()
    return known


def as_text(row: Any) -> str:
    """Return a text as it is, and of a row its key."""
    return row if isinstance(row, str) else str(row.id)


@contextmanager
def mark_new_rows() -> Iterator[None]:
    """Mark whatever is put into the database meanwhile as typed by somebody."""
    event.listen(Base, "before_insert", mark, propagate=True)
    try:
        yield
    finally:
        event.remove(Base, "before_insert", mark)


def mark(mapper: Any, _connection: Any, row: Any) -> None:
    """Mark every text of a row that people type."""
    for column in (attribute.key for attribute in mapper.column_attrs):
        value = getattr(row, column)
        if column == "options" and value:
            setattr(row, column, [mark_option(option) for option in value])
        elif is_typed(column) and value and isinstance(value, str) and not isinstance(value, Word):
            setattr(row, column, mark_text(value))


def is_typed(column: str) -> bool:
    """Tell whether a column holds what somebody typed."""
    return column in TYPED or column.endswith(("_en", "_nb"))


def mark_option(option: dict[str, str]) -> dict[str, str]:
    """Mark the words of an option, and say it in the language of the pseudo-locale as well."""
    own = {language: mark_text(option[language]) for language in ("en", "nb")}
    return option | own | {"zh": own["en"]}


def mark_text(text: str) -> str:
    """Put a text between marks."""
    return f"«{text.strip('«»')}»"
