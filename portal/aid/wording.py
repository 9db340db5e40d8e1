"""What aid is for, and why it was taken back: as somebody wrote it, or in the portal's own words.

The portal's own words are kept in both languages, in columns like `purpose` and `purpose_nb`.
"""

from portal.core.wording import Bilingual
from portal.platform.language import translate_value

Words = str | Bilingual


def text_columns(name: str, words: Words) -> dict[str, str | None]:
    """Return the values of the two columns that store a text."""
    if isinstance(words, str):
        return {name: words, f"{name}_nb": None}
    return {name: words.en or words.nb, f"{name}_nb": words.nb or words.en}


def stored_text(line: object, name: str) -> Words:
    """Return a stored text: plain, or bilingual where it has both languages."""
    text, norwegian = getattr(line, name), getattr(line, f"{name}_nb")
    return text if norwegian is None else Bilingual(text, norwegian)


def translated_text(line: object, name: str) -> str:
    """Return a stored text in the reader's language, where it has one."""
    return str(translate_value(stored_text(line, name)))
