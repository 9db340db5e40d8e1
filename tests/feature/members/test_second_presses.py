"""A form that arrives twice, by a double click without script or from a second window."""

import pytest
from sqlalchemy import select

from portal.models import MergeRecord, NumberKind, OrganisationProposal
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.both_databases


def send_twice(browser, page, selector="main form[method=post]", **answers):
    form = page.select_one(selector)
    action = form.get("action") or browser.response.request.path
    for _press in range(2):
        browser.open("POST", action, data=data_to_submit(form) | answers, expect=302)


def test_a_merge_is_not_approved_from_the_page_with_its_old_preview(browser, session, make):
    kept, lost = make.voting_member(), make.Organisation(number=None, number_kind=NumberKind.NONE)
    browser.sign_in(make.staff("membership"))
    browser.fill(
        "members.merge_organisation", {"called": kept.slug, "reason": "One."}, slug=lost.slug
    )
    make.MembershipPeriod(membership=make.Membership(organisation=lost))
    id = session.scalar(select(MergeRecord.id))
    browser.sign_in(make.staff("membership"))
    send_twice(browser, browser.get("members.merge", id=id), "form[action$='/approve']")
    assert lost.merged_into_id is None
    browser.press("members.merge", "Bring them together", id=id)
    assert lost.merged_into_id == kept.id


def test_a_new_address_gets_one_letter_for_each_page(browser, make, letters):
    browser.sign_in(make.Person())
    send_twice(browser, browser.get("members.add_address"), email="new@example.org")
    assert len(letters("new@example.org")) == 1
    send_twice(browser, browser.get("members.addresses"), "form[action$='/again']")
    assert len(letters("new@example.org")) == 2


def test_staff_hear_of_a_proposed_name_once(browser, session, make, letters):
    firm, staff = make.Organisation(), make.staff("membership")
    browser.sign_in(make.colleague(firm))
    send_twice(browser, browser.get("members.identity", slug=firm.slug), display_name="New")
    assert session.scalars(select(OrganisationProposal)).one().display_name == "New"
    assert len(letters(staff.email)) == 1
    browser.fill("members.identity", {"message": "See the register."}, slug=firm.slug)
    assert len(letters(staff.email)) == 2
