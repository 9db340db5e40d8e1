"""Other terms of an offer change nothing of what companies got."""

import pytest
from sqlalchemy import select

from portal.models import AidDeclaration, AidEntry, HelpRequest, HelpState, HelpUnit, VatCode
from tests.feature.initiatives.request_steps import NOW, WISH, answer, ask, only
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.usefixtures("that_day")


@pytest.mark.parametrize("state", [HelpState.ASKED, HelpState.DELIVERED])
def test_hours_that_were_asked_for_do_not_become_places(browser, make, item, expert, state):
    make.HelpRequest(item=item, state=state)
    browser.sign_in(expert.person)
    page = browser.fill("initiatives.edit_item", {"unit": "places"}, id=item.id, expect=422)
    assert "counted in the old unit" in page.select_one("#unit-error").text
    assert page.select_one("label[for=is_open]").text.strip() in page.select_one("#unit-error").text
    browser.fill("initiatives.edit_item", {"yearly": "30"}, id=item.id)
    assert (item.unit, item.yearly) == (HelpUnit.HOURS, 30)


def test_the_unit_is_corrected_while_nobody_waits_for_it(browser, make, item, expert):
    make.HelpRequest(item=item, state=HelpState.WITHDRAWN)
    browser.sign_in(expert.person)
    browser.fill("initiatives.edit_item", {"unit": "places"}, id=item.id)
    assert item.unit is HelpUnit.PLACES


def test_nobody_is_bound_to_a_price_that_they_have_not_seen(browser, make, session, member, item):
    browser.sign_in(make.colleague(member[0], "administrator"), now=NOW)
    free = data_to_submit(browser.get("initiatives.ask", id=item.id).select_one("main form"))
    item.price_ore, item.vat_code = 900_00, VatCode.STANDARD
    session.flush()
    page = browser.send("initiatives.ask", free | WISH, id=item.id, expect=422)
    assert "The offer was changed" in page.select_one(".errors").text
    assert "NOK 900" in page.select_one(".lead").text
    assert session.scalars(select(HelpRequest)).all() == []
    browser.send("initiatives.ask", data_to_submit(page.select_one("main form")), id=item.id)
    assert (only(session).price_ore, only(session).wish) == (900_00, WISH["wish"])


def test_another_mistake_does_not_hide_a_new_price(browser, make, session, member, item):
    browser.sign_in(make.colleague(member[0], "administrator"), now=NOW)
    free = data_to_submit(browser.get("initiatives.ask", id=item.id).select_one("main form"))
    item.price_ore, item.vat_code = 900_00, VatCode.STANDARD
    session.flush()
    page = browser.send("initiatives.ask", free | {"wish": ""}, id=item.id, expect=422)
    corrected = data_to_submit(page.select_one("main form")) | WISH
    page = browser.send("initiatives.ask", corrected, id=item.id, expect=422)
    assert "The offer was changed" in page.select_one(".errors").text


def test_a_request_keeps_the_tax_of_its_day(browser, make, session, member, item):
    item.price_ore, item.vat_code = 900_00, VatCode.STANDARD
    ask(browser, make, member, item)
    item.price_ore = item.vat_code = None
    facts = browser.get("initiatives.help_request", id=only(session).id).select_one(".facts")
    assert "NOK 900 an hour, excluding VAT (25" in " ".join(facts.text.split())


def test_what_became_aid_after_they_asked_is_declared_and_taken(
    browser, make, session, member, item, expert, request
):
    ask(browser, make, member, item)
    request.getfixturevalue("aid")
    asked = only(session)
    answer(browser, asked, expert.person)
    assert (asked.state, session.scalars(select(AidEntry)).all()) == (HelpState.OFFERED, [])
    browser.sign_in(asked.asked_by, now=NOW)
    page = browser.press("initiatives.help_request", "Take it", id=asked.id, expect=422)
    assert "List it first" in page.select_one("#declares-error").text
    assert session.scalars(select(AidDeclaration)).all() == []
    browser.fill("initiatives.help_request", {"declares": "y"}, id=asked.id)
    assert session.scalars(select(AidDeclaration.declared_by_id)).all() == [asked.asked_by_id]
    assert (asked.state, asked.declared) == (HelpState.AGREED, True)
    assert session.scalars(select(AidEntry.cents)).all() == [1000_00]


