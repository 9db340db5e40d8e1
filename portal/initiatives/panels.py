"""What this room says on pages of others: the menu, desks, organisations, the sitemap."""

from collections.abc import Iterable, Iterator
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from flask import url_for

from portal.core.hooks import hook_into
from portal.core.wording import N_, Bilingual, Sentence
from portal.initiatives import policy
from portal.initiatives.queries import initiatives as queries, requests as request_queries
from portal.initiatives.service.initiatives import CONTRACTS
from portal.models import Actor, HelpState, Organisation, ResultRow
from portal.platform import language
from portal.platform.cluster import today
from portal.web import files, navigation, panels
from portal.web.navigation import Item
from portal.web.panels import AdminEntry, DeskItem, Panel

ENTRY = AdminEntry(
    label=N_("Requests for help"),
    about=N_("What companies ask initiatives and the office for, and what they got."),
    endpoint="initiatives.help_requests",
    rank=4,
    may=policy.programme_staff,
)
#: What stands on the desk of a company, by how far its request is: what, and what to do.
OF_COMPANY = {
    HelpState.ASKED: (
        N_("You asked for “%(what)s”"),
        N_("There is an answer by %(day)s."),
    ),
    HelpState.QUESTIONED: (
        N_("A question about “%(what)s”"),
        N_("Write back, then you get an answer."),
    ),
    HelpState.OFFERED: (
        N_("You can have “%(what)s”"),
        N_("Somebody who may sign for %(company)s must accept it."),
    ),
    HelpState.AGREED: (
        N_("You get “%(what)s”"),
        N_("It is agreed. They get in touch with you."),
    ),
    HelpState.DELIVERED: (
        N_("How was “%(what)s”?"),
        N_("One tap tells us."),
    ),
}
#: The same for those who answer.
OF_TEAM = {
    HelpState.ASKED: (
        N_("%(company)s asks for “%(what)s”"),
        N_("Answer by %(day)s: yes, no with a reason, or a question."),
    ),
    HelpState.QUESTIONED: (
        N_("%(company)s has not answered a question about “%(what)s”"),
        N_("Remind them, take back the question, or call it off."),
    ),
    HelpState.OFFERED: (
        N_("%(company)s has not taken “%(what)s”"),
        N_("It is kept for them. Remind them, or call it off."),
    ),
    HelpState.AGREED: (
        N_("%(company)s gets “%(what)s”"),
        N_("Note how much they got once it is delivered."),
    ),
}
LATE = N_("It was promised an answer by %(day)s. Answer today.")
WAS_PROMISED = N_("An answer was promised by %(day)s.")
AID_UNKNOWN = N_(
    "It counts as aid. Confirm what %(unknown)s was given before: until then nobody can say yes."
)
WAITS_FOR_OFFICE = N_(
    "It counts as aid. It waits for the programme team, who confirm what %(unknown)s was given"
    " before: until then nobody can say yes."
)
ENDS = (
    N_("“%(what)s” with %(company)s ends"),
    N_("Its last day is near: %(day)s. Write down the new one, or that it may end."),
)
ENDED = (
    N_("“%(what)s” with %(company)s has ended"),
    N_("It ended on %(day)s. Write down the new last day, or that it may end."),
)
#: The states in which nothing has to be done by whoever reads of it.
RESTS = {
    request_queries.ASKED_BY_US: (HelpState.ASKED, HelpState.AGREED),
    request_queries.ASKED_OF_US: (HelpState.AGREED,),
}


def init_app() -> None:
    """Put the room in the menu and on the pages of others."""
    item = Item(key="initiatives", label=N_("Get help"), endpoint="initiatives.index", rank=27)
    navigation.add(item)
    files.OWNERS[CONTRACTS] = queries.may_see_contract
    hook_into(panels.DESK, task_lines)
    hook_into(panels.ORGANISATION, of_organisation)
    hook_into(panels.SITEMAP, addresses)
    hook_into(panels.ADMINISTRATION, ENTRY)


def task_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Return what waits for this person, and what they wait for: one statement."""
    if actor.verified:
        day = today(now=now)
        for row in request_queries.desk_rows(actor=actor, today=day, now=now):
            if row.whose == request_queries.CONTRACT:
                yield contract_line(row, today=day)
            else:
                yield request_line(row, actor=actor, today=day)


def request_line(row: ResultRow, *, actor: Actor, today: date) -> DeskItem:
    """Return the line about a request, for the company or for those who answer."""
    ours = row.whose == request_queries.ASKED_BY_US
    title, why = (OF_COMPANY if ours else OF_TEAM)[row.state]
    is_new = row.state is HelpState.ASKED
    stuck = row.unknown and is_new and not policy.programme_staff(actor)
    if row.unknown and is_new:
        why = WAITS_FOR_OFFICE if stuck else AID_UNKNOWN
    elif is_new and row.due_on < today:
        why = WAS_PROMISED if ours else LATE
    if ours and row.state is HelpState.OFFERED:
        stuck = not actor.represents(row.organisation_id)
    values = values_of(row)
    return DeskItem(
        title=Sentence(title, values),
        why=Sentence(why, values),
        endpoint="initiatives.help_request",
        values={"id": row.id},
        due=end_of(row.due_on) if is_new else None,
        since=start_of(row.since),
        waits=not stuck and row.state not in RESTS.get(row.whose, ()),
    )


def contract_line(row: ResultRow, *, today: date) -> DeskItem:
    """Return the line about a contract that ends soon, or has ended."""
    title, why = ENDED if row.due_on < today else ENDS
    return DeskItem(
        title=Sentence(title, values_of(row)),
        why=Sentence(why, values_of(row)),
        endpoint="initiatives.edit_contract",
        values={"id": row.id},
        due=end_of(row.due_on),
    )


def values_of(row: ResultRow) -> dict[str, object]:
    """Return the placeholder values of a line."""
    return {
        "what": Bilingual.of(row, "name"),
        "company": row.company,
        "unknown": row.unknown,
        "day": row.due_on,
    }


def start_of(day: date) -> datetime:
    """Return when a day begins where the cluster is."""
    return datetime.combine(day, time(), ZoneInfo(language.zone()))


def end_of(day: date) -> datetime:
    """Return when a day ends where the cluster is."""
    return datetime.combine(day, time(23, 59), ZoneInfo(language.zone()))


def of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Show its own people and the programme team what an organisation was given."""
    if actor is None or not (policy.programme_staff(actor) or actor.belongs_to(organisation.id)):
        return None
    requests = request_queries.latest_help(organisation.id)
    if not requests:
        return None
    return Panel(template="initiatives/given.html", rank=58, context={"requests": requests})


def addresses(*, now: datetime) -> Iterator[str]:
    """Name the pages that everybody may read."""
    yield url_for("initiatives.index")
    for slug in queries.addresses():
        yield url_for("initiatives.initiative", slug=slug)
