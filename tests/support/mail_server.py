"""A mail server of the tests’ own, on this machine alone, that misbehaves where it is told to."""

import time
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from email import message_from_bytes, policy
from email.message import EmailMessage
from socketserver import StreamRequestHandler, ThreadingTCPServer
from threading import Thread

#: What it answers at each step unless it is told otherwise; `text` is the end of a letter.
ANSWERS = {
    "greeting": "220 mail.example", "EHLO": "250 mail.example", "MAIL": "250 OK", "RCPT": "250 OK",
    "DATA": "354 Go on", "text": "250 Taken", "RSET": "250 OK", "QUIT": "221 Goodbye",
}  # fmt: skip
HANGS_UP = None


class MailServer(ThreadingTCPServer):
    """`says` holds other answers by step, `waits` the seconds before them, `heard` what was read.

    Each letter whose text arrived whole is in `read`, whatever the answer; `steps` counts.
    Addresses that hold one of the words in `unrouteable` are refused.
    """

    daemon_threads = allow_reuse_address = True

    def __init__(self, port: int = 0) -> None:
        super().__init__(("127.0.0.1", port), Conversation)
        self.says: dict[str, str | None] = {}
        self.waits: dict[str, float] = {}
        self.unrouteable: tuple[str, ...] = ()
        self.read: list[EmailMessage] = []
        self.steps: Counter[str] = Counter()
        self.at_once = self.most_at_once = 0

    @property
    def url(self) -> str:
        """Return what to write into MAIL_URL."""
        return f"smtp://127.0.0.1:{self.server_address[1]}"

    @property
    def subjects(self) -> list[str]:
        """Return the subjects of what was read, in that order."""
        return [str(message["Subject"]) for message in self.read]


class Conversation(StreamRequestHandler):
    """What one client says, and is answered."""

    server: MailServer

    def handle(self) -> None:
        """Answer until one of both hangs up."""
        self.server.at_once += 1
        self.server.most_at_once = max(self.server.most_at_once, self.server.at_once)
        try:
            going = self.answer("greeting")
            while going and (line := self.rfile.readline()):
                step = line[:4].decode().strip().upper()
                if step == "RCPT" and any(
                    word in line.decode() for word in self.server.unrouteable
                ):
                    self.wfile.write(b"550 Unrouteable address\r\n")
                    continue
                going = self.answer(step) and step != "QUIT"
                if going and step == "DATA" and not self.server.says.get("DATA"):
                    self.server.read.append(self.letter())
                    going = self.answer("text")
        except OSError:  # the client hung up
            return
        finally:
            self.server.at_once -= 1

    def letter(self) -> EmailMessage:
        """Read a letter until the line with a dot."""
        lines = []
        while (line := self.rfile.readline()) not in (b".\r\n", b""):
            lines.append(line.removeprefix(b"."))
        return message_from_bytes(b"".join(lines), policy=policy.default)

    def answer(self, step: str) -> bool:
        """Say what there is to say at a step; tell whether to go on."""
        self.server.steps[step] += 1
        time.sleep(self.server.waits.get(step, 0))
        reply = self.server.says.get(step, ANSWERS.get(step, "502 What?"))
        if reply is HANGS_UP:
            return False
        self.wfile.write(f"{reply}\r\n".encode())
        return True


@contextmanager
def mail_server(port: int = 0) -> Iterator[MailServer]:
    """Run a mail server while something is tried."""
    with MailServer(port) as server:
        thread = Thread(target=server.serve_forever, args=(0.02,), daemon=True)
        thread.start()
        try:
            yield server
        finally:
            server.shutdown()
            thread.join()
