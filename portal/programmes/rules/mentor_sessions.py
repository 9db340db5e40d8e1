"""Rules for mentor sessions: office hours, overlaps and outcomes."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from portal.core.wording import N_, Sentence
from portal.models import Mentor, MentorSession, SessionState, SessionWord

#: So many office hours are opened at once, and so far ahead.
MOST_AT_ONCE = 200
AHEAD = timedelta(days=366)
WEEK = timedelta(days=7)
#: After this, staff do without the answer of one side or both: they may be gone.
TIME_TO_ANSWER = timedelta(days=60)

NO_MENTOR = Sentence(N_("This person is no mentor any more. Invite them again first."))
BEGUN = Sentence(N_("This session has already started. Say how it went instead."))
NOT_YET = Sentence(N_("Say what became of it once it has begun."))
BOTH_CONFIRMED = Sentence(N_("Both sides have confirmed this already."))
SETTLED = Sentence(
    N_("The programme team has said what counts already. Write to them if it is wrong.")
)
STAYS = Sentence(
    N_("This session cannot be taken back: it was booked in advance, the company has answered, or"
       " it led to milestones.")
)  # fmt: skip
NOT_BOTH = Sentence(N_("Both sides must first say whether this session took place."))


@dataclass(frozen=True, kw_only=True)
class OfficeHours:
    """Times one after the other on a day, and on the same day of each week until a last one."""

    day: date
    first: time
    last: time
    minutes: int
    until: date | None = None

    @property
    def number(self) -> int:
        """How many times that are."""
        length = datetime.combine(self.day, self.last) - datetime.combine(self.day, self.first)
        weeks = (max(self.until or self.day, self.day) - self.day) // WEEK + 1
        return max(length // timedelta(minutes=self.minutes), 0) * weeks

    def starts(self, zone: str) -> Sequence[datetime]:
        """Return when each of them begins, by the clock of a zone, also across summer time."""
        start_times, day, length = [], self.day, timedelta(minutes=self.minutes)
        while day <= max(self.until or self.day, self.day):
            begins, ends = (
                datetime.combine(day, clock, ZoneInfo(zone)).astimezone(UTC)
                for clock in (self.first, self.last)
            )
            while begins + length <= ends:
                start_times.append(begins)
                begins += length
            day += WEEK
        return start_times


def overlaps(starts_at: datetime, minutes: int, *, taken: Iterable[MentorSession]) -> bool:
    """Tell whether a time overlaps one of the sessions. One may begin when another ends."""
    ends_at = starts_at + timedelta(minutes=minutes)
    return any(each.starts_at < ends_at and starts_at < each.ends_at for each in taken)


def no_mentor(mentor: Mentor) -> Sentence | None:
    """Say that somebody is no mentor any more, if so."""
    return NO_MENTOR if mentor.ended_on else None


def already_begun(session: MentorSession, *, now: datetime) -> Sentence | None:
    """Say that a time has begun, if it has, unless it was written down only afterwards."""
    return BEGUN if session.created_at < session.starts_at <= now else None


def relied_on(session: MentorSession, *, now: datetime) -> Sentence | None:
    """Say that a reported time stays, unless the mentor alone wrote it down afterwards."""
    is_relied_on = session.company_said or session.planned_at or already_begun(session, now=now)
    return STAYS if is_relied_on or is_confirmed(session) else None


def not_reported(session: MentorSession, *, now: datetime) -> Sentence | None:
    """Say why nothing can be said of a time now: it has not begun, or its outcome stands."""
    if session.starts_at > now:
        return NOT_YET
    if not is_confirmed(session):
        return None
    return SETTLED if session.reason else BOTH_CONFIRMED


def not_reported_by_both(session: MentorSession, *, now: datetime) -> Sentence | None:
    """Refuse to say what counts of a session while a side has not reported, and has time to."""
    said = (session.mentor_said, session.company_said)
    if session.state is SessionState.BOOKED:
        # Staff may write a time down afterwards, and must not count it before anybody could answer.
        is_late = max(session.starts_at, session.created_at) + TIME_TO_ANSWER <= now
    else:
        has_outcome = any(said) or is_confirmed(session)
        is_late = has_outcome and session.starts_at + TIME_TO_ANSWER <= now
    return None if all(said) or is_late else NOT_BOTH


def effective_outcome(
    session: MentorSession, outcome: SessionWord, *, by_mentor: bool
) -> SessionWord:
    """Return the outcome that counts: the other side's if it confirmed one, else this one."""
    theirs = session.company_said if by_mentor else session.mentor_said
    confirmed = session.company_confirmed_at if by_mentor else session.mentor_confirmed_at
    return theirs if theirs and confirmed else outcome


def is_confirmed(session: MentorSession) -> bool:
    """Tell whether both sides have confirmed the outcome of a session."""
    return None not in {session.mentor_confirmed_at, session.company_confirmed_at}


def can_be_planned(session: MentorSession) -> bool:
    """Tell whether what was agreed can still become milestones: the company is in its cohort."""
    place = session.participation
    return session.planned_at is None and place is not None and place.is_present


#: What people and Word put before a point. “-10 %”, “17. May” and “1. kvartal” begin with none.
MARKS = re.compile(
    r"\A(?:[\s•*·▪◦\uf0b7]|[-–](?![0-9])|[0-9]{1,2}\)|(?:[0-9]{1,2}\.|[a-z][.)]?)\t)+"
)


def agreed_points(text: str) -> Sequence[str]:
    """Return what was agreed, a line each, without the marks that people put before a point."""
    lines = (MARKS.sub("", line).strip() for line in text.splitlines())
    return [line for line in lines if line]
