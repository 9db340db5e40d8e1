"""Messages after a deed that depend on whether its letter had a reader."""

from uuid import UUID

from flask import flash
from flask_babel import gettext as _

from portal.platform.organisations import people_who_bind
from portal.web.access import request_time


def flash_written_to(organisation_id: UUID, text: str) -> None:
    """Say that an organisation is told, or that nobody there gets such letters."""
    if people_who_bind(organisation_id, now=request_time()):
        flash(text, "good")
    else:
        flash(_("Saved. The company has no representative here, so tell it yourself."), "warning")
