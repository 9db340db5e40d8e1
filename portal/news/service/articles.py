"""How an article is written: its text in versions, and the details around it."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import select, update
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    Actor,
    Article,
    ArticleRevision,
    ArticleSlug,
    ArticleState,
    Audience,
    Organisation,
    Tag,
    article_organisation,
)
from portal.news import rules
from portal.news.audit_actions import NewsAction
from portal.news.queries import articles as queries
from portal.platform import audit, files
from portal.platform.audit import AuditContext
from portal.platform.files import Upload
from portal.platform.versions import require_version

#: What owns a picture: the version that brought it.
PICTURES = ArticleRevision.__tablename__
NO_LETTER = Sentence(N_("Write an address with letters or digits."))
RESERVED = Sentence(N_("A page of ours has this address. Choose another."))
TAKEN = Sentence(N_("Another article has or had this address. Choose another."))


@dataclass(frozen=True, kw_only=True)
class Text:
    """What an article says. `picture` replaces the one there is, `unpictured` takes it away."""

    title: str
    standfirst: str = ""
    body: str = ""
    picture: Upload | None = None
    unpictured: bool = False
    alternative: str = ""
    decorative: bool = False
    credit: str = ""


@dataclass(frozen=True, kw_only=True)
class Details:
    """The details of an article. Without a slug it gets one from its title."""

    language: str = "en"
    byline: str = ""
    audience: Audience = Audience.PUBLIC
    tier_id: UUID | None = None
    slug: str = ""
    tags: Sequence[Tag] = ()
    organisations: Sequence[Organisation] = ()
    success: bool = False


def make_article(
    text: Text, details: Details, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Article:
    """Begin an article that only editors see, once for each key."""
    if key and (existing := db.session.get(Article, key)):
        return existing
    article = create_article(text, details, key=key, actor=actor, now=now)
    audit.record(NewsAction.MADE, article, actor=actor, now=now)
    return article


def create_article(
    text: Text,
    details: Details,
    *,
    state: ArticleState = ArticleState.DRAFT,
    proposed_for_id: UUID | None = None,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> Article:
    """Create an article with its first version."""
    article = Article(
        slug=address_for(details.slug or text.title),
        state=state,
        language=details.language,
        byline=details.byline,
        audience=details.audience,
        tier_id=details.tier_id if details.audience is Audience.TIER else None,
        author_id=actor.id,
        proposed_for_id=proposed_for_id,
        number=0,
        edited_at=now,
        tags=[*details.tags],
        organisations=[*details.organisations],
        success=details.success,
    )
    article.id = key or uuid7()
    add_version(article, text, actor=actor, now=now)
    return article


def add_version(article: Article, text: Text, *, actor: Actor, now: datetime) -> ArticleRevision:
    """Add a version to an article; the earlier picture stays unless replaced or removed."""
    id, before = uuid7(), queries.newest_version(article) if article.number else None
    article.number, article.edited_at = article.number + 1, now
    db.session.add(article)
    db.session.flush()
    picture_id = None if text.unpictured or before is None else before.picture_id
    if text.picture:
        picture_id = files.store_upload(
            text.picture, owner_type=PICTURES, owner_id=id, actor=actor
        ).id
    pictured = picture_id is not None
    revision = ArticleRevision(
        id=id,
        article_id=article.id,
        number=article.number,
        title=text.title,
        standfirst=text.standfirst,
        body=text.body,
        picture_id=picture_id,
        alternative=text.alternative if pictured else "",
        decorative=text.decorative and pictured,
        credit=text.credit if pictured else "",
        by_id=actor.id,
        at=now,
    )
    db.session.add(revision)
    db.session.flush()
    return revision


def edit_text(
    article: Article, text: Text, *, version: int | None, actor: Actor, now: datetime
) -> ArticleRevision:
    """Write a new version. Readers of a live article keep the old one until it is published."""
    if reason := rules.why_closed(article):
        raise Refused(reason)
    require_version(article, version, theirs=text_values(queries.newest_version(article)))
    newest = queries.newest_version(article)
    if is_same_text(newest, text):
        return newest
    if address_follows_title(article, newest.title):  # or it would tell the first title
        article.slug = address_for(text.title, own_id=article.id)
    revision = add_version(article, text, actor=actor, now=now)
    about = AuditContext(details={"number": revision.number})
    audit.record(NewsAction.WRITTEN, article, actor=actor, now=now, about=about)
    return revision


def is_same_text(revision: ArticleRevision, text: Text) -> bool:
    """Tell whether a text equals the current version, and so need not be saved."""
    pictured = text.picture is not None or (text.unpictured and revision.picture_id is not None)
    return not pictured and all(
        getattr(text, name) == value for name, value in text_values(revision).items()
    )


def text_values(revision: ArticleRevision) -> dict[str, object]:
    """Return what a version says, by field of the form."""
    names = ("title", "standfirst", "body", "alternative", "decorative", "credit")
    return {name: getattr(revision, name) for name in names}


def edit_details(
    article: Article, details: Details, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change the details of an article; readers of a live one see it at once."""
    if reason := rules.why_closed(article):
        raise Refused(reason)
    require_version(article, version, theirs=detail_values(article))
    was_public = rules.is_public(article, now=now)
    change_address(article, details.slug or article.slug, now=now)
    article.language, article.byline = details.language, details.byline
    article.audience = details.audience
    article.tier_id = details.tier_id if details.audience is Audience.TIER else None
    article.tags, article.organisations = [*details.tags], [*details.organisations]
    article.success = details.success
    article.edited_at = now
    note_change(article, was_public=was_public, now=now)
    audit.record(NewsAction.SETTLED, article, actor=actor, now=now)


