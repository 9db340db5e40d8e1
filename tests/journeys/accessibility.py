"""Checking pages with axe, each as a copy in one page that stays open: axe is slow to load."""

from pathlib import Path

import axe_playwright_python
from playwright.sync_api import Browser, Page

AXE = (Path(axe_playwright_python.__file__).parent / "axe.min.js").read_text()
STYLES = """() => Promise.all(Array.from(document.styleSheets,
  async sheet => (await fetch(sheet.href)).text()))"""
#: Applies the portal's style sheets, and has axe measure the contrast of marked texts.
PREPARE = """styles => {
  document.adoptedStyleSheets = styles.map(style => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync(style);
    return sheet;
  });
  axe.configure({rules: [{id: "color-contrast", selector: "[data-unread]"}]});
  window.read = new Set();
}"""
#: The names of the style sheets of a page, and the page.
COPY = """() => {
  const root = document.documentElement;
  return [Array.from(document.styleSheets, sheet => new URL(sheet.href).pathname),
    [root.innerHTML, Array.from(root.attributes, each => [each.name, each.value])]];
}"""
#: Measuring contrast takes longest: of texts that look alike in parts that look alike, one is read.
VIOLATIONS = """async ([html, attributes]) => {
  const root = document.documentElement, looks = new Map();
  root.innerHTML = html.replaceAll("http-equiv=", "data-equiv=");  // or a copy may move on
  for (const [name, value] of attributes) root.setAttribute(name, value);
  for (const part of document.querySelectorAll("body, body *")) {
    const style = getComputedStyle(part);
    const look = [looks.get(part.parentNode), part.tagName, part.className, style.color,
      style.backgroundColor, style.backgroundImage, style.opacity, style.fontSize,
      style.fontWeight, (part.control ?? part).disabled].join();
    looks.set(part, look);
    const says = Array.from(part.childNodes).some(each => each.nodeType == 3 && each.data.trim());
    if (!(says || "value" in part) || !part.checkVisibility() || read.has(look)) continue;
    read.add(look);
    part.dataset.unread = "";
  }
  const found = await axe.run(document, {resultTypes: ["violations"]});
  return found.violations.map(each => [each.id, each.nodes.map(node => node.html.slice(0, 200))]);
}"""
#: The pages that run axe: one for each browser, theme and choice of style sheets.
AXE_PAGES: dict[tuple[object, ...], Page] = {}


def find_violations(page: Page, theme: str) -> list:
    """Return the violations that axe finds in a page as it stands."""
    sheets, copy = page.evaluate(COPY)
    browser = page.context.browser
    key = (browser, theme, *sheets)
    if key not in AXE_PAGES:
        AXE_PAGES[key] = open_axe_page(browser, theme, page.evaluate(STYLES))
    if AXE_PAGES[key].viewport_size != page.viewport_size:
        AXE_PAGES[key].set_viewport_size(page.viewport_size)
    return AXE_PAGES[key].evaluate(VIOLATIONS, copy)


def open_axe_page(browser: Browser, theme: str, styles: list[str]) -> Page:
    """Open an offline page with axe and the portal's style sheets."""
    page = browser.new_context(color_scheme=theme, offline=True).new_page()
    page.set_content("<!doctype html>")  # without it, texts in tables have another size
    page.evaluate(AXE + "\nundefined")
    page.evaluate(PREPARE, styles)
    return page
