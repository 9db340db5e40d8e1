"""Which mentor fits a company, and how much of a mentor's time is free."""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from fractions import Fraction
from typing import NamedTuple
from uuid import UUID

from portal.models import Mentor, Service

#: So many mentors are proposed for a company.
PROPOSED = 3
DAYS_OF_A_MONTH = 30


def months_between(first: date, last: date) -> int:
    """Return how many months there are from one day to another, at least one."""
    return max(1, ((last - first).days + DAYS_OF_A_MONTH // 2) // DAYS_OF_A_MONTH)


def monthly_hours(hours: int, *, first: date, last: date) -> Fraction:
    """Return how many hours a month it takes to spend some until a day."""
    return Fraction(hours, months_between(first, last))


def hours_that_fit(free: Fraction, *, first: date, last: date) -> int:
    """Return how many hours fit until a day into what is free each month."""
    return max(0, int(free * months_between(first, last)))


class Commitment(NamedTuple):
    """The hours a month that a mentor has agreed on with a company, and until when."""

    monthly: Fraction
    last: date
    organisation_id: UUID


def share_of_days(first: date, last: date, *, between: tuple[date, date]) -> Fraction:
    """Return what share of the days from one to another lies between two others, all included."""
    last = max(first, last)
    both = (min(last, between[1]) - max(first, between[0])).days + 1
    return Fraction(max(0, both), (last - first).days + 1)


def free_hours(mentor: Mentor, agreed: Iterable[Commitment], *, first: date, last: date) -> int:
    """Return the hours that a mentor has left for some days, less those away or agreed on."""
    monthly = Fraction(mentor.hours_a_month)
    if mentor.away_from and mentor.away_until:
        monthly *= 1 - share_of_days(first, last, between=(mentor.away_from, mentor.away_until))
    for each in agreed:
        monthly -= each.monthly * share_of_days(first, last, between=(first, each.last))
    return hours_that_fit(monthly, first=first, last=last)


@dataclass(frozen=True, kw_only=True)
class Candidate:
    """A mentor for a company: what the two share, and how many hours fit until the end."""

    mentor: Mentor
    trades: Sequence[UUID]
    skills: Sequence[Service]
    hours: int


def candidate(
    mentor: Mentor, trades: Collection[UUID], sought: Collection[Service], *, hours: int
) -> Candidate:
    """Look at a mentor for a company of some trades that looks for some services."""
    return Candidate(
        mentor=mentor,
        trades=[tag.id for tag in mentor.trades if tag.id in trades],
        skills=[each.skill for each in mentor.skills if each.skill in sought],
        hours=hours,
    )


def propose_mentors(candidates: Iterable[Candidate]) -> Sequence[Candidate]:
    """Return who fits best: what a company looks for counts twice as much as a shared trade.

    Of two who fit alike, the one with more time comes first. Who has no time is not proposed.
    """
    free = [each for each in candidates if each.hours > 0]
    free.sort(key=lambda each: (-2 * len(each.skills) - len(each.trades), -each.hours))
    return free[:PROPOSED]
