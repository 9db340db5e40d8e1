"""Which companies of a cohort need somebody, each with its reasons in words."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple
from uuid import UUID

from portal.core.vocabulary import Word
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import CohortState, ParticipationState
from portal.programmes.rules.cohorts import PRESENT

#: A company that was not heard of for so long is silent.
SILENT_AFTER = timedelta(weeks=6)


class Need(Word):
    """Why a company needs somebody. Lists begin with the first of these."""

    CLOSED = "closed", N_("Closed or bankrupt"), "bad"
    MISSED = "missed", N_("A milestone was missed"), "bad"
    UNREAD = "unread", N_("A milestone waits to be read"), "wait"
    OVERDUE = "overdue", N_("A milestone is past its day"), "wait"
    FIGURES = "figures", N_("Figures are owed"), "wait"
    SILENT = "silent", N_("Silent for six weeks"), "bad"
    NOT_BEGUN = "not_begun", N_("Has not begun"), "wait"
    HOURS = "hours", N_("All hours with mentors are used"), "wait"


PRIORITY = list(Need)


class SignOfLife(Word):
    """By what a company was heard of. Signing in is none of these."""

    SESSION = "session", N_("session of the cohort")
    MENTOR = "mentor", N_("hour with a mentor")
    MILESTONE = "milestone", N_("milestone handed in")
    FIGURES = "figures", N_("figures answered")
    TALK = "talk", N_("talk with us")


class MilestoneGroup(NamedTuple):
    """The milestone that is due first among the `number` of a company that have the same need."""

    id: UUID
    title: str
    due_on: date
    number: int


@dataclass(frozen=True, kw_only=True)
class FollowedCompany:
    """A company in its cohort, as far as it decides whether somebody should look after it.

    `last_sign` is by what it was heard of last, and when. `figures_due_on` is the first day by
    which figures are owed; `hours_used` and `hours_agreed` are those with its mentors. `closed_on`
    is since when its figures or the register say that it is closed or bankrupt.
    `cohort_has_newcomers` while any company of its cohort has not begun, on whichever page of the
    list that one stands. `milestones` are grouped by need; those that are due soon have none.
    """

    id: UUID
    organisation_id: UUID
    name: str
    slug: str
    state: ParticipationState
    joined_on: date
    responsible: str = ""
    next_programme: Bilingual | None = None
    cohort_state: CohortState = CohortState.RUNNING
    cohort_starts_on: date
    cohort_has_newcomers: bool = False
    last_sign: tuple[SignOfLife, date] | None = None
    figures_due_on: date | None = None
    closed_on: date | None = None
    hours_used: float = 0
    hours_agreed: int = 0
    milestones: Mapping[Need | None, MilestoneGroup]

    @property
    def is_paused(self) -> bool:
        """Whether nobody expects to hear of the company now."""
        return self.state is ParticipationState.PAUSED

    @property
    def next_milestone(self) -> MilestoneGroup | None:
        """The milestone that is due next, while the company takes part."""
        return self.milestones.get(None) if self.state in PRESENT else None

    @property
    def heard_on(self) -> date:
        """The day of its last sign, or its first day if that is later."""
        last = self.last_sign
        began = max(self.joined_on, self.cohort_starts_on)
        return max(last[1], began) if last else began


@dataclass(frozen=True, kw_only=True)
class Reason:
    """One reason why a company needs somebody, since when, and the milestone it is about."""

    need: Need
    text: Sentence
    since: date
    milestone_id: UUID | None = None


#: The reason in words, for one milestone and for several.
ABOUT_MILESTONES = {
    Need.MISSED: (
        N_("Missed “%(title)s”, which was due on %(due)s."),
        N_("Missed %(number)s milestones, the first due on %(due)s."),
    ),
    Need.UNREAD: (
        N_("Handed in “%(title)s”, which nobody has read."),
        N_("Handed in %(number)s milestones that nobody has read."),
    ),
    Need.OVERDUE: (
        N_("“%(title)s” was due on %(due)s and is not handed in."),
        N_("%(number)s milestones are past their day, the first since %(due)s."),
    ),
}


def reasons(company: FollowedCompany, *, today: date) -> Sequence[Reason]:
    """Return why a company that takes part needs somebody, the most pressing first."""
    if company.state not in PRESENT or company.cohort_state is not CohortState.RUNNING:
        return []
    unsorted = [*milestone_reasons(company), *other_reasons(company, today=today)]
    return sorted(unsorted, key=lambda reason: PRIORITY.index(reason.need))


def milestone_reasons(company: FollowedCompany) -> Iterator[Reason]:
    """Yield what its milestones need: one reason for each state, however many they are."""
    for need, group in company.milestones.items():
        if need is None or (need is Need.OVERDUE and company.is_paused):
            continue
        several = group.number > 1
        values = {"title": group.title, "due": group.due_on, "number": group.number}
        yield Reason(
            need=need,
            text=Sentence(ABOUT_MILESTONES[need][several], values),
            since=group.due_on,
            milestone_id=None if several else group.id,
        )


def other_reasons(company: FollowedCompany, *, today: date) -> Iterator[Reason]:
    """Yield what else needs somebody: its end, figures, silence, a late start, mentor hours."""
    owes_since = None if company.closed_on else company.figures_due_on
    if owes_since and owes_since < today:
        text = Sentence(N_("Owes figures since %(due)s."), {"due": owes_since})
        yield Reason(need=Need.FIGURES, text=text, since=owes_since)
    if company.closed_on:
        text = Sentence(N_("Has closed or is bankrupt. Its part in the cohort can end."))
        yield Reason(need=Need.CLOSED, text=text, since=company.closed_on)
    elif today - company.heard_on >= SILENT_AFTER and not company.is_paused:
        text = Sentence(N_("Nothing heard since %(day)s."), {"day": company.heard_on})
        yield Reason(need=Need.SILENT, text=text, since=company.heard_on)
    began = max(company.joined_on, company.cohort_starts_on)
    if company.state is ParticipationState.ONBOARDING and began < today:
        text = Sentence(N_("Has a place since %(day)s and has not begun."), {"day": began})
        yield Reason(need=Need.NOT_BEGUN, text=text, since=began)
    if company.hours_agreed and company.hours_used >= company.hours_agreed:
        values = {"hours": company.hours_agreed}
        text = Sentence(N_("Has used all %(hours)s hours agreed with its mentors."), values)
        if company.hours_agreed == 1:
            text = Sentence(N_("Has used the one hour agreed with its mentor."))
        yield Reason(need=Need.HOURS, text=text, since=today)
