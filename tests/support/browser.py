"""A test client that checks the HTML and the statements of every page it opens."""

import re
from collections import defaultdict
from datetime import datetime
from functools import cache
from typing import Any
from urllib.parse import parse_qs, unquote, urlsplit

from bs4 import BeautifulSoup, Tag
from flask import Flask, session as cookie, url_for
from flask_wtf.csrf import generate_csrf
from lxml.html import FormElement, HtmlElement, document_fromstring, fragment_fromstring
from sqlalchemy.orm import Session
from werkzeug.local import LocalProxy

from portal.core import clock
from portal.extensions import db
from portal.models import Person
from portal.platform.auth.sessions import open_session
from portal.platform.database import transaction
from tests.support.page_checks import check_page
from tests.support.statements import BUDGETS, MOST, reads

Expected = int | set[int]
#: The spaces in a date or a sum at which no line breaks; tests write them as plain spaces.
UNBROKEN = re.compile(
    r"(?<=\d)(\.?)\N{NO-BREAK SPACE}(?=[A-Za-z]{3}|kr)|(?<=at|l\.)\N{NO-BREAK SPACE}(?=\d)"
    r"|(?<=[A-Z]{3})\N{NO-BREAK SPACE}(?=[-−\d])"
)


class Browser:
    """Visits pages as somebody, and fails on any page that is not fit to be shown.

    `sign_in(person)` opens a session without the sign-in page. `get`, `fill` (opens the form and
    sends it with its hidden fields) and `send` (without having seen the form) take an endpoint and
    the parts of its address.
    """

    def __init__(self, app: Flask, session: Session | None = None) -> None:
        self.app, self.session, self.client = app, session, app.test_client()
        self.language = "en"
        self.response: Any = None
        self.reads = 0

    def sign_in(self, person: Person, *, now: datetime | None = None) -> None:
        id = person.id
        self._commit()
        with self.app.test_request_context(), transaction():
            somebody = db.session.get(Person, id)
            token = open_session(
                somebody, browser="test", address="127.0.0", now=now or clock.now()
            )
        with self.client.session_transaction() as cookie:
            cookie.clear()
            cookie["_user_id"] = token
            cookie["_fresh"] = True

    def sign_out(self) -> None:
        with self.client.session_transaction() as cookie:
            cookie.clear()

    def get(self, endpoint: str, *, expect: Expected = 200, **values: object) -> BeautifulSoup:
        return self.open("GET", self.address(endpoint, **values), expect=expect)

    def fill(
        self,
        endpoint: str,
        answers: dict | None = None,
        *,
        expect: Expected = 302,
        form: str = "main form[method=post]",
        **values: object,
    ) -> BeautifulSoup:
        """Open the page, fill in its (first) form and send it as a person would.

        What is already in the form is sent along, as a browser does; `answers` go over it.
        """
        self.get(endpoint, **values)
        forms = self.read().cssselect(form)
        assert forms, f"{endpoint} has no form {form}"
        action = forms[0].get("action") or self.address(endpoint, **values)
        return self.open(
            "POST", action, expect=expect, data=data_to_submit(forms[0]) | (answers or {})
        )

    def press(self, endpoint: str, label: str, *, expect: Expected = 302, **values: object):
        """Open the page and press the button with this text, and say yes where it asks first."""
        self.get(endpoint, **values)
        page = self.read()
        candidates = page.cssselect("form button, button[form]")
        buttons = [b for b in candidates if label in " ".join(" ".join(b.itertext()).split())]
        assert buttons, f"{endpoint} has no button “{label}”"
        owner = buttons[0].get("form")
        form = page.get_element_by_id(owner) if owner else next(buttons[0].iterancestors("form"))
        answers = data_to_submit(form)
        if buttons[0].get("name"):
            answers[buttons[0].get("name")] = buttons[0].get("value", "")
        action = form.get("action") or self.address(endpoint, **values)
        return self.open("POST", action, expect=expect, data=answers)

    def send(
        self, endpoint: str, answers: dict | None = None, *, expect: Expected = 302, **values
    ) -> BeautifulSoup:
        """Send answers with a valid token, without having seen the form."""
        data = {"csrf_token": self.token()} | (answers or {})
        return self.open("POST", self.address(endpoint, **values), expect=expect, data=data)

    def token(self) -> str:
        """Return a valid token of this browser's session."""
        with self.client.session_transaction() as stored:
            values = dict(stored)
        with self.app.test_request_context():
            cookie.update(values)
            token = generate_csrf()
            raw = cookie["csrf_token"]
        with self.client.session_transaction() as stored:
            stored["csrf_token"] = raw
        return token

    def address(self, endpoint: str, **values: object) -> str:
        with self.app.test_request_context():
            return url_for(endpoint, **values)

    def open(
        self, method: str, url: str, *, expect: Expected = 200, data: Any = None, **more: Any
    ) -> BeautifulSoup:
        self._commit()
        headers = {"Accept-Language": self.language} | more.pop("headers", {})
        reads.set(0)  # a static file begins no request
        self.response = self.client.open(url, method=method, data=data, headers=headers, **more)
        self.reads = reads.get()
        if self.session:
            self.session.expire_all()  # what the visit changed is read afresh
        expected = expect if isinstance(expect, set) else {expect}
        response = self.response
        assert status_of(response) in expected, (
            f"{method} {url}: {response.status} "
            + (BeautifulSoup(response.text, "html.parser").get_text(" ", strip=True)[-1500:])
        )
        is_page = response.mimetype == "text/html"
        if is_page and not 300 <= response.status_code < 400:
            check_page(response.text, self.language)
        self._check_reads()
        read = UNBROKEN.sub(r"\1 ", response.text) if is_page else response.data
        # Parsed lazily: that takes as long as rendering, and many tests never read the page.
        return LocalProxy(cache(lambda: BeautifulSoup(read, "html.parser")))

    def read(self) -> HtmlElement:
        """Return the last page parsed with lxml, which is faster for forms."""
        return document_fromstring(self.response.text)

    def _check_reads(self) -> None:
        request = self.response.request
        if self.reads > MOST and request.method == "GET":
            endpoint, _values = self.app.url_map.bind_to_environ(request.environ).match()
            assert self.reads <= BUDGETS.get(endpoint, MOST), f"{endpoint}: {self.reads} statements"

    def _commit(self) -> None:
        if self.session:
            self.session.commit()  # so that the request sees what the test set up


