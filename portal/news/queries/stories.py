"""What readers look up: the news, all of it or about a tag or an organisation."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import Row, Select, func, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Article,
    ArticleRevision,
    ArticleSlug,
    Audience,
    FormerTag,
    Organisation,
    ResultRow,
    StoredFile,
    Tag,
    article_organisation,
    article_tag,
)
from portal.models.members.membership import shown_to_all
from portal.news import policy, rules
from portal.platform.auth.who import request_time
from portal.platform.moments import moments
from portal.platform.paging import Order, PageOfRows, page

#: How many stories a feed holds.
IN_FEED = 30
ON_HOME = 4
OF_ORGANISATION = 5
IS_LIVE = (ArticleRevision.article_id == Article.id) & (
    ArticleRevision.number == Article.live_number
)
NEWEST = Order(Article.published_at, Article.id, descending=True)
IN_LISTS = (
    Article.id, Article.slug, Article.language, Article.published_at, Article.audience,
    ArticleRevision.title, ArticleRevision.standfirst, ArticleRevision.picture_id,
)  # fmt: skip
IN_STORIES = (
    *IN_LISTS, Article.byline, Article.updated_at, Article.zone, ArticleRevision.body,
    ArticleRevision.alternative, ArticleRevision.decorative, ArticleRevision.credit,
)  # fmt: skip
IN_TEASERS = (
    Article.slug, Article.language, Article.published_at,
    ArticleRevision.title, ArticleRevision.standfirst,
)  # fmt: skip

ALL, TAGGED, ABOUT = "all", "tagged", "about"


@dataclass(frozen=True, kw_only=True)
class StoryFilter:
    """What a list or feed is about: everything, a tag or an organisation."""

    kind: str = ALL
    id: UUID | None = None
    key: str = ""
    label_en: str = ""
    label_nb: str = ""


@dataclass(frozen=True)
class Teaser:
    """What everybody reads of a story for members who has its address, as `IN_TEASERS` has it."""

    slug: str
    language: str
    published_at: datetime | None
    title: str
    standfirst: str


@dataclass(frozen=True)
class MovedStory:
    """Where a story is that somebody looked for at an address it had before."""

    slug: str


def readable_articles(
    subject: StoryFilter, *, actor: Actor | None, now: datetime
) -> Select[Article]:
    """Select the articles that are out and meant for a visitor, with the version that is live."""
    query = Article.visible_to(actor, moments(now=now)).where(Article.is_out(now=now))
    query = query.join(ArticleRevision, IS_LIVE)
    if subject.kind == TAGGED:
        tagged = select(article_tag.c.article_id).where(article_tag.c.tag_id == subject.id)
        query = query.where(Article.id.in_(tagged))
    if subject.kind == ABOUT:
        link = article_organisation.c
        about = select(link.article_id).where(link.organisation_id == subject.id)
        query = query.where(Article.id.in_(about))
    return query


def stories(
    subject: StoryFilter, mark: str | None, *, actor: Actor | None, now: datetime
) -> PageOfRows:
    """Return a page of the news that somebody may read, the newest first."""
    rows = readable_articles(subject, actor=actor, now=now).with_only_columns(*IN_LISTS)
    return page(rows, NEWEST, mark)


def newest_stories(
    subject: StoryFilter, most: int, *, actor: Actor | None, now: datetime
) -> Sequence[ResultRow]:
    """Return the newest of what somebody may read."""
    rows = readable_articles(subject, actor=actor, now=now).with_only_columns(*IN_LISTS)
    newest = rows.order_by(Article.published_at.desc(), Article.id.desc()).limit(most)
    return db.session.execute(newest).all()


def stories_of_feed(
    subject: StoryFilter, *, actor: Actor | None, now: datetime
) -> Sequence[ResultRow]:
    """Return the stories of a feed, with their full text."""
    rows = readable_articles(subject, actor=actor, now=now).with_only_columns(*IN_STORIES)
    newest = rows.order_by(Article.published_at.desc(), Article.id.desc()).limit(IN_FEED)
    return db.session.execute(newest).all()


def story(slug: str, *, actor: Actor | None) -> ResultRow | Teaser | MovedStory:
    """Return a story by its address, to others than its readers its teaser, or where it went.

    Raises Missing for one that is not out.
    """
    now = request_time()
    rows = (
        readable_articles(StoryFilter(), actor=actor, now=now)
        .where(Article.slug == slug)
        .outerjoin(StoredFile, StoredFile.id == ArticleRevision.picture_id)
        .with_only_columns(*IN_STORIES, StoredFile.width, StoredFile.height)
    )
    if (row := db.session.execute(rows).first()) is not None:
        return row
    out = select(*IN_TEASERS).select_from(Article).join(ArticleRevision, IS_LIVE)
    out = out.where(Article.slug == slug, Article.is_out(now=now))
    if (teaser := db.session.execute(out).first()) is not None:
        return Teaser(*teaser)
    former = select(Article.slug).join(ArticleSlug, ArticleSlug.article_id == Article.id)
    moved = former.where(ArticleSlug.slug == slug, Article.is_out(now=now))
    return MovedStory(require_found(db.session.scalar(moved)))


def tags_of(*ids: UUID) -> Mapping[UUID, Sequence[Row[UUID, str, str, str]]]:
    """Return the tags of some articles, by article."""
    rows = (
        select(article_tag.c.article_id, Tag.key, Tag.label_en, Tag.label_nb)
        .join(Tag, Tag.id == article_tag.c.tag_id)
        .where(article_tag.c.article_id.in_(ids))
        .order_by(Tag.key)
    )
    by_article: dict[UUID, list[Row[UUID, str, str, str]]] = {id: [] for id in ids}
    for row in db.session.execute(rows):
        by_article[row.article_id].append(row)
    return by_article


def related_members(id: UUID, *, now: datetime) -> Sequence[Organisation]:
    """Return the members that a story is about and that have a public page."""
    link = article_organisation.c
    about = select(link.organisation_id).where(link.article_id == id)
    # Sorted in Python: with ORDER BY, SQLite scans the whole directory in index order.
    at = moments(now=now)
    is_public = shown_to_all(at.today, at.grace_since)
    query = select(Organisation).where(Organisation.id.in_(about), *is_public)
    members = db.session.scalars(query.limit(25)).all()
    return sorted(members, key=lambda member: (member.name_key, member.slug))


def tag(key: str, *, actor: Actor | None) -> StoryFilter:
    """Find a tag, also by what it was called before. Raises Missing otherwise."""
    row = db.session.scalar(select(Tag).where(Tag.key == key))
    if row is None:
        former = select(Tag).join(FormerTag, FormerTag.tag_id == Tag.id)
        row = require_found(db.session.scalar(former.where(FormerTag.key == key)))
    labels = {"label_en": row.label_en, "label_nb": row.label_nb}
    return StoryFilter(kind=TAGGED, id=row.id, key=row.key, **labels)


def member(slug: str, *, actor: Actor | None) -> StoryFilter:
    """Find a member that has a public page, also by one that was merged into it. Raises Missing."""
    at = moments(now=request_time())
    is_public = shown_to_all(at.today, at.grace_since)
    surviving_id = func.coalesce(Organisation.merged_into_id, Organisation.id)
    meant = select(surviving_id).where(Organisation.slug == slug).correlate(None).scalar_subquery()
    query = select(Organisation).where(Organisation.id == meant, *is_public)
    member = require_found(db.session.scalar(query))
    name = member.display_name
    return StoryFilter(kind=ABOUT, id=member.id, key=member.slug, label_en=name, label_nb=name)


def addresses(*, now: datetime) -> Sequence[str]:
    """Return the addresses of the stories that everybody may read, for the sitemap."""
    query = (
        select(Article.slug)
        .where(Article.is_out(now=now), Article.audience == Audience.PUBLIC)
        .order_by(Article.published_at.desc(), Article.id.desc())
        .limit(20_000)
    )
    return db.session.scalars(query).all()


def last_change(*, now: datetime) -> datetime | None:
    """Return when anything last changed in the news that everybody reads.

    Also by what is gone: a story that was archived, or that only members may read since.
    """
    public = Article.is_out(now=now) & (Article.audience == Audience.PUBLIC)
    published = select(func.max(Article.published_at)).where(public)
    changes = (
        db.session.scalar(select(func.max(Article.changed_at))),
        db.session.scalar(published),
    )
    return max((moment for moment in changes if moment), default=None)


def may_see_picture(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor sees the picture that a version brought.

    Readers see it where it is shown, editors always, and people what their own organisation
    proposed as long as the editors have not taken it up.
    """
    query = select(ArticleRevision).where(ArticleRevision.id == id)
    version = db.session.scalar(query.options(joinedload(ArticleRevision.article)))
    if version is None or version.picture_id is None:
        return False
    if actor and policy.editor(actor):
        return True
    showing = readable_articles(StoryFilter(), actor=actor, now=request_time()).with_only_columns(
        Article.id
    )
    showing = showing.where(ArticleRevision.picture_id == version.picture_id)
    if db.session.scalar(showing.limit(1)) is not None:
        return True
    article = version.article
    ours = bool(actor and actor.belongs_to(article.proposed_for_id))
    return ours and article.state in rules.UNANSWERED
