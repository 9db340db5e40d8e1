"""Feeds: one model, written as RSS, Atom or JSON Feed.

What is written follows https://www.rssboard.org/rss-specification, RFC 4287 and
https://www.jsonfeed.org/version/1.1/.
"""

import json
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime
from email.utils import format_datetime
from html import escape
from uuid import UUID
from xml.etree.ElementTree import Element, SubElement, register_namespace, tostring

ATOM = "http://www.w3.org/2005/Atom"
DUBLIN_CORE = "http://purl.org/dc/elements/1.1/"
CONTENT = "http://purl.org/rss/1.0/modules/content/"
MEDIA = "http://search.yahoo.com/mrss/"
JSON_FEED = "https://jsonfeed.org/version/1.1"
SPACES = {"atom": ATOM, "dc": DUBLIN_CORE, "content": CONTENT, "media": MEDIA}
for prefix, namespace in SPACES.items():
    register_namespace(prefix, namespace)

#: Characters that XML does not allow.
NOT_IN_XML = re.compile("[^\t\n\r\x20-\ud7ff\ue000-\ufffd\U00010000-\U0010ffff]")
#: A link to a page of ours, as it stands in a text.
OWN_LINK = re.compile(r'href="/(?!/)')
HTML = "text/html"


@dataclass(frozen=True, kw_only=True)
class FeedEntry:
    """One story in a feed. Its id stays when its slug changes."""

    id: UUID
    url: str
    title: str
    summary: str
    html: str
    author: str
    language: str
    published: datetime
    updated: datetime
    tags: Sequence[str] = ()
    picture: str | None = None

    @property
    def urn(self) -> str:
        """What readers know the story by."""
        return self.id.urn


@dataclass(frozen=True, kw_only=True)
class Feed:
    """A feed: whose it is, where it is read, and what it tells, the newest first."""

    id: str
    title: str
    home: str
    url: str
    publisher: str
    language: str
    entries: Sequence[FeedEntry]

    @property
    def updated_at(self) -> datetime:
        """When the last of its stories changed; the epoch for an empty feed."""
        return max(
            (entry.updated for entry in self.entries), default=datetime(1970, 1, 1, tzinfo=UTC)
        )


def make_links_absolute(html: str, base: str) -> str:
    """Let links to our own pages work wherever a text is read."""
    return OWN_LINK.sub(f'href="{base}/', html)


def as_atom(feed: Feed) -> bytes:
    """Write a feed as Atom."""
    root = Element(f"{{{ATOM}}}feed", {"xml:lang": feed.language})
    add_element(root, "id", feed.id)
    add_element(root, "title", feed.title)
    add_element(root, "updated", timestamp(feed.updated_at))
    SubElement(root, f"{{{ATOM}}}link", {"rel": "self", "type": TYPES["atom"], "href": feed.url})
    SubElement(
        root, f"{{{ATOM}}}link", {"rel": "alternate", "type": "text/html", "href": feed.home}
    )
    add_element(SubElement(root, f"{{{ATOM}}}author"), "name", feed.publisher)
    for entry in feed.entries:
        atom_entry(root, entry)
    return to_bytes(root)


def atom_entry(root: Element, entry: FeedEntry) -> None:
    """Write one story as Atom."""
    node = SubElement(root, f"{{{ATOM}}}entry", {"xml:lang": entry.language})
    add_element(node, "id", entry.urn)
    add_element(node, "title", entry.title)
    SubElement(
        node, f"{{{ATOM}}}link", {"rel": "alternate", "type": "text/html", "href": entry.url}
    )
    add_element(node, "published", timestamp(entry.published))
    add_element(node, "updated", timestamp(entry.updated))
    if entry.author:
        add_element(SubElement(node, f"{{{ATOM}}}author"), "name", entry.author)
    for tag in entry.tags:
        SubElement(node, f"{{{ATOM}}}category", {"term": xml_text(tag)})
    if entry.summary:
        add_element(node, "summary", entry.summary)
    add_element(node, "content", entry.html, type="html")
    if entry.picture:
        add_link(node, "enclosure", entry.picture, kind="image/webp")


