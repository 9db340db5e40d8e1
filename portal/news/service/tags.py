"""How editors keep the tags: add one, call it otherwise, make two into one.

Organisations, mentors and reviewers have them too, as sectors; what is done here holds for all.
"""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import Table, delete, insert, literal, select, update

from portal.core.errors import Mistake, NotAllowed
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Bilingual, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Article,
    ArticleState,
    FormerTag,
    Tag,
    article_tag,
    mentor_tag,
    organisation_tag,
    reviewer_tag,
)
from portal.news import policy
from portal.news.audit_actions import NewsAction
from portal.news.queries import tags as queries
from portal.platform import audit, jobs
from portal.platform.audit import AuditContext
from portal.platform.versions import require_version

#: The job that lets the search find what has a tag by its new name.
FOUND_ANEW = "news.tag_renamed"
THERE = Sentence(N_("Another tag is called so. Choose another name, or make the two into one."))
ITSELF = Sentence(N_("Choose another tag than this one."))
GONE = Sentence(N_("That tag has just become a part of another. Choose again."))


@dataclass(frozen=True, kw_only=True)
class TagNames:
    """What a tag is called."""

    label_en: str
    label_nb: str


def add_tag(labels: TagNames, *, actor: Actor, now: datetime) -> Tag:
    """Add a tag, with an address made of its English name."""
    require_editor(actor=actor)
    require_new_name(labels)
    base_slug = slug(labels.label_en) or "tag"
    key = distinct_name(base_slug, queries.taken_keys(base_slug))
    tag = Tag(key=key, label_en=labels.label_en, label_nb=labels.label_nb, created_at=now)
    db.session.add(tag)
    audit.record(NewsAction.TAG_ADDED, tag, actor=actor, now=now, about=audit_context(tag))
    return tag


def rename_tag(
    tag: Tag, labels: TagNames, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Call a tag otherwise. Its address stays, so that links and feeds do."""
    require_editor(actor=actor)
    theirs = {"label_en": tag.label_en, "label_nb": tag.label_nb}
    require_version(tag, version, theirs=theirs)
    require_new_name(labels, but=tag.id)
    tag.label_en, tag.label_nb = labels.label_en, labels.label_nb
    note_change(tag, now=now)
    audit.record(NewsAction.TAG_RENAMED, tag, actor=actor, now=now, about=audit_context(tag))


def merge_tags(tag: Tag, into_id: UUID, *, actor: Actor, now: datetime) -> Tag:
    """Make a tag a part of another: all that has it moves, and its address leads there for good."""
    require_editor(actor=actor)
    both = select(Tag).where(Tag.id.in_([tag.id, into_id])).order_by(Tag.id).with_for_update()
    rows = {row.id: row for row in db.session.scalars(both)}
    into = rows.get(into_id)
    if into is None:
        raise Mistake("into", GONE)
    if into_id == tag.id:
        raise Mistake("into", ITSELF)
    for link in (article_tag, organisation_tag, mentor_tag, reviewer_tag):
        move_links(link, tag.id, into.id)
    leads = update(FormerTag).where(FormerTag.tag_id == tag.id)
    db.session.execute(leads.values(tag_id=into.id))
    db.session.add(FormerTag(key=tag.key, tag_id=into.id, created_at=now))
    db.session.flush()
    about = AuditContext(details=audit.in_both("part", Bilingual.of(tag, "label")))
    db.session.delete(tag)
    note_change(into, now=now)
    audit.record(NewsAction.TAGS_MERGED, into, actor=actor, now=now, about=about)
    return into


def move_links(link: Table, old_id: UUID, new_id: UUID) -> None:
    """Give whatever has one tag another one in its place, once."""
    owner = next(column for column in link.c if column.name != "tag_id")
    has_it = select(owner).where(link.c.tag_id == new_id)
    moving = select(owner, literal(new_id, link.c.tag_id.type)).where(
        link.c.tag_id == old_id, owner.not_in(has_it)
    )
    db.session.execute(insert(link).from_select([owner.name, "tag_id"], moving))
    db.session.execute(delete(link).where(link.c.tag_id == old_id))


def note_change(tag: Tag, *, now: datetime) -> None:
    """Mark the published articles with a tag as changed, and queue their reindexing."""
    tagged = select(article_tag.c.article_id).where(article_tag.c.tag_id == tag.id)
    out = Article.state == ArticleState.PUBLISHED, Article.published_at <= now
    mark_changed = update(Article).where(Article.id.in_(tagged), *out).values(changed_at=now)
    db.session.execute(mark_changed, execution_options={"synchronize_session": False})
    jobs.enqueue(FOUND_ANEW, {"tag": str(tag.id)})


def require_editor(*, actor: Actor) -> None:
    """Require the editor role."""
    if not policy.editor(actor):
        raise NotAllowed


def require_new_name(labels: TagNames, *, but: UUID | None = None) -> None:
    """Require that no other tag is called so."""
    if there := queries.tag_called(labels.label_en, labels.label_nb, but=but):
        same = there.label_en.casefold() == labels.label_en.casefold()
        raise Mistake("label_en" if same else "label_nb", THERE)


def audit_context(tag: Tag) -> AuditContext:
    """Return the audit context that names a tag."""
    return AuditContext(details=audit.in_both("title", Bilingual.of(tag, "label")))
