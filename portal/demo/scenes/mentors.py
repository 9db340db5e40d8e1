"""Mentors follow companies: asked and matched, hours that were held and missed, hours to come."""

from datetime import datetime, time, timedelta

from sqlalchemy import select

from portal.demo.content import Entry, read
from portal.demo.scenes.cluster import open_account
from portal.demo.scenes.cohorts import participation
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.models import Mentor, Mentoring, MentorSession, Service, SessionSide, SessionState
from portal.platform.invitees import InvitedPerson
from portal.programmes.rules.mentor_sessions import OfficeHours
from portal.programmes.service import mentor_reports, mentor_sessions, mentorings, mentors

#: When a mentor writes down what was said, and when the company confirms it.
WRITTEN, CONFIRMED = timedelta(hours=4), timedelta(hours=27)


def schedule(demo: Demo, *, password_hash: str) -> None:
    """Add the mentors, and what they do with their companies."""
    script, at = read("mentors"), demo.calendar.at
    for entry in script["mentor"]:
        demo.add(at(entry["invited"]), invite_mentor, entry, password_hash)
        demo.add(at(entry["invited"]) + timedelta(hours=5), accept_invitation, entry)
        if entry["open"]:
            demo.add(at(entry["open"][0]), open_hours, entry)
    for pair in script["pair"]:
        demo.add(at(pair["agreed"]), agree_mentoring, pair)
        for session in pair.get("session", ()):
            begins = at(session["at"])
            demo.add(begins - timedelta(days=6), plan_session, pair, session)
            demo.add(begins + WRITTEN, report_session, pair, session)
            demo.add(begins + CONFIRMED, confirm_session, pair, session)
    for booking in script["booking"]:
        demo.add(at(booking["at"]), book_hour, booking)


def invite_mentor(demo: Demo, entry: Entry, password_hash: str, *, now: datetime) -> None:
    """Ask somebody, who may come from outside, to be a mentor."""
    if "email" in entry:
        open_account(demo, entry, password_hash, now=now)
    invitee = InvitedPerson(email=demo.person(entry["name"]).email)
    mentors.invite_mentor(invitee, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)


def mentor_of(demo: Demo, name: str) -> Mentor:
    """Return somebody as a mentor."""
    return one(Mentor, person_id=demo.people[name])


def accept_invitation(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a mentor accept the invitation."""
    profile = mentors.MentorProfile(
        hours_a_month=entry["hours"],
        about=entry["about"],
        trades=[demo.tags[key].id for key in entry["trades"]],
        skills=[Service.of(skill) for skill in entry["skills"]],
    )
    actor = demo.actor(entry["name"], now=now)
    mentors.accept_invitation(mentor_of(demo, entry["name"]), profile, actor=actor, now=now)


def open_hours(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Open some hours in the days to come."""
    _opened_at, first, last = entry["open"]
    day, begins = first.split()
    hours = OfficeHours(
        day=demo.calendar.day(int(day)), first=time.fromisoformat(begins),
        last=time.fromisoformat(last), minutes=60,
    )  # fmt: skip
    actor = demo.actor(entry["name"], now=now)
    mentor, place = mentor_of(demo, entry["name"]), read("mentors")["place"]
    mentor_sessions.open_hours(mentor, hours, place=place, actor=actor, now=now)


def agree_mentoring(demo: Demo, pair: Entry, *, now: datetime) -> None:
    """Give a company its mentor."""
    place = participation(demo, (pair["cohort"], pair["organisation"]))
    terms = mentorings.MentoringTerms(goal=pair["goal"], hours=pair["hours"])
    mentor = mentor_of(demo, pair["mentor"])
    mentorings.begin_mentoring(
        place, mentor.id, terms, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def plan_session(demo: Demo, pair: Entry, session: Entry, *, now: datetime) -> None:
    """Plan a session."""
    place = participation(demo, (pair["cohort"], pair["organisation"]))
    mentoring = one(
        Mentoring, participation_id=place.id, mentor_id=mentor_of(demo, pair["mentor"]).id
    )
    when = mentor_sessions.Appointment(
        starts_at=demo.calendar.at(session["at"]), minutes=session["minutes"],
        place=read("mentors")["place"], topic=session["topic"],
    )  # fmt: skip
    mentor_sessions.plan_session(
        mentoring, when, actor=demo.actor(pair["mentor"], now=now), now=now
    )


def session_at(demo: Demo, pair: Entry, session: Entry) -> MentorSession:
    """Return a session by its start."""
    mentor, begins = mentor_of(demo, pair["mentor"]), demo.calendar.at(session["at"])
    return one(MentorSession, mentor_id=mentor.id, starts_at=begins)


def report_session(demo: Demo, pair: Entry, session: Entry, *, now: datetime) -> None:
    """Let the mentor say how it went."""
    row, actor = session_at(demo, pair, session), demo.actor(pair["mentor"], now=now)
    notes = mentor_reports.SessionNotes(
        notes=session["notes"], agreed=session["agreed_on"], staff_notes=session["staff_notes"]
    )
    mentor_reports.report_session(row, absent_side(session), notes, actor=actor, now=now)


def absent_side(session: Entry) -> SessionSide | None:
    """Return who did not come."""
    return SessionSide.of(session["absent"]) if "absent" in session else None


def confirm_session(demo: Demo, pair: Entry, session: Entry, *, now: datetime) -> None:
    """Let the company confirm a session, unless somebody was absent or a next step was agreed."""
    if absent_side(session) is None and not session["agreed_on"]:
        row, actor = session_at(demo, pair, session), demo.actor(pair["contact"], now=now)
        mentor_reports.report_session(row, None, actor=actor, now=now)


def book_hour(demo: Demo, booking: Entry, *, now: datetime) -> None:
    """Let a company book the next free hour of a mentor."""
    mentor = mentor_of(demo, booking["mentor"])
    free = select(MentorSession).filter_by(mentor_id=mentor.id, state=SessionState.FREE)
    hour = db.session.scalars(free.order_by(MentorSession.starts_at).limit(1)).one()
    place = participation(demo, (booking["cohort"], booking["organisation"]))
    actor = demo.actor(booking["by"], now=now)
    mentor_sessions.book_session(hour, place.id, topic=booking["topic"], actor=actor, now=now)
