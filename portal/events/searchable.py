"""What of the events can be found: all that were published."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Event, EventState
from portal.platform import language
from portal.platform.language import in_language
from portal.search import Document, Source, register_source
from portal.search.texts import in_both_languages, join_texts

TEXTS = ("standfirst", "text")
CANCELLED = N_("Cancelled: %(title)s")


def init_app() -> None:
    """Register the sources of the search index."""
    register_source(EVENTS)


def documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what the pages of events tell, in both languages."""
    rows = select(
        Event.id, Event.slug, Event.title_en, Event.title_nb, Event.standfirst_en,
        Event.standfirst_nb, Event.text_en, Event.text_nb, Event.show, Event.place, Event.address,
        Event.state,
    )  # fmt: skip
    for row in db.session.execute(rows.where(Event.id.in_(ids))):
        facts = join_texts(row.show, row.place, row.address, between=" · ")
        address = f"/events/{row.slug}"
        both = in_both_languages(row, address, title="title", texts=TEXTS, more=facts)
        cancelled = row.state is EventState.CANCELLED
        yield from map(marked_as_cancelled, both) if cancelled else both


def marked_as_cancelled(document: Document) -> Document:
    """Say in the title that an event is cancelled, and let those that take place come first."""
    with in_language(document.language):
        title = language.translate(CANCELLED, title=document.title)
    return replace(document, title=title, prominent=False)


EVENTS = Source(
    kind="event",
    label=N_("Events"),
    rank=10,
    model=Event,
    documents=documents,
    visible=Event.visible_to,
)
