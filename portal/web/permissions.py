"""Who may open which page, read from the guards of the pages themselves."""

import inspect
import re
from collections.abc import Callable
from dataclasses import dataclass

from flask import Flask

from portal.core.wording import N_
from portal.web.access import everyone, guard_of, signed_in

#: What Flask serves by itself, to everybody alike.
FILES = {"static", "bootstrap.static"}
BY_RULE = {"HEAD", "OPTIONS"}
CONVERTER = re.compile(r"<[^<>:]+:(\w+)>")


@dataclass(frozen=True, order=True)
class PageAccess:
    """An address and who may use it; the audience is a text for the translators."""

    address: str
    methods: str
    endpoint: str
    audience: str
    fresh: bool


def page_access(app: Flask) -> list[PageAccess]:
    """Return every page and deed with its audience, by address."""
    rows = []
    for rule in app.url_map.iter_rules():
        if rule.endpoint not in FILES:
            view = app.view_functions[rule.endpoint]
            rows.append(
                PageAccess(
                    address=CONVERTER.sub(r"<\1>", rule.rule),
                    methods=" ".join(sorted((rule.methods or set()) - BY_RULE)),
                    endpoint=rule.endpoint,
                    audience=audience(view),
                    fresh=getattr(view, "__fresh__", False),
                )
            )
    return sorted(rows)


def audience(view: Callable[..., object]) -> str:
    """Say for whom a page is: what its policy says of itself, or who may see its subject."""
    guard: object = guard_of(view)
    if guard is everyone:
        return N_("Everybody")
    if guard is signed_in:
        return N_("Everybody who is signed in")
    if is_policy(guard):
        return summary(guard)
    if getattr(view, "__public__", False):
        return N_("Everybody who may see what it is about")
    return N_("Everybody who is signed in and may see what it is about")


def is_policy(guard: object) -> bool:
    """Tell whether a guard is a predicate about people, and not what finds a subject."""
    return ".policy" in f"{getattr(guard, '__module__', '')}."


def summary(described: object) -> str:
    """Return the first line of a docstring."""
    return (inspect.getdoc(described) or "").partition("\n")[0]
