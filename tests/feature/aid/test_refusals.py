"""What staff read when aid cannot be taken back or entered, or a link changed, as they asked."""

import pytest

from portal.models import AidEntry, LinkState
from tests.factories.base import days
from tests.support.refusals import count, error_at, keep_open, overtaken, typed_in

WHY = {"reason": "They paid it back."}


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("programmes"))
    return browser


@pytest.fixture
def colleague(another_browser, make):
    another_browser.sign_in(make.staff("programmes"))
    return another_browser


@pytest.mark.parametrize("amount", ["20000", "15000", "5000"])
def test_aid_is_taken_back_once_by_a_double_click(office, session, make, amount):
    send = keep_open(office, "aid.take_back", WHY | {"amount": amount}, id=make.AidEntry().id)
    send(302)
    send(302)
    assert count(session, AidEntry) == 2


def test_no_more_is_taken_back_than_a_colleague_has_left(office, colleague, session, make):
    entry, answers = make.AidEntry(), WHY | {"amount": "15000"}
    send = keep_open(office, "aid.take_back", answers, id=entry.id)
    colleague.fill("aid.take_back", {"amount": "10000", "reason": "A slip."}, id=entry.id)
    page = send(422)
    assert "That is more than is left of this grant." in error_at(page, "amount")
    assert typed_in(page).items() >= answers.items()
    assert count(session, AidEntry) == 2


@pytest.mark.parametrize(
    ("first", "second", "state"),
    [
        ("aid.confirm_link", "aid.refuse_link", LinkState.CONFIRMED),
        ("aid.refuse_link", "aid.confirm_link", LinkState.REFUSED),
    ],
)
def test_the_first_answer_to_a_link_stands(office, colleague, make, first, second, state):
    link = make.ControlLink(state=LinkState.PROPOSED)
    colleague.send(first, id=link.id)
    assert "Somebody has answered this already." in office.send(second, id=link.id, expect=409).text
    assert link.state is state


def test_a_link_does_not_end_before_it_began(office, make):
    link, day = make.ControlLink(state=LinkState.PROPOSED), f"{days(-31):%Y-%m-%d}"
    office.send("aid.confirm_link", id=link.id)
    page = office.fill("aid.end_link", {"valid_to": day}, id=link.id, expect=422)
    assert "Choose the day on which the link began, or a later one." in error_at(page, "valid_to")
    assert typed_in(page)["valid_to"] == day
    assert (link.state, link.valid_to) == (LinkState.CONFIRMED, None)


def test_a_pasted_line_stays_out_when_its_place_gets_its_worth_at_that_moment(
    office, colleague, session, make
):
    make.AidScheme(key="small")
    company, day = make.Organisation(display_name="Fjordlyd"), f"{days(-200):%Y-%m-%d}"
    place = make.Participation(organisation=company)
    pasted = {"scheme": "small", "lines": f"Fjordlyd;{day};5000;EUR;;Incubator"}
    worth = {"scheme": "small", "purpose": "A desk", "amount": "5000", "currency": "EUR"}
    worth |= {"granted_on": day, "place": place.id}
    send = keep_open(office, "aid.enter_list", pasted)
    other = keep_open(colleague, "aid.enter_earlier", worth, slug=company.slug)
    page = overtaken(send, lambda: other(302), expect=422)
    assert "Line 1" in error_at(page, "lines")
    assert "with a place" in error_at(page, "lines")
    assert (typed_in(page)["lines"], count(session, AidEntry)) == (pasted["lines"], 1)
