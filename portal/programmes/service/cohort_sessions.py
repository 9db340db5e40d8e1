"""Sessions of a whole cohort: planned, moved and cancelled, and who came."""

from collections.abc import Collection, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import asdict, dataclass
from datetime import datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.models import Actor, Attendance, Cohort, CohortSession, CohortState
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.cluster import today
from portal.platform.locks import lock
from portal.platform.versions import bump_version, require_version
from portal.programmes import policy
from portal.programmes.audit_actions import CohortAction
from portal.programmes.mails import cohort_sessions as letters
from portal.programmes.mails.cohort_sessions import Words
from portal.programmes.queries import cohort_sessions as queries
from portal.programmes.queries.cohort_sessions import ALL
from portal.programmes.queries.cohorts import cohorts_attended, lock_cohort

TOO_EARLY = Sentence(N_("Choose a time that is not past."))
NOT_IN_COHORT = Sentence(N_("The cohort had not begun then. Choose a later time."))
AFTER_END = N_("The last day of the cohort is %(day)s. Choose an earlier time, or move that day.")
COHORT_OVER = Sentence(N_("This cohort is over."))
BEGUN = Sentence(N_("This session has begun. It stays as it was."))
SOMEBODY_CAME = Sentence(
    N_("Somebody said that companies came. If none did, say so under “Say who came” first.")
)
GONE = Sentence(N_("This session is cancelled."))
TO_COME = Sentence(N_("Say who came when the session has begun."))


@dataclass(frozen=True, kw_only=True)
class SessionWords:
    """When and where a cohort meets, and what for."""

    title: str
    starts_at: datetime
    minutes: int
    place: str = ""
    text: str = ""


def plan_session(
    cohort: Cohort, words: SessionWords, *, key: UUID, actor: Actor, now: datetime
) -> CohortSession:
    """Plan a session under a key, and tell every company; sent twice, it is planned once.

    One that the cohort had already is written down, so that staff can say who came.
    """
    if not policy.manages_programme(actor, cohort):
        raise NotAllowed
    lock_cohort(cohort.id)
    same = queries.same_session(cohort, **asdict(words))  # sent again after going back
    if here := db.session.get(CohortSession, key) or same:
        return here
    if reason := why_not_planned(cohort):
        raise Refused(reason)
    if words.starts_at <= now and today(now=words.starts_at) < cohort.starts_on:
        raise Mistake("starts_at", NOT_IN_COHORT)
    require_before_end(cohort, words)
    session = CohortSession(id=key, cohort=cohort, changed_at=now, **asdict(words))
    db.session.add(session)
    audit_session(CohortAction.SESSION_PLANNED, session, actor=actor, now=now)
    if session.starts_at > now:
        notify_companies(session, letters.PLANNED, now=now)
    return session


def require_before_end(cohort: Cohort, words: SessionWords) -> None:
    """Refuse a time after the cohort's last day, such as a mistyped year."""
    if today(now=words.starts_at) > cohort.ends_on:
        raise Mistake("starts_at", Sentence(AFTER_END, {"day": cohort.ends_on}))


