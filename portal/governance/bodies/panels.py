"""What bodies show on pages of others, and what later subjects show on the page of a body."""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Protocol

from flask import url_for

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.governance import desk_query
from portal.governance.bodies import desk_lines
from portal.governance.bodies.queries import bodies as queries
from portal.models import Actor, Body, Organisation
from portal.web import navigation, panels
from portal.web.navigation import Item
from portal.web.panels import Panel, sort_panels


class AboutBody(Protocol):
    """A provider of a panel on the page of a body."""

    def __call__(self, body: Body, *, actor: Actor | None, now: datetime) -> Panel | None:
        """Return its panel for this visitor, if it has one."""


#: Meetings and resolutions among them.
OF_BODY: list[AboutBody] = []


def of_body(body: Body, *, actor: Actor | None, now: datetime) -> Sequence[Panel]:
    """Return the panels that other subjects add to the page of a body."""
    return sort_panels(subject(body, actor=actor, now=now) for subject in OF_BODY)


def of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Panel | None:
    """Name the people of an organisation who sit in boards and groups."""
    seats = queries.seats_of_organisation(organisation, actor=actor, now=now)
    if not seats:
        return None
    template = "governance/bodies/of_organisation.html"
    return Panel(template=template, rank=35, context={"seats": seats})


def in_sitemap(*, now: datetime) -> Iterable[str]:
    """Name the bodies that everybody may read of."""
    yield url_for("governance.bodies")
    for body in queries.bodies(actor=None):
        yield url_for("governance.body", slug=body.slug)


def init_app() -> None:
    """Register the panels and sitemap entries of bodies."""
    item = Item(key="governance", label=N_("Boards"), endpoint="governance.bodies", rank=35)
    navigation.add(item)
    desk_query.register_kinds(*desk_lines.PARTS)
    hook_into(panels.DESK, desk_query.desk_lines)
    hook_into(panels.ORGANISATION, of_organisation)
    hook_into(panels.SITEMAP, in_sitemap)