def status_of(response: Any) -> int:
    """Return how a visit ended: a page that has people sign in, and come back to it, is a 401."""
    request, target = response.request, urlsplit(response.location or "")
    ways_in = {"/sign-in", "/sign-in/second"}
    if request.method in {"GET", "HEAD"} and response.status_code == 302 and target.path in ways_in:
        [next_url] = parse_qs(target.query).get("next", [""])
        if unquote(next_url.partition("?")[0]) == request.path:
            return 401
    return response.status_code


def data_to_submit(form: Tag | FormElement) -> dict[str, Any]:
    """Return what a browser sends of a form after its script showed the confirmation dialog."""
    return {name: text for name, text in filled_in(form).items() if not name.startswith("ask_")}


def filled_in(form: Tag | FormElement) -> dict[str, Any]:
    """Return what a browser would send of a form as it stands."""
    form = fragment_fromstring(str(form)) if isinstance(form, Tag) else form
    fields: defaultdict[str, list[str]] = defaultdict(list)
    for box in form.inputs:
        kind = box.get("type")
        if not box.name or "disabled" in box.attrib or kind in {"submit", "file", "button"}:
            continue
        if box.tag == "select":
            fields[box.name] += box.value if box.multiple else [box.value or ""]
        elif box.tag == "textarea":
            fields[box.name].append(box.value.removeprefix("\n"))
        elif kind not in {"checkbox", "radio"}:
            fields[box.name].append(box.get("value", ""))
        elif box.checked:
            fields[box.name].append(box.get("value", "on"))
    return {name: values[0] if len(values) == 1 else values for name, values in fields.items()}
