"""A run of renewals: seen through first, done a lot at a time, stopped and gone on with."""

from datetime import date

import pytest
from sqlalchemy import func, select, update

from portal.cli.members import members as commands
from portal.members.memberships.service import renewal_runs
from portal.models import (
    AuditEvent,
    MembershipPeriod,
    MembershipYear,
    OutgoingMail,
    PriceBand,
    RenewalLine,
    RenewalOutcome,
    RenewalRun,
    RenewalState,
    TierPrice,
    TierRequest,
    VatCode,
)
from portal.platform.database import transaction
from tests.support.browser import data_to_submit, filled_in

WINDOW = {"last_from": "2026-12-01", "last_until": "2026-12-31", "tier": ""}
YEAR = ("2026-01-01", "2027-01-01")


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to("2026-11-10T09:00:00+01:00", tick=False)


@pytest.fixture
def staff(make):
    return make.staff("membership")


@pytest.fixture
def begun(browser, session, staff, work):
    """Begin a run, and have its members looked up."""

    def run(**answers):
        browser.sign_in(staff)
        browser.fill("members.new_renewals", WINDOW | answers)
        work()
        session.expire_all()
        return session.scalar(select(RenewalRun))

    return run


def periods(session):
    rows = select(MembershipPeriod.from_on, MembershipPeriod.to_on)
    return session.execute(rows.order_by(MembershipPeriod.from_on)).all()


@pytest.fixture
def everybody(session, make, member):
    """Make members of every kind that a run meets; return the first, who is renewed."""
    goes_on = member(YEAR, number=1)
    rolling = make.MembershipTier(code="r", year=MembershipYear.TWELVE_MONTHS)
    member(("2025-12-16", "2026-12-16"), tier=rolling, number=2)
    member(YEAR, number=3, ends_on=date(2027, 1, 1), end_reason="resigned")
    member(YEAR, number=4, suspended_from=date(2026, 10, 1))
    member(YEAR, number=5, organisation=make.Organisation(confirmed_at=None))
    member(YEAR, number=6)  # left out by hand
    member(YEAR, ("2027-01-01", "2028-01-01"), number=7)  # renewed already
    member(("2026-06-01", "2027-06-01"), number=8)  # outside the window
    size = goes_on.organisation.size.value
    for band, price in (("any", 900_000), (size, 450_000)):
        session.add(
            TierPrice(tier_id=goes_on.periods[0].tier_id, band=PriceBand.of(band), price_ore=price,
                      vat_code=VatCode.STANDARD, from_on=date(2020, 1, 1))
        )  # fmt: skip
    return goes_on


def test_a_run_shows_everybody_with_price_and_verdict(browser, session, everybody, begun):
    run = begun()
    assert run.state is RenewalState.READY
    first = browser.get("members.renewal_run", id=run.id).select_one("tbody tr")
    assert "4,500" in first.text
    rows = session.execute(
        select(RenewalLine.number, RenewalLine.verdict).order_by(RenewalLine.number)
    )
    assert rows.all() == [
        (1, "renew"), (2, "renew"), (3, "resigned"), (4, "suspended"), (5, "unconfirmed"),
        (6, "renew"),
    ]  # fmt: skip


def test_a_run_renews_who_is_not_left_out_and_tells_their_people(
    browser, session, make, everybody, begun, work, letters
):
    chair = make.colleague(everybody.organisation, "representative")
    make.colleague(everybody.organisation, "member", email="plain@example.org")
    run = begun()
    sixth = session.scalar(select(RenewalLine).where(RenewalLine.number == 6))
    browser.send("members.leave_out", id=run.id, line_id=sixth.id)
    page = browser.get("members.renewal_run", id=run.id)
    assert "Renew 2 members" in page.main.text
    browser.press("members.renewal_run", "Renew 2 members", id=run.id)
    assert "Memberships are being renewed" in browser.get("members.renewal_run", id=run.id).h1.text
    work()
    session.expire_all()
    assert (run.state, run.handled) == (RenewalState.DONE, 2)
    assert run.tallies["renewed"] == 2
    assert (date(2027, 1, 1), date(2028, 1, 1)) in periods(session)
    assert (date(2026, 12, 16), date(2027, 12, 16)) in periods(session)
    assert len(periods(session)) == 11
    assert "goes on" in letters(chair.email)[0].subject
    assert letters("plain@example.org") == []
    page = browser.get("members.renewal_run", id=run.id, show="renewed")
    assert len(page.select("tbody tr")) == 2
    assert [each.get_text(" ", strip=True) for each in page.select(".stat")] == [
        "2 renewed", "4 left out",
    ]  # fmt: skip
    browser.send("members.stop_renewals", expect=409, id=run.id)


