"""The one blueprint of the room."""

from datetime import date, datetime, timedelta

from flask import Blueprint

from portal.platform.cluster import today

bp = Blueprint("governance", __name__)


@bp.app_template_filter()
def last_day_before(end: datetime) -> date:
    """Return the last day of a seat, which ends at the midnight after it or in the middle of it."""
    return today(now=end - timedelta.resolution)
