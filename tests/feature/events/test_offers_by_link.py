"""An offered place is answered by the link in the letter, by whoever has it, signed in or not."""

import re
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.events.service import delegates
from portal.models import OutgoingMail
from tests.support.places import EventActions

NOW = datetime(2027, 6, 1, 9, tzinfo=UTC)


@pytest.fixture(autouse=True)
def _june(at):
    at(NOW)


@pytest.fixture
def offered(app, session, make):
    """Anna, who has no account, is next; a place is free and offered to her, and Bo waits."""
    event = make.Event(
        slug="ibc", title_en="IBC", starts_at=NOW + timedelta(days=90),
        registration_opens_at=NOW - timedelta(days=1),
        registration_closes_at=NOW + timedelta(days=60),
    )  # fmt: skip
    company, actions = make.Organisation(), EventActions(app, session)
    boss = make.colleague(company, "representative", name="Berit")
    first, anna, bo = actions.register(
        make.ticket(event, 1), "Ola Vik", "Anna Ås", "Bo Berg", by=boss, organisation=company
    )
    actions(delegates.withdraw_delegate, first, by=boss)
    assert actions.states(anna, bo) == ["offered", "waitlisted"]
    return actions, anna, bo


def link(session, delegate):
    """Return the link in the newest letter to a delegate."""
    letters = select(OutgoingMail.text).where(OutgoingMail.recipient == delegate.email)
    text = session.scalars(letters.order_by(OutgoingMail.id.desc())).first()
    return re.search(r"(/events/offers/\S+)", text)[1]


def answer(browser, path, what, expect=302):
    page = browser.open("GET", path)
    form = next(f for f in page.select("main form") if f.select_one(f"[value={what}]"))
    token = form.select_one("[name=csrf_token]")["value"]
    data = {"csrf_token": token, "answer": what}
    return browser.open("POST", form["action"], data=data, expect=expect)


def test_whoever_has_no_account_accepts_from_the_letter(browser, session, offered):
    actions, anna, bo = offered
    path = link(session, anna)
    assert "It is held for Anna Ås until" in browser.open("GET", path).select_one(".lead").text
    answer(browser, path, "accept")
    assert actions.states(anna, bo) == ["confirmed", "waitlisted"]
    page = browser.open("GET", path)
    assert "The place is booked" in page.main.text
    assert not page.select("main form")
    assert actions.findings(now=NOW) == []


def test_whoever_declines_lets_the_next_have_it(browser, session, offered):
    actions, anna, bo = offered
    answer(browser, link(session, anna), "decline")
    assert actions.states(anna, bo) == ["withdrawn", "offered"]


def test_an_offer_that_has_ended_is_not_taken_by_its_link(browser, session, offered, at):
    actions, anna, _bo = offered
    path = link(session, anna)
    page = browser.open("GET", path)
    token = page.select_one("main form [name=csrf_token]")["value"]
    at(anna.offer_expires_at)
    data = {"csrf_token": token, "answer": "accept"}
    assert "This offer has ended" in browser.open("POST", path, data=data, expect=409).main.text
    assert "This offer has ended" in browser.open("GET", path).main.text
    assert actions.states(anna) == ["offered"]


def test_a_link_is_for_its_reader_alone_and_cannot_be_made_up(browser, session, offered, make):
    actions, anna, bo = offered
    path = link(session, anna)
    key, _dot, sign = path.rpartition("/")[2].partition(".")
    for made_up in (f"{bo.id.hex}.{sign}", f"{key}.x", key, "x", f"{'0' * 32}.{sign}"):
        browser.open("GET", f"/events/offers/{made_up}", expect=404)
    answer(browser, path, "accept")
    anna.name, anna.email = "Cato", "cato@example.org"  # to whom the place was given
    session.commit()
    browser.open("GET", path, expect=404)
