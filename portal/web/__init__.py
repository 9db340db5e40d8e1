"""How the portal behaves over HTTP, whichever room answers."""

from flask import Flask

from portal.web import context, error_pages, files, headers, requestlog
from portal.web.access import require_guards

__all__ = ["init_app", "require_guards"]


def init_app(app: Flask) -> None:
    """Teach the app its manners."""
    requestlog.init_app(app)
    headers.init_app(app)
    error_pages.init_app(app)
    context.init_app(app)
    app.register_blueprint(files.bp)
