"""On which days companies are asked for their figures."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Protocol

from portal.core.dates import months_after
from portal.core.wording import N_, Sentence
from portal.models import (
    CompanyFate,
    FigureMoment,
    FigureRequest,
    FigureRequestState,
    FigureRhythm,
    PlannedFigure,
)
from portal.programmes.rules.cohorts import MERGED

ANSWERED = Sentence(N_("These figures are in already."))
NOT_NEEDED = Sentence(N_("These figures are not needed any more. You need do nothing."))

QUARTER, YEAR = 3, 12
#: For so many years after its programme a company is asked.
YEARS_AFTERWARDS = 5
#: A request that was not made on its day is still made within so many days.
STILL_ASKED = timedelta(days=60)
ANSWER_WITHIN = timedelta(days=21)
#: How long before its last day a request is reminded of; and after that day, once more.
REMINDED_BEFORE = timedelta(days=7)
#: So long after the last reminder somebody calls, and the registers are asked instead.
SILENT_AFTER = timedelta(days=7)
#: After this a company is not asked any more.
OVER = frozenset({CompanyFate.SOLD, CompanyFate.CLOSED})
FIGURES_ARE_IN = Sentence(N_("These figures are in already."))
NOT_AGREED = Sentence(N_("This applicant does not agree to be asked."))


@dataclass(frozen=True)
class FigureTime:
    """A time at which a company is asked: months since its first day, or since its last.

    `known_on` is when we heard of it, if that was later.
    """

    moment: FigureMoment
    months: int
    as_of: date
    known_on: date | None = None


@dataclass(frozen=True)
class ParticipationPeriod:
    """From when to when a company is in its cohort, as far as is known, and when it was entered."""

    joined_on: date
    left_on: date | None
    starts_on: date
    ends_on: date
    entered_on: date | None = None

    @property
    def first_on(self) -> date:
        """The day on which it begins."""
        return max(self.joined_on, self.starts_on)

    @property
    def last_on(self) -> date:
        """The day on which it left, or will."""
        return self.left_on or self.ends_on


class EarlierRequest(Protocol):
    """What counts of a request that was made before."""

    moment: FigureMoment
    months: int
    as_of: date
    fate: CompanyFate | None


def times_of_stay(stay: ParticipationPeriod) -> Iterator[FigureTime]:
    """Yield when a company in a cohort can be asked: from its first day to five years after."""
    first, last = stay.first_on, stay.last_on
    if last <= first:
        return
    # Entered after its last yearly figures, it has nothing to compare with a start.
    is_followed = (stay.entered_on or first) <= months_after(last, YEAR * YEARS_AFTERWARDS)
    known_on = stay.entered_on if is_followed else None
    yield FigureTime(FigureMoment.START, 0, first, known_on)
    months = QUARTER
    while (day := months_after(first, months)) < last:
        yield FigureTime(FigureMoment.DURING, months, day)
        months += QUARTER
    yield FigureTime(FigureMoment.END, 0, last, known_on)
    yield from times_afterwards(last)


def times_afterwards(last: date) -> Iterator[FigureTime]:
    """Yield the five yearly times after a programme, or after an application was turned down."""
    for year in range(1, YEARS_AFTERWARDS + 1):
        yield FigureTime(FigureMoment.AFTERWARDS, YEAR * year, months_after(last, YEAR * year))


def is_asked_at(planned: PlannedFigure, time: FigureTime) -> bool:
    """Tell whether a programme asks for a figure at a time."""
    if time.moment is FigureMoment.DURING:
        yearly = planned.rhythm is FigureRhythm.YEAR and time.months % YEAR == 0
        return planned.rhythm is FigureRhythm.QUARTER or yearly
    return {
        FigureMoment.START: planned.at_start,
        FigureMoment.END: planned.at_end,
        FigureMoment.AFTERWARDS: planned.afterwards,
    }[time.moment]


def is_same_time(one: date | None, other: date | None) -> bool:
    """Tell whether two days are so near that a company would be asked about both at once."""
    if one is None or other is None:
        return one is other
    return abs(one - other) <= ANSWER_WITHIN


def find_due(
    times: Iterable[FigureTime],
    plan: Sequence[PlannedFigure],
    earlier: Sequence[EarlierRequest],
    *,
    today: date,
) -> FigureTime | None:
    """Return the newest time that has come, unless it or a later one was asked about.

    A start or an end of which we heard only after that time comes first: they are compared.
    """
    if any(each.fate in OVER for each in earlier):
        return None
    past_times = {(each.moment, each.months) for each in earlier}
    last = max((each.as_of for each in earlier), default=date.min)
    due = [
        time
        for time in times
        if last < time.as_of <= today
        and max(time.as_of, time.known_on or time.as_of) > today - STILL_ASKED
        and (time.moment, time.months) not in past_times
        and any(is_asked_at(planned, time) for planned in plan)
    ]
    newest = max(due, key=lambda time: time.as_of, default=None)
    late = (time for time in due if newest and time.known_on and time.known_on >= newest.as_of)
    return next(late, newest)


def is_answered(request: FigureRequest) -> bool:
    """Tell whether nothing is wanted of a company: it answered, or we do without its figures.

    One that could not be reached may still answer.
    """
    waits = request.state in {FigureRequestState.OPEN, FigureRequestState.RETURNED}
    return not waits and request.fate is not CompanyFate.UNREACHABLE


def why_not_asked(request: FigureRequest) -> Sentence | None:
    """Say that a company's figures are in, or not needed, if so."""
    if not is_answered(request):
        return None
    return NOT_NEEDED if request.state is FigureRequestState.WAIVED else ANSWERED


def is_silent(request: FigureRequest, *, today: date) -> bool:
    """Tell whether a company has let its last day and the week after it pass without an answer."""
    waits = request.state in {FigureRequestState.OPEN, FigureRequestState.RETURNED}
    return waits and request.due_on <= today - SILENT_AFTER


def not_reportable(request: FigureRequest, *, now: datetime) -> Sentence | None:
    """Say that figures are in that staff have accepted already, or do without."""
    is_final = request.state in {FigureRequestState.ACCEPTED, FigureRequestState.WAIVED}
    return FIGURES_ARE_IN if is_final and is_answered(request) else None


def nobody_to_ask(request: FigureRequest, *, now: datetime) -> Sentence | None:
    """Say that a company was taken over, or that an applicant does not agree to be asked."""
    if request.organisation.merged_into_id:
        return MERGED
    application = request.application
    return NOT_AGREED if application and application.figures_agreed_at is None else None


def not_to_be_asked(request: FigureRequest, *, now: datetime) -> Sentence | None:
    """Say why a company cannot be asked again: its figures are in, or it did not agree to it."""
    if reason := nobody_to_ask(request, now=now):
        return reason
    accepted = request.state is FigureRequestState.ACCEPTED
    has_figures = accepted and request.fate is not CompanyFate.UNREACHABLE
    return FIGURES_ARE_IN if has_figures and not request.is_entered else None
