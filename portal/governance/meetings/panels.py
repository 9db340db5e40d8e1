"""What meetings and resolutions show on the page of a body, and who reads their papers."""

from collections.abc import Sequence
from datetime import datetime
from typing import Protocol

from portal.core.hooks import hook_into
from portal.governance.bodies.panels import OF_BODY
from portal.governance.meetings import policy
from portal.governance.meetings.queries import meetings, resolutions, written_procedures
from portal.governance.meetings.rules import has_sent_minutes
from portal.models import Actor, AgendaItem, Body, BodyMeeting, BodyMeetingState, WrittenProcedure
from portal.web import files
from portal.web.panels import Panel, sort_panels


class AboutMeeting(Protocol):
    """A provider of a panel beside a meeting and its minutes."""

    def __call__(self, meeting: BodyMeeting, *, actor: Actor, now: datetime) -> Panel | None:
        """Return its panel for this reader, if it has one."""


OF_MEETING: list[AboutMeeting] = []


def of_meeting(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> Sequence[Panel]:
    """Return the panels that other subjects add to a meeting."""
    return sort_panels(subject(meeting, actor=actor, now=now) for subject in OF_MEETING)


def of_unminuted_meeting(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> Sequence[Panel]:
    """Return those panels until the minutes are sent; then they stand with these."""
    is_over = has_sent_minutes(meeting) or meeting.state is BodyMeetingState.CANCELLED
    return () if is_over else of_meeting(meeting, actor=actor, now=now)


def init_app() -> None:
    """Put meetings and resolutions on the pages of bodies, and let papers be read."""
    hook_into(OF_BODY, of_body)
    files.OWNERS[AgendaItem.__tablename__] = meetings.may_see_papers
    files.OWNERS[WrittenProcedure.__tablename__] = written_procedures.may_see_papers


def of_body(body: Body, *, actor: Actor | None, now: datetime) -> Panel | None:
    """Show what a body resolved last, and to its people when they meet next."""
    reads = actor is not None and policy.reads_meetings(actor, body)
    newest = resolutions.newest_of(body, actor=actor)
    if not reads and not newest:
        return None
    ahead = meetings.next_meeting(body, actor=actor, now=now) if actor and reads else None
    context = {"resolutions": newest, "reads": reads, "ahead": ahead}
    return Panel(template="governance/meetings/of_body.html", rank=10, context=context)
