"""A form that stays open while other things happen, and what its writer is told of them."""

from contextlib import contextmanager, nullcontext

from portal.extensions import db
from tests.support.browser import data_to_submit, filled_in
from tests.support.refusals import before_saving

#: What a visit writes, whatever comes of it.
OF_VISITS = {"login_session", "throttle"}


def stored(session):
    """Return every row that is saved, by its table."""
    session.commit()
    tables = [table for name, table in db.metadata.tables.items() if name not in OF_VISITS]
    return {each.name: sorted(map(repr, session.execute(each.select()))) for each in tables}


class OpenForm:
    """A page that somebody has opened and filled in, and not sent yet."""

    def __init__(self, browser, endpoint, typed, **values):
        self.browser, self.address = browser, browser.address(endpoint, **values)
        self.typed = {name: str(text) for name, text in typed.items()}
        self.data = data_to_submit(self.form_in(browser.get(endpoint, **values))) | self.typed

    def form_in(self, page):
        forms = page.select("main form[method=post]:not([action])")
        assert forms, f"{self.address} has no form"
        return forms[-1]

    def send(self, expect=302):
        return self.browser.open("POST", self.address, data=self.data, expect=expect)

    def refusal(self, *, at=None, meanwhile=None):
        """Send it, see that nothing is saved and nothing typed is lost, and return the sentence.

        `at` is the field beside which it stands; without one, it has a page of its own.
        `meanwhile` happens after the form was found right, and before its deed begins.
        """
        with unchanged(self.browser.session, but_for=meanwhile):
            page = self.send(422 if at else 409)
            sentence = page.select_one(f"#{at}-error" if at else ".refusal .lead")
            assert sentence, page.main.text
            if again := page.select_one("form:has([name=shown_again])"):
                page = self.browser.open("POST", self.address, data=filled_in(again))
        if self.typed:
            shown = filled_in(self.form_in(page))
            assert {name: shown.get(name) for name in self.typed} == self.typed
        return sentence.text


@contextmanager
def unchanged(session, *, but_for=None):
    """Fail if anything is saved, other than what `but_for` does just before a deed begins."""
    before = [stored(session)]

    def interrupt():
        but_for()
        before.append(stored(session))
        session.commit()

    with before_saving(interrupt) if but_for else nullcontext():
        yield
    assert stored(session) == before[-1]


def refusal_of_button(browser, endpoint, **values):
    """Press a button of an old page, see that nothing is saved, and return the sentence."""
    with unchanged(browser.session):
        return browser.send(endpoint, expect=409, **values).select_one(".refusal .lead").text
