"""How often something may be tried: counted in the database, in a transaction of its own.

Fixed windows by the `limits` library over a table of ours, so that all processes count together
and a restart forgets nothing. If the database cannot count, the attempt fails with it: closed.
"""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta

from limits import RateLimitItem, parse
from limits.storage import Storage
from limits.strategies import FixedWindowRateLimiter
from sqlalchemy import case, delete, false, or_, select, update
from sqlalchemy.exc import DBAPIError

from portal.core import clock
from portal.core.errors import TooOften
from portal.core.wording import N_, Sentence
from portal.models import Throttle
from portal.platform.database import insert, separate_transaction

WAIT = Sentence(N_("That was tried too many times. Wait %(minutes)s minutes and try again."))
WAIT_ONE = Sentence(N_("That was tried too many times. Wait a minute and try again."))


class DatabaseStorage(Storage):
    """The `limits` library's storage on our own table."""

    STORAGE_SCHEME = ["portal"]

    @property
    def base_exceptions(self) -> type[Exception]:
        """What the database raises when it cannot answer."""
        return DBAPIError

    def incr(self, key: str, expiry: float, amount: int = 1) -> int:
        """Count one more in the window of this key, or begin a new window; one statement."""
        now = clock.now()
        is_running = Throttle.expires_at > now
        first = insert(Throttle).values(
            key=key, count=amount, expires_at=now + timedelta(seconds=expiry)
        )
        counted = first.on_conflict_do_update(
            index_elements=[Throttle.key],
            set_={
                "count": case((is_running, Throttle.count + amount), else_=amount),
                "expires_at": case(
                    (is_running, Throttle.expires_at), else_=first.excluded.expires_at
                ),
            },
        )
        with separate_transaction() as connection:
            return int(connection.execute(counted.returning(Throttle.count)).scalar_one())

    def get(self, key: str) -> int:
        """Return how many were counted in the window that runs now."""
        running = Throttle.key == key, Throttle.expires_at > clock.now()
        with separate_transaction() as connection:
            return connection.scalar(select(Throttle.count).where(*running)) or 0

    def get_expiry(self, key: str) -> float:
        """Return when the window of this key ends, in seconds since 1970."""
        with separate_transaction() as connection:
            ends = connection.scalar(select(Throttle.expires_at).where(Throttle.key == key))
        return (ends or clock.now()).timestamp()

    def check(self) -> bool:
        """Say that the storage is there: it is where everything else is."""
        return True

    def reset(self) -> int:
        """Forget everything that was counted."""
        with separate_transaction() as connection:
            return connection.execute(delete(Throttle)).rowcount

    def clear(self, key: str) -> None:
        """Forget what was counted for one key."""
        with separate_transaction() as connection:
            connection.execute(delete(Throttle).where(Throttle.key == key))


LIMITER = FixedWindowRateLimiter(DatabaseStorage())


def parse_limit(limit: str) -> RateLimitItem:
    """Read a limit such as “10 per 5 minutes”."""
    return parse(limit)


def hit(limit: str, *names: str) -> None:
    """Count one try. Raises TooOften, with the seconds to wait, when there were too many."""
    if not LIMITER.hit(parse_limit(limit), *names):
        refuse(limit, *names)


def take_back(limit: str, *names: str) -> None:
    """Count one try less, since it turned out to be right. Those of others stay counted."""
    counted = update(Throttle).where(
        Throttle.key == parse_limit(limit).key_for(*names),
        Throttle.expires_at > clock.now(),
        Throttle.count > 0,
    )
    with separate_transaction() as connection:
        connection.execute(counted.values(count=Throttle.count - 1))


def refuse(limit: str, *names: str) -> None:
    """Say how long to wait. Always raises TooOften."""
    resets = datetime.fromtimestamp(
        LIMITER.get_window_stats(parse_limit(limit), *names).reset_time, UTC
    )
    seconds = max(1, int((resets - clock.now()).total_seconds()) + 1)
    minutes = -(-seconds // 60)
    wait = WAIT_ONE if minutes == 1 else Sentence(WAIT.text, {"minutes": minutes})
    raise TooOften(wait, seconds=seconds)


def forget(limit: str, *names: str) -> None:
    """Begin again with nothing counted."""
    LIMITER.clear(parse_limit(limit), *names)


def forget_all(prefixes: Iterable[str]) -> None:
    """Forget every counter whose key begins with one of these, in all its windows."""
    begins = (Throttle.key.startswith(prefix, autoescape=True) for prefix in prefixes)
    with separate_transaction() as connection:
        connection.execute(delete(Throttle).where(or_(false(), *begins)))


def allowed_tries(key: str) -> int:
    """Return how many tries a counter allows: the library ends its key as in “/10/5/minute”."""
    return int(key.split("/")[-3])
