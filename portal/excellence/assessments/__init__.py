"""Assessments: getting ready for the label, the evidence for the experts, what came of it."""

from flask import Flask

from portal.excellence.assessments import jobs, panels, personal_data
from portal.excellence.assessments.audit_actions import AssessmentAction
from portal.excellence.assessments.views import bp
from portal.platform import audit

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Register what assessments add to the portal."""
    audit.register_actions(AssessmentAction)
    panels.init_app()
    personal_data.init_app()
    app.register_blueprint(bp)
