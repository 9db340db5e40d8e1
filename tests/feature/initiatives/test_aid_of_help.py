"""Help that is worth more than it costs is aid: granted with the yes, and taken back."""

from datetime import UTC, date, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.models import (
    AidEntry,
    AidHistory,
    BenefitUse,
    ExchangeRate,
    HelpState,
    LinkState,
    VatCode,
)
from tests.feature.initiatives.request_steps import NOW, answer, ask, only

pytestmark = pytest.mark.usefixtures("that_day")


def test_more_than_was_asked_for_has_to_be_taken(browser, make, session, member, item, expert, aid):
    ask(browser, make, member, item, quantity="1")
    answer(browser, only(session), expert.person, quantity="5")
    assert only(session).state is HelpState.OFFERED


def test_a_yes_grants_aid_and_what_was_not_used_is_taken_back(
    browser, make, session, member, item, expert, aid
):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    assert session.scalars(select(AidEntry.cents)).all() == [1000_00]
    item.worth_ore = 2000_00  # today's worth says nothing of what was promised
    less = {"quantity": "7"}
    page = browser.fill("initiatives.deliver", less, id=only(session).id, expect=422)
    assert "10 were agreed." in page.select_one("#was_all-error").text
    browser.fill("initiatives.deliver", less | {"was_all": "y"}, id=only(session).id)
    assert sorted(session.scalars(select(AidEntry.cents))) == [-300_00, 1000_00]
    assert "NOK 8,050" in browser.get("initiatives.help_request", id=only(session).id).text


@pytest.mark.parametrize(("delivered", "cents"), [("8", 600_00), ("6", 600_00), ("5", 500_00)])
def test_what_staff_took_back_by_hand_is_not_taken_back_twice(
    browser, make, session, member, item, expert, aid, delivered, cents
):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.sign_in(make.staff("programmes"), now=NOW)
    four_hours = {"amount": "4600", "reason": "They need six hours."}
    browser.fill("aid.take_back", four_hours, id=session.scalar(select(AidEntry.id)))
    browser.sign_in(expert.person, now=NOW)
    less = {"quantity": delivered, "was_all": "y"}
    browser.fill("initiatives.deliver", less, id=only(session).id)
    assert sum(session.scalars(select(AidEntry.cents))) == cents
    browser.fill("initiatives.correct", {"quantity": "10"}, id=only(session).id)
    assert sum(session.scalars(select(AidEntry.cents))) == cents + (10 - int(delivered)) * 100_00


def test_what_was_delivered_is_put_right_with_its_aid_and_its_benefit(
    browser, make, session, member, item, expert, aid, at
):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    id = only(session).id
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=id)
    for minutes, number in enumerate((8, 6, 10), start=1):
        at(NOW + timedelta(minutes=minutes))
        browser.fill("initiatives.correct", {"quantity": str(number), "was_all": "y"}, id=id)
        assert sum(session.scalars(select(AidEntry.cents))) == number * 100_00
        assert sum(session.scalars(select(BenefitUse.quantity))) == number
        assert only(session).aid_ore == number * 1150_00
    browser.fill("initiatives.correct", {"quantity": "7", "was_all": "y"}, id=id)
    at(NOW + timedelta(minutes=9))
    browser.fill("initiatives.correct", {"quantity": "0"}, id=id)  # it was another company
    assert (only(session).state, only(session).aid_ore) == (HelpState.AGREED, 10 * 1150_00)
    assert sum(session.scalars(select(AidEntry.cents))) == 10 * 100_00
    assert sum(session.scalars(select(BenefitUse.quantity))) == 0
    at(NOW + timedelta(days=20))
    browser.sign_in(expert.person, now=NOW + timedelta(days=20))
    browser.fill("initiatives.deliver", {"quantity": "10"}, id=id)
    assert sum(session.scalars(select(BenefitUse.quantity))) == 10
    for days_later, is_offered in ((49, True), (50, False)):  # from the delivery that counts
        at(NOW + timedelta(days=days_later))
        browser.sign_in(expert.person, now=NOW + timedelta(days=days_later))
        page = browser.get("initiatives.help_request", id=id)
        assert ("Put it right" in page.text) is is_offered
    late = {"quantity": "9", "was_all": "y", "delivered_on": only(session).delivered_on.isoformat()}
    browser.send("initiatives.correct", late, id=id, expect=409)


