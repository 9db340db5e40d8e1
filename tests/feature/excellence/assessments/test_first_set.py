"""The name of the set that a portal begins with is read in either language."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from portal.excellence.indicators.service import first_set
from portal.platform import jobs
from tests.factories.base import days

IN_NORWEGIAN = "31 indikatorer, skrevet ned etter hukommelsen"


@pytest.fixture
def first(indicators):
    chosen = indicators[0].indicator_set
    chosen.key, chosen.name = first_set.KEY, first_set.NAME


def test_pages_name_it_in_the_readers_language_and_others_as_typed(browser, make, first, ready):
    official = make.IndicatorSet(name="Draft", official=True, valid_from=days(-1).date())
    make.Indicator(indicator_set=official, code="9.9")
    assert first_set.NAME in browser.get("label.sets").main.text
    browser.language = "nb"
    names = browser.get("label.sets").select("main li strong")
    assert {name.text for name in names} == {IN_NORWEGIAN, "Draft"}
    assert IN_NORWEGIAN in browser.get("assessments.assessment", id=ready.id).main.text


def test_the_archive_names_it_in_the_language_of_each_index(app, browser, session, first, ready):
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    with app.app_context():
        jobs.drain()
    session.expire_all()
    browser.get("files.show", id=ready.pack_id)
    archive = ZipFile(BytesIO(browser.response.data))
    assert first_set.NAME in archive.read("index.html").decode()
    assert IN_NORWEGIAN in archive.read("index.nb.html").decode()
