"""Many for the last places at an event: processes of their own, through the portal's own deeds."""

import signal
from datetime import datetime, timedelta
from multiprocessing.synchronize import Barrier
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.events.service import (
    capacity,
    delegates,
    events as service,
    guests,
    registrations,
    ticket_changes,
    tickets,
    waiting_list,
)
from portal.events.service.delegates import Substitute
from portal.events.service.registrations import Attendee, Booking
from portal.extensions import db
from portal.models import (
    ACTIVE_STATES,
    Delegate,
    DelegateState,
    Event,
    OutgoingMail,
    Quota,
    Registration,
    UnconfirmedRegistration,
)
from portal.platform import mail
from portal.platform.database import transaction
from tests.races.concurrency import (
    Race,
    kill_process,
    load_actor,
    no_patch,
    with_a_pause,
    without_lock,
)
from tests.support.places import EventActions

pytestmark = pytest.mark.both_databases

MANY, TRIES, PLACES = 4, 3, 6


def register(ticket_id: UUID, who: UUID, token: str, tries: int = 1) -> str:
    """Register people one after the other, each in a transaction of its own."""
    for number in range(tries):
        with transaction():
            actor = load_actor(who)
            event = db.session.scalar(select(Event))
            name = f"{token} {number}"
            email = f"{token}-{number}@example.org"
            wanted = Booking(
                organisation_id=actor.standings[0].organisation_id,
                client_token=f"{token}-{number}",
                people=(Attendee(name=name, email=email, ticket_id=ticket_id),),
            )
            registrations.register_delegates(event, wanted, actor=actor, now=clock.now())
    return "done"


def confirm(id: UUID) -> str:
    """Press the button behind the link in somebody's letter."""
    with transaction():
        if asked := db.session.get(UnconfirmedRegistration, id):
            guests.confirm_guest(asked, now=clock.now())
    return "confirmed"


def move(deed: str, id: UUID, who: UUID, given: tuple = (), more: dict | None = None) -> str:
    """Do one deed to a delegate or a quota."""
    more = {"now": clock.now()} | (more or {})
    with transaction():
        row = db.session.get(Delegate, id) or db.session.get(Quota, id)
        room = {
            "offer_place": waiting_list,
            "resize_quota": tickets,
            "change_ticket": ticket_changes,
        }.get(deed, delegates)
        getattr(room, deed)(row, *given, actor=load_actor(who), **more)
    return f"{deed} done"


def expire(id: UUID, now: datetime) -> str:
    with transaction():
        waiting_list.expire_offer(db.session.get(Delegate, id), now=now)
    return "expire done"


def cancel_event(who: UUID) -> str:
    with transaction():
        event = db.session.scalar(select(Event))
        service.cancel_event(event, reason="Storm", actor=load_actor(who), now=clock.now())
    return "cancelled"


@pytest.fixture
def race(app, session, tmp_path):
    return Race(app, session, tmp_path)


@pytest.fixture
def actions(app, session):
    return EventActions(app, session)


@pytest.fixture
def event(make):
    return make.Event()


@pytest.fixture
def staff(make):
    return make.staff("events")


@pytest.fixture
def boss(make):
    return make.colleague(make.Organisation(), "administrator")


def count(session, *states):
    session.commit()
    found = select(func.count(Delegate.id)).where(Delegate.state.in_(states))
    return session.scalar(found)


def held(session):
    session.commit()
    return list(session.scalars(select(Quota.held).order_by(Quota.position, Quota.id)))


def bookings(make, ticket, tries=TRIES):
    """Return as many people as want to register, each from a company of their own."""
    return [
        (register, ticket.id, make.colleague(make.Organisation()).id, f"rush{n}", tries)
        for n in range(MANY)
    ]


def test_of_many_who_register_as_many_as_there_are_places_are_confirmed(
    make, session, event, race, actions
):
    ticket = make.ticket(event, PLACES)
    assert race(bookings(make, ticket)) == ["done"] * MANY
    assert count(session, DelegateState.CONFIRMED) == PLACES
    assert count(session, DelegateState.WAITLISTED) == MANY * TRIES - PLACES
    assert held(session) == [PLACES]
    assert actions.findings() == []
    assert session.scalar(select(func.count(OutgoingMail.id))) == 2 * MANY * TRIES


