"""What of the news can be found: what is out, as its readers have it."""

from collections.abc import Iterator, Sequence
from uuid import UUID

from sqlalchemy import Select, select
from sqlalchemy.orm import selectinload

from portal.core.wording import N_
from portal.extensions import db
from portal.models import Actor, Article, ArticleRevision
from portal.platform.auth.who import request_time
from portal.platform.language import LANGUAGES
from portal.platform.moments import moments
from portal.search import Document, Source, register_source
from portal.search.texts import join_texts, plain_text


def init_app() -> None:
    """Register the sources of the search index."""
    register_source(NEWS)


def documents(ids: Sequence[UUID]) -> Iterator[Document]:
    """Make documents of the versions that readers see or will see; drafts have none."""
    rows = (
        select(Article, ArticleRevision)
        .join(ArticleRevision, ArticleRevision.article_id == Article.id)
        .where(Article.id.in_(ids), ArticleRevision.number == Article.live_number)
        .options(selectinload(Article.tags))
    )
    for article, version in db.session.execute(rows):
        others = [each for each in LANGUAGES if each != article.language and article.tags]
        yield Document(
            subject_id=article.id,
            language=article.language,
            title=version.title,
            text=join_texts(
                version.standfirst, plain_text(version.body), tag_labels(article, article.language)
            ),
            address=f"/news/{article.slug}",
            translated={each: tag_labels(article, each) for each in others},
        )


def tag_labels(article: Article, language: str) -> str:
    """Return the tags of an article as its page shows them to a reader of a language."""
    return join_texts(*(getattr(tag, f"label_{language}") for tag in article.tags), between=" · ")


def select_visible(actor: Actor | None) -> Select[Article]:
    """Select the articles that are out and meant for a visitor."""
    now = request_time()
    return Article.visible_to(actor, moments(now=now)).where(Article.is_out(now=now))


NEWS = Source(
    kind="article",
    label=N_("News"),
    rank=20,
    model=Article,
    documents=documents,
    visible=select_visible,
    follows={ArticleRevision: "article_id"},
)
