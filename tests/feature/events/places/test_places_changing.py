"""Another name, another ticket, back again after the end: the place stays counted throughout."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.events.service import delegates, messages, ticket_changes
from portal.events.service.delegates import Substitute
from portal.models import Delegate, OutgoingMail, PersonState, Quota

LIV = Substitute(name="Liv Dal", email="Liv.Dal@example.org", phone="+47 900 00 000")


@pytest.fixture
def ola(actions, ticket, company, coordinator):
    [delegate] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    return delegate


def held(session):
    return list(session.scalars(select(Quota.held).order_by(Quota.position, Quota.id)))


def test_a_colleague_takes_the_place_which_is_never_free(actions, make, ola, coordinator, session):
    known = make.Person(email="liv.dal@example.org", name="Liv Dal")
    actions(delegates.substitute_delegate, ola, LIV, by=coordinator)
    assert (ola.name, ola.email, ola.replaced_name) == ("Liv Dal", "liv.dal@example.org", "Ola Vik")
    assert ola.person_id == known.id
    assert held(session) == [1]
    assert actions.history(ola) == [("register", "confirmed"), ("substitute", "confirmed")]
    assert actions.letters_to("ola.vik@example.org")[-1].startswith("A colleague comes")
    assert actions.letters_to("liv.dal@example.org")[-1].startswith("You have a place")


def test_only_who_binds_the_organisation_gives_a_place_to_another(
    actions, make, ola, company, coordinator
):
    member = make.colleague(company, "member", email="member@example.org")
    ola.person = member
    with pytest.raises(NotAllowed):
        actions(delegates.substitute_delegate, ola, LIV, by=member)


def test_a_colleague_who_is_registered_already_takes_no_second_place(
    actions, ola, ticket, coordinator, company
):
    actions.register(ticket, "Liv Dal", by=coordinator, organisation=company)
    with pytest.raises(Mistake, match="already"):
        actions(delegates.substitute_delegate, ola, LIV, by=coordinator)


def test_a_place_that_is_waited_for_is_no_place_to_give(actions, ola, ticket, coordinator, company):
    actions.register(ticket, "Ida Lie", by=coordinator, organisation=company)
    [waiting] = actions.register(ticket, "Per Moe", by=coordinator, organisation=company)
    with pytest.raises(Refused, match="confirmed place"):
        actions(delegates.substitute_delegate, waiting, LIV, by=coordinator)


def test_nothing_changes_after_the_event(actions, ola, event, coordinator):
    after = event.ends_at
    with pytest.raises(Refused, match="over"):
        actions(delegates.substitute_delegate, ola, LIV, by=coordinator, now=after)
    with pytest.raises(Refused, match="over"):
        actions(delegates.withdraw_delegate, ola, by=coordinator, now=after)
    actions(
        delegates.substitute_delegate, ola, LIV, by=coordinator, now=after - timedelta(seconds=1)
    )


def test_a_name_is_mended_without_becoming_another(actions, ola, coordinator):
    actions(
        delegates.correct_details, ola, by=coordinator, name="Ola Vikø", phone="", title="Engineer"
    )
    assert (ola.name, ola.title, ola.email) == ("Ola Vikø", "Engineer", "ola.vik@example.org")
    assert actions.history(ola) == [("register", "confirmed")]


def test_another_ticket_takes_its_places_before_the_old_are_let_go(
    actions, make, ola, event, coordinator, session
):
    other = make.ticket(event, 1, price_ore=90_000, vat_code="standard")
    actions(ticket_changes.change_ticket, ola, other.id, by=coordinator)
    assert ola.ticket_id == other.id
    assert ola.price_ore == 90_000
    assert sorted(held(session)) == [0, 1]
    assert actions.history(ola)[-1] == ("change_ticket", "confirmed")


def test_a_full_ticket_is_no_way_around_and_the_old_one_stays(
    actions, make, ola, event, company, coordinator, session
):
    other = make.ticket(event, 1)
    actions.register(other, "Ida Lie", by=coordinator, organisation=company)
    with pytest.raises(Refused, match="You keep the ticket"):
        actions(ticket_changes.change_ticket, ola, other.id, by=coordinator)
    assert actions.states(ola) == ["confirmed"]
    assert held(session) == [1, 1]


def test_changing_a_ticket_passes_nobody_who_waits(
    actions, make, ola, event, company, coordinator, session
):
    other = make.ticket(event, 1)
    ida, per = actions.register(other, "Ida Lie", "Per Moe", by=coordinator, organisation=company)
    event.promotion_paused = True
    actions(delegates.withdraw_delegate, ida, by=coordinator)
    with pytest.raises(Refused, match="others wait"):
        actions(ticket_changes.change_ticket, ola, other.id, by=coordinator)


def test_what_the_old_ticket_lets_go_is_offered_on(
    actions, make, ola, ticket, event, company, coordinator
):
    ida, per = actions.register(ticket, "Ida Lie", "Per Moe", by=coordinator, organisation=company)
    actions(ticket_changes.change_ticket, ola, make.ticket(event, 3).id, by=coordinator)
    assert actions.states(ida, per) == ["confirmed", "offered"]


def test_who_waits_keeps_their_ticket(actions, make, ola, ticket, event, company, coordinator):
    other = make.ticket(event, 3)
    ida, per = actions.register(ticket, "Ida Lie", "Per Moe", by=coordinator, organisation=company)
    with pytest.raises(Refused, match="can be changed"):
        actions(ticket_changes.change_ticket, per, other.id, by=coordinator)


def test_a_dearer_ticket_asks_for_a_reference(actions, make, ola, event, coordinator):
    dear = make.ticket(event, 3, price_ore=100, vat_code="zero", needs_purchase_reference=True)
    with pytest.raises(Mistake) as without:
        actions(ticket_changes.change_ticket, ola, dear.id, by=coordinator)
    assert without.value.field == "purchase_reference"
    actions(ticket_changes.change_ticket, ola, dear.id, by=coordinator, purchase_reference="PO 9")
    assert ola.registration.purchase_reference == "PO 9"


def test_what_ended_stays_ended_and_comes_back_as_a_new_row_in_turn(
    actions, make, company, coordinator, staff, session, event
):
    ticket = make.ticket(event, 1)
    ola, liv = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    actions(delegates.cancel_delegate, ola, reason="By mistake", by=staff)
    with pytest.raises(NotAllowed):
        actions(delegates.reinstate_delegate, ola, by=coordinator)
    actions(delegates.reinstate_delegate, ola, by=staff)
    actions(delegates.reinstate_delegate, ola, by=staff)
    again = session.scalars(
        select(Delegate).where(Delegate.email == ola.email, Delegate.id != ola.id)
    ).one()
    assert actions.states(ola, liv, again) == ["cancelled", "offered", "waitlisted"]
    assert again.registration.registered_by == coordinator  # who has to hear of it, and pays
    with pytest.raises(Refused, match="has not ended"):
        actions(delegates.reinstate_delegate, again, by=staff)


def test_a_delegate_without_a_company_role_may_withdraw_themself(
    actions, make, ticket, company, coordinator, session
):
    member = make.colleague(company, "member")
    [own] = actions.register(ticket, member, by=coordinator, organisation=company)
    actions(delegates.withdraw_delegate, own, by=member)
    assert actions.states(own) == ["withdrawn"]
    with pytest.raises(Refused, match="cannot be done now"):
        actions(delegates.withdraw_delegate, own, by=member)
    assert held(session) == [0]
    assert session.scalar(select(func.count(Delegate.id))) == 1
    stranger = make.colleague(make.Organisation(), "administrator")
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    with pytest.raises(NotAllowed):
        actions(delegates.withdraw_delegate, ola, by=stranger)


def test_a_place_that_is_given_twice_to_one_colleague_is_given_once(actions, ola, coordinator):
    for _press in range(2):
        actions(delegates.substitute_delegate, ola, LIV, by=coordinator)
    [letter] = actions.letters_to("liv.dal@example.org")
    assert letter.startswith("You have a place")
    assert ola.replaced_name == "Ola Vik"


def test_who_is_registered_again_is_written_to_in_the_language_of_before(
    actions, ticket, company, coordinator, staff
):
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company, language="nb")
    actions(delegates.cancel_delegate, ola, reason="By mistake", by=staff)
    actions(delegates.reinstate_delegate, ola, by=staff)
    first, _cancelled, again = actions.letters_to(ola.email)
    assert again == first


def test_a_reference_for_a_new_ticket_is_not_put_on_the_invoice_of_colleagues(
    actions, make, event, company, coordinator
):
    stand, dear = (make.ticket(event, 3, price_ore=ore, vat_code="zero") for ore in (100, 900))
    ola, liv = actions.register(
        stand, "Ola Vik", "Liv Dal", by=coordinator, organisation=company,
        purchase_reference="PO 1", note="No nuts",
    )  # fmt: skip
    actions(ticket_changes.change_ticket, ola, dear.id, by=coordinator, purchase_reference="PO 2")
    his, hers = ola.registration, liv.registration
    assert (his.purchase_reference, hers.purchase_reference) == ("PO 2", "PO 1")
    for name in ("organisation_id", "registered_by_id", "created_at", "note", "language"):
        assert getattr(his, name) == getattr(hers, name)
    for ticket, reference in ((stand, "PO 3"), (dear, "")):
        actions(
            ticket_changes.change_ticket,
            ola,
            ticket.id,
            by=coordinator,
            purchase_reference=reference,
        )
        assert (ola.registration, his.purchase_reference) == (his, "PO 3")


def test_places_that_stayed_behind_in_a_merge_count_with_those_of_the_survivor(
    actions, make, event, company, staff
):
    stand, plain = make.ticket(event, 9, max_per_organisation=1), make.ticket(event, 9)
    merged = make.Organisation(merged_into_id=company.id)
    make.delegate(stand, organisation=company)
    ended = make.delegate(stand, "cancelled", organisation=merged)
    visitor = make.delegate(plain, organisation=merged)
    with pytest.raises(Mistake, match="at most"):
        actions(delegates.reinstate_delegate, ended, by=staff)
    with pytest.raises(Mistake, match="at most"):
        actions(ticket_changes.change_ticket, visitor, stand.id, by=staff)


def test_the_copy_of_a_message_names_only_who_got_it(
    actions, make, session, event, ticket, company, coordinator, staff
):
    blocked = make.Person(name="Liv Dal", email="liv.dal@example.org")
    ola, liv = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    liv.person, blocked.state = blocked, PersonState.BLOCKED
    actions(messages.message_delegates, event, [ola.id, liv.id], subject="ID", text="Hi", by=staff)
    copies = select(OutgoingMail.text).where(OutgoingMail.text.contains("This is what we wrote"))
    (copy,) = session.scalars(copies)
    assert "Ola Vik" in copy
    assert "Liv Dal" not in copy


def test_who_has_had_a_message_gets_no_copy_when_it_is_sent_again(
    actions, session, event, ticket, company, coordinator, staff
):
    own, other = actions.register(
        ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company
    )
    own.person, own.email = coordinator, coordinator.email
    words = {"subject": "Coats", "text": "It is cold."}
    holders = ["liv@nordlys.example", "per@nordlys.example"]
    for address in holders:
        other.email = address
        actions(messages.message_delegates, event, [own.id, other.id], **words, by=staff)
    readers = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("Coats"))
    assert sorted(session.scalars(readers)) == sorted([coordinator.email, *holders])
