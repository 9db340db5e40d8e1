"""A fake S3 server with what the portal needs, and several ways to fail."""

from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Event, Thread
from typing import Any

KEYS = {
    "AWS_ACCESS_KEY_ID": "portal",
    "AWS_SECRET_ACCESS_KEY": "a secret",
    "AWS_REGION": "us-east-1",
    "AWS_EC2_METADATA_DISABLED": "true",
}
WRONG_REGION = b"""<?xml version="1.0" encoding="UTF-8"?>
<Error><Code>AuthorizationHeaderMalformed</Code>\
<Message>The region is wrong; expecting &#39;eu-north-1&#39;.</Message>\
<AWSAccessKeyId>the-key</AWSAccessKeyId></Error>"""


class Bucket(ThreadingHTTPServer):
    """Stores objects; `mode` is `well`, else one of the failures in `Handler.is_well`."""

    daemon_threads = True

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.objects: dict[str, bytes] = {}
        self.mode, self.request_count, self.over = "well", 0, Event()
        self.address = f"http://127.0.0.1:{self.server_port}"

    def handle_error(self, *_args: Any) -> None:
        """Ignore clients that disconnect."""


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Bucket

    def do_PUT(self) -> None:
        content = self.rfile.read(int(self.headers["Content-Length"]))
        if self.is_well():
            self.server.objects[self.path] = content
            self.answer(200)

    def do_GET(self) -> None:
        if self.is_well():
            content = self.server.objects.get(self.path)
            self.answer(404 if content is None else 200, content or b"")

    def do_DELETE(self) -> None:
        if self.is_well():
            self.server.objects.pop(self.path, None)
            self.answer(204)

    def is_well(self) -> bool:
        self.server.request_count += 1
        if self.server.mode == "silent":
            self.server.over.wait(60)
        elif self.server.mode == "cut":
            self.send_response(200)
            self.send_header("Content-Length", "1000")
            self.end_headers()
            self.wfile.write(b"half of")
        elif self.server.mode == "failing":
            self.answer(500)
        elif self.server.mode == "missing":
            self.answer(404, b"<Error><Code>NoSuchBucket</Code></Error>")
        elif self.server.mode == "elsewhere":
            self.answer(400, WRONG_REGION)
        elif self.server.mode == "empty":
            pass
        else:
            return True
        self.close_connection = True
        return False

    def answer(self, status: int, content: bytes = b"") -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(content)))
        self.send_header("ETag", '"1"')
        self.send_header("Last-Modified", "Mon, 21 Dec 2026 09:00:00 GMT")
        self.end_headers()
        self.wfile.write(content)

    def log_message(self, *_args: Any) -> None:
        """Say nothing."""


@contextmanager
def bucket() -> Iterator[Bucket]:
    """Run the server on loopback."""
    with Bucket() as server:
        Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server
        server.over.set()
        server.shutdown()
