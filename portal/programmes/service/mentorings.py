"""Which mentor follows which company: agreed by staff, within the hours that the mentor has."""

from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Mentor, Mentoring, Participation
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.versions import require_version
from portal.programmes import policy
from portal.programmes.audit_actions import MentorAction
from portal.programmes.mails import mentors as letters
from portal.programmes.queries import mentorings as queries, mentors as mentor_queries
from portal.programmes.queries.cohorts import company_to_notify
from portal.programmes.queries.mentor_people import people_of_mentoring
from portal.programmes.queries.mentorings import minutes_spent
from portal.programmes.rules import mentors as rules
from portal.programmes.service import mentor_sessions
from portal.programmes.service.locks import require_in_cohort
from portal.programmes.service.permissions import require_permission

NOT_FOR_THEM = Sentence(
    N_("This person cannot mentor the company: they belong to it, have a conflict of interest,"
       " or mentor it already.")
)  # fmt: skip
ONE_HOUR_FREE = N_(
    "%(mentor)s has one hour free until %(day)s. Agree on that, or tick that you have talked"
    " about more."
)
TOO_MUCH = N_(
    "%(mentor)s has %(hours)s hours free until %(day)s. Agree on fewer, or tick that you have"
    " talked about more."
)
AT_MOST = N_(
    "With the time that %(mentor)s has until %(day)s, it can be at most %(hours)s in all. For more,"
    " tick that you have talked about it."
)
OVER = Sentence(N_("This has ended already."))


@dataclass(frozen=True, kw_only=True)
class MentoringTerms:
    """What a mentor and a company are to reach, in how many hours.

    `beyond` says that staff talked with the mentor about more hours than are free.
    """

    goal: str
    hours: int
    beyond: bool = False


def begin_mentoring(
    participation: Participation,
    mentor_id: UUID,
    terms: MentoringTerms,
    *,
    actor: Actor,
    now: datetime,
) -> Mentoring:
    """Give a company its mentor, and tell both."""
    require_permission(policy.guides_company(actor, participation))
    require_in_cohort(participation)
    mentor = lock_mentor(mentor_id, participation, now=now)
    require_free_hours(mentor, terms, first=today(now=now), last=participation.cohort.ends_on)
    mentoring = Mentoring(
        participation=participation, mentor=mentor, goal=terms.goal, hours=terms.hours,
        began_on=today(now=now), created_at=now,
    )  # fmt: skip
    db.session.add(mentoring)
    audit_mentoring(MentorAction.AGREED, mentoring, actor=actor, now=now)
    mail.queue(*letters.introduction(mentoring, people_of_mentoring(mentoring, now=now)))
    notify_of_absence(mentoring, now=now)
    return mentoring


def notify_of_absence(mentoring: Mentoring, *, now: datetime) -> None:
    """Tell a company of an absence that its mentor entered before it had them."""
    until = mentoring.mentor.away_until
    if until and until >= today(now=now):
        people = company_to_notify(mentoring.participation, now=now)
        mail.queue(*letters.absence_notice(mentoring, people))


def lock_mentor(id: UUID, participation: Participation, *, now: datetime) -> Mentor:
    """Lock and return an eligible mentor, so that free hours are checked one at a time."""
    mentor = db.session.get(Mentor, id)
    if mentor is not None:
        lock(mentor)
    if mentor not in mentor_queries.mentors_for(participation, now=now):
        raise Mistake("mentor_id", NOT_FOR_THEM)
    return require_found(mentor)


def require_free_hours(mentor: Mentor, terms: MentoringTerms, *, first: date, last: date) -> None:
    """Refuse more hours than a mentor has until a day, unless staff said that this is meant."""
    agreed = mentor_queries.commitments(mentor)[mentor.id]
    fit = rules.free_hours(mentor, agreed, first=first, last=last)
    if terms.hours > fit and not terms.beyond:
        values = {"mentor": mentor.person.name, "hours": fit, "day": last}
        raise Mistake("hours", Sentence(ONE_HOUR_FREE if fit == 1 else TOO_MUCH, values))


