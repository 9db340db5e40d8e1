"""Groups of companies as the Norwegian register of legal entities tells them."""

import re
from collections import deque
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from typing import Any

from portal.registers.client import NotRegistered, RecordWithdrawn, Register
from portal.registers.companies import day, readable_name, text

SHARE = re.compile(r"([0-9]{1,3}(?:[.,][0-9]+)?) *%")


@dataclass(frozen=True, kw_only=True)
class GroupLink:
    """That a company is owned by another. `share` is a percentage where the register has one.

    Both are known by their numbers; one from abroad, which has none, by its name.
    """

    parent: str
    parent_name: str
    child: str
    child_name: str
    kind: str
    share: Decimal | None
    basis: str
    since_on: date | None

    @property
    def controls(self) -> bool:
        """Whether the parent holds more than half, or is said to control it otherwise."""
        if self.share is not None:
            return self.share > 50
        return self.kind in ("KDAT", "KMOR")


def group_links(register: Register, number: str) -> list[GroupLink]:
    """Return all links of the group that a company is in, if any. May raise Withdrawn."""
    try:
        return register.read(f"konsernstruktur/{number}", lambda top: [*read_links(top)])
    except RecordWithdrawn:
        raise
    except NotRegistered:
        return []


def read_links(top: Mapping[str, Any]) -> Iterator[GroupLink]:
    """Yield the links below a company, each once: it may stand under several parents."""
    seen, names = set(), {key_of(top): readable_name(text(top, "navn"))}
    nodes = deque((key_of(top), child) for child in top.get("children", ()))
    while nodes:
        above, node = nodes.popleft()
        company = key_of(node)
        parent = text(node, "parentOrganisasjonsnummer") or above
        names[company] = readable_name(text(node, "navn"))
        nodes.extend((company, child) for child in node.get("children", ()))
        if (parent, company) not in seen:
            seen.add((parent, company))
            yield read_link(node, parent=parent, parent_name=names.get(parent, ""))


def key_of(node: Mapping[str, object]) -> str:
    """Return the number of a company, or its name where it has none."""
    return text(node, "organisasjonsnummer") or readable_name(text(node, "navn"))


def read_link(node: Mapping[str, Any], *, parent: str, parent_name: str) -> GroupLink:
    """Read how a company belongs to its parent."""
    basis = text(node, "grunnlag")
    share = SHARE.search(basis)
    return GroupLink(
        parent=parent,
        parent_name=parent_name,
        child=key_of(node),
        child_name=readable_name(text(node, "navn")),
        kind=text(node.get("knytningsform", {}), "kode"),
        share=Decimal(share[1].replace(",", ".")) if share else None,
        basis=basis,
        since_on=day(node, "dato"),
    )
