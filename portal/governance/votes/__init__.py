"""Votes of the members: on a resolution, or to elect somebody."""

from flask import Flask

from portal.core.wording import Bilingual
from portal.governance.votes import jobs, panels, personal_data, views
from portal.governance.votes.audit_actions import BallotAction
from portal.governance.votes.presentation import name_candidate, name_option
from portal.models import Ballot
from portal.platform import audit

__all__ = ["init_app", "jobs", "views"]


def init_app(app: Flask) -> None:
    """Register what votes add to the portal."""
    audit.register_actions(BallotAction)
    audit.name_subjects(Ballot, lambda row: Bilingual.of(row, "title"))
    panels.init_app()
    personal_data.init_app()
    app.jinja_env.filters["option"] = name_option
    app.jinja_env.filters["candidate"] = name_candidate
