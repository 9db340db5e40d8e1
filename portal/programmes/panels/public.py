"""What everybody sees of the programmes outside of their own pages."""

from collections.abc import Iterable
from datetime import datetime

from flask import url_for

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.models import Actor, Organisation
from portal.programmes import policy
from portal.programmes.queries import public as queries
from portal.web import navigation, panels
from portal.web.navigation import Item
from portal.web.panels import AdminEntry, Panel

ON_HOME = 5


def init_app() -> None:
    """Put the programmes in the menu, on the home page, in the sitemap and with staff."""
    navigation.add(
        Item(key="programmes", label=N_("Programmes"), endpoint="programmes.index", rank=20)
    )
    hook_into(panels.HOME, open_calls)
    hook_into(panels.SITEMAP, addresses)
    hook_into(panels.ORGANISATION, cohorts_of_organisation)
    hook_into(panels.ADMINISTRATION, ENTRY)


ENTRY = AdminEntry(
    label=N_("Programmes and calls"),
    about=N_("Programmes, their cohorts and places, and the calls that fill them."),
    endpoint="programmes.manage",
    rank=1,
    may=policy.runs_programmes,
)


def open_calls(*, now: datetime) -> Panel:
    """Show on the public home what can be applied for now."""
    calls = queries.current_calls(now=now, most=ON_HOME)
    return Panel(template="programmes/panels/open_calls.html", rank=10, context={"calls": calls})


def addresses(*, now: datetime) -> Iterable[str]:
    """Return the pages of the programmes that search engines may list."""
    yield url_for("programmes.index")
    for slug in queries.programme_addresses():
        yield url_for("programmes.programme", slug=slug)
    for slug in queries.call_addresses():
        yield url_for("programmes.call", slug=slug)


def cohorts_of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Show which cohorts a company is in or has graduated from."""
    cohorts = queries.public_participations(organisation.id)
    if not cohorts:
        return None
    return Panel(
        template="programmes/panels/taken_part.html", rank=40, context={"cohorts": cohorts}
    )
