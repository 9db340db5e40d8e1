"""Notes of talks with an organisation, for the staff who may read them."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import Select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.organisations import policy
from portal.models import Actor, ContactNote, Organisation, Person
from portal.platform.paging import Order, PageOfRows, page

#: As many stand on the page of the organisation.
LATEST = 3
NEWEST_FIRST = Order(ContactNote.held_on, ContactNote.id, descending=True)


def contact_note(id: UUID, *, actor: Actor) -> ContactNote:
    """Return a note with its organisation. Raises Missing otherwise."""
    notes = ContactNote.visible_to(actor).where(ContactNote.id == id)
    return require_found(db.session.scalar(notes.options(joinedload(ContactNote.organisation))))


def notes_of(organisation: Organisation, *, actor: Actor) -> Select[ContactNote]:
    """Select the notes about an organisation, with who wrote them."""
    notes = ContactNote.visible_to(actor).where(ContactNote.organisation_id == organisation.id)
    return notes.options(joinedload(ContactNote.author).load_only(Person.name))


def latest_notes(organisation: Organisation, *, actor: Actor) -> Sequence[ContactNote] | None:
    """Return the latest notes about an organisation, or nothing to whoever may not read them."""
    if not policy.reads_notes(actor, organisation):
        return None
    return page(notes_of(organisation, actor=actor), NEWEST_FIRST, None, size=LATEST).rows


def page_of_notes(organisation: Organisation, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of all notes about an organisation, the latest talk first."""
    return page(notes_of(organisation, actor=actor), NEWEST_FIRST, mark)
