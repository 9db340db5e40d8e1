"""Filters of the public list of members: what can be chosen, and who has it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, ScalarSelect, Select, and_, select, true
from sqlalchemy.orm import aliased

from portal.core.alphabet import name_key, search_words
from portal.core.vocabulary import Word
from portal.extensions import db
from portal.models import (
    Organisation,
    OrganisationService,
    Service,
    ServiceSide,
    SizeClass,
    Tag,
    organisation_tag as tagged,
)
from portal.models.members.membership import shown_to_all
from portal.platform import language
from portal.platform.cluster import counting_days
from portal.platform.names import are_called
from portal.platform.paging import Order, PageOfRows, page, select_count

OrganisationInTown = aliased(Organisation)
BY_NAME = Order(Organisation.name_key, Organisation.id)
#: The filters by query parameter, and the enums of those that have one.
NAMES = ("name", "sector", "offers", "seeks", "size", "place")
WORDS: Mapping[str, type[Word]] = {"size": SizeClass, "offers": Service, "seeks": Service}
#: No key of ours is longer, and no more towns are offered.
LONGEST_KEY, MOST_TOWNS = 80, 2_000
#: What more organisations than these have is common.
COMMON = 2_000


@dataclass(frozen=True, kw_only=True)
class Town:
    """A town to choose, by its key and as it is written."""

    key: str
    label: str


def read_filters(parameters: Mapping[str, str]) -> dict[str, str]:
    """Read what was chosen from an address; what cannot be chosen is left out."""
    values = {name: parameters.get(name, "")[:LONGEST_KEY].strip() for name in NAMES}
    known = {
        name: value
        for name, value in values.items()
        if value and (name not in WORDS or value in {word.value for word in WORDS[name]})
    }
    return known | ({"place": name_key(known["place"])} if "place" in known else {})


def directory(filters: Mapping[str, str], mark: str | None, *, now: datetime) -> PageOfRows:
    """Return a page of the members that chose to be shown and fit, by name."""
    fits = [matches_filter(name, value) for name, value in sorted(filters.items())]
    # first what was chosen, then whether it is a member: SQLite asks of each in this order
    rows = select(Organisation).where(*fits, *shown_to_all(*counting_days(now=now)))
    return page(rows, BY_NAME, mark)


def matches_filter(name: str, value: str) -> ColumnElement[bool]:
    """Return what is true of an organisation that has what was chosen.

    A size that an organisation does not show is not found either. What is common is asked of each
    organisation in the order of names; what few have is gathered first. Either way a page reads
    some thousands of rows at most, however many members there are.
    """
    if name == "name":
        return is_named(value)
    if name == "size":
        return Organisation.shows_size.is_(true()) & (Organisation.size == SizeClass.of(value))
    if name == "place":
        return Organisation.place_key == value
    those = select_with(name, value)
    if (db.session.scalar(select_count(those, up_to=COMMON + 1)) or 0) <= COMMON:
        return Organisation.id.in_(those)
    return those.where(those.selected_columns[0] == Organisation.id).exists()


def is_named(typed: str) -> ColumnElement[bool]:
    """Return what is true of an organisation whose public name has every word typed.

    The words that staff find it by are also of its name in full, its number and its website, which
    its page may not show.
    """
    public = (Organisation.name_key.contains(word, autoescape=True) for word in search_words(typed))
    return and_(are_called(typed, Organisation.id, found_in="organisation"), *public)


def select_with(name: str, value: str) -> Select[UUID]:
    """Select the organisations in a sector, or with a service that they offer or seek."""
    if name == "sector":
        sector = select(Tag.id).where(Tag.key == value).scalar_subquery()
        return select(tagged.c.organisation_id).where(tagged.c.tag_id == sector)
    side = ServiceSide.OFFERED if name == "offers" else ServiceSide.SOUGHT
    return select(OrganisationService.organisation_id).where(
        OrganisationService.service == Service.of(value), OrganisationService.side == side
    )


def sectors() -> Sequence[Tag]:
    """Return the sectors to choose from, by their names in the reader's language."""
    return sorted(
        db.session.scalars(select(Tag)),
        key=lambda tag: name_key(language.localized_text(tag, "label")),
    )


def towns(*, now: datetime) -> Sequence[Town]:
    """Return the towns of all public members.

    Each is found from the one before it by a step through an index: reading the towns of all
    organisations to find the few that differ would cost more the more there are.
    """
    public = shown_to_all(*counting_days(now=now))
    first = select(next_town(*public, Organisation.place_key > "").label("key"))
    town = first.cte("town", recursive=True)
    step = select(next_town(*public, Organisation.place_key > town.c.key))
    town = town.union_all(step.where(town.c.key.is_not(None)))
    label = (
        select(OrganisationInTown.place)
        .where(OrganisationInTown.listed.is_(true()), OrganisationInTown.place_key == town.c.key)
        .order_by(OrganisationInTown.place_key, OrganisationInTown.name_key, OrganisationInTown.id)
        .limit(1)
        .scalar_subquery()
    )
    rows = select(town.c.key, label).where(town.c.key.is_not(None)).limit(MOST_TOWNS)
    return [Town(key=key, label=name) for key, name in db.session.execute(rows)]


def next_town(*conditions: ColumnElement[bool]) -> ScalarSelect[str]:
    """Select the first town for which something is true."""
    rows = select(Organisation.place_key).where(*conditions)
    return (
        rows.order_by(Organisation.place_key)
        .limit(1)
        .correlate_except(Organisation)
        .scalar_subquery()
    )