def test_earlier_aid_is_confirmed_by_the_programme_team_before_a_yes(
    browser, make, session, member, item, expert, aid
):
    session.delete(session.scalars(select(AidHistory)).one())
    ask(browser, make, member, item)
    browser.sign_in(expert.person, now=NOW)
    page = browser.fill("initiatives.answer", {"answer": "yes"}, id=only(session).id, expect=422)
    assert "The programme team does that" in page.select_one("#answer-error").text
    told = "Before anybody can say yes, the programme team confirms what Nordlys was given before."
    assert told in browser.get("initiatives.help_request", id=only(session).id).text
    assert told in browser.get("initiatives.answer", id=only(session).id).text
    due_on, only(session).due_on = only(session).due_on, NOW.date() - timedelta(days=1)
    desk = browser.get("site.desk").text
    assert "It waits for the programme team, who confirm what Nordlys was given before" in desk
    assert "Answer today" not in desk
    only(session).due_on = due_on
    browser.sign_in(make.staff("programmes"), now=NOW)
    assert "Nordlys" in browser.get("aid.index").text
    assert "Confirm what Nordlys was given before" in browser.get("site.desk").text
    page = browser.get("initiatives.help_request", id=only(session).id)
    assert page.select_one(f"main a[href='/aid/organisations/{member[0].slug}']")
    make.AidHistory(organisation_id=member[0].id)
    assert "Nordlys asks for" not in browser.get("site.desk").text


def test_a_missing_exchange_rate_is_told_at_the_answer(
    browser, make, session, member, item, expert, aid
):
    session.delete(session.scalars(select(ExchangeRate)).one())
    ask(browser, make, member, item)
    browser.sign_in(expert.person, now=NOW)
    page = browser.fill("initiatives.answer", {"answer": "yes"}, id=only(session).id, expect=422)
    assert "no exchange rate" in page.select_one("#answer-error").text


def test_the_desk_names_the_sister_company_whose_earlier_aid_is_unknown(
    browser, make, session, member, item, expert, aid
):
    ask(browser, make, member, item)
    browser.sign_in(make.staff("programmes"), now=NOW)
    assert "Nordlys asks for" not in browser.get("site.desk").text
    owner, sister = (make.Organisation(display_name=name) for name in ("Holding", "Sørlys"))
    make.AidHistory(organisation_id=owner.id)
    since = {"parent": owner, "valid_from": date(2026, 1, 1), "judged_at": NOW}
    for child, last in ((member[0], None), (sister, NOW.date())):
        link = {"child": child, "valid_to": last, "state": LinkState.CONFIRMED}
        ended = make.ControlLink(**since | link)
    assert "Nordlys asks for" not in browser.get("site.desk").text
    ended.valid_to = None
    desk = browser.get("site.desk").text
    assert "Nordlys asks for" in desk
    assert "Confirm what Sørlys was given before" in desk


def test_what_costs_as_much_as_it_is_worth_is_called_no_aid(browser, item, aid):
    assert "counts as aid" in browser.get("initiatives.item", id=item.id).text
    item.price_ore, item.vat_code = item.worth_ore, VatCode.STANDARD
    assert "counts as aid" not in browser.get("initiatives.item", id=item.id).text


def test_aid_has_the_rate_of_the_day_that_it_is_where_the_cluster_is(
    browser, make, session, member, item, expert, aid, at
):
    ask(browser, make, member, item)
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": NOW}
    session.add(ExchangeRate(quoted_on=date(2026, 5, 1), **rate))
    after_midnight = datetime(2026, 4, 30, 22, 30, tzinfo=UTC)
    at(after_midnight)
    browser.sign_in(expert.person, now=after_midnight)
    browser.fill("initiatives.answer", {"answer": "yes"}, id=only(session).id)
    given = session.scalars(select(AidEntry)).one()
    assert (given.granted_on, given.rate_on) == (date(2026, 5, 1), date(2026, 5, 1))


