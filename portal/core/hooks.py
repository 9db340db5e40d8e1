"""Lists to which rooms add what others then call or show, without knowing the rooms."""

from typing import TypeVar

T = TypeVar("T")


def hook_into(hook: list[T], *additions: T) -> None:
    """Add to a list what it lacks: an app may be made more than once in a process."""
    hook.extend(each for each in additions if each not in hook)
