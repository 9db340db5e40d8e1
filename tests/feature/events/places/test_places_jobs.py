"""What the portal does by itself: offers end, free places go on, people are reminded once."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.events import jobs
from portal.events.service import delegates, waiting_list
from portal.models import OutgoingMail, PersonState


@pytest.fixture
def waiting(actions, make, event, company, coordinator):
    """Ola withdrew; the place is offered to Liv, and Per waits."""
    ticket = make.ticket(event, 1)
    ola, liv, per = actions.register(
        ticket, "Ola Vik", "Liv Dal", "Per Moe", by=coordinator, organisation=company
    )
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    return liv, per


def sweep(app, job, session):
    session.commit()
    with app.app_context():
        job()
    session.commit()


def test_offers_end_after_a_breath_and_the_next_is_asked(app, session, actions, waiting, at):
    liv, per = waiting
    ends = liv.offer_expires_at
    at(ends + timedelta(seconds=119))
    sweep(app, jobs.expire_offers, session)
    assert actions.states(liv, per) == ["offered", "waitlisted"]
    at(ends + timedelta(seconds=120))
    sweep(app, jobs.expire_offers, session)
    sweep(app, jobs.expire_offers, session)
    assert actions.states(liv, per) == ["expired", "offered"]


def test_a_place_that_nobody_was_offered_is_found_by_the_sweep(
    app, session, actions, waiting, event, coordinator
):
    liv, per = waiting
    event.promotion_paused = True
    actions(delegates.decline_offer, liv, by=coordinator)
    sweep(app, jobs.offer_free_places, session)
    assert actions.states(per) == ["waitlisted"]
    event.promotion_paused = False
    sweep(app, jobs.offer_free_places, session)
    assert actions.states(per) == ["offered"]


def test_of_an_offer_people_are_reminded_once(app, session, actions, waiting, at, coordinator):
    liv, _per = waiting
    ends = liv.offer_expires_at
    at(ends - timedelta(hours=25))
    sweep(app, jobs.send_reminders, session)
    before = actions.letters_to("liv.dal@example.org")
    at(ends - timedelta(hours=23))
    sweep(app, jobs.send_reminders, session)
    sweep(app, jobs.send_reminders, session)
    after = actions.letters_to("liv.dal@example.org")
    assert len(after) == len(before) + 1
    assert after[-1].startswith("Answer by")
    assert actions.letters_to(coordinator.email)[-1].startswith("Answer by")


def test_each_offer_is_reminded_of_by_its_own_time(app, session, actions, make, event, at):
    ticket, now = make.ticket(event, 3), clock.now()
    ola, liv = (make.delegate(ticket, "offered") for _ in range(2))
    per = make.delegate(ticket, "waitlisted")
    liv.offer_expires_at = now + timedelta(hours=30)
    sweep(app, jobs.send_reminders, session)
    at(now + timedelta(hours=7))
    sweep(app, jobs.offer_free_places, session)
    sweep(app, jobs.send_reminders, session)
    reminders = [
        sum(subject.startswith("Answer by") for subject in actions.letters_to(each.email))
        for each in (ola, liv, per)
    ]
    assert (reminders, actions.states(per)) == ([1, 1, 0], ["offered"])


def test_a_reminder_of_one_event_keeps_nobody_from_theirs(app, session, actions, make, at):
    now, places = clock.now(), []
    for day in (30, 31):
        starts_at = now + timedelta(days=day)
        event = make.Event(starts_at=starts_at, ends_at=starts_at + timedelta(days=1))
        places.append(make.delegate(make.ticket(event)))
    for day in (27, 28):
        at(now + timedelta(days=day, hours=1))
        sweep(app, jobs.send_reminders, session)
    assert [len(actions.letters_to(place.email)) for place in places] == [1, 1]


def test_nobody_is_reminded_on_the_heels_of_a_short_offer(
    app, session, actions, make, company, coordinator, at
):
    event = make.Event(offer_hours=12)
    ticket = make.ticket(event, 1)
    ola, liv = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    at(clock.now() + timedelta(hours=2))
    sweep(app, jobs.send_reminders, session)
    assert len(actions.letters_to("liv.dal@example.org")) == 2


def test_coordinators_and_staff_are_reminded_once_of_each_end_of_registration(
    app, session, actions, event, ticket, company, coordinator, make, at
):
    event.contact = make.staff("events")
    other = make.Organisation()
    alone = make.colleague(other)
    actions.register(ticket, "Ola Vik", "Liv Dal", "Per Moe", by=coordinator, organisation=company)
    actions.register(ticket, alone, by=alone, organisation=other)
    closes = event.registration_closes_at
    at(closes - timedelta(days=4))
    sweep(app, jobs.send_reminders, session)
    about_it = select(func.count()).where(OutgoingMail.subject.startswith("Registration for"))
    assert session.scalar(about_it) == 0
    at(closes - timedelta(days=2))
    sweep(app, jobs.send_reminders, session)
    sweep(app, jobs.send_reminders, session)
    assert session.scalar(about_it) == 2
    assert actions.letters_to(coordinator.email)[-1].startswith("Registration for")
    text = select(OutgoingMail.text).where(OutgoingMail.recipient == event.contact.email)
    assert "Awaiting approval: 0. Waiting: 2." in session.scalar(text)

    event.registration_closes_at = closes + timedelta(days=14)
    at(closes + timedelta(days=2))
    sweep(app, jobs.send_reminders, session)
    assert session.scalar(about_it) == 2
    at(closes + timedelta(days=12))
    sweep(app, jobs.send_reminders, session)
    sweep(app, jobs.send_reminders, session)
    assert session.scalar(about_it) == 4


def test_the_team_is_reminded_in_place_of_a_contact_who_has_left(
    app, session, actions, event, staff, make, at
):
    event.contact, head = make.Person(), make.staff("administrator")
    at(event.registration_closes_at - timedelta(days=2))
    sweep(app, jobs.send_reminders, session)
    assert [len(actions.letters_to(p.email)) for p in (event.contact, staff, head)] == [0, 1, 0]


def test_a_blocked_coordinator_hears_no_more_of_the_delegates(
    actions, ticket, company, coordinator, staff
):
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    before = actions.letters_to(coordinator.email)
    coordinator.state = PersonState.BLOCKED
    actions(delegates.cancel_delegate, ola, reason="No room.", by=staff)
    assert actions.letters_to(coordinator.email) == before


def test_letters_follow_a_delegate_who_has_dropped_the_address_of_their_place(
    actions, make, ticket, staff
):
    ola = make.Person()
    place = make.delegate(ticket, person=ola, email="dropped@example.org")
    actions(delegates.cancel_delegate, place, reason="No room.", by=staff)
    assert [len(actions.letters_to(each)) for each in (place.email, ola.email)] == [0, 1]


def test_who_has_a_place_is_told_once_when_and_where_it_is(
    app, session, actions, make, event, company, coordinator, at
):
    one_place = make.ticket(event, 1)
    actions.register(one_place, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    event.starts_at, event.ends_at = (clock.now() + timedelta(days=n) for n in (30, 31))
    for days in (26, 28, 29):
        at(event.starts_at - timedelta(days=30 - days))
        sweep(app, jobs.send_reminders, session)
        told = [
            each for each in actions.letters_to("ola.vik@example.org") if each.startswith("On ")
        ]
        assert len(told) == (0 if days == 26 else 1)
    assert not any(each.startswith("On ") for each in actions.letters_to("liv.dal@example.org"))


def test_who_registered_in_the_last_days_is_not_told_again(
    app, session, actions, event, ticket, company, coordinator, at
):
    event.starts_at, event.ends_at = (clock.now() + timedelta(days=n) for n in (2, 3))
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    at(clock.now() + timedelta(days=1))
    sweep(app, jobs.send_reminders, session)
    assert len(actions.letters_to("ola.vik@example.org")) == 1


def test_who_waits_in_vain_is_told_before_the_event(
    app, session, actions, make, event, company, coordinator, at
):
    one_place = make.ticket(event, 1)
    actions.register(one_place, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    event.starts_at, event.ends_at = (clock.now() + timedelta(days=n) for n in (30, 31))
    at(event.starts_at - timedelta(days=2))
    for _ in range(2):
        sweep(app, jobs.send_reminders, session)
    title = event.title_en
    told = actions.letters_to("liv.dal@example.org")
    assert told.count(f"We have no place for you at “{title}”") == 1
    assert f"We have no place for Liv Dal at “{title}”" in actions.letters_to(coordinator.email)


def test_who_awaits_approval_is_not_told_that_the_event_is_full(
    app, session, actions, event, ticket, company, coordinator, at
):
    event.needs_approval = True
    actions.register(ticket, "Liv Dal", by=coordinator, organisation=company)
    event.starts_at, event.ends_at = (clock.now() + timedelta(days=n) for n in (30, 31))
    at(event.starts_at - timedelta(days=2))
    sweep(app, jobs.send_reminders, session)
    undecided = f"for “{event.title_en}” is not decided yet"
    assert actions.letters_to("liv.dal@example.org")[-1] == f"Your registration {undecided}"
    assert f"The registration of Liv Dal {undecided}" in actions.letters_to(coordinator.email)


def test_of_an_event_that_moved_people_are_reminded_again(
    app, session, actions, event, ticket, company, coordinator, at
):
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    event.starts_at, event.ends_at = (clock.now() + timedelta(days=n) for n in (30, 31))
    for _ in range(2):
        at(event.starts_at - timedelta(days=2))
        sweep(app, jobs.send_reminders, session)
        event.starts_at, event.ends_at = (clock.now() + timedelta(days=n) for n in (30, 31))
    told = [each for each in actions.letters_to("ola.vik@example.org") if each.startswith("On ")]
    assert len(told) == 2


def test_offers_that_end_together_are_passed_on_one_by_one(app, session, actions, make, event, at):
    ticket, later = make.ticket(event, 2), clock.now() + timedelta(days=2)
    people = [make.delegate(ticket, state) for state in ["offered"] * 2 + ["waitlisted"] * 3]
    at(later)
    actions.run_as_system(waiting_list.expire_offer, people[0], now=later)
    assert actions.states(*people) == ["expired", "offered", "offered", "waitlisted", "waitlisted"]
    sweep(app, jobs.expire_offers, session)
    assert actions.states(*people) == ["expired", "expired", "offered", "offered", "waitlisted"]
