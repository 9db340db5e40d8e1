"""Where the bytes of files are: a folder, or a bucket elsewhere that may be slow or gone.

Whoever waits for a store keeps a thread of the web server from everybody else. So nobody waits
long, one thread stays free, and a store that was silent is left alone for a while.
"""

import html
import logging
import os
import re
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import timedelta
from functools import lru_cache
from pathlib import Path
from threading import BoundedSemaphore
from time import monotonic
from typing import TYPE_CHECKING, Any
from urllib.parse import urlsplit

from flask import Flask, current_app

from portal.config.environment import Environment
from portal.core.errors import Unavailable
from portal.core.wording import N_, Sentence
from portal.platform import outages

if TYPE_CHECKING:
    from obstore.store import ObjectStore

#: How long a store may say nothing: while a person waits, and for backups and large files.
PROMPT, PATIENT = timedelta(seconds=5), timedelta(seconds=20)
#: What is larger takes a slow line longer than a person would be kept waiting for an answer.
LARGE = 1_000_000
#: How long nobody asks a store that was silent, and how long one waits until another has asked.
REST, TURN = 15.0, 1.0
#: Read as our own settings are: the library takes them to the letter, and crashes on a line's end.
AWS = ("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_SESSION_TOKEN", "AWS_REGION")
#: What a store answered, or why its certificate was refused. The rest of its answer may hold a key.
CAUSE = re.compile(r"<Message>([^<]{1,300})</Message>|(InvalidCertificate)\(")

AWAY = Sentence(N_("Files cannot be saved or fetched just now. Try again in a few minutes."))
ADVICE = N_(
    "The file store does not answer as it should: see that it runs, and that FILES_URL, S3_ENDPOINT"
    " and the AWS_… keys fit it."
)
NO_BUCKET = N_("FILES_URL names a bucket that the file store lacks: create it, or mend the name.")
FOLDER_ADVICE = N_(
    "The folder for files cannot be read or written: see that its disk has room, and that all in it"
    " belongs to the user who runs the portal."
)

log = logging.getLogger("portal.files")


class StoreAccess:
    """The way of one process to its store, for so many threads at once."""

    def __init__(self, threads: int) -> None:
        self.free = BoundedSemaphore(threads)
        self.silent_until = self.full_until = 0.0

    @contextmanager
    def guarded_request(self) -> Iterator[None]:
        """Ask something of the store. Raises Unavailable, at once while it is known to be gone."""
        from obstore.exceptions import BaseError  # noqa: PLC0415 - heavy

        if self.is_silent() or not self.wait():
            raise Unavailable(AWAY)
        began = monotonic()
        try:
            if self.is_silent():  # as others found out meanwhile
                raise Unavailable(AWAY)
            yield
        except (BaseError, FileNotFoundError) as error:
            if isinstance(error, FileNotFoundError) and not is_bucket_missing(error):
                raise
            if monotonic() - began >= PROMPT.total_seconds():
                self.silent_until = monotonic() + REST
            report_failure(error)
            raise Unavailable(AWAY) from error
        finally:
            self.free.release()

    def wait(self) -> bool:
        """Wait until others have their answers; after one did so in vain, nobody else does."""
        is_free = self.free.acquire(timeout=TURN if monotonic() > self.full_until else 0)
        if not is_free:
            self.full_until = monotonic() + PROMPT.total_seconds()
        return is_free

    def is_silent(self) -> bool:
        """Tell whether somebody waited in vain a short while ago."""
        return monotonic() < self.silent_until


def is_bucket_missing(error: Exception) -> bool:
    """Tell a missing bucket from a missing file, for which the library raises the same."""
    return "NoSuchBucket" in str(error)


def describe_failure(error: BaseException) -> str:
    """Return one line of the library's long message, with the cause that stands further down."""
    summary = str(error).partition("\n")[0].partition(": <?xml")[0].partition(": <Error")[0]
    cause = CAUSE.search(str(error))
    return f"{summary}: {html.unescape(cause[1] or cause[2])}" if cause else summary


def report_failure(error: Exception) -> None:
    """Tell the log and administrators what helps against a failure of the store."""
    advice = ADVICE if str(current_app.config["FILES_URL"]).startswith("s3://") else FOLDER_ADVICE
    if is_bucket_missing(error):
        advice = NO_BUCKET
    outages.record_outage(advice)
    log.error("the file store failed", extra={"reason": describe_failure(error), "advice": advice})


def init_app(app: Flask) -> None:
    """Leave one thread of the web server to those who want no file."""
    threads = app.config["SETTINGS"].threads
    app.extensions["file_store"] = StoreAccess(max(1, threads - 1))


def current_access() -> StoreAccess:
    """Return the way of this process to its store."""
    store_access: StoreAccess = current_app.extensions["file_store"]
    return store_access


def read(key: str) -> bytes:
    """Return bytes. Raises FileNotFoundError when they are gone, Unavailable when the store is."""
    with current_access().guarded_request():
        return bytes(store().get(key).bytes())


def write(key: str, content: bytes) -> None:
    """Keep bytes. Raises Unavailable when the store does not take them."""
    with current_access().guarded_request():
        store(patient=len(content) > LARGE).put(key, content, max_concurrency=1)


def delete(key: str) -> None:
    """Delete bytes, if they are there. Raises Unavailable when the store does not answer."""
    with suppress(FileNotFoundError), current_access().guarded_request():
        store().delete(key)


def list_keys(source: "ObjectStore") -> Iterator[str]:
    """Name the files of a store, but for empty ones: that is how a bucket lists a folder."""
    return (meta["path"] for batch in source.list() for meta in batch if meta["size"])


def store(*, patient: bool = False) -> "ObjectStore":
    """Return the store that this copy of the portal is set to use."""
    config = current_app.config
    return open_store(str(config["FILES_URL"]), str(config["S3_ENDPOINT"]), patient=patient)


@lru_cache(maxsize=4)
def open_store(address: str, endpoint: str, *, patient: bool = False) -> "ObjectStore":
    """Open a folder, or a bucket as s3://bucket/prefix with the AWS_… variables."""
    from obstore.store import LocalStore, S3Store  # noqa: PLC0415 - heavy

    if not address.startswith("s3://"):
        Path(address).mkdir(parents=True, exist_ok=True, mode=0o700)
        return LocalStore(prefix=address)
    parts = urlsplit(address)
    options: dict[str, Any] = {"prefix": parts.path.strip("/")} if parts.path.strip("/") else {}
    if endpoint:
        options["endpoint"] = endpoint
    variables = Environment(os.environ)
    options |= {name.lower(): value for name in AWS if (value := variables.text(name))}
    silence = PATIENT if patient else PROMPT
    return S3Store(
        parts.netloc,
        **options,
        # Some stores lack it, and it silently deletes nothing where the endpoint names the bucket.
        disable_bulk_delete=True,
        client_options={
            "allow_http": endpoint.startswith("http://"),
            "connect_timeout": PROMPT,
            "read_timeout": silence,
            "timeout": 10 * silence,
        },
        retry_config={"max_retries": 2, "retry_timeout": silence},
    )
