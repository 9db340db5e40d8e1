"""What was agreed, told or counted stays so when prices, kinds or the membership change."""

import csv
from datetime import date

import pytest
from sqlalchemy import select

from portal.members.memberships.queries.benefits import promised_benefit
from portal.models import (
    BenefitUse,
    EndReason,
    RenewalLine,
    RenewalRun,
    SizeClass,
    TierRequest,
    members_on,
)
from tests.support.browser import filled_in
from tests.support.statements import recorded_statements

YEAR, NEXT_YEAR = ("2026-01-01", "2027-01-01"), ("2027-01-01", "2028-01-01")
NEW_YEAR = date(2027, 1, 1)


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to("2026-11-10T09:00:00+01:00", tick=False)


@pytest.fixture
def staff(browser, make):
    """The browser of somebody who looks after membership."""
    browser.sign_in(make.staff("membership"))
    return browser


@pytest.fixture
def run_of(staff, session, work):
    """Look up who runs out in December; renew them after `meanwhile`."""

    def run(meanwhile=lambda: None):
        window = {"last_from": "2026-12-01", "last_until": "2026-12-31", "tier": ""}
        staff.fill("members.new_renewals", window)
        work()
        meanwhile()
        row = session.scalar(select(RenewalRun))
        staff.press("members.renewal_run", "Renew 1 member", id=row.id)
        work()
        session.expire_all()
        return row

    return run


def price_on_page(browser, make, row):
    browser.sign_in(make.colleague(row.organisation))
    page = browser.get("members.membership", slug=row.organisation.slug)
    return page.find("dt", string="Price").find_next("dd").text.replace("\xa0", " ")


def register(browser, day):
    """Kind, status, first and last day of everybody in the register of a day."""
    browser.get("members.export_register", day=day, show="all", kind="csv")
    return [row[2:] for row in csv.reader(browser.response.text.splitlines()[1:], delimiter=";")]


@pytest.mark.both_databases
def test_a_new_price_is_not_that_of_a_period_that_runs(browser, make, member, silver):
    make.TierPrice(tier=silver, to_on=date(2026, 7, 1))
    make.TierPrice(tier=silver, from_on=date(2026, 7, 1), price_ore=2_000_000)
    assert "12,000" in price_on_page(browser, make, member(YEAR))
    from_a_list = member(("2015-01-01", "2027-01-01"))  # it began before there were prices
    assert "20,000" in price_on_page(browser, make, from_a_list)
    make.TierPrice(tier=silver, band="micro", price_ore=700_000)
    assert "7,000" in price_on_page(browser, make, from_a_list)


def test_staff_read_the_price_within_the_budget_of_a_page(staff, make, member, silver):
    make.TierPrice(tier=silver)
    slug = member(YEAR).organisation.slug
    staff.get("members.membership", slug=slug)
    with recorded_statements() as statements:
        staff.get("members.membership", slug=slug)
    assert len(statements) <= 12


@pytest.mark.both_databases
def test_a_member_reads_the_price_that_its_renewal_told(
    browser, make, member, silver, run_of, time_machine
):
    row = member(YEAR)
    make.TierPrice(tier=silver, band="micro")
    make.TierPrice(tier=silver, price_ore=9_000_000, vat_code="zero")
    run_of()
    row.organisation.size = SizeClass.LARGE
    time_machine.move_to("2027-02-01T09:00:00+01:00", tick=False)
    assert price_on_page(browser, make, row) == "NOK 12,000 a year, excluding VAT (25 % VAT)"


@pytest.mark.both_databases
@pytest.mark.parametrize("takes", ["at_once", "next_period"])
def test_a_member_reads_the_price_for_which_it_asked(
    staff, another_browser, session, make, member, gold, time_machine, takes
):
    row = member(YEAR)
    make.TierPrice(tier=gold, band="micro")
    make.TierPrice(tier=gold, price_ore=9_000_000)
    another_browser.sign_in(make.colleague(row.organisation, "representative"))
    answers = {"tier": str(gold.id), "takes": takes}
    another_browser.fill("members.ask_about_membership", answers, slug=row.organisation.slug)
    staff.fill("members.tier_request", id=session.scalar(select(TierRequest.id)))
    row.organisation.size = SizeClass.LARGE
    if takes == "next_period":
        time_machine.move_to("2027-02-01T09:00:00+01:00", tick=False)
    assert "12,000" in price_on_page(another_browser, make, row)


