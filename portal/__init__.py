"""The cluster portal."""

from flask import Flask
from jinja2 import StrictUndefined

from portal import (
    aid,
    cli,
    events,
    excellence,
    extensions,
    governance,
    initiatives,
    members,
    news,
    programmes,
    search,
    signals,
    site,
    web,
)
from portal.config import ROOT, Settings
from portal.platform import database, file_store, language
from portal.platform.auth import who
from portal.web import proxies, request_limits, requestlog, statics


def create_app(settings: Settings | None = None) -> Flask:
    """Put the portal together: settings, extensions, what every room stands on, the rooms."""
    settings = settings or Settings.from_environment()
    requestlog.set_up(settings.log_level)
    app = Flask("portal", template_folder=str(ROOT / "templates"), static_folder=None)
    app.request_class = request_limits.LimitedRequest
    app.config.from_mapping(configuration(settings))
    app.jinja_options = {
        "undefined": StrictUndefined,
        "trim_blocks": True,
        "lstrip_blocks": True,
        "cache_size": -1,  # every template is compiled once, however many there are
    }
    extensions.db.init_app(app)
    extensions.csrf.init_app(app)
    extensions.migrate.init_app(app, extensions.db, directory=str(ROOT / "migrations"))
    database.init_app(app)
    file_store.init_app(app)
    language.init_app(app, ROOT / "translations")
    who.init_app(app)
    web.init_app(app)
    search.init_app(app)
    aid.init_app(app)
    site.init_app(app)
    members.init_app(app)
    events.init_app(app)
    news.init_app(app)
    programmes.init_app(app)
    governance.init_app(app)
    initiatives.init_app(app)
    excellence.init_app(app)
    signals.init_app()
    cli.init_app(app)
    web.require_guards(app)
    statics.init_app(app)
    proxies.init_app(app, settings.trusted_proxies)
    return app


def configuration(settings: Settings) -> dict[str, object]:
    """Say the settings in Flask's own words."""
    secure = settings.secure_cookies
    return {
        "SETTINGS": settings,
        "SECRET_KEY": settings.secret_key,
        "SQLALCHEMY_DATABASE_URI": settings.database_url,
        "SQLALCHEMY_ENGINE_OPTIONS": database.engine_options(settings.database_url),
        "TESTING": settings.testing,
        "DEVELOPMENT": settings.development,
        "CHEAP_HASHING": settings.cheap_hashing,
        "COUNTS_FORMS": not settings.testing,
        "BASE_URL": settings.base_url,
        "LOCAL": settings.local,
        "ISSUERS": {issuer.key: issuer for issuer in settings.issuers},
        "HSTS_SECONDS": settings.hsts_seconds,
        "MAIL_URL": settings.mail_url,
        "MAIL_FOLDER": str(settings.instance / "mail"),
        "FILES_URL": str(settings.files_folder or settings.files_url),
        "S3_ENDPOINT": settings.s3_endpoint,
        "MAX_CONTENT_LENGTH": 21 * 1024 * 1024,
        "WTF_CSRF_TIME_LIMIT": None,  # the token lives as long as its session
        "SESSION_COOKIE_NAME": "__Host-portal" if secure else "portal",
        "SESSION_COOKIE_SECURE": secure,
        "SESSION_COOKIE_HTTPONLY": True,
        "SESSION_COOKIE_SAMESITE": "Lax",
        "BABEL_DEFAULT_LOCALE": "en",
    }
