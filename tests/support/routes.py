"""Addresses that match a route, for tests that never get as far as its subject."""

import re

from werkzeug.routing import Rule

#: A variable of a route: its converter, the first argument of that, and its name.
VARIABLE = re.compile(r"<(?:(\w+)(?:\('?(\w+)[^)]*\))?:)?(\w+)>")
ID = "00000000-0000-7000-8000-000000000000"


def placeholder_values(rule: Rule) -> dict[str, str | int]:
    """Return a value for each variable of a route that its converter takes."""
    return {
        name: {"any": choice, "int": 1}.get(converter, ID)
        for converter, choice, name in VARIABLE.findall(rule.rule)
    }
