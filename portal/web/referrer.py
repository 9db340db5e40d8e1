"""The page that somebody came from, as far as their browser tells."""

from collections.abc import Container
from urllib.parse import urlsplit

from flask import request


def came_from(*, without: Container[str] = ()) -> str:
    """Return the path of the page that led here with its query, or nothing.

    `without` names the arguments to leave out.
    What browsers tell can be anything; whether it is a page of ours is for the caller to ask.
    """
    try:
        parts = urlsplit(request.referrer or "")
    except ValueError:
        return ""
    query = "&".join(arg for arg in parts.query.split("&") if arg.partition("=")[0] not in without)
    return f"{parts.path}?{query}" if query else parts.path
