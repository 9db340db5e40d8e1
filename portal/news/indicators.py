"""What the label asks about news: that the website is of today, also for those who read English."""

from collections import Counter
from collections.abc import Sequence
from datetime import timedelta

from sqlalchemy import select
from sqlalchemy.orm import selectinload

from portal.core.dates import months_after
from portal.core.wording import N_, Bilingual
from portal.extensions import db
from portal.models import Article, ArticleRevision, Audience, IndicatorUnit, Organisation
from portal.platform.indicators import AsOf, Calculation, ListedRow, Reading, register

MONTHS = 12


def months_with_news(at: AsOf) -> Reading:
    """Count the months of the last twelve in which news came out for everybody.

    The month of today is one of them once it has news: until then it is not over.
    """
    rows = db.session.execute(
        select(Article.published_at, Article.language).where(
            Article.is_out(now=at.now),
            Article.audience == Audience.PUBLIC,
            Article.published_at > at.earlier.now - timedelta(days=32),
        )
    ).all()
    publications = [(at.day(row.published_at).replace(day=1), row.language) for row in rows]
    count, this_month = Counter(month for month, _language in publications), at.today.replace(day=1)
    latest = this_month if count[this_month] else months_after(this_month, -1)
    months = [months_after(latest, -back) for back in range(MONTHS)]
    english = sum(month in months and language == "en" for month, language in publications)
    return Reading(
        value=sum(bool(count[month]) for month in months) * 100,
        numbers={
            "months": sum(bool(count[month]) for month in months),
            "articles": sum(count[month] for month in months),
            "english": english,
        },
        counted=[ListedRow(name=f"{month:%Y-%m}", number=count[month]) for month in months],
        lacks="" if english else N_("Our aim also asks for news in English."),
    )


def success_stories(at: AsOf) -> Reading:
    """Count the stories of two years that tell what a member achieved with our help.

    Those about the same members in two languages are taken for one: the first of each, and so on.
    """
    rows = db.session.execute(
        select(Article, ArticleRevision.title)
        .join(ArticleRevision, ArticleRevision.article_id == Article.id)
        .where(
            ArticleRevision.number == Article.live_number,
            Article.is_out(now=at.now),
            Article.success.is_(True),
            Article.published_at > at.earlier.earlier.now,
        )
        .options(selectinload(Article.organisations).load_only(Organisation.id))
        .order_by(Article.published_at.desc())
    )
    counts: Counter[tuple[object, str]] = Counter()
    stories: dict[tuple[object, int], list[tuple[Article, str]]] = {}
    for article, title in rows:
        about = frozenset(each.id for each in article.organisations) or article.id
        counts[about, article.language] += 1
        stories.setdefault((about, counts[about, article.language]), []).append((article, title))
    return Reading(
        value=len(stories) * 100,
        numbers={"stories": len(stories)},
        counted=[story_row(versions, at) for versions in stories.values()],
    )


def story_row(versions: Sequence[tuple[Article, str]], at: AsOf) -> ListedRow:
    """Return a story by its title in each language, or in the one that it has."""
    titles = {article.language: title for article, title in versions}
    newest, title = versions[0]
    name = Bilingual(titles.get("en", title), titles.get("nb", title))
    return ListedRow(name=name, on=at.day(newest.published_at or at.now))


CALCULATIONS = (
    Calculation(
        key="months_with_news",
        label=N_("Months with news on the website"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("News came out in %(months)s of the last 12 months. Articles: %(articles)s,"
                   " %(english)s of them in English."),
        todo=N_("Publish something every month, also in English."),
        endpoint="news.index",
        work_out=months_with_news,
        numbers=N_("Articles"),
    ),
    Calculation(
        key="success_stories",
        label=N_("Success stories"),
        unit=IndicatorUnit.NUMBER,
        formula=N_("Stories of 24 months that tell what a member achieved with our help:"
                   " %(stories)s."),
        todo=N_("Write about what members achieved, and tick “A success story” in the details of"
                " the article."),
        endpoint="news.index",
        work_out=success_stories,
        details=N_("Published"),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the calculations of these indicators."""
    register(*CALCULATIONS)
