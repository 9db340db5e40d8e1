"""The list of the kinds of membership: how many members each has, and what it costs."""

from datetime import UTC, date, datetime
from uuid import UUID

from portal.models import PriceBand

YEAR = ("2026-01-01", "2027-01-01")


def table_rows(page):
    return [
        [cell.get_text(" ", strip=True) for cell in row.select("td, th")]
        for row in page.select("tbody tr")
    ]


def test_each_kind_tells_its_members_of_today_and_its_prices(
    browser, make, member, gold, silver, session, at
):
    at(datetime(2026, 6, 10, 12, tzinfo=UTC))
    for spans in ((YEAR,), (YEAR,), (("2024-01-01", "2025-01-01"),)):
        member(*spans, tier=gold)
    for band, price in (("any", 4_000_000), ("small", 1_250_000)):
        make.TierPrice(tier=gold, band=PriceBand.of(band), price_ore=price)
    over = {"from_on": date(2020, 1, 1), "to_on": date(2026, 1, 1)}
    make.TierPrice(tier=gold, band=PriceBand.of("micro"), price_ore=100, **over)
    make.TierPrice(tier=silver, price_ore=0)
    make.TierPrice(tier=gold, band=PriceBand.LARGE, price_ore=9_000_000, from_on=date(2027, 1, 1))
    silver.open_to_apply = False
    make.MembershipTier(code="bronze", name_en="Bronze", rank=3)
    browser.sign_in(make.staff("membership"))
    assert table_rows(browser.get("members.tiers")) == [
        [
            "Gold",
            "2",
            "NOK 12,500 to NOK 40,000, by size",
            "Offered",
        ],
        ["Silver", "0", "Free", "Not offered any more"],
        ["Bronze", "0", "No price yet", "Offered"],
    ]


def test_kinds_of_one_rank_stand_in_the_order_in_which_they_were_added(browser, make):
    for number, name in ((2, "Later"), (1, "Earlier")):
        make.MembershipTier(id=UUID(int=number), name_en=name)
    browser.sign_in(make.staff("membership"))
    assert [row[0] for row in table_rows(browser.get("members.tiers"))] == ["Earlier", "Later"]
