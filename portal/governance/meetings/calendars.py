"""Meetings of bodies as entries of a calendar, in the reader's language."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from flask_babel import gettext as _

from portal.core.hooks import hook_into
from portal.governance.meetings.queries.calendars import meetings_in_calendar
from portal.models import BodyMeeting, BodyMeetingState
from portal.platform import calendar
from portal.platform.calendar import CalendarEntry, uid
from portal.platform.language import localized_text


def init_app() -> None:
    """Put meetings into the calendars that people follow."""
    hook_into(calendar.OWN, own_entries)


def own_entries(person_id: UUID, *, base: str, now: datetime) -> Iterable[CalendarEntry]:
    """Return the meetings that somebody is called to."""
    return [meeting_entry(each, base=base) for each in meetings_in_calendar(person_id, now=now)]


def meeting_entry(meeting: BodyMeeting, *, base: str) -> CalendarEntry:
    """Return a meeting as an entry. What its agenda says stays on its page."""
    url = f"{base}/boards/meetings/{meeting.id}"
    title = f"{localized_text(meeting.body, 'name')}: {meeting.title}"
    cancelled = meeting.state is BodyMeetingState.CANCELLED
    if cancelled:  # Outlook shows what is cancelled like everything else
        title = _("Cancelled: %(event)s", event=title)
    return CalendarEntry(
        uid=uid("body-meeting", meeting.id),
        title=str(title),
        starts_at=meeting.starts_at,
        ends_at=meeting.ends_at,
        place=meeting.place or meeting.link,
        text="\n\n".join(part for part in (meeting.link, url) if part),
        url=url,
        sequence=meeting.version,
        changed_at=meeting.changed_at,
        cancelled=cancelled,
    )
