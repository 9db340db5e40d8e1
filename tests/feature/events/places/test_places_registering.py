"""Registering: several people in one go, once, within what the event allows."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.events.service import capacity, delegates, ticket_changes
from portal.models import AuditEvent, Delegate, OutgoingMail, Quota, Registration
from portal.platform.database import transaction


def test_colleagues_get_the_places_there_are_and_the_others_wait_in_order(
    actions, ticket, company, coordinator, session
):
    people = actions.register(ticket, "Ola Vik", "Liv Dal", "Per Moe", "Ida Lie",
                            by=coordinator, organisation=company)  # fmt: skip
    assert actions.states(*people) == ["confirmed", "confirmed", "waitlisted", "waitlisted"]
    assert [person.waiting_number for person in people] == [None, None, 1, 2]
    assert session.scalar(select(Quota.held)) == 2
    assert actions.history(people[2]) == [("register", "waitlisted")]


def test_everybody_gets_a_letter_and_the_coordinator_one_about_all(
    actions, ticket, company, coordinator
):
    actions.register(ticket, "Ola Vik", "Liv Dal", "Per Moe", by=coordinator, organisation=company)
    title = ticket.event.title_en
    assert actions.letters_to("ola.vik@example.org") == [f"You have a place at “{title}”"]
    assert actions.letters_to("per.moe@example.org") == [
        f"You are on the waiting list for “{title}”"
    ]
    assert actions.letters_to(coordinator.email) == [
        f"You registered people of {company.display_name} for “{title}”"
    ]


@pytest.mark.both_databases
def test_no_place_is_given_where_its_lock_would_not_last(app, ticket, session):
    session.commit()
    with (
        app.app_context(),
        transaction(writing=False),
        pytest.raises(RuntimeError, match="that writes"),
    ):
        capacity.lock_event(ticket.event_id)


def test_who_registers_alone_gets_one_letter(actions, ticket, company, coordinator):
    [own] = actions.register(ticket, coordinator, by=coordinator, organisation=company)
    assert own.person_id == coordinator.id
    assert len(actions.letters_to(coordinator.email)) == 1


def test_it_is_one_deed_in_the_audit_trail(actions, ticket, company, coordinator, session):
    actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    told = session.scalars(select(AuditEvent).where(AuditEvent.action.startswith("regist"))).one()
    assert told.organisation_id == company.id
    assert told.on_behalf_of_id is None
    assert told.details["people"] == 2


def test_sent_again_with_the_same_token_it_changes_nothing(
    actions, ticket, company, coordinator, session
):
    first = actions.register(
        ticket, "Ola Vik", by=coordinator, organisation=company, client_token="once"
    )
    again = actions.register(
        ticket, "Ola Vik", by=coordinator, organisation=company, client_token="once"
    )
    assert again == first
    assert session.scalar(select(func.count(Registration.id))) == 1
    assert session.scalar(select(Quota.held)) == 1
    assert len(actions.letters_to("ola.vik@example.org")) == 1


def test_a_token_of_somebody_else_is_turned_away(actions, make, ticket, company, coordinator):
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company, client_token="once")
    other = make.colleague(company, "representative")
    with pytest.raises(Refused, match="sent before"):
        actions.register(ticket, "Liv Dal", by=other, organisation=company, client_token="once")


def test_a_member_registers_themself_and_nobody_else(actions, make, ticket, company):
    member = make.colleague(company, "member")
    actions.register(ticket, member, by=member, organisation=company)
    with pytest.raises(NotAllowed):
        actions.register(ticket, "Ola Vik", by=member, organisation=company)


def test_nobody_registers_for_an_organisation_of_others(actions, make, ticket, coordinator):
    with pytest.raises(Mistake):
        actions.register(ticket, "Ola Vik", by=coordinator, organisation=make.Organisation())


def test_nobody_is_registered_twice(actions, make, ticket, company, coordinator):
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    with pytest.raises(Mistake) as again:
        actions.register(ticket, "Liv Dal", "Ola Vik", by=coordinator, organisation=company)
    assert again.value.field == "people-1-email"
    with pytest.raises(Mistake) as twice:
        actions.register(ticket, "Per Moe", "Per Moe", by=coordinator, organisation=company)
    assert twice.value.field == "people-1-email"


def test_registration_is_open_from_its_first_moment_to_before_its_last(
    actions, make, company, coordinator
):
    opens, closes = clock.now() + timedelta(days=1), clock.now() + timedelta(days=2)
    event = make.Event(registration_opens_at=opens, registration_closes_at=closes)
    ticket = make.ticket(event, 9)
    moment = timedelta(microseconds=1)
    for now in (opens - moment, closes, closes + moment):
        with pytest.raises(Refused, match="Registration"):
            actions.register(ticket, "Ola Vik", by=coordinator, organisation=company, now=now)
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company, now=opens)
    actions.register(ticket, "Liv Dal", by=coordinator, organisation=company, now=closes - moment)


def test_nobody_registers_for_a_draft_and_not_even_staff(actions, make, company, staff):
    ticket = make.ticket(make.Event(draft=True), 9)
    with pytest.raises(Refused, match="not published"):
        actions.register(ticket, "Ola Vik", by=staff, organisation=company)


def test_staff_register_on_behalf_also_when_it_is_closed_but_never_past_the_limit(
    actions, make, company, staff, session
):
    ticket = make.ticket(make.Event(registration_closes_at=clock.now() - timedelta(days=1)), 1)
    people = actions.register(ticket, "Ola Vik", "Liv Dal", by=staff, organisation=company)
    assert actions.states(*people) == ["confirmed", "waitlisted"]
    told = session.scalars(select(AuditEvent).where(AuditEvent.action.startswith("regist"))).one()
    assert told.on_behalf_of_id == company.id


def test_an_organisation_keeps_to_its_maximum(actions, make, company, coordinator, staff):
    ticket = make.ticket(make.Event(max_per_organisation=2), 9)
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    with pytest.raises(Refused, match="at most") as refused:
        actions.register(ticket, "Liv Dal", "Per Moe", by=coordinator, organisation=company)
    assert refused.value.reason.values == {"most": 2, "left": 1}
    actions.register(ticket, "Liv Dal", by=coordinator, organisation=company)
    with pytest.raises(Refused, match="at most"):
        actions.register(ticket, "Per Moe", by=staff, organisation=company)


def test_a_ticket_has_a_maximum_of_its_own(actions, make, event, company, coordinator):
    few, many = make.ticket(event, 9, max_per_organisation=1), make.ticket(event, 9)
    actions.register([few, many], "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    with pytest.raises(Refused, match="at most"):
        actions.register(few, "Per Moe", by=coordinator, organisation=company)


def test_an_event_for_gold_members_is_for_gold_members(actions, make, coordinator, company, staff):
    gold, silver = make.MembershipTier(), make.MembershipTier()
    ticket = make.ticket(make.Event(tiers=[gold]), 9)
    with pytest.raises(Refused, match="other kinds"):
        actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    membership = make.Membership(organisation=company)
    make.MembershipPeriod(membership=membership, tier=silver)
    with pytest.raises(Refused, match="other kinds"):
        actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    actions.register(ticket, "Per Moe", by=staff, organisation=company)
    other = make.Organisation()
    make.MembershipPeriod(membership=make.Membership(organisation=other, number=2), tier=gold)
    boss = make.colleague(other)
    actions.register(ticket, "Liv Dal", by=boss, organisation=other)


def test_a_ticket_for_members_needs_a_membership_that_day(
    actions, make, event, ticket, company, coordinator, staff
):
    theirs, today = make.ticket(event, 9, members_only=True), clock.now().date()
    membership = make.Membership(organisation=company)
    lapsed = {"from_on": today - timedelta(days=900), "to_on": today - timedelta(days=500)}
    make.MembershipPeriod(membership=membership, **lapsed)
    with pytest.raises(Mistake, match="only for members") as refused:
        actions.register(
            [ticket, theirs], "Ola Vik", "Liv Dal", by=coordinator, organisation=company
        )
    assert refused.value.field == "people-1-ticket_id"
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    with pytest.raises(Mistake, match="only for members"):
        actions(ticket_changes.change_ticket, ola, theirs.id, by=coordinator)
    actions.register(theirs, "Per Moe", by=staff, organisation=company)
    make.MembershipPeriod(membership=membership)
    actions.register(theirs, "Liv Dal", by=coordinator, organisation=company)


def test_where_there_is_a_price_a_reference_is_asked_and_the_price_is_kept(
    actions, make, event, company, coordinator
):
    dear = make.ticket(
        event, 9, price_ore=1_250_000, vat_code="standard", needs_purchase_reference=True
    )
    with pytest.raises(Mistake) as without:
        actions.register(dear, "Ola Vik", by=coordinator, organisation=company)
    assert without.value.field == "purchase_reference"
    [ola] = actions.register(
        dear, "Ola Vik", by=coordinator, organisation=company, purchase_reference="PO 77"
    )
    assert (ola.price_ore, ola.currency, ola.vat_code.value) == (1_250_000, "NOK", "standard")


def test_a_ticket_that_is_off_sale_or_of_another_event_is_no_ticket(
    actions, make, event, ticket, company, coordinator, staff
):
    off = make.ticket(event, 9, on_sale=False)
    with pytest.raises(Mistake, match="not given out"):
        actions.register(off, "Ola Vik", by=coordinator, organisation=company)
    actions.register(off, "Ola Vik", by=staff, organisation=company)
    foreign = make.ticket(make.Event(), 9)
    with pytest.raises(Mistake, match="Choose a ticket"):
        actions.register([ticket, foreign], "Liv Dal", "Per Moe", by=staff, organisation=company)


def test_with_approval_nobody_holds_a_place_before_it(
    actions, make, company, coordinator, staff, session
):
    ticket = make.ticket(make.Event(needs_approval=True), 1)
    people = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    assert actions.states(*people) == ["requested", "requested"]
    assert session.scalar(select(Quota.held)) == 0
    for person in people:
        actions(delegates.approve_delegate, person, by=staff)
    assert actions.states(*people) == ["confirmed", "waitlisted"]
    assert session.scalar(select(func.count(Delegate.id))) == 2


def test_an_approval_is_the_staffs_and_so_is_a_refusal(actions, make, company, coordinator, staff):
    ticket = make.ticket(make.Event(needs_approval=True), 1)
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    with pytest.raises(NotAllowed):
        actions(delegates.approve_delegate, ola, by=coordinator)
    with pytest.raises(Mistake, match="why"):
        actions(delegates.reject_delegate, ola, reason=" ", by=staff)
    actions(delegates.reject_delegate, ola, reason="Too few seats", by=staff)
    assert actions.states(ola) == ["rejected"]
    assert ola.closed_reason == "Too few seats"
    assert actions.letters_to("ola.vik@example.org")[-1].startswith("We cannot give you a place")


def test_an_organisation_that_nobody_confirmed_takes_no_place_by_itself(
    actions, make, event, staff, session
):
    unknown = make.Organisation(confirmed_at=None, display_name="Made Up AS")
    boss = make.colleague(unknown, "administrator")
    ticket = make.ticket(event, 2)
    [ola, liv] = actions.register(ticket, "Ola Vik", "Liv Dal", by=boss, organisation=unknown)
    assert actions.states(ola, liv) == ["requested", "requested"]
    assert session.scalar(select(Quota.held)) == 0
    actions(delegates.approve_delegate, ola, by=staff)
    assert actions.states(ola, liv) == ["confirmed", "requested"]
    [per] = actions.register(ticket, "Per Moe", by=staff, organisation=unknown)
    assert actions.states(per) == ["confirmed"]


def test_a_membership_counts_by_the_day_of_the_cluster_wherever_the_event_is(
    actions, make, event, company, coordinator, later
):
    event.zone = "America/Los_Angeles"
    theirs, morning = make.ticket(event, 9, members_only=True), later(24).replace(hour=6)
    make.MembershipPeriod(membership=make.Membership(organisation=company), from_on=morning.date())
    [ola] = actions.register(theirs, "Ola Vik", by=coordinator, organisation=company, now=morning)
    assert actions.states(ola) == ["confirmed"]


def test_the_first_letter_says_what_the_place_costs(
    actions, session, make, event, company, coordinator
):
    ticket = make.ticket(event, 2, price_ore=2500_00, vat_code="standard")
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    text = session.scalars(select(OutgoingMail.text).filter_by(recipient=ola.email)).one()
    assert "The place costs NOK 2,500 excluding VAT." in " ".join(text.split())
