"""What the rules on small aid say: how much room a company has on a day, and from when it fits.

A ceiling holds for a company and all that are controlled together with it, over calendar years. The
first day of the years counts too, which is the careful reading of the regulation.
"""

from calendar import isleap
from collections.abc import Callable, Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from uuid import UUID

from dateutil.easter import easter

#: The key of the legal basis for small aid.
DE_MINIMIS = "de_minimis"
#: Which organisations are controlled together with the one that asks, on a day.
Undertaking = Callable[[date], Collection[UUID]]


@dataclass(frozen=True, kw_only=True)
class AidGrant:
    """Aid that an organisation got on a day, in cents of a euro; taken back, it is below zero."""

    organisation_id: UUID
    granted_on: date
    cents: int


@dataclass(frozen=True, kw_only=True)
class AidRoom:
    """What counts for one organisation under one ceiling.

    `held` are its own open offers; those of others count on days on which they count together.
    `partings` are the days from which one of them does not any more.
    """

    ceiling: int
    years: int
    grants: Collection[AidGrant]
    undertaking: Undertaking
    held: int = 0
    held_by_others: Mapping[UUID, int] = field(default_factory=dict)
    partings: Collection[date] = ()

    def held_on(self, day: date) -> int:
        """Return what open offers hold, of all that count together on a day."""
        together = self.undertaking(day)
        return self.held + sum(
            cents for whose, cents in self.held_by_others.items() if whose in together
        )

    def beside_offers(self, to: Collection[UUID], cents: int) -> "AidRoom":
        """Return the room once so much more is offered to each of some others."""
        more = {whose: self.held_by_others.get(whose, 0) + cents for whose in to}
        return replace(self, held_by_others={**self.held_by_others, **more})

    def used_on(self, day: date) -> int:
        """Return what was granted in the years that end on a day."""
        first = years_before(day, self.years)
        together = self.undertaking(day)
        return sum(
            grant.cents
            for grant in self.grants
            if first <= grant.granted_on <= day and grant.organisation_id in together
        )

    def left_on(self, day: date) -> int:
        """Return how much more can be granted on a day.

        A grant that is entered late counts in the years of every later one, too.
        """
        later = {
            grant.granted_on
            for grant in self.grants
            if day < grant.granted_on and years_before(grant.granted_on, self.years) <= day
        }
        used = max(self.used_on(each) for each in (day, *later))
        return self.ceiling - self.held_on(day) - used

    def first_day(self, cents: int, day: date) -> date | None:
        """Return the first day, from one on, on which so much fits. None: it never does."""
        if cents > self.ceiling - self.held:
            return None
        ends = {day_after_years(grant.granted_on, self.years) for grant in self.grants}
        days = sorted({day, *ends, *self.partings})
        return next((each for each in days if each >= day and self.left_on(each) >= cents), None)


def years_before(day: date, years: int) -> date:
    """Return the same day some years before; for 29 February, 28 February."""
    return in_year(day, day.year - years)


def in_year(day: date, year: int) -> date:
    """Return the same day of another year; for 29 February, 28 February where there is none."""
    if (day.month, day.day) == (2, 29) and not isleap(year):
        return date(year, 2, 28)
    return day.replace(year=year)


def day_after_years(day: date, years: int) -> date:
    """Return the first day on whose years a grant of this day does not count any more."""
    after = in_year(day, day.year + years)
    while years_before(after, years) <= day:
        after += timedelta(days=1)
    return after


def controlled_together(
    organisation_id: UUID, links: Iterable[tuple[UUID, UUID]]
) -> Collection[UUID]:
    """Return an organisation with all that control it or are controlled by it, at any distance."""
    neighbours: dict[UUID, set[UUID]] = {}
    for parent, child in links:
        neighbours.setdefault(parent, set()).add(child)
        neighbours.setdefault(child, set()).add(parent)
    group, waiting = {organisation_id}, [organisation_id]
    while waiting:
        new = neighbours.get(waiting.pop(), set()) - group
        group |= new
        waiting += new
    return group


def working_days_after(day: date, number: int) -> date:
    """Return the last of so many working days after a day, as Norway works."""
    while number:
        day += timedelta(days=1)
        if day.weekday() < 5 and day not in public_holidays(day.year):
            number -= 1
    return day


def public_holidays(year: int) -> Collection[date]:
    """Return the days of a year on which Norway does not work, but for Saturdays and Sundays."""
    fixed = {date(year, month, day) for month, day in ((1, 1), (5, 1), (5, 17), (12, 25), (12, 26))}
    return fixed | {easter(year) + timedelta(days=after) for after in (-3, -2, 1, 39, 50)}
