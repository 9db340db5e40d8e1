"""The order of tests under xdist.

Each worker begins with a part of the list, and one that is done takes over the end of another's.
So slow tests come first, and last those that need no app, which is slow to create.
"""

from pathlib import Path

import pytest

FOLDER = Path(__file__).parent.parent
#: What one of two processes begins with, in this order; the other begins with all the rest.
LONG = ("journeys", "tooling", "promises", "races", "architecture")
QUICK = "unit"


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config: pytest.Config, items: list[pytest.Item]) -> None:
    """Put the quick tests at the end of each half."""
    if not hasattr(config, "workerinput"):
        return
    folders = {item: item.path.relative_to(FOLDER).parts[0] for item in items}
    long = [item for name in LONG for item in items if folders[item] == name]
    quick = [item for item in items if folders[item] == QUICK]
    rest = [item for item in items if folders[item] not in {*LONG, QUICK}]
    gap = max(0, len(items) // 2 - len(long))
    items[:] = [*long, *quick[:gap], *rest, *quick[gap:]]
