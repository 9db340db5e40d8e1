"""Benefits: what a tier promises, and the ledger of what was used."""

from datetime import date

import pytest
from sqlalchemy import func, select

from portal.models import Benefit, BenefitUse, BenefitYear, EndReason
from tests.support.browser import data_to_submit, filled_in

YEAR = ("2026-01-01", "2027-01-01")


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to("2026-06-10T09:00:00+02:00", tick=False)


def used(session, benefit):
    return session.scalar(
        select(func.sum(BenefitUse.quantity)).where(BenefitUse.benefit_id == benefit.id)
    )


def drawn(page):
    """What the bar of a benefit shows: how much is left, and of how much."""
    bar = page.select_one("main progress")
    return bar["value"], bar["max"]


def test_staff_promise_something_change_it_and_withdraw_it(browser, session, make, gold):
    browser.sign_in(make.staff("membership"))
    answers = {
        "key": "tickets", "label_en": "Tickets", "label_nb": "Billetter", "quantity": "4",
        "year": "calendar", "rank": "1",
    }  # fmt: skip
    browser.fill("members.new_benefit", answers, id=gold.id)
    browser.fill("members.new_benefit", answers, expect=422, id=gold.id)
    row = session.scalar(select(Benefit))
    browser.fill("members.edit_benefit", {"quantity": "5", "key": "other"}, id=row.id)
    assert (row.quantity, row.key) == (5, "tickets")
    browser.fill("members.edit_benefit", {"withdrawn": "y"}, id=row.id)
    assert "Not promised any more" in browser.get("members.benefits", id=gold.id).main.text


def test_a_use_is_offered_only_where_something_is_promised(browser, make, member, silver):
    slug, button = member(YEAR).organisation.slug, "Note that a benefit was used"
    browser.sign_in(make.staff("membership"))
    assert button not in browser.get("members.membership", slug=slug).main.text
    make.Benefit(tier=silver)
    assert button in browser.get("members.membership", slug=slug).main.text


def test_what_is_used_is_counted_and_never_more_than_there_is(
    browser, session, make, member, silver
):
    row, tickets = member(YEAR), make.Benefit(tier=silver, quantity=2)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    page = browser.fill("members.use_benefit", {"quantity": "3"}, expect=422, **where)
    assert "Only 2 of it is left" in page.select_one("#quantity-error").text
    browser.fill("members.use_benefit", {"quantity": "2", "reference": "Summit"}, **where)
    page = browser.fill("members.use_benefit", {"quantity": "1"}, expect=422, **where)
    assert "It is used up." in page.select_one("#quantity-error").text
    browser.fill("members.use_benefit", {"quantity": "1", "goodwill": "y"}, **where)
    assert "0 of 2 tickets left" in browser.get("members.membership", **where).main.text
    browser.press("members.use_benefit", "Take back", **where)  # the latest: goodwill
    assert "0 of 2 tickets left" in browser.get("members.membership", **where).main.text
    assert drawn(browser.get("members.membership", **where)) == ("0", "2")
    first = session.scalar(select(BenefitUse).where(BenefitUse.reference == "Summit"))
    browser.send("members.take_back", id=first.id, **where)
    browser.send("members.take_back", expect=409, id=first.id, **where)
    page = browser.get("members.membership", **where)
    assert "2 of 2 tickets left" in page.main.text
    assert drawn(page) == ("2", "2")
    assert used(session, tickets) == 0


@pytest.mark.parametrize("day", ["2026-06-11", "2025-12-31"])
def test_nothing_is_used_on_a_day_to_come_or_before_membership(browser, make, member, silver, day):
    row = member(YEAR)
    make.Benefit(tier=silver)
    browser.sign_in(make.staff("membership"))
    answers = {"quantity": "1", "used_on": day}
    browser.fill("members.use_benefit", answers, expect=422, slug=row.organisation.slug)


def test_who_changes_kind_takes_along_what_was_used(browser, make, member, gold, silver):
    row = member(YEAR)
    for tier, quantity in ((silver, 2), (gold, 5)):
        make.Benefit(tier=tier, key="hours", quantity=quantity, year=BenefitYear.MEMBERSHIP)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.use_benefit", {"quantity": "2"}, **where)
    browser.fill("members.change_tier", {"tier": str(gold.id), "from_on": "2026-06-10"}, **where)
    assert "3 of 5 tickets left" in browser.get("members.membership", **where).main.text


def test_its_own_people_see_what_is_left_and_others_do_not(browser, make, member, silver):
    row = member(YEAR)
    make.Benefit(tier=silver)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.colleague(row.organisation, "member"))
    assert "4 of 4 tickets left" in browser.get("members.membership", **where).main.text
    browser.get("members.use_benefit", expect=403, **where)
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("members.use_benefit", expect=404, **where)


def test_a_use_that_is_sent_twice_is_counted_once(browser, session, make, member, silver):
    where, tickets = {"slug": member(YEAR).organisation.slug}, make.Benefit(tier=silver, quantity=2)
    browser.sign_in(make.staff("membership"))
    answers = filled_in(browser.get("members.use_benefit", **where).select_one("main form"))
    for _time in range(2):
        browser.send("members.use_benefit", answers, **where)
    assert used(session, tickets) == 1


