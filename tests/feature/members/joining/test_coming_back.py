"""A lapsed member applies or asks to renew, but not both: two answers would give two periods."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import JoiningState, Membership, TierRequest
from tests.support.browser import filled_in


@pytest.fixture
def draft(browser, make, firm, tier, founder, time_machine):
    time_machine.move_to("2026-05-04T10:00:00+02:00", tick=False)
    make.MembershipPeriod(
        membership=make.Membership(organisation=firm),
        tier=tier,
        from_on=date(2025, 1, 1),
        to_on=date(2026, 1, 1),
    )
    browser.sign_in(founder)
    return make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)


def test_who_has_applied_does_not_ask_to_renew(browser, firm, draft):
    older = browser.get("members.ask_about_membership", slug=firm.slug).select_one("main form")
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    page = browser.get("members.ask_about_membership", slug=firm.slug)
    assert "You have applied for membership already." in page.text
    browser.send("members.ask_about_membership", filled_in(older), slug=firm.slug, expect=409)


def test_who_has_asked_to_renew_sends_no_application(browser, firm, draft):
    browser.fill("members.ask_about_membership", slug=firm.slug)
    page = browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id, expect=409)
    assert "You have asked to renew the membership." in page.text
    assert draft.state is JoiningState.DRAFT


@pytest.mark.parametrize(
    ("way", "reason"), [("exclude", "Broke the statutes."), ("end_membership", "dissolved")]
)
def test_who_approves_reads_that_the_membership_was_ended_meanwhile(
    browser, make, firm, staff, draft, way, reason
):
    make.MembershipTerms(two_exclude=False)
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    browser.sign_in(staff)
    assert "was ended" not in browser.get("members.approve_joining", id=draft.id).text
    day = "from_on" if way == "exclude" else "ends_on"
    browser.fill(f"members.{way}", {"reason": reason, day: "2026-05-04"}, slug=firm.slug)
    browser.sign_in(make.staff("membership"))
    page = browser.get("members.approve_joining", id=draft.id)
    browser.fill("members.approve_joining", id=draft.id)
    assert draft.state is JoiningState.APPROVED
    assert "Its earlier membership was ended" in page.text
    assert "was ended" in page.select_one(".banner--bad").text


def test_a_renewal_that_is_agreed_to_closes_the_draft(browser, session, firm, staff, draft):
    browser.fill("members.ask_about_membership", slug=firm.slug)
    browser.sign_in(staff)
    browser.fill("members.tier_request", id=session.scalar(select(TierRequest.id)))
    assert draft.state is JoiningState.WITHDRAWN


def test_a_declined_application_is_not_taken_up_beside_a_request(
    browser, another_browser, firm, staff, draft
):
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    another_browser.sign_in(staff)
    another_browser.fill("members.decline_joining", {"reason": "Renew instead."}, id=draft.id)
    browser.fill("members.ask_about_membership", slug=firm.slug)
    page = another_browser.send("members.resume_joining", id=draft.id, expect=409)
    assert "Answer that instead." in page.text


@pytest.mark.both_databases
@pytest.mark.parametrize("way", ["approved", "by hand", "with a new number"])
@pytest.mark.parametrize("is_later", [True, False])
def test_invoices_go_where_it_was_said_last(
    browser, firm, staff, draft, time_machine, way, is_later
):
    changed = {"billing_email": "new@nordlys.example", "invoice_reference": "PO 2"}
    browser.fill("members.edit_joining", {"invoice_reference": "PO 1"}, id=draft.id)
    if not is_later:
        browser.fill("members.change_invoices", changed, slug=firm.slug)
    time_machine.shift(60)
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    time_machine.shift(60)
    if is_later:
        browser.fill("members.change_invoices", changed, slug=firm.slug)
    if way == "with a new number":
        time_machine.move_to("2027-04-01T10:00:00+02:00", tick=False)
    browser.sign_in(staff)
    if way == "by hand":
        browser.fill("members.renew", slug=firm.slug)
    else:
        browser.fill("members.approve_joining", id=draft.id)
    member = draft.membership
    assert len(member.periods) == (1 if way == "with a new number" else 2)
    expected = tuple(changed.values()) if is_later else ("accounts@example.org", "PO 1")
    assert (member.billing_email, member.invoice_reference) == expected


@pytest.mark.both_databases
@pytest.mark.parametrize("name", ["billing_email", "invoice_reference"])
def test_a_later_change_of_one_invoice_detail_leaves_the_other_as_applied(
    browser, session, firm, staff, draft, time_machine, name, make_listed
):
    session.scalars(select(Membership)).one().billing_email = "old@nordlys.example"
    sent = {"billing_email": "sent@nordlys.example", "invoice_reference": "PO 1"}
    browser.fill("members.edit_joining", sent, id=draft.id)
    browser.fill("members.send_joining", {"accepts": "y"}, id=draft.id)
    time_machine.shift(60)
    changed = {name: "kari@nordlys.example"}
    browser.sign_in(staff)
    browser.fill("members.change_invoices", changed, slug=firm.slug)
    others = dict.fromkeys(sent, "post@other.example")
    browser.fill("members.change_invoices", others, slug=make_listed().slug)
    browser.fill("members.approve_joining", id=draft.id)
    assert {each: getattr(draft.membership, each) for each in sent} == sent | changed
