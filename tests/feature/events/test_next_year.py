"""An event is drafted again for next year, and a draft is thrown away whole."""

from datetime import UTC, datetime
from io import BytesIO

import pytest
from PIL import Image
from sqlalchemy import select

from portal.models import Event, StoredFile

FAIR = {
    "starts_at": datetime(2030, 9, 13, 8, tzinfo=UTC),
    "ends_at": datetime(2030, 9, 16, 16, tzinfo=UTC),
}


def with_picture(browser, event):
    picture = BytesIO()
    Image.new("RGB", (1200, 800), "red").save(picture, "PNG")
    picture.seek(0)
    words = {"alternative_en": "Our stand", "alternative_nb": "Standen vår"}
    browser.fill("events.edit_event", words | {"picture": (picture, "stand.png")}, slug=event.slug)


@pytest.mark.parametrize(
    ("title", "following", "address"),
    [
        ("IBC 2030", "IBC 2031", "ibc-2031"),
        ("IBC2030: towards 2040", "IBC2031: towards 2040", "ibc2031-towards-2040"),
        ("Season 2030/31", "Season 2030/31", "season-2030-31"),
        ("Season 2029/2030", "Season 2029/2030", "season-2029-2030"),
        ("Meeting 1/2030", "Meeting 1/2031", "meeting-1-2031"),
        ("NAB 2030-delegasjonen", "NAB 2031-delegasjonen", "nab-2031-delegasjonen"),
    ],
)
def test_the_year_is_counted_on(browser, session, make, title, following, address):
    event = make.Event(title_en=title, **FAIR)
    browser.sign_in(make.staff("events"))
    browser.send("events.duplicate_event", slug=event.slug)
    copy = session.scalars(select(Event).where(Event.id != event.id)).one()
    assert (copy.title_en, copy.slug) == (following, address)


def test_staff_read_that_the_picture_stays_behind(browser, make):
    event = make.Event()
    browser.sign_in(make.staff("events"))
    with_picture(browser, event)
    browser.send("events.duplicate_event", slug=event.slug)
    assert "The picture is not taken over." in browser.open("GET", browser.response.location).text


def test_the_picture_goes_with_a_draft(browser, session, make):
    event = make.Event(state="draft", published_at=None)
    browser.sign_in(make.staff("events"))
    with_picture(browser, event)
    assert session.scalar(select(StoredFile.id))
    browser.send("events.discard_event", slug=event.slug)
    assert session.scalar(select(StoredFile.id)) is None
