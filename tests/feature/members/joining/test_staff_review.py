"""Becoming a member, as staff handle it."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import (
    Affiliation,
    AffiliationRole,
    AuditEvent,
    JoiningState,
    Membership,
    MembershipApplication,
    MembershipPeriod,
    MembershipYear,
    VatCode,
)
from tests.factories.members import LONG_AGO, days_until, today
from tests.support.statements import recorded_statements


def only(session):
    session.rollback()
    return session.scalars(select(MembershipApplication)).one()


def deeds(session):
    return session.scalars(select(AuditEvent.action).order_by(AuditEvent.seq)).all()


def test_approving_makes_a_member_once(browser, session, submission, staff, founder, letters, firm):
    firm.confirmed_at = None
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    row = only(session)
    assert (row.state, row.handler_id, row.decided_by_id) == (
        JoiningState.APPROVED, staff.id, staff.id
    )  # fmt: skip
    membership = session.scalars(select(Membership)).one()
    assert (membership.number, membership.organisation_id) == (1, firm.id)
    [period] = membership.periods
    assert period.from_on == today()
    assert period.to_on - today() >= timedelta(days=92)
    assert (firm.confirmed_by_id, row.membership_id) == (staff.id, membership.id)
    role = session.scalars(select(Affiliation.role).where(Affiliation.person_id == founder.id))
    assert role.all() == [AffiliationRole.ADMINISTRATOR]
    welcome = letters("kari@nordlys.example")[-1]
    assert welcome.subject == "Welcome: Nordlys is a member"
    done = ["membership.started", "organisation.confirmed", "joining.approved"]
    assert deeds(session) == done
    browser.send("members.approve_joining", {"from_on": str(today())}, id=submission.id)
    assert deeds(session) == done
    assert len(letters("kari@nordlys.example")) == 1


def test_who_approves_too_late_reads_whose_day_counts(browser, make, submission, staff):
    for person in (staff, make.staff("administrator")):
        browser.sign_in(person)
        browser.send("members.approve_joining", {"from_on": str(today())}, id=submission.id)
        text = browser.open("GET", browser.response.location).text
        assert ("The first day that they chose counts." in text) == (person is not staff)


def test_a_member_reads_what_it_costs_and_those_who_bind_it_where_invoices_go(
    browser, make, submission, staff, founder, firm
):
    submission.invoice_reference = "PO 4711"
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    where_to = ("accounts@example.org", "PO 4711")
    for person, told in ((founder, True), (make.colleague(firm, "member"), False)):
        browser.sign_in(person)
        page = browser.get("members.membership", slug=firm.slug).main.text
        assert "12,000 a year, excluding VAT" in page.replace("\xa0", " ")
        assert [text in page for text in where_to] == [told, told]
    browser.sign_in(founder)
    browser.fill(
        "members.change_invoices", {"billing_email": "new@nordlys.example"}, slug=firm.slug
    )
    page = browser.get("members.membership", slug=firm.slug).main.text
    assert "new@nordlys.example" in page
    assert "PO 4711" in page


def test_who_joins_late_in_the_year_pays_for_the_next(browser, session, submission, staff, letters):
    submission.price_ore, submission.vat_code = 1_490_000, VatCode.STANDARD
    year = today().year + (today() > date(today().year, 12, 18))
    browser.sign_in(staff)
    browser.fill("members.approve_joining", {"from_on": f"{year}-12-18"}, id=submission.id)
    [period] = session.scalars(select(MembershipPeriod))
    assert (period.from_on, period.to_on) == (date(year, 12, 18), date(year + 2, 1, 1))
    text = " ".join(letters("kari@nordlys.example")[-1].text.split())
    price = "costs NOK 14,900, excluding VAT."
    assert f"The first period lasts until 31 December {year + 1} and {price}" in text
    browser.sign_in(submission.applicant)
    facts = browser.get("members.joining", id=submission.id).main.text
    assert f"That pays for 18 December {year} to 31 December" in facts


@pytest.mark.parametrize(
    "day", [today() - timedelta(days=1), today() + timedelta(days=400)], ids=["past", "far"]
)
def test_a_membership_begins_neither_in_the_past_nor_at_some_far_day(
    browser, submission, staff, day
):
    browser.sign_in(staff)
    page = browser.fill(
        "members.approve_joining", {"from_on": str(day)}, id=submission.id, expect=422
    )
    assert page.select_one("#from_on-error")


def test_twelve_months_run_from_the_first_day(browser, session, submission, staff):
    submission.tier.year = MembershipYear.TWELVE_MONTHS
    begins = today() + timedelta(days=40)
    browser.sign_in(staff)
    browser.fill("members.approve_joining", {"from_on": str(begins)}, id=submission.id)
    [period] = session.scalars(select(MembershipPeriod))
    assert period.from_on == begins
    assert 365 <= (period.to_on - begins).days <= 366


@pytest.mark.parametrize("said_by", ["tier", "terms"])
def test_where_two_approve_the_second_is_somebody_else(
    browser, another_browser, session, submission, staff, make, said_by, letters
):
    if said_by == "tier":
        submission.tier.two_approve = True
    else:
        make.JoiningTerms(two_approve=True)
    other = make.staff("membership", email="other@cluster.example")
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    row = only(session)
    assert (row.state, row.first_approved_by_id) == (JoiningState.SUBMITTED, staff.id)
    assert not session.scalars(select(Membership)).all()
    [asked] = letters("other@cluster.example")
    assert asked.subject == "Nordlys waits for a second approval"
    page = browser.get("members.approve_joining", id=submission.id)
    assert "Somebody else has to approve it too" in page.main.text
    assert not page.select("main form")
    again = {"from_on": str(clock.now().date() + timedelta(days=1))}
    page = browser.send("members.approve_joining", again, id=submission.id, expect=409)
    assert "Somebody else has to approve it too" in page.text
    another_browser.sign_in(other)
    page = another_browser.get("members.handle_joining", id=submission.id)
    assert "Tone Handler has approved it" in page.main.text
    another_browser.fill("members.approve_joining", id=submission.id)
    assert only(session).state is JoiningState.APPROVED
    assert len(session.scalars(select(Membership)).all()) == 1


def test_a_question_takes_the_first_approval_back(browser, session, submission, staff, make):
    submission.first_approved_by, submission.first_approved_at = (
        make.staff("membership"),
        clock.now(),
    )
    browser.sign_in(staff)
    browser.fill("members.ask_joining", {"question": "Who owns you?"}, id=submission.id)
    row = only(session)
    assert (row.state, row.first_approved_by_id) == (JoiningState.ASKED, None)


def test_a_question_reaches_the_applicants_with_its_last_day(
    browser, session, submission, staff, letters
):
    browser.sign_in(staff)
    browser.fill("members.ask_joining", {"question": ""}, id=submission.id, expect=422)
    browser.fill("members.ask_joining", {"question": "Who owns you?"}, id=submission.id)
    row = only(session)
    assert days_until(row.answer_by) == 60
    [letter] = letters("kari@nordlys.example")
    assert letter.subject == f"A question about your application ({submission.reference})"
    assert "“Who owns you?”" in letter.text
    assert f"/join/applications/{submission.id}" in letter.text
    assert "Who owns you?" in browser.get("members.handle_joining", id=submission.id).main.text
    browser.send("members.approve_joining", {"from_on": str(today())}, id=submission.id, expect=409)


def test_putting_off_says_until_when_and_why_and_ends_by_hand(
    browser, session, submission, staff, letters
):
    until = today() + timedelta(days=30)
    browser.sign_in(staff)
    late = {"until": str(today()), "reason": "The board meets"}
    browser.fill("members.defer_joining", late, id=submission.id, expect=422)
    browser.language = "nb"
    assert browser.get("members.defer_joining", id=submission.id).h1.text == "Utsett"
    browser.language = "en"
    browser.fill("members.defer_joining", late | {"until": str(until)}, id=submission.id)
    assert (only(session).state, only(session).deferred_until) == (JoiningState.DEFERRED, until)
    assert "The board meets" in letters("kari@nordlys.example")[0].text
    browser.press("members.handle_joining", "Take up again", id=submission.id)
    row = only(session)
    assert (row.state, row.deferred_until) == (JoiningState.SUBMITTED, None)
    assert row.promised_at - clock.now() > timedelta(days=13)


def test_declining_gives_the_reason_and_what_can_be_done(
    browser, session, submission, staff, letters
):
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": ""}, id=submission.id, expect=422)
    old = {"reason": "You sell weapons.", "edited_version": "0"}  # a colleague did something since
    page = browser.send("members.decline_joining", old, id=submission.id, expect=422)
    assert "Somebody else saved this" in page.text
    assert page.select_one("[name=reason]").text.strip() == "You sell weapons."
    browser.fill("members.decline_joining", {"reason": "You sell weapons."}, id=submission.id)
    row = only(session)
    assert (row.state, row.reason) == (JoiningState.DECLINED, "You sell weapons.")
    [letter] = letters("kari@nordlys.example")
    assert "You sell weapons." in letter.text
    assert "the board then looks at it again" in " ".join(letter.text.split())
    assert not session.scalars(select(Membership)).all()
    browser.send("members.approve_joining", {"from_on": str(today())}, id=submission.id, expect=409)
    browser.send("members.ask_joining", {"question": "Why?"}, id=submission.id, expect=409)
    browser.press("members.handle_joining", "Take up again", id=submission.id)
    assert only(session).state is JoiningState.SUBMITTED
    assert letters("kari@nordlys.example")[-1].subject.startswith("We look at your application")


def test_the_words_of_the_statutes_about_an_appeal_are_in_the_letter(
    browser, submission, staff, letters, make
):
    make.JoiningTerms(appeal_en="Appeal to the council.", appeal_nb="Klag til rådet.")
    browser.sign_in(staff)
    answers = {"reason": "No.", "reason_again": "Nei."}
    browser.fill("members.decline_joining", answers, id=submission.id)
    assert (submission.reason_en, submission.reason_nb) == ("No.", "Nei.")
    assert "Appeal to the council." in letters("kari@nordlys.example")[0].text


def test_nobody_decides_about_their_own_organisation(
    browser, session, submission, staff, make, firm
):
    make.Affiliation(person=staff, organisation=firm, role=AffiliationRole.MEMBER)
    browser.sign_in(staff)
    assert "Nordlys" not in browser.get("members.joining_queue").main.text
    browser.get("members.handle_joining", id=submission.id, expect=403)
    for page in ("approve", "ask", "defer", "decline"):
        browser.get(f"members.{page}_joining", id=submission.id, expect=403)
    for page in ("assign", "resume", "approve"):
        browser.send(
            f"members.{page}_joining", {"from_on": str(today())}, id=submission.id, expect=403
        )
    assert only(session).state is JoiningState.SUBMITTED


def test_a_colleague_is_given_an_application_and_told(
    browser, session, submission, staff, make, letters
):
    other = make.staff("membership", name="Ola Other", email="ola@cluster.example")
    browser.sign_in(staff)
    browser.fill("members.handle_joining", {"handler": str(other.id)}, id=submission.id)
    assert only(session).handler_id == other.id
    assert [m.subject for m in letters(other.email)] == ["The application of Nordlys is yours"]
    stranger = {"handler": str(make.Person().id)}
    browser.send("members.assign_joining", stranger, expect=422, id=submission.id)
    assert only(session).handler_id == other.id


def test_the_queue_begins_with_what_is_late(browser, make, tier, staff, submission):
    make.MembershipApplication(
        organisation=make.Organisation(display_name="Late one"), tier=tier, sent=True,
        promised_at=LONG_AGO, handler=staff,
    )  # fmt: skip
    browser.sign_in(staff)
    names = [a.text for a in browser.get("members.joining_queue").select("tbody th a")]
    assert names == ["Late one", "Nordlys"]
    for asked, told in (
        ({"show": "late"}, ["Late one"]),
        ({"whose": "mine"}, ["Late one"]),
        ({"whose": "nobodys"}, ["Nordlys"]),
        ({"show": "declined"}, []),
    ):
        page = browser.get("members.joining_queue", **asked)
        assert [a.text for a in page.select("tbody th a")] == told
    browser.get("members.export_joining", kind="csv")
    lines = browser.response.text.splitlines()
    assert len(lines) == 3
    assert "Late one" in lines[1]
    browser.get("members.export_joining", kind="xlsx", show="late")


def test_drafts_are_nobody_elses_business(browser, make, tier, firm, founder, staff):
    row = make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)
    browser.sign_in(staff)
    browser.get("members.handle_joining", id=row.id, expect=404)
    browser.get("members.joining", id=row.id, expect=404)


def test_the_pages_keep_to_their_budget(browser, make, open_question, staff, founder):
    for person, page, values in (
        (staff, "joining_queue", {}),
        (staff, "handle_joining", {"id": open_question.id}),
        (founder, "joining", {"id": open_question.id}),
        (founder, "join", {"size": "micro"}),
    ):
        browser.sign_in(person)
        with recorded_statements() as statements:
            browser.get(f"members.{page}", **values)
        assert len(statements) <= 12, page


def test_what_waits_stands_on_the_desks(browser, make, submission, staff, founder):
    browser.sign_in(staff)
    with recorded_statements() as statements:
        assert "Nordlys applies for membership" in browser.get("site.desk").main.text
    assert len(statements) <= 12
    submission.handler = make.staff("membership")
    assert "Nordlys applies for membership" not in browser.get("site.desk").main.text
    submission.state, submission.answer_by = JoiningState.ASKED, make.days(9)
    browser.sign_in(founder)
    assert "Answer a question about the membership of Nordlys" in browser.get("site.desk").main.text


def test_what_a_former_colleague_looked_after_stands_on_the_desks_of_all(
    browser, make, submission, staff
):
    browser.sign_in(staff)
    for handler in (make.Person(), make.staff("membership", state="blocked")):
        submission.handler = handler
        assert "Nordlys applies for membership" in browser.get("site.desk").main.text


def test_what_was_declined_needs_two_approvals_anew(browser, session, make, submission, staff):
    submission.tier.two_approve = True
    submission.first_approved_by, submission.first_approved_at = make.staff("membership"), LONG_AGO
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": "No."}, id=submission.id)
    browser.press("members.handle_joining", "Take up again", id=submission.id)
    browser.fill("members.approve_joining", id=submission.id)
    assert only(session).state is JoiningState.SUBMITTED


def test_what_was_declined_is_not_taken_up_for_a_member(browser, make, submission, staff, firm):
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": "No."}, id=submission.id)
    make.MembershipPeriod(membership=make.Membership(organisation=firm))
    browser.send("members.resume_joining", id=submission.id, expect=409)


def test_an_application_that_is_given_twice_is_told_of_once(
    browser, submission, staff, make, letters
):
    other = make.staff("membership")
    browser.sign_in(staff)
    for _time in range(2):
        browser.send("members.assign_joining", {"handler": str(other.id)}, id=submission.id)
    assert len(letters(other.email)) == 1


@pytest.mark.both_databases
def test_a_membership_started_by_hand_answers_the_application(
    browser, open_question, staff, firm, tier, founder, letters
):
    open_question.invoice_reference = "PO 7"
    browser.sign_in(staff)
    browser.fill("members.start_membership", {"tier": str(tier.id)}, slug=firm.slug)
    assert (open_question.state, open_question.membership.invoice_reference) == ("approved", "PO 7")
    assert [each.subject for each in letters(founder.email)] == ["Welcome: Nordlys is a member"]


@pytest.mark.parametrize("sent", [False, True])
def test_a_draft_or_an_application_for_another_kind_is_closed_by_it(
    browser, make, staff, firm, tier, founder, sent
):
    application = make.MembershipApplication(organisation=firm, applicant=founder, sent=sent)
    browser.sign_in(staff)
    browser.fill("members.start_membership", {"tier": str(tier.id)}, slug=firm.slug)
    assert application.state is JoiningState.WITHDRAWN


def test_the_first_of_two_is_not_offered_to_approve_again(browser, make, submission, staff):
    submission.tier.two_approve = True
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    for person, links in ((staff, 0), (make.staff("membership"), 1)):
        browser.sign_in(person)
        page = browser.get("members.handle_joining", id=submission.id)
        assert len(page.select("a[href$='/approve']")) == links


def test_approving_again_with_another_first_day_is_refused(browser, submission, staff):
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    later = {"from_on": str(today() + timedelta(days=7))}
    page = browser.send("members.approve_joining", later, id=submission.id, expect=409)
    assert "with another first day" in page.text
    assert [each.from_on for each in submission.membership.periods] == [today()]
