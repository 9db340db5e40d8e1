"""An application is sent for what was on the screen, and stays what it was approved as."""

from datetime import date

import pytest
from sqlalchemy import select, update

from portal.models import (
    Affiliation,
    JoiningState,
    OutgoingMail,
    Page,
    SizeClass,
    TierPrice,
    VatCode,
)
from tests.support.browser import filled_in
from tests.support.own_data import in_copy


@pytest.fixture(autouse=True)
def _today(time_machine):
    time_machine.move_to("2026-06-10T09:00:00+02:00", tick=False)


@pytest.mark.parametrize("changed", ["price", "vat", "kind", "terms of use", "notice"])
def test_nothing_is_accepted_that_changed_since_it_was_read(
    browser, session, make, firm, founder, tier, changed
):
    row = make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)
    browser.sign_in(founder)
    page = browser.get("members.send_joining", id=row.id)
    answers = filled_in(page.select_one("main form")) | {"accepts": "y"}
    if changed == "price":
        session.execute(update(TierPrice).values(price_ore=2_000_000))
    elif changed == "vat":
        session.execute(update(TierPrice).values(vat_code="zero"))
    elif changed == "kind":
        row.tier = make.TierPrice().tier
    elif changed == "notice":
        make.MembershipTerms(resignation="notice", notice_months=12)
    else:
        terms = session.scalar(select(Page).where(Page.key == "terms"))
        terms.revision_id = make.PageRevision().id
    page = browser.send("members.send_joining", answers, expect=422, id=row.id)
    assert "changed since you opened this page" in page.select_one("#accepts-error").text
    assert row.state is JoiningState.DRAFT
    again = filled_in(page.select_one("main form")) | {"accepts": "y"}
    browser.send("members.send_joining", again, id=row.id)
    assert row.state is JoiningState.SUBMITTED


def test_a_forgotten_tick_does_not_hide_new_terms(browser, make, firm, founder, tier):
    row = make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)
    browser.sign_in(founder)
    answers = filled_in(browser.get("members.send_joining", id=row.id).select_one("main form"))
    make.MembershipTerms(resignation="notice", notice_months=12)
    page = browser.send("members.send_joining", answers, expect=422, id=row.id)
    assert "changed since you opened this page" in page.text


def test_no_notice_and_no_grace_are_said_in_words(browser, make, firm, founder, tier):
    make.MembershipTerms(resignation="notice", notice_months=0, grace_days=0)
    row = make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)
    browser.sign_in(founder)
    page = browser.get("members.send_joining", id=row.id)
    assert "ends at once" in page.text
    assert "counts no more after its last day" in page.text


@pytest.mark.both_databases
def test_a_new_member_reads_the_price_for_which_it_applied(
    browser, session, make, submission, staff, firm, tier
):
    submission.price_ore, submission.vat_code = 1_200_000, VatCode.STANDARD
    session.execute(update(TierPrice).values(to_on=date(2026, 6, 11)))
    make.TierPrice(tier=tier, from_on=date(2026, 6, 11), price_ore=2_000_000)
    browser.sign_in(staff)
    browser.fill("members.approve_joining", {"from_on": "2026-07-01"}, id=submission.id)
    make.TierPrice(tier=tier, band="large", price_ore=9_000_000)
    firm.size = SizeClass.LARGE
    assert "12,000" in browser.get("members.membership", slug=firm.slug).main.text


def test_a_change_of_kind_does_not_shorten_what_the_first_price_paid_for(
    browser, make, submission, staff, founder, firm
):
    submission.price_ore, submission.vat_code = 1_200_000, VatCode.STANDARD
    silver = make.TierPrice(price_ore=500_000).tier
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    answers = {"tier": str(silver.id), "from_on": "2026-09-01"}
    browser.fill("members.change_tier", answers, slug=firm.slug)
    browser.sign_in(founder)
    page = browser.get("members.joining", id=submission.id).main.text
    assert "That pays for 10 June 2026 to 31 December 2026." in page


