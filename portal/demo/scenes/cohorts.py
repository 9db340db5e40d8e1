"""Companies in their cohorts: admission, responsible people and milestones."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from portal.demo.content import Entry, folder
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, one
from portal.models import PORTAL, Milestone, MilestoneState, Participation
from portal.programmes.service import cohorts, milestones, support

#: How long after its day the portal counts a milestone as missed, and before it reminds.
MISSED, REMINDED = timedelta(days=8), timedelta(days=7)


@dataclass(frozen=True)
class DemoMilestone:
    """A milestone of the demo: whose, who is responsible there, and what it says."""

    company: tuple[str, str]
    responsible: str
    script: Entry

    @property
    def owner(self) -> str:
        """Who sees to it."""
        return str(self.script.get("owner", self.responsible))


def schedule(demo: Demo) -> None:
    """Add what companies and staff do in every cohort."""
    for script in folder("cohorts"):
        for place, entry in enumerate(script["company"]):
            schedule_company(demo, script, entry, delay=timedelta(minutes=13 * place))


def schedule_company(demo: Demo, script: Entry, entry: Entry, *, delay: timedelta) -> None:
    """Add one company's way through a cohort."""
    at, key = demo.calendar.at, (script["cohort"], entry["organisation"])
    if "entered_because" in entry:
        demo.add(at(script["entered"]) + delay, admit_company, key, entry["entered_because"])
        demo.add(
            at(script["entered"]) + delay + timedelta(days=1),
            sign_agreement,
            key,
            entry["responsible"],
        )
    if "begun" in script:
        demo.add(at(script["begun"]) + delay, move_participation, key, "begin")
    planned_at = at(script["planned"]) + delay
    demo.add(planned_at - timedelta(days=1), name_responsible, key, entry["responsible"])
    for milestone in entry.get("milestone", ()):
        goal = DemoMilestone(key, entry["responsible"], milestone)
        demo.add(planned_at, plan_milestone, goal)
        schedule_milestone(demo, goal)
    for word, move_name in (
        ("paused", "pause"),
        ("graduated", "graduate"),
        ("finished", "finish"),
    ):
        if word in entry:
            demo.add(at(entry[word]), move_participation, key, move_name)
    for word in ("left", "terminated"):
        if word in entry:
            demo.add(at(entry[word]), end_participation, key, entry)


def schedule_milestone(demo: Demo, goal: DemoMilestone) -> None:
    """Add how far a milestone came: begun, handed in, judged, missed or dropped."""
    due, state = goal.script["due"], MilestoneState.of(goal.script["state"])
    day = demo.calendar.at(f"{due} 10:00")
    demo.add(day - REMINDED, act_as_portal, goal, milestones.remind_of_milestone)
    if state in {MilestoneState.IN_PROGRESS, MilestoneState.SUBMITTED, MilestoneState.ACHIEVED}:
        demo.add(min(day - timedelta(days=11), demo.now - timedelta(days=8)), start_milestone, goal)
    if state is MilestoneState.SUBMITTED:
        demo.add(day - timedelta(hours=19), hand_in_milestone, goal)
    if state is MilestoneState.ACHIEVED:
        demo.add(day - timedelta(days=3), hand_in_milestone, goal)
        demo.add(day + timedelta(days=2), judge_milestone, goal)
    if state is MilestoneState.MISSED:
        demo.add(day + MISSED, act_as_portal, goal, milestones.miss_milestone)
    if state is MilestoneState.DROPPED:
        demo.add(day - timedelta(days=4), drop_milestone, goal)


def participation(demo: Demo, key: tuple[str, str]) -> Participation:
    """Return a company's part in a cohort."""
    cohort, organisation = demo.cohorts[key[0]], demo.organisations[key[1]]
    return one(Participation, cohort_id=cohort.id, organisation_id=organisation.id)


