"""Offers, requests and contracts that change after somebody relied on them."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    AidEntry,
    BenefitUse,
    HelpState,
    InitiativePartner,
    LoginSession,
    Membership,
    OutgoingMail,
    VatCode,
)
from tests.feature.initiatives.request_steps import NOW, answer, ask, only
from tests.support.browser import data_to_submit

pytestmark = pytest.mark.usefixtures("that_day")


def letters_to(session, person):
    own = select(OutgoingMail).filter_by(recipient=person.email)
    return session.scalars(own.order_by(OutgoingMail.id)).all()


@pytest.fixture
def priced(item):
    item.price_ore, item.vat_code = 500_00, VatCode.STANDARD
    return item


@pytest.mark.usefixtures("aid")
@pytest.mark.parametrize(("worth", "state"), [("5000", "offered"), ("900", "agreed")])
def test_more_aid_than_the_company_read_of_is_taken_first(
    browser, make, session, member, item, expert, worth, state
):
    ask(browser, make, member, item)
    request, other = only(session), make.HelpRequest(declared=True)
    questioned = make.HelpRequest(item=item, state=HelpState.QUESTIONED, declared=True)
    promised = make.HelpRequest(item=item, state=HelpState.OFFERED, declared=True)
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.edit_item", {"worth_ore": worth}, id=item.id)
    answer(browser, request, expert.person)
    assert other.declared
    assert promised.declared
    assert questioned.declared == (state == "agreed")
    assert request.state is HelpState(state)
    assert (session.scalar(select(AidEntry)) is None) == (state == "offered")


def test_help_on_a_day_of_suspension_is_no_benefit(browser, make, session, member, item, expert):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    session.scalars(select(Membership)).one().suspended_from = NOW.date()
    browser.fill("initiatives.deliver", id=only(session).id)
    assert session.scalar(select(BenefitUse)) is None


def test_a_correction_frees_a_benefit_that_the_offer_counts_as_no_more(
    browser, make, session, member, item, expert, at
):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", id=request.id)
    browser.fill("initiatives.edit_item", {"benefit_key": ""}, id=item.id)
    at(NOW + timedelta(minutes=1))
    browser.fill("initiatives.correct", {"quantity": "4", "was_all": "y"}, id=request.id)
    assert sum(session.scalars(select(BenefitUse.quantity))) == 0


def test_who_rates_is_told_that_the_helper_sees_it(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", id=request.id)
    browser.sign_in(request.asked_by, now=NOW)
    form = browser.get("initiatives.help_request", id=request.id)
    browser.press("initiatives.help_request", "1", id=request.id)
    for reader in (expert.person, make.staff("programmes")):
        browser.sign_in(reader, now=NOW)
        page = browser.get("initiatives.help_request", id=request.id)
        assert "Nordlys" in page.select_one(".lead").text
        assert page.find("dt", string="Rating of 5").find_next("dd").text == "1"
    assert "Those who helped you, and the programme team, see your answer" in form.text
    assert "see your answer" in form.select_one("button[name=rating]").find_previous("p").text


def test_a_company_that_pays_hears_of_another_number(
    browser, make, session, member, priced, expert, at
):
    ask(browser, make, member, priced)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=request.id)
    at(NOW + timedelta(minutes=1))
    browser.fill("initiatives.correct", {"quantity": "10"}, id=request.id)
    last = letters_to(session, request.asked_by)[-1]
    assert "10 hours in all, and the price follows that" in " ".join(last.text.split())


def test_who_calls_help_off_is_told_that_the_company_reads_why(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    form = browser.get("initiatives.call_off", id=request.id)
    browser.fill("initiatives.call_off", {"reason": "Unprepared."}, id=request.id)
    assert "Unprepared." in letters_to(session, request.asked_by)[-1].text
    assert "The company reads this." in form.text


def test_who_was_to_take_an_offer_hears_that_it_is_called_off(
    browser, make, session, member, priced, expert
):
    signer = make.colleague(member[0], "administrator")
    ask(browser, make, member, priced, role="member")
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.call_off", {"reason": "Ill."}, id=only(session).id)
    assert letters_to(session, signer)[-1].subject.endswith("comes to nothing")


@pytest.mark.usefixtures("expert")
def test_staff_who_said_yes_for_an_initiative_hear_of_a_withdrawal(
    browser, make, session, member, item
):
    staff = make.staff("programmes")
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, staff)
    browser.sign_in(request.asked_by, now=NOW)
    browser.send("initiatives.withdraw", id=request.id)
    assert [each.subject[-7:] for each in letters_to(session, staff)] == ["no more"]


@pytest.mark.parametrize("is_open", [True, False])
def test_only_what_is_still_offered_is_asked_for_again(
    browser, make, session, member, item, expert, is_open
):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person, answer="no", text="Not now.")
    item.is_open = is_open
    browser.sign_in(request.asked_by, now=NOW)
    page = browser.get("initiatives.help_request", id=request.id)
    assert ("Ask for it again" in page.text) == is_open


def test_a_prolonged_contract_is_reminded_of_again(browser, make, expert):
    partner = make.InitiativePartner(initiative=expert.initiative)
    contract = make.InitiativeContract(partner=partner, accepted=True)
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.edit_contract", {"title": "Rooms"}, id=contract.id)
    assert contract.accepted
    later = contract.ends_on + timedelta(days=365)
    browser.fill("initiatives.edit_contract", {"ends_on": str(later)}, id=contract.id)
    assert not contract.accepted


def test_a_partner_by_name_is_linked_and_not_added_again_once_it_is_registered(
    browser, session, make, expert
):
    browser.sign_in(expert.person, now=NOW)
    slug = expert.initiative.slug
    browser.fill("initiatives.add_partner", {"name": "Lysverk"}, slug=slug)
    company = make.Organisation(display_name="Lysverk")
    browser.fill("initiatives.add_partner", {"name": "Lysverk"}, slug=slug)
    page = browser.fill("initiatives.add_partner", {"name": "Lysverk"}, slug=slug, expect=422)
    assert "already" in page.select_one("#name-error").text
    assert session.scalars(select(InitiativePartner)).one().organisation == company


def test_a_correction_gives_no_more_than_was_agreed(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person)
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=request.id)
    sent = {"quantity": request.agreed + 1, "was_all": "y"}
    page = browser.fill("initiatives.correct", sent, id=request.id, expect=422)
    assert str(request.agreed) in page.select_one("#quantity-error").text
    assert request.delivered == 3


def test_who_answers_what_was_called_off_reads_who_did_that(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    request, colleague = only(session), make.staff("programmes")
    answer(browser, request, expert.person)
    browser.sign_in(colleague, now=NOW)
    browser.fill("initiatives.call_off", {"reason": "The lab is closed."}, id=request.id)
    browser.sign_in(expert.person, now=NOW)
    answer(browser, make.HelpRequest(item=item, organisation=member[0]), expert.person)
    browser.get("initiatives.answer", id=request.id, expect=302)
    page = browser.open("GET", browser.response.location)
    assert f"{colleague.name} has answered this already" in page.main.text


def test_a_question_that_was_settled_by_phone_is_taken_back(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person, answer="question", text="How many pictures?")
    promised = request.due_on
    request.due_on -= timedelta(days=30)
    browser.press("initiatives.help_request", "Take back the question", id=request.id)
    assert (request.state, request.due_on) == (HelpState.ASKED, promised)
    browser.sign_in(request.asked_by, now=NOW)
    assert "A question about" not in browser.get("site.desk").text
    page = browser.send("initiatives.reply", {"text": "Ten thousand."}, id=request.id, expect=409)
    assert "it was answered or taken back" in page.text
    assert "Ten thousand." in page.text
    answer(browser, request, expert.person)
    assert request.state is HelpState.AGREED


def test_an_old_page_takes_back_no_newer_question(browser, make, session, member, item, expert):
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person, answer="question", text="How many pictures?")
    page = browser.get("initiatives.help_request", id=request.id)
    seen = {"seen_version": page.select_one("[name=seen_version]")["value"]}
    browser.send("initiatives.drop_question", seen, id=request.id)
    answer(browser, request, expert.person, answer="question", text="In which format?")
    page = browser.send("initiatives.drop_question", seen, id=request.id, expect=409)
    assert "Another question was asked meanwhile" in page.text


def test_an_old_page_answers_no_newer_question(
    browser, another_browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    request, company = only(session), another_browser
    answer(browser, request, expert.person, answer="question", text="How many pictures?")
    company.sign_in(request.asked_by, now=NOW)
    old = company.get("initiatives.help_request", id=request.id).select_one("[action$=reply]")
    browser.press("initiatives.help_request", "Take back the question", id=request.id)
    answer(browser, request, expert.person, answer="question", text="In which format?")
    typed = data_to_submit(old) | {"text": "Ten thousand."}
    page = company.send("initiatives.reply", typed, id=request.id, expect=422)
    assert "Read the last question" in page.main.text
    assert "In which format?" in page.main.text
    assert request.state is HelpState.QUESTIONED
    kept = data_to_submit(page.select_one("[action$=reply]"))
    assert kept["text"] == "Ten thousand."
    company.send("initiatives.reply", kept, id=request.id)
    assert request.state is HelpState.ASKED


@pytest.fixture
def questioned(browser, another_browser, make, session, member, item, expert):
    """Return a request with an open question; the other browser is the company's."""
    ask(browser, make, member, item)
    request = only(session)
    answer(browser, request, expert.person, answer="question", text="Do you need all ten?")
    another_browser.sign_in(request.asked_by, now=NOW)
    return request


