"""The secret address of somebody's own calendar."""

from datetime import datetime

from portal.core.errors import NotAllowed
from portal.events.audit_actions import FeedAction
from portal.events.queries import calendars as queries
from portal.extensions import db
from portal.models import Actor, CalendarFeed
from portal.platform import audit, tokens


def make_feed(*, actor: Actor, now: datetime) -> str:
    """Create a person's calendar feed, which revokes any earlier one.

    Returns its secret, of which only the hash is kept.
    """
    if not actor.verified:
        raise NotAllowed
    token = tokens.new_secret()
    feed = queries.find_feed(actor=actor)
    if feed is None:
        feed = CalendarFeed(person_id=actor.id)
        db.session.add(feed)
    feed.token_hash, feed.made_at = tokens.digest(token), now
    audit.record(FeedAction.MADE, feed, actor=actor, now=now)
    return token


def end_feed(feed: CalendarFeed, *, actor: Actor, now: datetime) -> None:
    """Revoke a person's calendar feed."""
    audit.record(FeedAction.ENDED, feed, actor=actor, now=now)
    db.session.delete(feed)
