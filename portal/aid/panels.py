"""What aid says on pages of others: desks, the administration, and that of an organisation."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import datetime, time, timedelta
from zoneinfo import ZoneInfo

from portal.aid import mails, policy
from portal.aid.queries import waiting
from portal.aid.service.ledger import SOON
from portal.core.hooks import hook_into
from portal.core.wording import N_, Sentence
from portal.models import Actor, Organisation, ResultRow
from portal.platform import language
from portal.platform.cluster import today
from portal.web import panels
from portal.web.panels import AdminEntry, DeskItem, Panel

ENTRY = AdminEntry(
    label=N_("Aid"),
    about=N_("What companies were given of public money, ceilings, and the public register."),
    endpoint="aid.index",
    rank=3,
    may=policy.manages_ledger,
)
NO_RATE = DeskItem(
    title=Sentence(N_("Enter today’s exchange rate")),
    why=Sentence(
        N_("The portal has no rate from the last seven days. No aid is granted without one.")
    ),
    endpoint="aid.enter_rate",
)
NO_HISTORY = DeskItem(
    title=Sentence(N_("Confirm what companies were given before")),
    why=Sentence(N_("Until then they cannot get a place or help that counts as aid.")),
    endpoint="aid.index",
    values={"_anchor": "unknown"},
)
NO_DECLARATION = DeskItem(
    title=Sentence(N_("A declaration of aid from others has not come")),
    why=Sentence(N_("Remind the company, or take back the request.")),
    endpoint="aid.index",
    values={"_anchor": "declarations"},
)
#: So long a company has to declare before the team's desk tells of it.
TIME_TO_DECLARE = timedelta(days=7)


def of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Lead its own people, and staff, from an organisation's page to its aid."""
    if actor is None or not (policy.manages_ledger(actor) or actor.belongs_to(organisation.id)):
        return None
    return Panel(template="aid/panel.html", rank=60, context={"organisation": organisation})


def task_lines(*, actor: Actor, now: datetime) -> Iterable[DeskItem]:
    """Ask the programme team who controls whom, and for what is due in the public register."""
    if not policy.manages_ledger(actor):
        return
    row = waiting.waiting_for_team(until=today(now=now + SOON), actor=actor, now=now)
    if row.lacks_rate:
        yield NO_RATE
    if row.lacks_history:
        yield NO_HISTORY
    if row.asked_at and row.asked_at <= now - TIME_TO_DECLARE:
        yield replace(NO_DECLARATION, since=row.asked_at)
    if row.due_on:
        yield DeskItem(
            title=Sentence(N_("Grants to enter or correct in the public register: %(number)s"),
                           {"number": row.grants}),
            why=Sentence(N_("Download the lines, enter them there, and note that here.")),
            endpoint="aid.index",
            due=datetime.combine(row.due_on, time(23, 59), ZoneInfo(language.zone())),
        )  # fmt: skip
    if row.places:
        yield DeskItem(
            title=Sentence(N_("Enter what places were worth: %(number)s"), {"number": row.places}),
            why=Sentence(N_("Companies got these places, and their aid is not entered.")),
            endpoint="aid.index",
            values={"_anchor": "worth"},
        )  # fmt: skip
    if row.links:
        yield DeskItem(
            title=Sentence(N_("Under one control? Links to judge: %(number)s"),
                           {"number": row.links}),
            why=Sentence(N_("Companies under one control share their ceilings of aid.")),
            endpoint="aid.index",
        )  # fmt: skip


def declaration_line(row: ResultRow, *, actor: Actor, now: datetime) -> DeskItem:
    """Ask somebody who binds a company for the declaration that staff wait for.

    The programmes read it with their own lines: a desk has no statement to spare.
    """
    return DeskItem(
        title=Sentence(mails.DECLARE_SUBJECT, {"company": row.display_name}),
        why=Sentence(N_("We need it before we can give you aid, also if you had none.")),
        endpoint="aid.declaration",
        values={"slug": row.slug},
        since=row.asked_at,
    )


def init_app() -> None:
    """Put aid on the pages of others."""
    hook_into(panels.DESK, task_lines)
    hook_into(panels.ADMINISTRATION, ENTRY)
    hook_into(panels.ORGANISATION, of_organisation)
    hook_into(panels.OWN_ORGANISATION, of_organisation)
