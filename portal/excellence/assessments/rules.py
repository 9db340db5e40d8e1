"""When evidence is frozen, when a result can be entered, and what points come to."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta
from zoneinfo import ZoneInfo

from portal.core.wording import N_, Sentence
from portal.models import Assessment, AssessmentExpert, AssessmentState, PersonState
from portal.platform import language

#: Evidence is frozen so long before a visit: at the earliest, and better not later.
FREEZE_FROM, FREEZE_BY = timedelta(days=21), timedelta(days=14)
#: A visit is kept from midnight to midnight, which lie on other days once the cluster has another
#: zone. Its days are read at noon.
NOON = timedelta(hours=12)
#: To get ready takes some months, so a renewal is on the desk so long before a certificate ends.
RENEWAL = timedelta(days=270)
#: Where nobody entered until when, a certificate can be renewed for so long after it ended.
RENEWED_AFTER = timedelta(days=365)
#: More experts than these assess nobody.
EXPERTS = 2

NO_VISIT = Sentence(N_("Say first when the experts come."))
VISIT_OVER = Sentence(N_("The visit is over. Say first when the experts come."))
TOO_EARLY = N_(
    "Freeze the evidence on %(day)s or later: the experts should read what is so when they come."
)
LATE = N_(
    "This is late: the evidence was to be frozen by %(day)s, two weeks before the visit. You can"
    " still freeze it. The experts have less time to read it."
)
OVER = Sentence(N_("This assessment is over."))
NEVER_FROZEN = Sentence(
    N_("The evidence was not frozen before the visit, so no result can be entered. Give the visit"
       " days that are not over, and freeze it first.")
)  # fmt: skip
NOT_OVER = Sentence(N_("Enter the result when the visit is over."))
FROZEN = Sentence(N_("The evidence is frozen, so nothing in it can be changed."))
STAYS_FROZEN = Sentence(
    N_("The evidence can be opened again until two weeks before the visit. The experts read it"
       " now.")
)  # fmt: skip

GIVEN_UP = Sentence(N_("This assessment was given up. Begin a new one."))


@dataclass(frozen=True, kw_only=True)
class Tally:
    """How many points there are, of how many, and which official minimums are missed."""

    points: int
    most: int
    pass_percent: int
    missed: Sequence[str] = ()

    @property
    def points_needed(self) -> int:
        """How many points pass."""
        return -(-self.most * self.pass_percent // 100)

    @property
    def passes(self) -> bool:
        """Whether that is enough: who misses an official minimum fails with any points."""
        return self.points >= self.points_needed and not self.missed


def not_freezable(assessment: Assessment, *, now: datetime) -> Sentence | None:
    """Say why the evidence cannot be frozen now."""
    starts, ends = assessment.visit_starts_at, assessment.visit_ends_at
    if starts is None or ends is None:
        return NO_VISIT
    if ends <= now:
        return VISIT_OVER
    first = first_day(starts) - FREEZE_FROM
    return Sentence(TOO_EARLY, {"day": first}) if own_day(now) < first else None


def why_no_result(assessment: Assessment, *, now: datetime) -> Sentence:
    """Say what has to come before a result that cannot be entered yet."""
    if assessment.predates_portal:
        return OVER
    is_over = not_freezable(assessment, now=now) is VISIT_OVER
    return NEVER_FROZEN if is_over and assessment.state is AssessmentState.PREPARING else NOT_OVER


def freezable_before(*, now: datetime) -> datetime:
    """Return before which moment a visit begins whose evidence can be frozen today."""
    return midnight(own_day(now) + FREEZE_FROM + timedelta(days=1)) - NOON


def last_day_to_freeze(visit_starts_at: datetime) -> date:
    """Return the day by which evidence should be frozen. Later it still can be."""
    return first_day(visit_starts_at) - FREEZE_BY


def late_to_freeze(assessment: Assessment, *, now: datetime) -> Sentence | None:
    """Say that the day by which evidence should be frozen is past, if it is."""
    starts = assessment.visit_starts_at
    if starts is None or own_day(now) <= last_day_to_freeze(starts):
        return None
    return Sentence(LATE, {"day": last_day_to_freeze(starts)})


def is_old(assessment: Assessment, *, now: datetime) -> bool:
    """Tell whether a visit was postponed, so that frozen evidence is older then than it may be."""
    frozen, starts = assessment.frozen_at, assessment.visit_starts_at
    if frozen is None or starts is None or starts <= now:
        return False
    is_frozen = assessment.state is AssessmentState.FROZEN
    # Not `first_day`: in another zone both moments have moved, and must be read alike.
    return is_frozen and own_day(frozen) < own_day(starts) - FREEZE_FROM


def not_reopenable(assessment: Assessment, *, now: datetime) -> Sentence | None:
    """Say why evidence that was frozen stays as it is: it could not be frozen anew in time."""
    stays = late_to_freeze(assessment, now=now) and not is_old(assessment, now=now)
    return STAYS_FROZEN if stays else None


def visit_days(assessment: Assessment) -> tuple[date | None, date | None]:
    """Return the first and the last day of a visit, where the cluster is."""
    starts, ends = assessment.visit_starts_at, assessment.visit_ends_at
    if starts is None or ends is None:
        return None, None
    return first_day(starts), own_day(ends - NOON)


def first_day(visit_starts_at: datetime) -> date:
    """Return the day that was entered as the first of a visit."""
    return own_day(visit_starts_at + NOON)


def own_day(moment: datetime) -> date:
    """Return the day on which a moment is, where the cluster is."""
    return language.day_of(moment, language.zone())


def midnight(day: date) -> datetime:
    """Return when a day begins where the cluster is."""
    return datetime.combine(day, time(), ZoneInfo(language.zone())).astimezone(UTC)


def not_over(assessment: Assessment, *, now: datetime) -> Sentence | None:
    """Say why there can be no result yet."""
    is_over = assessment.visit_ends_at is not None and assessment.visit_ends_at <= now
    return None if is_over else NOT_OVER


def abandonment_reason(assessment: Assessment) -> Sentence | None:
    """Say that an assessment was given up, if it was."""
    return GIVEN_UP if assessment.state is AssessmentState.GIVEN_UP else None


def not_under_way(assessment: Assessment) -> Sentence | None:
    """Say that an assessment has its result or was given up, if so."""
    is_under_way = assessment.state in {AssessmentState.PREPARING, AssessmentState.FROZEN}
    return None if is_under_way else OVER


def takes_no_experts(assessment: Assessment, *, now: datetime) -> Sentence | None:
    """Say why no expert can be invited."""
    is_visited = assessment.state_at(now=now) is AssessmentState.VISITED
    return VISIT_OVER if is_visited else not_under_way(assessment)


def not_preparing(assessment: Assessment) -> Sentence | None:
    """Say why the evidence cannot be changed."""
    if assessment.state is AssessmentState.GIVEN_UP:
        return GIVEN_UP
    if assessment.predates_portal:
        return OVER
    return None if assessment.state is AssessmentState.PREPARING else FROZEN


def gets_letters(expert: AssessmentExpert) -> bool:
    """Tell whether an expert is written to: their part goes on, and their account is in use."""
    return expert.ended_at is None and expert.person.state is PersonState.ACTIVE


def gets_answers(expert: AssessmentExpert, *, now: datetime) -> bool:
    """Tell whether an expert is sent an answer: like the evidence, only until the visit ends."""
    return gets_letters(expert) and not_over(expert.assessment, now=now) is not None
