"""Memberships stay right through merges, late answers and periods that are taken back."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import MergeRecord, RenewalRun, SizeClass, TierRequest
from tests.support.browser import filled_in

YEAR, NEXT_YEAR = ("2026-01-01", "2027-01-01"), ("2027-01-01", "2028-01-01")
NEW_YEAR = date(2027, 1, 1)

pytestmark = pytest.mark.both_databases


@pytest.fixture(autouse=True)
def go(time_machine, browser, make):
    """Go to a day, signed in as somebody who looks after membership."""

    def to(day):
        time_machine.move_to(f"{day}T09:00:00+01:00", tick=False)
        browser.sign_in(make.staff("membership"))

    to("2026-11-10")
    return to


@pytest.fixture
def merge(browser, session, make):
    def both_agree(lost, kept):
        answers = {"called": kept.slug, "reason": "The same company.", "cause": "takeover"}
        browser.fill("members.merge_organisation", answers, slug=lost.slug)
        browser.sign_in(make.staff("membership"))
        proposed = select(MergeRecord.id).filter_by(answered_at=None)
        browser.send("members.approve_merge", id=session.scalar(proposed))

    return both_agree


@pytest.fixture
def look_up(browser, session, work):
    """Begin a run for those whose last day is in December."""

    def begin():
        window = {"last_from": "2026-12-01", "last_until": "2026-12-31", "tier": ""}
        browser.fill("members.new_renewals", window)
        work()
        return session.scalar(select(RenewalRun.id).order_by(RenewalRun.created_at.desc()))

    return begin


@pytest.fixture
def run(browser, look_up, work):
    def renew():
        browser.press("members.renewal_run", "Renew 1 member", id=look_up())
        work()

    return renew


@pytest.fixture
def ask(another_browser, session, make):
    def for_kind(row, tier, takes):
        another_browser.sign_in(make.colleague(row.organisation, "representative"))
        answers = {"tier": str(tier.id), "takes": takes}
        another_browser.fill("members.ask_about_membership", answers, slug=row.organisation.slug)
        return session.scalar(select(TierRequest.id))

    return for_kind


def prices(browser, row):
    """The amounts on the page of a membership, by their labels."""
    page = browser.get("members.membership", slug=row.organisation.slug)
    labels = [each for each in page.select("dt") if each.text.startswith("Price")]
    return {each.text: each.find_next("dd").text.split()[1] for each in labels}


def test_who_takes_a_period_back_under_notice_is_told_how_to_let_the_member_go(
    browser, member, go, run, look_up
):
    where = {"slug": member(YEAR).organisation.slug}
    go("2026-12-15")
    run()
    go("2027-01-05")
    browser.fill("members.resign", {"why": "We wanted no other year.", "sure": "y"}, **where)
    browser.press("members.membership", "Take the last period back", **where)
    assert "The notice keeps its last day" in browser.get("members.membership", **where).text
    browser.fill("members.end_membership", {"ends_on": "2027-01-05", "reason": "resigned"}, **where)
    go("2027-01-20")
    assert "Renew 1 member" not in browser.get("members.renewal_run", id=look_up()).main.text


def test_a_period_that_is_taken_back_takes_the_price_of_its_request_along(
    browser, make, member, silver, ask, go
):
    where = {"slug": (row := member(YEAR)).organisation.slug}
    make.TierPrice(tier=silver, band="micro")
    make.TierPrice(tier=silver, price_ore=9_000_000)
    browser.fill("members.tier_request", id=ask(row, silver, "next_period"))
    go("2026-11-12")
    browser.press("members.membership", "Take the last period back", **where)
    row.organisation.size = SizeClass.LARGE  # it was wrong, and so was the price
    browser.fill("members.renew", **where)
    go("2027-02-01")
    assert prices(browser, row)["Price"] == "90,000"


def test_a_request_that_a_run_answers_says_that_its_price_is_older(
    browser, make, member, silver, ask, go, run
):
    row, old = member(YEAR), make.TierPrice(tier=silver)
    ask(row, silver, "next_period")
    go("2026-12-01")
    old.to_on = NEW_YEAR
    make.TierPrice(tier=silver, from_on=NEW_YEAR, price_ore=2_000_000)
    run()
    go("2027-01-04")
    assert prices(browser, row) == {"Price": "20,000", "Price when it was asked for": "12,000"}


def test_a_change_that_is_agreed_to_after_new_year_tells_its_prices_apart(
    browser, make, member, gold, ask, go
):
    row = member(YEAR, NEXT_YEAR)
    make.TierPrice(tier=gold, to_on=NEW_YEAR)
    make.TierPrice(tier=gold, from_on=NEW_YEAR, price_ore=2_000_000)
    go("2026-12-22")
    id = ask(row, gold, "at_once")
    go("2027-01-04")
    browser.fill("members.tier_request", id=id)
    assert prices(browser, row) == {"Price": "20,000", "Price when it was asked for": "12,000"}


def test_a_merge_revives_no_proof_of_a_membership_that_lapsed_long_ago(
    browser, make, member, merge, work
):
    indicator = make.Indicator(calculation="committed_share")
    old, new = member(("2020-01-01", "2021-01-01"), agreement_on=date(2020, 1, 1)), member(YEAR)

    def formula():
        browser.send("label.read")
        work()
        return browser.get("label.indicator", id=indicator.id).main.text

    assert "project: 0 of 1" in formula()
    merge(new.organisation, old.organisation)
    assert "project: 0 of 1" in formula()


def test_a_merge_in_the_days_of_grace_keeps_the_proof(browser, make, member, merge, work, go):
    go("2027-01-20")
    indicator = make.Indicator(calculation="committed_share")
    lost, kept = member(YEAR, agreement_on=date(2026, 1, 1)), member(("2027-01-10", "2028-01-01"))
    merge(lost.organisation, kept.organisation)
    browser.send("label.read")
    work()
    assert "project: 1 of 1" in browser.get("label.indicator", id=indicator.id).main.text


def test_no_renewal_is_warned_of_where_the_notice_ends_with_the_period_that_stays(
    browser, make, member, time_machine
):
    time_machine.move_to("2026-12-10T09:00:00+01:00", tick=False)
    browser.sign_in(make.staff("membership"))
    row = member(("2026-01-01", "2027-01-01"), ("2027-01-01", "2028-01-01"))
    where = {"slug": row.organisation.slug}
    browser.fill("members.resign", {"why": "We want no other year.", "sure": "y"}, **where)
    browser.press("members.membership", "Take the last period back", **where)
    assert row.ends_on == row.periods[-1].to_on
    assert "a run can renew" not in browser.get("members.membership", **where).text


def test_a_member_asks_for_the_price_that_it_read(
    browser, another_browser, session, make, member, silver, go
):
    go("2026-12-01")
    company, form = member(YEAR).organisation, "main form[method=post]"
    make.TierPrice(tier=silver)
    another_browser.sign_in(make.colleague(company, "representative"))
    asking = "members.ask_about_membership"
    opened = filled_in(another_browser.get(asking, slug=company.slug).select_one(form))
    price = {"band": "any", "price_ore": "20000", "vat_code": "standard", "from_on": YEAR[1]}
    browser.fill("members.tier_prices", price, form="main form:not([action])", id=silver.id)
    page = another_browser.send(asking, opened, slug=company.slug, expect=422)
    assert session.scalars(select(TierRequest.price_ore)).all() == []
    assert "since you opened this page" in page.select_one("#tier-error").text
    assert "20,000" in page.main.text
    another_browser.send(asking, filled_in(page.select_one(form)), slug=company.slug)


def test_a_membership_that_ends_before_its_first_day_is_not_said_to_begin(browser, make):
    slug, tier = make.Organisation().slug, make.MembershipTier()
    period = {"tier": str(tier.id), "from_on": "2027-01-01"}
    leaves = {"reason": "resigned"}
    browser.fill("members.start_membership", period, slug=slug)
    browser.fill("members.end_membership", {"ends_on": "2027-01-02"} | leaves, slug=slug)
    assert "begins on 1 January 2027" in browser.get("members.membership", slug=slug).text
    browser.fill("members.end_membership", {"ends_on": "2027-01-01"} | leaves, slug=slug)
    page = browser.get("members.membership", slug=slug).text
    assert "Its last day is 31 December 2026" in page
    assert "begins on" not in page