def test_the_last_place_goes_to_one_of_those_who_open_their_links(
    make, session, event, race, actions
):
    event.open_to_all = True
    ticket = make.ticket(event, 1)
    asked = [make.UnconfirmedRegistration(ticket=ticket) for _number in range(MANY // 2)]
    again = asked[0]  # who presses the button several times
    outcomes = race([(confirm, each.id) for each in [*asked, again, again]], with_a_pause)
    assert set(outcomes) == {"confirmed"}
    assert count(session, DelegateState.CONFIRMED) == 1
    assert count(session, DelegateState.WAITLISTED) == MANY // 2 - 1
    assert held(session) == [1]
    assert actions.findings() == []


@pytest.mark.on_postgresql
def test_the_same_rush_oversells_without_the_lock_and_the_guard(
    make, session, event, race, actions
):
    """Shows that the test above can fail: these people do get in one another's way."""
    ticket = make.ticket(event, 2)
    assert race(bookings(make, ticket, tries=1), without_lock) == ["done"] * MANY
    assert count(session, DelegateState.CONFIRMED) == MANY
    assert held(session)[0] <= 2
    assert 2 in {number for number, _about in actions.findings()}


def test_the_last_place_by_every_way_there_is_at_once(
    make, session, event, boss, staff, race, actions
):
    """One place is free: to register, be approved, be offered, change ticket; and resize."""
    event.promotion_paused = True
    ticket, other = make.ticket(event, 2), make.ticket(event, 5)
    company = make.Organisation()
    ola = make.delegate(ticket, organisation=company)
    asks = make.delegate(ticket, "requested")
    waits = make.delegate(ticket, "waitlisted")
    changes = make.delegate(other)
    quota = ticket.quotas[0]
    outcomes = race([
        (register, ticket.id, boss.id, "new"),
        (move, "approve_delegate", asks.id, staff.id),
        (move, "offer_place", waits.id, staff.id),
        (move, "change_ticket", changes.id, staff.id, (ticket.id,)),
        (move, "substitute_delegate", ola.id, staff.id,
         (Substitute(name="Liv Dal", email="liv@example.org"),)),
        (move, "resize_quota", quota.id, staff.id, (1,)),
        (move, "resize_quota", quota.id, staff.id, (2,)),
    ])  # fmt: skip
    assert [told for told in outcomes if told.startswith("failed")] == []
    assert "substitute_delegate done" in outcomes
    session.refresh(quota)
    assert quota.held <= quota.size <= 2
    assert actions.findings() == []


def test_one_free_place_goes_to_one_of_those_who_register_are_approved_or_change(
    make, session, event, staff, race, actions
):
    """Nobody waits yet: each of them finds the place free, and one gets it."""
    ticket, other = make.ticket(event, 1), make.ticket(event, 5)
    asking = [make.delegate(ticket, "requested") for _number in range(2)]
    changing = [make.delegate(other) for _number in range(2)]
    outcomes = race(
        bookings(make, ticket, tries=1)[:4]
        + [(move, "approve_delegate", each.id, staff.id) for each in asking]
        + [(move, "change_ticket", each.id, staff.id, (ticket.id,)) for each in changing]
    )
    assert [told for told in outcomes if told.startswith("failed")] == []
    of_ticket = select(func.count(Delegate.id)).where(Delegate.ticket_id == ticket.id)
    assert session.scalar(of_ticket.where(Delegate.state == DelegateState.CONFIRMED)) == 1
    assert count(session, DelegateState.WAITLISTED) in {5, 6}  # 6, if somebody changed in time
    assert sorted(held(session)) in ([1, 1], [1, 2])
    assert actions.findings() == []


def test_quotas_that_overlap_in_opposite_order_lock_nobody_up(
    make, session, event, boss, staff, race, actions
):
    first, second = make.Quota(event=event, size=4), make.Quota(event=event, size=4)
    one = make.TicketType(event=event, quotas=[first])
    two = make.TicketType(event=event, quotas=[second])
    both = make.TicketType(event=event, quotas=[second, first])
    ones = [make.delegate(one) for _number in range(2)]
    twos = [make.delegate(two) for _number in range(2)]
    swaps = [(move, "change_ticket", each.id, staff.id, (two.id,)) for each in ones]
    swaps += [(move, "change_ticket", each.id, staff.id, (one.id,)) for each in twos]
    more = [(register, both.id, boss.id, f"both{number}", 3) for number in range(3)]
    outcomes = race(swaps + more)
    assert [told for told in outcomes if told.startswith("failed")] == []
    assert max(held(session)) <= 4
    assert actions.findings() == []


def test_those_who_leave_and_those_who_come_at_once(make, session, event, staff, race, actions):
    ticket = make.ticket(event, 4)
    leaving = [make.delegate(ticket) for _number in range(4)]
    coming = [
        (register, ticket.id, make.colleague(make.Organisation()).id, f"come{n}") for n in range(4)
    ]
    outcomes = race(coming + [(move, "withdraw_delegate", each.id, staff.id) for each in leaving])
    assert outcomes == ["done"] * 4 + ["withdraw_delegate done"] * 4
    assert held(session) == [4]
    assert count(session, DelegateState.CONFIRMED, DelegateState.OFFERED) == 4
    assert actions.findings() == []


def test_the_same_person_withdrawn_by_several_leaves_once(
    make, session, event, staff, race, actions
):
    ticket = make.ticket(event, 4)
    ola = make.delegate(ticket)
    make.delegate(ticket)
    outcomes = race([(move, "withdraw_delegate", ola.id, staff.id) for _number in range(4)])
    assert [told.partition(":")[0] for told in outcomes] == ["refused"] * 3 + [
        "withdraw_delegate done"
    ]
    assert held(session) == [1]
    assert actions.findings() == []


def test_nobody_stays_registered_for_an_event_that_is_cancelled_meanwhile(
    make, session, event, staff, race, actions
):
    ticket = make.ticket(event, 3)
    outcomes = race([*bookings(make, ticket, tries=1), (cancel_event, staff.id)])
    assert "cancelled" in outcomes
    assert [told for told in outcomes if told.startswith("failed")] == []
    assert count(session, *ACTIVE_STATES) == 0
    assert held(session) == [0]
    assert actions.findings() == []


def test_an_offer_is_accepted_or_it_expires_and_never_both(
    make, session, event, staff, race, actions
):
    """The next in line gets the place only if it expired."""
    ticket = make.ticket(event, 1)
    offered = make.delegate(ticket, "offered")
    following = make.delegate(ticket, "waitlisted")
    ends = offered.offer_expires_at
    last = {"now": ends - timedelta(microseconds=1)}
    outcomes = race(
        [(move, "accept_offer", offered.id, staff.id, (), last)] * 3
        + [(expire, offered.id, ends)] * 3
    )
    session.refresh(offered)
    session.refresh(following)
    assert [told.partition(":")[0] for told in outcomes].count("refused") == 5
    ended = (offered.state.value, following.state.value)
    assert ended in {("confirmed", "waitlisted"), ("expired", "offered")}
    assert held(session) == [1]
    assert actions.findings() == []


def test_one_form_sent_from_many_processes_registers_once(
    make, session, event, boss, race, actions
):
    ticket = make.ticket(event, 5)
    assert race([(register, ticket.id, boss.id, "once")] * MANY) == ["done"] * MANY
    assert session.scalar(select(func.count(Registration.id))) == 1
    assert count(session, *ACTIVE_STATES) == 1
    assert held(session) == [1]
    assert session.scalar(select(func.count(OutgoingMail.id))) == 2
    assert actions.findings() == []


def dies_before_it_is_kept(_everybody: Barrier) -> None:
    mail.queue = kill_process


def dies_with_the_place_in_hand(_everybody: Barrier) -> None:
    take = capacity.take_places

    def take_and_die(quotas: list[Quota]) -> None:
        take(quotas)
        db.session.flush()
        kill_process()

    capacity.take_places = take_and_die


@pytest.mark.parametrize("patch", [dies_before_it_is_kept, dies_with_the_place_in_hand])
def test_who_is_killed_in_the_midst_of_it_leaves_the_place_free(
    make, session, event, boss, race, actions, patch
):
    ticket = make.ticket(event, 1)
    ended = race.run_and_kill(register, ticket.id, boss.id, "killed", patch=patch)
    assert ended == -signal.SIGKILL
    assert held(session) == [0]
    assert actions.findings() == []
    assert race([(register, ticket.id, boss.id, "alive")], no_patch) == ["done"]
    assert count(session, DelegateState.CONFIRMED) == 1


def test_who_is_killed_while_leaving_stays_and_nobody_was_offered_the_place(
    make, session, event, staff, race, actions
):
    ticket = make.ticket(event, 1)
    ola = make.delegate(ticket)
    waits = make.delegate(ticket, "waitlisted")
    assert (
        race.run_and_kill(
            move, "withdraw_delegate", ola.id, staff.id, patch=dies_with_the_place_in_hand
        )
        == -signal.SIGKILL
    )
    assert actions.states(ola, waits) == ["confirmed", "waitlisted"]
    assert actions.findings() == []
    assert race([(move, "withdraw_delegate", ola.id, staff.id)], with_a_pause) == [
        "withdraw_delegate done"
    ]
    assert actions.states(ola, waits) == ["withdrawn", "offered"]
    assert actions.findings() == []