def test_whoever_approves_sees_that_the_size_was_corrected(
    browser, make, firm, founder, tier, staff
):
    row = make.MembershipApplication(organisation=firm, applicant=founder, tier=tier)
    browser.sign_in(founder)
    browser.fill("members.send_joining", {"accepts": "y"}, id=row.id)
    browser.sign_in(staff)
    assert "now gives its size" not in browser.get("members.approve_joining", id=row.id).text
    firm.size = SizeClass.LARGE
    for page in ("members.handle_joining", "members.approve_joining"):
        assert "now gives its size" in browser.get(page, id=row.id).text


@pytest.mark.parametrize(("role", "letters"), [("representative", 1), ("member", 0)])
def test_an_applicant_is_asked_only_while_they_can_open_the_application(
    browser, session, make, submission, staff, firm, role, letters
):
    submission.applicant = applicant = make.colleague(firm, role)
    browser.sign_in(staff)
    question = browser.get("members.ask_joining", id=submission.id).select_one("main textarea")
    browser.fill("members.ask_joining", {question["name"]: "How many?"}, id=submission.id)
    to_them = select(OutgoingMail).filter_by(person_id=applicant.id)
    assert len(session.scalars(to_them).all()) == letters


@pytest.mark.both_databases
@pytest.mark.parametrize("sent", [True, False])
@pytest.mark.parametrize("leaves", [True, False])
def test_a_copy_follows_an_application_only_while_its_applicant_binds_the_company(
    app, browser, session, make, sent, leaves
):
    firm = make.Organisation()
    boss, anna = make.colleague(firm, "administrator"), make.colleague(firm, "representative")
    row = make.MembershipApplication(organisation=firm, applicant=anna, sent=sent)
    role = session.scalar(select(Affiliation).filter_by(person_id=anna.id))
    session.commit()
    assert in_copy(app, anna, "membership_applications")[0]["state"] == row.state
    browser.sign_in(boss)
    if leaves:
        browser.fill("members.end_affiliation", slug=firm.slug, id=role.id)
    else:
        browser.fill("members.change_role", {"role": "member"}, slug=firm.slug, id=role.id)
    if sent:
        browser.sign_in(make.staff("membership"))
        browser.fill("members.decline_joining", {"reason": "No."}, id=row.id)
    else:
        later = {"why": "later", "invoice_reference": "later", "billing_email": "later@example.org"}
        browser.fill("members.edit_joining", later, id=row.id)
    browser.sign_in(anna)
    browser.get("members.joining", id=row.id, expect=404)
    [copied] = in_copy(app, anna, "membership_applications")
    assert "later" not in str(copied)
    assert (copied["state"], copied["decided_at"]) == (None, None)
    assert copied["answers"] == ({"why": "We make robots."} if sent else None)


def test_an_old_button_does_not_take_up_what_a_colleague_declined_since(
    browser, another_browser, make, submission, staff
):
    browser.sign_in(staff)
    browser.fill("members.defer_joining", {"reason": "The board meets."}, id=submission.id)
    page = browser.get("members.handle_joining", id=submission.id)
    old = filled_in(page.find("button", string="Take up again").parent)
    another_browser.sign_in(make.staff("membership"))
    another_browser.fill("members.decline_joining", {"reason": "No."}, id=submission.id)
    browser.send("members.resume_joining", old, id=submission.id, expect=409)
    assert (submission.state, submission.reason) == (JoiningState.DECLINED, "No.")


def test_an_applicant_who_was_blocked_since_gets_no_answer(
    browser, make, firm, founder, staff, letters
):
    anna = make.colleague(firm, "representative", state="blocked")
    row = make.MembershipApplication(organisation=firm, applicant=anna, sent=True)
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": "No."}, id=row.id)
    assert [len(letters(person.email)) for person in (founder, anna)] == [1, 0]
