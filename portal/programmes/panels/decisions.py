"""What staff find on their desk of applications and offers, and how their cohorts do beside it."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from uuid import UUID
from zoneinfo import ZoneInfo

from babel.dates import format_date

from portal.core.hooks import hook_into
from portal.core.wording import N_, Bilingual, InZone, Sentence
from portal.models import Actor, CohortState, ResultRow
from portal.platform import language
from portal.programmes import policy
from portal.programmes.queries import desk as queries
from portal.web import panels
from portal.web.panels import DeskItem, Panel

CHECK = (
    N_("Check one new application"),
    N_("Check %(number)s new applications"),
    N_("“%(call)s”. Fill in the checklists; a decision is promised by %(promised)s."),
)
DECIDE = (
    N_("Decide on one application"),
    N_("Decide on %(number)s applications"),
    N_("“%(call)s”. In assessment, and no decision is prepared."),
)
APPROVE = (
    N_("Approve one decision"),
    N_("Approve %(number)s decisions"),
    N_("“%(call)s”. Prepared by a colleague; somebody else has to approve."),
)
PUBLISH = (
    N_("Publish one decision"),
    N_("Publish %(number)s decisions"),
    N_("“%(call)s”. Approved, and not yet known to those who applied."),
)
OFFER = (
    N_("Offer the free place to the next"),
    N_("“%(call)s”. Places that are free: %(free)s. Waiting for one: %(waiting)s."),
)
EXPIRES = (N_("Offer to %(applicant)s expires"),
           N_("“%(call)s”. It has to answer before %(answer_by)s."))  # fmt: skip
START = (
    N_("Start “%(cohort)s”"),
    N_("Its first day was %(day)s. Until it is started, no desk says what its companies need."),
)
COMPLETE = (
    N_("Complete “%(cohort)s”"),
    N_("Its last day was %(day)s. Say what became of each company, or move that day."),
)
MONTHS = 6


def init_app() -> None:
    """Put the lines and the panel on the desk."""
    hook_into(panels.DESK, task_lines)
    hook_into(panels.DESK_PANELS, running_cohorts)


def task_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return what calls want of the programme team: one statement."""
    if not policy.runs_programmes(actor):
        return []
    rows = queries.calls_with_tasks(actor)
    waiting: dict[UUID, list[ResultRow]] = {}  # the calls of a cohort share one waiting list
    for row in rows:
        if row.waiting:
            waiting.setdefault(row.cohort_id, []).append(row)
    return [
        *(line for row in rows for line in call_lines(row, now=now)),
        *(line for calls in waiting.values() for line in free_place_lines(calls, now=now)),
    ]


def call_lines(row: ResultRow, *, now: datetime) -> Iterator[DeskItem]:
    """Return what one call wants of the team."""
    closed = row.closes_at <= now
    for number, words, endpoint, args in (
        (row.received, CHECK, "programmes.call_applications", {"state": "submitted"}),
        (row.undecided, DECIDE, "programmes.call_applications", {"state": "in_review"}),
        (row.to_approve, APPROVE, "programmes.approve_together", {}),
        (row.approved, PUBLISH, "programmes.publish_decisions", {}),
    ):
        if number:
            to = (endpoint, {"id": row.id, **args})
            yield call_line(row, words, number, to=to, waits=closed)


def free_place_lines(calls: Sequence[ResultRow], *, now: datetime) -> Iterator[DeskItem]:
    """Return the line about a free place in the cohort of some calls whose applicants wait."""
    row, waiting = calls[0], sum(each.waiting for each in calls)
    over = row.cohort_state in {CohortState.COMPLETED, CohortState.CANCELLED}
    over = over or row.ends_on < language.day_of(now, row.zone)
    if row.free > 0 and not over:
        yield DeskItem(
            title=Sentence(OFFER[0]),
            why=Sentence(
                OFFER[1],
                sentence_values(row) | {"free": row.free, "waiting": capped_count(waiting)},
            ),
            endpoint="programmes.cohort",
            values={"id": row.cohort_id, "_anchor": "waiting"},
            since=row.closes_at,
        )


def call_line(
    row: ResultRow,
    words: tuple[str, str, str],
    number: int,
    *,
    to: tuple[str, dict[str, object]],
    waits: bool,
) -> DeskItem:
    """Return a line about a call whose promised day comes nearer."""
    values = sentence_values(row) | {"number": capped_count(number)}
    promised = row.promised_on or row.decision_on
    return DeskItem(
        title=Sentence(words[0]) if number == 1 else Sentence(words[1], values),
        why=Sentence(words[2], values),
        endpoint=to[0],
        values=to[1],
        due=datetime.combine(
            row.decision_on if words is CHECK else promised, time(23, 59), ZoneInfo(row.zone)
        ),
        waits=waits,
    )


