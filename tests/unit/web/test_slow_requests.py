"""A request that arrives slowly keeps nobody waiting, and arrives as it was sent."""

from concurrent.futures import ThreadPoolExecutor
from io import BytesIO
from threading import Event

import pytest

from portal.web.whole_requests import SMALL, WholeRequests


class SlowLine:
    """Gives half of what it has, and the rest when it is told to."""

    def __init__(self, content: bytes) -> None:
        self.parts = [content[: len(content) // 2], content[len(content) // 2 :]]
        self.reached, self.goes_on = Event(), Event()

    def read(self, _most: int) -> bytes:
        if len(self.parts) == 1:
            self.reached.set()
            self.goes_on.wait(10)
        return self.parts.pop(0) if self.parts else b""


def echo(environ, _start_response):
    return [environ["wsgi.input"].read()]


def test_others_are_answered_while_one_is_on_its_way():
    portal = WholeRequests(echo, threads=1, most=10 * SMALL)
    content = b"a long text " * SMALL
    line = SlowLine(content[: 3 * SMALL])
    with ThreadPoolExecutor() as pool:
        given = {"wsgi.input": line, "CONTENT_LENGTH": str(3 * SMALL)}
        slow = pool.submit(portal, given, None)
        assert line.reached.wait(10)
        assert portal({"wsgi.input": BytesIO()}, None) == [b""]
        assert not slow.done()
        line.goes_on.set()
        assert slow.result(10) == [content[: 3 * SMALL]]


@pytest.mark.parametrize(("length", "read"), [(5, 5), (20, 20), (21, 0)])
def test_what_is_too_long_is_dropped_and_far_more_is_left_unread(length, read):
    line = BytesIO(b"x" * length)
    portal = WholeRequests(lambda environ, _start: [environ["wsgi.input"]], threads=1, most=4)
    assert portal({"wsgi.input": line, "CONTENT_LENGTH": str(length)}, None) == [line]
    assert line.tell() == read
