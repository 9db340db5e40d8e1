"""Who is a mentor: staff invite people, who say yes and what they can help with."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import (
    PORTAL,
    Actor,
    Mentor,
    Mentoring,
    MentorSkill,
    Person,
    Service,
    Tag,
)
from portal.platform import audit, invitees, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.double_submits import is_repeat
from portal.platform.invitees import InvitedPerson, find_or_make
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version
from portal.programmes import policy
from portal.programmes.audit_actions import MentorAction
from portal.programmes.mails import mentors as letters
from portal.programmes.queries import mentors as queries
from portal.programmes.queries.cohorts import company_to_notify
from portal.programmes.queries.mentorings import open_mentorings
from portal.programmes.service import mentor_sessions, mentorings
from portal.programmes.service.applications import CONFIRM_FIRST
from portal.programmes.service.mentor_sessions import require_present
from portal.programmes.service.permissions import require_permission

INVITATION_OVER = Sentence(
    N_("This invitation is over. If you would like to be a mentor, ask us for a new one.")
)
ALREADY = Sentence(N_("This person is a mentor already."))
PAST = Sentence(N_("That day is past. Choose a later one."))


@dataclass(frozen=True, kw_only=True)
class MentorProfile:
    """What a mentor knows and can help with, and how many hours they give a month."""

    hours_a_month: int
    about: str = ""
    trades: Sequence[UUID] = ()
    skills: Sequence[Service] = ()


@dataclass(frozen=True, kw_only=True)
class Absence:
    """From which day to which a mentor is away, and why: companies who had booked read it."""

    first: date | None
    last: date | None
    reason: str = ""


def invite_mentor(
    invited: InvitedPerson, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Mentor:
    """Ask somebody to be a mentor, by mail; who has not answered is asked again, once a key."""
    require_permission(policy.runs_programmes(actor))
    person = find_or_make(invited, now=now)
    mentor = queries.mentor_of_person(person)
    if mentor is None:
        mentor = Mentor(person=person, hours_a_month=0, created_at=now)
        db.session.add(mentor)
    elif mentor.ended_on is None and mentor.accepted_at is not None:
        raise Mistake("email", ALREADY)
    if is_repeat(key, person.id, now=now):
        return mentor
    mentor.ended_on = mentor.accepted_at = None
    db.session.flush()
    mail.queue(letters.invitation(mentor, invitation_link(mentor, now=now)))
    audit_mentor(MentorAction.INVITED, mentor, actor=actor, now=now)
    return mentor


def invitation_link(mentor: Mentor, *, now: datetime) -> str:
    """Return the link to the invitation; a newcomer chooses a password first."""
    return invitees.link_for(mentor.person, f"/mentors/{mentor.id}/accept", now=now)


def why_not_invited(mentor: Mentor) -> Sentence | None:
    """Say that the invitation to be a mentor is over, or cannot be answered yet, if so."""
    if mentor.ended_on:
        return INVITATION_OVER
    # Anybody can open an account with the address that staff asked.
    return None if mentor.person.verified_at else CONFIRM_FIRST


def accept_invitation(
    mentor: Mentor, profile: MentorProfile, *, actor: Actor, now: datetime
) -> None:
    """Accept the invitation to be a mentor, and store the profile."""
    require_permission(policy.is_mentor(actor, mentor))
    lock(mentor)
    if reason := why_not_invited(mentor):
        raise Refused(reason)
    store_profile(mentor, profile)
    mentor.accepted_at = mentor.accepted_at or now
    audit_mentor(MentorAction.ACCEPTED, mentor, actor=actor, now=now)


def decline_invitation(mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """Say no to an invitation."""
    require_permission(policy.is_mentor(actor, mentor))
    if not actor.verified:
        raise Refused(CONFIRM_FIRST)
    lock(mentor)
    if mentor.accepted_at is not None:
        raise Refused(ALREADY)
    mentor.ended_on = mentor.ended_on or today(now=now)
    audit_mentor(MentorAction.DECLINED, mentor, actor=actor, now=now)


def edit_profile(
    mentor: Mentor, profile: MentorProfile, *, version: int | None, actor: Actor, now: datetime
) -> None:
    """Change what a mentor offers."""
    require_permission(policy.manages_hours(actor, mentor))
    require_present(mentor)
    require_version(mentor, version, theirs=profile_values(mentor))
    store_profile(mentor, profile)
    bump_version(mentor)
    audit_mentor(MentorAction.EDITED, mentor, actor=actor, now=now)


def profile_values(mentor: Mentor) -> dict[str, object]:
    """Return what a mentor offers, by the names of the form's fields."""
    return {
        "hours_a_month": mentor.hours_a_month or None,
        "presentation": mentor.about,
        "skills": [row.skill for row in mentor.skills],
        "trades": [tag.id for tag in mentor.trades],
    }