def reply(company, request, text):
    company.fill("initiatives.help_request", {"text": text}, id=request.id, form="[action$=reply]")


@pytest.mark.parametrize("word", ["yes", "no", "question"])
def test_an_old_page_answers_nothing_before_the_companys_reply_is_read(
    browser, another_browser, make, session, member, item, expert, word
):
    ask(browser, make, member, item)
    request = only(session)
    another_browser.sign_in(make.staff("programmes"), now=NOW)
    old = another_browser.get("initiatives.answer", id=request.id).select_one("main form")
    answer(browser, request, expert.person, answer="question", text="Do you need all ten?")
    browser.sign_in(request.asked_by, now=NOW)
    reply(browser, request, "No, only two.")
    typed = data_to_submit(old) | {"answer": word, "text": "As we said."}
    page = another_browser.send("initiatives.answer", typed, id=request.id, expect=422)
    assert "Read it once more" in page.main.text
    assert "No, only two." in page.main.text
    assert request.state is HelpState.ASKED
    kept = data_to_submit(page.select_one("main form"))
    assert (kept["answer"], kept["text"]) == (word, "As we said.")
    another_browser.send("initiatives.answer", kept, id=request.id)
    assert request.state is not HelpState.ASKED


def test_an_old_page_calls_off_nothing_that_was_agreed_meanwhile(
    browser, another_browser, make, questioned
):
    old = browser.get("initiatives.call_off", id=questioned.id).select_one("main form")
    reply(another_browser, questioned, "All of them.")
    answer(another_browser, questioned, make.staff("programmes"))
    typed = data_to_submit(old) | {"reason": "You never answered."}
    page = browser.send("initiatives.call_off", typed, id=questioned.id, expect=422)
    assert "All of them." in page.main.text
    assert "Agreed" in page.select_one(".lead").text
    assert questioned.state is HelpState.AGREED
    kept = data_to_submit(page.select_one("main form"))
    browser.send("initiatives.call_off", kept, id=questioned.id)
    assert (questioned.state, questioned.reason) == (HelpState.DECLINED, "You never answered.")


