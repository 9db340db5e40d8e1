"""`portal catalogues`: compile what the translators wrote, and say what they have not written."""

import ast
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, BinaryIO

import click
from babel.messages.catalog import Catalog, Message
from babel.messages.extract import extract_from_dir, extract_python
from babel.messages.frontend import parse_mapping_cfg
from babel.messages.mofile import write_mo
from babel.messages.pofile import read_po

from portal.config import INSTALLED, ROOT

KEYWORDS: dict[str, tuple[int, ...] | None] = {
    "N_": None,
    "_": None,
    "gettext": None,
    "lazy_gettext": None,
    "ngettext": (1, 2),
}
GAP = re.compile(r"%\((\w+)\)")
Marked = str | tuple[str, ...]


@click.command()
@click.option("--check", is_flag=True, help="Fail when a text is missing, unsure or left over.")
def catalogues(*, check: bool) -> None:
    """Compile the catalogues; this takes a checkout."""
    if INSTALLED:
        raise click.ClickException(
            "An installed portal has its catalogues compiled already; translate in a checkout."
        )
    compile_all()
    complaints = sorted(report_faults()) if check else []
    for complaint in complaints:
        click.echo(complaint, err=True)
    if complaints:
        raise SystemExit(1)


def compile_all(root: Path = ROOT) -> None:
    """Compile every catalogue that changed; what is compiled bears the time of its source."""
    for source in sorted(root.glob("translations/*/LC_MESSAGES/messages.po")):
        target = source.with_suffix(".mo")
        changed_at = source.stat().st_mtime_ns
        if target.exists() and target.stat().st_mtime_ns == changed_at:
            continue
        draft = target.with_name(f"{target.name}.{os.getpid()}")
        with draft.open("wb") as file:
            write_mo(file, read_catalogue(source))
        os.utime(draft, ns=(changed_at, changed_at))
        draft.replace(target)


def report_faults(root: Path = ROOT) -> Iterator[str]:
    """Say of every catalogue what is missing, unsure, left over, or has other gaps."""
    texts = marked_texts(root)
    for source in sorted(root.glob("translations/*/LC_MESSAGES/messages.po")):
        language = source.parts[-3]
        catalogue = read_catalogue(source)
        known = {_key(message): message for message in catalogue if message.id}
        yield from (f"{language}: “{_say(text)}” is missing" for text in texts - known.keys())
        yield from (f"{language}: “{_say(text)}” is left over" for text in known.keys() - texts)
        for key in texts & known.keys():
            yield from (f"{language}: “{_say(key)}” {fault}" for fault in _faults(known[key]))


def marked_texts(root: Path = ROOT) -> set[Marked]:
    """Return every text that the code and the templates mark; a plural is a pair."""
    with (root / "babel.cfg").open(encoding="utf-8") as mapping:
        methods, options = parse_mapping_cfg(mapping)  # type: ignore[no-untyped-call]
    messages = extract_from_dir(root, methods, options, KEYWORDS)
    return {message for _, _, message, _, _ in messages}


def extract_policies(
    file: BinaryIO, keywords: Mapping[str, Any], comment_tags: Sequence[str], *, options: Any
) -> Iterator[tuple[object, ...]]:
    """Find the texts of a module of policies: what is marked, and what each policy says of itself.

    The administration shows the first line of a policy's docstring to say who may open a page.
    """
    yield from extract_python(file, keywords, comment_tags, options)
    file.seek(0)
    for node in ast.parse(file.read()).body:
        if isinstance(node, ast.FunctionDef) and not node.name.startswith("_"):
            summary = (ast.get_docstring(node) or "").partition("\n")[0]
            yield node.lineno, None, summary, []


def read_catalogue(source: Path) -> Catalog:
    """Read one catalogue."""
    with source.open("rb") as file:
        return read_po(file, locale=source.parts[-3])


def _faults(message: Message) -> Iterator[str]:
    string = message.string
    texts = [text or "" for text in (string if isinstance(string, tuple | list) else (string,))]
    if not all(texts):
        yield "has no translation"
        return
    if message.fuzzy:
        yield "is marked as unsure"
    wanted = set(GAP.findall(_say(_key(message))))
    spared = {"num"} if message.pluralizable else set()  # "one place" need not say 1
    for text in texts:
        if not wanted - spared <= set(GAP.findall(text)) <= wanted:
            yield f"has other gaps in “{text}”"


def _key(message: Message) -> Marked:
    return tuple(message.id) if isinstance(message.id, tuple | list) else message.id


def _say(key: Marked) -> str:
    return key if isinstance(key, str) else key[-1]