def store_profile(mentor: Mentor, profile: MentorProfile) -> None:
    """Store a mentor's profile; unchanged skills keep their rows."""
    mentor.hours_a_month, mentor.about = profile.hours_a_month, profile.about
    tags = select(Tag).where(Tag.id.in_(profile.trades))
    mentor.trades = list(db.session.scalars(tags))
    unchanged = [row for row in mentor.skills if row.skill in profile.skills]
    new = set(profile.skills) - {row.skill for row in unchanged}
    mentor.skills = [*unchanged, *(MentorSkill(skill=skill) for skill in sorted(new))]


def go_away(
    mentor: Mentor, absence: Absence, *, version: int | None = None, actor: Actor, now: datetime
) -> bool:
    """Say when a mentor is away: nobody books them then, and their companies are told.

    Without days the mentor is back. Hours are opened anew. Returns whether the days changed.
    """
    require_permission(policy.manages_hours(actor, mentor))
    require_present(mentor)
    if absence.last and absence.last < today(now=now):
        raise Mistake("away_until", PAST)
    if (mentor.away_from, mentor.away_until) == (absence.first, absence.last):  # sent twice
        return False
    if version is not None:
        theirs = {"away_from": mentor.away_from, "away_until": mentor.away_until}
        require_version(mentor, version, theirs=theirs)
    was_over = mentor.away_until is None or mentor.away_until < today(now=now)
    agreed = mentor_sessions.booked_while_away(mentor, now=now)  # the mentor chose those days
    mentor.away_from, mentor.away_until = absence.first, absence.last
    audit_mentor(MentorAction.AWAY, mentor, actor=actor, now=now)
    if absence.first:
        mentor_sessions.close_hours_while_away(
            mentor, but=agreed, reason=absence.reason, actor=actor, now=now
        )
    elif was_over:
        return True
    write = letters.absence_notice if absence.first else letters.return_notice
    for mentoring in open_mentorings(Mentoring.mentor_id == mentor.id):
        people = company_to_notify(mentoring.participation, now=now)
        mail.queue(*write(mentoring, people))
    return True


def end_mentor_role(mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """End a mentor's role, cancel booked sessions, and notify the companies."""
    require_permission(policy.runs_mentor(actor, mentor))
    stop_mentor_work(mentor, actor=actor, now=now)


def end_with_account(person: Person, *, now: datetime) -> None:
    """End the mentor role of a person whose account is closed."""
    mentor = queries.mentor_of_person(person)
    if mentor is not None and mentor.ended_on is None:
        stop_mentor_work(mentor, actor=PORTAL, now=now)


def stop_mentor_work(mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """End all that a mentor does, and tell their companies."""
    require_present(mentor)
    mentor.ended_on = today(now=now)
    mentorings.end_all_of_mentor(mentor, actor=actor, now=now)
    mentor_sessions.close_hours(mentor, actor=actor, now=now)
    audit_mentor(MentorAction.ENDED, mentor, actor=actor, now=now)


def audit_mentor(action: MentorAction, mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """Record an internal audit event about a mentor."""
    audit.record(action, mentor, actor=actor, now=now, about=AuditContext(internal=True))
