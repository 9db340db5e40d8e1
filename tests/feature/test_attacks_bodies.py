"""Bodies of requests that are larger, or of another shape, than any form of ours sends."""

import json
from io import BytesIO

import pytest
from sqlalchemy import select
from werkzeug.test import EnvironBuilder

from portal.models import AuditEvent, Organisation, Person
from portal.web import form_rates
from portal.web.forms import uploads
from tests.support.browser import filled_in

MEGABYTE = 1024 * 1024


KINDS = ["application/x-www-form-urlencoded", "application/json", "text/plain", ""]


def test_a_text_of_many_megabytes_is_not_read(browser, subtests):
    text = b"a=1&" * (MEGABYTE // 2)
    for kind in KINDS:
        with subtests.test(kind=kind):
            page = browser.open("POST", "/sign-in", data=text, expect=413, content_type=kind)
            assert "too large" in page.text


def test_texts_as_long_as_a_page_may_have_are_read(browser, make):
    browser.sign_in(make.staff("editor"))
    texts = {f"body_{language}": "日" * 50_000 for language in ("en", "nb")}
    browser.fill("site.edit_page", texts, key="about")


def test_an_address_with_more_filters_than_there_are_is_not_read(browser):
    page = browser.open("GET", f"/events?{'a=1&' * 5000}", expect=414)
    assert "This address is too long." in page.text
    browser.open("GET", f"/events?{'a=1&' * 4000}")


def test_more_forms_than_people_send_wait_and_what_was_typed_stays(browser, make, monkeypatch):
    monkeypatch.setitem(browser.client.application.config, "COUNTS_FORMS", True)
    monkeypatch.setattr(form_rates, "COUNTER", form_rates.FormCounter())
    monkeypatch.setattr(form_rates, "ACCOUNT", 2)
    browser.sign_in(make.Person())
    for name in ("Kari", "Ola"):
        browser.fill("members.account", {"name": name})
    page = browser.fill("members.account", {"name": "Siri Nes"}, expect=429)
    assert "Too much was sent in a minute." in page.text
    assert "Siri Nes" in page.text
    assert browser.response.headers["Retry-After"] == "60"
    browser.sign_in(make.Person())
    browser.fill("members.account", {"name": "Per"})


def test_strangers_are_counted_by_their_ipv6_network(browser, monkeypatch):
    monkeypatch.setitem(browser.client.application.config, "COUNTS_FORMS", True)
    monkeypatch.setattr(form_rates, "COUNTER", form_rates.FormCounter())
    monkeypatch.setattr(form_rates, "NETWORK", 1)
    for address, status in (("2001:db8:1::1", 422), ("2001:db8:1::2", 429), ("2001:db8:2::1", 422)):
        browser.client.environ_base["REMOTE_ADDR"] = address
        browser.fill("members.sign_in", expect=status)


def test_more_files_than_people_send_wait(browser, make, monkeypatch):
    monkeypatch.setattr(uploads, "FILES", "1 per 1 hour")
    browser.sign_in(make.staff("editor"))
    answers = {"title": "News", "body": "Text", "picture": (BytesIO(b"none"), "a.png")}
    browser.fill("news.make_article", answers, expect=422)
    answers["picture"] = (BytesIO(b"none"), "a.png")
    page = browser.fill("news.make_article", answers, expect=429)
    assert "tried too many times" in page.text


def test_a_form_of_many_parts_is_not_read(browser):
    answers = {f"a{number}": "1" for number in range(1500)}
    browser.open("POST", "/sign-in", data=answers, expect=413, content_type="multipart/form-data")


@pytest.mark.parametrize("kind", ["application/x-www-form-urlencoded", "multipart/form-data"])
def test_a_text_that_was_cut_off_on_its_way_is_not_saved(browser, make, kind):
    """Servers such as ours say that a body ends where it ends, also when the line broke there."""
    person = make.Person(name="As it was")
    browser.sign_in(person)
    page = browser.get("members.account")
    answers = filled_in(page.select_one("main form[method=post]")) | {"name": "Cut o"}
    sent = EnvironBuilder(method="POST", data=answers, content_type=kind).get_environ()
    length = int(sent["CONTENT_LENGTH"])
    cut = {"wsgi.input_terminated": True, "CONTENT_LENGTH": str(length + 10)}
    browser.open(
        "POST", "/account", data=sent["wsgi.input"].read(), content_type=sent["CONTENT_TYPE"],
        environ_overrides=cut, expect=400,
    )  # fmt: skip
    assert person.name == "As it was"


JSON_BODIES = [
    "{", "[]", '"x"', "5", "null", '{"name": 5}', '{"name": {"a": 1}}', '{"name": "\\ud800"}',
]  # fmt: skip


def test_a_form_is_never_read_from_json(browser, session, make, subtests):
    person = make.Person(name="As it was")
    browser.sign_in(person)
    token = {"X-CSRFToken": browser.token()}
    sent = {"headers": token, "content_type": "application/json"}
    for body in JSON_BODIES:
        with subtests.test(body=body):
            browser.open("POST", "/account", data=body, expect={302, 400, 422}, **sent)
            assert person.name == "As it was"


def test_json_with_every_answer_changes_nothing(browser, make):
    person = make.Person(name="As it was")
    browser.sign_in(person)
    body = json.dumps({"name": "Another", "phone": "1", "language": "nb", "edited_version": 1})
    token = {"X-CSRFToken": browser.token()}
    kind = {"content_type": "application/json"}
    browser.open("POST", "/account", data=body, headers=token, expect={302, 422}, **kind)
    assert person.name == "As it was"


def test_a_file_in_the_place_of_a_text_is_no_answer(browser):
    answers = {"email": (BytesIO(b"x"), "a.png"), "password": (BytesIO(b"x"), "b.png")}
    data = answers | {"csrf_token": browser.token()}
    browser.open("POST", "/sign-in", data=data, expect=422, content_type="multipart/form-data")


def test_what_a_form_does_not_ask_for_is_not_taken(browser, session, make):
    organisation = make.Organisation(confirmed_at=None, number=None)
    person = make.colleague(organisation)
    browser.sign_in(person)
    more = {
        "confirmed_at": "2020-01-01", "confirmed_by_id": str(person.id), "slug": "mine", "id": "1",
        "number": "923609016", "number_kind": "norwegian", "version": "99", "tier": "gold",
        "state": "active", "verified_at": "2020-01-01", "staff": "administrator", "role": "x",
    }  # fmt: skip
    slug, id = organisation.slug, organisation.id
    browser.fill("members.edit_organisation", more, slug=slug)
    kept = session.scalar(select(Organisation).where(Organisation.id == id))
    assert (kept.confirmed_at, kept.confirmed_by_id, kept.slug, kept.number) == (
        None,
        None,
        slug,
        None,
    )
    browser.fill("members.account", more | {"email": "other@example.org", "password_hash": "x"})
    kept = session.scalar(select(Person).where(Person.id == person.id))
    assert (kept.email, kept.password_hash, str(kept.state)) == (person.email, None, "active")
    assert session.scalar(select(AuditEvent).where(AuditEvent.action == "staff.granted")) is None
