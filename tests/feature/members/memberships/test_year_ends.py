"""Requests, notice, gaps and second runs around the end of a period."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.members.memberships.jobs import announce_status_changes
from portal.models import MembershipPeriod, RenewalRun, TierRequest, TierRequestState


@pytest.fixture
def go(time_machine):
    return lambda day: time_machine.move_to(f"{day}T09:00:00+01:00", tick=False)


@pytest.fixture
def row(go, member):
    """Silver for 2026."""
    go("2026-10-01")
    return member(("2026-01-01", "2027-01-01"))


@pytest.fixture
def rep(make, row):
    return make.colleague(row.organisation, "representative")


@pytest.fixture
def as_staff(browser, make, row):
    staff = make.staff("membership")

    def fill(endpoint, answers, **values):
        browser.sign_in(staff)
        return browser.fill(endpoint, answers, **(values or {"slug": row.organisation.slug}))

    return fill


@pytest.fixture
def as_member(browser, row, rep):
    def fill(endpoint, answers):
        browser.sign_in(rep)
        browser.fill(endpoint, answers, slug=row.organisation.slug)

    return fill


@pytest.fixture
def ask(session, as_member):
    def send(tier, takes):
        as_member("members.ask_about_membership", {"tier": str(tier.id), "takes": takes})
        return session.scalars(select(TierRequest)).one()

    return send


@pytest.fixture
def run(browser, session, work, as_staff):
    def renew(last_day="2026-12-31"):
        answers = {"last_from": last_day, "last_until": last_day, "tier": ""}
        as_staff("members.new_renewals", answers, expect=302)
        work()
        id = session.scalar(select(RenewalRun.id).order_by(RenewalRun.created_at.desc()))
        browser.press("members.renewal_run", "Renew 1 member", id=id)
        work()
        return id

    return renew


@pytest.fixture
def page(browser, row, rep):
    def read():
        browser.sign_in(rep)
        found = browser.get("members.membership", slug=row.organisation.slug)
        return " ".join(found.main.text.split())

    return read


@pytest.fixture
def mails(letters, rep):
    return lambda: " ".join(" ".join(f"{m.subject} {m.text}" for m in letters(rep.email)).split())


def kinds(session):
    periods = session.scalars(select(MembershipPeriod).order_by(MembershipPeriod.from_on))
    return [(period.tier.code, str(period.from_on)) for period in periods]


@pytest.mark.parametrize("asks_first", [False, True])
def test_an_answer_after_new_year_is_about_the_year_that_was_asked_for(
    session, go, gold, ask, run, as_staff, asks_first
):
    request = ask(gold, "next_period") if asks_first else None
    go("2026-11-10")
    run()
    go("2026-12-22")
    request = request or ask(gold, "next_period")
    go("2027-01-04")
    as_staff("members.tier_request", {}, id=request.id)
    assert kinds(session) == [("silver", "2026-01-01"), ("gold", "2027-01-01")]


def test_a_change_at_once_that_outlived_its_period_is_given_by_a_renewal(go, gold, ask, as_staff):
    request = ask(gold, "at_once")
    go("2027-01-04")
    refused = as_staff("members.tier_request", {}, id=request.id, expect=409)
    assert "Renew the membership first" in refused.text
    as_staff("members.renew", {"tier": str(gold.id)})
    assert request.state is TierRequestState.GRANTED


def test_a_change_of_kind_by_hand_answers_the_request_for_it(gold, ask, as_staff):
    request = ask(gold, "at_once")
    as_staff("members.change_tier", {"tier": str(gold.id)})
    assert request.state is TierRequestState.GRANTED


def test_a_planned_change_of_kind_is_not_the_next_period(session, gold, ask, as_staff):
    as_staff("members.change_tier", {"tier": str(gold.id), "from_on": "2026-12-01"})
    as_staff("members.tier_request", {}, id=ask(gold, "next_period").id)
    assert kinds(session)[1:] == [("gold", "2026-12-01"), ("gold", "2027-01-01")]


def test_the_price_of_next_year_is_not_shown_for_this(make, go, gold, ask, as_staff, page):
    new_year = date(2027, 1, 1)
    make.TierPrice(tier=gold, price_ore=1_800_000, from_on=date(2020, 1, 1), to_on=new_year)
    make.TierPrice(tier=gold, price_ore=2_500_000, from_on=new_year)
    go("2026-10-02")
    request = ask(gold, "next_period")
    go("2026-10-20")
    as_staff("members.tier_request", {}, id=request.id)
    as_staff("members.change_tier", {"tier": str(gold.id)})
    assert "18,000" in page()


@pytest.mark.both_databases
def test_a_period_that_two_runs_gave_is_priced_in_the_second(browser, make, go, silver, row, run):
    make.TierPrice(tier=silver, price_ore=900_000)
    first = run()
    browser.press("members.membership", "Take the last period back", slug=row.organisation.slug)
    go("2026-10-02")
    priced = []
    for id in (first, run()):
        browser.get("members.export_renewals", id=id, kind="csv")
        priced.append("9000" in browser.response.text)
    assert priced == [False, True]


def test_the_rest_of_a_year_is_not_said_to_cost_a_whole(make, silver, row, run, mails):
    make.TierPrice(tier=silver, price_ore=900_000)
    row.periods[0].to_on = date(2027, 5, 1)
    run("2027-04-30")
    assert "A whole year costs NOK 9,000" in mails()


def test_notice_shows_in_the_days_of_grace(make, go, as_member, page):
    make.MembershipTerms(resignation="notice", notice_months=3)
    go("2026-10-15")
    as_member("members.resign", {"why": "We move.", "sure": "y"})
    go("2027-01-05")
    assert "The last day of membership is 14 January 2027" in page()


def test_notice_by_a_lapsed_member_ends_it_at_once(make, go, row, as_member):
    make.MembershipTerms(resignation="notice", notice_months=3)
    go("2027-06-10")
    as_member("members.resign", {"why": "We move.", "sure": "y"})
    assert row.ends_on == date(2027, 6, 10)


def test_a_gap_before_the_next_period_is_not_counted(go, as_staff, run_job_on, page, mails):
    as_staff("members.renew", {"from_on": "2027-07-01"})
    run_job_on(announce_status_changes, "2027-01-01")
    assert "1 March 2027" in mails()
    assert "counts until 1 March 2027" in page()
    go("2027-04-01")
    assert "The membership begins on 1 July 2027" in page()


@pytest.mark.parametrize("from_on", ["2027-01-01", "2027-03-09", "2027-03-10"])
def test_a_lapsed_member_hears_once_that_it_counts_again(
    go, as_staff, run_job_on, letters, rep, from_on
):
    run_job_on(announce_status_changes, "2027-03-09")
    go("2027-03-10")
    as_staff("members.renew", {"from_on": from_on})
    run_job_on(announce_status_changes, "2027-03-11")
    assert ["counts again" in letter.subject for letter in letters(rep.email)] == [True]


@pytest.mark.parametrize(("takes", "state"), [("next_period", "granted"), ("at_once", "asked")])
def test_another_kind_next_year_answers_only_the_request_for_that(
    gold, ask, run, as_staff, takes, state
):
    request = ask(gold, takes)
    run()
    as_staff("members.change_tier", {"tier": str(gold.id), "from_on": "2027-01-01"})
    assert request.state == state


def test_a_gap_within_the_days_of_grace_lets_nothing_lapse(go, as_staff, page):
    as_staff("members.renew", {"from_on": "2027-01-15"})
    go("2027-01-05")
    assert "1 March 2027" not in page()


def test_a_lapsed_member_that_is_started_again_hears_of_it(go, silver, as_staff, mails):
    go("2027-03-10")
    as_staff("members.start_membership", {"tier": str(silver.id), "from_on": "2027-03-05"})
    assert "counts again" in mails()


def test_an_exclusion_is_taken_back_by_staff_alone(browser, make, go, row, rep, as_staff, mails):
    make.MembershipTerms(two_exclude=False)
    as_staff("members.exclude", {"reason": "Debts."})
    go("2026-10-20")
    browser.sign_in(rep)
    browser.send("members.withdraw_notice", slug=row.organisation.slug, expect=409)
    browser.sign_in(make.staff("membership"))
    browser.press("members.membership", "Take the exclusion back", slug=row.organisation.slug)
    assert row.ends_on is None
    assert "stays a member" in mails()


def test_a_lapse_after_a_long_suspension_names_no_day_that_is_over(row, rep, run_job_on, mails):
    row.suspended_from, row.suspended_to = date(2026, 11, 1), date(2029, 6, 1)
    run_job_on(announce_status_changes, "2029-06-01")
    assert "Whoever joins again gets a new number." in mails()


def test_an_exclusion_taken_back_after_the_period_asks_for_a_renewal(
    browser, make, go, row, rep, as_staff, mails
):
    make.MembershipTerms(two_exclude=False)
    as_staff("members.exclude", {"reason": "Debts."})
    go("2027-04-20")
    browser.sign_in(make.staff("membership"))
    slug = row.organisation.slug
    browser.press("members.membership", "Take the exclusion back", slug=slug)
    page = browser.get("members.membership", slug=slug).text
    for text in (page, mails()):
        assert "counts again once it is renewed" in " ".join(text.split())
        assert "The membership goes on" not in text
    assert "Took the exclusion back" in browser.get("members.organisation", slug=slug).text


def test_other_staff_do_not_read_why_a_member_was_excluded(browser, make, row, as_staff):
    make.MembershipTerms(two_exclude=False)
    as_staff("members.exclude", {"reason": "Suspected fraud."})
    assert "Suspected" in browser.get("members.organisation", slug=row.organisation.slug).text
    browser.sign_in(make.staff("events"))
    assert "Suspected" not in browser.get("members.organisation", slug=row.organisation.slug).text


def test_who_takes_an_exclusion_back_is_warned_that_a_notice_is_gone(
    browser, make, row, as_staff, as_member
):
    make.MembershipTerms(two_exclude=False)
    as_member("members.resign", {"why": "We move.", "sure": "y"})
    as_staff("members.exclude", {"reason": "Debts."})
    page = browser.get("members.membership", slug=row.organisation.slug)
    assert page.select_one("[data-confirm*='If it had given notice, enter that end again.']")
