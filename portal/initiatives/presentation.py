"""What an initiative did, as the rows of a file."""

from collections.abc import Iterator, Sequence

from portal.core.wording import N_
from portal.initiatives.queries.figures import YearOfHelp
from portal.platform.language import translate

HEADINGS = (
    N_("Year"), N_("Requests"), N_("Companies"), N_("Delivered"), N_("Hours"), N_("Ratings"),
    N_("Rating of 5"),
)  # fmt: skip


def year_rows(years: Sequence[YearOfHelp]) -> Iterator[Sequence[object]]:
    """Yield the headings, then a row for each year."""
    yield [translate(heading) for heading in HEADINGS]
    for each in years:
        yield (
            each.year, each.requests, each.companies, each.delivered, each.hours, each.ratings,
            each.rating,
        )  # fmt: skip
