"""Search: an index of what rooms declare, in step with them, for those who may see it."""

from flask import Flask

from portal.search import index, jobs, views
from portal.search.sources import OF_NAMES, Document, Source, register_source

__all__ = ["OF_NAMES", "Document", "Source", "init_app", "jobs", "register_source"]


def init_app(app: Flask) -> None:
    """Open the page and watch what changes."""
    app.register_blueprint(views.bp)
    index.init_app()
