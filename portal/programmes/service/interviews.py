"""Interview times: offered by staff, booked by applicants."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, InZone, Sentence
from portal.extensions import db
from portal.models import Actor, Application, ApplicationState, CallStage, InterviewTime
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.locks import lock
from portal.programmes import policy
from portal.programmes.audit_actions import ApplicationAction, ProgrammeAction
from portal.programmes.mails import interviews as letters
from portal.programmes.queries import interviews as queries
from portal.programmes.queries.applications import applicants_to_notify
from portal.programmes.queries.programmes import responsible_staff
from portal.programmes.service.applicant_letters import write_to_applicants
from portal.programmes.service.permissions import require_permission

MOST_AT_ONCE = 50
PAST = Sentence(N_("This time has passed. Choose a later one."))
GONE = Sentence(N_("Somebody else has just taken this time. Choose another."))
TAKEN = Sentence(N_("An applicant has taken this time. Agree on another with them first."))
OVERLAPS = N_("These times overlap the talk on %(when)s. Choose another time or place.")
NOT_ASKED = Sentence(N_("There is nothing to choose a time for any more."))


@dataclass(frozen=True, kw_only=True)
class InterviewSeries:
    """A series of consecutive interview times."""

    starts_at: datetime
    minutes: int
    number: int
    place: str = ""


def offer_times(stage: CallStage, series: InterviewSeries, *, actor: Actor, now: datetime) -> int:
    """Offer applicants some times for a talk, and tell those who had none to choose from.

    Returns how many of the times are new.
    """
    if series.starts_at <= now:
        raise Mistake("starts_at", PAST)
    lock(stage)
    waiting = queries.waiting_applications(stage, now=now)
    place = series.place.casefold()
    there = [time for time in queries.times(stage, actor=actor) if time.place.casefold() == place]
    added = 0
    for number in range(min(series.number, MOST_AT_ONCE)):
        starts_at = series.starts_at + timedelta(minutes=number * series.minutes)
        if any(time.starts_at == starts_at and time.minutes == series.minutes for time in there):
            continue  # sent twice
        row = InterviewTime(
            stage_id=stage.id,
            starts_at=starts_at,
            minutes=series.minutes,
            place=series.place,
            created_at=now,
        )
        require_no_overlap(row, there, zone=stage.call.zone)
        db.session.add(row)
        added += 1
    about = AuditContext(internal=True)
    audit.record(ProgrammeAction.TIMES_OFFERED, stage.call, actor=actor, now=now, about=about)
    if waiting and queries.free_times(waiting[0], now=now):
        write_to_applicants(waiting, letters.times_offered, now=now)
    return added


def require_no_overlap(time: InterviewTime, others: Sequence[InterviewTime], *, zone: str) -> None:
    """Refuse a talk during one of the others. One may begin when another ends."""
    for other in others:
        if other.starts_at < time.ends_at and time.starts_at < other.ends_at:
            raise Mistake("starts_at", Sentence(OVERLAPS, {"when": InZone(other.starts_at, zone)}))


def remove_time(time: InterviewTime, *, actor: Actor, now: datetime) -> None:
    """Take back a time that nobody took."""
    lock(time)
    if time.application_id is not None:
        raise Refused(TAKEN)
    about = AuditContext(internal=True)
    audit.record(ProgrammeAction.TIME_REMOVED, time.stage.call, actor=actor, now=now, about=about)
    db.session.delete(time)


def take_time(application: Application, id: UUID, *, actor: Actor, now: datetime) -> None:
    """Take a time for a talk; one that was taken before is free again."""
    require_permission(policy.fills_in_application(actor, application))
    lock(application)
    if application.state is not ApplicationState.IN_REVIEW:
        raise Refused(NOT_ASKED)
    time = queries.lock_time(id, stage_id=application.stage_id)
    if time.application_id == application.id:
        return
    if time.application_id is not None or time.starts_at <= now:
        raise Mistake("time_id", GONE)
    before = queries.taken_time(application)
    if before is not None:
        before.application_id = None
        db.session.flush()
    time.application_id = application.id
    about = AuditContext(organisation_id=application.organisation_id)
    audit.record(ApplicationAction.TIME_TAKEN, application, actor=actor, now=now, about=about)
    people = applicants_to_notify(application, now=now)
    team = responsible_staff(application.call, about=application, now=now)
    mail.queue(*letters.time_taken(application, time, people, team=team))
