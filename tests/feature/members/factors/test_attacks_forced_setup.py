"""Whoever must set up a second factor reaches what that takes, and nothing more."""

from datetime import timedelta

import pytest

from portal.extensions import db
from portal.models import Cluster, Person
from portal.platform.auth.who import actor_of
from tests.architecture.test_reauthentication import EVEN_BARRED
from tests.feature.members.conftest import path_in
from tests.feature.members.factors.conftest import NOON
from tests.feature.members.factors.test_half_sessions import pages
from tests.support.browser import Browser
from tests.support.routes import placeholder_values

NEW = "second@example.org"


@pytest.fixture
def barred(browser, session, make, at):
    """Sign in an administrator of the portal and of a company, whose days are over."""
    at(NOON)
    cluster = session.query(Cluster).one()
    cluster.factors_from, cluster.factor_days = NOON - timedelta(days=20), 14
    person = make.staff("administrator", "membership", "events", "editor")
    make.Affiliation(person=person, organisation=make.Organisation(slug="firm"))
    session.commit()
    browser.sign_in(person, now=NOON)
    return person


def test_their_addresses_can_be_mended(browser, barred, session, letters):
    browser.get("members.addresses")
    browser.fill("members.add_address", {"email": NEW})
    address = path_in(letters(NEW)[-1], "/account/addresses/confirm/")
    page = browser.open("GET", address)
    data = {"csrf_token": page.select_one("main [name=csrf_token]")["value"]}
    browser.open("POST", address, data=data, expect=302)
    browser.press("members.addresses", "Reach me here")
    session.refresh(barred)
    assert barred.email == NEW
    browser.send("members.sign_out")


def test_every_other_page_leads_to_security_or_is_that_of_a_stranger(app, browser, barred):
    stranger, own = Browser(app), set(EVEN_BARRED.split())
    led = 0
    for endpoint, url in pages(app):
        if endpoint in own:
            continue
        mine = browser.client.get(url)
        if mine.status_code == 302 and mine.location == "/account/security":
            assert browser.client.head(url).location == "/account/security", endpoint
            led += 1
            continue
        theirs = stranger.client.get(url)
        assert mine.status_code == theirs.status_code, (endpoint, mine.status)
        assert 'href="/admin' not in mine.text, endpoint
    assert led > 75


def deeds(app):
    """Return every address that takes something, with parts that stand for nothing."""
    adapter = app.url_map.bind("localhost")
    for rule in app.url_map.iter_rules():
        if "POST" in rule.methods:
            parts = placeholder_values(rule)
            yield rule.endpoint, adapter.build(rule.endpoint, parts, method="POST")


def test_nothing_else_can_be_done(app, browser, barred):
    own, stranger = set(EVEN_BARRED.split()), Browser(app)
    my_token, their_token = browser.token(), stranger.token()
    for endpoint, url in deeds(app):
        if endpoint in own:
            continue
        mine = browser.client.post(url, data={"csrf_token": my_token})
        if mine.status_code == 403:
            continue
        theirs = stranger.client.post(url, data={"csrf_token": their_token})
        told = (endpoint, mine.status, theirs.status)
        assert (mine.status_code, mine.location) == (theirs.status_code, theirs.location), told


def test_what_has_no_session_gives_the_role_no_more_than_a_session(app, session, barred):
    id = barred.id
    with app.test_request_context():
        somebody = db.session.get(Person, id)
        actor = actor_of(somebody, now=NOON)
        assert (actor.staff, actor.standings, actor.barred) == (frozenset(), (), True)
        somebody.factor_since = NOON
        actor = actor_of(somebody, now=NOON)
        assert len(actor.staff) == 4
        assert len(actor.standings) == 1
        db.session.rollback()


def test_a_page_that_their_role_would_open_says_what_they_lack(browser, make, barred):
    body = make.BodySeat(person=barred, body__audience="body").body
    setup = f"main a[href='{browser.address('members.security')}']"
    for slug in (body.slug, "no-such-body"):
        assert browser.get("governance.body", slug=slug, expect=404).select(setup)
    browser.sign_in(make.Person())
    assert not browser.get("governance.body", slug=body.slug, expect=404).select(setup)
