"""A browser that does not know `light-dark()`: to it that is a function like any unknown one."""

import re

from portal.config import ROOT

STYLE = (ROOT / "portal" / "static" / "css" / "portal.css").read_text()
DAY_COLOURS = dict(re.findall(r"(--[\w-]+): light-dark\((.+), [^,]+\);", STYLE))
VALUE = "(part, name) => getComputedStyle(part).getPropertyValue(name)"


def test_an_older_browser_gets_the_colours_of_the_day(db_session, visitor):
    page, unknown = visitor.page, STYLE.replace("light-dark(", "unknown(")
    page.route("**/portal.*css", lambda route: route.fulfill(body=unknown, content_type="text/css"))
    visitor.go("/sign-in")
    page.locator("footer button[value=dark]").click()
    root = page.locator("html[data-bs-theme=dark]")
    assert {name: root.evaluate(VALUE, name) for name in DAY_COLOURS} == DAY_COLOURS
    assert root.evaluate(VALUE, "color-scheme") == "light"
    assert page.locator("[name=password]").evaluate(VALUE, "border-top-width") != "0px"
    button = page.locator("main .btn-primary").first
    assert button.evaluate(VALUE, "background-color") == "rgb(11, 107, 102)"
