"""The checks among other tickets and earlier steps: a fault is not hidden, and none is made up."""

import pytest
from sqlalchemy import delete, update

from portal.events.service import delegates
from portal.models import Delegate, Event, Quota, TicketType, ticket_quota
from tests.factories.base import days
from tests.feature.events.places.test_places_checks import broken, line
from tests.support.places import EventActions


@pytest.fixture
def doing(app, session):
    return EventActions(app, session)


def test_a_ticket_without_a_quota_beside_one_with(doing, make, event, ticket):
    bare = make.ticket(event, 1)
    make.delegate(bare)
    unlinked = delete(ticket_quota).where(ticket_quota.c.ticket_id == bare.id)
    assert broken(doing, unlinked, update(Quota).values(held=0)) == [2]


def test_guests_are_not_one_organisation(doing, make, ticket):
    make.guest(ticket)
    make.guest(ticket)
    limits = (update(each).values(max_per_organisation=1) for each in (Event, TicketType))
    assert broken(doing, *limits) == []


def test_a_free_place_beside_a_ticket_that_is_full(doing, make, event, ticket):
    make.delegate(make.ticket(event, 1))
    make.delegate(ticket, "waitlisted")
    assert broken(doing) == [6]


def test_a_free_place_behind_somebody_who_waits_no_more(doing, make, ticket):
    make.delegate(ticket, "offered")
    make.delegate(ticket, "waitlisted")
    assert broken(doing) == [6]


@pytest.mark.parametrize(
    "times",
    [
        {"registration_opens_at": 1},
        {
            "registration_opens_at": -9, "registration_closes_at": -4, "starts_at": -3,
            "ends_at": -2, "offers_end_at": 1,
        },
    ],
)  # fmt: skip
def test_no_place_is_owed_before_registration_or_after_the_event(doing, make, times):
    event = make.Event(**{name: days(number) for name, number in times.items()})
    make.delegate(make.ticket(event), "waitlisted")
    assert broken(doing) == []


def test_an_offer_past_somebody_is_found_after_others_have_left_the_list(
    doing, session, make, event, company, coordinator
):
    names = "Ola Vik", "Liv Dal", "Per Moe", "Eva Lie"
    _ola, _liv, per, eva = doing.register(
        make.ticket(event, 1), *names, by=coordinator, organisation=company
    )
    doing(delegates.withdraw_delegate, per, by=coordinator)
    until = days(1)
    session.add(line(eva, "promote", "waitlisted", "offered", offer_expires_at=until))
    offered = update(Delegate).filter_by(id=eva.id).values(state="offered", offer_expires_at=until)
    assert broken(doing, offered, update(Quota).values(size=2, held=2)) == [7]


def test_an_offer_past_somebody_is_found_after_they_got_one_too(doing, session, make, ticket):
    liv, per = (make.delegate(ticket, "waitlisted") for _each in range(2))
    until = days(1)
    for each in (per, liv):
        session.add(line(each, "promote", "waitlisted", "offered", offer_expires_at=until))
        session.flush()
    offered = update(Delegate).values(state="offered", offer_expires_at=until)
    assert broken(doing, offered, update(Quota).values(held=2)) == [7]
