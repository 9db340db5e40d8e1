"""What must be true of benefits, exclusions and renewals, and why if it is not."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, timedelta
from uuid import UUID

from portal.core.wording import N_, Sentence
from portal.models import (
    Exclusion,
    MembershipPeriod,
    RenewalOutcome,
    RenewalRun,
    RenewalVerdict,
    ResultRow,
    TierRequestTakes,
)

NOTHING = Sentence(N_("There is nothing to renew: no member fits, or all are left out."))
NOT_WHILE = Sentence(N_("Some are renewed already. A run that was started is not thrown away."))
SAME_TIER = Sentence(N_("It is this kind of membership already."))
RENEWED = Sentence(N_("The next period is of this kind already: there is nothing to ask for."))
NO_PERIOD = Sentence(N_("No period runs today. Ask for the next one."))

#: A range of days with an optional exclusive end.
Window = tuple[date, date | None]


def period_on(periods: Sequence[MembershipPeriod], day: date) -> MembershipPeriod | None:
    """Return the period that a day belongs to: the latest that had begun, also after its end."""
    begun = [period for period in periods if period.from_on <= day]
    return max(begun, key=lambda period: period.from_on, default=None)


def shown_period(
    periods: Sequence[MembershipPeriod], day: date, *, ends_on: date | None
) -> MembershipPeriod | None:
    """Return the period of a day, or else the first. One after the membership's end never began."""
    before_end = [period for period in periods if ends_on is None or period.from_on < ends_on]
    return period_on(before_end, day) or next(iter(periods), None)


def year_around(periods: Sequence[MembershipPeriod], day: date) -> Window:
    """Return the year of membership that a day belongs to, whose parts count as one.

    It lasts until the next begins, so that what is used while a renewal is due counts in it.
    """
    current = period_on(periods, day)
    first = current.year_from_on if current else day
    later = [period.from_on for period in periods if period.year_from_on > first]
    return first, min(later, default=None)


def calendar_year(day: date) -> Window:
    """Return the calendar year of a day."""
    return date(day.year, 1, 1), date(day.year + 1, 1, 1)


def changes_on(
    periods: Sequence[MembershipPeriod], *, today: date, grace: timedelta = timedelta()
) -> date:
    """Return the first day of the period that comes next, or that a renewal would add.

    In the days of `grace` a renewal follows the last period; after them it begins today.
    """
    later = [period.year_from_on for period in periods if period.year_from_on > today]
    over = max((period.to_on for period in periods), default=today)
    return min(later, default=over if today < over + grace else today)


def next_start(periods: Sequence[MembershipPeriod], today: date) -> date | None:
    """Return the first day of the next period that has not begun."""
    return min((period.from_on for period in periods if period.from_on > today), default=None)


def known_at(periods: Sequence[MembershipPeriod], moment: datetime) -> Sequence[MembershipPeriod]:
    """Return the periods that were there at a moment, with the parts split off them since."""
    years = {period.year_from_on for period in periods if period.created_at <= moment}
    return [period for period in periods if period.year_from_on in years]


def first_day(
    takes: TierRequestTakes,
    periods: Sequence[MembershipPeriod],
    *,
    today: date,
    grace: timedelta = timedelta(),
) -> date:
    """Return the first day of what a member asks for."""
    if takes is TierRequestTakes.AT_ONCE:
        return today
    return changes_on(periods, today=today, grace=grace)


def period_covering(periods: Sequence[MembershipPeriod], day: date) -> MembershipPeriod | None:
    """Return the period that runs on a day."""
    return next((each for each in periods if each.from_on <= day < each.to_on), None)


def cannot_request(
    takes: TierRequestTakes, tier_id: UUID, periods: Sequence[MembershipPeriod], *, today: date
) -> Sentence | None:
    """Say why there is nothing to ask for."""
    first = first_day(takes, periods, today=today)
    return cannot_change(takes, tier_id, period_covering(periods, first))


def cannot_change(
    takes: TierRequestTakes, tier_id: UUID, period: MembershipPeriod | None
) -> Sentence | None:
    """Say why a kind cannot be given, by the period in which it would begin."""
    if takes is TierRequestTakes.AT_ONCE:
        return NO_PERIOD if period is None else SAME_TIER if period.tier_id == tier_id else None
    return RENEWED if period is not None and period.tier_id == tier_id else None


def quantity_left(quantity: int, used: int) -> int:
    """Return how much of a benefit is left; where more was used in another tier, nothing."""
    return max(0, quantity - used)


def renewal_count(tallies: Mapping[str, int]) -> int:
    """Return how many members a run renews."""
    return tallies.get(RenewalVerdict.RENEW.value, 0)


def is_void(line: ResultRow) -> bool:
    """Tell whether nothing is left of the period that a line of a run gave."""
    ends_before = line.ends_on is not None and line.ends_on <= line.from_on
    return line.outcome is RenewalOutcome.RENEWED and (ends_before or not line.has_period)


def change_since_run(line: ResultRow) -> Sentence | None:
    """Say what took away the period that a line of a run gave, or a part of it."""
    if line.outcome is not RenewalOutcome.RENEWED:
        return None
    if not line.has_period:
        return Sentence(N_("The period was taken back."))
    if line.ends_on and line.ends_on < line.to_on:
        last = line.ends_on - timedelta(days=1)
        both = N_("It has another kind of membership in this period. Its last day is %(day)s.")
        if line.has_other_kind and not is_void(line):
            return Sentence(both, {"day": last})
        return Sentence(N_("The last day of membership is %(day)s."), {"day": last})
    if line.has_other_kind:
        return Sentence(N_("It has another kind of membership in this period."))
    return None


def cannot_start(run: RenewalRun, *, now: datetime) -> Sentence | None:
    """Say that starting a run would do nothing."""
    return None if renewal_count(run.tallies) else NOTHING


def cannot_discard(run: RenewalRun, *, now: datetime) -> Sentence | None:
    """Say that a run did something already."""
    return NOT_WHILE if run.tallies.get(RenewalOutcome.RENEWED.value) else None


def needs_another(exclusion: Exclusion, who: object, *, two: bool) -> bool:
    """Tell whether somebody else has to decide an exclusion than who proposed it."""
    return two and exclusion.proposed_by_id == who
