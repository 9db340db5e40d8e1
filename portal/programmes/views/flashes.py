"""The message after a deed that a company is written to about."""

from portal.models import Application, Mentoring
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.mentor_people import people_of_mentoring
from portal.web.access import request_time
from portal.web.flashes import flash_read_by


def flash_applicant_told(application: Application, text: str) -> None:
    """Say that an applicant is told, or that nobody there gets such letters."""
    flash_read_by(applicants_to_notify(application, now=request_time()), text)


def flash_both_told(mentoring: Mentoring, text: str) -> None:
    """Say that a mentor and a company are told, or that nobody at the company gets the letter."""
    both = people_of_mentoring(mentoring, now=request_time())
    flash_read_by([each for each in both if each.id != mentoring.mentor.person_id], text)
