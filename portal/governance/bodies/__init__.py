"""Bodies: boards, advisory boards, working groups, the members' assembly, and their seats."""

from flask import Flask

from portal.governance.bodies import jobs, panels, personal_data, searchable, views
from portal.governance.bodies.audit_actions import BodyAction
from portal.platform import audit

__all__ = ["init_app", "jobs", "views"]


def init_app(_app: Flask) -> None:
    """Register what bodies add to the portal."""
    audit.register_actions(BodyAction)
    panels.init_app()
    searchable.init_app()
    personal_data.init_app()
