"""What a request brings: how large it may be, before anybody knows who sent it, and its filters."""

from functools import cached_property
from typing import Any

from flask import Request
from werkzeug.datastructures import ImmutableMultiDict, MultiDict

from portal.core.legible import legible

#: Two texts of a page, as long as they may be and in letters that travel as nine characters each.
MOST_TEXT = 1024 * 1024
FILES = "multipart/form-data"


class LimitedRequest(Request):
    """A request whose body is large only if it may hold files.

    A text of many megabytes can be a million fields, which cost a hundred times their weight to
    read; the parts of a form with files are counted while they are read.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if self.content_length is not None:  # and what ends sooner was cut off on its way
            self.environ.pop("wsgi.input_terminated", None)
        if "CONTENT_TYPE" not in self.environ or self.mimetype != FILES:
            self.max_content_length = MOST_TEXT

    @cached_property
    def args(self) -> MultiDict[str, str]:
        """What was chosen in the address, which people type and paste like any other text."""
        pairs = super().args.items(multi=True)
        return ImmutableMultiDict((name, legible(text).strip()) for name, text in pairs)
