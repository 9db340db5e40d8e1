"""What editors look up of tags: how often each is used, and what they were called before."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import ScalarSelect, Table, select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import Actor, FormerTag, Tag, article_tag, organisation_tag
from portal.platform.paging import Order, PageOfRows, page, select_count

#: Counts are capped at this number.
COUNTED = 1_000
#: How many rows are brought up to date in one transaction.
AT_ONCE = 200


def tags(mark: str | None) -> PageOfRows:
    """Return a page of the tags, each with how many articles and organisations have it."""
    query = select(
        Tag.id, Tag.key, Tag.label_en, Tag.label_nb,
        count_uses(article_tag).label("articles"),
        count_uses(organisation_tag).label("organisations"),
    )  # fmt: skip
    return page(query, Order(Tag.key, Tag.id), mark)


def count_uses(link: Table) -> ScalarSelect[int]:
    """Count the rows that have a tag, up to many."""
    some = select(link.c.tag_id).where(link.c.tag_id == Tag.id).correlate(Tag)
    return select_count(some, up_to=COUNTED + 1).scalar_subquery()


def tag(id: UUID, *, actor: Actor) -> Tag:
    """Find a tag. Raises Missing otherwise."""
    return require_found(db.session.get(Tag, id))


def other_tags(tag: Tag) -> Sequence[Tag]:
    """Return the tags that one can become a part of."""
    query = select(Tag).where(Tag.id != tag.id)
    return db.session.scalars(query.order_by(Tag.key)).all()


def taken_keys(prefix: str) -> set[str]:
    """Return the addresses beginning so that tags have or had."""
    begins = f"{prefix}%"
    now_there = select(Tag.key).where(Tag.key.like(begins))
    before = select(FormerTag.key).where(FormerTag.key.like(begins))
    return {*db.session.scalars(now_there), *db.session.scalars(before)}


def tag_called(label_en: str, label_nb: str, *, but: UUID | None = None) -> Tag | None:
    """Find another tag that has one of these names. Compared here: SQLite cannot lower “Ø”."""
    english, norwegian = label_en.casefold(), label_nb.casefold()
    for other in db.session.scalars(select(Tag).where(Tag.id != but).order_by(Tag.key)).all():
        if other.label_en.casefold() == english or other.label_nb.casefold() == norwegian:
            return other
    return None


def rows_with_tag(tag_id: UUID) -> Iterator[tuple[str, Sequence[UUID]]]:
    """Yield what has a tag and is found by its name, some rows of one kind at a time."""
    for kind, column, link in (
        ("article", article_tag.c.article_id, article_tag),
        ("organisation", organisation_tag.c.organisation_id, organisation_tag),
    ):
        query = select(column).where(link.c.tag_id == tag_id).order_by(column)
        ids = db.session.scalars(query).all()
        for first in range(0, len(ids), AT_ONCE):
            yield kind, ids[first : first + AT_ONCE]
