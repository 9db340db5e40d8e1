"""News: articles, what members propose, feeds."""

from flask import Flask

from portal.news import indicators, jobs, panels, personal_data, searchable
from portal.news.audit_actions import NewsAction
from portal.news.views import bp
from portal.platform import audit

__all__ = ["init_app", "jobs"]


def init_app(app: Flask) -> None:
    """Register the pages, panels, jobs and audit actions of the news."""
    audit.register_actions(NewsAction)
    panels.init_app()
    indicators.init_app()
    searchable.init_app()
    personal_data.init_app()
    app.register_blueprint(bp)
