"""What pages and letters promise to applicants and staff comes true."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.extensions import db
from portal.members.privacy.retention.rules import empty_applications
from portal.models import JoiningState, Membership, VatCode
from tests.factories.members import days_until, today


def text_of(page):
    return " ".join(page.main.text.split())


@pytest.mark.both_databases
@pytest.mark.parametrize("kind_takes_two", [False, True])
def test_who_approved_first_goes_on_once_one_decides(browser, make, submission, kind_takes_two):
    browser.sign_in(make.staff("administrator"))
    browser.fill("members.decided_by_two", {"applications": True})
    browser.fill("members.approve_joining", id=submission.id)
    browser.send("members.decided_by_two", {"kinds": ["gold"] if kind_takes_two else []})
    assert ("Nordlys applies" in text_of(browser.get("site.desk"))) is not kind_takes_two
    expect = 409 if kind_takes_two else 302
    browser.send("members.approve_joining", {"from_on": today()}, id=submission.id, expect=expect)


def test_an_administrator_who_asked_hears_the_answer(
    browser, make, submission, staff, founder, letters
):
    boss = make.staff("administrator")
    browser.sign_in(boss)
    browser.fill("members.ask_joining", {"question": "Who?"}, id=submission.id)
    browser.sign_in(founder)
    browser.fill("members.answer_joining", {"text": "We"}, id=submission.id)
    assert [letter.subject for letter in letters(boss.email)] == ["Nordlys has answered"]
    assert not letters(staff.email)


def test_administrators_are_asked_where_nobody_else_can_be_the_second(
    browser, make, submission, staff, letters
):
    boss = make.staff("administrator")
    submission.tier.two_approve = True
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    assert "waits for a second approval" in letters(boss.email)[0].subject


@pytest.mark.both_databases
@pytest.mark.parametrize(("now", "late"), [("10T23:55", False), ("11T00:05", True)])
def test_an_answer_is_late_when_its_day_is_over(
    browser, submission, founder, staff, time_machine, now, late
):
    submission.promised_at = datetime.fromisoformat("2027-03-10T09:00:00+01:00")
    time_machine.move_to(f"2027-03-{now}:00+01:00", tick=False)
    browser.sign_in(founder)
    assert ("it is late" in text_of(browser.get("members.joining", id=submission.id))) is late
    assert ("Overdue since" in text_of(browser.get("site.desk"))) is late
    browser.sign_in(staff)
    assert ("Nordlys" in text_of(browser.get("members.joining_queue", show="late"))) is late
    assert ("Overdue since" in text_of(browser.get("site.desk"))) is late


def test_what_was_put_off_is_not_late_after_its_first_approval(
    browser, submission, staff, founder, time_machine
):
    submission.tier.two_approve = True
    browser.sign_in(staff)
    answers = {"reason": "The board", "until": str(today() + timedelta(days=30))}
    browser.fill("members.defer_joining", answers, id=submission.id)
    time_machine.move_to(clock.now() + timedelta(days=25), tick=False)
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    browser.sign_in(founder)
    assert "We look at it. You need" in text_of(browser.get("members.joining", id=submission.id))


def test_who_is_declined_reads_what_can_be_done(browser, make, submission, staff, founder):
    make.JoiningTerms(appeal_en="Appeal to the council.")
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": "No."}, id=submission.id)
    browser.sign_in(founder)
    assert "Appeal to the council." in text_of(browser.get("members.joining", id=submission.id))


def test_a_reason_for_declining_does_not_stand_for_a_withdrawal(
    browser, submission, staff, founder
):
    browser.sign_in(staff)
    answers = {"reason": "No.", "reason_again": "Nei."}
    browser.fill("members.decline_joining", answers, id=submission.id)
    browser.press("members.handle_joining", "Take up again", id=submission.id)
    browser.sign_in(founder)
    browser.fill("members.withdraw_joining", {"reason": "Too dear"}, id=submission.id)
    browser.sign_in(staff)
    assert "Too dear" in text_of(browser.get("members.handle_joining", id=submission.id))


def test_the_reason_leaves_the_timeline_when_it_is_cleared(app, browser, submission, staff):
    id = submission.id
    browser.sign_in(staff)
    browser.fill("members.decline_joining", {"reason": "Unpaid debts."}, id=id)
    with app.app_context():
        empty_applications([id], now=clock.now())
        db.session.commit()
    assert "Unpaid debts" not in text_of(browser.get("members.handle_joining", id=id))


def test_staff_are_reminded_of_a_price_that_nobody_was_told(browser, submission, staff):
    browser.sign_in(staff)
    submission.price_ore = submission.vat_code = None
    assert "told no price" in text_of(browser.get("members.approve_joining", id=submission.id))
    submission.price_ore, submission.vat_code = 0, VatCode.STANDARD
    assert "told no price" not in text_of(browser.get("members.approve_joining", id=submission.id))


def test_who_is_given_another_kind_by_hand_is_told(
    browser, make, session, submission, staff, founder, letters
):
    submission.invoice_reference = "PO 7"
    browser.sign_in(staff)
    answers = {"tier": str(make.MembershipTier().id)}
    browser.fill("members.start_membership", answers, slug=submission.organisation.slug)
    assert submission.state is JoiningState.WITHDRAWN
    assert "of another kind than you" in " ".join(letters(founder.email)[0].text.split())
    assert session.scalar(select(Membership.invoice_reference)) == "PO 7"


def test_three_years_are_not_said_to_cost_one(browser, submission, staff, tier, founder, letters):
    submission.price_ore, submission.vat_code = 1_200_000, VatCode.STANDARD
    browser.sign_in(staff)
    answers = {"tier": str(tier.id), "to_on": str(today() + timedelta(days=1095))}
    browser.fill("members.start_membership", answers, slug=submission.organisation.slug)
    assert "A year costs NOK 12,000" in " ".join(letters(founder.email)[0].text.split())


@pytest.mark.both_databases
@pytest.mark.parametrize("now", ["2027-10-25T00:30+02:00", "2027-03-22T23:30+01:00"])
def test_days_to_answer_are_as_many_when_summer_time_begins_or_ends(
    browser, submission, founder, staff, at, now
):
    at(datetime.fromisoformat(now).astimezone(UTC))
    submission.promised_at = clock.now()
    browser.sign_in(staff)
    browser.fill("members.ask_joining", {"question": "Who?"}, id=submission.id)
    assert days_until(submission.answer_by) == 60
    browser.sign_in(founder)
    browser.fill("members.answer_joining", {"text": "We"}, id=submission.id)
    assert days_until(submission.promised_at) == 14
