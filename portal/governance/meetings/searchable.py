"""What of meetings can be found: what was resolved, by its audience."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import select

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Resolution, ResolutionOutcome
from portal.platform.language import LANGUAGES, in_language, translate
from portal.search import Document, Source, register_source
from portal.search.texts import join_texts


def init_app() -> None:
    """Register the sources of the search index."""
    register_source(RESOLUTIONS)


def documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of resolutions. One that was written once is found in both languages."""
    # Not by `replaced_by`: that may have been loaded before the successor was written.
    later = select(Resolution.supersedes_id, Resolution.number)
    successors = {
        id: number
        for id, number in db.session.execute(later.where(Resolution.supersedes_id.in_(ids)))
    }
    for row in db.session.scalars(select(Resolution).where(Resolution.id.in_(ids))):
        for language in LANGUAGES[:2]:
            with in_language(language):
                mark = describe_standing(row, successors.get(row.id))
            yield Document(
                subject_id=row.id,
                language=language,
                title=getattr(row.titles, language) + (f" ({mark})" if mark else ""),
                prominent=not mark,
                text=join_texts(row.number, getattr(row.texts, language), between=": "),
                address=f"/resolutions/{row.id}",
            )


def describe_standing(row: Resolution, replaced_by: str | None) -> str:
    """Say why a resolution does not hold, if it does not: its words read as if it did."""
    if replaced_by:
        return translate(N_("replaced by %(number)s"), number=replaced_by)
    return "" if row.outcome is ResolutionOutcome.ADOPTED else translate(row.outcome.label)


RESOLUTIONS = Source(
    kind="resolution",
    label=N_("Resolutions"),
    rank=46,
    model=Resolution,
    documents=documents,
    visible=Resolution.visible_to,
    follows={Resolution: "supersedes_id"},
)
