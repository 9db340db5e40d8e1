"""Aid: what organisations were given of public money, and how much more they may get.

It lies below the rooms: programmes, events and services grant through it.
"""

from flask import Flask

from portal.aid import jobs, panels
from portal.aid.audit_actions import AidAction
from portal.aid.views import bp
from portal.platform import audit

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Register the pages, panels and audit actions of aid."""
    audit.register_actions(AidAction)
    panels.init_app()
    app.register_blueprint(bp)
