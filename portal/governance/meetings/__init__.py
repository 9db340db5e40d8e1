"""Meetings of bodies: called, prepared, held, minuted, and what they resolved."""

from flask import Flask

from portal.governance.meetings import (
    calendars,
    desk_lines,
    jobs,
    panels,
    personal_data,
    searchable,
    views,
)
from portal.governance.meetings.audit_actions import MeetingAction, ResolutionAction
from portal.platform import audit

__all__ = ["init_app", "jobs", "views"]


def init_app(_app: Flask) -> None:
    """Register what meetings add to the portal."""
    audit.register_actions(MeetingAction)
    audit.register_actions(ResolutionAction)
    calendars.init_app()
    desk_lines.init_app()
    panels.init_app()
    personal_data.init_app()
    searchable.init_app()