def edit_session(
    session: CohortSession,
    words: SessionWords,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change a session to come. Companies hear of it, but not of another text alone."""
    require_coming(session, actor=actor, now=now)
    before = {name: getattr(session, name) for name in asdict(words)}
    require_version(session, version, theirs=before)
    if words.starts_at <= now:
        raise Mistake("starts_at", TOO_EARLY)
    if words.starts_at != session.starts_at:
        require_before_end(session.cohort, words)
    for name, value in asdict(words).items():
        setattr(session, name, value)
    session.changed_at = now
    audit_session(CohortAction.SESSION_CHANGED, session, actor=actor, now=now)
    if asdict(words) | {"text": ""} != before | {"text": ""}:
        notify_companies(session, letters.CHANGED, now=now)


def cancel_session(session: CohortSession, *, actor: Actor, now: datetime) -> None:
    """Cancel a session and tell every company; or say that one did not take place."""
    require_not_cancelled(session, actor=actor)
    if any(each.came for each in queries.attendances(session).values()):
        raise Refused(SOMEBODY_CAME)
    session.cancelled_at = session.changed_at = now
    audit_session(CohortAction.SESSION_CANCELLED, session, actor=actor, now=now)
    if session.starts_at > now:
        notify_companies(session, letters.CANCELLED, now=now)


def bring_back(session: CohortSession, *, actor: Actor, now: datetime) -> None:
    """Let a session take place after all, because its cohort is back; tell every company."""
    session.cancelled_at, session.changed_at = None, now
    audit_session(CohortAction.SESSION_PLANNED, session, actor=actor, now=now)
    notify_companies(session, letters.PLANNED, now=now)


def save_attendance(
    session: CohortSession,
    came: Collection[UUID],
    *,
    version: int | None = None,
    actor: Actor,
    now: datetime,
) -> None:
    """Save which companies attended a session, unless somebody changed it meanwhile."""
    require_not_cancelled(session, actor=actor)
    if session.starts_at > now:
        raise Refused(TO_COME)
    companies = queries.companies_then(session)
    ticked = [id for id, _name, was_there in companies if was_there]
    if version is not None and {*ticked} != {*came}:
        require_version(session, version, theirs={"came": ticked})
    attendances = queries.attendances(session)
    for id, _name, _came in companies:
        if id in attendances:
            attendances[id].came = id in came
        else:
            db.session.add(Attendance(session_id=session.id, participation_id=id, came=id in came))
    session.attendance_at = now
    audit_session(CohortAction.ATTENDANCE_SAVED, session, actor=actor, now=now)


def require_not_cancelled(session: CohortSession, *, actor: Actor) -> None:
    """Lock a session, and refuse when it is cancelled."""
    if not policy.manages_programme(actor, session):
        raise NotAllowed
    lock(session)
    if session.cancelled_at:
        raise Refused(GONE)


def require_coming(session: CohortSession, *, actor: Actor, now: datetime) -> None:
    """Lock a session, and refuse when it is over or cancelled."""
    require_not_cancelled(session, actor=actor)
    if reason := why_not_editable(session, now=now):
        raise Refused(reason)


def why_not_planned(cohort: Cohort) -> Sentence | None:
    """Say that a cohort has no more sessions, if it is over."""
    return COHORT_OVER if cohort.state in {CohortState.COMPLETED, CohortState.CANCELLED} else None


def why_not_editable(session: CohortSession, *, now: datetime) -> Sentence | None:
    """Say that a session stays as it is, if it is cancelled or has begun."""
    if session.cancelled_at:
        return GONE
    return BEGUN if session.starts_at <= now else None


def audit_session(
    action: CohortAction, session: CohortSession, *, actor: Actor, now: datetime
) -> None:
    """Record an action on a session in the cohort's timeline."""
    about = AuditContext(details={"part": session.title})
    audit.record(action, session.cohort, actor=actor, now=now, about=about)


def notify_companies(session: CohortSession, words: Words, *, now: datetime) -> None:
    """Write to the companies of the cohort, to everybody once."""
    mail.queue(*letters.letters(session, queries.readers(session.cohort, now=now), words))


@contextmanager
def calendars_follow(cohort: Cohort, *, now: datetime) -> Iterator[None]:
    """Send the sessions to come to whom the block brings in, and take them from whom it lets go.

    They are locked after the block, so a cohort's places are taken or given back within or before.
    """
    sessions = [s for s in queries.coming_sessions(cohort, now=now, most=ALL) if s.starts_at > now]
    before = queries.readers(cohort, now=now) if sessions else ()
    yield
    after = queries.readers(cohort, now=now) if sessions else ()
    if {*before} == {*after}:
        return
    for session in sessions:
        lock(session)
        bump_version(session)  # a calendar ignores an entry that is no newer than the one it has
    db.session.flush()
    come, go = [p for p in after if p not in before], [p for p in before if p not in after]
    for session in (each for each in sessions if not each.cancelled_at):
        mail.queue(*letters.letters(session, come, letters.PLANNED), *letters.releases(session, go))


@contextmanager
def calendars_follow_roles(organisation_id: UUID, *, now: datetime) -> Iterator[None]:
    """Do as `calendars_follow` in every cohort of a company in which the block changes roles."""
    with ExitStack() as cohorts:
        for cohort in cohorts_attended(organisation_id):
            cohorts.enter_context(calendars_follow(cohort, now=now))
        yield
