"""A member asks for another year or another kind; staff agree with one press, or say why not."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.members.memberships.jobs import announce_status_changes
from portal.models import (
    MembershipPeriod,
    Person,
    RenewalRun,
    TierRequest,
    TierRequestState,
    TierRequestTakes,
)
from tests.feature.members.memberships.test_renewals import WINDOW

YEAR = ("2026-01-01", "2027-01-01")
AT_ONCE, NEXT = "at_once", "next_period"


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to("2026-06-10T09:00:00+02:00", tick=False)


@pytest.fixture
def request_tier(browser, session, make, silver, gold):
    """Let a representative ask for Gold, and return what was asked."""

    def ask(row, takes=AT_ONCE, tier=gold):
        browser.sign_in(make.colleague(row.organisation, "representative"))
        answers = {"tier": str(tier.id), "takes": takes, "message": "We grow."}
        browser.fill("members.ask_about_membership", answers, slug=row.organisation.slug)
        session.rollback()
        return session.scalar(select(TierRequest).order_by(TierRequest.id.desc()))

    return ask


def kinds(session, row):
    spans = select(MembershipPeriod.tier_id, MembershipPeriod.from_on, MembershipPeriod.to_on)
    mine = spans.where(MembershipPeriod.membership_id == row.id)
    session.rollback()
    return session.execute(mine.order_by(MembershipPeriod.from_on)).all()


def test_a_kind_is_asked_for_with_its_price_and_staff_agree_with_one_press(
    browser, session, make, member, request_tier, letters, silver, gold
):
    make.TierPrice(tier=gold, price_ore=1_800_000)
    row, staff = member(YEAR), make.staff("membership")
    where = {"slug": row.organisation.slug}
    wish = request_tier(row)
    assert (wish.price_ore, wish.takes) == (1_800_000, TierRequestTakes.AT_ONCE)
    page = browser.get("members.membership", **where).main.text
    assert "With us" in page
    assert "Renew or change the kind" not in page
    [told] = letters(staff.email)
    assert "We grow." in told.text
    assert f"/admin/membership/requests/{wish.id}" in told.text
    browser.sign_in(staff)
    assert "another kind of membership" in browser.get("site.desk").main.text
    assert row.organisation.display_name in browser.get("members.tier_requests").main.text
    browser.fill("members.tier_request", {}, id=wish.id)
    assert kinds(session, row) == [
        (silver.id, date(2026, 1, 1), date(2026, 6, 10)),
        (gold.id, date(2026, 6, 10), date(2027, 1, 1)),
    ]
    browser.send("members.tier_request", {"from_on": "2026-06-10"}, expect=409, id=wish.id)
    assert row.organisation.display_name not in browser.get("members.tier_requests").main.text


def test_who_asked_hears_of_it_and_so_do_those_who_hear_of_the_membership(
    browser, session, make, member, request_tier, letters
):
    row = member(YEAR)
    chair = make.colleague(row.organisation)
    make.colleague(row.organisation, "member", email="plain@example.org")
    wish = request_tier(row)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.decline_tier_request", {"reason": "Gold is full."}, id=wish.id)
    session.expire_all()
    assert wish.state is TierRequestState.DECLINED
    assert "Gold is full." in letters(chair.email)[0].text
    assert letters("plain@example.org") == []
    browser.sign_in(chair)
    page = browser.get("members.membership", slug=row.organisation.slug)
    assert "Gold is full." in page.main.text


@pytest.mark.parametrize("tier", ["silver", "gold"])
def test_the_next_period_is_of_the_kind_that_was_asked_for(
    browser, session, member, make, request_tier, request, silver, tier
):
    wanted, row = request.getfixturevalue(tier), member(YEAR)
    wish = request_tier(row, NEXT, wanted)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=wish.id)
    assert kinds(session, row) == [
        (silver.id, date(2026, 1, 1), date(2027, 1, 1)),
        (wanted.id, date(2027, 1, 1), date(2028, 1, 1)),
    ]
    asked_again = {"tier": str(wanted.id), "takes": NEXT}
    browser.sign_in(make.colleague(row.organisation))
    where = {"slug": row.organisation.slug}
    browser.fill("members.ask_about_membership", asked_again, expect=422, **where)


def test_a_period_that_is_renewed_already_changes_its_kind(
    browser, session, member, make, request_tier, silver, gold
):
    row = member(YEAR, ("2027-01-01", "2028-01-01"))
    wish = request_tier(row, NEXT)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=wish.id)
    assert [each[0] for each in kinds(session, row)] == [silver.id, gold.id]


def test_who_lapsed_asks_for_a_period_from_today_and_hears_of_it_once(
    browser, session, member, make, request_tier, silver, run_job_on, letters
):
    row = member(("2025-01-01", "2026-01-01"))
    wish = request_tier(row, NEXT, silver)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=wish.id)
    assert kinds(session, row)[1] == (silver.id, date(2026, 6, 10), date(2027, 1, 1))
    browser.press("members.membership", "Take the last period back", slug=row.organisation.slug)
    again = request_tier(row, NEXT, silver)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=again.id)
    run_job_on(announce_status_changes, "2026-06-11")
    assert len(letters(session.get_one(Person, wish.asked_by_id).email)) == 2  # one for each answer


def test_where_two_decide_the_second_carries_it_out(
    browser, session, make, member, request_tier, silver, gold
):
    gold.two_approve = True
    session.commit()
    row = member(YEAR)
    wish = request_tier(row)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=wish.id)
    assert "already" in browser.get("members.tier_request", id=wish.id).main.text
    browser.send("members.tier_request", {"from_on": "2026-06-10"}, expect=409, id=wish.id)
    assert len(kinds(session, row)) == 1
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=wish.id)
    assert [each[0] for each in kinds(session, row)] == [silver.id, gold.id]


def test_it_is_taken_back_by_its_own_people_and_asked_once_at_a_time(
    browser, session, make, member, request_tier, gold
):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    wish = request_tier(row)
    answers = {"tier": str(gold.id), "takes": AT_ONCE}
    browser.send("members.ask_about_membership", answers, expect=409, **where)
    browser.press("members.membership", "Take it back", **where)
    session.expire_all()
    assert wish.state is TierRequestState.WITHDRAWN
    browser.send("members.withdraw_tier_request", expect=409, id=wish.id, **where)
    again = request_tier(row)
    browser.sign_in(make.colleague(row.organisation, "member"))
    browser.send("members.withdraw_tier_request", expect=403, id=again.id, **where)
    browser.sign_in(make.colleague(make.Organisation()))
    browser.send("members.withdraw_tier_request", expect=404, id=again.id, **where)


def test_what_makes_no_sense_is_not_asked_for(browser, make, member, silver, gold):
    runs, over = member(YEAR), member(("2025-01-01", "2026-06-01"))
    browser.sign_in(make.colleague(runs.organisation))
    same = {"tier": str(silver.id), "takes": AT_ONCE}
    where = {"slug": runs.organisation.slug}
    browser.fill("members.ask_about_membership", same, expect=422, **where)
    browser.fill("members.resign", {"why": "x", "sure": "y"}, **where)
    page = browser.get("members.membership", **where)
    assert [each.text.strip() for each in page.select(".btn-primary")] == ["Take the notice back"]
    wish = {"tier": str(gold.id), "takes": NEXT}
    browser.send("members.ask_about_membership", wish, expect=409, **where)
    browser.sign_in(make.colleague(over.organisation))
    at_once = {"tier": str(gold.id), "takes": AT_ONCE}
    where = {"slug": over.organisation.slug}
    browser.send("members.ask_about_membership", at_once, expect=422, **where)


def test_who_gave_notice_meanwhile_is_not_renewed_and_may_take_it_back(
    browser, session, make, member, request_tier, silver
):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    wish = request_tier(row, NEXT)
    browser.fill("members.resign", {"why": "x", "sure": "y"}, **where)
    chair = make.colleague(row.organisation)
    browser.sign_in(make.staff("membership"))
    assert row.organisation.display_name not in browser.get("members.tier_requests").main.text
    page = browser.send("members.tier_request", expect=409, id=wish.id)
    assert "Take the notice back first" in page.text
    assert len(kinds(session, row)) == 1
    browser.sign_in(chair)
    browser.press("members.membership", "Take it back", **where)
    session.expire_all()
    assert wish.state is TierRequestState.WITHDRAWN


def test_nobody_agrees_to_what_their_own_organisation_asks(browser, make, member, request_tier):
    row, staff = member(YEAR), make.staff("membership")
    make.Affiliation(person=staff, organisation=row.organisation)
    wish = request_tier(row)
    browser.sign_in(staff)
    browser.get("members.tier_request", expect=403, id=wish.id)
    assert "another kind of membership" not in browser.get("site.desk").main.text


def test_the_present_kind_stands_first_when_staff_change_it(browser, make, member, gold, silver):
    row = member(YEAR)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.change_tier", slug=row.organisation.slug)
    assert page.select_one("#tier option[selected]")["value"] == str(silver.id)


def test_who_asks_in_the_days_of_grace_goes_on_without_a_gap(
    browser, session, make, member, request_tier, silver
):
    row = member(("2025-05-01", "2026-05-01"))
    request = request_tier(row, NEXT, silver)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.tier_request", {}, id=request.id)
    assert kinds(session, row)[1] == (silver.id, date(2026, 5, 1), date(2027, 1, 1))


def test_renewing_by_hand_answers_who_asked_for_it(
    browser, make, member, request_tier, silver, letters
):
    row = member(YEAR)
    request = request_tier(row, NEXT, silver)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.renew", slug=row.organisation.slug)
    assert [each.subject[-8:] for each in letters(request.asked_by.email)] == ["we agree"]
    assert request.state is TierRequestState.GRANTED


def test_an_earlier_year_does_not_answer_who_asks_for_the_next(
    browser, make, member, request_tier, silver, letters
):
    row = member(YEAR)
    request = request_tier(row, NEXT, silver)
    browser.sign_in(make.staff("membership"))
    earlier = {"from_on": "2025-01-01", "to_on": "2026-01-01"}
    browser.fill("members.renew", earlier, slug=row.organisation.slug)
    assert (request.state, letters(request.asked_by.email)) == (TierRequestState.ASKED, [])


def test_an_earlier_year_may_be_of_a_kind_that_the_member_has_outgrown(browser, make, member, gold):
    row, gold.seats = member(YEAR), 1
    for _each in range(2):
        make.colleague(row.organisation, "member")
    browser.sign_in(make.staff("membership"))
    where, small = {"slug": row.organisation.slug}, {"tier": str(gold.id)}
    browser.fill("members.renew", small, expect=422, **where)
    browser.fill("members.renew", small | {"from_on": "2025-01-01", "to_on": "2026-01-01"}, **where)


def test_administrators_hear_of_it_where_nobody_has_the_role(make, member, request_tier, letters):
    administrator = make.staff("administrator")
    request_tier(member(YEAR))
    assert len(letters(administrator.email)) == 1


@pytest.mark.both_databases
def test_staff_are_not_led_to_what_their_own_organisation_asks(browser, make, member, request_tier):
    own, other = request_tier(member(YEAR)), request_tier(member(YEAR))
    staff = make.staff("membership")
    make.Affiliation(person=staff, organisation=own.membership.organisation)
    browser.sign_in(staff)
    page = browser.get("members.tier_requests")
    assert not page.select(f"a[href$='{own.id}']")
    assert page.select(f"a[href$='{other.id}']")


def test_no_letter_asks_staff_to_answer_their_own_organisation(make, member, request_tier, letters):
    row, insider, other = member(YEAR), make.staff("membership"), make.staff("membership")
    make.Affiliation(person=insider, organisation=row.organisation)
    request_tier(row)
    assert (len(letters(insider.email)), len(letters(other.email))) == (0, 1)


@pytest.mark.parametrize(("year", "way"), [(2025, "/membership/ask"), (2023, "/join")])
def test_who_lapsed_too_long_ago_is_led_to_join_again(browser, make, member, year, way):
    organisation = member((f"{year}-01-01", f"{year + 1}-01-01")).organisation
    browser.sign_in(make.colleague(organisation, "representative"))
    page = browser.get("members.membership", slug=organisation.slug)
    [link] = page.main.select("a[href$='/membership/ask'], a[href='/join']")
    assert link["href"].endswith(way)


def test_staff_read_why_they_cannot_agree(browser, make, member, request_tier, gold):
    gold.seats, row = 1, member(YEAR)
    wish = request_tier(row)
    browser.sign_in(make.staff("membership"))
    page = browser.fill("members.tier_request", {"from_on": "2026-06-01"}, expect=422, id=wish.id)
    assert page.select("#from_on-error")
    make.colleague(row.organisation)
    page = browser.fill("members.tier_request", expect=409, id=wish.id)
    assert "and 2 belong" in page.main.text
    assert wish.state is TierRequestState.ASKED
    browser.fill("members.decline_tier_request", {"reason": "Too many."}, id=wish.id)
    browser.get("members.decline_tier_request", expect=302, id=wish.id)
    assert "Too many." in browser.open("GET", browser.response.location).main.text


@pytest.mark.parametrize(
    ("way", "day"),
    [("change_tier", "2026-06-10"), ("change_tier", "2026-09-01"), ("renew", "2027-01-01")],
)
def test_staff_are_warned_that_a_request_brings_the_old_kind_back(
    browser, session, make, member, request_tier, silver, gold, time_machine, way, day
):
    row, warning = member(YEAR), "If you agree, “Silver” takes its place."
    request = request_tier(row, NEXT, silver)
    time_machine.shift(60)
    browser.sign_in(make.staff("membership"))
    assert warning not in browser.get("members.tier_request", id=request.id).text
    browser.fill(
        f"members.{way}", {"tier": str(gold.id), "from_on": day}, slug=row.organisation.slug
    )
    page = browser.get("members.tier_request", id=request.id)
    browser.fill("members.tier_request", id=request.id)
    assert kinds(session, row)[-1][0] == silver.id
    assert warning in page.text


def test_a_change_before_the_request_is_no_reason_to_warn(
    browser, make, member, request_tier, silver, gold, time_machine
):
    row, staff = member(YEAR), make.staff("membership")
    browser.sign_in(staff)
    browser.fill("members.change_tier", {"tier": str(gold.id)}, slug=row.organisation.slug)
    time_machine.shift(60)
    request = request_tier(row, NEXT, silver)
    browser.sign_in(staff)
    assert "takes its place" not in browser.get("members.tier_request", id=request.id).text


def test_a_change_that_was_taken_back_is_no_reason_to_warn(
    browser, make, member, request_tier, gold, time_machine
):
    row = member(YEAR)
    request, slug = request_tier(row, NEXT, gold), row.organisation.slug
    change = {"tier": str(make.MembershipTier().id)}
    time_machine.shift(60)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.change_tier", change, slug=slug)
    browser.send("members.take_back_tier_change", slug=slug)
    assert "takes its place" not in browser.get("members.tier_request", id=request.id).text
    browser.fill("members.change_tier", change, slug=slug)
    assert "takes its place" in browser.get("members.tier_request", id=request.id).text


def test_the_price_of_a_request_excludes_vat(browser, make, member, request_tier, gold):
    make.TierPrice(tier=gold, price_ore=1_800_000)
    row, price = member(YEAR), "18,000 a year, excluding VAT"
    request = request_tier(row)
    assert price in browser.get("members.membership", slug=row.organisation.slug).main.text
    browser.sign_in(make.staff("membership"))
    assert price in browser.get("members.tier_request", id=request.id).main.text


@pytest.mark.parametrize("still_two", [False, True])
def test_it_is_back_on_the_desk_of_the_first_once_one_decides(
    browser, make, member, request_tier, gold, still_two
):
    gold.two_approve = True
    wish = request_tier(member(YEAR))
    browser.sign_in(make.staff("administrator"))
    browser.fill("members.tier_request", {}, id=wish.id)
    browser.fill("members.decided_by_two", {"kinds": [gold.code] if still_two else []})
    assert bool(browser.get("site.desk").select(f"a[href$='{wish.id}']")) is not still_two
    assert ("one of two" in browser.get("members.tier_requests").main.text) is still_two


@pytest.mark.parametrize("granted", [False, True])
def test_a_blocked_first_approver_is_not_named_while_it_waits(
    browser, make, member, request_tier, gold, granted
):
    gold.two_approve = True
    wish, first = request_tier(member(YEAR)), make.staff("membership")
    browser.sign_in(first)
    browser.fill("members.tier_request", {}, id=wish.id)
    browser.sign_in(make.staff("administrator"))
    assert "First approval" in browser.get("members.tier_request", id=wish.id).main.text
    if granted:
        browser.fill("members.tier_request", {}, id=wish.id)
    browser.press("members.staff_person", "Block", id=first.id)
    page = browser.get("members.tier_request", id=wish.id)
    assert ("First approval" in page.main.text) is granted


def test_staff_of_other_roles_do_not_read_what_was_asked_and_answered(
    browser, make, member, request_tier
):
    row = member(YEAR)
    wish, where = request_tier(row), {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.decline_tier_request", {"reason": "Two years unpaid."}, id=wish.id)
    assert "Two years unpaid." in browser.get("members.membership", **where).main.text
    browser.sign_in(make.staff("programmes"))
    for page in ("members.organisation", "members.membership"):
        assert "Two years unpaid." not in browser.get(page, **where).main.text


def test_the_reason_for_declining_is_read_in_the_language_of_the_page(
    browser, make, member, request_tier
):
    row = member(YEAR)
    wish = request_tier(row)
    browser.sign_in(make.staff("membership"))
    reason = {"reason": "Gold is full.", "reason_again": "Gull er fullt."}
    browser.fill("members.decline_tier_request", reason, id=wish.id)
    browser.language = "nb"
    browser.sign_in(make.staff("membership", language="nb"))
    assert browser.get("members.tier_request", id=wish.id).select("dd.said")[-1].text == (
        "Gull er fullt."
    )
    browser.sign_in(make.colleague(row.organisation, language="nb"))
    page = browser.get("members.membership", slug=row.organisation.slug)
    assert page.select_one("dd.said").text == "Gull er fullt."


def test_the_list_shows_a_first_approval_while_it_counts(browser, make, member, request_tier, gold):
    gold.two_approve = True
    wish, first = request_tier(member(YEAR)), make.staff("membership")
    browser.sign_in(first)
    browser.fill("members.tier_request", {}, id=wish.id)
    browser.sign_in(make.staff("membership"))
    assert "approved by one of two" in browser.get("members.tier_requests").main.text
    first.state = "blocked"
    assert "approved by one of two" not in browser.get("members.tier_requests").main.text


def test_a_run_warns_only_of_what_its_own_members_ask(
    browser, session, make, member, request_tier, work
):
    member(YEAR)
    request_tier(member(("2026-06-01", "2027-06-01")))
    browser.sign_in(make.staff("membership"))
    browser.fill("members.new_renewals", WINDOW)
    work()
    page = browser.get("members.renewal_run", id=session.scalar(select(RenewalRun.id)))
    assert page.select("form[action$=start]")
    assert "Another kind of membership is asked for" not in page.text


def test_a_request_is_off_the_desk_once_its_member_leaves(browser, make, member, request_tier):
    row = member(YEAR)
    request_tier(row)
    browser.fill("members.resign", {"why": "We move.", "sure": "y"}, slug=row.organisation.slug)
    browser.sign_in(make.staff("membership"))
    assert "another kind of membership" not in browser.get("site.desk").main.text


def test_who_took_a_request_back_is_not_told_that_we_owe_an_answer(
    browser, make, member, request_tier, run_job_on, letters
):
    row = member(YEAR)
    chair, wish = make.colleague(row.organisation, "representative"), request_tier(row)
    browser.send("members.withdraw_tier_request", slug=row.organisation.slug, id=wish.id)
    run_job_on(announce_status_changes, "2027-01-01")
    assert "renew" in letters(chair.email)[-1].subject.lower()
    assert "We owe you the answer" not in " ".join(letters(chair.email)[-1].text.split())


def test_who_agreed_first_stays_on_record_when_one_decides_again(
    browser, make, member, request_tier, gold
):
    gold.two_approve = True
    wish = request_tier(member(YEAR))
    for _each in range(2):
        browser.sign_in(make.staff("administrator"))
        browser.fill("members.tier_request", {}, id=wish.id)
    browser.fill("members.decided_by_two", {"kinds": []})
    assert wish.first_approved_by_id
