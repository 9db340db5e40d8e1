"""What the forms of the portal ask for, and what no form expects."""

import re
from collections.abc import Mapping
from typing import Any

from wtforms.fields.core import UnboundField

from tests.architecture.matrix import Row
from tests.architecture.sample_portal import SamplePortal

NASTY = {
    "a huge number": "9" * 400,
    "the first day": "0001-01-01",
    "the last moment": "9999-12-31T23:59",
    "what nobody types": "\x00\u202e\x1b[31m\u2028a",
    "half an address": "https://[::1",
    "a text without end": "x" * 100_000,
    "a formula of words": "%(x)s {{ 7*7 }} %d <script>",
}
NAMED = re.compile(r'<(?:input|select|textarea)[^>]* name="([^"]+)"')


def fields_of_class(sample: SamplePortal, row: Row) -> dict[str, str]:
    """Return the fields that the class of a form names, and of which class each is."""
    form = sample.app.view_functions[row.endpoint].__form__
    named = {name: getattr(form, name, None) for name in dir(form)} if form else {}
    return {
        name: field.field_class.__name__
        for name, field in named.items()
        if isinstance(field, UnboundField)
    }


def fields(sample: SamplePortal, row: Row, body: Mapping[str, Any], *, kind: str) -> list[str]:
    """Name every field of a form: those that are sent, those of its class, and on its page."""
    shown = NAMED.findall(sample.open("GET", sample.path_of(row), kind=kind).text)
    return sorted({*body, *fields_of_class(sample, row), *shown} - {"csrf_token"})


def fields_without_class(sample: SamplePortal, row: Row, asked: list[str]) -> list[str]:
    """Return the fields that a form makes as it goes, without what its buttons ask first."""
    known = fields_of_class(sample, row)
    return [name for name in asked if name not in known and not name.startswith("ask_")]


def is_explained(response: Any) -> bool:
    """Tell whether a response is no server error."""
    return response.status_code < 500 and b"Something went wrong" not in response.data
