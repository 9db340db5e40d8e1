"""Aid that came with a place and also stands in a pasted list counts once."""

import pytest
from sqlalchemy import func, select

from portal.models import AidEntry
from tests.factories.base import days
from tests.support.browser import filled_in

pytestmark = pytest.mark.both_databases
DAY = days(-200).date()


@pytest.fixture
def place(browser, make):
    make.AidScheme(key="small")
    company = make.Organisation(display_name="Fjordlyd", slug="fjordlyd")
    place = make.Participation(organisation=company)
    browser.sign_in(make.staff("programmes"))
    return place


def paste(browser, amount=5000, grantor="", purpose="Incubator", expect=302):
    line = f"Fjordlyd;{DAY};{amount};EUR;{grantor};{purpose}"
    return browser.fill("aid.enter_list", {"scheme": "small", "lines": line}, expect=expect)


def worth(place):
    aid = {"scheme": "small", "purpose": "A desk", "amount": "5000", "currency": "EUR"}
    return aid | {"granted_on": str(DAY), "place": str(place.id)}


def total(session):
    return session.scalar(select(func.sum(AidEntry.cents))) // 100


def test_the_worth_of_a_place_that_was_pasted_is_asked_about(browser, session, place):
    paste(browser)
    page = browser.fill("aid.enter_earlier", worth(place), slug="fjordlyd", expect=422)
    assert "“Incubator”" in page.select_one("#amount-error").text
    assert page.select("#is_another")
    assert total(session) == 5000
    again = worth(place) | {"is_another": "y", "key": page.select_one("[name=key]")["value"]}
    browser.send("aid.enter_earlier", again, slug="fjordlyd")
    assert total(session) == 10_000


def test_a_pasted_line_that_was_taken_back_for_its_place_stays_out(browser, session, place):
    paste(browser)
    back = {"amount": "5000", "reason": "It came with a place."}
    browser.fill("aid.take_back", back, id=session.scalar(select(AidEntry.id)))
    browser.fill("aid.enter_earlier", worth(place), slug="fjordlyd")
    assert "Line 1" in paste(browser, expect=422).select_one("#lines-error").text
    paste(browser, purpose="A desk")  # the very same line is skipped
    assert total(session) == 5000


def test_other_sums_and_aid_from_others_are_entered_unasked(browser, session, place):
    paste(browser, amount=1)
    paste(browser, grantor="Fylket")
    browser.fill("aid.enter_earlier", worth(place), slug="fjordlyd")
    paste(browser, amount=2)
    paste(browser, grantor="Kommunen")
    assert total(session) == 15_003


def warns(browser):
    return "counts twice for Fjordlyd" in browser.get("aid.index").text


def test_the_worth_of_a_place_beside_another_pasted_sum_is_warned_of(browser, place):
    paste(browser, amount=4900)
    assert not warns(browser)
    browser.fill("aid.enter_earlier", worth(place), slug="fjordlyd")
    assert warns(browser)
    paste(browser, grantor="Fylket")
    assert not warns(browser)


def test_a_line_with_another_day_than_its_place_is_warned_of(browser, place):
    paste(browser, grantor="Fylket")
    earlier = worth(place) | {"granted_on": str(days(-210).date())}
    browser.fill("aid.enter_earlier", earlier, slug="fjordlyd")
    assert not warns(browser)
    paste(browser)
    assert warns(browser)


OF_OTHERS = {
    "scheme": "small", "grantor": "Innovation Norway", "purpose": "Start-up grant",
    "amount": "5000", "currency": "EUR", "granted_on": str(DAY),
}  # fmt: skip
IN_NORWEGIAN = OF_OTHERS | {"grantor": "Innovasjon Norge", "purpose": "Oppstartstilskudd"}


@pytest.mark.parametrize("order", [1, -1])
def test_aid_from_others_that_the_other_side_entered_is_asked_about(
    browser, session, make, place, order
):
    head, staff = make.colleague(place.organisation), make.staff("programmes")
    sides = [(staff, "aid.enter_earlier"), (head, "aid.declare")]
    (first, first_form), (second, second_form) = sides[::order]
    browser.sign_in(first)
    browser.fill(first_form, OF_OTHERS, slug="fjordlyd")
    browser.sign_in(second)
    page = browser.fill(second_form, IN_NORWEGIAN, slug="fjordlyd", expect=422)
    assert "“Start-up grant” from Innovation Norway" in page.select_one("#amount-error").text
    assert page.select("#is_another")
    assert total(session) == 5000
    again = filled_in(page.main.form) | {"is_another": "y"}
    browser.send(second_form, again, slug="fjordlyd")
    assert total(session) == 10_000


