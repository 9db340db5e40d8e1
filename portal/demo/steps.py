"""The steps of which the demo is made, done in order of time.

Order matters: what happened first has the smaller key and stands lower in every timeline.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import TypeVar
from uuid import UUID

from flask_sqlalchemy.session import Session
from sqlalchemy import event, select
from sqlalchemy.orm import scoped_session

from portal.core import clock
from portal.demo.calendar import Calendar
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    Application,
    Article,
    Base,
    Body,
    BodySeat,
    Call,
    Cohort,
    Delegate,
    Event,
    Membership,
    Organisation,
    Participation,
    Person,
    Programme,
    QuestionKind,
    StaffGrant,
    Tag,
)
from portal.platform.auth.who import actor_of
from portal.platform.files import Upload

#: Does a step: takes the demo, what was scheduled with it, and the moment as `now`.
Step = Callable[..., None]
#: A question's key, its kind, and the stored code of each option by its code in the script.
DemoQuestion = tuple[str, QuestionKind, dict[str, str]]
R = TypeVar("R", bound=Base)

#: What the rights of people are read from.
RIGHTS = (Affiliation, Body, BodySeat, Membership, Organisation, Person, StaffGrant)


@dataclass(frozen=True, order=True)
class ScheduledStep:
    """Something that is done at a moment; of two at one moment, the first scheduled is first."""

    at: datetime
    number: int
    step: Step = field(compare=False)
    arguments: tuple[object, ...] = field(compare=False)


@dataclass
class Demo:
    """The steps that are scheduled, and what they made so far, by its key."""

    calendar: Calendar
    now: datetime
    steps: list[ScheduledStep] = field(default_factory=list)
    people: dict[str, UUID] = field(default_factory=dict)
    organisations: dict[str, Organisation] = field(default_factory=dict)
    tags: dict[str, Tag] = field(default_factory=dict)
    programmes: dict[str, Programme] = field(default_factory=dict)
    cohorts: dict[str, Cohort] = field(default_factory=dict)
    calls: dict[str, Call] = field(default_factory=dict)
    applications: dict[tuple[str, str], Application] = field(default_factory=dict)
    participations: dict[tuple[str, str], Participation] = field(default_factory=dict)
    events: dict[str, Event] = field(default_factory=dict)
    tickets: dict[tuple[str, str], UUID] = field(default_factory=dict)
    delegates: dict[tuple[str, str], Delegate] = field(default_factory=dict)
    articles: dict[str, Article] = field(default_factory=dict)
    bodies: dict[str, Body] = field(default_factory=dict)
    questions: dict[str, dict[str, DemoQuestion]] = field(default_factory=dict)
    uploads: dict[str, Upload] = field(default_factory=dict)
    actors: dict[str, Actor] = field(default_factory=dict)

    def add(self, at: datetime, step: Step, *arguments: object) -> None:
        """Schedule a step. What would lie in the future has not happened and is left out."""
        if at <= self.now:
            self.steps.append(ScheduledStep(at, len(self.steps), step, arguments))

    def run(self) -> None:
        """Do every step at its moment."""
        watch = RightsWatch(self.actors)
        event.listen(db.session, "before_flush", watch)
        try:
            for each in sorted(self.steps):
                with clock.at(each.at):
                    each.step(self, *each.arguments, now=each.at)
                    db.session.flush()
        finally:
            event.remove(db.session, "before_flush", watch)

    def person(self, key: str) -> Person:
        """Return somebody by their key or name in the demo."""
        return db.session.get_one(Person, self.people[key])

    def actor(self, key: str, *, now: datetime) -> Actor:
        """Return somebody as one who acts, with the rights of that moment."""
        db.session.flush()
        if key not in self.actors:
            self.actors[key] = actor_of(self.person(key), now=now)
        return self.actors[key]


@dataclass(eq=False)
class RightsWatch:
    """Clears the cached actors when a row changes that rights are read from."""

    actors: dict[str, Actor]

    def __call__(self, session: Session | scoped_session[Session], *_: object) -> None:
        """Look at what is about to be written."""
        if any(isinstance(row, RIGHTS) for row in (*session.new, *session.dirty)):
            self.actors.clear()


def one(model: type[R], **values: object) -> R:
    """Return the one row that has these values."""
    return db.session.scalars(select(model).filter_by(**values)).one()
