"""The message after a deed that an applicant is written to about."""

from portal.models import Application
from portal.programmes.queries.applications import applicants_to_notify
from portal.web.access import request_time
from portal.web.flashes import flash_read_by


def flash_applicant_told(application: Application, text: str) -> None:
    """Say that an applicant is told, or that nobody there gets such letters."""
    flash_read_by(applicants_to_notify(application, now=request_time()), text)
