"""The terms of an offer change while requests for it are under way."""

import pytest
from sqlalchemy import select

from portal.models import HelpState, OutgoingMail
from tests.feature.initiatives.request_steps import NOW, answer, ask, only

pytestmark = pytest.mark.usefixtures("that_day")


def subjects_to(session, person):
    own = select(OutgoingMail.subject).filter_by(recipient=person.email)
    return session.scalars(own.order_by(OutgoingMail.id)).all()


@pytest.mark.usefixtures("aid")
def test_who_took_aid_hears_that_it_is_called_off_though_the_offer_is_no_aid_any_more(
    browser, make, session, member, item, expert
):
    signer = make.colleague(member[0], "administrator")
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    browser.sign_in(signer, now=NOW)
    browser.send("initiatives.take", {"declares": "y"}, id=only(session).id)
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.edit_item", {"scheme": "", "worth_ore": ""}, id=item.id)
    browser.fill("initiatives.call_off", {"reason": "Our expert left."}, id=only(session).id)
    assert subjects_to(session, signer)[-1].endswith("comes to nothing")


def test_who_never_had_to_take_help_hears_nothing_of_it_though_the_offer_is_aid_now(
    browser, make, session, member, item, expert
):
    signer, scheme = make.colleague(member[0], "administrator"), make.AidScheme()
    ask(browser, make, member, item, role="member")
    answer(browser, only(session), expert.person)
    as_aid = {"scheme": str(scheme.id), "worth_ore": "900"}
    browser.fill("initiatives.edit_item", as_aid, id=item.id)
    browser.fill("initiatives.call_off", {"reason": "Our expert left."}, id=only(session).id)
    assert subjects_to(session, signer) == []


def test_a_yes_is_told_that_all_is_promised_once_the_year_has_fewer(
    browser, make, session, member, item, expert
):
    ask(browser, make, member, item)
    asked = only(session)
    make.HelpRequest(item=item, quantity=8, state=HelpState.AGREED, agreed_on=NOW.date())
    browser.sign_in(expert.person, now=NOW)
    browser.fill("initiatives.edit_item", {"yearly": "5"}, id=item.id)
    page = browser.fill("initiatives.answer", {"answer": "yes"}, id=asked.id, expect=422)
    assert "All that there is of it this year is promised." in page.main.text