def test_members_and_the_list_for_invoices_are_told_one_price_for_good(
    browser, session, make, everybody, begun, work, letters
):
    company = everybody.organisation
    chair = make.colleague(company, "representative")
    everybody.billing_email, everybody.invoice_reference = "bills@example.org", "PO 7"
    run = begun()
    browser.press("members.renewal_run", "Renew 3 members", id=run.id)
    work()
    assert "costs NOK\u00a04,500" in letters(chair.email)[0].text
    session.execute(update(TierPrice).values(price_ore=1))
    browser.get("members.export_renewals", id=run.id)
    first, _second, left_out, *_rest = browser.response.text.splitlines()[1:]
    assert first.endswith(";4500;25 % VAT;bills@example.org;PO 7;")
    assert left_out.endswith(";;;;;")


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("ends_on", "price", "remark"),
    [
        (None, "", "The period was taken back."),
        ("2027-01-01", "", "The last day of membership is 31 December 2026."),
        ("2027-07-01", "9000", "The last day of membership is 30 June 2027."),
        ("2028-01-01", "9000", ""),
    ],
)
def test_the_list_for_invoices_says_what_changed_since_the_run(
    browser, session, member, silver, begun, work, ends_on, price, remark
):
    where = {"slug": member(YEAR).organisation.slug}
    facts = {"band": PriceBand.ANY, "vat_code": VatCode.STANDARD, "from_on": date(2020, 1, 1)}
    session.add(TierPrice(tier_id=silver.id, price_ore=900_000, **facts))
    run = begun()
    browser.press("members.renewal_run", "Renew 1 member", id=run.id)
    work()
    if ends_on:
        browser.fill("members.end_membership", {"ends_on": ends_on, "reason": "resigned"}, **where)
    else:
        browser.press("members.membership", "Take the last period back", **where)
    assert remark in browser.get("members.renewal_run", id=run.id).text
    browser.get("members.export_renewals", id=run.id)
    cells = browser.response.text.splitlines()[1].split(";")
    assert (cells[7], " ".join(cells[-1].split())) == (price, remark)


def test_a_run_is_cut_short_and_goes_on_and_done_again_renews_nobody_twice(
    app, session, make, member, begun, browser, work, monkeypatch
):
    monkeypatch.setattr(renewal_runs, "LOT", 2)
    for number in range(5):
        member(YEAR, number=number + 1)
    run = begun()
    browser.press("members.renewal_run", "Renew 5 members", id=run.id)
    with app.app_context(), transaction():
        assert renewal_runs.renew_batch(run.id, now=run.moved_at)
    browser.send("members.stop_renewals", id=run.id)
    work()
    session.expire_all()
    assert (run.state, run.tallies["renewed"]) == (RenewalState.STOPPED, 2)
    browser.press("members.renewal_run", "Go on", id=run.id)
    work()
    work()
    session.expire_all()
    assert (run.state, run.tallies["renewed"]) == (RenewalState.DONE, 5)
    assert len(periods(session)) == 10
    renewed = select(func.count()).where(AuditEvent.action == "membership.renewed")
    assert session.scalar(renewed) == 5


def test_who_changed_meanwhile_is_not_renewed(session, browser, make, member, begun, work):
    stays, leaves = member(YEAR, number=1), member(YEAR, number=2)
    run = begun()
    leaves.ends_on, leaves.end_reason = date(2027, 1, 1), "resigned"
    browser.press("members.renewal_run", "Renew 2 members", id=run.id)
    work()
    session.expire_all()
    outcomes = select(RenewalLine.outcome).order_by(RenewalLine.number)
    assert session.scalars(outcomes).all() == [RenewalOutcome.RENEWED, RenewalOutcome.SKIPPED]
    assert [len(row.periods) for row in (stays, leaves)] == [2, 1]


def test_a_run_stops_when_whoever_started_it_may_no_longer(
    session, browser, make, member, begun, work, staff
):
    member(YEAR)
    run = begun()
    browser.press("members.renewal_run", "Renew 1 member", id=run.id)
    staff.state = "blocked"
    session.commit()
    work()
    session.expire_all()
    assert (run.state, len(periods(session))) == (RenewalState.STOPPED, 1)


