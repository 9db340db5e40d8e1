"""Notice, another kind within the year, exclusion, coming back: what becomes of a membership."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.members.memberships.jobs import announce_status_changes
from portal.models import (
    AuditEvent,
    EndReason,
    Exclusion,
    ExclusionState,
    FormerSuspension,
    Membership,
    MembershipPeriod,
    MembershipYear,
    ResignationTakes,
)

DAY = "2026-06-10T09:00:00+02:00"
TAKE_BACK = "Take the last period back"
YEAR = ("2026-01-01", "2027-01-01")


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to(DAY, tick=False)


def test_a_representative_gives_notice_and_takes_it_back(browser, session, make, member):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.colleague(row.organisation, "representative"))
    page = browser.get("members.resign", **where)
    assert "The last day of membership is 31 December 2026." in page.main.text
    browser.fill("members.resign", {"why": "We merge."}, expect=422, **where)
    browser.fill("members.resign", {"why": "We merge.", "sure": "y"}, **where)
    assert (row.notice_given_on, row.ends_on) == (date(2026, 6, 10), date(2027, 1, 1))
    assert "Why do you leave" not in browser.get("members.resign", **where).main.text
    assert (row.end_reason, row.end_note) == (EndReason.RESIGNED, "We merge.")
    page = browser.get("members.membership", **where)
    assert "Notice was given. The last day of membership is 31 December 2026." in page.main.text
    browser.send("members.resign", {"why": "Again.", "sure": "y"}, expect=409, **where)
    browser.press("members.membership", "Take the notice back", **where)
    assert (row.notice_given_on, row.ends_on, row.end_reason) == (None, None, None)
    browser.send("members.withdraw_notice", expect=409, **where)
    told = session.scalars(select(AuditEvent.action).order_by(AuditEvent.seq)).all()
    assert told == ["membership.resigned", "membership.notice_withdrawn"]


def test_staff_take_back_what_they_entered_for_the_wrong_company(
    browser, make, member, letters, run_job_on, time_machine
):
    row = member(YEAR)
    where, chair = {"slug": row.organisation.slug}, make.colleague(row.organisation)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.renew", **where)
    button = browser.get("members.membership", **where).find("button", string=TAKE_BACK)
    browser.press("members.membership", TAKE_BACK, **where)
    again = {"csrf_token": browser.token()}
    browser.open("POST", button.parent["action"], data=again, expect=409)
    assert [period.to_on for period in row.periods] == [date(2027, 1, 1)]
    browser.fill("members.end_membership", {"reason": "dissolved"}, **where)
    assert "The membership is over." in browser.get("members.membership", **where).main.text
    browser.press("members.membership", "Take back that it ends", **where)
    assert (row.ends_on, row.end_reason) == (None, None)
    assert letters(chair.email) == []  # it never heard that it left
    browser.fill("members.end_membership", {"reason": "dissolved"}, **where)
    run_job_on(announce_status_changes, "2026-06-10")
    time_machine.move_to(DAY, tick=False)
    browser.press("members.membership", "Take back that it ends", **where)
    assert [each.subject for each in letters(chair.email)][-1].endswith("stays a member")


def test_whoever_ends_a_membership_reads_of_the_end_that_it_has(browser, make, session, member):
    row = member(YEAR)
    browser.sign_in(make.staff("membership"))
    assert not browser.get("members.end_membership", slug=row.organisation.slug).select(".banner")
    row.ends_on, row.end_reason = date(2026, 10, 1), EndReason.EXCLUDED
    session.commit()
    page = browser.get("members.end_membership", slug=row.organisation.slug)
    assert "2026: Excluded. What you enter" in page.select_one(".banner").text


@pytest.mark.parametrize("ends_on", ["2027-01-01", "2026-09-01"])
def test_a_notice_and_its_reason_stay_when_staff_save_its_day(browser, make, member, ends_on):
    row = member(YEAR)
    where, chair = {"slug": row.organisation.slug}, make.colleague(row.organisation)
    browser.sign_in(chair)
    browser.fill("members.resign", {"why": "We move to Oslo.", "sure": "y"}, **where)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.end_membership", **where)
    assert "Choosing another reason replaces the notice." in page.main.text
    browser.fill("members.end_membership", {"ends_on": ends_on}, **where)
    assert row.ends_on == date.fromisoformat(ends_on)
    assert (row.notice_given_on, row.end_note) == (date(2026, 6, 10), "We move to Oslo.")
    browser.sign_in(chair)
    browser.press("members.membership", "Take the notice back", **where)
    assert row.ends_on is None


def test_an_end_for_another_reason_replaces_a_notice(browser, make, member):
    row = member(YEAR)
    where, chair = {"slug": row.organisation.slug}, make.colleague(row.organisation)
    browser.sign_in(chair)
    browser.fill("members.resign", {"why": "We move to Oslo.", "sure": "y"}, **where)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.end_membership", {"reason": "dissolved"}, **where)
    assert (row.notice_given_on, row.end_note) == (None, "")
    browser.sign_in(chair)
    browser.send("members.withdraw_notice", expect=409, **where)


def test_a_membership_entered_by_mistake_goes_with_its_only_period(
    browser, session, make, member, letters
):
    mistaken, used = member(YEAR), member(YEAR)
    rested = {"from_on": date(2026, 2, 1), "to_on": date(2026, 3, 1)}
    session.add(FormerSuspension(membership_id=used.id, **rested))
    chair = make.colleague(mistaken.organisation)
    browser.sign_in(make.staff("membership"))
    for row in (mistaken, used):
        browser.press("members.membership", TAKE_BACK, slug=row.organisation.slug)
    assert session.scalars(select(Membership.id)).all() == [used.id]
    assert letters(chair.email) == []


def test_colleagues_and_staff_hear_of_notice_and_that_it_is_taken_back(
    browser, make, member, letters
):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    chair, colleague = (make.colleague(row.organisation, "representative") for _ in range(2))
    staff = make.staff("membership")
    browser.sign_in(chair)
    browser.fill("members.resign", {"why": "We merge.", "sure": "y"}, **where)
    browser.press("members.membership", "Take the notice back", **where)
    for each in (chair, colleague, staff):
        given, back = (letter.subject for letter in letters(each.email))
        assert given.endswith("its last day is 31 December 2026")
        assert back.endswith("stays a member")


def test_notice_takes_effect_after_months_where_the_terms_say_so(browser, make, member):
    make.MembershipTerms(resignation=ResignationTakes.NOTICE, notice_months=3)
    row = member(YEAR)
    browser.sign_in(make.colleague(row.organisation))
    browser.fill("members.resign", {"why": "x", "sure": "y"}, slug=row.organisation.slug)
    assert row.ends_on == date(2026, 9, 10)


def test_plain_members_of_the_organisation_and_strangers_give_no_notice(browser, make, member):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.colleague(row.organisation, "member"))
    assert "Give notice" not in browser.get("members.membership", **where).main.text
    browser.get("members.resign", expect=403, **where)
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("members.membership", expect=404, **where)
    browser.get("members.resign", expect=404, **where)


def test_a_change_of_kind_splits_the_period_and_later_ones_follow(
    browser, session, make, member, gold, silver
):
    row = member(YEAR, ("2027-01-01", "2028-01-01"))
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    answers = {"tier": str(gold.id), "from_on": "2026-07-01"}
    browser.fill("members.change_tier", answers, **where)
    periods = select(
        MembershipPeriod.from_on,
        MembershipPeriod.to_on,
        MembershipPeriod.tier_id,
        MembershipPeriod.year_from_on,
    ).order_by(MembershipPeriod.from_on)
    first, second, third = date(2026, 1, 1), date(2026, 7, 1), date(2027, 1, 1)
    assert session.execute(periods).all() == [
        (first, second, silver.id, first),
        (second, third, gold.id, first),
        (third, date(2028, 1, 1), gold.id, third),
    ]
    browser.fill("members.change_tier", answers, expect=422, **where)  # gold already
    outside = {"tier": str(silver.id), "from_on": "2030-01-01"}
    browser.fill("members.change_tier", outside, expect=422, **where)


@pytest.mark.parametrize("from_on", ["2026-06-10", "2026-01-01"])
def test_staff_take_a_change_of_kind_back_also_to_one_that_two_decide_about(
    browser, session, make, member, gold, silver, letters, from_on
):
    row = member(YEAR, ("2027-01-01", "2028-01-01"))
    chair, where = make.colleague(row.organisation), {"slug": row.organisation.slug}
    silver.two_approve = True
    periods = select(MembershipPeriod.from_on, MembershipPeriod.to_on, MembershipPeriod.tier_id)
    before = session.execute(periods).all()
    browser.sign_in(make.staff("membership"))
    browser.fill("members.change_tier", {"tier": str(gold.id), "from_on": from_on}, **where)
    assert session.execute(periods).all() != before
    browser.press("members.membership", "Take the change of kind back", **where)
    assert session.execute(periods).all() == before
    assert len(letters(chair.email)) == 2
    browser.send("members.take_back_tier_change", expect=409, **where)


def test_an_exclusion_is_decided_by_a_second_person(
    browser, another_browser, session, make, member, letters
):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    chair = make.colleague(row.organisation)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "Broke the statutes."}, **where)
    proposed = session.scalar(select(Exclusion))
    assert (proposed.state, row.ends_on) == (ExclusionState.PROPOSED, None)
    browser.send("members.exclude", {"reason": "x", "from_on": "2026-06-10"}, expect=409, **where)
    browser.send("members.decide_exclusion", expect=409, id=proposed.id)
    told = browser.get("members.membership", **where).main.text
    assert "Broke the statutes" not in told
    assert "Somebody proposed to exclude" in told
    another_browser.sign_in(chair)
    assert "exclude" not in another_browser.get("members.membership", **where).main.text
    another_browser.sign_in(make.staff("membership"))
    assert row.organisation.display_name in another_browser.get("members.exclusions_list").text
    another_browser.press("members.exclusion", "Exclude the member", id=proposed.id)
    assert (row.end_reason, row.ends_on) == (EndReason.EXCLUDED, date(2026, 6, 10))
    assert "excluded" in letters(chair.email)[0].subject
    another_browser.send("members.drop_exclusion", expect=409, id=proposed.id)


def test_one_person_excludes_where_the_terms_say_so_and_nobody_their_own(browser, make, member):
    make.MembershipTerms(two_exclude=False)
    row, own = member(YEAR), member(YEAR)
    staff = make.staff("membership")
    make.Affiliation(person=staff, organisation=own.organisation)
    browser.sign_in(staff)
    browser.fill("members.exclude", {"reason": "x"}, slug=row.organisation.slug)
    assert row.end_reason is EndReason.EXCLUDED
    browser.get("members.exclude", expect=403, slug=own.organisation.slug)


def test_who_lapsed_comes_back_with_the_number_in_time_and_with_a_new_one_later(
    browser, session, make, member, silver
):
    soon = member(("2025-01-01", "2026-01-01"), number=7)  # lapsed on 2 March 2026
    late = member(("2023-01-01", "2024-01-01"), number=8)
    browser.sign_in(make.staff("membership"))
    answers = {"tier": str(silver.id), "from_on": "2026-06-10", "to_on": "2027-01-01"}
    for row in (soon, late):
        where = {"slug": row.organisation.slug}
        assert "lapsed" in browser.get("members.membership", **where).main.text
        if row is late:
            browser.fill("members.renew", answers, expect=422, **where)
        browser.send("members.start_membership", answers, **where)
    assert [period.to_on for period in soon.periods] == [date(2026, 1, 1), date(2027, 1, 1)]
    assert (late.end_reason, late.ends_on) == (EndReason.LAPSED, date(2024, 3, 1))
    numbers = select(Membership.number).where(
        Membership.organisation_id == late.organisation_id, Membership.ends_on.is_(None)
    )
    assert session.scalars(numbers).all() == [1]


@pytest.mark.parametrize(
    ("to_on", "status"), [(None, 302), (date(2026, 5, 11), 302), (date(2026, 5, 10), 409)]
)
def test_a_suspension_by_mistake_is_taken_back_until_a_month_after(
    browser, make, member, to_on, status
):
    row = member(YEAR, suspended_from=date(2026, 2, 1), suspended_to=to_on)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    is_offered = "Take the suspension back" in browser.get("members.membership", **where).text
    browser.send("members.take_back_suspension", expect=status, **where)
    assert is_offered == (row.suspended_from is None) == (status == 302)


def test_a_suspended_member_reads_of_its_notice_too(browser, make, member):
    row = member(YEAR, suspended_from=date(2026, 5, 1))
    browser.sign_in(make.colleague(row.organisation))
    browser.fill("members.resign", {"why": "Moving.", "sure": "y"}, slug=row.organisation.slug)
    page = browser.get("members.membership", slug=row.organisation.slug).text
    assert "The membership is suspended" in page
    assert "Notice was given. The last day" in page


def test_suspensions_of_the_past_stay_known(browser, session, make, member):
    row = member(YEAR, suspended_from=date(2026, 2, 1), suspended_to=date(2026, 3, 1))
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.suspend", {"from_on": "2026-06-01", "to_on": ""}, **where)
    former = session.scalar(select(FormerSuspension))
    assert (former.from_on, former.to_on) == (date(2026, 2, 1), date(2026, 3, 1))
    browser.press("members.membership", "Lift the suspension", **where)
    assert (row.suspended_from, row.suspended_to) == (date(2026, 6, 1), date(2026, 6, 10))


def test_the_terms_hold_at_once(browser, make, member):
    row = member(("2025-05-01", "2026-05-01"))
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    assert "counts until 29 June 2026" in browser.get("members.membership", **where).main.text
    browser.fill("members.membership_terms", {"grace_days": "30"})
    assert "has lapsed" in browser.get("members.membership", **where).main.text


def test_notice_runs_to_the_end_of_the_year_though_the_kind_changes_in_it(
    browser, make, member, gold
):
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.change_tier", {"tier": str(gold.id), "from_on": "2026-07-01"}, **where)
    browser.fill("members.resign", {"why": "x", "sure": "y"}, **where)
    assert row.ends_on == date(2027, 1, 1)


@pytest.mark.parametrize("page", ["members.organisation", "members.membership"])
def test_staff_are_offered_to_start_anew_who_has_lapsed(browser, make, member, page):
    row = member(("2023-01-01", "2024-01-01"))
    browser.sign_in(make.staff("membership"))
    assert "Start a membership" in browser.get(page, slug=row.organisation.slug).main.text


def test_who_comes_back_gets_no_period_over_an_old_one(browser, make, member, silver):
    row = member(("2025-01-01", "2026-01-01"))
    browser.sign_in(make.staff("membership"))
    answers = {"tier": str(silver.id), "from_on": "2025-06-01", "to_on": "2027-01-01"}
    browser.fill("members.start_membership", answers, expect=422, slug=row.organisation.slug)


def test_an_exclusion_is_no_task_for_staff_who_belong_to_the_member(browser, make, member):
    row, own = member(YEAR), make.staff("membership")
    make.Affiliation(person=own, organisation=row.organisation)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "x"}, slug=row.organisation.slug)
    for person, tasks in ((make.staff("membership"), 1), (own, 0)):
        browser.sign_in(person)
        assert len(browser.get("site.desk").select("a[href^='/admin/exclusions/']")) == tasks


@pytest.mark.both_databases
@pytest.mark.parametrize("role", ["membership", "administrator"])
def test_staff_who_belong_to_the_member_do_not_read_a_proposed_exclusion(
    browser, session, make, member, role
):
    row, own = member(YEAR), make.staff(role)
    where = {"slug": row.organisation.slug}
    make.Affiliation(person=own, organisation=row.organisation)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "Broke the statutes."}, **where)
    assert "Broke the statutes." in browser.get("members.organisation", **where).text
    browser.sign_in(own)
    assert "Broke the statutes." not in browser.get("members.organisation", **where).text
    assert "proposed to exclude" not in browser.get("members.membership", **where).text
    assert row.organisation.display_name not in browser.get("members.exclusions_list").main.text
    browser.get("members.exclusion", id=session.scalar(select(Exclusion.id)), expect=404)


def test_a_later_suspension_does_not_take_the_place_of_one_that_runs(browser, make, member):
    row = member(YEAR, suspended_from=date(2026, 6, 1), suspended_to=date(2026, 7, 1))
    browser.sign_in(make.staff("membership"))
    later = {"from_on": "2026-08-01"}
    browser.send("members.suspend", later, slug=row.organisation.slug, expect=422)
    assert row.suspended_from == date(2026, 6, 1)


def test_a_suspension_to_come_can_be_lifted_on_the_page_of_the_organisation(browser, make, member):
    row = member(YEAR, suspended_from=date(2026, 9, 1))
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.staff("membership"))
    assert not browser.get("members.organisation", **where).select("a[href$='/suspend']")
    browser.press("members.organisation", "Lift the suspension", **where)
    assert browser.get("members.organisation", **where).select("a[href$='/suspend']")


def test_the_page_of_the_organisation_shows_no_period_beyond_the_last_day(browser, make, member):
    next_year = ("2027-01-01", "2028-01-01")
    row = member(YEAR, next_year, ends_on=date(2026, 9, 1), end_reason=EndReason.DISSOLVED)
    browser.sign_in(make.colleague(row.organisation))
    text = browser.get("members.organisation", slug=row.organisation.slug).main.text
    assert "1 January 2026 to 31 August 2026" in text
    assert "1 January 2027" not in text


def test_an_exclusion_does_not_lengthen_a_membership_under_notice(browser, make, member):
    make.MembershipTerms(two_exclude=False)
    row = member(YEAR)
    where = {"slug": row.organisation.slug}
    browser.sign_in(make.colleague(row.organisation, "representative"))
    browser.fill("members.resign", {"why": "We merge.", "sure": "y"}, **where)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "x", "from_on": "2027-02-01"}, **where)
    assert (row.end_reason, row.ends_on) == (EndReason.EXCLUDED, date(2027, 1, 1))


@pytest.mark.parametrize(("to_on", "end"), [("", "."), ("2026-10-01", " to 30 September 2026.")])
def test_the_page_of_a_membership_tells_of_a_suspension_to_come(browser, make, member, to_on, end):
    where = {"slug": member(YEAR).organisation.slug}
    browser.sign_in(make.staff("membership"))
    browser.fill("members.suspend", {"from_on": "2026-09-01", "to_on": to_on}, **where)
    text = browser.get("members.membership", **where).main.text
    assert f"will be suspended from 1 September 2026{end}" in text
    assert "is suspended" not in text


def test_a_suspension_that_ends_as_it_begins_is_wrong_at_its_end(browser, make, member):
    browser.sign_in(make.staff("membership"))
    answers = {"from_on": "2026-09-01", "to_on": "2026-09-01"}
    page = browser.fill("members.suspend", answers, slug=member(YEAR).organisation.slug, expect=422)
    assert "The first day after must come later" in page.select_one("#to_on-error").text


def test_a_membership_that_ends_has_one_main_action(browser, make, member):
    row = member(YEAR, ends_on=date(2026, 9, 1), end_reason=EndReason.DISSOLVED)
    make.Benefit(tier=row.periods[0].tier)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.membership", slug=row.organisation.slug)
    assert page.select("main a[href$='/benefits']")
    assert [each.text for each in page.select("main .btn-primary")] == ["Take back that it ends"]


def test_notice_in_the_days_of_grace_is_said_to_end_it_at_once(
    browser, make, member, letters, time_machine
):
    time_machine.move_to("2027-01-20T09:00:00+01:00", tick=False)
    company = member(("2026-01-01", "2027-01-01")).organisation
    chair = make.colleague(company, "representative")
    browser.sign_in(chair)
    before = browser.get("members.resign", slug=company.slug).text
    assert "The membership ends at once. Its last day was 19 January 2027." in before
    assert "You can take the notice back" not in before
    browser.fill("members.resign", {"why": "Sold", "sure": "y"}, slug=company.slug)
    assert "the membership has ended" in browser.get("members.membership", slug=company.slug).text
    (letter,) = letters(chair.email)
    assert letter.subject.endswith("has left: its last day was 19 January 2027")
    assert "our office can take the notice back" in " ".join(letter.text.split())
    browser.sign_in(make.staff("membership"))
    browser.send("members.withdraw_notice", slug=company.slug)


@pytest.mark.parametrize(
    ("year", "first_end", "second_end"),
    [("calendar", "2028-01-01", "2029-01-01"), ("twelve_months", "2027-11-10", "2028-11-10")],
)
def test_a_period_by_hand_follows_the_year_of_its_kind(
    browser, session, make, silver, year, first_end, second_end
):
    silver.year, company = MembershipYear.of(year), make.Organisation()
    browser.sign_in(make.staff("membership"))
    answers = {"tier": str(silver.id), "from_on": "2026-11-10"}
    browser.fill("members.start_membership", answers, slug=company.slug)
    assert str(session.scalar(select(MembershipPeriod.to_on))) == first_end
    assert (
        browser.get("members.renew", slug=company.slug).select_one("#to_on")["value"] == second_end
    )


def test_the_list_of_exclusions_says_what_each_day_is(browser, make, member):
    slug = member(YEAR).organisation.slug
    browser.sign_in(make.staff("membership"))
    browser.fill("members.exclude", {"reason": "Broke the statutes."}, slug=slug)
    page = browser.get("members.exclusions_list")
    assert page.select_one(".rows .when").text.startswith("Proposed 10")
    assert "to take effect on 10" in page.select_one(".rows").text


def test_the_day_or_the_reason_of_an_end_is_corrected_alone(browser, make, member):
    row = member(YEAR)
    end, slug = "members.end_membership", row.organisation.slug
    browser.sign_in(make.staff("membership"))
    browser.fill(end, {"ends_on": "2026-10-01", "reason": "dissolved"}, slug=slug)
    assert browser.get("members.membership", slug=slug).find("a", string="End it")
    browser.fill(end, {"reason": "merged"}, slug=slug)
    assert (row.ends_on, row.end_reason) == (date(2026, 10, 1), EndReason.MERGED)
    browser.fill(end, {"ends_on": "2026-11-01"}, slug=slug)
    assert (row.ends_on, row.end_reason) == (date(2026, 11, 1), EndReason.MERGED)


def test_an_exclusion_becomes_no_resignation_by_default(browser, make, member):
    row = member(YEAR)
    row.ends_on, row.end_reason = date(2026, 10, 1), EndReason.EXCLUDED
    browser.sign_in(make.staff("membership"))
    later = {"ends_on": "2026-11-01"}
    browser.fill("members.end_membership", later, slug=row.organisation.slug, expect=422)
    assert row.end_reason is EndReason.EXCLUDED
