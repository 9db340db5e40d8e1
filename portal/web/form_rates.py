"""How many forms somebody sends in a minute: more than people do, so that none holds up others.

Each process counts for itself and in memory: it guards no secret, and costs next to nothing.
"""

import time
from collections import Counter
from threading import Lock

from flask import current_app, request

from portal.core.errors import TooOften
from portal.core.networks import network_of
from portal.core.wording import N_, Sentence
from portal.platform.auth.who import actor_if_read

#: Of one account, and of all strangers with one network address, as a hall full of people has.
ACCOUNT, NETWORK = 240, 1200
MINUTE = 60

WAIT = Sentence(N_("Too much was sent in a minute. Wait a minute, and send it again."))


class FormCounter:
    """Counts for a minute from the first form, and then begins anew."""

    def __init__(self) -> None:
        self.until = 0.0
        self.counts: Counter[str] = Counter()
        self.lock = Lock()

    def add(self, sender: str) -> int:
        """Count one more of a sender. Return how many there were in this minute."""
        now = time.monotonic()
        with self.lock:
            if now >= self.until:
                self.until, self.counts = now + MINUTE, Counter()
            self.counts[sender] += 1
            return self.counts[sender]


COUNTER = FormCounter()


def count_form() -> None:
    """Count a form that somebody sent. Raises TooOften."""
    if not current_app.config["COUNTS_FORMS"]:
        return
    actor = actor_if_read()
    sender = str(actor.id) if actor else network_of(request.remote_addr)
    most = ACCOUNT if actor else NETWORK
    if COUNTER.add(sender) > most:
        raise TooOften(WAIT, seconds=MINUTE)