def test_a_reply_with_a_mistake_is_shown_when_its_question_was_taken_back(
    browser, another_browser, questioned
):
    browser.press("initiatives.help_request", "Take back the question", id=questioned.id)
    typed = {"text": "Ten thousand. " * 250}
    page = another_browser.send("initiatives.reply", typed, id=questioned.id, expect=422)
    assert "What you wrote was not sent" in page.main.text
    assert "Ten thousand." in page.main.text


def test_a_reply_kept_over_a_sign_in_is_shown_when_its_question_was_taken_back(
    browser, another_browser, session, questioned
):
    page = another_browser.get("initiatives.help_request", id=questioned.id)
    form = page.select_one("[action$=reply]")
    typed = data_to_submit(form) | {"text": "Ten thousand pictures."}
    for login in session.scalars(select(LoginSession).filter_by(person_id=questioned.asked_by.id)):
        login.ended_at, login.end_reason = NOW, "ended"
    another_browser.open("POST", form["action"], data=typed, expect=401)
    browser.press("initiatives.help_request", "Take back the question", id=questioned.id)
    another_browser.sign_in(questioned.asked_by, now=NOW)
    kept = another_browser.get("members.unsent").select_one("form:has([name=shown_again])")
    page = another_browser.open("POST", kept["action"], data=data_to_submit(kept), expect=200)
    assert page.main.text.count("Ten thousand pictures.") == 1


@pytest.mark.parametrize(
    ("more", "status"), [({"shown_again": ""}, 200), ({"reason": "We waited. " * 300}, 422)]
)
def test_a_reason_for_calling_off_is_shown_when_the_company_replied_meanwhile(
    browser, another_browser, questioned, more, status
):
    reply(another_browser, questioned, "All of them.")
    typed = {"reason": "We waited."} | more
    page = browser.send("initiatives.call_off", typed, id=questioned.id, expect=status)
    assert "What you wrote was not sent" in page.main.text
    assert "We waited." in page.main.text
    assert questioned.state is HelpState.ASKED


