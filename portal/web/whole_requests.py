"""Requests that arrive slowly: the portal begins with one when all of it is there."""

import os
from collections.abc import Iterable
from tempfile import SpooledTemporaryFile
from threading import BoundedSemaphore
from typing import IO
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

#: What is longer waits on the disk, in bytes; it is read in parts of this size.
SMALL = 1 << 18
#: Up to so many times the limit is read and dropped: a proxy that is cut off shows its own error.
DRAINED = 5


class WholeRequests:
    """Lets so many requests into the portal at once, and none that is still on its way.

    Somebody who sends a film from a train, or a proxy that passes on as it gets, would keep a
    thread from everybody else for minutes.
    """

    def __init__(self, app: WSGIApplication, *, threads: int, most: int) -> None:
        self.app, self.most = app, most
        self.free = BoundedSemaphore(threads)

    def __call__(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        """Wait for the request, then for a turn. What is too long is not kept."""
        announced = str(environ.get("CONTENT_LENGTH") or "")
        length = int(announced) if announced.isdecimal() else 0
        if self.most < length <= DRAINED * self.most:
            with open(os.devnull, "wb") as nowhere:
                receive_body(environ["wsgi.input"], nowhere, length)
        if not 0 < length <= self.most:
            return self.answer(environ, start_response)
        with SpooledTemporaryFile(max_size=SMALL) as body:
            receive_body(environ["wsgi.input"], body, length)
            return self.answer(environ | {"wsgi.input": body}, start_response)

    def answer(self, environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        """Let the portal answer."""
        with self.free:
            return self.app(environ, start_response)


def receive_body(source: IO[bytes], body: IO[bytes], length: int) -> None:
    """Read as much as was announced, or what came before the line broke."""
    while length > 0 and (part := source.read(min(length, SMALL))):
        body.write(part)
        length -= len(part)
    body.seek(0)
