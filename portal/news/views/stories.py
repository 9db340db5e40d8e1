"""Pages for readers: the news, by tag and by member, and a story's own page."""

from flask import redirect, render_template, request, url_for
from flask.typing import ResponseReturnValue

from portal.models import ResultRow
from portal.news import policy
from portal.news.presentation.structured_data import as_schema
from portal.news.queries import stories as queries
from portal.news.queries.stories import ALL, MovedStory, StoryFilter, Teaser
from portal.news.views.blueprint import bp
from portal.web.access import everyone, find_actor_if_known, request_time, sees

EVERYTHING = StoryFilter()


def render_list(subject: StoryFilter, endpoint: str, **place: object) -> ResponseReturnValue:
    """Show a page of stories about something."""
    actor = find_actor_if_known()
    return render_template(
        "news/index.html",
        subject=subject,
        page=queries.stories(subject, request.args.get("mark"), actor=actor, now=request_time()),
        endpoint=endpoint,
        feed="news.news_feed" if subject.kind == ALL else f"{endpoint}_feed",
        place=place,
        may_edit=bool(actor and policy.editor(actor)),
        may_propose=bool(actor and policy.proposes_news(actor)),
    )


@bp.get("")
@everyone
def index() -> ResponseReturnValue:
    """List all news that a visitor may read, the newest first."""
    return render_list(EVERYTHING, "news.index")


@bp.get("/tags/<key>")
@sees(on=queries.tag, public=True)
def tag(subject: StoryFilter) -> ResponseReturnValue:
    """List the news that has a tag; one that became a part of another leads there."""
    if (request.view_args or {})["key"] != subject.key:
        return redirect(url_for(".tag", key=subject.key), code=301)
    return render_list(subject, "news.tag", key=subject.key)


@bp.get("/members/<slug>")
@sees(on=queries.member, public=True)
def member(subject: StoryFilter) -> ResponseReturnValue:
    """List the news that is about a member; one that was merged into another leads there."""
    if (request.view_args or {})["slug"] != subject.key:
        return redirect(url_for(".member", slug=subject.key), code=301)
    return render_list(subject, "news.member", slug=subject.key)


@bp.get("/<slug>")
@sees(on=queries.story, public=True)
def story(story: ResultRow | Teaser | MovedStory) -> ResponseReturnValue:
    """Show a story, or its teaser to others than its audience; redirect from former slugs."""
    if isinstance(story, MovedStory):
        return redirect(url_for(".story", slug=story.slug), code=301)
    if isinstance(story, Teaser):
        return render_template("news/teaser.html", story=story)
    actor, now = find_actor_if_known(), request_time()
    tags = queries.tags_of(story.id)[story.id]
    related = queries.related_members(story.id, now=now)
    return render_template(
        "news/story.html",
        story=story,
        tags=tags,
        related=related,
        schema=as_schema(story, tags, related),
        may_edit=bool(actor and policy.editor(actor)),
    )
