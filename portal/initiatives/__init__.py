"""Initiatives of several members, and what members can ask them and the office for."""

from flask import Flask

from portal.core.wording import Bilingual
from portal.initiatives import indicators, jobs, panels, personal_data, searchable
from portal.initiatives.audit_actions import HelpAction, InitiativeAction
from portal.initiatives.views import bp
from portal.models import HelpRequest
from portal.platform import audit

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Register the pages, panels, jobs and audit actions of the room."""
    for actions in (InitiativeAction, HelpAction):
        audit.register_actions(actions)
    audit.name_subjects(HelpRequest, lambda row: Bilingual.of(row.item, "name"))
    panels.init_app()
    searchable.init_app()
    personal_data.init_app()
    indicators.init_app()
    app.register_blueprint(bp)
