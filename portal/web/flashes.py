"""Messages after a deed that depend on whether its letter had a reader."""

from collections.abc import Sequence
from uuid import UUID

from flask import flash
from flask_babel import gettext as _

from portal.models import Person
from portal.platform.organisations import people_who_bind
from portal.web.access import request_time


def flash_written_to(organisation_id: UUID, text: str) -> None:
    """Say that an organisation is told, or that nobody there gets such letters."""
    flash_read_by(people_who_bind(organisation_id, now=request_time()), text)


def flash_read_by(readers: Sequence[Person | str], text: str) -> None:
    """Say that a company is told, if its letter has any readers: people, or addresses."""
    if readers:
        flash(text, "good")
    else:
        flash(_("Saved. The company has no representative here, so tell it yourself."), "warning")
