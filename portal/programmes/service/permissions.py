"""Permission checks for actions outside a workflow."""

from portal.core.errors import NotAllowed


def require_permission(may: bool) -> None:
    """Require a permission where no workflow asks for it."""
    if not may:
        raise NotAllowed