def test_the_next_weeks_are_proposed_and_nobody_gets_a_second_year_ahead(
    browser, session, member, begun, staff
):
    browser.sign_in(staff)
    form = browser.get("members.new_renewals")
    proposed = [form.select_one(f"[name=last_{end}]")["value"] for end in ("from", "until")]
    assert proposed == ["2026-09-11", "2026-12-22"]  # the first lapses today
    member(YEAR, ("2027-01-01", "2028-01-01"), number=1)  # renewed already
    member(("2026-06-01", "2027-06-01"), number=2)
    run = begun(last_until="2027-12-31")
    assert session.scalars(select(RenewalLine.number)).all() == [2]
    page = browser.get("members.renewal_run", id=run.id)
    assert "who have their next period already are left out" in page.main.text


def test_a_run_that_is_thrown_away_renews_nobody(session, browser, member, begun, work):
    member(YEAR)
    run = begun()
    browser.press("members.renewal_run", "Throw the run away", id=run.id)
    page = browser.get("members.renewal_run", id=run.id).main.text
    assert "This run was thrown away." in page
    assert "to renew" not in page
    assert "To be renewed" not in page
    browser.send("members.start_renewals", {"edited_version": run.version}, expect=409, id=run.id)
    work()
    assert len(periods(session)) == 1


def test_the_command_says_what_it_would_do_and_does_it(app, session, member, staff):
    for number in range(3):
        member(YEAR, number=number + 1)
    session.commit()
    window = ["renew", "--from", "2026-12-01", "--until", "2026-12-31"]
    told = app.test_cli_runner().invoke(commands, [*window, "--dry-run"])
    assert "To be renewed: 3" in told.output
    assert "Nobody was renewed." in told.output
    assert len(periods(session)) == 3
    told = app.test_cli_runner().invoke(commands, window)
    assert "Renewed: 3" in told.output, told.output
    session.commit()
    assert len(periods(session)) == 6
    assert session.scalar(select(func.count(OutgoingMail.id))) == 0  # they have no people


def test_the_command_keeps_to_one_kind(app, session, member, staff, gold):
    member(YEAR)
    session.commit()
    line = ["renew", "--from", "2026-12-01", "--until", "2026-12-31", "--tier"]
    told = app.test_cli_runner().invoke(commands, [*line, "platinum"])
    assert "There is no kind of membership with the code platinum." in told.output
    assert app.test_cli_runner().invoke(commands, [*line, gold.code]).exit_code == 0
    assert len(periods(session)) == 1


@pytest.mark.parametrize("change", ["kind", "organisation"])
def test_who_has_another_kind_or_was_merged_since_the_preview_is_not_renewed(
    session, browser, make, member, begun, work, gold, change
):
    row = member(YEAR)
    run = begun()
    if change == "kind":
        browser.fill("members.change_tier", {"tier": str(gold.id)}, slug=row.organisation.slug)
    else:
        row.organisation = make.Organisation()
    browser.press("members.renewal_run", "Renew 1 member", id=run.id)
    work()
    session.expire_all()
    assert session.scalar(select(RenewalLine.outcome)) is RenewalOutcome.SKIPPED


@pytest.mark.both_databases
def test_the_preview_warns_of_who_asks_for_another_kind(
    session, browser, make, member, begun, silver, gold
):
    def warnings():
        return browser.get("members.renewal_run", id=run.id).select(".banner--wait a")

    asker = {"asked_by_id": make.Person().id, "takes": "next_period"}
    stays, changes = member(YEAR), member(YEAR)
    session.add(TierRequest(membership=stays, tier=silver, **asker))
    run = begun()
    assert not warnings()
    session.add(TierRequest(membership=changes, tier=gold, **asker))
    assert [link["href"] for link in warnings()] == ["/admin/membership/requests"]


def test_a_run_answers_who_asked_for_the_period_that_it_gives(
    session, browser, make, member, begun, work, silver, gold
):
    asker = {"asked_by_id": make.Person().id, "takes": "next_period"}
    members = ((member(YEAR), silver), (member(YEAR), gold))
    requests = [TierRequest(membership=row, tier=tier, **asker) for row, tier in members]
    session.add_all(requests)
    browser.press("members.renewal_run", "Renew 2 members", id=begun().id)
    work()
    session.expire_all()
    assert [each.state for each in requests] == ["granted", "asked"]


