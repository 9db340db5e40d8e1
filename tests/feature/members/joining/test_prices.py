"""Prices by size and day, and what is promised: kept by staff, read by everybody."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import JoiningTerms, PriceBand, TierPrice, VatCode
from tests.factories.members import today

PRICE = {
    "band": "micro", "price_ore": "4 500,50", "vat_code": "standard", "from_on": "2026-01-01",
    "to_on": "2027-01-01",
}  # fmt: skip


@pytest.fixture
def gold(make):
    return make.MembershipTier(code="gold", name_en="Gold", name_nb="Gull")


def test_staff_set_a_price_and_let_it_end(browser, session, gold, staff):
    browser.sign_in(staff)
    browser.fill("members.tier_prices", PRICE | {"to_on": ""}, id=gold.id)
    row = session.scalars(select(TierPrice)).one()
    assert (row.band, row.price_ore, row.vat_code, row.from_on, row.to_on) == (
        PriceBand.MICRO, 450_050, VatCode.STANDARD, date(2026, 1, 1), None
    )  # fmt: skip
    assert "NOK 4,500.50" in browser.get("members.tier_prices", id=gold.id).main.text
    browser.fill("members.end_price", {"to_on": "2025-01-01"}, id=row.id, expect=422)
    browser.fill("members.end_price", {"to_on": "2030-01-01"}, id=row.id)
    assert session.scalars(select(TierPrice.to_on)).one() == date(2030, 1, 1)


@pytest.mark.parametrize(
    ("answers", "status"),
    [
        ({}, 422),
        ({"from_on": "2026-05-31", "to_on": ""}, 422),
        ({"from_on": "2025-01-01", "to_on": ""}, 422),
        ({"from_on": "2025-01-01", "to_on": "2026-01-02"}, 422),
        ({"from_on": "2025-01-01", "to_on": "2026-01-01"}, 302),
        ({"from_on": "2027-01-01", "to_on": ""}, 302),
        ({"band": "any"}, 302),
        ({"from_on": "2028-02-01", "to_on": "2028-01-01"}, 422),
        ({"from_on": "2028-02-01", "price_ore": "-1"}, 422),
        ({"from_on": "2028-02-01", "to_on": "", "price_ore": "0"}, 302),
    ],
)
def test_prices_of_one_size_never_overlap(
    browser, gold, staff, answers, status, session, time_machine
):
    time_machine.move_to("2026-06-01T09:00:00+02:00", tick=False)
    browser.sign_in(staff)
    browser.send("members.tier_prices", PRICE, id=gold.id)
    browser.send("members.tier_prices", PRICE | answers, id=gold.id, expect=status)
    assert len(session.scalars(select(TierPrice)).all()) == (2 if status == 302 else 1)


def test_a_new_price_ends_the_one_that_holds_before_it(browser, session, gold, staff):
    browser.sign_in(staff)
    first = today() + timedelta(days=30)
    browser.fill("members.tier_prices", PRICE | {"to_on": ""}, id=gold.id)
    browser.send("members.tier_prices", PRICE | {"from_on": first, "to_on": ""}, id=gold.id)
    ends = select(TierPrice.to_on).order_by(TierPrice.from_on)
    assert session.scalars(ends).all() == [first, None]


def test_a_price_is_taken_away_until_it_begins_or_a_period_uses_it(
    browser, session, make, gold, staff
):
    first = today() + timedelta(days=30)
    holds, typed = make.TierPrice(tier=gold, to_on=first), make.TierPrice(tier=gold, from_on=first)
    holds.created_at -= timedelta(days=40)
    browser.sign_in(staff)
    browser.send("members.take_away_price", id=holds.id, expect=409)
    member = make.Membership()
    period = make.MembershipPeriod(
        membership=member, tier=gold, from_on=first, to_on=first + timedelta(days=365)
    )
    browser.send("members.take_away_price", id=typed.id, expect=409)
    session.delete(period)
    browser.press("members.tier_prices", "Take away (Any size)", id=gold.id)
    assert session.scalars(select(TierPrice.id)).all() == [holds.id]


def test_a_price_that_began_today_is_taken_away_and_the_one_before_goes_on(
    browser, session, make, gold, staff
):
    right = make.TierPrice(tier=gold, band=PriceBand.MICRO)
    right.created_at -= timedelta(days=40)
    make.MembershipPeriod(membership=make.Membership(), tier=gold, from_on=today())
    browser.sign_in(staff)
    wrong = PRICE | {"price_ore": "60 000", "from_on": today(), "to_on": ""}
    browser.fill("members.tier_prices", wrong, id=gold.id)
    assert session.scalars(select(TierPrice.to_on).where(TierPrice.id == right.id)).one()
    browser.press("members.tier_prices", "Take away (Fewer than 10 people)", id=gold.id)
    assert session.execute(select(TierPrice.id, TierPrice.to_on)).all() == [(right.id, None)]


def test_everybody_reads_the_price_of_their_size(browser, make, gold):
    make.TierPrice(tier=gold, band=PriceBand.ANY, price_ore=900_000)
    make.TierPrice(tier=gold, band=PriceBand.LARGE, price_ore=4_000_000)
    make.TierPrice(tier=gold, band=PriceBand.MICRO, price_ore=1, to_on=today())
    begins = today() + timedelta(days=50)
    make.TierPrice(tier=gold, band=PriceBand.LARGE, price_ore=5, from_on=begins + timedelta(days=9))
    closed = make.MembershipTier(code="old", name_en="Old kind", rank=2, open_to_apply=False)
    make.TierPrice(tier=closed)
    text = browser.get("members.join").main.text
    assert "NOK 9,000" in text
    assert "NOK 40,000" in text
    assert "NOK 0.01" not in text
    assert "Old kind" not in text
    text = browser.get("members.join", size="micro").main.text
    assert "NOK 9,000" in text
    assert "NOK 40,000" not in text
    text = browser.get("members.join", size="large").main.text
    assert "NOK 40,000" in text
    assert "NOK 0.05" in text
    browser.get("members.join", size="enormous")
    browser.language = "nb"
    assert "Gull" in browser.get("members.join").main.text


def test_a_stranger_gets_a_page_that_can_be_kept(browser, gold):
    browser.get("members.join")
    assert "no-store" not in browser.response.headers["Cache-Control"]
    assert "Set-Cookie" not in browser.response.headers


def test_staff_say_what_is_promised(browser, session, gold, staff, make):
    browser.sign_in(staff)
    page = browser.get("members.joining_terms")
    assert page.select_one("#promised_days")["value"] == "14"
    answers = {"promised_days": "21", "answer_days": "3", "who_en": "Everybody"}
    browser.fill("members.joining_terms", answers, expect=422)
    browser.fill("members.joining_terms", answers | {"answer_days": "30"})
    assert "within 21 days" in browser.get("members.join").main.text
    kept = session.scalars(select(JoiningTerms)).one()
    assert (kept.answer_days, kept.two_approve, kept.who_en) == (30, False, "Everybody")
    browser.fill("members.joining_terms", {"promised_days": "7"})
    browser.send("members.joining_terms", answers | {"edited_version": "1"}, expect={409, 422})
    session.rollback()
    assert session.scalars(select(JoiningTerms.promised_days)).one() == 7


def test_prices_are_for_membership_staff(browser, make, gold):
    price = make.TierPrice(tier=gold)
    browser.sign_in(make.staff("programmes", "editor", "events"))
    browser.get("members.tier_prices", id=gold.id, expect=403)
    browser.get("members.end_price", id=price.id, expect=403)
    browser.get("members.joining_terms", expect=403)
    browser.get("members.joining_queue", expect=403)


def test_the_next_price_is_told_whatever_changes_before_or_after_it(browser, make, gold):
    soon, later, last = (today() + timedelta(days=days) for days in (10, 20, 30))
    make.TierPrice(tier=gold, band=PriceBand.MICRO, price_ore=100_000, from_on=soon)
    make.TierPrice(tier=gold, band=PriceBand.LARGE, price_ore=700_000, from_on=later, to_on=last)
    make.TierPrice(tier=gold, band=PriceBand.LARGE, price_ore=800_000, from_on=last)
    for size in ("large", ""):
        assert "7,000" in browser.get("members.join", size=size).main.text


def test_a_period_that_begins_after_a_price_ends_does_not_keep_it(browser, make, gold, staff):
    first, after = (today() + timedelta(days=number) for number in (30, 60))
    typed = make.TierPrice(tier=gold, from_on=first, to_on=after)
    make.MembershipPeriod(tier=gold, from_on=after, to_on=after + timedelta(days=365))
    browser.sign_in(staff)
    browser.send("members.take_away_price", id=typed.id)


@pytest.mark.parametrize("band", [PriceBand.ANY, PriceBand.MICRO])
def test_a_coming_price_excludes_vat(browser, make, gold, band):
    make.TierPrice(tier=gold, band=band, from_on=today() + timedelta(days=10))
    assert "12,000, excluding VAT" in browser.get("members.join").main.text


def test_a_price_to_end_excludes_vat(browser, make, gold, staff):
    price = make.TierPrice(tier=gold)
    browser.sign_in(staff)
    assert "12,000 a year, excluding VAT" in browser.get("members.end_price", id=price.id).main.text


@pytest.mark.parametrize(("hour", "status"), [(22, 409), (23, 302)])
def test_a_price_is_new_by_the_clusters_day(at, browser, make, gold, hour, status):
    at(datetime(2026, 2, 1, 12, tzinfo=UTC))
    entered = datetime(2026, 1, 1, hour, 30, tzinfo=UTC)
    price = make.TierPrice(tier=gold, from_on=date(2026, 1, 1), created_at=entered)
    browser.sign_in(make.staff("membership"))
    browser.send("members.take_away_price", id=price.id, expect=status)


@pytest.mark.parametrize(("size", "status"), [("micro", 302), ("large", 409)])
def test_a_period_with_a_price_for_its_size_does_not_keep_that_for_any(
    browser, make, gold, staff, size, status
):
    first = today() + timedelta(days=30)
    make.TierPrice(tier=gold, band=PriceBand.MICRO)
    typed = make.TierPrice(tier=gold, from_on=first)
    membership = make.Membership(organisation=make.Organisation(size=size))
    span = {"from_on": first, "to_on": first + timedelta(days=365)}
    make.MembershipPeriod(membership=membership, tier=gold, **span)
    browser.sign_in(staff)
    browser.send("members.take_away_price", id=typed.id, expect=status)


def test_what_is_free_has_no_vote_or_few_seats_says_so(browser, make):
    free = make.MembershipTier(about_en="For students.", votes=0, seats=1)
    make.TierPrice(tier=free, price_ore=0)
    by_size = make.MembershipTier(rank=2)
    make.TierPrice(tier=by_size)
    make.TierPrice(tier=by_size, band="micro", price_ore=0)
    offers = browser.get("members.join").select(".offer")
    first, second = (" ".join(offer.get_text(" ").split()) for offer in offers)
    assert "For students. Free A seat in the members’ assembly, without a vote" in first
    assert "1 person of yours takes part" in first
    assert "Fewer than 10 people Free Other sizes NOK 12,000" in second


def test_a_price_is_kept_by_no_period_of_another_kind_or_of_an_earlier_day(
    browser, session, make, gold, staff
):
    first = today() + timedelta(days=30)
    other = make.TierPrice(to_on=first)
    typed = make.TierPrice(tier=gold, from_on=first)
    make.MembershipPeriod(tier=other.tier, from_on=first)
    make.MembershipPeriod(tier=gold)
    browser.sign_in(staff)
    browser.send("members.take_away_price", id=typed.id)
    assert session.scalars(select(TierPrice.to_on)).all() == [first]


def test_a_period_keeps_the_price_for_any_size_where_its_own_does_not_hold(
    browser, make, gold, staff
):
    first = today() + timedelta(days=30)
    make.TierPrice(band=PriceBand.MICRO)
    make.TierPrice(tier=gold, band=PriceBand.MICRO, to_on=first)
    make.TierPrice(tier=gold, band=PriceBand.MICRO, from_on=first + timedelta(days=1))
    typed = make.TierPrice(tier=gold, from_on=first)
    make.MembershipPeriod(tier=gold, from_on=first)
    browser.sign_in(staff)
    browser.send("members.take_away_price", id=typed.id, expect=409)
