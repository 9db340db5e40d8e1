"""Calling the services of events, each in a transaction of its own, as views do."""

from collections.abc import Callable
from datetime import datetime
from types import SimpleNamespace
from typing import Any

from flask import Flask
from sqlalchemy import select
from sqlalchemy.orm import Session

from portal.core import clock
from portal.events import checks
from portal.events.service import registrations
from portal.events.service.registrations import Attendee, Booking
from portal.extensions import db
from portal.models import Delegate, DelegateHistory, Event, OutgoingMail, Person, Row
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction


class EventActions:
    """Calls services of events: `actions(delegates.withdraw, delegate, by=person)`."""

    def __init__(self, app: Flask, session: Session) -> None:
        self.app, self.session, self.tokens = app, session, 0

    def __call__(
        self, action: Callable[..., Any], subject: Any, /, *args: Any, by: Any, **more: Any
    ) -> Any:
        """Call a service on a row, or on none, as a person; commit and return its result."""
        self.session.commit()
        now = more.pop("now", None) or clock.now()
        with self.app.app_context(), transaction():
            actor = actor_of(db.session.get_one(Person, by.id), now=now)
            subjects = [] if subject is None else [reload(subject)]
            result = action(*subjects, *args, actor=actor, now=now, **more)
            key = result.id if isinstance(result, Row) else None
        self.session.commit()
        return self.session.get(type(result), key) if key else result

    def run_as_system(self, action: Callable[..., Any], subject: Any, *, now: datetime) -> None:
        """Call a service that has no actor, as a job does."""
        self.session.commit()
        with self.app.app_context(), transaction():
            action(reload(subject), now=now)
        self.session.commit()

    def register(self, ticket: Any, *people: Any, by: Any, organisation: Any, **more: Any) -> Any:
        """Register people, given as persons or names; return their delegates in order."""
        self.tokens += 1
        when = {"now": more.pop("now")} if "now" in more else {}
        options = {"client_token": f"story-{self.tokens}"} | more
        tickets = ticket if isinstance(ticket, list) else [ticket] * len(people)
        attendees = tuple(
            Attendee(name=each.name, email=each.email, ticket_id=of.id)
            for each, of in zip(map(as_person, people), tickets, strict=True)
        )
        booking = Booking(organisation_id=organisation.id, people=attendees, **options)
        event = tickets[0].event
        registration_id = self(registrations.register_delegates, event, booking, by=by, **when)
        delegates = select(Delegate).where(Delegate.registration_id == registration_id)
        return list(self.session.scalars(delegates.order_by(Delegate.id)))

    def states(self, *delegates: Delegate) -> list[str]:
        """Return the states of delegates."""
        self.session.commit()
        return [delegate.state.value for delegate in delegates]

    def history(self, delegate: Delegate) -> list[tuple[str, str]]:
        """Return the moves a delegate made and where each led."""
        lines = select(DelegateHistory.move, DelegateHistory.after)
        mine = lines.where(DelegateHistory.delegate_id == delegate.id)
        return [tuple(row) for row in self.session.execute(mine.order_by(DelegateHistory.seq))]

    def letters_to(self, address: str) -> list[str]:
        """Return the subjects of the letters to an address, in order."""
        subjects = select(OutgoingMail.subject).where(OutgoingMail.recipient == address)
        return list(
            self.session.scalars(subjects.order_by(OutgoingMail.created_at, OutgoingMail.id))
        )

    def findings(
        self, *, now: datetime | None = None, event: Event | None = None
    ) -> list[tuple[int, str]]:
        """Return what the checks find wrong, perhaps of one event: nothing, if all is well."""
        self.session.commit()
        id = event.id if event else None
        with self.app.app_context(), transaction(writing=False):
            problems = checks.check_places(id, now=now or clock.now())
        return [(finding.invariant, finding.about.text) for finding in problems]


def reload(row: Any) -> Any:
    """Load a row in the app's session."""
    return db.session.get_one(type(row), row.id)


def as_person(person: Any) -> Any:
    """Return a person, or make one up of a name."""
    if not isinstance(person, str):
        return person
    return SimpleNamespace(name=person, email=f"{person.lower().replace(' ', '.')}@example.org")