def withdrawal(company, request):
    page = company.get("initiatives.help_request", id=request.id)
    return data_to_submit(page.select_one("[action$=withdraw]")) | {"ask_question": ""}


def test_an_old_page_withdraws_nothing_that_was_agreed_meanwhile(
    browser, another_browser, questioned, expert
):
    reply(another_browser, questioned, "All of them.")
    old = withdrawal(another_browser, questioned)
    answer(browser, questioned, expert.person)
    page = another_browser.send("initiatives.withdraw", old, id=questioned.id, expect=409)
    assert "has changed, and is agreed" in page.main.text
    assert questioned.state is HelpState.AGREED
    fresh = withdrawal(another_browser, questioned)
    another_browser.send("initiatives.withdraw", fresh, id=questioned.id)
    assert questioned.state is HelpState.WITHDRAWN


def test_an_old_page_withdraws_a_request_that_is_still_unanswered(
    browser, another_browser, questioned
):
    old = withdrawal(another_browser, questioned)
    browser.press("initiatives.help_request", "Take back the question", id=questioned.id)
    another_browser.send("initiatives.withdraw", old, id=questioned.id)
    assert questioned.state is HelpState.WITHDRAWN


def test_who_took_an_offer_hears_that_a_colleague_withdrew_it(
    browser, make, session, member, priced, expert
):
    signer = make.colleague(member[0], "administrator")
    ask(browser, make, member, priced, role="member")
    request = only(session)
    answer(browser, request, expert.person)
    browser.sign_in(signer)
    browser.press("initiatives.help_request", "Take it", id=request.id)
    browser.sign_in(request.asked_by)
    browser.press("initiatives.help_request", "Withdraw the request", id=request.id)
    assert letters_to(session, signer)[-1].subject.endswith("comes to nothing")


@pytest.mark.usefixtures("that_day")
def test_an_offer_that_is_taken_later_is_not_agreed_on_the_day_of_the_offer(
    browser, make, session, member, item, expert, at
):
    item.price_ore, item.vat_code = 500_00, VatCode.STANDARD
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    at(NOW + timedelta(days=12))
    browser.sign_in(make.colleague(member[0], "administrator"))
    browser.press("initiatives.help_request", "Take it", id=only(session).id)
    page = browser.get("initiatives.help_request", id=only(session).id)
    assert "30 April" not in page.find("dt", string="Agreed").find_next("dd").text


@pytest.mark.usefixtures("that_day", "aid")
def test_who_was_to_take_aid_hears_that_it_is_called_off_once_it_is_no_aid(
    browser, make, session, member, item, expert
):
    signer = make.colleague(member[0], "administrator")
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    assert letters_to(session, signer)[-1].subject.endswith("if you take it")
    browser.fill("initiatives.edit_item", {"scheme": "", "worth_ore": ""}, id=item.id)
    browser.fill(
        "initiatives.call_off", {"reason": "It is no aid. Ask again."}, id=only(session).id
    )
    assert letters_to(session, signer)[-1].subject.endswith("comes to nothing")


@pytest.mark.usefixtures("that_day", "aid")
def test_who_narrows_an_offer_reads_that_it_stops_a_yes_that_was_not_taken(
    browser, make, session, member, item, expert
):
    gold = make.MembershipTier()
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    form = browser.get("initiatives.edit_item", id=item.id)
    narrower = {"audience": "tiers", "tier_ids": [str(gold.id)]}
    browser.fill("initiatives.edit_item", narrower, id=item.id)
    browser.sign_in(make.colleague(member[0], "administrator"), now=NOW)
    assert "must accept it" in browser.get("site.desk").text
    browser.send("initiatives.take", id=only(session).id, expect=409)
    assert "not agreed yet" in form.text


@pytest.mark.usefixtures("aid")
@pytest.mark.parametrize(("quantity", "subject"), [("4", "Yes to “"), ("2", "Yes to a part of “")])
def test_who_asked_hears_that_a_colleague_took_the_offer(
    browser, make, session, member, item, expert, quantity, subject
):
    signer = make.colleague(member[0], "administrator")
    ask(browser, make, member, item, role="member", quantity="4")
    request = only(session)
    answer(browser, request, expert.person, quantity=quantity)
    browser.sign_in(signer, now=NOW)
    browser.send("initiatives.take", {"declares": "y"}, id=request.id)
    offered, agreed = letters_to(session, request.asked_by)
    assert offered.subject.endswith("if you take it")
    assert agreed.subject.startswith(subject)
    assert agreed.subject not in [letter.subject for letter in letters_to(session, signer)]
