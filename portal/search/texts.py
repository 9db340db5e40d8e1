"""Texts of rooms as documents: without marks, and in both languages where there are two."""

from collections.abc import Iterator, Sequence
from typing import Any

from portal.platform.language import LANGUAGES, in_language, translate
from portal.search.sources import Document
from portal.web.markdown import render


def plain_text(text: str) -> str:
    """Return what a text with marks says, without them."""
    return str(render(text).striptags())


def join_texts(*parts: str, between: str = " ") -> str:
    """Return the parts of a text that there are, one after the other."""
    return between.join(part for part in parts if part)


def title_in(language: str, row: object, field: str, *, paragraphs: Sequence[str]) -> str:
    """Return the title of a row in a language; texts without one stand under that of the other."""
    own = getattr(row, f"{field}_{language}")
    either = getattr(row, f"{field}_en") or getattr(row, f"{field}_nb")
    return str(own or (either if any(paragraphs) else ""))


def in_both_languages(
    row: Any, address: str, *, title: str, texts: Sequence[str], more: str = "", ended: str = ""
) -> Iterator[Document]:
    """Make a document of each language in which a row has a title or a text.

    `title` and `texts` name columns without their language; `more` is the same in both. `ended`
    is the word that says so after the title of what is no more.
    """
    for language in LANGUAGES[:2]:
        paragraphs = [plain_text(getattr(row, f"{text}_{language}")) for text in texts]
        if named := title_in(language, row, title, paragraphs=paragraphs):
            with in_language(language):
                mark = f" ({translate(ended)})" if ended else ""
            yield Document(
                subject_id=row.id,
                language=language,
                title=named + mark,
                text=join_texts(*paragraphs, more),
                address=address,
            )
