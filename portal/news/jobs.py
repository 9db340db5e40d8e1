"""What the worker does for the news."""

from uuid import UUID

from portal.extensions import db
from portal.news.queries import tags as queries
from portal.news.service.tags import FOUND_ANEW
from portal.platform import jobs
from portal.platform.database import transaction
from portal.search.index import index_rows
from portal.search.sources import SOURCES


@jobs.job(FOUND_ANEW)
def tag_renamed(tag: str) -> None:
    """Reindex the rows that have a renamed tag, a few at a time."""
    with transaction(writing=False):
        parts = list(queries.rows_with_tag(UUID(tag)))
    for kind, ids in parts:
        with transaction():
            index_rows(db.session(), SOURCES[kind], ids)
