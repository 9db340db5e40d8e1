"""What aid says on pages of others: desks, the administration, and that of an organisation."""

from collections.abc import Iterable
from datetime import datetime, time
from zoneinfo import ZoneInfo

from portal.aid import policy
from portal.aid.queries import waiting
from portal.aid.service.ledger import SOON
from portal.core.hooks import hook_into
from portal.core.wording import N_, Sentence
from portal.models import Actor, Organisation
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
    links, places, grants, first, lacks_rate, lacks_history = waiting.waiting_for_team(
        until=today(now=now + SOON), actor=actor, now=now
    )
    if lacks_rate:
        yield NO_RATE
    if lacks_history:
        yield NO_HISTORY
    if first:
        yield DeskItem(
            title=Sentence(N_("Grants to enter or correct in the public register: %(number)s"),
                           {"number": grants}),
            why=Sentence(N_("Download the lines, enter them there, and note that here.")),
            endpoint="aid.index",
            due=datetime.combine(first, time(23, 59), ZoneInfo(language.zone())),
        )  # fmt: skip
    if places:
        yield DeskItem(
            title=Sentence(N_("Enter what places were worth: %(number)s"), {"number": places}),
            why=Sentence(N_("Companies got these places, and their aid is not entered.")),
            endpoint="aid.index",
            values={"_anchor": "worth"},
        )  # fmt: skip
    if links:
        yield DeskItem(
            title=Sentence(N_("Under one control? Links to judge: %(number)s"),
                           {"number": links}),
            why=Sentence(N_("Companies under one control share their ceilings of aid.")),
            endpoint="aid.index",
        )  # fmt: skip


def init_app() -> None:
    """Put aid on the pages of others."""
    hook_into(panels.DESK, task_lines)
    hook_into(panels.ADMINISTRATION, ENTRY)
    hook_into(panels.ORGANISATION, of_organisation)
    hook_into(panels.OWN_ORGANISATION, of_organisation)
