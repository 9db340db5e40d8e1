"""Feeds: what is public for everybody, and with a secret what its owner may read."""

from flask import Response, current_app, flash, redirect, request, url_for
from flask.typing import ResponseReturnValue
from flask_babel import gettext as _

from portal.core.errors import Missing
from portal.core.networks import network_of
from portal.models import Actor, NewsFeed
from portal.news import policy
from portal.news.presentation.feeds import TYPES, WRITERS, Feed
from portal.news.presentation.structured_data import absolute_url, feed
from portal.news.queries import feeds, stories
from portal.news.queries.stories import StoryFilter
from portal.news.service import feeds as service
from portal.news.views.blueprint import bp
from portal.news.views.stories import EVERYTHING
from portal.platform import throttle
from portal.web.access import allows, current_actor, request_time, sees, signed_in
from portal.web.forms.form import Form

KINDS = "<any(rss,atom,json):kind>"


def feed_response(content: Feed, kind: str) -> Response:
    """Return a feed as a response."""
    return Response(WRITERS[kind](content), content_type=f"{TYPES[kind]}; charset=utf-8")


def public_response(subject: StoryFilter, home: str, kind: str) -> Response:
    """Answer with a feed that is the same for everybody, in whatever language they read.

    Feed readers ask again by its mark or by its last change.
    """
    url = current_app.config["BASE_URL"] + request.path
    response = feed_response(feed(subject, home, url, actor=None), kind)
    response.headers["Cache-Control"] = "public, no-cache"
    response.last_modified = stories.last_change(now=request_time())
    response.add_etag(weak=True)
    response.make_conditional(request)
    return response


def whole_feed(kind: str, *, actor: Actor | None) -> tuple[StoryFilter, str]:
    """Find what the feed of all news is about."""
    return EVERYTHING, kind


@bp.get(f"/feed.{KINDS}")
@sees(on=whole_feed, public=True)
def news_feed(subject_and_kind: tuple[StoryFilter, str]) -> ResponseReturnValue:
    """Serve the feed of all public news."""
    return public_response(subject_and_kind[0], absolute_url("news.index"), subject_and_kind[1])


def tag_of_feed(key: str, kind: str, *, actor: Actor | None) -> tuple[StoryFilter, str]:
    """Find the tag that a feed is about."""
    return stories.tag(key, actor=actor), kind


def member_of_feed(slug: str, kind: str, *, actor: Actor | None) -> tuple[StoryFilter, str]:
    """Find the member that a feed is about."""
    return stories.member(slug, actor=actor), kind


@bp.get(f"/tags/<key>/feed.{KINDS}")
@sees(on=tag_of_feed, public=True)
def tag_feed(subject_and_kind: tuple[StoryFilter, str]) -> ResponseReturnValue:
    """Serve the feed of the public news with a tag."""
    subject, kind = subject_and_kind
    return public_response(subject, absolute_url("news.tag", key=subject.key), kind)


@bp.get(f"/members/<slug>/feed.{KINDS}")
@sees(on=member_of_feed, public=True)
def member_feed(subject_and_kind: tuple[StoryFilter, str]) -> ResponseReturnValue:
    """Serve the feed of the public news about a member."""
    subject, kind = subject_and_kind
    return public_response(subject, absolute_url("news.member", slug=subject.key), kind)


def feed_of_reader(token: str, kind: str, *, actor: Actor | None) -> tuple[Actor, str]:
    """Find the owner of a feed's token; wrong tokens are rate-limited."""
    try:
        return feeds.reader(token, now=request_time()), kind
    except Missing:
        throttle.hit("60 per 1 hour", "news-feed", network_of(request.remote_addr))
        raise


@bp.get(f"/private/<token>/feed.{KINDS}")
@sees(on=feed_of_reader, public=True)
def private_feed(reader_and_kind: tuple[Actor, str]) -> ResponseReturnValue:
    """Serve the private feed of a token's owner, uncached."""
    reader, kind = reader_and_kind
    url = current_app.config["BASE_URL"] + request.path
    response = feed_response(feed(EVERYTHING, absolute_url("news.index"), url, actor=reader), kind)
    response.headers["Cache-Control"] = "private, no-store"
    response.headers["X-Robots-Tag"] = "noindex"
    response.add_etag(weak=True)
    response.make_conditional(request)
    return response


@bp.route("/mine", methods=["GET", "POST"])
@signed_in(may=policy.manages_feed, form=Form)
def own_feed(form: Form) -> ResponseReturnValue:
    """Show whether somebody has a private feed; give it a new secret, which is shown once."""
    actor, now = current_actor(), request_time()
    places: list[str] = []
    if form.accepted:
        token = service.renew_feed(actor=actor, now=now)
        places = [absolute_url(".private_feed", token=token, kind=kind) for kind in WRITERS]
    current_feed = feeds.own_feed(actor=actor)
    return form.page("news/own_feed.html", current_feed=current_feed, places=places)


def feed_to_end(*, actor: Actor) -> NewsFeed:
    """Find the feed that somebody ends."""
    return feeds.existing_feed(actor=actor)


@bp.post("/mine/end")
@allows(policy.owns_feed, on=feed_to_end)
def end_feed(feed: NewsFeed) -> ResponseReturnValue:
    """Revoke a private feed."""
    service.end_feed(feed, actor=current_actor(), now=request_time())
    flash(_("Your private feed is ended. Its addresses open nothing any more."), "good")
    return redirect(url_for(".own_feed"))
