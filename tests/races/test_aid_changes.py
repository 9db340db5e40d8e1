"""Aid is held, granted or taken back while another changes the grant or the company."""

from contextlib import nullcontext

import pytest
from sqlalchemy import func, select

from portal.aid.service import ledger
from portal.aid.service.valuation import AidValue
from portal.core.errors import Mistake
from portal.events.service import (
    delegates,
    events,
    place_aid,
    ticket_changes,
    tickets,
    waiting_list,
)
from portal.events.service.registrations import Attendee, Booking, register_delegates
from portal.initiatives.service import requests
from portal.members.merges import service as merges
from portal.members.organisations.service import affiliations
from portal.models import (
    Affiliation,
    AidEntry,
    AidHold,
    AidKind,
    AidNotice,
    Delegate,
    ExchangeRate,
    HelpState,
    MergeRecord,
)
from portal.platform import audit
from portal.programmes.queries.support import unused_aid
from portal.programmes.service import (
    support,
)
from tests.factories.base import days
from tests.races.concurrency import deed

pytestmark = pytest.mark.on_postgresql


@pytest.fixture
def staff(make):
    return make.staff("administrator")


def test_a_grant_is_registered_with_what_is_left_of_it(overlap, session, make, staff):
    entry = make.AidEntry(kind=AidKind.GRANTED, cents=100_00)
    notice = AidNotice(entry=entry, register_due_on=days(3).date())
    session.add(notice)
    back = deed(staff, ledger.take_back, entry, 60_00, reason="Not used.")
    register = deed(staff, ledger.note_registered, notice, days(0).date(), reference="R-1")
    overlap(back, register, after=(ledger, "ask_for_correction"))
    assert notice.registered_cents == 40_00


def test_a_grant_is_taken_back_in_two_halves_to_the_last_cent(overlap, make, staff, session):
    entry = make.AidEntry(cents=1_01, amount=10_00, currency="NOK")

    def take_half(entry, **by) -> None:
        ledger.take_back(entry, ledger.cents_of(entry, 5_00), amount=5_00, reason="Half.", **by)

    half = deed(staff, take_half, entry)
    overlap(half, half, after=(audit, "record"))
    assert session.scalar(select(func.sum(AidEntry.cents))) == 0


@pytest.fixture
def help_with_aid(session, make):
    """Return help that was agreed, and its line in the ledger."""
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": days(0)}
    session.add(ExchangeRate(quoted_on=days(0).date(), **rate))
    company, scheme = make.MembershipPeriod().membership.organisation, make.AidScheme()
    make.AidHistory(organisation_id=company.id)
    agreed = make.HelpRequest(
        item=make.CatalogueItem(scheme_id=scheme.id, worth_ore=100_00), organisation=company,
        asked_by=make.colleague(company), state=HelpState.AGREED, aid_ore=300_00,
    )  # fmt: skip
    about = {"about_type": agreed.__tablename__, "about_id": agreed.id}
    granted = {"kind": AidKind.GRANTED, "cents": 30_00, "amount": 300_00, "currency": "NOK"}
    return agreed, make.AidEntry(organisation=company, scheme=scheme, **granted, **about)


def test_help_is_withdrawn_while_more_of_it_is_agreed(overlap, make, staff, help_with_aid):
    agreed, _entry = help_with_aid
    asked = make.HelpRequest(item=agreed.item, organisation=agreed.organisation)
    withdraw = deed(agreed.asked_by, requests.withdraw_request, agreed)
    overlap(
        withdraw, deed(staff, requests.agree_to_request, asked, 3), after=(ledger, "lock_scheme")
    )
    assert (agreed.state, asked.state) == ("withdrawn", "agreed")


@pytest.fixture
def delegate_with_aid(make):
    """Return somebody with a place that is aid, and its line in the ledger."""
    company, scheme = make.Organisation(), make.AidScheme()
    ticket = make.ticket(make.Event(), aid_ore=300_00, aid_scheme_id=scheme.id)
    person = make.colleague(company, "member")
    delegate = make.delegate(ticket, organisation=company, person=person, email=person.email)
    about = {"about_type": delegate.__tablename__, "about_id": delegate.id}
    granted = {"kind": AidKind.GRANTED, "cents": 30_00}
    return delegate, make.AidEntry(organisation=company, scheme=scheme, **granted, **about)


@pytest.mark.parametrize(
    ("what", "withdraw"),
    [
        ("help_with_aid", requests.withdraw_request),
        ("delegate_with_aid", delegates.withdraw_delegate),
    ],
)
def test_what_is_withdrawn_gives_back_the_rest_of_its_aid(
    request, overlap, session, make, staff, what, withdraw
):
    row, entry = request.getfixturevalue(what)
    part = deed(staff, ledger.take_back, entry, 10_00, reason="Too much.")
    overlap(part, deed(make.colleague(row.organisation), withdraw, row), after=(audit, "record"))
    assert (row.state, session.scalar(select(func.sum(AidEntry.cents)))) == ("withdrawn", 0)


@pytest.mark.parametrize("name", ["withdraw", "cancel_event"])
def test_a_place_with_aid_ends_while_its_holder_leaves(
    overlap, session, staff, make, delegate_with_aid, name
):
    delegate, entry = delegate_with_aid
    role = session.scalar(select(Affiliation).filter_by(person_id=delegate.person_id))
    end = {
        "withdraw": deed(make.colleague(entry.organisation), delegates.withdraw_delegate, delegate),
        "cancel_event": deed(staff, events.cancel_event, delegate.event, reason="Storm."),
    }[name]
    overlap(end, deed(staff, affiliations.end_affiliation, role), after=(ledger, "lock_scheme"))
    assert role.ends_at is not None
    assert session.scalar(select(func.sum(AidEntry.cents))) == 0