def require_room_for_more(mentoring: Mentoring, terms: MentoringTerms, *, now: datetime) -> None:
    """Refuse more hours in all than were held and are free from today, unless that is meant."""
    mentor, last = mentoring.mentor, mentoring.participation.cohort.ends_on
    others = mentor_queries.commitments(mentor, but=mentoring)[mentor.id]
    spent = minutes_spent([mentoring])[mentoring.id]
    held = (spent.used + spent.unconfirmed) // 60
    most = held + rules.free_hours(mentor, others, first=today(now=now), last=last)
    if terms.hours > most and not terms.beyond:
        values = {"mentor": mentor.person.name, "hours": max(most, mentoring.hours), "day": last}
        raise Mistake("hours", Sentence(AT_MOST, values))


def why_not_editable(mentoring: Mentoring) -> Sentence | None:
    """Say that goal and hours stay as they are, once a mentoring has ended."""
    return OVER if mentoring.ended_on else None


def change_mentoring(
    mentoring: Mentoring, terms: MentoringTerms, *, version: int, actor: Actor, now: datetime
) -> None:
    """Change what is to be reached, or in how many hours."""
    require_permission(policy.runs_mentoring(actor, mentoring))
    lock(mentoring.mentor)
    lock(mentoring)
    if reason := why_not_editable(mentoring):
        raise Refused(reason)
    require_version(mentoring, version, theirs={"goal": mentoring.goal, "hours": mentoring.hours})
    if terms.hours > mentoring.hours:
        require_room_for_more(mentoring, terms, now=now)
        mentoring.raised_on = today(now=now)
    mentoring.goal, mentoring.hours = terms.goal, terms.hours
    audit_mentoring(MentorAction.CHANGED, mentoring, actor=actor, now=now)


def end_mentoring(mentoring: Mentoring, *, actor: Actor, now: datetime) -> None:
    """End a mentoring, cancel its booked sessions, and notify both sides."""
    lock(mentoring.mentor)
    lock(mentoring)
    if mentoring.ended_on is not None:
        raise Refused(OVER)
    mentoring.ended_on = today(now=now)
    cancelled = mentor_sessions.cancel_together(mentoring, actor=actor, now=now)
    audit_mentoring(MentorAction.FINISHED, mentoring, actor=actor, now=now)
    both = people_of_mentoring(mentoring, now=now)
    others = queries.open_mentorings(Mentoring.participation_id == mentoring.participation_id)
    mail.queue(
        *letters.end_notice(mentoring, both, cancelled=cancelled > 0, has_another=bool(others))
    )


def resume_mentoring(mentoring: Mentoring, *, actor: Actor, now: datetime) -> None:
    """Let a mentor follow a company again that is back in its cohort. Times are booked anew."""
    if mentoring.mentor in mentor_queries.mentors_for(mentoring.participation, now=now):
        mentoring.ended_on = None
        audit_mentoring(MentorAction.RESUMED, mentoring, actor=actor, now=now)
        mail.queue(*letters.resumption_notice(mentoring, people_of_mentoring(mentoring, now=now)))
        notify_of_absence(mentoring, now=now)


def end_all_of_mentor(mentor: Mentor, *, actor: Actor, now: datetime) -> None:
    """Let a mentor follow no company any more."""
    for mentoring in queries.open_mentorings(Mentoring.mentor_id == mentor.id):
        end_mentoring(mentoring, actor=actor, now=now)


def end_all_of_company(participation: Participation, *, actor: Actor, now: datetime) -> None:
    """Let no mentor follow or meet a company any more, whose part in the cohort is over."""
    theirs = queries.open_mentorings(Mentoring.participation_id == participation.id)
    for mentoring in sorted(theirs, key=lambda each: each.mentor_id):  # the order of locks
        end_mentoring(mentoring, actor=actor, now=now)
    mentor_sessions.cancel_all_of_company(participation, actor=actor, now=now)


def audit_mentoring(
    action: MentorAction, mentoring: Mentoring, *, actor: Actor, now: datetime
) -> None:
    """Audit an action on a mentoring, also in the company's timeline."""
    company_id = mentoring.participation.organisation_id
    about = AuditContext(organisation_id=company_id).naming(mentoring.mentor.person)
    audit.record(action, mentoring, actor=actor, now=now, about=about)
