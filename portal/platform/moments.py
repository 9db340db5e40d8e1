"""The present moment and day, which decide what is out and who is a member."""

from datetime import datetime

from portal.models.news.articles import Moments
from portal.platform import cluster


def moments(*, now: datetime) -> Moments:
    """Return what decides at a moment: `Article.visible_to` goes by it, and membership."""
    day, grace_since = cluster.counting_days(now=now)
    return Moments(now=now, today=day, grace_since=grace_since)
