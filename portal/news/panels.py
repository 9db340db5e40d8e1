"""What the news room shows on pages of others: desk, home, a member's page, sitemap, menu."""

from collections.abc import Iterable, Iterator
from datetime import datetime
from uuid import UUID

from flask import url_for
from sqlalchemy import Row

from portal.core.hooks import hook_into
from portal.core.wording import N_, Sentence
from portal.models import Actor, ArticleRevision, ArticleState, Organisation
from portal.news import policy
from portal.news.queries import articles, stories
from portal.news.queries.stories import ABOUT, StoryFilter
from portal.web import files, navigation, panels
from portal.web.navigation import Item
from portal.web.panels import AdminEntry, DeskItem, Panel

ENTRY = AdminEntry(
    label=N_("News"),
    about=N_("Articles, their review and schedule, and what members propose."),
    endpoint="news.manage",
    rank=3,
    may=policy.editor,
)


def init_app() -> None:
    """Put the news where others show it."""
    navigation.add(Item(key="news", label=N_("News"), endpoint="news.index", rank=40))
    files.OWNERS[ArticleRevision.__tablename__] = may_see_picture
    hook_into(panels.DESK, task_lines)
    hook_into(panels.HOME, on_home)
    hook_into(panels.ORGANISATION, of_organisation)
    hook_into(panels.SITEMAP, in_sitemap)
    hook_into(panels.ADMINISTRATION, ENTRY)


def may_see_picture(id: UUID, *, actor: Actor | None) -> bool:
    """Tell whether a visitor sees the picture that a version of an article brought."""
    return stories.may_see_picture(id, actor=actor)


def task_lines(*, actor: Actor, now: datetime) -> Iterator[DeskItem]:
    """Say what waits for an editor, or for an editor's answer: at most one statement."""
    if policy.editor(actor):
        for row in articles.waiting_for_editors():
            yield draft_line(row) if row.state is ArticleState.DRAFT else review_line(row)
    elif policy.proposes_news(actor) and not actor.is_staff_of_any:
        yield from (awaited_line(row) for row in articles.unanswered_proposals(actor=actor))


def review_line(row: Row[UUID, ArticleState, datetime, str, str | None]) -> DeskItem:
    """Point an editor to a proposal, or to an article in review."""
    proposed = row.state is ArticleState.PROPOSED
    values = {"title": row.title, "organisation": row.organisation or ""}
    why = N_("%(organisation)s proposes it. Take it up, or say why not.")
    return DeskItem(
        title=Sentence(N_("Review “%(title)s”"), values),
        why=Sentence(why if proposed else N_("It is ready to be read and published."), values),
        endpoint="news.article",
        values={"id": row.id},
        since=row.edited_at,
    )


def draft_line(row: Row[UUID, ArticleState, datetime, str, str | None]) -> DeskItem:
    """Point an editor to a draft that somebody waits for."""
    values = {"title": row.title, "organisation": row.organisation or ""}
    proposed = N_("%(organisation)s proposed it, and waits for it to be published.")
    sent_back = N_("It was sent back for changes. See its history.")
    return DeskItem(
        title=Sentence(N_("Finish “%(title)s”"), values),
        why=Sentence(proposed if row.organisation else sent_back, values),
        endpoint="news.article",
        values={"id": row.id},
        since=row.edited_at,
    )


def awaited_line(row: Row[UUID, datetime, str]) -> DeskItem:
    """Tell a proposer that the editors have not answered yet."""
    return DeskItem(
        title=Sentence(N_("Your news: “%(title)s”"), {"title": row.title}),
        why=Sentence(N_("The editors have it and write to you.")),
        endpoint="news.proposal",
        values={"id": row.id},
        since=row.edited_at,
        waits=False,
    )


def on_home(*, now: datetime) -> Panel | None:
    """Show the newest news on the public home."""
    rows = stories.newest_stories(StoryFilter(), stories.ON_HOME, actor=None, now=now)
    return Panel(template="news/panels/on_home.html", rank=15, context={"stories": rows})


def of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Show the newest news about a member on its page."""
    about = StoryFilter(kind=ABOUT, id=organisation.id)
    rows = stories.newest_stories(about, stories.OF_ORGANISATION, actor=actor, now=now)
    if not rows:
        return None
    context = {"stories": rows, "slug": organisation.slug}
    return Panel(template="news/panels/of_organisation.html", rank=30, context=context)


def in_sitemap(*, now: datetime) -> Iterable[str]:
    """Name the news that everybody may read."""
    home = url_for("news.index")
    yield home
    for slug in stories.addresses(now=now):
        yield f"{home}/{slug}"  # url_for is too slow for so many
