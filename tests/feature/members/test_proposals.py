"""Names and numbers: an organisation asks for a change, staff check it."""

import pytest
from sqlalchemy import select

from portal.models import (
    AuditEvent,
    MergeRecord,
    NumberKind,
    Organisation,
    OrganisationProposal,
    ProposalState,
)
from tests.feature.governance.merges import merge_organisations
from tests.feature.members.conftest import FACTS
from tests.feature.members.import_steps import csv, written
from tests.support.browser import data_to_submit

FIRST, SECOND = "974760673", "923609016"


@pytest.fixture
def firm(make):
    return make.Organisation(
        display_name="Old Name", legal_name="Old Name AS", slug="firm",
        number_kind=NumberKind.NORWEGIAN, number=FIRST,
    )  # fmt: skip


@pytest.fixture
def boss(make, firm):
    return make.colleague(firm, email="boss@example.org")


@pytest.fixture
def asks(browser, session, firm, boss):
    """Let the organisation ask for a change."""

    def sent(expect=302, **answers):
        browser.sign_in(boss)
        page = browser.fill("members.identity", answers, slug=firm.slug, expect=expect)
        session.expire_all()
        return page

    return sent


def proposals(session):
    session.expire_all()
    return session.scalars(select(OrganisationProposal).order_by(OrganisationProposal.id)).all()


def test_a_new_name_waits_for_staff_and_is_told_on_the_page(
    browser, session, make, firm, asks, letters
):
    staff = make.staff("membership", email="staff@example.org")
    asks(display_name="New Name", legal_name="New Name AS", message="Since Monday.")
    assert firm.display_name == "Old Name"
    assert (
        "asked for another name or number" in browser.get("members.organisation", slug="firm").text
    )
    assert len(letters("staff@example.org")) == 1
    browser.sign_in(staff)
    assert "Old Name asks for another name or number" in browser.get("site.desk").main.text
    [row] = proposals(session)
    page = browser.get("members.proposal", slug="firm", id=row.id)
    assert [each.text for each in page.select("main mark")] == ["New Name", "New Name AS"]
    assert "Since Monday." in page.text
    browser.send("members.accept_proposal", slug="firm", id=row.id)
    session.expire_all()
    assert (firm.display_name, firm.legal_name, firm.slug) == ("New Name", "New Name AS", "firm")
    assert row.state is ProposalState.ACCEPTED
    assert letters("boss@example.org")[-1].subject == "The change to New Name is made"
    browser.send("members.accept_proposal", slug="firm", id=row.id, expect=409)
    actions = set(session.scalars(select(AuditEvent.action)))
    assert {"proposal.sent", "proposal.accepted"} <= actions
    assert "asks for another name or number" not in browser.get("site.desk").main.text


def test_a_declined_change_is_explained(browser, session, make, firm, asks, letters):
    asks(display_name="New Name")
    [row] = proposals(session)
    browser.sign_in(make.staff("membership"))
    where = {"slug": "firm", "id": row.id}
    browser.send("members.decline_proposal", {"reason": ""}, expect=422, **where)
    browser.send("members.decline_proposal", {"reason": "Not in the register."}, **where)
    assert firm.display_name == "Old Name"
    assert "Not in the register." in letters("boss@example.org")[-1].text


def test_of_two_proposals_the_newest_stands(browser, session, make, firm, asks):
    asks(display_name="Second Name")
    assert "takes its place" in browser.get("members.identity", slug="firm").main.text
    asks(display_name="Third Name")
    first, second = proposals(session)
    assert (first.state, second.state) == (ProposalState.REPLACED, ProposalState.OPEN)
    browser.sign_in(make.staff("membership"))
    browser.send("members.accept_proposal", slug="firm", id=first.id, expect=409)


def test_the_page_form_saves_the_rest_at_once_and_proposes_the_names(
    browser, session, make, firm, boss
):
    browser.sign_in(boss)
    browser.fill("members.edit_organisation", FACTS, slug="firm")
    session.expire_all()
    assert (firm.display_name, firm.place) == ("Old Name", "Bodø")
    [row] = proposals(session)
    assert (row.display_name, row.number) == ("Nordlys Robotics", FIRST)


def test_a_number_that_another_has_is_told(session, make, firm, asks):
    make.Organisation(number_kind=NumberKind.NORWEGIAN, number=SECOND)
    page = asks(number=SECOND, expect=422)
    assert "is here already" in page.select_one("#number-error").text
    assert proposals(session) == []


