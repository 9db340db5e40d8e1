"""What the invented cluster consists of: prose and figures in files, read as they are."""

import tomllib
from collections.abc import Mapping, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any

FOLDER = Path(__file__).parent

Entry = Mapping[str, Any]


@lru_cache(maxsize=64)
def read(name: str) -> Entry:
    """Read one file, named without its ending: “cluster”, “forms/incubator”."""
    return tomllib.loads((FOLDER / f"{name}.toml").read_text(encoding="utf-8"))


def folder(name: str) -> Sequence[Entry]:
    """Read all files of a folder, in the order of their names."""
    names = sorted(path.stem for path in (FOLDER / name).glob("*.toml"))
    return [read(f"{name}/{stem}") for stem in names]


def organisations() -> Sequence[Entry]:
    """Return every organisation."""
    return [entry for file in folder("organisations") for entry in file["organisation"]]


def organisation_entry(key: str) -> Entry:
    """Return one organisation."""
    return next(entry for entry in organisations() if entry["key"] == key)


def first_person(key: str) -> str:
    """Return the name of the person who is listed first in an organisation, and acts for it."""
    return str(organisation_entry(key)["people"][0][0])


def call_entry(key: str) -> Entry:
    """Return one call."""
    return next(entry for entry in read("calls")["call"] if entry["key"] == key)


def articles() -> Sequence[Entry]:
    """Return every article."""
    return [entry for file in folder("articles") for entry in file["article"]]


def applications() -> Sequence[tuple[Entry, Entry]]:
    """Return every application beside the round that it belongs to."""
    rounds = folder("applications")
    return [(round, entry) for round in rounds for entry in round["application"]]


def texts(entry: Entry, *names: str) -> dict[str, Any]:
    """Return texts in both languages as keyword arguments: `title_en`, `title_nb`."""
    keys = [f"{name}_{language}" for name in names for language in ("en", "nb")]
    return {key: entry[key].strip() for key in keys}


def title_in_both(entry: Entry) -> str:
    """Return a title for readers of either language, where the portal keeps a single one."""
    return f"{entry['title_nb']} / {entry['title_en']}"


def text_in_both(entry: Entry, name: str) -> str:
    """Return a text for readers of either language, or nothing where an entry has none."""
    if f"{name}_nb" not in entry:
        return ""
    return f"{entry[f'{name}_nb']}\n\nIn English: {entry[f'{name}_en']}"
