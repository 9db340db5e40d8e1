"""Staff mistype a price or a year, and put it right."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import EndReason, Membership, RenewalLine, RenewalRun, TierPrice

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


@pytest.fixture
def renewed(office, session, member, silver, work, time_machine):
    """The slug of a member that a run renewed for 130,000, five minutes ago."""
    slug = member(YEAR).organisation.slug
    set_price(office, silver, "130000", "2027-01-01")
    ending = {"last_from": "2026-12-01", "last_until": "2026-12-31", "tier": ""}
    office.fill("members.new_renewals", ending)
    work()
    office.press("members.renewal_run", "Renew 1 member", id=session.scalar(select(RenewalRun.id)))
    work()
    time_machine.move_to("2026-11-10T09:05:00+01:00", tick=False)
    return slug


def file_of_run(office, session):
    office.get("members.export_renewals", id=session.scalar(select(RenewalRun.id)), kind="csv")
    return office.response.text


def test_the_file_of_a_run_bills_no_period_that_was_replaced(office, session, silver, renewed):
    assert "130000" in file_of_run(office, session)
    office.press("members.membership", "Take the last period back", slug=renewed)
    office.fill("members.renew", {"tier": str(silver.id)}, slug=renewed)
    assert "130000" not in file_of_run(office, session)
    assert "The period was taken back." in file_of_run(office, session)


@pytest.mark.parametrize("first", ["2027-01-01", "2027-04-01"])
def test_the_file_of_a_run_names_a_change_of_kind(office, session, gold, renewed, first):
    office.fill("members.change_tier", {"tier": str(gold.id), "from_on": first}, slug=renewed)
    assert "It has another kind of membership in this period." in file_of_run(office, session)


def test_the_file_of_a_run_names_another_kind_and_an_end(office, session, gold, renewed):
    change = {"tier": str(gold.id), "from_on": "2027-01-01"}
    office.fill("members.change_tier", change, slug=renewed)
    membership = session.scalars(select(Membership)).one()
    membership.ends_on, membership.end_reason = date(2027, 10, 1), EndReason.MERGED
    assert "in this period. Its last day is 30" in file_of_run(office, session)


def test_a_mistyped_year_does_not_cost_a_lapsed_member_its_number(office, member, silver):
    membership = member(("2025-09-01", "2026-09-01"))
    answers, slug = {"tier": str(silver.id), "from_on": "2027-11-10"}, membership.organisation.slug
    page = office.fill("members.start_membership", answers, slug=slug, expect=422)
    assert "lost its member number" in page.select_one("#from_on-error").text
    assert membership.ends_on is None


def test_a_period_that_is_taken_back_leaves_the_price_of_the_others_in_the_run(
    office, session, member, silver, work
):
    slug, _other = (member(YEAR).organisation.slug for _each in range(2))
    set_price(office, silver, "130000", "2027-01-01")
    ending = {"last_from": "2026-12-01", "last_until": "2026-12-31", "tier": ""}
    office.fill("members.new_renewals", ending)
    work()
    office.press("members.renewal_run", "Renew 2 members", id=session.scalar(select(RenewalRun.id)))
    work()
    office.press("members.membership", "Take the last period back", slug=slug)
    assert set(session.scalars(select(RenewalLine.price_ore))) == {None, 130_000_00}


def test_a_renewal_in_a_mistyped_year_does_not_call_the_membership_lapsed(office, member, silver):
    slip = {"tier": str(silver.id), "from_on": "2037-01-01", "to_on": "2038-01-01"}
    page = office.fill("members.renew", slip, slug=member(YEAR).organisation.slug, expect=422)
    assert "By then it has lost its member number. Choose an earlier day" in page.text
