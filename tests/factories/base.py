"""What every factory shares: a session to put things in."""

from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import factory
from sqlalchemy.orm import Session

from portal.core import clock

OSLO = ZoneInfo("Europe/Oslo")
SESSION: Session | None = None


@contextmanager
def filling(session: Session) -> Iterator[None]:
    """Put what is made into this session. Outside of here nothing can be made."""
    global SESSION
    before, SESSION = SESSION, session
    try:
        yield
    finally:
        SESSION = before


def days(number: float) -> datetime:
    """Return the moment so many days from now; before now when negative.

    Its date is that of the cluster, which is another than in UTC for an hour or two each night.
    """
    now, span = clock.now(), timedelta(days=number)
    elapsed, on_the_clock = (now + span).astimezone(OSLO), now.astimezone(OSLO) + span
    # Around midnight, the hour that summer time adds or takes would make it a day more or less.
    return elapsed if elapsed.date() == on_the_clock.date() else on_the_clock


class Maker(factory.alchemy.SQLAlchemyModelFactory):
    class Meta:
        abstract = True
        sqlalchemy_session_factory = lambda: SESSION  # noqa: E731 - the option wants a callable
        sqlalchemy_session_persistence = "flush"
