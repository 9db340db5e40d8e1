"""What the terms of a cohort say: milestones, and what a company owes before it graduates."""

from datetime import date, datetime, timedelta

from portal.core.wording import N_, Sentence
from portal.models import Cohort, Milestone, MilestoneState, Participation, ParticipationState
from portal.models.programmes.words import LEFT_STATES
from portal.platform import language

#: A milestone that nobody handed in is missed this long after its day.
MISSED_AFTER = timedelta(days=7)
OPEN_MILESTONES = (MilestoneState.PLANNED, MilestoneState.IN_PROGRESS, MilestoneState.SUBMITTED)
#: Milestones whose words and day may still be changed.
EDITABLE = (MilestoneState.PLANNED, MilestoneState.IN_PROGRESS)
#: The moves that settle what was handed in, also once its company has left.
VERDICTS = frozenset({"achieve", "drop"})
#: Companies that are in their cohort now.
PRESENT = (ParticipationState.ONBOARDING, ParticipationState.ACTIVE, ParticipationState.PAUSED)
#: The states in which the days of its milestones count.
AT_WORK = (ParticipationState.ONBOARDING, ParticipationState.ACTIVE)
#: States that occupy a place; companies that stayed to the end keep theirs.
IN_A_PLACE = (*PRESENT, ParticipationState.GRADUATED, ParticipationState.FINISHED)
#: What a company gets at least for a milestone that is opened again, or of which more is asked.
MORE_TIME = timedelta(days=14)
#: Companies that left before the end. Staff can take them back.
LEFT = LEFT_STATES
#: How long before its day people are reminded of a milestone.
MILESTONE_NEAR = timedelta(days=7)
MERGED = Sentence(N_("This company has become a part of another."))


def without_signature(participation: Participation, *, now: datetime) -> Sentence | None:
    """Say that a company that came without an application has to sign first, if it has."""
    if participation.agreement_id and not participation.signed_at:
        return Sentence(N_("The company signs the agreement first, on its page in the cohort."))
    return None


def milestones_still_open(participation: Participation, *, now: datetime) -> Sentence | None:
    """Say that milestones are still open, which keeps a company from graduating."""
    if any(milestone.state in OPEN_MILESTONES for milestone in participation.milestones):
        return Sentence(N_("Settle every milestone first: achieved, missed or dropped."))
    return None


def without_evidence(milestone: Milestone, *, now: datetime) -> Sentence | None:
    """Say that there is nothing to judge a milestone by, if there is nothing."""
    if not milestone.evidence.strip():
        return Sentence(N_("Write in a few words what shows that you reached it."))
    return None


def not_overdue(milestone: Milestone, *, now: datetime) -> Sentence | None:
    """Say that there is still time to reach a milestone, if there is."""
    if not is_missed(milestone.due_on, now=now):
        return Sentence(N_("There is still time to reach this milestone."))
    return None


def is_missed(due_on: date, *, now: datetime) -> bool:
    """Tell whether a day and the week after it are past."""
    return language.day_of(now, language.zone()) > due_on + MISSED_AFTER


def is_for_the_record(cohort: Cohort) -> bool:
    """Tell whether a cohort was entered only after its last day."""
    return cohort.ends_on < language.day_of(cohort.created_at, language.zone())


def should_notify(participation: Participation) -> bool:
    """Tell whether a company hears that its part begins and ends: not where that is old news."""
    return participation.agreement_id is not None or not is_for_the_record(participation.cohort)


def usual_first_day(cohort: Cohort, *, today: date) -> date:
    """Return since when a company takes part that is taken in today, unless staff say."""
    return cohort.starts_on if cohort.ends_on < today else today


def without_days(participation: Participation, *, today: date) -> Sentence | None:
    """Say that a company has no days in its cohort to correct, if it has none."""
    if participation.cohort.starts_on > today:
        return Sentence(N_("The cohort has not begun. Its first day is the company’s, too."))
    return None


def last_day(participation: Participation, *, today: date) -> date:
    """Return the last day of a company whose part ends today: not later than its cohort's."""
    return max(participation.joined_on, min(today, participation.cohort.ends_on))


def not_in_cohort(participation: Participation) -> Sentence | None:
    """Say that a company is not in the cohort any more, if it is not."""
    if participation.state in PRESENT:
        return None
    state = {"state": participation.state}
    return Sentence(N_("This company is not in the cohort any more. It is “%(state)s”."), state)


def not_editable(milestone: Milestone) -> Sentence | None:
    """Refuse to edit a milestone that is handed in or closed."""
    if milestone.state in EDITABLE:
        return None
    state = {"state": milestone.state}
    return Sentence(N_("This milestone is not edited any more. It is “%(state)s”."), state)
