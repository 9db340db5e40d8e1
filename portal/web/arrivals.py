"""Where somebody goes on who had to register an organisation on the way to something else."""

from collections.abc import Callable

from flask import current_app, request
from werkzeug.exceptions import HTTPException

from portal.models import Organisation
from portal.platform.auth.who import forget_rights

#: By the endpoint that somebody was heading for: returns a page further on, if it can lead there.
ARRIVALS: dict[str, Callable[..., str | None]] = {}


def lead_on(path: str, organisation: Organisation) -> str:
    """Return the page to go on to: the one that somebody was heading for, or one further on.

    What a room does for that belongs to the transaction in which the organisation was registered.
    """
    endpoint, values = endpoint_of(path)
    arrival = ARRIVALS.get(endpoint)
    if arrival is None:
        return path
    forget_rights()  # they belong to the organisation since a moment
    return arrival(organisation, **values) or path


def endpoint_of(path: str) -> tuple[str, dict[str, object]]:
    """Return the endpoint behind a path of ours, with the parts of the address."""
    adapter = current_app.create_url_adapter(request)
    if adapter is None:
        return "", {}
    try:
        endpoint, values = adapter.match(path.partition("?")[0], method="GET")
    except HTTPException:
        return "", {}
    return str(endpoint), dict(values)