def test_a_number_that_another_took_meanwhile_is_refused_with_the_reason(
    browser, session, make, firm, asks
):
    asks(number=SECOND)
    other = make.Organisation(
        number_kind=NumberKind.NORWEGIAN, number=SECOND, display_name="Taken By"
    )
    [row] = proposals(session)
    browser.sign_in(make.staff("membership"))
    assert "Taken By" in browser.get("members.proposal", slug="firm", id=row.id).text
    page = browser.send("members.accept_proposal", slug="firm", id=row.id, expect=409)
    assert "is here already" in page.text
    session.expire_all()
    assert (firm.number, other.number) == (FIRST, SECOND)


def test_nothing_new_is_no_proposal(session, firm, asks):
    page = asks(expect=422)
    assert "what we have already" in page.text
    assert proposals(session) == []


def test_staff_change_it_at_once_and_what_waits_is_replaced(browser, session, make, firm, asks):
    asks(display_name="New Name")
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"number": SECOND, "display_name": "Newest"}, slug="firm")
    session.expire_all()
    assert (firm.display_name, firm.number) == ("Newest", SECOND)
    assert [row.state for row in proposals(session)] == [ProposalState.REPLACED]


def test_an_old_form_of_staff_takes_no_new_number_back(browser, session, make, firm, asks):
    staff = make.staff("membership")
    asks(number=SECOND)
    browser.sign_in(staff)
    browser.get("members.identity", slug="firm")
    old = data_to_submit(browser.read().cssselect("main form[method=post]")[0])
    browser.send("members.accept_proposal", slug="firm", id=proposals(session)[0].id)
    page = browser.send("members.identity", old | {"display_name": "New"}, slug="firm", expect=409)
    assert SECOND in page.main.text
    assert (firm.display_name, firm.number) == ("Old Name", SECOND)
    again = data_to_submit(browser.read().cssselect("main form[method=post]")[0])
    browser.send("members.identity", again | {"number": SECOND}, slug="firm")
    assert (firm.display_name, firm.number) == ("New", SECOND)


def test_staff_check_no_organisation_of_their_own(browser, session, make, firm, asks):
    asks(display_name="New Name")
    [row] = proposals(session)
    insider = make.staff("membership")
    make.Affiliation(person=insider, organisation=firm)
    browser.sign_in(insider)
    browser.send("members.accept_proposal", slug="firm", id=row.id, expect=403)
    browser.fill("members.identity", {"display_name": "Mine"}, slug="firm")
    session.expire_all()
    assert firm.display_name == "Old Name"


def test_it_can_be_taken_back_and_is_nobody_elses_business(browser, session, make, firm, asks):
    asks(display_name="New Name")
    [row] = proposals(session)
    where = {"slug": "firm", "id": row.id}
    browser.sign_in(make.colleague(make.Organisation(slug="other")))
    browser.get("members.proposal", expect=404, **where)
    browser.get("members.proposal", expect=404, slug="other", id=row.id)
    browser.send("members.accept_proposal", expect=404, **where)
    browser.get("members.identity", slug="firm", expect=404)
    browser.sign_in(make.colleague(firm, "representative"))
    browser.get("members.proposal", **where)
    browser.send("members.accept_proposal", expect=403, **where)
    browser.send("members.withdraw_proposal", expect=403, **where)
    browser.get("members.identity", slug="firm", expect=403)
    browser.sign_in(make.colleague(firm))
    browser.send("members.withdraw_proposal", **where)
    assert session.get(Organisation, firm.id).display_name == "Old Name"


def test_a_name_that_is_edited_joins_the_number_that_waits(browser, session, asks):
    asks(number=SECOND, legal_name="New Name AS", message="Since Monday.")
    browser.fill("members.edit_organisation", {"display_name": "New Name"}, slug="firm")
    _replaced, row = proposals(session)
    assert (row.display_name, row.legal_name, row.number) == ("New Name", "New Name AS", SECOND)
    assert (row.state, row.message) == (ProposalState.OPEN, "Since Monday.")


def test_a_mended_typo_keeps_the_rest_of_what_waits(session, asks):
    asks(display_name="Nwe Name", legal_name="New Name AS", number=SECOND)
    asks(display_name="New Name")
    row = session.scalars(select(OrganisationProposal).filter_by(state=ProposalState.OPEN)).one()
    assert (row.display_name, row.legal_name, row.number) == ("New Name", "New Name AS", SECOND)


def test_an_unconfirmed_organisation_mends_the_typo_on_its_page(browser, session, firm, asks):
    firm.confirmed_at = None
    asks(display_name="Nwe Name", number=SECOND)
    browser.fill("members.edit_organisation", {"display_name": "New Name"}, slug=firm.slug)
    assert session.scalars(select(OrganisationProposal)).one().display_name == "New Name"


def test_who_renames_a_confirmed_organisation_reads_that_the_name_waits(browser, firm, boss):
    browser.sign_in(boss)
    browser.fill("members.edit_organisation", {"display_name": "New Name"}, slug=firm.slug)
    assert "The new name is shown once" in browser.get("members.preview", slug=firm.slug).text


