"""A user in a real browser; every page they reach is checked with axe."""

import os
import re
from collections import defaultdict
from dataclasses import dataclass
from functools import cache
from pathlib import Path

from babel.messages.pofile import read_po
from flask import Flask
from playwright.sync_api import Browser, Locator, Page, expect
from sqlalchemy import Row, select

from portal.extensions import db
from portal.models import OutgoingMail
from tests.journeys.accessibility import find_violations

ROOT = Path(__file__).parents[2]
CATALOGUE = ROOT / "translations" / "nb" / "LC_MESSAGES" / "messages.po"
TIMEOUT = 30_000  # milliseconds
LINK = re.compile(r"http://127\.0\.0\.1:\d+(/\S+)")
PASSWORD = "a quiet harbour at 5"
#: How wide a page is, and what makes it another page: its address without keys, and the kinds of
#: parts it is made of.
OUTLINE = """() => [document.documentElement.scrollWidth,
    location.pathname.replace(/[0-9a-f-]{36}/g, "") + " " +
    [...new Set(Array.from(document.querySelectorAll("main *"),
        part => part.parentNode.tagName + part.tagName + part.className))].join()]"""
#: A folder for pictures of every page that is visited, to look at.
PICTURES = os.environ.get("JOURNEY_PICTURES")


@dataclass(frozen=True)
class Variant:
    """The language, width and theme in which a journey runs."""

    language: str
    width: int
    theme: str

    def __str__(self) -> str:
        return f"{self.language}-{self.width}-{self.theme}"


DESK = Variant(language="en", width=1280, theme="light")
PHONE = Variant(language="nb", width=320, theme="dark")
COLUMNS_FROM = 896  # pixels; 56rem in the style sheet

#: The pages that axe has checked in each variant; it checks each of them once.
CHECKED_PAGES: defaultdict[Variant, set[str]] = defaultdict(set)


@cache
def read_catalogue() -> dict[str, str]:
    """Read what every text is called in Norwegian."""
    words: dict[str, str] = {}
    with CATALOGUE.open("rb") as file:
        for message in read_po(file, locale="nb"):
            if message.pluralizable:
                words |= dict(zip(message.id, message.string, strict=True))
            else:
                words[message.id] = message.string
    return words