@pytest.mark.parametrize("other", [{"amount": "4000"}, {"granted_on": str(days(-9).date())}])
def test_aid_from_others_of_another_sum_or_day_is_not_asked_about(browser, make, place, other):
    browser.fill("aid.enter_earlier", OF_OTHERS, slug="fjordlyd")
    browser.sign_in(make.colleague(place.organisation))
    browser.fill("aid.declare", IN_NORWEGIAN | other, slug="fjordlyd", expect=302)


def test_aid_from_others_that_was_taken_back_can_be_declared(browser, session, make, place):
    browser.fill("aid.enter_earlier", OF_OTHERS, slug="fjordlyd")
    browser.fill("aid.take_back", {"reason": "A slip."}, id=session.scalar(select(AidEntry.id)))
    browser.sign_in(make.colleague(place.organisation))
    browser.fill("aid.declare", IN_NORWEGIAN, slug="fjordlyd")
    assert total(session) == 5000


def test_a_sum_of_another_company_currency_or_giver_is_not_asked_about(browser, make, place):
    same, company = {"granted_on": DAY, "cents": 5000_00}, place.organisation
    make.AidEntry(kind="declared", grantor="Fylket", **same)
    make.AidEntry(organisation=company, kind="declared", grantor="Fylket", currency="NOK", **same)
    make.AidEntry(organisation=company, currency="NOK", **same)
    former = {
        "about_type": "participation",
        "about_id": make.Participation(organisation=company).id,
    }
    make.AidEntry(organisation=company, **former, **same)
    browser.fill("aid.enter_earlier", worth(place), slug="fjordlyd", expect=302)
    browser.fill("aid.enter_earlier", OF_OTHERS, slug="fjordlyd", expect=302)


def test_aid_from_others_that_a_linked_company_lists_is_asked_about(browser, session, make, place):
    browser.fill("aid.enter_earlier", OF_OTHERS, slug="fjordlyd")
    link = make.ControlLink(parent=place.organisation, state="confirmed", judged_at=days(0))
    browser.sign_in(make.colleague(link.child))
    page = browser.fill("aid.declare", IN_NORWEGIAN, slug=link.child.slug, expect=422)
    assert "A company under the same control" in page.select_one("#amount-error").text
    assert "take it back and enter it anew" in page.select_one("#amount-error").text
    assert "Start-up grant" not in page.text
    again = filled_in(page.main.form) | {"is_another": "y"}
    browser.send("aid.declare", again, slug=link.child.slug)
    assert total(session) == 10_000


@pytest.mark.parametrize(
    ("amount", "day", "is_twice"),
    [("5000", DAY, True), ("4000", DAY, False), ("5000", days(-1500).date(), False)],
    ids=["the same", "another sum", "too old to count"],
)
def test_confirming_a_link_warns_of_aid_that_both_companies_list(
    browser, make, place, amount, day, is_twice
):
    link = make.ControlLink(parent=place.organisation, state="proposed", judged_at=None)
    aid = OF_OTHERS | {"granted_on": str(day)}
    browser.fill("aid.enter_earlier", aid, slug="fjordlyd")
    browser.fill("aid.enter_earlier", aid | {"amount": amount}, slug=link.child.slug)
    browser.send("aid.confirm_link", id=link.id)
    page = browser.get("aid.account", slug=link.child.slug)
    assert ("it counts twice now" in page.text) is is_twice


def test_a_pasted_line_that_the_company_has_declared_is_warned_of(browser, session, make, place):
    browser.sign_in(make.colleague(place.organisation))
    browser.fill("aid.declare", OF_OTHERS, slug="fjordlyd")
    browser.sign_in(make.staff("programmes"))
    paste(browser, amount=4000, grantor="Fylket")
    assert "same sum and day" not in browser.get("aid.index").text
    paste(browser, grantor="Innovasjon Norge", purpose="Oppstartstilskudd")
    assert session.scalar(select(func.sum(AidEntry.cents))) == 14_000_00
    assert "Fjordlyd: aid from others with the same sum and day" in browser.get("aid.index").text
