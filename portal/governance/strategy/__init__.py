"""The strategy, and the consultations in which it is made."""

from flask import Flask

from portal.governance.strategy import jobs, panels, personal_data, searchable, views
from portal.governance.strategy.audit_actions import ConsultationAuditAction, StrategyAuditAction
from portal.platform import audit

__all__ = ["init_app", "jobs", "views"]


def init_app(_app: Flask) -> None:
    """Register what the strategy adds to the portal."""
    audit.register_actions(StrategyAuditAction)
    audit.register_actions(ConsultationAuditAction)
    panels.init_app()
    personal_data.init_app()
    searchable.init_app()
