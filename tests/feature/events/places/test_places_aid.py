"""A place worth more than its price is aid: granted with it, and taken back when it is free."""

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Mistake, Refused
from portal.events.service import delegates, ticket_changes, tickets
from portal.events.service.tickets import TicketTerms
from portal.models import AidEntry, AidHold, AidKind, ExchangeRate

REASONS = select(AidEntry.reason).where(AidEntry.kind == AidKind.REVERSED).order_by(AidEntry.id)


@pytest.fixture
def scheme(make, session):
    now = clock.now()
    rate = {"currency": "EUR", "millionths": 10_000_000, "asked_at": now}
    session.add(ExchangeRate(quoted_on=now.date(), **rate))
    return make.AidScheme(key="small", name_en="Small aid", ceiling=5_000_00)


@pytest.fixture
def stand(make, event, scheme):
    """A place on a joint stand, of which 20,000 kroner are aid."""
    return make.ticket(event, 9, name_en="Stand", aid_ore=20_000_00, aid_scheme=scheme)


@pytest.fixture
def known(make, company):
    return make.AidHistory(organisation_id=company.id)


def granted(session, company):
    total = select(func.coalesce(func.sum(AidEntry.cents), 0))
    return session.scalar(total.where(AidEntry.organisation_id == company.id))


def expect_refusal(why):
    """Expect that a company is refused for a reason, and told whom to turn to."""
    return pytest.raises(
        Refused, match="Write to us", check=lambda error: why in error.reason.values["reason"].text
    )


def test_aid_comes_with_the_place_as_long_as_there_is_room(
    actions, session, stand, known, company, coordinator, staff
):
    [ola, liv] = actions.register(stand, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    assert granted(session, company) == 4_000_00
    with expect_refusal("has room for"):
        actions.register(stand, "Per Moe", by=coordinator, organisation=company)
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    assert granted(session, company) == 2_000_00
    actions(delegates.cancel_delegate, liv, reason="The stand is smaller.", by=staff)
    assert granted(session, company) == 0
    assert session.scalars(REASONS).all() == ["The place was given back."] * 2


def test_another_ticket_is_other_aid(
    actions, make, session, event, stand, known, company, coordinator
):
    plain = make.ticket(event, 9, name_en="Visitor")
    [ola] = actions.register(plain, "Ola Vik", by=coordinator, organisation=company)
    assert granted(session, company) == 0
    actions(ticket_changes.change_ticket, ola, stand.id, by=coordinator)
    assert granted(session, company) == 2_000_00
    actions(ticket_changes.change_ticket, ola, plain.id, by=coordinator)
    assert granted(session, company) == 0
    assert session.scalars(REASONS).all() == ["The ticket was changed."]


def test_a_cancelled_event_takes_back_every_krone_and_says_why(
    actions, browser, session, event, stand, known, company, coordinator, make
):
    session.scalars(select(ExchangeRate)).one().millionths = 11_734_500
    actions.register(stand, "Ola Vik", by=coordinator, organisation=company)
    browser.sign_in(make.staff("administrator"))
    part = {"amount": "5000", "reason": "A smaller stand."}
    browser.fill("aid.take_back", part, id=session.scalars(select(AidEntry.id)).one())
    browser.fill("events.cancel_event", {"reason": "The fair is off."}, slug=event.slug)
    assert session.scalars(REASONS).all() == ["A smaller stand.", "The event was cancelled."]
    assert sum(session.scalars(select(AidEntry.amount))) == 0


def test_a_company_declares_before_somebody_is_registered_again(
    browser, make, session, stand, known, company, staff
):
    gone = make.delegate(stand, "withdrawn", organisation=company)
    browser.sign_in(staff)
    page = browser.fill("events.reinstate", {}, expect=422, id=gone.id)
    assert "Ask the company first" in page.select_one("#declares-error").text
    assert granted(session, company) == 0
    browser.fill("events.reinstate", {"declares": "y"}, id=gone.id)
    assert granted(session, company) == 2_000_00


def test_nothing_is_given_before_earlier_aid_is_known(actions, stand, company, coordinator):
    with expect_refusal("Nobody has confirmed yet"):
        actions.register(stand, "Ola Vik", by=coordinator, organisation=company)


@pytest.mark.both_databases
def test_an_offered_place_holds_room_until_it_is_answered(
    actions, make, session, event, scheme, known, company, coordinator, staff
):
    stand = make.ticket(event, 1, name_en="Stand", aid_ore=20_000_00, aid_scheme=scheme)
    first = make.delegate(stand)
    [liv] = actions.register(stand, "Liv Dal", by=coordinator, organisation=company)
    actions(delegates.cancel_delegate, first, reason="He is ill.", by=staff)
    assert session.scalar(select(AidHold.cents)) == 2_000_00
    actions(delegates.accept_offer, liv, by=coordinator)
    assert (session.scalar(select(AidHold.cents)), granted(session, company)) == (None, 2_000_00)


def test_a_place_is_offered_though_its_aid_does_not_fit_yet(
    actions, make, session, event, scheme, known, company, coordinator, staff
):
    stand = make.ticket(event, 1, name_en="Stand", aid_ore=60_000_00, aid_scheme=scheme)
    first = make.delegate(stand)
    [liv] = actions.register(stand, "Liv Dal", by=coordinator, organisation=company)
    actions(delegates.cancel_delegate, first, reason="He is ill.", by=staff)
    assert session.scalar(select(AidHold.cents)) is None
    with expect_refusal("has room for"):
        actions(delegates.accept_offer, liv, by=coordinator)


def edit(actions, ticket, by, **more):
    kept = {"aid_ore": ticket.aid_ore, "aid_scheme_id": ticket.aid_scheme_id}
    quota_ids = tuple(quota.id for quota in ticket.quotas)
    terms = TicketTerms(name_en="Stand", name_nb="Stand", quota_ids=quota_ids, **(kept | more))
    actions(tickets.edit_ticket, ticket, terms, version=ticket.version, by=by)


def test_an_offered_place_is_granted_with_the_aid_that_was_held(
    actions, make, session, event, scheme, known, company, coordinator, staff
):
    stand = make.ticket(event, 1, aid_ore=20_000_00, aid_scheme=scheme)
    first = make.delegate(stand)
    [liv] = actions.register(stand, "Liv Dal", by=coordinator, organisation=company)
    actions(delegates.cancel_delegate, first, reason="He is ill.", by=staff)
    for other in ({"aid_ore": 40_000_00}, {"aid_scheme_id": make.AidScheme(key="other").id}):
        with pytest.raises(Mistake, match="Companies wait"):
            edit(actions, stand, staff, **other)
    edit(actions, stand, staff, on_sale=False)
    actions(delegates.accept_offer, liv, by=coordinator)
    edit(actions, stand, staff, aid_ore=40_000_00)
    assert granted(session, company) == 2_000_00


@pytest.mark.parametrize("state", ["requested", "waitlisted"])
def test_a_ticket_does_not_become_aid_to_who_declared_nothing(
    actions, make, event, scheme, staff, state
):
    plain = make.ticket(event, 0)
    make.guest(plain, state)
    waiter = make.delegate(plain, state)
    aid = {"aid_ore": 20_000_00, "aid_scheme_id": scheme.id}
    with pytest.raises(Mistake, match="Companies wait"):
        edit(actions, plain, staff, **aid)
    actions(delegates.withdraw_delegate, waiter, by=staff)
    edit(actions, plain, staff, **aid)
