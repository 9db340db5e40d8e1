"""An event gets later dates after the worker has listed whom to remind."""

from portal.core import clock
from portal.events.service import reminders
from tests.factories.base import days


def test_nobody_hears_that_it_starts_soon(actions, make, ticket):
    delegate = make.delegate(ticket, created_at=days(-9))
    actions.run_as_system(reminders.remind_of_start, delegate, now=clock.now())
    assert actions.letters_to(delegate.email) == []


def test_nobody_hears_that_registration_closes_soon(actions, make, staff):
    event = make.Event(contact=staff, registration_closes_at=days(10))
    actions.run_as_system(reminders.remind_of_closing, event, now=clock.now())
    assert actions.letters_to(staff.email) == []
