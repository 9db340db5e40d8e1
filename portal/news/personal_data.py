"""What this room keeps about people."""

from sqlalchemy import ColumnElement, bindparam, case, or_

from portal.core import clock
from portal.core.wording import N_
from portal.models import Article, ArticleRevision, NewsFeed
from portal.news import rules
from portal.platform.organisations import still_belongs
from portal.platform.personal_data import (
    DataCategory,
    DataSubject,
    Erasure,
    by_person,
    mentioned_in,
    register,
)

PUBLISHED = N_(
    "What was published, and who wrote it, is part of the public record of the cluster"
    " (personopplysningsloven § 3, freedom of expression)."
)
#: Who has left a company does not follow what they proposed for it. The slug tells its last title.
STILL_THEIRS = Article.proposed_for_id.is_(None) | still_belongs(
    Article.author_id, Article.proposed_for_id
)
#: The moment at which a copy is read, not that at which this module was.
NOW = bindparam(None, callable_=lambda: clock.now(), type_=Article.published_at.type)
#: The slug follows the title that editors give a proposal, and that is theirs until it is out.
SLUG_IS_KNOWN = or_(
    Article.proposed_for_id.is_(None),
    Article.state.in_(rules.UNANSWERED),
    Article.published_at <= NOW,
)


def is_unread() -> ColumnElement[bool]:
    """Return what is true of an article that is not out: one that is scheduled, too."""
    return or_(Article.published_at.is_(None), Article.published_at > clock.now())


def is_named_unread(whose: DataSubject) -> ColumnElement[bool]:
    """Return the condition for their bylines that are not out; a proposal bears its company's."""
    wrote_it = (Article.author_id == whose.id) & Article.proposed_for_id.is_(None)
    return is_unread() & (wrote_it | mentioned_in(Article.byline)(whose))


CATEGORIES = (
    DataCategory(
        key="articles",
        label=N_("News that they wrote or proposed"),
        model=Article,
        keys=(Article.author_id,),
        belongs_to=by_person(Article.author_id),
        exported=(
            case((STILL_THEIRS & SLUG_IS_KNOWN, Article.slug)).label("slug"),
            case((STILL_THEIRS, Article.state)).label("state"), Article.byline,
            case((STILL_THEIRS, Article.published_at)).label("published_at"), Article.created_at,
            case((STILL_THEIRS, Article.answer)).label("answer"),
        ),
        on_erasure=Erasure.KEPT,
        reason=PUBLISHED,
    ),
    DataCategory(
        key="unpublished_bylines",
        label=N_("Their name over news that was never published"),
        model=Article,
        belongs_to=is_named_unread,
        on_erasure=Erasure.NAMELESS,
        reason=N_("Nobody ever read it. The name goes, the text is the organisation’s."),
        cleared={"byline": ""},
    ),
    DataCategory(
        key="article_versions",
        label=N_("Versions of news that they wrote"),
        model=ArticleRevision,
        keys=(ArticleRevision.by_id,),
        belongs_to=by_person(ArticleRevision.by_id),
        exported=(
            ArticleRevision.title, ArticleRevision.standfirst, ArticleRevision.body,
            ArticleRevision.at,
        ),
        on_erasure=Erasure.KEPT,
        reason=PUBLISHED,
    ),
    DataCategory(
        key="news_feed",
        label=N_("Their private news feed"),
        model=NewsFeed,
        keys=(NewsFeed.person_id,),
        belongs_to=by_person(NewsFeed.person_id),
        exported=(NewsFeed.created_at, NewsFeed.renewed_at),
        on_erasure=Erasure.DELETED,
        reason=N_("It ends with the account."),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