def add_link(parent: Element, rel: str, href: str, *, kind: str = HTML) -> None:
    """Add an `atom:link` element, which RSS uses too."""
    SubElement(parent, f"{{{ATOM}}}link", {"rel": rel, "type": kind, "href": href})


def add_element(
    parent: Element, name: str, text: str, *, space: str = ATOM, **more: str
) -> Element:
    """Add a child element with text."""
    node = SubElement(parent, f"{{{space}}}{name}" if space else name, more)
    node.text = xml_text(text)
    return node


def as_rss(feed: Feed) -> bytes:
    """Write a feed as RSS 2.0."""
    root = Element("rss", {"version": "2.0"})
    channel = SubElement(root, "channel")
    for name, text in (
        ("title", feed.title),
        ("link", feed.home),
        ("description", feed.title),
        ("language", feed.language),
        ("lastBuildDate", format_datetime(feed.updated_at.astimezone(UTC), usegmt=True)),
    ):
        add_element(channel, name, text, space="")
    add_link(channel, "self", feed.url, kind=TYPES["rss"])
    for entry in feed.entries:
        rss_item(channel, entry)
    return to_bytes(root)


def rss_item(channel: Element, entry: FeedEntry) -> None:
    """Write one story as an RSS item, with `atom:updated` for its last change."""
    item = SubElement(channel, "item")
    add_element(item, "title", entry.title, space="")
    add_element(item, "link", entry.url, space="")
    add_element(item, "guid", entry.urn, space="", isPermaLink="false")
    published = format_datetime(entry.published.astimezone(UTC), usegmt=True)
    add_element(item, "pubDate", published, space="")
    add_element(item, "updated", timestamp(entry.updated))
    if entry.author:
        add_element(item, "creator", entry.author, space=DUBLIN_CORE)
    add_element(item, "language", entry.language, space=DUBLIN_CORE)
    for tag in entry.tags:
        add_element(item, "category", tag, space="")
    add_element(item, "description", escape(entry.summary, quote=False), space="")  # read as HTML
    add_element(item, "encoded", entry.html, space=CONTENT)
    if entry.picture:  # RSS wants the length of an enclosure, Media RSS does not
        picture = {"url": entry.picture, "medium": "image", "type": "image/webp"}
        SubElement(item, f"{{{MEDIA}}}content", picture)


def as_json(feed: Feed) -> bytes:
    """Write a feed as JSON Feed 1.1."""
    content = {
        "version": JSON_FEED,
        "title": feed.title,
        "home_page_url": feed.home,
        "feed_url": feed.url,
        "language": feed.language,
        "authors": [{"name": feed.publisher}],
        "items": [json_item(entry) for entry in feed.entries],
    }
    return json.dumps(content, ensure_ascii=False, indent=1).encode()


def json_item(entry: FeedEntry) -> Mapping[str, object]:
    """Write one story as JSON Feed; what there is nothing of is left out."""
    content = {
        "id": entry.urn,
        "url": entry.url,
        "title": entry.title,
        "summary": entry.summary,
        "content_html": entry.html,
        "image": entry.picture,
        "date_published": timestamp(entry.published),
        "date_modified": timestamp(entry.updated),
        "authors": [{"name": entry.author}] if entry.author else [],
        "tags": [*entry.tags],
        "language": entry.language,
    }
    return {name: value for name, value in content.items() if value}


def timestamp(moment: datetime) -> str:
    """Write a moment as RFC 3339 has it."""
    return moment.astimezone(UTC).isoformat(timespec="seconds").replace("+00:00", "Z")


def xml_text(text: str) -> str:
    """Return a text that XML takes."""
    return NOT_IN_XML.sub("", text)


def to_bytes(root: Element) -> bytes:
    """Write a document."""
    text: bytes = tostring(root, encoding="utf-8", xml_declaration=True)
    return text


#: The media type of each kind of feed.
TYPES = {
    "atom": "application/atom+xml",
    "rss": "application/rss+xml",
    "json": "application/feed+json",
}
WRITERS: Mapping[str, Callable[[Feed], bytes]] = {
    "atom": as_atom,
    "rss": as_rss,
    "json": as_json,
}
