"""What everybody may read before they ask for anything: kinds, prices, promises."""

from collections.abc import Mapping, Sequence
from datetime import date

from flask import render_template, request
from flask.typing import ResponseReturnValue

from portal.members.blueprint import bp
from portal.members.memberships.queries import prices as prices_queries, terms as terms_queries
from portal.members.memberships.rules import applications
from portal.models import PriceBand, SizeClass, TierPrice
from portal.platform.cluster import today
from portal.web.access import everyone, request_time


@bp.get("/join")
@everyone
def join() -> ResponseReturnValue:
    """Show the kinds of membership side by side: what each brings, and what it costs whom."""
    day = today(now=request_time())
    size = read_size(request.args.get("size", ""))
    offers = prices_queries.offers(today=day)
    ids = [tier.id for tier in offers.tiers]
    return render_template(
        "members/applications/join.html",
        promise=prices_queries.joining_terms(),
        terms=terms_queries.terms(),
        tiers=offers.tiers,
        benefits=offers.benefits,
        prices={id: price_text(offers.prices.get(id, ()), size, day=day) for id in ids},
        size=size,
        sizes=list(SizeClass),
    )


def read_size(typed: str) -> SizeClass | None:
    """Read a size; what is none of ours narrows nothing."""
    return SizeClass.of(typed) if typed in set(SizeClass) else None


def price_text(
    prices: Sequence[TierPrice], size: SizeClass | None, *, day: date
) -> dict[str, Sequence[object]]:
    """Return the prices of a kind in force for a size, and those to come with their day."""
    if size is None:
        now = {row.band: row for row in prices if applications.in_force(row, today=day)}
        latest_first = sorted(prices, key=lambda row: row.from_on, reverse=True)
        coming = sort_by_size({row.band: row for row in latest_first if row.from_on > day})
        return {"now": sort_by_size(now), "coming": [(row.from_on, row) for row in coming]}
    price = applications.price_for(prices, size, today=day)
    days = sorted(
        {each for row in prices for each in (row.from_on, row.to_on) if each and each > day}
    )
    later = ((each, applications.price_for(prices, size, today=each)) for each in days)
    changes = [(each, row) for each, row in later if row and row is not price]
    return {"now": [price] if price else [], "coming": changes[:1]}


def sort_by_size(by_band: Mapping[PriceBand, TierPrice]) -> list[TierPrice]:
    """Return prices from the smallest size to the largest, that of any size last."""
    bands = [*(PriceBand.of(size.value) for size in SizeClass), PriceBand.ANY]
    return [by_band[band] for band in bands if band in by_band]
