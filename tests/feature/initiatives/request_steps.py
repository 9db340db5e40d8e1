"""How a company asks for help in tests, and gets an answer."""

from datetime import UTC, datetime

from sqlalchemy import select

from portal.models import (
    HelpRequest,
)

#: A Friday before a holiday: 1 May 2026 is one, and a Friday too.
NOW = datetime(2026, 4, 30, 10, tzinfo=UTC)
WISH = {"wish": "Sort our pictures.", "quantity": "10"}


def ask(browser, make, member, item, *, role="administrator", expect=302, **wish):
    person = make.colleague(member[0], role)
    browser.sign_in(person, now=NOW)
    if item.scheme:
        page = browser.fill("initiatives.ask", WISH | wish, id=item.id, expect=422)
        assert "List it first" in page.select_one("#declares-error").text
        wish |= {"declares": "y"}
    return browser.fill("initiatives.ask", WISH | wish, id=item.id, expect=expect)


def only(session):
    return session.scalars(select(HelpRequest)).one()


def answer(browser, asked, person, **words):
    browser.sign_in(person, now=NOW)
    sent = {"answer": "yes", "quantity": "10", "text": ""} | words
    browser.fill("initiatives.answer", sent, id=asked.id)
