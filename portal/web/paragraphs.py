"""What people write with a few marks, for places that show no HTML: documents and plain text."""

from collections.abc import Iterator
from functools import lru_cache
from typing import TYPE_CHECKING, TypedDict

from portal.web.markdown import reader
from portal.web.pasted_text import as_markdown

if TYPE_CHECKING:
    from markdown_it.token import Token


class TextRun(TypedDict):
    """Words that are set alike."""

    text: str
    strong: bool
    emphasised: bool


class Paragraph(TypedDict):
    """A paragraph: in how many lists and quotations it stands, and its bullet or number."""

    level: int
    mark: str
    heading: bool
    words: list[TextRun]


def read_paragraphs(text: str) -> Iterator[Paragraph]:
    """Yield the paragraphs of a marked text."""
    level, mark, in_heading = 0, "", False
    for token in reader().parse(as_markdown(text)):
        if token.type.startswith(("bullet_list", "ordered_list", "blockquote")):
            level += token.nesting
        elif token.type.startswith("heading"):
            in_heading = token.nesting > 0
        elif token.type == "list_item_open":
            mark = f"{token.info}." if token.info else "–"
        elif token.content or (mark and token.type == "list_item_close"):
            words = list(read_words(token))
            yield Paragraph(level=level, mark=mark, heading=in_heading, words=words)
            mark = ""


def read_words(paragraph: "Token") -> Iterator[TextRun]:
    """Yield the words of a paragraph. Links say where they lead."""
    strong, emphasis, address = 0, 0, ""
    for token in paragraph.children or [paragraph]:
        text = "\n" if token.type.endswith("break") else token.content
        if token.tag == "strong":
            strong += token.nesting
        elif token.tag == "em":
            emphasis += token.nesting
        elif token.type == "link_open":
            address = str(token.attrs["href"])
        elif token.type == "link_close" and address:
            text = f" ({address})"
        elif text and address.endswith(text):
            address = ""
        if text:
            yield TextRun(text=text, strong=strong > 0, emphasised=emphasis > 0)


@lru_cache(maxsize=16)  # one text may stand in thousands of letters
def plain_text(text: str) -> str:
    """Return a marked text without its marks; its lists and the addresses of its links stay."""
    lines, after_item = list[str](), False
    for paragraph in read_paragraphs(text):
        mark, level = paragraph["mark"], paragraph["level"]
        if not (mark and after_item):
            lines.append("")
        indent = "  " * (level - 1) + f"{mark} " if mark else "  " * level
        words = "".join(each["text"] for each in paragraph["words"]).rstrip("\n")
        lines.append(indent + words.replace("\n", "\n" + " " * len(indent)))
        after_item = bool(mark)
    return "\n".join(lines[1:])
