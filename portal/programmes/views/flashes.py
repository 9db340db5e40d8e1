"""Messages after a deed: who is written to about it, and what is left to see to."""

from collections.abc import Sequence

from flask import flash
from flask_babel import gettext as _
from sqlalchemy import ColumnElement

from portal.core.wording import list_names
from portal.models import (
    Application,
    ApplicationDecision,
    CohortSession,
    Mentoring,
    MentorSession,
    Person,
)
from portal.platform.language import translate_sentence
from portal.platform.mail import names_not_reached
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.calls import applicants_without_reader
from portal.programmes.queries.cohort_sessions import companies_without_reader
from portal.programmes.queries.mentor_people import people_of_company, people_of_mentoring
from portal.programmes.queries.support import places_with_ungranted_hours
from portal.web.access import current_actor, request_time
from portal.web.flashes import flash_read_by, warn_of_unreached


def flash_applicant_notified(application: Application, text: str) -> None:
    """Say that an applicant is told, or that nobody there gets such letters."""
    flash_read_by(applicants_to_notify(application, now=request_time()), text)


def flash_both_notified(mentoring: Mentoring, text: str) -> None:
    """Say that a mentor and a company are told, or which of them gets no letter."""
    both = people_of_mentoring(mentoring, now=request_time())
    company = [each for each in both if each.id != mentoring.mentor.person_id]
    flash_sides_notified(mentoring, company, text)


def flash_notified_of_session(session: MentorSession, text: str) -> None:
    """Say that both sides of a session are told, or which of them gets no letter."""
    flash_sides_notified(session, people_of_company(session, now=request_time()), text)


def flash_sides_notified(
    about: Mentoring | MentorSession, company: Sequence[Person], text: str
) -> None:
    """Say that a mentor and a company's people are told. The side that acts knows anyway."""
    actor, mentor, place = current_actor(), about.mentor, about.participation
    is_mentor = mentor.person_id == actor.id
    unreached = [] if is_mentor else names_not_reached([mentor.person.email])
    outcome = _("Saved.") if unreached else text
    if place and actor.belongs_to(place.organisation_id) and not is_mentor:
        flash(outcome, "good")
    else:
        flash_read_by(company, outcome)
    warn_of_unreached(unreached)


def warn_of_unreached_companies(session: CohortSession) -> None:
    """Name the companies of a cohort that get no letter about a session to come."""
    now = request_time()
    if session.starts_at > now:
        warn_of_companies_without_reader(companies_without_reader(session.cohort, now=now))


def warn_of_unreached_applicants(decisions: Sequence[ApplicationDecision]) -> None:
    """Name the applicants that get no letter about a published decision."""
    which = Application.id.in_([each.application_id for each in decisions if each.published_at])
    names = applicants_without_reader(which, actor=current_actor(), now=request_time())
    warn_of_companies_without_reader(names)


def warn_of_companies_without_reader(names: Sequence[str]) -> None:
    """Name the companies that get no letter although the others do."""
    if names:
        listed = translate_sentence(list_names(names))
        flash(_("Nobody can be written to at: %(names)s.", names=listed), "warning")


def warn_of_ungranted_hours(which: ColumnElement[bool]) -> None:
    """Name the companies whose part ends with more hours than their aid covers."""
    if places := places_with_ungranted_hours(which, actor=current_actor()):
        names = list_names([place.organisation.display_name for place in places])
        text = _(
            "More hours with mentors were held than the place brings: %(names)s. To grant them as"
            " aid, open “Hours that the place brings” on the company’s page.",
            names=translate_sentence(names),
        )
        flash(text, "wait")
