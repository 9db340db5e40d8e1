"""Something changes after the worker has listed whom to remind."""

from datetime import timedelta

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


def test_nobody_is_reminded_of_an_offer_that_they_have_taken(actions, make, ticket):
    delegate = make.delegate(ticket)
    actions.run_as_system(reminders.remind_of_offer, delegate, now=clock.now())
    assert actions.letters_to(delegate.email) == []


def test_who_has_withdrawn_does_not_hear_that_it_starts_soon(actions, make, ticket):
    delegate = make.delegate(ticket, "withdrawn")
    eve = ticket.event.starts_at - timedelta(days=1)
    actions.run_as_system(reminders.remind_of_start, delegate, now=eve)
    assert actions.letters_to(delegate.email) == []


def test_nobody_hears_that_registration_closes_for_what_is_a_draft_again(actions, make, staff):
    event = make.Event(contact=staff, registration_closes_at=days(1), draft=True)
    actions.run_as_system(reminders.remind_of_closing, event, now=clock.now())
    assert actions.letters_to(staff.email) == []


def test_two_workers_with_the_same_list_remind_once(actions, make, staff):
    event = make.Event(contact=staff, registration_closes_at=days(1))
    delegate = make.delegate(make.ticket(event), "offered")
    delegate.offer_expires_at = days(0.5)
    for _worker in range(2):
        actions.run_as_system(reminders.remind_of_closing, event, now=clock.now())
        actions.run_as_system(reminders.remind_of_offer, delegate, now=clock.now())
    assert [len(actions.letters_to(each.email)) for each in (staff, delegate)] == [1, 1]
