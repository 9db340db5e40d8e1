"""Nobody is asked to do what the portal then refuses them."""

import pytest
from sqlalchemy import select

from portal.models import (
    Affiliation,
    Invitation,
    MembershipEnquiry,
    MergeRecord,
    PersonState,
    Succession,
)
from tests.factories.base import days
from tests.feature.members.test_staff import WISH


@pytest.mark.both_databases
def test_an_invitation_from_staff_who_left_is_marked_until_it_is_sent_again(browser, session, make):
    company, sender, guest = make.Organisation(), make.staff("membership"), make.Person()
    browser.sign_in(sender)
    browser.fill("members.invite", {"email": guest.email, "role": "member"}, slug=company.slug)
    invitation, chief = session.scalars(select(Invitation)).one(), make.staff("administrator")
    browser.sign_in(chief)
    assert "valid until" in browser.get("members.people", slug=company.slug).text
    browser.press("members.staff_person", "End", id=sender.id)

    browser.sign_in(guest)
    assert "Accept the invitation" not in browser.get("site.desk").text
    page = browser.get("members.invitation", key=invitation.id)
    assert "may not invite people any more" in page.text
    assert [each.text for each in page.select("main button")] == ["Decline"]

    browser.sign_in(chief)
    assert "until you send it again" in browser.get("members.people", slug=company.slug).text
    browser.press("members.people", "Send again", slug=company.slug)
    browser.sign_in(guest)
    assert "Accept the invitation" in browser.get("site.desk").text
    browser.press("members.invitation", "Accept", key=invitation.id)


def test_staff_do_not_invite_themselves(browser, make):
    browser.sign_in(staff := make.staff("membership"))
    answers = {"email": staff.email, "role": "member"}
    page = browser.fill("members.invite", answers, slug=make.Organisation().slug, expect=422)
    assert "This is your own address." in page.select_one("#email-error").text
    sent = make.Invitation(email=staff.email)
    browser.send("members.resend_invitation", slug=sent.organisation.slug, id=sent.id, expect=409)


@pytest.mark.both_databases
def test_an_organisation_that_all_have_left_waits_for_no_confirmation(browser, session, make):
    company = make.Organisation(confirmed_at=None, display_name="Made Up")
    make.colleague(company)
    browser.sign_in(make.staff("membership"))
    assert "Made Up" in browser.get("site.desk").text
    role = session.scalars(select(Affiliation)).one()
    browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    assert "nobody has looked at it yet" not in browser.get("site.desk").text


def test_a_merge_that_ends_a_staff_role_is_offered_to_administrators(browser, session, make):
    browser.sign_in(make.staff("membership"))
    answers = {"called": make.Person().email, "reason": "The same person"}
    browser.fill("members.merge_person", answers, id=make.staff("programmes").id)
    merge = session.scalars(select(MergeRecord)).one()
    for role, may in (("membership", False), ("administrator", True)):
        browser.sign_in(make.staff(role))
        page = browser.get("members.merge", id=merge.id)
        assert bool(page.select("form[action$='/approve']")) is may
        assert ("Only an administrator of the portal" in page.text) is not may
        assert ("here twice?" in browser.get("site.desk").text) is may


@pytest.mark.parametrize(("role", "renews"), [("member", False), ("representative", True)])
def test_only_those_who_may_renew_are_told_to(browser, make, role, renews):
    membership = make.Membership()
    make.MembershipPeriod(membership=membership, from_on=days(-370).date(), to_on=days(-5).date())
    browser.sign_in(make.colleague(membership.organisation, role))
    desk = browser.get("site.desk").text
    assert ("Renew it before it lapses" in desk) is renews
    assert ("unless a representative renews it" in desk) is not renews


@pytest.mark.both_databases
def test_an_enquiry_stays_with_who_took_it_while_they_work_here(browser, session, make):
    taker, colleague = make.staff("membership"), make.staff("membership")
    browser.fill("members.enquire", WISH)

    def is_on_desk(reader):
        browser.sign_in(reader)
        return "would like to join" in browser.get("site.desk").text

    browser.sign_in(taker)
    browser.press(
        "members.enquiry", "I will answer", id=session.scalar(select(MembershipEnquiry.id))
    )
    assert (is_on_desk(taker), is_on_desk(colleague)) == (True, False)
    taker.state = PersonState.BLOCKED
    assert is_on_desk(colleague)


def test_a_request_for_another_kind_is_not_answered_once_notice_is_given(browser, make):
    membership = make.Membership()
    make.MembershipPeriod(membership=membership, from_on=days(-100).date(), to_on=days(265).date())
    slug = membership.organisation.slug
    browser.sign_in(make.colleague(membership.organisation))
    browser.fill("members.ask_about_membership", slug=slug)
    assert "With us" in browser.get("members.membership", slug=slug).text
    browser.fill("members.resign", {"why": "We close.", "sure": "y"}, slug=slug)
    assert "It is not answered once" in browser.get("members.membership", slug=slug).text


def test_who_names_their_own_successor_and_leaves_lands_on_the_desk(browser, session, make):
    firm = make.Organisation()
    leaver, heir = make.colleague(firm), make.colleague(firm, "member")
    row = Succession(organisation=firm, person=leaver, role="administrator", cause="unreachable")
    session.add(row)
    session.flush()
    browser.sign_in(leaver)
    answers = {"successor": str(heir.id), "ends": "y"}
    browser.fill("members.hand_over", answers, slug=firm.slug, id=row.id)
    assert browser.response.location == browser.address("site.desk")
