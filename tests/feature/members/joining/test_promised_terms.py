"""What the public page promises of votes and prices is what a member gets."""

from datetime import date

import pytest

from portal.models import PriceBand, VotesCounted

NEW_YEAR = date(2027, 1, 1)


@pytest.fixture
def kind(make, time_machine):
    time_machine.move_to("2026-05-11T09:00:00+02:00", tick=False)
    return make.MembershipTier(votes=3)


def text_of(page):
    return " ".join(page.main.text.split())


@pytest.mark.parametrize(
    ("counted", "promise"),
    [(VotesCounted.ONE_EACH, "1 vote in"), (VotesCounted.BY_TIER, "3 votes")],
)
def test_the_votes_are_those_that_count(browser, make, kind, counted, promise):
    make.MembershipTerms(votes_counted=counted)
    assert promise in text_of(browser.get("members.join"))


def test_the_end_of_a_price_for_a_size_is_announced(browser, make, kind):
    since = {"tier": kind, "from_on": date(2026, 1, 1)}
    make.TierPrice(band=PriceBand.MICRO, price_ore=2_000_00, to_on=NEW_YEAR, **since)
    make.TierPrice(band=PriceBand.ANY, price_ore=10_000_00, **since)
    assert "From 1 January 2027: NOK 10,000" in text_of(browser.get("members.join", size="micro"))


def test_a_coming_price_says_which_sizes_it_is_for(browser, make, kind):
    since = {"tier": kind, "from_on": date(2026, 1, 1)}
    make.TierPrice(band=PriceBand.MICRO, price_ore=2_000_00, **since)
    make.TierPrice(band=PriceBand.ANY, price_ore=10_000_00, to_on=NEW_YEAR, **since)
    make.TierPrice(tier=kind, band=PriceBand.ANY, price_ore=12_000_00, from_on=NEW_YEAR)
    assert "From 1 January 2027, Other sizes: NOK 12,000" in text_of(browser.get("members.join"))


@pytest.mark.parametrize(("band", "warns"), [("any", True), ("micro", False)])
def test_staff_hear_that_no_price_follows_a_passing_one(browser, make, kind, band, warns):
    make.TierPrice(tier=kind, band=PriceBand.ANY, from_on=date(2026, 1, 1))
    browser.sign_in(make.staff("membership"))
    summer = {"band": band, "price_ore": "5000", "vat_code": "standard"}
    summer |= {"from_on": "2026-06-01", "to_on": "2026-09-01"}
    browser.send("members.tier_prices", summer, id=kind.id)
    page = text_of(browser.get("members.tier_prices", id=kind.id))
    assert ("From 1 September 2026 a price is missing" in page) is warns


def test_staff_hear_of_a_gap_before_the_next_price(browser, make, kind):
    make.TierPrice(tier=kind, band=PriceBand.ANY, from_on=date(2026, 1, 1), to_on=date(2026, 9, 1))
    browser.sign_in(make.staff("membership"))
    later = {"band": "any", "price_ore": "5000", "vat_code": "standard", "from_on": "2026-09-02"}
    browser.send("members.tier_prices", later, id=kind.id)
    page = text_of(browser.get("members.tier_prices", id=kind.id))
    assert "From 1 September 2026 a price is missing" in page


def test_staff_hear_that_a_price_is_missing_today(browser, make, kind):
    price = make.TierPrice(tier=kind, band=PriceBand.ANY, from_on=date(2026, 1, 1))
    browser.sign_in(make.staff("membership"))
    browser.send("members.end_price", {"to_on": "2026-02-01"}, id=price.id)
    assert "a price is missing" in text_of(browser.get("members.tier_prices", id=kind.id))
