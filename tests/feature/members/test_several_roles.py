"""What staff may not decide about their own organisation is asked of the others."""

import pytest

from portal.core import clock
from portal.models import CompanyRecord, NumberKind, OrganisationDomain, OrganisationProposal


def proposal(make, firm):
    return OrganisationProposal(
        organisation=firm, proposed_by_id=make.Person().id, display_name="New", legal_name="New",
        number_kind="none", country="NO",
    )  # fmt: skip


def register_news(_make, firm):
    now = clock.now()
    return CompanyRecord(organisation=firm, name="Fjordlyd AS", asked_at=now, news_since=now)


def domain(make, firm):
    return OrganisationDomain(organisation=firm, domain="fjordlyd.no", added_by_id=make.Person().id)


def tasks_about(browser, person, name):
    browser.sign_in(person)
    return [
        each.text for each in browser.get("site.desk").select("li") if name in each.text.lower()
    ]


@pytest.mark.parametrize("waiting", [proposal, register_news, domain])
def test_the_desk_asks_for_no_check_of_ones_own_organisation(browser, session, make, waiting):
    firm = make.Organisation(display_name="Fjordlyd", confirmed_at=clock.now())
    insider = make.staff("membership")
    make.Affiliation(person=insider, organisation=firm)
    before = tasks_about(browser, insider, "fjordlyd")
    session.add(waiting(make, firm))
    assert tasks_about(browser, make.staff("membership"), "fjordlyd")
    assert tasks_about(browser, insider, "fjordlyd") == before


def test_an_application_whose_handler_joins_the_applicant_is_everybodys(browser, make):
    handler, other = make.staff("membership"), make.staff("membership")
    firm = make.Organisation(display_name="Fjordlyd", confirmed_at=clock.now())
    make.MembershipApplication(organisation=firm, sent=True, handler_id=handler.id)
    assert not tasks_about(browser, other, "fjordlyd")
    make.Affiliation(person=handler, organisation=firm)
    assert tasks_about(browser, other, "fjordlyd")


def test_a_request_of_the_office_s_own_company_is_told_to_an_administrator(browser, make, letters):
    firm = make.voting_member()
    inside, administrator = make.staff("membership"), make.staff("administrator")
    make.Affiliation(person=inside, organisation=firm)
    asked = {"tier": str(make.MembershipTier().id), "takes": "at_once"}
    browser.sign_in(make.colleague(firm))
    browser.fill("members.ask_about_membership", asked, slug=firm.slug)
    assert [len(letters(each.email)) for each in (inside, administrator)] == [0, 1]


def test_the_office_s_own_wish_to_join_is_told_to_an_administrator(browser, make, letters):
    firm = make.Organisation(number_kind=NumberKind.NORWEGIAN, number="974760673")
    asker, administrator = make.staff("membership"), make.staff("administrator")
    browser.sign_in(asker)
    browser.fill("members.ask_to_join", country="NO", number=firm.number)
    assert [len(letters(each.email)) for each in (asker, administrator)] == [0, 1]
