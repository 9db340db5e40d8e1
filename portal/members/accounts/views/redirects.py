"""Redirects: to the `next` page after signing in or up, and from a merged organisation."""

from typing import Any

from flask import redirect, request, url_for
from werkzeug.wrappers import Response

from portal.members.accounts.rules import display
from portal.models import Organisation


def next_path() -> str:
    """Return the page of ours that somebody asked for before, or nothing."""
    return display.own_path(request.args.get("next", ""), "")


def url_with_next(endpoint: str, **values: Any) -> str:
    """Return the address of a page from which people go on to where they were heading."""
    return url_for(endpoint, **values, next=next_path() or None)


def redirect_from_former(organisation: Organisation, endpoint: str) -> Response | None:
    """Redirect permanently from the slug of a merged organisation to this one."""
    if (request.view_args or {}).get("slug") == organisation.slug:
        return None
    return redirect(url_for(endpoint, slug=organisation.slug), 301)
