"""A language in which every marked text stands ⟦so⟧, to find the texts that nobody can translate.

It is called Chinese, since its days and numbers are written without a Latin letter. What the sample
data holds stands «so»; all letters besides are words that are not marked for translation.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cache
from pathlib import Path

import pytest
from babel.messages.catalog import Catalog
from babel.messages.mofile import write_mo
from lxml.html import document_fromstring

import portal
from portal.cli.catalogues import Marked, marked_texts
from portal.config import ROOT
from portal.platform import language

PSEUDO = "zh"
GAP = re.compile(r"(%\(\w+\)[sd])")
#: Names that are the same in every language: of languages, zones, kinds of file and currencies.
NAMES = re.compile(
    r"\b(?:English|Norsk|Chinese|Firefox|UTC|CSV|XLSX|PDF|RSS|Atom|JSON Feed|Oslo"
    r"|EUR|NOK|Norges Bank"
    r"|(?:Africa|America|Asia|Atlantic|Australia|Europe|Indian|Pacific)/[\w/ +-]+)\b"
)
#: What the sample data holds that is no text: addresses, references, and the words of machines.
DATA = re.compile(
    r"[\w.+-]+@[\w.-]+|https?://\S*|\b[\w.-]+\.example\b|\b(?:APP-)?20\d\d-\d+\b|\d+\.(?:pdf|webp)"
    r"|\b(?:[A-Z2-7]{4} ){3,}[A-Z2-7]{4}\b"
)
#: The hour in a day's pattern, which is not a text but part of how a day is written.
CLOCK = re.compile(r"\bkl\.\s(?=\d)")
#: Where a page has texts that people see or hear.
SPOKEN = """
    //text()[not(parent::code or parent::script or parent::style or parent::textarea)]
    | //@alt | //@aria-label | //@title | //@placeholder
    | //input[@type = 'submit' or @type = 'button']/@value | //button[not(node())]/@value
    | //meta[@name = 'description']/@content
"""
HIDDEN = re.compile(r'<input[^>]* type="hidden"[^>]*>')


def wrap_text(text: str) -> str:
    """Put a text between marks, and what stands in its gaps outside of them."""
    parts = GAP.split(text)
    return "".join(part if GAP.fullmatch(part) else f"⟦{part}⟧" for part in parts if part)


@cache
def texts() -> set[Marked]:
    """Collect every marked text, which takes seconds, once for all portals that speak so."""
    return marked_texts(ROOT)


def write_catalogue(folder: Path) -> None:
    """Translate every marked text into itself between marks."""
    catalogue = Catalog(locale=PSEUDO)
    for text in texts():
        if isinstance(text, str):
            catalogue.add(text, wrap_text(text))
        else:
            catalogue.add(text, (wrap_text(text[-1]),))
    path = folder / PSEUDO / "LC_MESSAGES" / "messages.mo"
    path.parent.mkdir(parents=True)
    with path.open("wb") as file:
        write_mo(file, catalogue)


@contextmanager
def pseudo_locale(folder: Path) -> Iterator[None]:
    """Let every portal that is made meanwhile speak the pseudo-locale as well."""
    write_catalogue(folder)
    folders = {"BABEL_TRANSLATION_DIRECTORIES": f"{ROOT / 'translations'};{folder}"}
    configuration = portal.configuration
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(portal, "configuration", lambda given: configuration(given) | folders)
        patch.setattr(language, "LANGUAGES", (*language.LANGUAGES[:2], PSEUDO))
        for names in (language.NAMES, language.ASKED, language.LOCALES):
            patch.setitem(names, PSEUDO, PSEUDO if names is not language.NAMES else "Chinese")
        yield


@cache
def unmarked_text(text: str) -> str:
    """Return what is left of a text without what is marked, held by the sample data, or a name."""
    for pattern in (re.compile("⟦[^⟦⟧]*⟧"), re.compile("«[^«»]*»")):
        while pattern.search(text):
            text = pattern.sub("", text)
    for pattern in (DATA, NAMES, CLOCK):
        text = pattern.sub("", text)
    return " ".join(text.split())


def untranslatable_texts(html: str) -> set[str]:
    """Return the texts of a page that nobody can translate; marks in it change none."""
    page = document_fromstring(html)
    for inside in page.cssselect("mark, wbr, span.nowrap"):
        inside.drop_tag()
    left = map(unmarked_text, page.xpath(SPOKEN))
    return {text for text in left if re.search("[A-Za-zÆØÅæøå]", text)}


def texts_to_read(html: str, path: str) -> str:
    """Return a page without what differs though it says the same: secrets, and its own address."""
    return HIDDEN.sub("", html).replace(path, "")
