"""What companies find on their desk of milestones, and staff of those that they are to read."""

from datetime import datetime, time
from zoneinfo import ZoneInfo

from portal.core.hooks import hook_into
from portal.core.wording import N_, Sentence
from portal.models import Actor, MilestoneState, ResultRow
from portal.platform import language
from portal.platform.cluster import today
from portal.programmes import policy
from portal.programmes.queries import desk
from portal.programmes.rules.cohorts import MILESTONE_NEAR
from portal.web import panels
from portal.web.panels import DeskItem, Panel

READ = (N_("Read %(company)s’s milestone"), N_("“%(title)s” waits for your answer."))
MISSED = (
    N_("Missed: %(title)s"),
    N_("It was due on %(due)s. Talk to the programme team, who can open it again."),
)
REACH = (N_("Milestone: %(title)s"), N_("For %(company)s. Hand it in by %(due)s, or move the day."))


def init_app() -> None:
    """Put the panel beside the desk."""
    hook_into(panels.DESK_PANELS, own_place)


def milestone_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about one milestone: to be read by staff, or reached by its company."""
    values = {"company": row.display_name, "title": row.title, "due": row.due_on}
    submitted = row.milestone_state is MilestoneState.SUBMITTED
    missed = row.milestone_state is MilestoneState.MISSED
    words = READ if submitted else MISSED if missed else REACH
    near = row.due_on <= today(now=now) + MILESTONE_NEAR
    ends = datetime.combine(row.due_on, time(23, 59), ZoneInfo(language.zone()))
    return DeskItem(
        title=Sentence(words[0], values),
        why=Sentence(words[1], values),
        endpoint="programmes.milestone",
        values={"id": row.id},
        due=None if submitted or missed else ends,
        since=row.submitted_at if submitted else ends if missed else None,
        waits=submitted or near,
    )


def own_place(*, actor: Actor, now: datetime) -> Panel | None:
    """Show people of a company how far it is in its cohorts: one statement."""
    if not actor.standings or policy.runs_programmes(actor):
        return None
    places = desk.own_participations(actor)
    if not places:
        return None
    return Panel(
        template="programmes/panels/own_place.html", rank=20, context={"places": places}
    )  # fmt: skip