def test_what_is_called_off_is_no_aid(browser, make, session, member, item, expert, aid):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.call_off", {"reason": "The expert left."}, id=only(session).id)
    assert sum(session.scalars(select(AidEntry.cents))) == only(session).aid_ore == 0


@pytest.mark.parametrize(
    ("spoken", "purpose", "why"),
    [
        ("nb", "Timer med en ekspert", "Ikke brukt: 3 av 10."),
        ("en", "Hours with an expert", "Not used: 3 of 10."),
    ],
)
def test_what_aid_was_for_is_read_in_either_language(
    browser, make, session, member, item, expert, aid, spoken, purpose, why
):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    browser.fill("initiatives.deliver", {"quantity": "7", "was_all": "y"}, id=only(session).id)
    reader = make.colleague(member[0], "representative", language=spoken)
    browser.sign_in(reader, now=NOW)
    browser.language = spoken
    account = browser.get("aid.account", slug=member[0].slug).select_one("tbody").text
    assert account.count(purpose) >= 2
    assert why in account


def test_aid_beyond_the_ceiling_is_told_at_its_field(
    browser, make, session, member, item, expert, aid
):
    make.AidEntry(
        organisation=member[0], scheme=item.scheme, cents=299_500_00, granted_on=date(2026, 1, 5)
    )
    ask(browser, make, member, item)
    browser.sign_in(expert.person, now=NOW)
    page = browser.fill("initiatives.answer", {"answer": "yes"}, id=only(session).id, expect=422)
    assert "Nordlys has room for EUR 500" in page.text
    assert only(session).state is HelpState.ASKED


def test_a_correction_that_is_sent_twice_is_counted_once(
    browser, make, session, member, item, expert, aid, at
):
    make.Benefit(tier=member[1], key="expert", quantity=20)
    item.benefit_key = "expert"
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    id = only(session).id
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=id)
    for minutes in (1, 2):
        at(NOW + timedelta(minutes=minutes))
        browser.fill("initiatives.correct", {"quantity": "8", "was_all": "y"}, id=id)
    assert sorted(session.scalars(select(BenefitUse.quantity))) == [-3, 3, 8]
    item.benefit_key = ""  # what was taken from the benefit comes back all the same
    at(NOW + timedelta(minutes=3))
    browser.fill("initiatives.correct", {"quantity": "0"}, id=id)
    assert sum(session.scalars(select(BenefitUse.quantity))) == 0


def test_a_delivery_keeps_to_what_was_agreed_and_a_correction_to_the_ceiling(
    browser, make, session, member, item, expert, aid
):
    ask(browser, make, member, item)
    answer(browser, only(session), expert.person)
    id = only(session).id
    page = browser.fill("initiatives.deliver", {"quantity": "11"}, id=id, expect=422)
    assert "No more than 10 was agreed." in page.select_one("#quantity-error").text
    page = browser.fill("initiatives.deliver", {"delivered_on": "2026-04-29"}, id=id, expect=422)
    assert "agreed later, on 30 April 2026." in page.select_one("#delivered_on-error").text
    browser.fill("initiatives.deliver", {"quantity": "3", "was_all": "y"}, id=id)
    make.AidEntry(
        organisation=member[0], scheme=item.scheme, cents=299_500_00, granted_on=date(2026, 1, 5)
    )
    for quantity in ("8", "0"):
        page = browser.fill("initiatives.correct", {"quantity": quantity}, id=id, expect=422)
        assert "Nordlys has room for EUR 200" in page.select_one("#quantity-error").text
    assert (only(session).state, only(session).delivered) == (HelpState.DELIVERED, 3)
