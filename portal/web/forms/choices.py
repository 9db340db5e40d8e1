"""Choosing a row from a list."""

from collections import Counter
from collections.abc import Sequence
from uuid import UUID

from wtforms import SelectField
from wtforms.fields import SelectChoice


def as_id(value: object) -> UUID:
    """Parse the id of a choice. Raises ValueError if it is invalid."""
    return value if isinstance(value, UUID) else UUID(str(value))


def as_optional_id(value: object) -> UUID | None:
    """Parse the id of a choice; empty is None. Raises ValueError if it is invalid."""
    return as_id(value) if value else None


def distinct_names(rows: Sequence[tuple[UUID, str, str]]) -> dict[UUID, str]:
    """Return names by id from rows of id, name and detail; namesakes get their detail added."""
    uses = Counter(name.casefold() for _id, name, _detail in rows)
    return {
        id: f"{name}, {detail}" if uses[name.casefold()] > 1 else name for id, name, detail in rows
    }


def keep_choice(field: SelectField, value: object, label: str) -> None:
    """Offer what is stored though it is offered no more: saving would else change it unasked."""
    if all(choice.value != value for choice in field.choices):
        field.choices = [*field.choices, SelectChoice(value, label)]
