"""Hours with mentors and sessions of cohorts in calendars, in the reader's language."""

from collections.abc import Iterable
from datetime import datetime
from uuid import UUID

from flask_babel import gettext as _

from portal.core.hooks import hook_into
from portal.models import MentorSession, SessionState
from portal.platform import calendar
from portal.platform.calendar import CalendarEntry, uid
from portal.programmes.mails.cohort_sessions import calendar_entry
from portal.programmes.queries import cohort_sessions as cohort_queries, mentor_sessions as queries


def init_app() -> None:
    """Put hours with mentors, and sessions of cohorts, into the calendars that people follow."""
    hook_into(calendar.OWN, own_entries, entries_of_cohorts)


def own_entries(person_id: UUID, *, base: str, now: datetime) -> Iterable[CalendarEntry]:
    """Return the hours of a mentor, and those that somebody has booked for a company."""
    sessions = queries.sessions_in_calendar(person_id, now=now)
    return [session_entry(session, base=base) for session in sessions]


def entries_of_cohorts(person_id: UUID, *, base: str, now: datetime) -> Iterable[CalendarEntry]:
    """Return when the cohorts meet that somebody runs, or looks after for a company.

    A company that joins later finds what was planned before.
    """
    for session in cohort_queries.sessions_in_calendar(person_id, now=now):
        yield calendar_entry(session)


def session_entry(session: MentorSession, *, base: str) -> CalendarEntry:
    """Return an hour that a company has booked as an entry."""
    participation, url = session.participation, f"{base}/mentors/sessions/{session.id}"
    company = participation.organisation.display_name if participation else ""
    title = _("%(mentor)s and %(company)s", mentor=session.mentor.person.name, company=company)
    cancelled = session.state is SessionState.CANCELLED
    if cancelled:  # Outlook shows what is cancelled like everything else
        title = _("Cancelled: %(event)s", event=title)
    return CalendarEntry(
        uid=uid("mentor-session", session.id),
        title=str(title),
        starts_at=session.starts_at,
        ends_at=session.ends_at,
        place=session.place,
        text="\n\n".join(part for part in (session.topic, url) if part),
        url=url,
        sequence=session.version,
        changed_at=session.changed_at,
        cancelled=cancelled,
    )
