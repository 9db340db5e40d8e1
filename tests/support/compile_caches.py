"""Caches of compiled URL rules and templates, shared by the many apps that tests create."""

from typing import Any

from jinja2 import BytecodeCache
from jinja2.bccache import Bucket
from werkzeug.routing import Rule

#: The attributes of each compiled rule, by everything that defines it.
RULES: dict[tuple[Any, ...], dict[str, Any]] = {}


class CachedRule(Rule):
    """A URL rule that is compiled once in each process."""

    def compile(self) -> None:
        """Copy the state of an equal rule that is compiled already, except for its map."""
        methods, converters = frozenset(self.methods or ()), tuple(self.map.converters.items())
        key = (self.rule, self.endpoint, methods, repr(self.defaults), converters)
        if key not in RULES:
            super().compile()
            RULES[key] = {name: vars(self)[name] for name in vars(self) if name != "map"}
        vars(self).update(RULES[key])


class MemoryBytecodeCache(BytecodeCache):
    """Jinja's bytecode cache, in memory."""

    def __init__(self) -> None:
        self.bytecode: dict[str, bytes] = {}

    def load_bytecode(self, bucket: Bucket) -> None:
        """Load a template's bytecode if it is cached."""
        if bucket.key in self.bytecode:
            bucket.bytecode_from_string(self.bytecode[bucket.key])

    def dump_bytecode(self, bucket: Bucket) -> None:
        """Cache a template's bytecode."""
        self.bytecode[bucket.key] = bucket.bytecode_to_string()


TEMPLATES = MemoryBytecodeCache()