def admit_company(demo: Demo, key: tuple[str, str], reason: str, *, now: datetime) -> None:
    """Admit a company without an application."""
    cohort, organisation = demo.cohorts[key[0]], demo.organisations[key[1]]
    cohorts.admit_company(
        cohort, organisation, reason=reason, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def sign_agreement(demo: Demo, key: tuple[str, str], who: str, *, now: datetime) -> None:
    """Let the company sign what there is to sign."""
    if participation(demo, key).agreement_id:
        actor = demo.actor(who, now=now)
        support.sign_agreement(participation(demo, key), name=who, actor=actor, now=now)


def name_responsible(demo: Demo, key: tuple[str, str], who: str, *, now: datetime) -> None:
    """Let somebody of the company take it on to be responsible."""
    row, actor = participation(demo, key), demo.actor(who, now=now)
    cohorts.name_responsible(row, demo.people[who], actor=actor, now=now)


def move_participation(demo: Demo, key: tuple[str, str], move: str, *, now: datetime) -> None:
    """Let a company begin, pause, finish or graduate."""
    cohorts.move_participation(
        participation(demo, key), move, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def end_participation(demo: Demo, key: tuple[str, str], entry: Entry, *, now: datetime) -> None:
    """Let a company leave early, or staff terminate its place."""
    row = participation(demo, key)
    if "left" in entry:
        actor = demo.actor(entry["responsible"], now=now)
        cohorts.leave_cohort(row, reason=entry["left_because"], actor=actor, now=now)
    else:
        actor, reason = demo.actor(PROGRAMME_LEAD, now=now), entry["terminated_because"]
        cohorts.terminate_participation(row, reason=reason, actor=actor, now=now)


def plan_milestone(demo: Demo, goal: DemoMilestone, *, now: datetime) -> None:
    """Plan a milestone."""
    words = milestones.MilestoneWords(
        title=goal.script["title"],
        description=goal.script.get("description", ""),
        due_on=demo.calendar.day(goal.script["due"]),
        owner_id=demo.people[goal.owner],
    )
    actor = demo.actor(goal.responsible, now=now)
    milestones.plan_milestone(participation(demo, goal.company), words, actor=actor, now=now)


def milestone(demo: Demo, goal: DemoMilestone) -> Milestone:
    """Return a company's milestone by its title."""
    place = participation(demo, goal.company)
    return one(Milestone, participation_id=place.id, title=goal.script["title"])


def act_as_portal(
    demo: Demo, goal: DemoMilestone, action: Callable[..., None], *, now: datetime
) -> None:
    """Let the portal remind of a day that is near, or count the milestone as missed."""
    action(milestone(demo, goal), actor=PORTAL, now=now)


def start_milestone(demo: Demo, goal: DemoMilestone, *, now: datetime) -> None:
    """Let a milestone's owner start it."""
    actor = demo.actor(goal.owner, now=now)
    milestones.start_milestone(milestone(demo, goal), actor=actor, now=now)


def hand_in_milestone(demo: Demo, goal: DemoMilestone, *, now: datetime) -> None:
    """Let a milestone's owner hand it in."""
    actor = demo.actor(goal.owner, now=now)
    row = milestone(demo, goal)
    milestones.hand_in(row, evidence=goal.script["evidence"], actor=actor, now=now)


def judge_milestone(demo: Demo, goal: DemoMilestone, *, now: datetime) -> None:
    """Let staff count it as achieved."""
    row, actor = milestone(demo, goal), demo.actor(PROGRAMME_LEAD, now=now)
    milestones.judge_milestone(row, achieved=True, note=goal.script["note"], actor=actor, now=now)


def drop_milestone(demo: Demo, goal: DemoMilestone, *, now: datetime) -> None:
    """Let staff give it up, as agreed with the company."""
    row, actor = milestone(demo, goal), demo.actor(PROGRAMME_LEAD, now=now)
    milestones.drop_milestone(row, reason=goal.script["note"], actor=actor, now=now)