@pytest.mark.both_databases
def test_who_would_lapse_before_their_notice_is_over_is_renewed_to_its_last_day(
    browser, session, make, member, silver, begun, work, letters, time_machine
):
    time_machine.move_to("2026-12-10T09:00:00+01:00", tick=False)
    make.TierPrice(tier=silver, from_on=date(2020, 1, 1))
    leaves = member(YEAR, ends_on=date(2027, 6, 10), end_reason="resigned")
    in_grace = member(YEAR, ends_on=date(2027, 3, 2), end_reason="resigned")
    chair = make.colleague(leaves.organisation, "representative")
    run = begun()
    assert "Renew one membership" in browser.get("site.desk").text
    form = browser.get("members.renew", slug=leaves.organisation.slug)
    assert form.select_one("[name=to_on]")["value"] == "2027-06-10"
    browser.press("members.renewal_run", "Renew 1 member", id=run.id)
    assert browser.get("members.renewal_run", id=run.id).main.h2.text == "0 of 1 member"
    work()
    [letter] = letters(chair.email)
    assert "It is the last period" in letter.text
    assert "This period costs" not in letter.text
    assert (len(in_grace.periods), periods(session)[-1]) == (1, (date(2027, 1, 1), leaves.ends_on))


def test_a_run_that_is_begun_twice_is_there_once(browser, session, staff):
    browser.sign_in(staff)
    answers = filled_in(browser.get("members.new_renewals").select_one("main form"))
    for _time in range(2):
        browser.send("members.new_renewals", answers)
    assert len(session.scalars(select(RenewalRun)).all()) == 1


def test_a_run_for_one_kind_leaves_the_others_out(session, member, gold, begun):
    member(YEAR)
    row = member(YEAR, tier=gold)
    begun(tier=str(gold.id))
    assert session.scalars(select(RenewalLine.membership_id)).all() == [row.id]


def test_who_leaves_a_member_out_stays_on_the_page(browser, member, begun, work):
    for number in range(1, 29):
        member(YEAR, number=number)
    run = begun()
    first = browser.get("members.renewal_run", id=run.id, show="renew")
    form = browser.open("GET", first.select_one("a[rel=next]")["href"]).select_one("tbody form")
    browser.open("POST", form["action"], data=data_to_submit(form), expect=302)
    assert len(browser.open("GET", browser.response.location).select("tbody tr")) == 2
    browser.press("members.renewal_run", "Renew 27 members", id=run.id)
    work()
    assert not browser.get("members.renewal_run", id=run.id, show="renew").select("tbody tr")


def test_a_run_takes_who_is_on_the_last_day_of_grace_and_not_who_has_lapsed(session, member, begun):
    member(("2025-09-11", "2026-09-11"), number=1)  # which lapses today
    member(("2025-09-12", "2026-09-12"), number=2)
    begun(last_from="2026-09-01")
    assert session.scalars(select(RenewalLine.number)).all() == [2]


@pytest.mark.parametrize("change", ["suspended", "unconfirmed"])
def test_who_is_suspended_or_unconfirmed_since_the_preview_is_not_renewed(
    session, browser, member, begun, work, change
):
    row = member(YEAR)
    run = begun()
    if change == "suspended":
        row.suspended_from = date(2026, 11, 10)
    else:
        row.organisation.confirmed_at = None
    browser.press("members.renewal_run", "Renew 1 member", id=run.id)
    work()
    session.expire_all()
    assert session.scalar(select(RenewalLine.outcome)) is RenewalOutcome.SKIPPED
    assert len(row.periods) == 1


def test_who_lapsed_and_applied_since_the_preview_is_not_renewed(
    browser, session, make, member, silver, work, time_machine
):
    time_machine.move_to("2027-01-20T09:00:00+01:00", tick=False)
    row = member(YEAR)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.new_renewals", {"last_from": "2026-12-01", "last_until": "2026-12-31"})
    work()
    time_machine.move_to("2027-04-10T09:00:00+01:00", tick=False)
    boss = make.colleague(row.organisation)
    draft = make.MembershipApplication(organisation=row.organisation, applicant=boss, tier=silver)
    browser.sign_in(boss)
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    browser.sign_in(make.staff("membership"))
    browser.press("members.renewal_run", "Renew 1 member", id=session.scalar(select(RenewalRun.id)))
    work()
    browser.fill("members.approve_joining", id=draft.id)
    assert draft.state == "approved"
