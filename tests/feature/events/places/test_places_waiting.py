"""The waiting list: first come, first served, for each quota; offers that are held and that end."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.core.errors import NotAllowed, Refused
from portal.events.presentation.waiting_list import full_quotas
from portal.events.queries.tickets import quota_numbers, tickets_of
from portal.events.queries.waiting_list import ahead_of
from portal.events.service import delegates, events, tickets, waiting_list
from portal.events.service.events import Relocation
from portal.extensions import db
from portal.models import Delegate, OutgoingMail, Quota
from portal.platform.database import transaction
from tests.feature.events.places.test_places_events import work


@pytest.fixture
def full(actions, make, event, company, coordinator):
    """One place, held by Ola; Liv and Per wait for it in this order."""
    ticket = make.ticket(event, 1)
    return actions.register(
        ticket, "Ola Vik", "Liv Dal", "Per Moe", by=coordinator, organisation=company
    )


def standing(app, delegate):
    with app.app_context(), transaction(writing=False):
        row = db.session.get_one(Delegate, delegate.id)
        return ahead_of(row) + 1, [quota.name_en for quota in full_quotas(row)]


def test_a_place_that_becomes_free_is_offered_to_the_next_and_held(
    actions, full, coordinator, session
):
    ola, liv, per = full
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    assert actions.states(*full) == ["withdrawn", "offered", "waitlisted"]
    assert session.scalar(select(Quota.held)) == 1
    assert liv.offer_expires_at > clock.now() + timedelta(hours=47)
    assert actions.letters_to("liv.dal@example.org")[-1].startswith("It is your turn")


def test_whoever_accepts_is_confirmed_and_whoever_declines_is_followed(
    actions, full, coordinator, staff
):
    ola, liv, per = full
    actions(delegates.cancel_delegate, ola, reason="No visa", by=staff)
    actions(delegates.decline_offer, liv, by=coordinator)
    actions(delegates.accept_offer, per, by=coordinator)
    assert actions.states(*full) == ["cancelled", "withdrawn", "confirmed"]
    assert actions.history(per) == [
        ("register", "waitlisted"), ("promote", "offered"), ("accept", "confirmed"),
    ]  # fmt: skip


def test_an_offer_ends_exclusively_and_the_place_goes_on(actions, full, coordinator):
    ola, liv, per = full
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    ends = liv.offer_expires_at
    with pytest.raises(Refused, match="still open"):
        actions.run_as_system(waiting_list.expire_offer, liv, now=ends - timedelta(microseconds=1))
    with pytest.raises(Refused, match="has ended"):
        actions(delegates.accept_offer, liv, by=coordinator, now=ends)
    actions.run_as_system(waiting_list.expire_offer, liv, now=ends)
    assert actions.states(*full) == ["withdrawn", "expired", "offered"]
    assert actions.letters_to("liv.dal@example.org")[-1].startswith("The offer of a place")


def test_the_last_moment_of_an_offer_is_good(actions, full, coordinator):
    ola, liv, per = full
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    last = liv.offer_expires_at - timedelta(microseconds=1)
    actions(delegates.accept_offer, liv, by=coordinator, now=last)
    assert actions.states(liv) == ["confirmed"]


def test_an_offer_that_ran_out_holds_nobody_up_also_without_a_sweep(
    actions, full, make, coordinator, company
):
    ola, liv, per = full
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    after = liv.offer_expires_at + timedelta(hours=1)
    [ida] = actions.register(full[0].ticket, "Ida Lie", by=coordinator, organisation=company,
                           now=after)  # fmt: skip
    assert actions.states(liv, per, ida) == ["expired", "offered", "waitlisted"]


def test_while_anybody_waits_newcomers_queue_up_behind(
    actions, full, event, session, coordinator, company
):
    event.promotion_paused = True
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    assert session.scalar(select(Quota.held)) == 0
    [ida] = actions.register(full[0].ticket, "Ida Lie", by=coordinator, organisation=company)
    assert actions.states(*full, ida) == ["withdrawn", "waitlisted", "waitlisted", "waitlisted"]
    assert ida.waiting_number == 3


def test_nobody_passes_an_earlier_waiter_with_whom_they_share_a_quota(
    actions, make, event, company, coordinator, app
):
    stand, dinner = make.Quota(event=event, size=1), make.Quota(event=event, size=5)
    both = make.TicketType(event=event, quotas=[stand, dinner])
    only_dinner = make.TicketType(event=event, quotas=[dinner])
    apart = make.ticket(event, 5)
    ola, liv, per, ida = actions.register(
        [both, both, only_dinner, apart], "Ola Vik", "Liv Dal", "Per Moe", "Ida Lie",
        by=coordinator, organisation=company,
    )  # fmt: skip
    assert actions.states(ola, liv, per, ida) == [
        "confirmed", "waitlisted", "waitlisted", "confirmed",
    ]  # fmt: skip
    assert standing(app, liv) == (1, [stand.name_en])
    assert standing(app, per) == (2, [])
    actions(delegates.withdraw_delegate, liv, by=coordinator)
    assert actions.states(liv, per) == ["withdrawn", "offered"]


def test_those_who_share_nothing_are_served_past_one_another(
    actions, make, event, company, coordinator
):
    first, second = make.ticket(event, 1), make.ticket(event, 1)
    ola, liv = actions.register(
        [first, second], "Ola Vik", "Liv Dal", by=coordinator, organisation=company
    )
    per, ida = actions.register(
        [first, second], "Per Moe", "Ida Lie", by=coordinator, organisation=company
    )
    actions(delegates.withdraw_delegate, liv, by=coordinator)
    assert actions.states(per, ida) == ["waitlisted", "offered"]


def test_more_places_go_to_those_who_wait_and_fewer_than_held_there_cannot_be(
    actions, full, staff, coordinator, session
):
    quota = session.scalar(select(Quota))
    actions(tickets.resize_quota, quota, 2, by=staff)
    assert actions.states(*full) == ["confirmed", "offered", "waitlisted"]
    with pytest.raises(Refused, match="More places are held"):
        actions(tickets.resize_quota, quota, 1, by=staff)
    actions(tickets.resize_quota, quota, None, by=staff)
    assert actions.states(*full) == ["confirmed", "offered", "offered"]
    with pytest.raises(NotAllowed):
        actions(tickets.resize_quota, quota, 9, by=coordinator)


def test_while_offers_are_paused_staff_offer_by_hand_and_never_out_of_turn(
    actions, full, event, staff, coordinator
):
    ola, liv, per = full
    event.promotion_paused = True
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    with pytest.raises(Refused, match="waits longer"):
        actions(waiting_list.offer_place, per, by=staff)
    with pytest.raises(NotAllowed):
        actions(waiting_list.offer_place, liv, by=coordinator)
    actions(waiting_list.offer_place, liv, by=staff)
    with pytest.raises(Refused, match="Every place"):
        actions(waiting_list.offer_place, per, by=staff)
    with pytest.raises(Refused, match="cannot be done now"):
        actions(waiting_list.offer_place, liv, by=staff)


def test_after_registration_has_closed_nothing_is_offered_by_itself(
    actions, full, event, coordinator, staff
):
    ola, liv, per = full
    after = event.registration_closes_at
    actions(delegates.withdraw_delegate, ola, by=coordinator, now=after)
    assert actions.states(liv) == ["waitlisted"]
    actions(waiting_list.offer_place, liv, by=staff, now=after)
    assert actions.states(liv) == ["offered"]


def test_an_offer_ends_with_the_event_at_the_latest(actions, full, event, coordinator, session):
    event.offer_hours = 24 * 365
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    session.refresh(event)
    assert full[1].offer_expires_at == event.ends_at


def test_an_event_that_is_moved_shortens_the_offers_that_would_outlast_it(
    actions, full, event, coordinator, staff, session
):
    event.offer_hours = 24 * 365
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    sooner = event.ends_at - timedelta(days=2)
    names = ("starts_at", "zone", "place", "country")
    to = Relocation(ends_at=sooner, **{name: getattr(event, name) for name in names})
    actions(events.move_event, event, to, reason="Strike", version=event.version, by=staff)
    session.refresh(full[1])
    assert full[1].offer_expires_at == sooner
    assert actions.history(full[1])[-1] == ("shorten", "offered")
    assert actions.letters_to(full[1].email)[-1].startswith("Answer by ")
    with pytest.raises(Refused, match="This event is over"):
        actions(delegates.accept_offer, full[1], by=coordinator, now=sooner)


def test_who_waits_sees_their_position_and_which_quota_is_full(actions, full, app, coordinator):
    ola, liv, per = full
    names = [quota.name_en for quota in liv.ticket.quotas]
    assert standing(app, liv) == (1, names)
    assert standing(app, per) == (2, names)
    actions(delegates.withdraw_delegate, liv, by=coordinator)
    assert standing(app, per) == (1, names)


def test_who_withdraws_and_registers_again_is_a_new_row_at_the_end(
    actions, full, coordinator, company
):
    ola, liv, per = full
    actions(delegates.withdraw_delegate, liv, by=coordinator)
    [again] = actions.register(ola.ticket, "Liv Dal", by=coordinator, organisation=company)
    assert again.id != liv.id
    assert again.waiting_number == 3


def test_numbers_against_quotas_and_what_is_left_of_each_ticket(actions, full, event, make, app):
    free = make.ticket(event, 4, None)
    boundless = make.ticket(event, None)
    actions.session.commit()
    with app.app_context(), transaction(writing=False):
        places = {ticket.id: each for ticket, each in tickets_of(event.id).items()}
        numbers = quota_numbers(event.id)
    of_full = places[full[0].ticket_id]
    assert (of_full.left, of_full.waiting, of_full.has_room) == (0, 2, False)
    assert (places[free.id].left, places[free.id].has_room) == (4, True)
    assert (places[boundless.id].left, places[boundless.id].has_room) == (None, True)
    first = next(each for each in numbers if each.id == full[0].ticket.quotas[0].id)
    assert (first.size, first.held, first.waiting) == (1, 1, 2)


def test_who_is_kept_back_keeps_those_back_who_wait_for_their_other_places(
    actions, make, event, company, coordinator, staff
):
    dinner, hall = make.Quota(event=event, size=1), make.Quota(event=event, size=1)
    both = make.TicketType(event=event, quotas=[dinner, hall])
    only = {at: make.TicketType(event=event, quotas=[at]) for at in (dinner, hall)}
    names = ["Ola Vik", "Liv Dal", "Per Moe", "Ann Eng", "Ivar Li", "Siv Aas"]
    # Both are full. Then, in this order: for the hall, for dinner, for both, for dinner.
    kinds = [only[dinner], only[hall], only[hall], only[dinner], both, only[dinner]]
    going = actions.register(kinds, *names, by=coordinator, organisation=company)
    actions(tickets.resize_quota, dinner, 100, by=staff)
    assert actions.states(*going) == [
        "confirmed", "confirmed", "waitlisted", "offered", "waitlisted", "waitlisted",
    ]  # fmt: skip


def test_who_is_offered_a_place_reads_its_last_day_when_the_event_moves(
    app, actions, full, event, coordinator, staff, session
):
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    month = timedelta(days=30)
    to = Relocation(
        starts_at=event.starts_at + month, ends_at=event.ends_at + month, zone=event.zone,
        place=event.place, country=event.country,
    )  # fmt: skip
    actions(events.move_event, event, to, reason="Strike", version=event.version, by=staff)
    work(app, session)
    letters = select(OutgoingMail.text).filter_by(recipient=full[1].email)
    text = session.scalars(letters.order_by(OutgoingMail.id.desc())).first()
    assert "Strike" in text
    assert "You have not answered yet." in text


def test_who_waits_for_other_places_does_not_count_in_a_position(
    actions, full, make, event, company, coordinator, app
):
    _ida, siv = actions.register(
        make.ticket(event, 1), "Ida Lie", "Siv Aas", by=coordinator, organisation=company
    )
    assert actions.states(siv) == ["waitlisted"]
    assert standing(app, siv)[0] == 1


def test_who_is_approved_queues_up_behind_those_who_wait_for_a_free_place(
    actions, full, event, company, coordinator, staff
):
    event.promotion_paused = event.needs_approval = True
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    [ida] = actions.register(full[0].ticket, "Ida Lie", by=coordinator, organisation=company)
    actions(delegates.approve_delegate, ida, by=staff)
    assert (actions.states(ida), ida.waiting_number) == (["waitlisted"], 3)


def test_an_event_that_is_moved_leaves_the_offers_of_another_as_long_as_they_were(
    actions, full, make, event, coordinator, staff, session
):
    event.offer_hours = 24 * 365
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    other = make.Event()
    same = {name: getattr(other, name) for name in ("starts_at", "zone", "place", "country")}
    to = Relocation(ends_at=event.ends_at - timedelta(days=2), **same)
    actions(events.move_event, other, to, reason="Strike", version=other.version, by=staff)
    session.refresh(full[1])
    assert full[1].offer_expires_at == event.ends_at


def test_an_event_that_is_cancelled_leaves_the_people_of_another(actions, full, make, staff):
    actions(events.cancel_event, make.Event(), reason="The hall is closed", by=staff)
    assert actions.states(*full) == ["confirmed", "waitlisted", "waitlisted"]


def test_registering_for_one_event_ends_no_offer_at_another(
    actions, full, make, company, coordinator
):
    actions(delegates.withdraw_delegate, full[0], by=coordinator)
    after = full[1].offer_expires_at + timedelta(hours=1)
    elsewhere = make.ticket(make.Event(), 1)
    actions.register(elsewhere, "Ida Lie", by=coordinator, organisation=company, now=after)
    assert actions.states(*full) == ["withdrawn", "offered", "waitlisted"]
