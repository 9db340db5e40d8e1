"""Something is noted wrongly, or a colleague changes their mind: who has to know is told."""

from datetime import date

import pytest
from sqlalchemy import select

from portal.models import HelpRequest, InitiativePerson, OutgoingMail
from tests.feature.initiatives.request_steps import NOW, WISH, answer, ask, only
from tests.support.browser import filled_in

pytestmark = pytest.mark.usefixtures("that_day")


@pytest.fixture
def agreed(browser, make, session, member, item, expert):
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    return only(session)


def last_letter(session, person):
    letters = select(OutgoingMail).filter_by(recipient=person.email)
    return " ".join(session.scalar(letters.order_by(OutgoingMail.id.desc())).text.split())


def test_a_company_can_write_to_somebody_before_its_rating_settles_it(browser, agreed, expert):
    browser.fill("initiatives.deliver", id=agreed.id)
    browser.sign_in(agreed.asked_by, now=NOW)
    text = browser.get("initiatives.help_request", id=agreed.id).text
    assert "write to your contact first" in text
    assert expert.person.email in text


def test_a_company_hears_that_a_delivery_was_noted_by_mistake(browser, session, agreed):
    browser.fill("initiatives.deliver", id=agreed.id)
    browser.fill("initiatives.correct", {"quantity": "0"}, id=agreed.id)
    assert "It is still to come." in last_letter(session, agreed.asked_by)


def test_who_asked_hears_that_a_colleague_withdrew(browser, make, session, member, agreed):
    browser.sign_in(make.colleague(member[0], "administrator"), now=NOW)
    browser.press("initiatives.help_request", "Withdraw the request", id=agreed.id)
    assert "has withdrawn the request" in last_letter(session, agreed.asked_by)


def test_who_withdrew_by_mistake_asks_for_the_same_again_at_once(
    browser, make, session, member, item
):
    ask(browser, make, member, item)
    browser.press("initiatives.help_request", "Withdraw the request", id=only(session).id)
    browser.fill("initiatives.ask", WISH, id=item.id)
    assert sorted(session.scalars(select(HelpRequest.state))) == ["asked", "withdrawn"]


def test_a_lead_corrects_their_own_title_without_a_letter(browser, session, expert):
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.change_person", {"title": "Head of the centre"}, id=expert.id)
    live = session.scalars(select(InitiativePerson).filter_by(ended_at=None)).one()
    assert (live.role, live.organisation_id) == (expert.role, expert.organisation_id)
    page = browser.get("initiatives.manage", slug=expert.initiative.slug)
    assert "Head of the centre" in page.text
    earlier_address = browser.get("initiatives.change_person", id=expert.id)
    assert earlier_address.select_one("[name=title]")["value"] == "Head of the centre"
    assert not session.scalars(select(OutgoingMail)).all()


def test_an_older_page_does_not_undo_the_change_of_a_role(browser, make, session, expert):
    other = make.InitiativePerson(initiative=expert.initiative, listed=True)
    browser.sign_in(expert.person, now=NOW)
    older = filled_in(browser.get("initiatives.change_person", id=other.id).select_one("main form"))
    for _twice in range(2):
        browser.send("initiatives.change_person", dict(older) | {"listed": ""}, id=other.id)
    stale = dict(older) | {"title": "Dr"}
    page = browser.send("initiatives.change_person", stale, expect=409, id=other.id)
    assert "This role was changed meanwhile." in page.text
    live = select(InitiativePerson).filter_by(ended_at=None, person_id=other.person_id)
    assert not session.scalars(live).one().listed
    browser.send("initiatives.end_person", id=other.id)
    assert session.scalar(live) is None


def test_who_chose_the_wrong_one_of_two_companies_reads_so_at_that_field(browser, make, member):
    outsider = make.Organisation(display_name="Aas Consulting")
    person = make.colleague(outsider, "administrator")
    make.Affiliation(person=person, organisation=member[0])
    browser.sign_in(person, now=NOW)
    wish = {"wish": "Sort our pictures.", "organisation_id": str(outsider.id)}
    page = browser.fill("initiatives.ask", wish, expect=422, id=make.CatalogueItem().id)
    assert "Aas Consulting" in page.select_one("#organisation_id-error").text


def test_who_answers_reads_that_nobody_confirmed_the_company(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item, role="member")
    browser.sign_in(expert.person, now=NOW)
    assert "Nobody has confirmed" not in browser.get("initiatives.answer", id=only(session).id).text
    member[0].confirmed_at = None
    assert "Nobody has confirmed" in browser.get("initiatives.answer", id=only(session).id).text


def test_the_search_says_that_an_initiative_has_ended(browser, make):
    centre = make.Initiative(name_en="Lanterns", state="running")
    browser.sign_in(make.staff("programmes"))
    browser.send("initiatives.move", slug=centre.slug, move="end")
    [found] = browser.get("search.results", q="lanterns").select("main a[href^='/initiatives/']")
    assert found.text.strip() == "Lanterns (Ended)"


