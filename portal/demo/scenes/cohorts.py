"""Companies in their cohorts: who came another way, who is responsible, what they reach."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime, timedelta

from portal.demo.content import (
    Entry,
    folder,
)
from portal.demo.staff import PROGRAMME_LEAD
from portal.demo.steps import Demo, one
from portal.models import PORTAL, Milestone, MilestoneState, Participation
from portal.programmes.service import cohorts, milestones, support

#: How long after its day the portal counts a milestone as missed, and before it reminds.
MISSED, REMINDED = timedelta(days=8), timedelta(days=7)


@dataclass(frozen=True)
class Goal:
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
            schedule_company(demo, script, entry, late=timedelta(minutes=13 * place))


def schedule_company(demo: Demo, script: Entry, entry: Entry, *, late: timedelta) -> None:
    """Add one company's way through a cohort."""
    at, key = demo.calendar.at, (script["cohort"], entry["organisation"])
    if "entered_because" in entry:
        demo.add(at(script["entered"]) + late, admit, key, entry["entered_because"])
        demo.add(at(script["entered"]) + late + timedelta(days=1), sign, key, entry["responsible"])
    if "begun" in script:
        demo.add(at(script["begun"]) + late, move, key, "begin")
    planned = at(script["planned"]) + late
    demo.add(planned - timedelta(days=1), name, key, entry["responsible"])
    for milestone in entry.get("milestone", ()):
        goal = Goal(key, entry["responsible"], milestone)
        demo.add(planned, plan, goal)
        schedule_milestone(demo, goal)
    for word, deed in (
        ("paused", "pause"),
        ("graduated", "graduate"),
        ("finished", "finish"),
    ):
        if word in entry:
            demo.add(at(entry[word]), move, key, deed)
    for word in ("left", "terminated"):
        if word in entry:
            demo.add(at(entry[word]), depart, key, entry)


def schedule_milestone(demo: Demo, goal: Goal) -> None:
    """Add how far a milestone came: begun, handed in, judged, missed or dropped."""
    due, state = goal.script["due"], MilestoneState.of(goal.script["state"])
    day = demo.calendar.at(f"{due} 10:00")
    demo.add(day - REMINDED, tend, goal, milestones.remind)
    if state in {MilestoneState.IN_PROGRESS, MilestoneState.SUBMITTED, MilestoneState.ACHIEVED}:
        demo.add(min(day - timedelta(days=11), demo.now - timedelta(days=8)), start, goal)
    if state is MilestoneState.SUBMITTED:
        demo.add(day - timedelta(hours=19), hand_in, goal)
    if state is MilestoneState.ACHIEVED:
        demo.add(day - timedelta(days=3), hand_in, goal)
        demo.add(day + timedelta(days=2), judge, goal)
    if state is MilestoneState.MISSED:
        demo.add(day + MISSED, tend, goal, milestones.miss)
    if state is MilestoneState.DROPPED:
        demo.add(day - timedelta(days=4), drop, goal)


def participation(demo: Demo, key: tuple[str, str]) -> Participation:
    """Return a company's part in a cohort."""
    cohort, organisation = demo.cohorts[key[0]], demo.organisations[key[1]]
    return one(Participation, cohort_id=cohort.id, organisation_id=organisation.id)


def admit(demo: Demo, key: tuple[str, str], reason: str, *, now: datetime) -> None:
    """Take a company in that came another way."""
    cohort, organisation = demo.cohorts[key[0]], demo.organisations[key[1]]
    cohorts.admit(
        cohort, organisation, reason=reason, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now
    )


def sign(demo: Demo, key: tuple[str, str], who: str, *, now: datetime) -> None:
    """Let the company sign what there is to sign."""
    if participation(demo, key).agreement_id:
        actor = demo.actor(who, now=now)
        support.sign(participation(demo, key), name=who, actor=actor, now=now)


def name(demo: Demo, key: tuple[str, str], who: str, *, now: datetime) -> None:
    """Let somebody of the company take it on to be responsible."""
    row, actor = participation(demo, key), demo.actor(who, now=now)
    cohorts.name_responsible(row, demo.people[who], actor=actor, now=now)


def move(demo: Demo, key: tuple[str, str], deed: str, *, now: datetime) -> None:
    """Let a company begin, rest or graduate."""
    cohorts.move(participation(demo, key), deed, actor=demo.actor(PROGRAMME_LEAD, now=now), now=now)


def depart(demo: Demo, key: tuple[str, str], entry: Entry, *, now: datetime) -> None:
    """Let a company go before the end, at its own wish or at ours."""
    row = participation(demo, key)
    if "left" in entry:
        actor = demo.actor(entry["responsible"], now=now)
        cohorts.leave(row, reason=entry["left_because"], actor=actor, now=now)
    else:
        actor, reason = demo.actor(PROGRAMME_LEAD, now=now), entry["terminated_because"]
        cohorts.terminate(row, reason=reason, actor=actor, now=now)


def plan(demo: Demo, goal: Goal, *, now: datetime) -> None:
    """Plan a milestone."""
    words = milestones.MilestoneWords(
        title=goal.script["title"],
        description=goal.script.get("description", ""),
        due_on=demo.calendar.day(goal.script["due"]),
        owner_id=demo.people[goal.owner],
    )
    actor = demo.actor(goal.responsible, now=now)
    milestones.plan(participation(demo, goal.company), words, actor=actor, now=now)


def milestone(demo: Demo, goal: Goal) -> Milestone:
    """Return a company's milestone by its title."""
    place = participation(demo, goal.company)
    return one(Milestone, participation_id=place.id, title=goal.script["title"])


def tend(demo: Demo, goal: Goal, deed: Callable[..., None], *, now: datetime) -> None:
    """Let the portal remind of a day that is near, or count the milestone as missed."""
    deed(milestone(demo, goal), actor=PORTAL, now=now)


def start(demo: Demo, goal: Goal, *, now: datetime) -> None:
    """Let whoever sees to it begin."""
    actor = demo.actor(goal.owner, now=now)
    milestones.start(milestone(demo, goal), actor=actor, now=now)


def hand_in(demo: Demo, goal: Goal, *, now: datetime) -> None:
    """Let whoever sees to it say that it is reached."""
    actor = demo.actor(goal.owner, now=now)
    row = milestone(demo, goal)
    milestones.hand_in(row, evidence=goal.script["evidence"], actor=actor, now=now)


def judge(demo: Demo, goal: Goal, *, now: datetime) -> None:
    """Let staff count it as achieved."""
    row, actor = milestone(demo, goal), demo.actor(PROGRAMME_LEAD, now=now)
    milestones.judge(row, achieved=True, note=goal.script["note"], actor=actor, now=now)


def drop(demo: Demo, goal: Goal, *, now: datetime) -> None:
    """Let staff give it up, as agreed with the company."""
    row, actor = milestone(demo, goal), demo.actor(PROGRAMME_LEAD, now=now)
    milestones.drop(row, reason=goal.script["note"], actor=actor, now=now)
