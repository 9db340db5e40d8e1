"""What of the site can be found: the plain pages, as they stand."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Page, PageRevision
from portal.search import Document, Source, register_source
from portal.search.texts import in_both_languages
from portal.site.queries import HOME


def init_app() -> None:
    """Let our rows be found."""
    register_source(PAGES)


def documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of what the plain pages say, in both languages; home is no plain page."""
    rows = select(
        Page.id, Page.key, PageRevision.title_en, PageRevision.title_nb, PageRevision.body_en,
        PageRevision.body_nb,
    ).join(PageRevision, Page.revision_id == PageRevision.id)  # fmt: skip
    for row in db.session.execute(rows.where(Page.id.in_(ids), Page.key != HOME)):
        yield from in_both_languages(row, f"/{row.key}", title="title", texts=("body",))


PAGES = Source(
    kind="page",
    label=N_("Pages"),
    rank=5,
    model=Page,
    documents=documents,
    visible=Page.visible_to,
    named=True,
)
