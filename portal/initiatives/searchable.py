"""What of this room can be found: initiatives, and what members can ask for."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import CatalogueItem, Initiative, InitiativeState
from portal.search import Document, Source, register_source
from portal.search.texts import in_both_languages


def init_app() -> None:
    """Register the sources of the search index."""
    register_source(INITIATIVES)
    register_source(CATALOGUE)


def initiative_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what initiatives say of themselves, in both languages."""
    rows = select(
        Initiative.id, Initiative.slug, Initiative.name_en, Initiative.name_nb,
        Initiative.summary_en, Initiative.summary_nb, Initiative.text_en, Initiative.text_nb,
        Initiative.state,
    )  # fmt: skip
    for row in db.session.execute(rows.where(Initiative.id.in_(ids))):
        address, texts = f"/initiatives/{row.slug}", ("summary", "text")
        ended = row.state.label if row.state is InitiativeState.ENDED else ""
        yield from in_both_languages(row, address, title="name", texts=texts, ended=ended)


def item_documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what can be asked for, in both languages."""
    rows = select(
        CatalogueItem.id, CatalogueItem.name_en, CatalogueItem.name_nb,
        CatalogueItem.about_en, CatalogueItem.about_nb,
    )  # fmt: skip
    for row in db.session.execute(rows.where(CatalogueItem.id.in_(ids))):
        address = f"/initiatives/catalogue/{row.id}"
        yield from in_both_languages(row, address, title="name", texts=("about",))


INITIATIVES = Source(
    kind="initiative",
    label=N_("Initiatives"),
    rank=32,
    model=Initiative,
    documents=initiative_documents,
    visible=Initiative.visible_to,
)

CATALOGUE = Source(
    kind="catalogue_item",
    label=N_("Help"),
    rank=33,
    model=CatalogueItem,
    documents=item_documents,
    visible=CatalogueItem.visible_to,
)
