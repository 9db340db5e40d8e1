"""What waits in an organisation stays true when something else changes."""

from sqlalchemy import select

from portal.models import OrganisationProposal
from tests.factories.base import days


def test_a_proposal_does_not_bring_an_old_name_back(browser, session, make):
    firm = make.Organisation(display_name="Old", slug="firm")
    browser.sign_in(make.colleague(firm))
    number = {"number_kind": "norwegian", "number": "389869481"}
    browser.fill("members.identity", number, slug="firm")
    browser.sign_in(make.staff("membership"))
    browser.fill("members.edit_organisation", {"display_name": "New"}, slug="firm")
    id = session.scalar(select(OrganisationProposal.id))
    browser.press("members.proposal", "Make the change", slug="firm", id=id)
    assert (firm.display_name, firm.number) == ("New", "389869481")


def test_who_sends_an_invitation_again_is_not_given_the_words_of_another(browser, make, letters):
    firm = make.Organisation()
    browser.sign_in(make.colleague(firm))
    answers = {"email": "new@firm.example", "role": "member", "message": "From your sister"}
    browser.fill("members.invite", answers, slug=firm.slug)
    browser.sign_in(make.staff("membership"))
    browser.press("members.people", "Send again", slug=firm.slug)
    assert sorted("sister" in each.text for each in letters("new@firm.example")) == [False, True]


def test_seats_count_before_the_first_day(browser, make):
    membership = make.Membership()
    span = {"from_on": days(20).date(), "to_on": days(300).date()}
    make.MembershipPeriod(membership=membership, tier=make.MembershipTier(seats=1), **span)
    firm = membership.organisation
    browser.sign_in(make.colleague(firm))
    answers = {"email": "new@firm.example", "role": "member", "language": "en"}
    page = browser.send("members.invite", answers, slug=firm.slug, expect={409, 422})
    assert "No place is free" in page.text
