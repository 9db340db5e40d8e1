"""Each limit where it counts: the last try goes through, the next does not, later it does again."""

from datetime import UTC, datetime, timedelta

import pytest

from portal.core.networks import prefix_of
from portal.members.accounts.forms import throttling
from portal.platform import throttle, tokens
from tests.feature.members.conftest import PASSWORD, path_in
from tests.feature.members.test_accounts import NEW
from tests.support.browser import Browser

NOON = datetime(2026, 12, 1, 12, tzinfo=UTC)
HERE, EMAIL = "127.0.0.1", "known@example.org"
THERE = tokens.digest(EMAIL)
SIGN_IN = ("members.sign_in", {"email": EMAIL, "password": "guess after guess"})
FORGOTTEN = ("members.forgotten", {"email": EMAIL})
LINK = ("members.ask_for_link", {"email": EMAIL})
SIGN_UP = ("members.sign_up", NEW | {"email": EMAIL})
PASSKEY = ("members.sign_in_with_passkey", {"credential": "x"})
ENQUIRY = (
    "members.enquire",
    {"organisation_name": "Sval", "name": "Frode Lie", "email": EMAIL, "message": "We want in."},
)
#: A page, how many may be tried, in how many seconds, and under what they are counted together.
COUNTED = {
    "signing in, everybody": (SIGN_IN, 1000, 300, ["sign-ins"]),
    "signing in, network": (SIGN_IN, 100, 300, ["sign-in-from", HERE]),
    "signing in, account": (SIGN_IN, 10, 300, ["sign-in", THERE]),
    "passkeys, everybody": (PASSKEY, 1000, 300, ["passkeys"]),
    "passkeys, network": (PASSKEY, 30, 300, ["passkey-from", HERE]),
    "new passwords, everybody": (FORGOTTEN, 1000, 300, ["forgotten"]),
    "new passwords, network": (FORGOTTEN, 100, 3600, ["forgotten-from", HERE]),
    "new passwords, address": (FORGOTTEN, 20, 3600, ["forgotten-to", THERE]),
    "new passwords, both": (FORGOTTEN, 5, 3600, ["forgotten-to-from", THERE, HERE]),
    "links, everybody": (LINK, 1000, 300, ["sign-in-link"]),
    "links, network": (LINK, 100, 3600, ["sign-in-link-from", HERE]),
    "accounts, everybody": (SIGN_UP, 1000, 300, ["sign-up"]),
    "accounts, network": (SIGN_UP, 100, 3600, ["sign-up-from", HERE]),
    "enquiries, everybody": (ENQUIRY, 1000, 300, ["enquiry"]),
    "enquiries, network": (ENQUIRY, 100, 3600, ["enquiry-from", HERE]),
}
WINDOW = {300: "5 minutes", 3600: "1 hour"}


@pytest.mark.parametrize("counted", COUNTED.values(), ids=COUNTED.keys())
def test_the_next_try_waits_until_the_window_is_over(app, browser, at, counted):
    (endpoint, answers), most, seconds, names = counted
    at(NOON)
    browser.get("members.sign_in")
    with app.app_context():
        key = throttle.parse_limit(f"{most} per {WINDOW[seconds]}").key_for(*names)
        throttle.DatabaseStorage().incr(key, seconds, amount=most - 1)
    browser.send(endpoint, answers, expect={302, 422})
    browser.send(endpoint, answers, expect=429)
    assert 0 < int(browser.response.headers["Retry-After"]) <= seconds + 1
    at(NOON + timedelta(seconds=seconds))
    browser.send(endpoint, answers, expect={302, 422})


def test_a_room_full_of_people_signs_in_from_one_network(app, session, holder):
    people = [holder(email=f"p{number}@example.org") for number in range(4)]
    session.commit()
    with app.app_context():  # as many were wrong as may be but one
        key = throttle.parse_limit("100 per 5 minutes").key_for("sign-in-from", HERE)
        throttle.DatabaseStorage().incr(key, 300, amount=99)
    for person in people:
        answers = {"email": person.email, "password": PASSWORD}
        Browser(app, session).fill("members.sign_in", answers)
    wrong = {"email": "p0@example.org", "password": "guess after guess"}
    Browser(app, session).fill("members.sign_in", wrong, expect=422)
    page = Browser(app, session).fill("members.sign_in", wrong, expect=429)
    assert page.select_one("#email")["value"] == "p0@example.org"
    assert "Wait 5 minutes" in page.main.text


def test_and_opens_accounts_from_there(app, session, letters):
    with app.app_context():
        key = throttle.parse_limit("100 per 1 hour").key_for("sign-up-from", HERE)
        throttle.DatabaseStorage().incr(key, 3600, amount=99)
    for number in range(3):
        browser, email = Browser(app, session), f"new{number}@example.org"
        browser.fill("members.sign_up", NEW | {"email": email})
        address = path_in(letters(email)[0], "/verify/")
        browser.open("POST", address, data={"csrf_token": browser.token()}, expect=302)
    Browser(app, session).fill("members.sign_up", NEW | {"email": "a@example.org"})
    page = Browser(app, session).fill("members.sign_up", NEW, expect=429)
    assert page.select_one("#name")["value"] == NEW["name"]
    assert "Wait" in page.main.text


@pytest.mark.parametrize(
    ("address", "counted_as", "prefix"),
    [
        ("2001:db8:1:2::5", "2001:db8:1::/48", "2001:db8:1::/48"),
        ("::ffff:192.0.2.7", "192.0.2.7", "192.0.2.0/24"),
    ],
)
def test_an_ipv4_address_in_ipv6_notation_is_counted_alone(app, address, counted_as, prefix):
    with app.test_request_context(environ_base={"REMOTE_ADDR": address}):
        assert throttling.network() == counted_as
    assert prefix_of(address) == prefix