def offer_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about an offer that ends soon; it waits for the applicant, not for us."""
    values = {
        "applicant": row.applicant_name,
        "call": Bilingual.of(row, "title"),
        "answer_by": InZone(row.expires_at, row.zone),
    }
    return DeskItem(
        title=Sentence(EXPIRES[0], values),
        why=Sentence(EXPIRES[1], values),
        endpoint="programmes.assess",
        values={"id": row.id},
        due=row.expires_at,
        waits=False,
    )


def agreement_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about an agreement that a company signs before it can begin."""
    values = {"company": row.display_name, "cohort": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("Sign the agreement for “%(cohort)s”"), values),
        why=Sentence(N_("%(company)s has a place there, and has not signed for it yet."), values),
        endpoint="programmes.sign_agreement",
        values={"id": row.id},
    )


def history_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a company that signs once staff know what it was given before."""
    values = {"company": row.display_name, "cohort": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("Confirm what %(company)s was given before"), values),
        why=Sentence(N_("Until then it cannot sign for its place in “%(cohort)s”."), values),
        endpoint="aid.account",
        values={"slug": row.slug},
        since=datetime.combine(row.joined_on, time(12), ZoneInfo(language.zone())),
    )


def unused_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a company that left early with aid for all of its cohort."""
    values = {"company": row.display_name, "cohort": Bilingual.of(row, "name")}
    why = N_(
        "The company left “%(cohort)s” early. Enter the unused aid to take back, or 0 if none."
    )
    return DeskItem(
        title=Sentence(N_("What did %(company)s not use of its aid?"), values),
        why=Sentence(why, values),
        endpoint="programmes.settle_aid",
        values={"id": row.id},
        since=datetime.combine(row.left_on, time(12), ZoneInfo(language.zone())),
    )


def cohort_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a cohort that nobody has started, or completed, though its day came."""
    title, why = COMPLETE if row.has_ended else START
    values = {"cohort": Bilingual.of(row, "name"), "day": row.passed_on}
    return DeskItem(
        title=Sentence(title, values),
        why=Sentence(why, values),
        endpoint="programmes.manage_cohort",
        values={"id": row.id},
        since=datetime.combine(row.passed_on, time(12), ZoneInfo(language.zone())),
    )


def orphan_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a cohort whose manager has left the team."""
    values = {"person": row.name, "cohort": Bilingual.of(row, "name")}
    why = N_("%(person)s runs no programmes any more. What its companies need is on nobody’s desk.")
    return DeskItem(
        title=Sentence(N_("Say who runs “%(cohort)s”"), values),
        why=Sentence(why, values),
        endpoint="programmes.edit_cohort",
        values={"id": row.id},
    )


def contact_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Return the line about a call whose contact has left the team."""
    values = {"person": row.name, "call": Bilingual.of(row, "title")}
    why = N_("%(person)s runs no programmes any more. Applicants read no name to ask.")
    return DeskItem(
        title=Sentence(N_("Say who answers for “%(call)s”"), values),
        why=Sentence(why, values),
        endpoint="programmes.edit_call",
        values={"id": row.id},
    )


def capped_count(number: int) -> object:
    """Return a count, or “99+” above the limit."""
    return number if number <= queries.MANY else f"{queries.MANY}+"


def sentence_values(row: ResultRow) -> dict[str, object]:
    """Return the placeholder values of the lines about a call."""
    return {"call": Bilingual.of(row, "title"), "promised": row.decision_on}


@dataclass(frozen=True)
class ChartMonth:
    """One month of the chart."""

    label: str
    value: int


def running_cohorts(*, actor: Actor, now: datetime) -> Panel | None:
    """Show staff how full their running cohorts are and what they reach: one statement."""
    if not policy.runs_programmes(actor):
        return None
    months = last_months(now=now)
    since = datetime.combine(months[0], time(), ZoneInfo(language.zone()))
    rows = queries.running_cohorts(actor, since=since)
    if not rows:
        return None
    cohorts = [(cohort, per_month(achieved, months)) for cohort, achieved in rows]
    context = {"cohorts": cohorts}
    return Panel(template="programmes/panels/running_cohorts.html", rank=20, context=context)


def last_months(*, now: datetime) -> Sequence[date]:
    """Return the first days of this month and those before it, the earliest first."""
    first = now.astimezone(ZoneInfo(language.zone())).date().replace(day=1)
    months = [first]
    while len(months) < MONTHS:
        months.append((months[-1] - timedelta(days=1)).replace(day=1))
    return months[::-1]


def per_month(moments: Iterable[datetime], months: Sequence[date]) -> Sequence[ChartMonth]:
    """Count moments by month, as the cluster's calendar has it."""
    zone, locale = ZoneInfo(language.zone()), language.LOCALES[language.current()]
    firsts = [moment.astimezone(zone).date().replace(day=1) for moment in moments]
    return [
        ChartMonth(format_date(month, "LLL", locale=locale).rstrip("."), firsts.count(month))
        for month in months
    ]