def test_nothing_is_taken_back_once_the_membership_is_over(browser, session, make, member, silver):
    row, tickets = member(YEAR), make.Benefit(tier=silver)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.use_benefit", **where)
    row.ends_on, row.end_reason = date(2026, 6, 10), EndReason.DISSOLVED
    id = session.scalar(select(BenefitUse.id))
    page = browser.send("members.take_back", expect=409, id=id, **where)
    assert "This membership has ended." in page.text
    assert used(session, tickets) == 1


@pytest.mark.both_databases
def test_what_was_taken_back_has_no_button_for_it(browser, make, member, silver):
    where = {"slug": member(YEAR).organisation.slug}
    make.Benefit(tier=silver)
    browser.sign_in(make.staff("membership"))
    for _time in range(2):
        browser.fill("members.use_benefit", **where)
    browser.press("members.use_benefit", "Take back", **where)
    assert len(browser.get("members.use_benefit", **where).select("table form")) == 1


def test_what_the_kind_of_last_month_brought_is_still_noted(browser, session, make, gold):
    membership, june = make.Membership(), date(2026, 6, 1)
    make.MembershipPeriod(membership=membership, tier=gold, from_on=date(2025, 6, 1), to_on=june)
    make.MembershipPeriod(membership=membership, from_on=june, to_on=date(2027, 6, 1))
    stand, slug = make.Benefit(tier=gold, key="stand"), membership.organisation.slug
    browser.sign_in(make.staff("membership"))
    browser.fill("members.use_benefit", {"benefit": str(stand.id)}, slug=slug, expect=422)
    in_may = {"benefit": str(stand.id), "used_on": "2026-05-18"}
    browser.fill("members.use_benefit", in_may, slug=slug)
    assert used(session, stand) == 1


@pytest.mark.parametrize(
    ("page", "theirs", "mine"),
    [
        ("members.edit_tier", "votes", "rank"),
        ("members.edit_benefit", "quantity", "rank"),
        ("members.membership_terms", "grace_days", "notice_months"),
    ],
)
def test_an_older_form_shows_what_a_colleague_saved_before_it_replaces_that(
    browser, another_browser, make, gold, page, theirs, mine
):
    rows = {"members.edit_tier": gold, "members.edit_benefit": make.Benefit(tier=gold)}
    where = {"id": rows[page].id} if page in rows else {}
    browser.sign_in(make.staff("membership"))
    another_browser.sign_in(make.staff("membership"))

    def saved():
        return data_to_submit(browser.get(page, **where).select_one("main form"))

    older = saved() | {mine: "9"}
    another_browser.fill(page, {theirs: "7"}, **where)
    clash = browser.send(page, older, expect=409, **where)
    assert "7" in clash.select_one(f"#{theirs}").find_next(class_="theirs").text
    assert saved()[theirs] == "7"
    browser.send(page, data_to_submit(clash.select_one("main form")), **where)
    assert saved()[mine] == "9"


def test_the_suspension_of_another_member_takes_no_benefit_away(browser, make, member, silver):
    row, other = (member(("2026-01-01", "2027-01-01")) for _each in range(2))
    rest = {"from_on": date(2026, 3, 1), "to_on": date(2026, 4, 1)}
    make.FormerSuspension(membership_id=other.id, **rest)
    use = {"benefit": str(make.Benefit(tier=silver).id), "used_on": "2026-03-15", "quantity": "1"}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.use_benefit", use, slug=row.organisation.slug)
    browser.fill("members.use_benefit", use, slug=other.organisation.slug, expect=422)


def test_help_is_charged_by_its_corrected_day_whatever_else_was_merged_or_taken_back(
    browser, session, make, member, silver, time_machine
):
    row = member(("2026-03-01", "2027-01-01"))
    firm, benefit = row.organisation, make.Benefit(tier=silver, key="expert", quantity=20)
    benefit.withdrawn_on = date(2026, 6, 1)
    make.Membership(ends_on=date(2026, 5, 20), end_reason="merged")
    make.Membership(organisation=firm, ends_on=date(2026, 2, 1), end_reason="merged")
    request = make.HelpRequest(organisation=firm, item__benefit_key="expert", state="agreed")
    request.asked_on = request.agreed_on = date(2026, 4, 1)
    browser.sign_in(make.staff("membership", "programmes"))
    use = {"benefit": str(benefit.id), "used_on": "2026-04-01", "quantity": "1"}
    browser.fill("members.use_benefit", use, slug=firm.slug)
    browser.send("members.take_back", slug=firm.slug, id=session.scalar(select(BenefitUse.id)))
    steps = ("deliver", "05-04", 3), ("correct", "06-02", 0), ("correct", "05-05", 3)
    for step, day, charged in steps:
        time_machine.shift(60)
        browser.fill(f"initiatives.{step}", {"delivered_on": f"2026-{day}"}, id=request.id)
        assert used(session, benefit) == charged