class Visitor:
    """Opens pages, fills in fields and presses buttons; checks every page for accessibility."""

    def __init__(
        self, chrome: Browser, address: str, *, variant: Variant, app: Flask, script: bool
    ) -> None:
        self.variant, self.address, self.app = variant, address, app
        self.context = chrome.new_context(
            viewport={"width": variant.width, "height": 800},
            locale={"en": "en-GB", "nb": "nb-NO"}[variant.language],
            timezone_id="Europe/Oslo",
            color_scheme=variant.theme,
            java_script_enabled=script,
        )
        self.context.set_default_timeout(TIMEOUT)
        self.page: Page = self.context.new_page()
        self.script = script
        self.problems: list[str] = []
        self.taps = 0  # on links and buttons, those in letters among them
        self.page.on("pageerror", lambda error: self.problems.append(str(error)))
        self.page.on("console", self.record_console)
        self.words = read_catalogue() if variant.language == "nb" else {}

    def record_console(self, message) -> None:
        """Record the console's errors and warnings, except for expected 4xx responses."""
        if message.type in {"error", "warning"} and "status of 4" not in message.text:
            self.problems.append(message.text)

    def t(self, text: str, **gaps: object) -> str:
        """Translate a text of the portal into the language of this variant."""
        said = self.words.get(text) or text if self.words else text
        return said % gaps if gaps else said.replace("%%", "%")

    def go(self, path: str) -> None:
        """Open a page."""
        self.page.goto(self.address + path)
        self.check_page()

    def check_page(self) -> None:
        """Fail on horizontal overflow, violations that axe finds, or errors in the console."""
        self.page.wait_for_load_state()  # a click ends before the next page has its first element
        width, outline = self.page.evaluate(OUTLINE)
        assert width <= self.page.viewport_size["width"], f"{self.page.url} is {width} px wide"
        if self.script and outline not in CHECKED_PAGES[self.variant]:  # axe itself needs script
            CHECKED_PAGES[self.variant].add(outline)
            self.save_screenshot()
            self.check_narrower_widths()
            faults = find_violations(self.page, self.variant.theme)
            assert faults == [], f"{self.page.url}: {faults}"
        assert self.problems == [], self.problems

    def check_narrower_widths(self) -> None:
        """Fail if a page overflows on a phone, or in the narrowest window that has columns."""
        usual = self.page.viewport_size
        for narrower in (PHONE.width, COLUMNS_FROM):
            if narrower < usual["width"]:
                self.page.set_viewport_size({"width": narrower, "height": usual["height"]})
                width, _outline = self.page.evaluate(OUTLINE)
                assert width <= narrower, f"{self.page.url} is {width} px wide at {narrower} px"
        self.page.set_viewport_size(usual)

    def save_screenshot(self) -> None:
        """Save a screenshot if JOURNEY_PICTURES names a folder."""
        if PICTURES:
            name = re.sub(r"\W+", "-", self.heading()).strip("-")
            number = len(CHECKED_PAGES[self.variant])
            place = Path(PICTURES) / f"{self.variant}" / f"{number:03}-{name}.png"
            self.page.screenshot(path=place, full_page=True)

    def enlarge(self) -> None:
        """Zoom in to 200 %: to a page, that is a window half as wide and half as high."""
        width = max(self.variant.width // 2, 320)  # what is narrower need not be enlarged
        self.page.set_viewport_size({"width": width, "height": 400})

    def menu(self) -> None:
        """Open the menu where it is folded."""
        summary = self.page.locator("header details.menu > summary")
        if summary.is_visible():
            self.tap(summary)

    def tap(self, part: Locator) -> None:
        """Tap something, and count it."""
        part.click()
        self.taps += 1

    def button(self, label: str, **gaps: object) -> Locator:
        """Find buttons by the words that they show: those in rows also name their row, unseen."""
        text, buttons = self.t(label, **gaps), self.page.get_by_role("button")
        in_row = buttons.and_(self.page.locator(f':text-is("{text}")'))
        return self.page.get_by_role("button", name=text, exact=True).or_(in_row)

    def press(self, label: str, **gaps: object) -> None:
        """Press a button that leads to another page."""
        with self.page.expect_navigation():
            self.tap(self.button(label, **gaps).first)
        self.check_page()

    def confirm(self, label: str) -> None:
        """Press a button that asks once more, and say yes."""
        self.button(label).first.click()
        with self.page.expect_navigation():
            self.page.get_by_role("dialog").get_by_role("button", name=self.t(label)).click()
        self.check_page()

    def follow(self, label: str, **gaps: object) -> None:
        """Follow a link."""
        link = self.page.locator("main").get_by_role("link", name=self.t(label, **gaps), exact=True)
        with self.page.expect_navigation():
            self.tap(link.first)
        self.check_page()

    def follow_first(self, place: str) -> None:
        """Follow the first visible link that matches a CSS selector."""
        with self.page.expect_navigation():
            self.page.locator(place).filter(visible=True).first.click()
        self.check_page()

    def fill(self, label: str, text: str) -> None:
        """Fill in the field with this label."""
        self.page.get_by_label(self.label_pattern(label)).first.fill(text)

    def choose(self, label: str, option: str) -> None:
        """Choose from a list by what it says."""
        self.page.get_by_label(self.label_pattern(label)).first.select_option(label=self.t(option))

    def tick(self, label: str) -> None:
        """Tick a box or a choice."""
        self.page.get_by_label(self.label_pattern(label)).first.check()

    def label_pattern(self, label: str) -> re.Pattern[str]:
        """Return what finds a label, which may end in a mark that the answer is optional."""
        return re.compile("^" + re.escape(self.t(label)))

    def sees(self, text: str, **gaps: object) -> None:
        """Assert that the page says this."""
        expect(self.page.locator("body")).to_contain_text(self.t(text, **gaps), timeout=TIMEOUT)

    def says(self, part: Locator, text: str, **gaps: object) -> None:
        """Assert that a part of the page says this, now or in a moment."""
        expect(part).to_contain_text(self.t(text, **gaps), timeout=TIMEOUT)

    def does_not_see(self, text: str) -> None:
        """Assert that the page does not say this."""
        expect(self.page.locator("body")).not_to_contain_text(self.t(text))

    def is_asked_before_leaving(self) -> bool:
        """Tell whether the browser would ask before it leaves the page."""
        leave = "window.dispatchEvent(new Event('beforeunload', {cancelable: true}))"
        return not self.page.evaluate(leave)

    def heading(self) -> str:
        """Return what the page is called."""
        return self.page.locator("h1").inner_text()

    def newest_letter(self, address: str) -> Row[str, str]:
        """Return the text and the calendar entry of the newest letter to an address."""
        newest = select(OutgoingMail.text, OutgoingMail.calendar).filter_by(recipient=address)
        newest = newest.order_by(OutgoingMail.created_at.desc(), OutgoingMail.id.desc())
        with self.app.app_context():
            letter = db.session.execute(newest).first()
        assert letter, f"there is no letter to {address}"
        return letter

    def letter(self, address: str) -> str:
        """Open the newest letter to an address; return the path that its button leads to."""
        text = self.newest_letter(address).text
        links = LINK.findall(text)
        assert links, text
        return links[0]

    def open_letter(self, address: str) -> None:
        """Tap the button of the newest letter to an address."""
        self.taps += 1
        self.go(self.letter(address))

    def sign_in(self, email: str, password: str = PASSWORD) -> None:
        """Sign in, on the page that is open if it asks for that."""
        if "/sign-in" not in self.page.url:
            self.go("/sign-in")
        self.fill("E-mail address", email)
        self.fill("Password", password)
        self.press("Sign in")

    def sign_out(self) -> None:
        """Sign out by the menu of the account, which stands open where the page is narrow."""
        self.menu()
        if not self.button("Sign out").is_visible():
            self.page.locator("details.account > summary").click()
        self.press("Sign out")

    def sign_up(self, name: str, email: str) -> None:
        """Open an account, press the button in the letter, and sign in."""
        if "/sign-up" not in self.page.url:
            self.go("/sign-up")
        self.fill("Your name", name)
        self.fill("Your e-mail address", email)
        self.fill("A password", PASSWORD)
        self.tick("I have read the privacy notice and accept the terms")
        self.press("Open an account")
        self.sees("Look in your mailbox")
        self.go(self.letter(email))
        self.press("Confirm the address")
        self.sign_in(email)

    def leave(self) -> None:
        """Close the browser."""
        self.context.close()
