"""How a register is asked: for so long, for so much, and not again while it is down."""

import json
import math
import time
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor, TimeoutError as TookTooLong
from contextvars import copy_context
from dataclasses import dataclass
from email.utils import parsedate_to_datetime
from typing import TYPE_CHECKING, Any, TypeVar

from portal.core import clock

if TYPE_CHECKING:
    from requests import Response, Session

T = TypeVar("T")

#: Bytes of the longest answer that we read; the largest groups have some thousand companies.
LARGEST = 4 * 1024 * 1024
#: Seconds in which nobody asks a register that did not answer.
PAUSE = 30.0
#: Seconds that a register gets which asks for patience and does not say for how long.
PATIENCE = 60.0
#: No register is left alone for longer, whatever it asks for.
LONGEST = 86_400.0
#: What a reader raises whose document is another than it expects.
NOT_AS_DESCRIBED = (ArithmeticError, AttributeError, LookupError, TypeError, ValueError)
#: Where the registers of the demo are: inside this process.
SAMPLE = "https://registers.invalid/"

#: A register may send its answer byte by byte; whoever waits for it stops waiting in time.
THREADS = ThreadPoolExecutor(max_workers=8, thread_name_prefix="registers")
#: Until when each register is left alone, by its address and the clock of this process.
resting: dict[str, float] = {}


class RegisterUnavailable(Exception):
    """A register does not answer, or not in a way that makes sense.

    `rest` says for how many seconds it is better left alone.
    """

    def __init__(self, why: str, *, rest: float = 0.0) -> None:
        super().__init__(why)
        self.rest = rest


class NotRegistered(Exception):
    """A register does not know a number."""


class RecordWithdrawn(NotRegistered):
    """A register does not tell any more what it told of a number; nor do we."""


@dataclass(frozen=True, kw_only=True)
class Register:
    """A register at its address, and how many seconds somebody waits for an answer.

    `until` is when they stop waiting for it at all, however many questions that took, by the clock
    of this process.
    """

    address: str
    seconds: float
    until: float = math.inf

    def read(
        self, path: str, reader: Callable[[Any], T], question: Mapping[str, str] | None = None
    ) -> T:
        """Ask for a document and read it. One that is not as described is no answer."""
        body = self.json(path, question)
        try:
            return reader(body)
        except NOT_AS_DESCRIBED as error:
            raise RegisterUnavailable("the answer is not as described") from error

    def json(self, path: str, question: Mapping[str, str] | None = None) -> Any:
        """Ask for a document. Raises RegisterUnavailable, NotRegistered or Withdrawn."""
        body = self.ask(path, question)
        try:
            return json.loads(body)
        except (ValueError, RecursionError) as error:
            raise RegisterUnavailable("the answer is no JSON") from error

    def ask(self, path: str, question: Mapping[str, str] | None = None) -> bytes:
        """Ask, unless the register rests, and remember when it has to."""
        now = time.monotonic()
        rest = resting.get(self.address, 0.0) - now
        if rest > 0:
            raise RegisterUnavailable("it did not answer a moment ago", rest=rest)
        seconds = min(self.seconds, self.until - now)
        if seconds <= 0:
            raise RegisterUnavailable("its answers took too long")
        work = THREADS.submit(
            copy_context().run, download, f"{self.address}/{path}", question or {}, seconds=seconds
        )
        try:
            return work.result(timeout=seconds)
        except TookTooLong:
            late = RegisterUnavailable(f"no answer within {seconds:g} seconds", rest=PAUSE)
        except RegisterUnavailable as error:
            late = error
        resting[self.address] = time.monotonic() + late.rest
        raise late


def download(url: str, question: Mapping[str, str], *, seconds: float) -> bytes:
    """Return what an address answers. We follow no redirects: a register has one address."""
    import requests  # noqa: PLC0415 - needed where somebody asks a register, only
    from urllib3.exceptions import HTTPError  # noqa: PLC0415 - as above

    deadline = time.monotonic() + seconds
    body = bytearray()
    try:
        with (
            open_session() as session,
            session.get(
                url, params=question, timeout=seconds, stream=True, allow_redirects=False
            ) as answer,
        ):
            check_status(answer)
            while part := answer.raw.read1(65_536, decode_content=True):
                body += part
                if len(body) > LARGEST or time.monotonic() > deadline:
                    raise RegisterUnavailable("the answer is too long, or takes too long")
    except (requests.RequestException, HTTPError, OSError) as error:
        raise RegisterUnavailable(type(error).__name__, rest=PAUSE) from error
    return bytes(body)


def open_session() -> "Session":
    """Return a session in which the demo's registers answer at their address."""
    import requests  # noqa: PLC0415 - as above

    from portal.registers.sample import SampleRegisters  # noqa: PLC0415 - as above

    session = requests.Session()
    session.mount(SAMPLE, SampleRegisters())
    return session


def check_status(answer: "Response") -> None:
    """Raise what a status means that brings no answer."""
    status = answer.status_code
    if status == 410:
        raise RecordWithdrawn
    if status in (400, 404):
        raise NotRegistered
    if status in (429, 502, 503, 504):
        wait = seconds_to_wait(answer.headers.get("Retry-After", ""))
        raise RegisterUnavailable(f"status {status}, which asks for patience", rest=wait)
    if status != 200:
        raise RegisterUnavailable(f"status {status}")


def seconds_to_wait(retry_after: str) -> float:
    """Return for how long a register wants to be left alone, which it says in seconds or by day."""
    try:
        if retry_after.isascii() and retry_after.isdigit():
            seconds = float(retry_after)
        else:
            seconds = (parsedate_to_datetime(retry_after) - clock.now()).total_seconds()
    except (TypeError, ValueError):
        return PATIENCE
    return min(max(seconds, 0.0), LONGEST)
