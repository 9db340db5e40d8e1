"""The members that everybody may see."""

from datetime import timedelta

import pytest

from portal.core import clock
from portal.members.organisations.queries import directory_filters
from portal.models import Service
from portal.platform.database import transaction
from tests.factories.members import today
from tests.support.statements import recorded_statements


def test_the_public_list_shows_confirmed_members_that_want_to(browser, make, make_listed):
    make_listed(display_name="Berg")
    make_listed(display_name="Alm")
    make_listed(display_name="Hidden", listed=False)
    make_listed(display_name="Unknown", confirmed_at=None)
    make.Organisation(display_name="No member")
    old = make.Membership(organisation=make.Organisation(display_name="Lapsed"))
    days = {"from_on": today() - timedelta(days=460), "to_on": today() - timedelta(days=60)}
    make.MembershipPeriod(membership=old, **days)
    page = browser.get("members.directory")
    assert [h.text.strip() for h in page.select("main h2")] == ["Alm", "Berg"]
    for slug in ("hidden", "unknown", "no-member", "lapsed"):
        browser.get("members.show", slug=slug, expect=404)
    browser.get("members.show", slug="alm")


def test_the_list_goes_on_by_key_at_the_same_cost(browser, make_listed):
    for number in range(30):
        make_listed(display_name=f"Company {number:02}")
    with recorded_statements() as statements:
        page = browser.get("members.directory")
    assert len(statements) <= 4, statements
    assert len(page.select("main h2")) == 25
    page = browser.open("GET", page.select_one("a[rel=next]")["href"])
    assert [h.text.strip() for h in page.select("main h2")][0] == "Company 25"
    assert page.select("a[rel=prev]")


@pytest.mark.parametrize("endpoint", ["members.directory", "site.home"])
def test_members_are_not_asked_to_become_members(browser, make, make_listed, endpoint):
    for company, is_asked in ((make_listed(), False), (make.Organisation(), True)):
        browser.sign_in(make.Affiliation(organisation=company).person)
        assert ("Become a member" in browser.get(endpoint).main.text) is is_asked


def test_public_pages_touch_no_session(browser, make_listed):
    organisation = make_listed()
    for endpoint, values in (
        ("members.directory", {}),
        ("members.show", {"slug": organisation.slug}),
        ("members.sign_up_sent", {}),
        ("members.joined", {}),
    ):
        browser.get(endpoint, **values)
        assert "Set-Cookie" not in browser.response.headers
        assert browser.response.headers["Cache-Control"].startswith("public")


def test_search_engines_are_told_of_what_is_public(browser, session, make_listed):
    make_listed(display_name="Alm", slug="alm")
    make_listed(display_name="Hidden", slug="hidden", listed=False)
    session.commit()
    text = browser.client.get("/sitemap.xml").text
    assert "/members/alm<" in text
    assert "hidden" not in text


@pytest.mark.parametrize("common", [0, 3, 2_000])
def test_the_list_is_the_same_whether_what_was_chosen_is_common_or_not(
    app, make, make_listed, session, common, monkeypatch
):
    monkeypatch.setattr(directory_filters, "COMMON", common)
    tag = make.Tag(key="robots")
    for name, tags, offered, sought in (
        ("Alm", [tag], ["cloud"], ["capital"]),
        ("Berg", [], ["cloud"], ["capital"]),
        ("Dal", [tag], [], ["capital"]),
        ("Eid", [tag], ["cloud"], []),
        ("Foss", [tag], ["cloud"], ["capital"]),
    ):
        row = make_listed(display_name=name, tags=tags)
        row.offered, row.sought = map(Service.of, offered), map(Service.of, sought)
    session.commit()
    asked = {"sector": "robots", "offers": "cloud", "seeks": "capital"}
    with app.app_context(), transaction(writing=False):
        chosen = directory_filters.read_filters(asked)
        found = directory_filters.directory(chosen, None, now=clock.now())
        assert [row.display_name for row in found.rows] == ["Alm", "Foss"]