def detail_values(article: Article) -> dict[str, object]:
    """Return the details of an article, by form field."""
    return {
        "slug": article.slug,
        "language": article.language,
        "byline": article.byline,
        "audience": article.audience,
        "tier_id": str(article.tier_id or ""),
        "tags": [tag.key for tag in article.tags],
        "members": "\n".join(queries.distinct_names(article.organisations)),
        "success": article.success,
    }


def change_address(article: Article, new_address: str, *, now: datetime) -> None:
    """Give an article another address; one that readers had leads to the new one for good."""
    new = slug(new_address)
    if article.slug in (new, new_address):  # a long one with a number would be cut
        return
    if not new:
        raise Mistake("slug", NO_LETTER)
    if new in rules.RESERVED:
        raise Mistake("slug", RESERVED)
    if new in queries.taken_slugs(new, but=article.id):
        raise Mistake("slug", TAKEN)
    remember_address(article, now=now)
    article.slug = new


def remember_address(article: Article, *, now: datetime) -> None:
    """Let the address that readers had lead to an article for good, also while it is put away."""
    if article.published_at is not None and queries.former_slug(article.slug) is None:
        db.session.add(ArticleSlug(slug=article.slug, article_id=article.id, created_at=now))


def address_follows_title(article: Article, title: str) -> bool:
    """Tell whether an address was made from the title, and no reader can have it yet."""
    if article.published_at or queries.former_slug(article.slug):
        return False
    return article.slug == address_for(title, own_id=article.id)


def address_for(title: str, *, own_id: UUID | None = None) -> str:
    """Return an address that no other article has or had."""
    base_slug = slug(title) or "article"
    return distinct_name(base_slug, rules.RESERVED | queries.taken_slugs(base_slug, but=own_id))


def note_change(article: Article, *, was_public: bool, now: datetime) -> None:
    """Record the time of a change to what the public sees, if there was one."""
    if was_public or rules.is_public(article, now=now):
        article.changed_at = now


def note_merge(organisation_id: UUID, *, now: datetime) -> None:
    """Mark the public stories of who took in an organisation as changed: its feed has grown."""
    survivor = select(Organisation.merged_into_id).where(Organisation.id == organisation_id)
    link = article_organisation.c
    about = select(link.article_id).where(link.organisation_id.in_(survivor))
    public = Article.is_out(now=now), Article.audience == Audience.PUBLIC
    mark_changed = update(Article).where(Article.id.in_(about), *public).values(changed_at=now)
    db.session.execute(mark_changed, execution_options={"synchronize_session": False})
