"""What the figures of many companies add up to, and the range that is shown to each of them."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from math import ceil, floor, log10
from statistics import median, quantiles
from typing import NamedTuple

from portal.models import CompanyFate, FigureTotal

#: No range is shown of fewer other companies.
FEWEST = 5


class FigureAnswer(NamedTuple):
    """One figure of one company at one time, in hundredths.

    `year` is that of the day it was asked about, `accounts` that of the annual accounts that a
    register took it from. Of a figure that adds up, `since_start` is the sum of the company's
    answers after its start, up to this one.
    """

    value: int | None
    fate: CompanyFate | None = None
    accounts: str = ""
    since_start: int = 0
    year: int = 0


#: The first answer of a company, and the last that is due.
StartAndNow = tuple[FigureAnswer, FigureAnswer]


@dataclass(frozen=True, kw_only=True)
class FigureChange:
    """A figure from the start to now, over the companies that answered both times.

    `companies` were asked both times. Those that `closed` count as 0; those that were `sold`,
    `unreachable` or `silent` gave no figure now, and are in neither sum; nor are those whose two
    figures are `incomparable`. Of a figure that adds up, `before` is None, and `now` what came
    since the start.
    """

    companies: int = 0
    counted: int = 0
    before: int | None = 0
    now: int = 0
    closed: int = 0
    sold: int = 0
    unreachable: int = 0
    silent: int = 0
    incomparable: int = 0


def value_of(answer: FigureAnswer, total: FigureTotal) -> int | None:
    """Return what counts of an answer: a company that closed has no jobs left, and no turnover.

    One that could not be reached has not answered, whatever registers tell of it.
    """
    if answer.fate is CompanyFate.UNREACHABLE:
        return None
    if answer.fate is CompanyFate.CLOSED and total is FigureTotal.LATEST:
        return 0
    return answer.value


def shows_development(first: FigureAnswer, last: FigureAnswer) -> bool:
    """Tell whether two answers can be compared: annual accounts only with other months.

    A typed turnover is of twelve months, which reach back into the year before.
    """
    if last.fate is CompanyFate.CLOSED or not (first.accounts or last.accounts):
        return True
    if not first.accounts:
        return first.year < int(last.accounts)
    if not last.accounts:
        return int(first.accounts) < last.year - 1
    return first.accounts != last.accounts


def compare_start_and_now(
    companies: Sequence[StartAndNow], total: FigureTotal, *, is_share: bool = False
) -> FigureChange:
    """Compare the first answers of companies with their last. One that closed has no share."""
    adds_up = total is FigureTotal.SUM
    sums, missing, closed, incomparable = [], [], 0, 0
    for first, last in companies:
        before, now = value_of(first, total), value_of(last, total)
        is_closed = last.fate is CompanyFate.CLOSED
        closed += is_closed
        if is_closed and is_share:
            continue
        if adds_up and (now is not None or is_closed):
            sums.append((0, last.since_start))
        elif not adds_up and now is not None and before is not None:
            if shows_development(first, last):
                sums.append((before, now))
            else:
                incomparable += 1
        elif not is_closed:  # which is noted already
            missing.append(last.fate if now is None else None)
    return FigureChange(
        companies=len(companies),
        counted=len(sums),
        before=None if adds_up else sum(before for before, _now in sums),
        now=sum(now for _before, now in sums),
        closed=closed,
        sold=missing.count(CompanyFate.SOLD),
        unreachable=missing.count(CompanyFate.UNREACHABLE),
        silent=sum(fate in {None, CompanyFate.TRADING} for fate in missing),
        incomparable=incomparable,
    )


@dataclass(frozen=True, kw_only=True)
class Totals:
    """A figure of many companies at one time: how many were asked, and what they answered."""

    companies: int
    answered: int
    total: int
    middle: int | None


def add_up(
    answers: Iterable[FigureAnswer], total: FigureTotal, *, is_share: bool = False
) -> Totals:
    """Return the sum and the median of what was answered. A company that closed has no share."""
    every = [
        None if is_share and answer.fate is CompanyFate.CLOSED else value_of(answer, total)
        for answer in answers
    ]
    values = [value for value in every if value is not None]
    return Totals(
        companies=len(every),
        answered=len(values),
        total=sum(values),
        middle=round(median(values)) if values else None,
    )


def find_middle_half(others: Sequence[int]) -> tuple[int, int] | None:
    """Return the interquartile range of other companies' values, given in order of answer.

    Values count in batches of five and the ends are rounded outwards, so that no single company's
    value can be inferred.
    """
    counted = others[: len(others) // FEWEST * FEWEST]
    if not counted:
        return None
    low, _middle, high = quantiles(counted, n=4, method="inclusive")
    return round_outwards(low, up=False), round_outwards(high, up=True)


def round_outwards(value: float, *, up: bool) -> int:
    """Round hundredths to whole units, and large ones to two figures."""
    step = max(100, 10 ** (floor(log10(value)) - 1)) if value else 100
    return (ceil if up else floor)(value / step) * step
