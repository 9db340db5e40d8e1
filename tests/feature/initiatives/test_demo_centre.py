"""The demo has a centre with its consortium, a catalogue, and a request in every state."""

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.models import CatalogueItem, HelpRequest, HelpState, InitiativePartner, PartnerRole
from tests.support.browser import Browser
from tests.support.demo_portal import NOW


def test_requests_are_in_every_state_and_one_waits_too_long(demo_app):
    requests = db.session.scalars(select(HelpRequest)).all()
    assert {each.state for each in requests} == set(HelpState)
    assert {each.binding for each in requests} == {True, False}
    assert len({each.due_on for each in requests if each.state is HelpState.ASKED}) == 2


def test_a_consortium_and_a_content_partner_carry_the_centre(demo_app):
    roles = set(db.session.scalars(select(InitiativePartner.role)))
    assert roles == set(PartnerRole)


def test_the_office_has_offers_of_its_own_in_both_languages(demo_app):
    items = db.session.scalars(select(CatalogueItem)).all()
    assert {item.initiative_id is None for item in items} == {True, False}
    assert all(item.name_en != item.name_nb and item.about_nb for item in items)


@pytest.mark.parametrize(
    ("language", "headings"),
    [
        ("en", {"What you can ask for", "News", "Events", "Partners", "People"}),
        ("nb", {"Nyheter", "Arrangementer", "Partnere"}),
    ],
)
def test_its_page_has_offers_news_events_partners_and_people(demo_portal, at, language, headings):
    at(NOW)
    browser = Browser(demo_portal.database.app)
    browser.language = language
    page = browser.get("initiatives.initiative", slug="the-ai-centre")
    assert headings <= {each.text for each in page.select("main h2")}
