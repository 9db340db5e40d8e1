"""What of bodies can be found: what each is for."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Body
from portal.search import Document, Source, register_source
from portal.search.texts import in_both_languages


def init_app() -> None:
    """Register the sources of the search index."""
    register_source(BODIES)


def documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what the pages of bodies tell, in both languages."""
    rows = select(
        Body.id, Body.slug, Body.name_en, Body.name_nb, Body.mandate_en, Body.mandate_nb,
        Body.dissolved_on,
    )  # fmt: skip
    for row in db.session.execute(rows.where(Body.id.in_(ids))):
        address, ended = f"/boards/{row.slug}", N_("Dissolved") if row.dissolved_on else ""
        yield from in_both_languages(row, address, title="name", texts=("mandate",), ended=ended)


BODIES = Source(
    kind="body",
    label=N_("Boards and groups"),
    rank=45,
    model=Body,
    documents=documents,
    visible=Body.visible_to,
)
