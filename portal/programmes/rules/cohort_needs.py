"""Which companies of a cohort need somebody, each with its reasons in words."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from uuid import UUID

from portal.core.vocabulary import Word
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import CohortState, MilestoneState, ParticipationState
from portal.platform import language
from portal.programmes.rules.cohorts import EDITABLE, PRESENT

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


class Sign(Word):
    """By what a company was heard of. Signing in is none of these."""

    SESSION = "session", N_("session of the cohort")
    MENTOR = "mentor", N_("hour with a mentor")
    MILESTONE = "milestone", N_("milestone handed in")
    FIGURES = "figures", N_("figures answered")
    TALK = "talk", N_("talk with us")


@dataclass(frozen=True, kw_only=True)
class OpenMilestone:
    """A milestone that is not settled, or was missed."""

    id: UUID
    title: str
    state: MilestoneState
    due_on: date


@dataclass(frozen=True, kw_only=True)
class FollowedCompany:
    """A company in its cohort, as far as it decides whether somebody should look after it.

    `signs` are the latest day of each kind. `figures_due_on` is the first day by which figures are
    owed; `hours_used` and `hours_agreed` are those with its mentors. `closed_on` is since when its
    figures or the register say that it is closed or bankrupt. `cohort_has_newcomers` while any
    company of its cohort has not begun, on whichever page of the list that one stands.
    """

    id: UUID
    organisation_id: UUID
    name: str
    slug: str
    state: ParticipationState
    joined_on: date
    responsible: str = ""
    next_programme: Bilingual | None = None
    cohort_id: UUID | None = None
    cohort_name: Bilingual | None = None
    cohort_state: CohortState = CohortState.RUNNING
    cohort_starts_on: date
    cohort_has_newcomers: bool = False
    signs: Sequence[tuple[Sign, date]] = ()
    figures_due_on: date | None = None
    closed_on: date | None = None
    hours_used: float = 0
    hours_agreed: int = 0
    milestones: Sequence[OpenMilestone] = ()

    @property
    def is_paused(self) -> bool:
        """Whether nobody expects to hear of the company now."""
        return self.state is ParticipationState.PAUSED

    @property
    def last_sign(self) -> tuple[Sign, date] | None:
        """By what the company was heard of last, and when."""
        return max(self.signs, key=lambda sign: sign[1], default=None)

    @property
    def heard_on(self) -> date:
        """Since when the company says nothing: who only just began is not silent yet."""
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


#: What is said of one milestone, and of several.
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


def reasons(company: FollowedCompany, *, now: datetime) -> Sequence[Reason]:
    """Return why a company that takes part needs somebody, the most pressing first."""
    if company.state not in PRESENT or company.cohort_state is not CohortState.RUNNING:
        return []
    found = [*milestone_reasons(company, now=now), *other_reasons(company, now=now)]
    order = list(Need)
    return sorted(found, key=lambda reason: order.index(reason.need))


def milestone_reasons(company: FollowedCompany, *, now: datetime) -> Iterator[Reason]:
    """Yield what its milestones need: one reason for each state, however many they are."""
    for need, one_and_many in ABOUT_MILESTONES.items():
        concerned = [each for each in company.milestones if need_of(each, now=now) is need]
        if not concerned or (need is Need.OVERDUE and company.is_paused):
            continue
        first = min(concerned, key=lambda each: each.due_on)
        several = len(concerned) > 1
        values = {"title": first.title, "due": first.due_on, "number": len(concerned)}
        yield Reason(
            need=need,
            text=Sentence(one_and_many[several], values),
            since=first.due_on,
            milestone_id=None if several else first.id,
        )


def need_of(milestone: OpenMilestone, *, now: datetime) -> Need | None:
    """Return what a milestone needs now, if anything."""
    if milestone.state is MilestoneState.MISSED:
        return Need.MISSED
    if milestone.state is MilestoneState.SUBMITTED:
        return Need.UNREAD
    today = language.day_of(now, language.zone())
    past = milestone.state in EDITABLE and milestone.due_on < today
    return Need.OVERDUE if past else None


def other_reasons(company: FollowedCompany, *, now: datetime) -> Iterator[Reason]:
    """Yield what else needs somebody: its end, figures, silence, a late start, mentor hours."""
    today = language.day_of(now, language.zone())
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
        yield Reason(need=Need.HOURS, text=text, since=today)


def coming(company: FollowedCompany, *, now: datetime) -> OpenMilestone | None:
    """Return the milestone that is due next."""
    today = language.day_of(now, language.zone())
    ahead = [each for each in company.milestones if each.state in EDITABLE]
    due = [each for each in ahead if each.due_on >= today]
    return min(due, key=lambda each: each.due_on, default=None)