def test_who_asks_for_a_kind_at_once_was_shown_the_price_that_is_kept(
    browser, session, make, member, gold
):
    where = {"slug": (row := member(YEAR)).organisation.slug}
    make.TierPrice(tier=gold, to_on=NEW_YEAR)
    make.TierPrice(tier=gold, from_on=NEW_YEAR, price_ore=2_000_000)
    browser.sign_in(make.colleague(row.organisation, "representative"))
    offered = browser.get("members.ask_about_membership", **where).main.text
    browser.fill(
        "members.ask_about_membership", {"tier": str(gold.id), "takes": "at_once"}, **where
    )
    assert session.scalar(select(TierRequest.price_ore)) == 1_200_000
    assert "12,000" in offered
    assert "20,000" in offered


@pytest.mark.both_databases
def test_a_price_that_nobody_was_told_is_not_in_the_list_for_invoices(
    staff, make, member, silver, run_of, time_machine
):
    member(YEAR)
    run = run_of()
    time_machine.shift(60)
    make.TierPrice(tier=silver, from_on=NEW_YEAR)
    staff.get("members.export_renewals", id=run.id)
    assert staff.response.text.splitlines()[1].endswith("Renewed;;;;;")


def test_who_took_notice_back_since_the_preview_gets_no_short_period(session, member, run_of):
    row = member(YEAR, ends_on=date(2027, 5, 10), end_reason=EndReason.RESIGNED)

    def stay():
        row.ends_on = row.end_reason = None

    run_of(meanwhile=stay)
    assert session.scalar(select(RenewalLine.outcome)) == "skipped"
    assert [period.to_on for period in row.periods] == [NEW_YEAR]


def test_a_change_of_kind_is_not_taken_back_over_a_period_entered_anew(
    staff, member, gold, time_machine
):
    where = {"slug": member(YEAR, NEXT_YEAR).organisation.slug}
    staff.fill("members.change_tier", {"tier": str(gold.id)}, **where)
    time_machine.shift(60)
    staff.press("members.membership", "Take the last period back", **where)
    staff.fill("members.renew", **where)
    other = member(YEAR, NEXT_YEAR).organisation
    staff.fill("members.change_tier", {"tier": str(gold.id)}, slug=other.slug)
    staff.send("members.take_back_tier_change", expect=409, **where)
    staff.press("members.membership", "Take the last period back", **where)
    staff.press("members.membership", "Take the change of kind back", **where)


@pytest.mark.both_databases
def test_who_came_back_had_lapsed_in_the_days_between(staff, member):
    row = member(("2025-01-01", "2026-01-01"))
    before = register(staff, "2026-06-01")
    assert before == [["Silver", "Lapsed", "2025-01-01", "2025-12-31"]]
    answers = {"from_on": "2026-12-01", "to_on": "2028-01-01"}
    staff.fill("members.renew", answers, slug=row.organisation.slug)
    assert register(staff, "2026-06-01") == before
    assert register(staff, "2026-11-10")[0][1] == "Starts later"


@pytest.mark.both_databases
def test_the_register_names_no_day_after_a_membership_ended(staff, member):
    member(YEAR, NEXT_YEAR, ends_on=date(2026, 11, 1), end_reason=EndReason.EXCLUDED)
    for day in ("2026-11-10", "2027-02-01"):
        assert register(staff, day) == [["Silver", "Excluded", "2026-01-01", "2026-10-31"]]


@pytest.fixture
def suspended_twice(staff, member):
    """A member that was suspended in February, and will be again."""
    row = member(YEAR, suspended_from=date(2026, 2, 1), suspended_to=date(2026, 3, 1))
    staff.fill("members.suspend", {"from_on": "2026-12-01"}, slug=row.organisation.slug)
    return row


