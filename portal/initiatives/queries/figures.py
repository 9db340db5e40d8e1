"""What an initiative, or the office, did for companies, year by year."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from sqlalchemy import (
    Integer,
    SQLColumnExpression,
    case,
    cast,
    extract,
    func,
    literal,
    select,
    union_all,
)
from sqlalchemy.orm import InstrumentedAttribute

from portal.core.amounts import half_up
from portal.extensions import db
from portal.models import AnySelect, CatalogueItem, HelpRequest, HelpUnit, Initiative

#: So many years are in the file, and so many on a page.
YEARS, ON_PAGE = 30, 5
COUNTED = ("requests", "companies", "hours", "delivered", "ratings", "points")


@dataclass(kw_only=True)
class YearOfHelp:
    """What companies asked for in a year, and what they were given in that year."""

    year: int
    requests: int = 0
    companies: int = 0
    hours: int = 0
    delivered: int = 0
    ratings: int = 0
    points: int = 0

    @property
    def rating(self) -> float | None:
        """How companies rated it on average, of five."""
        return half_up(self.points * 10 / self.ratings) / 10 if self.ratings else None


def latest_years(initiative: Initiative | None, *, today: date) -> Sequence[YearOfHelp]:
    """Return the figures of the latest years, or of all years where those have none."""
    since = date(today.year - ON_PAGE + 1, 1, 1)
    is_new = initiative is not None and initiative.created_at.date() >= since
    return years(initiative, since=since) or ([] if is_new else years(initiative))


def years(initiative: Initiative | None, *, since: date | None = None) -> Sequence[YearOfHelp]:
    """Return the figures of an initiative, or of the office, the latest year first."""
    figures: dict[int, YearOfHelp] = {}
    none = literal(0)
    request_counts = (func.count(), func.count(HelpRequest.organisation_id.distinct()))
    in_hours = case((CatalogueItem.unit == HelpUnit.HOURS, HelpRequest.delivered), else_=0)
    delivery_counts = (
        func.sum(in_hours), func.count(), func.count(HelpRequest.rating),
        func.coalesce(func.sum(HelpRequest.rating), 0),
    )  # fmt: skip
    both = union_all(
        by_year(
            initiative, HelpRequest.asked_on, *request_counts, none, none, none, none, since=since
        ),
        by_year(initiative, HelpRequest.delivered_on, none, none, *delivery_counts, since=since),
    ).limit(2 * YEARS)
    for year, *numbers in db.session.execute(both):
        of_year = figures.setdefault(year, YearOfHelp(year=year))
        for name, number in zip(COUNTED, numbers, strict=True):
            setattr(of_year, name, getattr(of_year, name) + int(number))
    return [figures[year] for year in sorted(figures, reverse=True)][:YEARS]


def by_year(
    initiative: Initiative | None,
    day: InstrumentedAttribute[date | None],
    *columns: SQLColumnExpression[object],
    since: date | None,
) -> AnySelect:
    """Select some columns for each year that a day of its requests lies in."""
    year = cast(extract("year", day), Integer)
    return (
        select(year.label("year"), *columns)
        .select_from(HelpRequest)
        .join(HelpRequest.item)
        .where(
            CatalogueItem.initiative_id == (initiative and initiative.id),
            day >= since if since else day.is_not(None),
        )
        .group_by(year)
    )
