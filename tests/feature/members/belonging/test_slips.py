"""Staff mistype a price or a year, and put it right."""

import pytest
from sqlalchemy import select

from portal.models import RenewalRun, TierPrice

YEAR = ("2026-01-01", "2027-01-01")


@pytest.fixture
def office(browser, make, time_machine):
    time_machine.move_to("2026-11-10T09:00:00+01:00", tick=False)
    browser.sign_in(make.staff("membership"))
    return browser


def set_price(office, tier, amount, first):
    price = {"band": "any", "price_ore": amount, "vat_code": "standard", "from_on": first}
    office.fill("members.tier_prices", price, id=tier.id)


def test_a_price_with_a_past_first_day_is_taken_away_while_it_is_new(office, session, silver):
    set_price(office, silver, "130000", "2026-11-01")
    office.press("members.tier_prices", "Take away (Any size)", id=silver.id)
    assert session.scalars(select(TierPrice)).all() == []


def test_the_file_of_a_run_bills_no_period_that_was_replaced(
    office, session, member, silver, gold, work
):
    slug = member(YEAR).organisation.slug
    set_price(office, silver, "130000", "2027-01-01")
    ending = {"last_from": "2026-12-01", "last_until": "2026-12-31", "tier": ""}
    office.fill("members.new_renewals", ending)
    work()
    run_id = session.scalar(select(RenewalRun.id))
    office.press("members.renewal_run", "Renew 1 member", id=run_id)
    work()
    office.press("members.membership", "Take the last period back", slug=slug)
    office.send("members.take_away_price", id=session.scalar(select(TierPrice.id)))
    office.fill("members.renew", {"tier": str(gold.id)}, slug=slug)
    office.get("members.export_renewals", id=run_id, kind="csv")
    assert "130000" not in office.response.text
    assert "It has another kind of membership for this period." in office.response.text


def test_a_mistyped_year_does_not_cost_a_lapsed_member_its_number(office, member, silver):
    membership = member(("2025-09-01", "2026-09-01"))
    answers, slug = {"tier": str(silver.id), "from_on": "2027-11-10"}, membership.organisation.slug
    page = office.fill("members.start_membership", answers, slug=slug, expect=422)
    assert "lost its member number" in page.select_one("#from_on-error").text
    assert membership.ends_on is None