@pytest.mark.both_databases
def test_a_second_suspension_makes_nobody_a_member_during_the_first(session, suspended_twice):
    for day, count in ((date(2026, 2, 10), 0), (date(2026, 3, 1), 1)):
        assert len(session.scalars(members_on(day, day)).all()) == count


def test_no_benefit_is_used_in_a_suspension_that_another_followed(
    staff, make, silver, suspended_twice
):
    make.Benefit(tier=silver)
    where = {"slug": suspended_twice.organisation.slug}
    page = staff.fill("members.use_benefit", {"used_on": "2026-02-10"}, expect=422, **where)
    assert "or was suspended" in page.select_one("#used_on-error").text


def test_help_in_a_suspension_that_another_followed_is_no_benefit(
    app, session, make, silver, suspended_twice
):
    key, id = make.Benefit(tier=silver).key, suspended_twice.organisation_id
    session.commit()
    with app.app_context():
        assert promised_benefit(id, key, day=date(2026, 2, 10)) is None
        assert promised_benefit(id, key, day=date(2026, 3, 1)) is not None


def test_who_orders_the_kinds_is_told_that_it_decides_who_reads_news(staff, gold):
    page = staff.get("members.edit_tier", id=gold.id)
    hint = page.select_one("#rank")["aria-describedby"]
    assert "also what is published already" in page.find(id=hint).text


def test_the_price_of_the_next_period_is_not_that_of_this_one(
    staff, another_browser, session, make, member, silver
):
    row = member(YEAR)
    make.TierPrice(tier=silver, to_on=NEW_YEAR)
    make.TierPrice(tier=silver, from_on=NEW_YEAR, price_ore=2_000_000)
    another_browser.sign_in(make.colleague(row.organisation, "representative"))
    another_browser.fill("members.ask_about_membership", slug=row.organisation.slug)
    staff.fill("members.tier_request", id=session.scalar(select(TierRequest.id)))
    assert "12,000" in price_on_page(another_browser, make, row)


def test_a_benefit_is_noted_on_a_day_of_the_kind_before(
    browser, session, make, member, gold, silver
):
    row = member(("2025-01-01", "2025-06-01"))
    make.MembershipPeriod(
        membership=row, tier=gold, from_on=date(2025, 6, 1), to_on=date(2099, 1, 1)
    )
    before = make.Benefit(tier=silver, key="tickets", quantity=2)
    make.Benefit(tier=gold, key="tickets", quantity=4)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.use_benefit", {"used_on": "2025-05-20"}, slug=row.organisation.slug)
    assert session.scalar(select(BenefitUse.benefit_id)) == before.id


def test_an_old_button_about_a_notice_takes_no_exclusion_back(staff, another_browser, make, member):
    make.MembershipTerms(two_exclude=False)
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    staff.fill("members.resign", {"why": "We move.", "sure": "y"}, **where)
    button = staff.get("members.membership", **where).find("button", string="Take the notice back")
    another_browser.sign_in(make.staff("membership"))
    another_browser.fill("members.exclude", {"reason": "Broke the statutes."}, **where)
    staff.send("members.withdraw_notice", filled_in(button.parent), expect=409, **where)
    assert row.end_reason is EndReason.EXCLUDED
    staff.press("members.membership", "Take the exclusion back", **where)
    assert row.ends_on is None


def test_no_notice_is_given_for_another_last_day_than_was_read(browser, make, member, time_machine):
    time_machine.move_to("2027-01-10T09:00:00+01:00", tick=False)
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.colleague(row.organisation))
    page = browser.get("members.resign", **where)
    assert "The membership ends at once." in page.main.text
    answers = filled_in(page.select_one("main form")) | {"why": "We move.", "sure": "y"}
    make.MembershipPeriod(membership=row, from_on=NEW_YEAR, to_on=date(2028, 1, 1))
    page = browser.send("members.resign", answers, expect=422, **where)
    assert "The last day of membership is 31 December 2027." in page.main.text
    assert row.ends_on is None
    browser.send("members.resign", filled_in(page.select_one("main form")), **where)
    assert (row.ends_on, row.end_note) == (date(2028, 1, 1), "We move.")
