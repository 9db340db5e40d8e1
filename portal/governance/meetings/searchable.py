"""What of meetings can be found: what was resolved, by its audience."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Resolution
from portal.platform.language import LANGUAGES
from portal.search import Document, Source, declare
from portal.search.texts import join_texts


def init_app() -> None:
    """Register the sources of the search index."""
    declare(RESOLUTIONS)


def documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of resolutions. One that was written once is found in both languages."""
    for row in db.session.scalars(select(Resolution).where(Resolution.id.in_(ids))):
        for language in LANGUAGES[:2]:
            yield Document(
                subject_id=row.id,
                language=language,
                title=getattr(row.titles, language),
                text=join_texts(row.number, getattr(row.texts, language), between=": "),
                address=f"/resolutions/{row.id}",
            )


RESOLUTIONS = Source(
    kind="resolution",
    label=N_("Resolutions"),
    rank=46,
    model=Resolution,
    documents=documents,
    visible=Resolution.visible_to,
)
