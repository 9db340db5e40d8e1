"""What people write with a few marks, as HTML that can do no harm."""

import re
from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING

from markupsafe import Markup

from portal.platform.language import OtherLanguage, written_in
from portal.web.pasted_text import as_markdown

if TYPE_CHECKING:
    from markdown_it import MarkdownIt
    from markdown_it.rules_core import StateCore
    from markdown_it.rules_inline import StateInline
    from markdown_it.token import Token

TAGS = {"a", "blockquote", "br", "code", "em", "h2", "h3", "h4", "hr", "li", "ol", "p", "pre"} | {
    "strong",
    "ul",
}
SCHEMES = {"http", "https", "mailto", "tel"}
#: Addresses as they stand in a text, without the mark that ends a sentence.
ADDRESS = re.compile(
    r"(?P<web>(?:https?://|\bwww\.)[^\s<>\"“”«»]*[^\s<>\"“”«».,;:!?)\]'’])"
    r"|(?<![\w.+-])(?P<mail>[\w.+-]+@[\w-]+(?:\.[\w-]+)+)",
    re.IGNORECASE,
)
#: What a link without a scheme leads to, if it begins with an address for mail or a host's name.
#: Pages of ours have no dot in the first part of their path.
ELSEWHERE = re.compile(r"(?P<mail>[^/?#:@]+@)|(?:[\w%-]+\.)+[a-z]{2,}(?=[/?#]|\Z)", re.IGNORECASE)
#: How many lists and quotations may stand in each other; a letter that was forwarded often has six.
MOST_LEVELS = 10
#: How deep the parser looks, which counts a list and its item; the deeper, the longer it takes.
DEEPEST = 2 * MOST_LEVELS + 4
LEVELS = {"blockquote", "bullet_list", "ordered_list"}
#: What people type and Markdown would make something else of, or leave out.
NOT_MEANT = ("image", "code", "lheading", "reference")
ADDRESS_BEGINS = re.compile(r"://|www\.")
ADDRESS_GOES_ON = re.compile(r"_[-_/]{0,9}[^\W_]")
#: So far before an underscore the beginning of an address is looked for.
LONGEST_ADDRESS = 500


@lru_cache(maxsize=512)
def render(text: str) -> Markup:
    """Return the HTML of a text: no HTML of the writer's own, no pictures, only harmless links.

    Lines end where they were ended. A page has one first heading and it is not the text's, so
    headings begin at the second level.
    """
    import nh3  # noqa: PLC0415 - only where such a text is shown

    clean = nh3.clean(
        reader().render(as_markdown(text)),
        tags=TAGS,
        attributes={"a": {"href"}, "ol": {"start"}},
        url_schemes=SCHEMES,
        link_rel="noopener",
    )
    return Markup(clean)  # noqa: S704 - cleaned in the line above


def render_marked(text: str) -> Markup:
    """Return the HTML of a text, and say so where its language is not the reader's."""
    if not isinstance(text, OtherLanguage):
        return render(text)
    marked = Markup('<p class="quiet small">{}</p><div lang="{}">{}</div>')
    return marked.format(written_in(text), text.language, render(str(text)))


def summary(text: str, length: int = 160) -> str:
    """Return how a text begins, without its marks, for search engines and shared links."""
    words = render(text).striptags()
    if len(words) <= length:
        return words
    return words[:length].rsplit(" ", 1)[0].rstrip(" ,.;:–") + "…"


def count_levels(text: str) -> int:
    """Return how many lists and quotations stand in each other where they are most."""
    level = deepest = 0
    for token in reader().parse(as_markdown(text)):
        if token.type.removesuffix("_open").removesuffix("_close") in LEVELS:
            level += token.nesting
            deepest = max(deepest, level)
    return deepest


@lru_cache(maxsize=1)
def reader() -> "MarkdownIt":
    """Return the parser, made once."""
    from markdown_it import MarkdownIt  # noqa: PLC0415 - only where such a text is shown

    options = {"html": False, "breaks": True, "maxNesting": DEEPEST}
    parser = MarkdownIt("commonmark", options).disable(NOT_MEANT)
    parser.inline.ruler.before("emphasis", "stars_in_words", keep_stars_in_words)
    parser.inline.ruler.before("emphasis", "addresses", keep_underscores_in_addresses)
    parser.core.ruler.push("lower_headings", lower_headings)
    parser.core.ruler.push("link_addresses", link_addresses)
    return parser


def keep_stars_in_words(state: "StateInline", silent: bool) -> bool:
    """Leave a star between letters or figures as it is: 3*4*5."""
    around = state.src[max(state.pos - 1, 0) : state.pos + 2]
    if len(around) < 3 or around[1] != "*" or not (around[0] + around[2]).isalnum():
        return False
    if not silent:
        state.pending += "*"
    state.pos += 1
    return True


def keep_underscores_in_addresses(state: "StateInline", silent: bool) -> bool:
    """Leave an underscore inside a web address as it is: /d/1a-_bc_-d/edit."""
    if not ADDRESS_GOES_ON.match(state.src, state.pos):
        return False
    line = state.src[max(state.pos - LONGEST_ADDRESS, 0) : state.pos].rpartition("\n")[2]
    if not ADDRESS_BEGINS.search(line.rpartition(" ")[2]):
        return False
    if not silent:
        state.pending += "_"
    state.pos += 1
    return True


def lower_headings(state: "StateCore") -> None:
    """Begin with headings of the second level, and end with those of the fourth."""
    for token in state.tokens:
        if token.type in {"heading_open", "heading_close"}:
            token.tag = f"h{min(max(int(token.tag[1]), 2), 4)}"


def link_addresses(state: "StateCore") -> None:
    """Make links of the addresses that stand in a text, and mend those that lack their scheme."""
    for token in state.tokens:
        inside, children = 0, list["Token"]()
        for child in token.children or ():
            inside += child.nesting if child.type in {"link_open", "link_close"} else 0
            if child.type == "link_open":
                child.attrs["href"] = with_scheme(str(child.attrs["href"]))
            plain = child.type == "text" and not inside
            children.extend(split_at_links(child) if plain else [child])
        token.children = children or token.children


def with_scheme(href: str) -> str:
    """Return where a link leads; what cannot be a page of ours gets the scheme that it lacks."""
    match = ELSEWHERE.match(href)
    if match is None:
        return href
    return ("mailto:" if match["mail"] else "https://") + href


def split_at_links(text: "Token") -> "Iterator[Token]":
    """Yield a piece of text with its addresses as links."""
    from markdown_it.token import Token  # noqa: PLC0415 - only where such a text is shown

    end = 0
    for found in ADDRESS.finditer(text.content):
        yield Token("text", "", 0, content=text.content[end : found.start()])
        begins = "mailto:" if found["mail"] else "" if "://" in found[0][:8] else "https://"
        yield Token("link_open", "a", 1, attrs={"href": begins + found[0]})
        yield Token("text", "", 0, content=found[0])
        yield Token("link_close", "a", -1)
        end = found.end()
    yield Token("text", "", 0, content=text.content[end:])