@pytest.mark.usefixtures("aid")
@pytest.mark.parametrize(("role", "kept"), [("representative", 1), ("member", 0)])
def test_the_account_keeps_the_declaration_of_one_who_binds_the_company(
    browser, make, session, member, item, role, kept
):
    ask(browser, make, member, item, role=role)
    assert len(session.scalars(select(AidDeclaration)).all()) == kept


def test_an_offer_keeps_a_benefit_that_is_not_promised_any_more(browser, make, item, expert):
    for key in ("room", "story"):
        make.Benefit(tier=make.MembershipTier(), key=key, withdrawn_on=NOW.date())
    item.benefit_key = "room"
    browser.sign_in(expert.person)
    assert not browser.get("initiatives.edit_item", id=item.id).select("option[value=story]")
    browser.fill("initiatives.edit_item", {"yearly": "30"}, id=item.id)
    assert (item.benefit_key, item.yearly) == ("room", 30)


def test_an_offer_for_some_kinds_of_membership_names_one(browser, member, item, expert):
    browser.sign_in(expert.person)
    page = browser.fill("initiatives.edit_item", {"audience": "tiers"}, id=item.id, expect=422)
    assert "Choose at least one." in page.select_one("#tier_ids-error").text


def test_only_the_ticked_kinds_of_membership_may_ask(browser, make, session, member, item, expert):
    company, own_tier = member
    wish = WISH | {"organisation_id": str(company.id)}
    for tier, status in ((make.MembershipTier(), 409), (own_tier, 302)):
        browser.sign_in(expert.person)
        terms = {"audience": "tiers", "tier_ids": [str(tier.id)]}
        browser.fill("initiatives.edit_item", terms, id=item.id)
        browser.sign_in(make.colleague(company, "administrator"))
        browser.send("initiatives.ask", wish, id=item.id, expect=status)
    assert only(session).organisation == company


@pytest.mark.both_databases
@pytest.mark.parametrize("page", ["item", "ask"])
def test_one_member_among_many_companies_is_enough(browser, make, member, item, page):
    person = make.colleague(make.Organisation(), "administrator")
    browser.sign_in(person)
    assert "is none at the moment" in browser.get(f"initiatives.{page}", id=item.id).text
    for company in (make.Organisation(), member[0]):
        make.Affiliation(person=person, organisation=company)
    browser.get(f"initiatives.{page}", id=item.id)
    reads = browser.reads
    for _ in range(10):
        make.Affiliation(person=person, organisation=make.Organisation())
    assert "is none at the moment" not in browser.get(f"initiatives.{page}", id=item.id).text
    assert browser.reads == reads


def test_a_benefit_is_not_promised_to_a_member_who_lacks_it(browser, make, item, member):
    make.Benefit(tier=make.MembershipTier(), key="story", label_en="A story")
    room = make.Benefit(tier=make.MembershipTier(), key="room", label_en="A room")
    item.benefit_key = "room"
    browser.sign_in(make.Affiliation(organisation=member[0]).person)
    page = browser.get("initiatives.item", id=item.id)
    assert "“A room” only if your membership includes that" in page.text
    assert "paid all the same" not in page.text
    item.price_ore, item.vat_code = 2_000_00, "standard"
    assert "The price is paid all the same" in browser.get("initiatives.item", id=item.id).text
    room.withdrawn_on = NOW.date()
    assert "It counts as" not in browser.get("initiatives.item", id=item.id).text


def test_an_initiative_with_closed_offers_alone_heads_no_empty_list(browser, expert, item):
    browser.sign_in(expert.person)
    for is_open in (True, False):
        item.is_open = is_open
        page = browser.get("initiatives.initiative", slug=expert.initiative.slug)
        assert ("What you can ask for" in page.text) is is_open
