"""What is true of every page, checked on every page that any test visits."""

import re
from collections.abc import Iterator

import html5lib
from lxml.html import HtmlElement, document_fromstring, tostring

#: Shapes of pages that were read without a mistake in this process.
VALID_SHAPES: set[tuple[str, ...]] = set()
VALUE = re.compile(r'="[^"&]*"')
TAG = re.compile(r"(<[^>]*>)")
#: Characters that no page may hold.
FORBIDDEN = "\\x00-\\x08\\x0b\\x0c\\x0e-\\x1f\\x7f-\\x9f\\ufdd0-\\ufdef\\ufffe\\uffff"
#: What can be a mistake inside a text: references, and those characters.
DOUBTFUL = re.compile(rf"&[^;\s]*;?|[{FORBIDDEN}]")
#: Options in a row with nothing of that in them: of hundreds, one is read.
OPTIONS = re.compile(rf'(<option value="[^"&<>{FORBIDDEN}]*">[^&<>{FORBIDDEN}]*</option>\s*)+')


def check_page(html: str, language: str) -> None:
    """Fail unless a page is well-formed, named, labelled, guarded, and free of inline code."""
    parse_strictly(html)
    page = document_fromstring(html)
    assert page.get("lang") == language
    assert page.xpath("//@*[name() = 'style' or starts-with(name(), 'on')]") == []
    assert page.xpath("//script[not(@src or @type = 'application/ld+json')]") == []
    [heading] = page.xpath("//h1")
    titles = ["".join(tag.text_content().split()) for tag in (page.find("head/title"), heading)]
    assert titles[0].startswith(titles[1]), titles
    ids = page.xpath("//@id")
    assert sorted(id for id in ids if ids.count(id) > 1) == [], "ids are unique"
    check_labels(page)
    check_reading_order(page)
    check_row_buttons(page)
    check_forms(page)
    check_dates(page)


def parse_strictly(html: str) -> None:
    """Fail on a page that a strict parser finds fault with; of one shape, one page is parsed."""
    html = OPTIONS.sub(r"\1", html)
    shape = tuple(shape_of(html))
    if shape not in VALID_SHAPES:
        parser = html5lib.HTMLParser(strict=False)
        parser.parse(html)
        assert not parser.errors, parser.errors
        VALID_SHAPES.add(shape)


def shape_of(html: str) -> Iterator[str]:
    """Yield what can cause a parse error: the tags, and references and odd characters in text."""
    for place, part in enumerate(TAG.split(VALUE.sub("=", html))):
        if place % 2:
            yield part
        elif part and not part.isspace():
            yield " ".join(["text", *DOUBTFUL.findall(part)])


def check_labels(page: HtmlElement) -> None:
    """Fail when a box to fill in has no label."""
    labelled = {*page.xpath("//label/@for")}
    for box in page.xpath("//input[not(@type = 'hidden')] | //select | //textarea"):
        named = box.get("aria-label") or box.get("aria-labelledby") or box.get("id") in labelled
        assert named, f"{tostring(box)} has a label"


def check_reading_order(page: HtmlElement) -> None:
    """Fail when the column that is to come first on a phone is not first in the markup."""
    assert all(column.getprevious() is None for column in page.find_class("first-small"))


def check_row_buttons(page: HtmlElement) -> None:
    """Fail when rows repeat a button that does not tell a screen reader which row it is for."""
    rows = "//main//*[self::li or self::tr]"
    buttons = f"{rows}//form/button | {rows}//a[contains(@class, 'btn')]"
    bare = page.xpath(f"({buttons})[not(span or @aria-label)]/text()")
    assert len(bare) == len(set(bare)), f"name the row in the repeated buttons of {bare}"


def check_forms(page: HtmlElement) -> None:
    """Fail when a form that writes does not carry its token."""
    for form in page.forms:
        guarded = "csrf_token" in form.fields or form.get("data-guard") == "origin"
        assert form.method != "POST" or guarded, "a form that writes carries its token"


def check_dates(page: HtmlElement) -> None:
    """Fail when a half-typed date could be sent as none, or the browser's checks are in the way."""
    for form in page.xpath("//form[.//input[starts-with(@type, 'date') or @type = 'time']]"):
        if "novalidate" in form.attrib:
            assert form.xpath(".//*[@data-autosave-url]"), "the browser checks dates, but in drafts"
            continue
        folded = form.xpath(".//details[not(@open)]//*[@required]/@name")
        assert folded == [], "the browser can show what it misses"
