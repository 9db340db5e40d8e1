"""Pages in the colours that a system forces on them, as Windows does for weak eyes."""

from io import BytesIO

import pytest
from PIL import Image, ImageChops
from playwright.sync_api import Locator

from tests.journeys.visitor import DESK, PHONE

pytestmark = pytest.mark.variants(DESK, PHONE)  # one is light, one dark


def photograph(part: Locator) -> Image.Image:
    return Image.open(BytesIO(part.screenshot(animations="disabled"))).convert("L")


@pytest.mark.parametrize(
    ("selector", "name", "off", "on"),
    [
        (".form-check-input[type=checkbox]", "checked", False, True),
        (".form-check-input[type=radio]", "checked", False, True),
        (".meter", "value", 0, 1000),
    ],
)
def test_ticks_and_bars_can_be_seen(app, db_session, monkeypatch, visitor, selector, name, off, on):
    monkeypatch.setitem(app.config, "DEVELOPMENT", True)
    visitor.go("/components")
    visitor.page.emulate_media(forced_colors="active")
    part, pictures = visitor.page.locator(selector).first, []
    for value in (off, on):
        part.evaluate("(part, [name, value]) => { part[name] = value }", [name, value])
        pictures.append(photograph(part))
    differences = ImageChops.difference(*pictures).histogram()
    assert sum(differences[128:]) > 50, "pixels that differ by half of the way from black to white"