@pytest.mark.parametrize("asked", [{}, {"number_kind": "norwegian", "number": SECOND}])
def test_a_new_name_keeps_the_number_that_a_list_gave_meanwhile(
    browser, session, make, work, firm, asks, asked
):
    firm.number_kind, firm.number = NumberKind.NONE, None
    asks(display_name="New Name", **asked)
    browser.sign_in(make.staff("membership"))
    written(browser, session, work, csv(["Bedrift", "Orgnr"], ["Old Name", FIRST]))
    assert firm.number == FIRST
    browser.send("members.accept_proposal", slug="firm", id=proposals(session)[0].id)
    assert (firm.display_name, firm.number) == ("New Name", asked.get("number", FIRST))


def test_a_new_name_keeps_the_number_that_a_merge_gave_meanwhile(
    browser, session, make, firm, asks
):
    firm.number_kind, firm.number = NumberKind.NONE, None
    asks(display_name="New Name")
    lost = make.Organisation(legal_name="Ravn AS", number_kind="norwegian", number=SECOND)
    browser.sign_in(make.staff("membership"))
    answers = {"called": firm.slug, "reason": "The same."}
    browser.fill("members.merge_organisation", answers, slug=lost.slug)
    browser.sign_in(make.staff("membership"))
    browser.send("members.approve_merge", id=session.scalar(select(MergeRecord.id)))
    browser.send("members.accept_proposal", slug="firm", id=proposals(session)[0].id)
    assert (firm.display_name, firm.number, firm.legal_name) == ("New Name", SECOND, "Ravn AS")


@pytest.mark.parametrize("by", ["list", "merge"])
def test_a_first_number_leaves_a_request_for_another_country_as_it_is(
    app, browser, session, make, work, firm, asks, by
):
    firm.number_kind, firm.number = NumberKind.NONE, None
    asks(country="SE")
    browser.sign_in(make.staff("membership"))
    if by == "list":
        written(browser, session, work, csv(["Bedrift", "Orgnr"], ["Old Name", FIRST]))
    else:
        lost = make.Organisation(number_kind="norwegian", number=FIRST)
        merge_organisations(app, session, make, firm, lost)
    browser.send("members.accept_proposal", slug="firm", id=proposals(session)[0].id)
    assert (firm.country, firm.number) == ("SE", None)


def test_a_first_number_is_not_lost_while_not_registered_stays_chosen(browser, make):
    startup = make.Organisation(number_kind="none", number=None)
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"number": "n/a", "display_name": "Ravn"}, slug=startup.slug)
    typed = {"number": "312 345 676", "legal_name": "Ravn AS"}
    page = browser.fill("members.identity", typed, slug=startup.slug, expect=422)
    assert "where this number is registered" in page.select_one("#number-error").text
    browser.fill("members.identity", typed | {"number_kind": "norwegian"}, slug=startup.slug)
    assert startup.number == "312345676"


@pytest.mark.parametrize("endpoint", ["members.accept_proposal", "members.decline_proposal"])
@pytest.mark.parametrize("has_colleague", [True, False])
def test_an_answer_that_would_come_back_goes_to_another_administrator_or_staff_are_warned(
    browser, session, make, firm, asks, letters, bounce, endpoint, has_colleague
):
    asks(display_name="New Name")
    [row] = proposals(session)
    colleague = make.colleague(firm, "administrator" if has_colleague else "member")
    bounce(row.proposed_by)
    browser.sign_in(make.staff("membership"))
    browser.send(endpoint, {"reason": "Not in the register."}, slug="firm", id=row.id)
    text = browser.open("GET", browser.response.location).text
    assert ("tell it yourself" in text) != has_colleague
    assert ("they get an e-mail" in text) == bool(letters(colleague.email)) == has_colleague


def test_a_new_name_is_told_to_staff_who_may_answer(make, firm, asks, letters):
    inside, administrator = make.staff("membership"), make.staff("administrator")
    make.Affiliation(person=inside, organisation=firm)
    asks(display_name="New Name")
    assert [len(letters(each.email)) for each in (inside, administrator)] == [0, 1]


def test_an_administrator_who_did_not_ask_is_not_told_that_they_did(
    browser, make, firm, boss, asks, letters
):
    other = make.colleague(firm)
    asks(display_name="New Name")
    boss.state = "blocked"
    browser.sign_in(make.staff("membership"))
    browser.fill("members.identity", {"display_name": "Newer Name"}, slug=firm.slug)
    [letter] = letters(other.email)
    assert "in place of what was asked for" in " ".join(letter.text.split())
    assert "you asked" not in letter.text