def test_an_older_page_does_not_undo_a_colleagues_correction(browser, agreed):
    browser.fill("initiatives.deliver", id=agreed.id)
    older = filled_in(browser.get("initiatives.correct", id=agreed.id).select_one("main form"))
    for _twice in range(2):
        browser.send("initiatives.correct", older | {"quantity": "4", "was_all": "y"}, id=agreed.id)
    page = browser.send("initiatives.correct", older, id=agreed.id, expect=409)
    assert (page.select_one(".theirs p").text, agreed.delivered) == ("4", 4)
    browser.send("initiatives.correct", filled_in(page.select_one("main form")), id=agreed.id)
    assert agreed.delivered == 10


def test_a_rating_settles_no_number_that_the_company_has_not_seen(browser, another_browser, agreed):
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=agreed.id)
    another_browser.sign_in(agreed.asked_by, now=NOW)
    page = another_browser.get("initiatives.help_request", id=agreed.id)
    older = filled_in(page.select_one("form[action$='/rate']")) | {"rating": "5"}
    browser.fill("initiatives.correct", {"quantity": "10"}, id=agreed.id)
    page = another_browser.send("initiatives.rate", older, id=agreed.id, expect=422)
    assert ("was changed since you opened" in page.text, agreed.rating) == (True, None)
    anew = filled_in(page.select_one("form[action$='/rate']"))
    for rating in ("5", "4"):
        another_browser.send("initiatives.rate", anew | {"rating": rating}, id=agreed.id)
    assert agreed.rating == 4


def test_who_gives_up_the_lead_lands_on_a_page_that_is_still_theirs(browser, make, expert):
    make.InitiativePerson(initiative=expert.initiative, role="lead")
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.change_person", {"role": "expert"}, id=expert.id)
    assert "Saved." in browser.open("GET", browser.response.location).text
    browser.get("initiatives.change_person", id=expert.id, expect=403)


def test_the_same_number_is_asked_for_anew_in_other_words_by_a_colleague_or_for_another_company(
    browser, make, session, member, item
):
    company, tier = member
    sister = make.MembershipPeriod(tier=tier, from_on=NOW.date(), to_on=date(2027, 1, 1))
    kari, ola = (make.colleague(company, "administrator") for _each in range(2))
    make.Affiliation(person=ola, organisation=sister.membership.organisation)
    for person, organisation_id, wish in (
        (kari, company.id, "Sort our pictures."),
        (kari, company.id, "Sort our films."),
        (ola, company.id, "Sort our films."),
        (ola, sister.membership.organisation_id, "Sort our films."),
    ):
        browser.sign_in(person, now=NOW)
        sent = {"organisation_id": str(organisation_id), "wish": wish, "quantity": "2"}
        browser.fill("initiatives.ask", sent, id=item.id)
    assert len(session.scalars(select(HelpRequest)).all()) == 4


def test_a_company_that_takes_an_offer_has_not_answered_its_own_request(
    browser, make, member, item, expert
):
    kari = make.colleague(member[0], "administrator")
    item.price_ore, item.vat_code = 500_00, "standard"
    asked = make.HelpRequest(
        item=item, organisation=member[0], asked_by=kari, price_ore=500_00, vat_code="standard"
    )
    answer(browser, asked, expert.person)
    browser.sign_in(kari, now=NOW)
    browser.press("initiatives.help_request", "Take it", id=asked.id)
    browser.sign_in(expert.person, now=NOW)
    browser.get("initiatives.answer", id=asked.id, expect=302)
    assert "You have answered this already" in browser.open("GET", browser.response.location).text


def test_nothing_is_to_be_delivered_again_while_the_initiative_has_ended(browser, make, agreed):
    slug = agreed.item.initiative.slug
    browser.fill("initiatives.deliver", id=agreed.id)
    browser.sign_in(make.staff("programmes"), now=NOW)
    browser.send("initiatives.move", slug=slug, move="end")
    browser.fill("initiatives.correct", {"quantity": "4", "was_all": "y"}, id=agreed.id)
    page = browser.fill("initiatives.correct", {"quantity": "0"}, id=agreed.id, expect=422)
    assert "has ended" in page.select_one("#quantity-error").text
    assert (agreed.state, agreed.delivered) == ("delivered", 4)
    browser.send("initiatives.move", slug=slug, move="resume")
    browser.fill("initiatives.correct", {"quantity": "0"}, id=agreed.id)
    assert agreed.state == "agreed"


@pytest.mark.parametrize(("said", "promised"), [("question", False), ("yes", True)])
def test_who_calls_off_reads_of_a_promise_only_after_a_yes(
    browser, make, session, member, item, expert, said, promised
):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person, answer=said, text="Which pictures?")
    page = browser.get("initiatives.call_off", id=only(session).id)
    assert ("What was promised to Nordlys is free again" in page.text) is promised
