"""Cohorts on the pages of others: on a desk a line for each cause, however many companies."""

from collections.abc import Iterable
from datetime import datetime, time
from zoneinfo import ZoneInfo

from portal.core.hooks import hook_into
from portal.core.wording import N_, Bilingual, Sentence
from portal.models import Actor, Organisation, ResultRow
from portal.platform import language
from portal.programmes import policy
from portal.programmes.queries.cohort_companies import NeedSummary, causes_of_manager
from portal.programmes.queries.cohorts import places_of
from portal.programmes.rules.cohort_needs import Need
from portal.web import panels
from portal.web.panels import DeskItem, Panel

#: What is said of one company, of several, and what to do.
CAUSES = {
    Need.CLOSED: (
        N_("%(company)s has closed or is bankrupt"),
        N_("%(number)s companies have closed or are bankrupt"),
        N_("“%(cohort)s”. End their part in it, if it is so."),
    ),
    Need.MISSED: (
        N_("%(company)s missed a milestone"),
        N_("%(number)s companies missed milestones"),
        N_("“%(cohort)s”. Open them again with the companies, or drop them."),
    ),
    Need.FIGURES: (
        N_("%(company)s owes figures"),
        N_("%(number)s companies owe figures"),
        N_("“%(cohort)s”. Call them, and enter the figures or send the letter again."),
    ),
    Need.SILENT: (
        N_("Nothing is heard from %(company)s"),
        N_("Nothing is heard from %(number)s companies"),
        N_("“%(cohort)s”. Call them, and note what you talked about."),
    ),
}
ATTENDANCE = (
    N_("Say who came to “%(title)s”"),
    N_("“%(cohort)s”. Until then nobody who was there counts as heard from."),
)


def init_app() -> None:
    """Put the lines on the desk, and a company's cohorts on its own page."""
    hook_into(panels.DESK, task_lines)
    hook_into(panels.OWN_ORGANISATION, places_of_organisation)


def places_of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Lead its own people to a company's places, also ended ones; staff come by the cohort."""
    places = (
        places_of(organisation, actor=actor) if actor and actor.belongs_to(organisation.id) else ()
    )
    if not places:
        return None
    return Panel(template="programmes/panels/places.html", rank=40, context={"places": places})


def task_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return what has closed, is missed, owed and silent at the companies on somebody's desk."""
    if not policy.runs_programmes(actor):
        return []
    return [cause_line(cause) for cause in causes_of_manager(CAUSES, actor=actor, now=now)]


def cause_line(cause: NeedSummary) -> DeskItem:
    """Return the line about one cause in one cohort."""
    one, several, to_do = CAUSES[cause.need]
    values = {"company": cause.company, "number": cause.number, "cohort": cause.cohort}
    return DeskItem(
        title=Sentence(one if cause.number == 1 else several, values),
        why=Sentence(to_do, values),
        endpoint="programmes.cohort",
        values={"id": cause.cohort_id, "need": cause.need.value},
        since=datetime.combine(cause.since, time(12), ZoneInfo(language.zone())),
    )


def attendance_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a session that was held and of which nobody has said who came."""
    values = {"title": row.title, "cohort": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(ATTENDANCE[0], values),
        why=Sentence(ATTENDANCE[1], values),
        endpoint="programmes.attendance",
        values={"id": row.id},
        since=row.starts_at,
    )