@pytest.fixture
def ticket_with_aid(session, make):
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": days(0)}
    session.add(ExchangeRate(quoted_on=days(0).date(), **rate))
    return make.ticket(make.Event(), 1, aid_ore=300_00, aid_scheme_id=make.AidScheme().id)


@pytest.fixture(params=["merge", "leave"])
def changing(request, session, make, staff):
    """Return somebody of a company, and the deed that merges it or ends their role."""
    company = make.Organisation()
    make.AidHistory(organisation_id=company.id)
    person = make.colleague(company, "member")
    who = {"organisation": company, "person": person, "email": person.email}
    if request.param == "leave":
        role = session.scalar(select(Affiliation).filter_by(person_id=person.id))
        return who, deed(staff, affiliations.end_affiliation, role)
    pair = {"kept_organisation_id": make.Organisation().id, "lost_organisation_id": company.id}
    proposal = MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=staff.id)
    session.add(proposal)
    return who, deed(make.staff("membership"), merges.approve_merge, proposal)


@pytest.mark.parametrize("name", ["cancel", "resize", "by_hand", "job"])
def test_a_place_with_aid_is_offered_while_the_company_changes(
    overlap, session, make, staff, ticket_with_aid, changing, name
):
    (who, change), ticket = changing, ticket_with_aid
    holder = make.guest(ticket) if name in {"cancel", "resize"} else None
    waiting = make.delegate(ticket, "waitlisted", **who)
    if name == "by_hand":
        ticket.event.registration_closes_at = days(-1)

    def job(event, *, actor, now) -> None:
        waiting_list.offer_free_places(event, now=now)

    offer = {
        "cancel": deed(staff, delegates.cancel_delegate, holder, reason="Ill."),
        "resize": deed(staff, tickets.resize_quota, ticket.quotas[0], 2),
        "by_hand": deed(staff, waiting_list.offer_place, waiting),
        "job": deed(staff, job, ticket.event),
    }[name]
    overlap(offer, change, after=(AidValue, "of"))
    assert waiting.state == "offered"
    assert session.scalar(select(func.sum(AidHold.cents))) == 30_00


def test_a_registration_passes_an_offer_with_aid_on_while_the_company_changes(
    overlap, session, make, staff, ticket_with_aid, changing
):
    (who, change), ticket = changing, ticket_with_aid
    make.delegate(ticket, "offered").offer_expires_at = days(-1)
    waiting = make.delegate(ticket, "waitlisted", **who)
    newcomer = Attendee(name="Kari Nes", email="kari@example.org", ticket_id=ticket.id)
    booking = Booking(organisation_id=make.Organisation().id, client_token="a", people=(newcomer,))
    overlap(
        deed(staff, register_delegates, ticket.event, booking),
        change,
        after=(ledger.AidValue, "of"),
    )
    assert waiting.state == "offered"
    assert session.scalar(select(func.sum(AidHold.cents))) == 30_00


@pytest.mark.parametrize("waits", [0, 1])
def test_a_company_registers_while_it_is_merged_with_one_that_waits_for_aid(
    overlap, session, make, staff, ticket_with_aid, waits
):
    ticket, both = ticket_with_aid, [make.Organisation(), make.Organisation()]
    make.guest(ticket)
    make.delegate(ticket, "waitlisted", organisation=both[waits])
    pair = {"kept_organisation_id": both[0].id, "lost_organisation_id": both[1].id}
    proposal = MergeRecord(**pair, counted={}, moved={}, reason="So.", proposed_by_id=staff.id)
    session.add(proposal)
    newcomer = Attendee(name="Kari Nes", email="kari@example.org", ticket_id=ticket.id)
    booking = Booking(organisation_id=both[1 - waits].id, client_token="a", people=(newcomer,))
    merge = deed(make.staff("membership"), merges.approve_merge, proposal)
    overlap(
        deed(staff, register_delegates, ticket.event, booking),
        merge,
        after=(place_aid, "lock_companies"),
    )
    waiting = select(Delegate.organisation_id).filter_by(state="waitlisted")
    assert session.scalars(waiting).all() == [both[0].id] * 2


def test_a_ticket_is_changed_to_one_with_aid_while_the_company_changes(
    overlap, session, make, staff, ticket_with_aid, changing
):
    who, change = changing
    delegate = make.delegate(make.ticket(ticket_with_aid.event), **who)
    to_aid = deed(staff, ticket_changes.change_ticket, delegate, ticket_with_aid.id)
    overlap(to_aid, change, after=(ticket_changes, "add_change"))
    assert delegate.ticket == ticket_with_aid
    assert session.scalar(select(func.sum(AidEntry.cents))) == 30_00


@pytest.mark.parametrize(("cents", "left"), [(140_00, 0), (140_01, 140_00)])
def test_unused_aid_is_taken_from_what_is_left(overlap, session, make, staff, cents, left):
    place = make.Participation(state="left_early", left_on=days(0).date())
    about = {"about_type": place.__tablename__, "about_id": place.id}
    granted = {"organisation": place.organisation, "kind": AidKind.GRANTED, "cents": 100_00}
    entry, _other = (make.AidEntry(**granted, **about) for _each in range(2))

    def settle(place, *, actor, now) -> None:
        unused = unused_aid(place.id, actor=actor)
        support.take_back_unused(unused, cents, reason="Left.", actor=actor, now=now)

    part = deed(staff, ledger.take_back, entry, 60_00, reason="Too much.")
    with pytest.raises(Mistake) if left else nullcontext():
        overlap(part, deed(staff, settle, place), after=(audit, "record"))
    assert session.scalar(select(func.sum(AidEntry.cents))) == left
