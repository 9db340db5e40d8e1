"""Fake open registers on loopback: they answer what a test sets, or fail."""

import json
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from portal.config import Settings
from portal.registers import client


@dataclass
class Answers:
    """The responses by path, and the requests received.

    A body may be a function of the query. `statuses` are those of single paths.
    """

    address: str = ""
    bodies: dict[str, Any] = field(default_factory=dict)
    status: int = 200
    statuses: dict[str, int] = field(default_factory=dict)
    headers: dict[str, str] = field(default_factory=dict)
    wait: float = 0.0
    byte_delay: float = 0.0
    requests: list[tuple[str, dict[str, str]]] = field(default_factory=list)

    def settings(self, base: Settings) -> Settings:
        """Return settings by which a portal asks here, and nowhere else."""
        here = self.address
        return replace(base, companies_url=here, accounts_url=here, rates_url=here)

    def paths(self) -> list[str]:
        """Return the addresses that were asked for since the last time."""
        requested = [path for path, _question in self.requests]
        self.requests.clear()
        return requested

    def register(self, seconds: float = 5.0) -> client.Register:
        return client.Register(address=self.address, seconds=seconds)


@contextmanager
def registers() -> Iterator[Answers]:
    """Run them on a port of their own."""
    answers = Answers()

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            parts = urlsplit(self.path)
            question = dict(parse_qsl(parts.query))
            answers.requests.append((parts.path, question))
            time.sleep(answers.wait)
            content = answers.bodies.get(parts.path)
            content = content(question) if callable(content) else content
            status = answers.statuses.get(parts.path, answers.status)
            status = 404 if content is None and status == 200 else status
            body = content if isinstance(content, bytes) else json.dumps(content).encode()
            self.send_response(status)
            for name, value in answers.headers.items():
                self.send_header(name, value)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            for byte in body if answers.byte_delay else ():
                self.wfile.write(bytes([byte]))
                time.sleep(answers.byte_delay)
            with suppress(OSError):  # whoever asked may have gone
                self.wfile.write(b"" if answers.byte_delay else body)

        def log_message(self, *_: object) -> None:
            """Say nothing."""

    server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    answers.address = f"http://127.0.0.1:{server.server_port}"
    try:
        yield answers
    finally:
        server.shutdown()
        server.server_close()
        client.resting.clear()
