"""What the web server and the worker log when they start."""

import logging
from contextlib import suppress

from flask import current_app

from portal.cli import schema
from portal.config import SettingError

log = logging.getLogger("portal.start")


def log_start(process: str) -> None:
    """Name the instance folder, and say so if its database holds no portal."""
    instance = current_app.config["SETTINGS"].instance
    log.info("the %s starts", process, extra={"instance": instance})
    with suppress(SettingError):  # a database that is down is logged by whatever needs it
        if advice := schema.no_portal_advice():
            log.error("the database holds no portal", extra={"advice": advice})
