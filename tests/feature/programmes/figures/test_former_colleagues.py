"""No link that somebody had for their company shows its figures once they have left it."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation, EmailAddress
from tests.factories.base import days
from tests.feature.members.conftest import PASSWORD, holder, letters, path_in
from tests.feature.programmes.figures.request_steps import newest_link
from tests.support.own_data import in_copy

__all__ = ["holder", "letters"]


@pytest.fixture
def leave(another_browser, session, make, company):
    """Let an administrator of the company end what somebody is in it."""

    def end_role(person):
        role_id = session.scalars(select(Affiliation.id).filter_by(person_id=person.id)).one()
        another_browser.sign_in(make.colleague(company))
        another_browser.fill("members.end_affiliation", slug=company.slug, id=role_id)

    return end_role


@pytest.mark.parametrize("endpoint", ["site.desk", "programmes.participation"])
def test_the_link_on_a_page_works_while_its_reader_belongs_to_the_company(
    browser, another_browser, make, company, place, link, leave, endpoint
):
    per = make.colleague(company, "member")
    browser.sign_in(per)
    page = browser.get(endpoint, **({} if endpoint == "site.desk" else {"id": place.id}))
    theirs = page.select_one("a[href^='/figures/']")["href"].removeprefix("/figures/")
    another_browser.fill("figures.answer", {"figure_employees": "3"}, token=theirs)
    leave(per)
    browser.get("figures.answer", token=theirs, expect=404)
    browser.get("figures.answer", token=link)


def test_accepted_figures_are_closed_to_who_told_them_and_left(
    browser, another_browser, figure_request, link, founder, team, leave
):
    browser.fill("figures.answer", {"figure_employees": "3"}, token=link)
    another_browser.sign_in(team)
    another_browser.press("programmes.figure_request", "Accept the figures", id=figure_request.id)
    browser.get("figures.answer", token=link)
    leave(founder)
    browser.send("figures.answer", {"same": "1"}, token=link, expect=404)
    another_browser.sign_in(team)
    assert (
        founder.name in another_browser.get("programmes.figure_request", id=figure_request.id).text
    )


def test_a_link_ends_with_the_address_that_it_was_passed_on_to(
    browser, session, make, company, link
):
    per = make.colleague(company, "member")
    at_work = EmailAddress(
        person_id=per.id, address="per@work.example", domain="work.example", is_primary=False,
        verified_at=days(-9),
    )  # fmt: skip
    session.add(at_work)
    browser.fill("figures.hand_over", {"email": at_work.address}, token=link)
    theirs = newest_link(session)
    browser.get("figures.answer", token=theirs)
    browser.sign_in(per)
    browser.send("members.remove_address", id=at_work.id)
    browser.sign_out()
    browser.get("figures.answer", token=theirs, expect=404)
    browser.get("figures.answer", token=link)


def test_a_link_ends_with_an_address_that_was_replaced_after_a_year(
    browser, another_browser, session, make, holder, letters, company, link
):
    work, home = "kari@work.example", "kari@home.example"
    kari = holder(email=work, last_signed_in_at=days(-400))
    role = make.Affiliation(person=kari, organisation=company, role="member")
    session.add(
        EmailAddress(person=kari, address=home, domain="home.example", verified_at=days(-500))
    )
    browser.fill("figures.hand_over", {"email": work}, token=link)
    hers = newest_link(session)
    browser.fill("members.sign_in", {"email": home, "password": PASSWORD})
    browser.press("members.confirm_address", home)
    proof = path_in(letters(home)[-1], "/verify/").removeprefix("/verify/")
    browser.fill("members.verify", token=proof)
    browser.fill("members.end_affiliation", slug=company.slug, id=role.id)
    assert role.ends_at
    another_browser.get("figures.answer", token=hers, expect=404)


def test_a_copy_does_not_tell_who_left_what_became_of_a_request(
    app, browser, figure_request, founder, team, leave
):
    browser.sign_in(team)
    browser.send("programmes.waive_figures", {"reason": "Too early"}, id=figure_request.id)
    [before] = in_copy(app, founder, "figure_requests")
    assert before["state"] == "waived"
    leave(founder)
    told = {"figure_employees": "3", "source_note": "By telephone"}
    browser.fill("programmes.enter_figures", told, id=figure_request.id)
    [after] = in_copy(app, founder, "figure_requests")
    assert after == before | {"state": None, "contact_email": None}


def test_a_link_is_checked_as_quickly_however_many_colleagues_have_one(browser, session, link):
    reads = set()
    for name in ("per", "kari", "ola"):
        browser.fill("figures.hand_over", {"email": f"{name}@fjordlyd.example"}, token=link)
        browser.get("figures.answer", token=newest_link(session))
        reads.add(browser.reads)
    assert len(reads) == 1
