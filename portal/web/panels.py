"""Pages that show something of several rooms ask here, and know no room.

A room registers what it has to say: lines for the desk, panels for an organisation's page and
for the public home, entries for the sitemap and for the administrator's page.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from itertools import groupby
from typing import Protocol

from jinja2 import pass_context
from jinja2.runtime import Context
from markupsafe import Markup

from portal.core.wording import N_, Sentence
from portal.models import Actor, Organisation


@dataclass(frozen=True, kw_only=True)
class DeskItem:
    """One thing on somebody's desk: what, why, when, and where to go.

    `due` is when it must be done, `since` when it began to wait; `waits` sets apart what needs
    this person from what merely comes next. What is due soon comes first, then what has waited for
    longest, and then what is due later. An `outage` of the portal itself stands above them all.
    """

    title: Sentence
    why: Sentence
    endpoint: str
    values: Mapping[str, object] = field(default_factory=dict)
    due: datetime | None = None
    since: datetime | None = None
    waits: bool = True
    outage: bool = False


@dataclass(frozen=True, kw_only=True)
class Panel:
    """A part of a page: a template of the room's own and what it shows.

    Pages draw it with `show(panel)`; the template sees the context by name, beside what every
    page knows.
    """

    template: str
    rank: int
    context: Mapping[str, object]


class DeskLines(Protocol):
    """What a room puts on a desk."""

    def __call__(self, *, actor: Actor, now: datetime) -> Iterable[DeskItem]:
        """Return its lines for this person."""


class BesideDesk(Protocol):
    """What a room shows beside a desk."""

    def __call__(self, *, actor: Actor, now: datetime) -> Panel | None:
        """Return its panel for this person, if it has one."""


class AboutOrganisation(Protocol):
    """What a room has to say of an organisation."""

    def __call__(
        self, organisation: Organisation, *, actor: Actor | None, now: datetime
    ) -> Panel | None:
        """Return its panel for this visitor, if it has one."""


class OnHome(Protocol):
    """What a room shows on the public home."""

    def __call__(self, *, now: datetime) -> Panel | None:
        """Return its panel, if it has one."""


class OnPlainPage(Protocol):
    """What a room shows below the text of a plain page, such as the one about the cluster."""

    def __call__(self, key: str, *, now: datetime) -> Panel | None:
        """Return its panel for the page of this key, if it has one."""


class InSitemap(Protocol):
    """What a room lists for search engines."""

    def __call__(self, *, now: datetime) -> Iterable[str]:
        """Return the paths of its public pages."""


#: What is due within this time goes before what merely waits.
SOON = timedelta(days=14)

DESK: list[DeskLines] = []
DESK_PANELS: list[BesideDesk] = []
ORGANISATION: list[AboutOrganisation] = []
#: On the page that only an organisation's own people and staff open.
OWN_ORGANISATION: list[AboutOrganisation] = []
HOME: list[OnHome] = []
PLAIN_PAGE: list[OnPlainPage] = []
SITEMAP: list[InSitemap] = []


@dataclass(frozen=True, kw_only=True)
class AdminEntry:
    """A page that administrators or other staff reach from the administration.

    The rank says where it stands, and in which of the PARTS.
    """

    label: str
    about: str
    endpoint: str
    rank: int
    may: Callable[[Actor], bool]


ADMINISTRATION: list[AdminEntry] = []

# The parts of the administration, each with the rank that it begins at.
PARTS = (
    (0, N_("Programmes, events and news")),
    (10, N_("People and how they sign in")),
    (20, N_("Organisations")),
    (30, N_("What people ask for")),
    (45, N_("Personal data")),
    (50, N_("Membership")),
    (60, N_("The portal")),
)


def desk(actor: Actor, *, now: datetime) -> tuple[Sequence[DeskItem], Sequence[DeskItem]]:
    """Return what needs this person, the most urgent first, and what merely comes next."""
    lines = [line for room in DESK for line in room(actor=actor, now=now)]
    lines.sort(key=lambda line: (not line.outage, urgency(line, now=now)))
    return [line for line in lines if line.waits], [line for line in lines if not line.waits]


def urgency(line: DeskItem, *, now: datetime) -> tuple[int, datetime]:
    """Return what lines are sorted by: a day that is weeks away does not go before what waits."""
    if line.due is None:
        return 1, line.since or now
    return (0 if line.due <= now + SOON else 2), line.due


def of_desk(actor: Actor, *, now: datetime) -> Sequence[Panel]:
    """Return the panels beside a desk."""
    return sort_panels(room(actor=actor, now=now) for room in DESK_PANELS)


def of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Sequence[Panel]:
    """Return what each room has to say of an organisation to this visitor."""
    return sort_panels(room(organisation, actor=actor, now=now) for room in ORGANISATION)


def of_home(*, now: datetime) -> Sequence[Panel]:
    """Return what each room shows on the public home."""
    return sort_panels(room(now=now) for room in HOME)


def of_plain_page(key: str, *, now: datetime) -> Sequence[Panel]:
    """Return what each room shows on a plain page."""
    return sort_panels(room(key, now=now) for room in PLAIN_PAGE)


def sort_panels(panels: Iterable[Panel | None]) -> Sequence[Panel]:
    """Put the panels that there are in order."""
    return sorted((panel for panel in panels if panel), key=lambda panel: panel.rank)


def administration(actor: Actor) -> Sequence[tuple[str, Sequence[AdminEntry]]]:
    """Return the pages of the administration that this person may open, by part."""
    open_to = sorted((e for e in ADMINISTRATION if e.may(actor)), key=lambda entry: entry.rank)
    return [(part, list(entries)) for part, entries in groupby(open_to, key=part_of)]


def part_of(entry: AdminEntry) -> str:
    """Return the heading that a page of the administration stands under."""
    return next(label for first, label in reversed(PARTS) if first <= entry.rank)


@pass_context
def show(page: Context, panel: Panel) -> Markup:
    """Draw a panel in a page: in its language, for its reader."""
    template = page.environment.get_template(panel.template)
    known = {**page.get_all(), **panel.context, "panel": panel}
    parts = template.root_render_func(template.new_context(known, shared=True))
    return Markup("".join(parts))  # noqa: S704 - a template has escaped it already


#: The name of earlier versions, which other programs may use.
Line = DeskItem
