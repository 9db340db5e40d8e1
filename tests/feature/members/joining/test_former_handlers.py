"""An application whose handler has left the staff is nobody's."""

import pytest
from sqlalchemy import select

from portal.models import StaffGrant


def test_it_names_nobody_until_a_colleague_acts(browser, session, make, submission, staff, founder):
    browser.sign_in(staff)
    browser.send("members.assign_joining", {"handler": str(staff.id)}, id=submission.id)
    colleague = make.staff("administrator")
    browser.sign_in(colleague)
    role = session.scalars(select(StaffGrant).filter_by(person_id=staff.id)).one()
    browser.send("members.end_grant", id=role.id)
    [line] = browser.get("members.joining_queue", whose="nobodys").select("tbody tr")
    assert "Nobody yet" in line.text
    page = browser.get("members.handle_joining", id=submission.id)
    assert page.select_one("#handler option").text == "Nobody yet"
    browser.sign_in(founder)
    assert staff.email not in browser.get("members.joining", id=submission.id).text
    browser.sign_in(colleague)
    question = browser.get("members.ask_joining", id=submission.id).select_one("main textarea")
    browser.fill("members.ask_joining", {question["name"]: "How many?"}, id=submission.id)
    browser.sign_in(founder)
    assert colleague.email in browser.get("members.joining", id=submission.id).text


def test_their_first_approval_is_not_shown_in_the_queue(browser, make, submission, staff, tier):
    tier.two_approve = True
    browser.sign_in(staff)
    browser.fill("members.approve_joining", id=submission.id)
    browser.sign_in(make.staff("membership"))
    assert "approved by one of two" in browser.get("members.joining_queue").main.text
    staff.state = "blocked"
    assert "approved by one of two" not in browser.get("members.joining_queue").main.text


@pytest.mark.parametrize("role", ["membership", "events"])
def test_it_is_on_the_desk_of_others_only_once_its_handler_looks_after_membership_no_more(
    browser, make, submission, role
):
    submission.handler = handler = make.staff(role)
    make.StaffGrant(person=handler, role="membership", ends_at=make.days(-1))
    make.Affiliation(person=handler)
    make.Affiliation(person=handler, organisation=submission.organisation, ends_at=make.days(-9))
    browser.sign_in(make.staff("membership"))
    assert (str(submission.id) in str(browser.get("site.desk"))) is (role == "events")
