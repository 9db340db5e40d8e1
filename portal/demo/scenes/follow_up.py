"""The follow-up of cohorts: sessions, talks, milestone templates and start requirements."""

from datetime import datetime, timedelta

from sqlalchemy import select
from uuid_utils.compat import uuid7

from portal.demo.content import Entry, read
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.members.organisations.service import contact_notes
from portal.members.organisations.service.contact_notes import TalkWords
from portal.models import CohortSession, ContactKind, Participation, StartRule
from portal.programmes.service import cohort_sessions, milestone_templates, start_requirements
from portal.programmes.service.cohort_sessions import SessionWords
from portal.programmes.service.milestone_templates import TemplateWords
from portal.programmes.service.start_requirements import RequirementWords

#: When the programme wrote its lists: after its companies had begun.
LISTED = "-120 10:00"


def schedule(demo: Demo) -> None:
    """Add sessions and who came, talks that staff noted, and the lists of the programme."""
    script, at = read("follow_up"), demo.calendar.at
    cohort = script["cohort"]
    for session in script["session"]:
        session_cohort = session.get("cohort", cohort)
        demo.add(at(session["planned"]), plan_session, session_cohort, session)
        demo.add(
            at(session["starts"]) + timedelta(hours=3), save_attendance, session_cohort, session
        )
    for talk in script["talk"]:
        demo.add(at(talk["held"]), note_talk, talk)
    for organisation, day in script["visits"]["days"].items():
        visit = {"organisation": organisation, "kind": "visit", "text": script["visits"]["text"]}
        demo.add(demo.calendar.morning(day), note_talk, visit)
    demo.add(at(LISTED), write_lists, cohort, script)


def plan_session(demo: Demo, cohort: str, script: Entry, *, now: datetime) -> None:
    """Plan a session of the cohort."""
    words = SessionWords(
        title=script["title"],
        starts_at=demo.calendar.at(script["starts"]),
        minutes=script["minutes"],
        place=script["place"],
        text=script.get("text", ""),
    )
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    cohort_sessions.plan_session(demo.cohorts[cohort], words, key=uuid7(), actor=actor, now=now)


def save_attendance(demo: Demo, cohort: str, script: Entry, *, now: datetime) -> None:
    """Save attendance: every company but those listed as absent."""
    cohort_id = demo.cohorts[cohort].id
    session = one(CohortSession, cohort_id=cohort_id, title=script["title"])
    absent = {demo.organisations[name].id for name in script.get("absent", ())}
    places = db.session.scalars(select(Participation).filter_by(cohort_id=cohort_id))
    present_ids = {place.id for place in places if place.organisation_id not in absent}
    cohort_sessions.save_attendance(
        session, present_ids, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def note_talk(demo: Demo, script: Entry, *, now: datetime) -> None:
    """Note a talk with a company."""
    words = TalkWords(
        kind=ContactKind.of(script["kind"]),
        held_on=now.date(),
        text=script["text"],
        talked_with=script.get("with", ""),
    )
    organisation = demo.organisations[script["organisation"]]
    actor = demo.actor(PROGRAMME_LEAD, now=now)
    contact_notes.note_talk(organisation, words, key=uuid7(), actor=actor, now=now)


def write_lists(demo: Demo, cohort: str, script: Entry, *, now: datetime) -> None:
    """Write the programme's milestone templates and start requirements."""
    programme, actor = demo.cohorts[cohort].programme, demo.actor(PROGRAMME_LEAD, now=now)
    for entry in script["milestone"]:
        milestone_templates.add_template(
            programme, TemplateWords(**entry), key=uuid7(), actor=actor, now=now
        )
    for entry in script["owed"]:
        words = RequirementWords(**entry | {"rule": StartRule.of(entry["rule"])})
        start_requirements.add_requirement(programme, words, key=uuid7(), actor=actor, now=now)
