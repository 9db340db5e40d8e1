"""What staff do with an event: from its draft to its end, with everybody told."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.core.errors import Clash, Mistake, NotAllowed, Refused
from portal.events.service import (
    delegates,
    events as service,
    messages,
    notifications,
    ticket_changes,
    tickets,
)
from portal.events.service.duplicates import duplicate_event
from portal.events.service.events import EventTerms, Relocation
from portal.events.service.tickets import QuotaTerms, TicketTerms
from portal.models import AuditEvent, Event, Job, OutgoingMail, Quota, TicketType
from portal.platform import jobs


def terms(event_or_contact, **more):
    """Return the terms of an event as it stands, or new ones with a contact."""
    if isinstance(event_or_contact, Event):
        names = [name for name in EventTerms.__dataclass_fields__ if name != "tier_ids"]
        given = {name: getattr(event_or_contact, name) for name in names}
        return EventTerms(**(given | more))
    now = clock.now()
    return EventTerms(
        **{
            "title_en": "IBC 2027",
            "title_nb": "IBC 2027",
            "place": "RAI Amsterdam",
            "country": "NL",
            "zone": "Europe/Amsterdam",
            "starts_at": now + timedelta(days=100),
            "ends_at": now + timedelta(days=104),
            "contact_id": event_or_contact.id,
            "registration_opens_at": now,
            "registration_closes_at": now + timedelta(days=80),
        }
        | more
    )


def moved(event, **more):
    given = {
        name: getattr(event, name) for name in ("starts_at", "ends_at", "zone", "place", "country")
    }
    return Relocation(**(given | more))


def work(app, session):
    session.commit()
    with app.app_context():
        jobs.drain()
    assert session.scalars(select(Job.error).where(Job.error != "")).all() == []


def test_an_event_from_draft_to_published(actions, staff, session):
    event = actions(service.make_event, None, terms(staff), by=staff)
    assert (event.state.value, event.slug) == ("draft", "ibc-2027")
    with pytest.raises(Refused, match="Add a ticket"):
        actions(service.publish_event, event, by=staff)
    quota = actions(
        tickets.add_quota, event, QuotaTerms(name_en="Stand", name_nb="Stand", size=4), by=staff
    )
    actions(
        tickets.add_ticket,
        event,
        TicketTerms(name_en="Delegate", name_nb="Delegat", quota_ids=(quota.id,)),
        by=staff,
    )
    with pytest.raises(Refused, match="in a sentence"):
        actions(service.publish_event, event, by=staff)
    complete = terms(event, standfirst_en="We meet.", standfirst_nb="Vi møtes.")
    actions(service.edit_event, event, complete, version=event.version, by=staff)
    actions(service.publish_event, event, by=staff)
    assert event.state.value == "published"
    assert event.published_at is not None
    told = select(AuditEvent.action).where(AuditEvent.subject_id == event.id)
    assert list(session.scalars(told.order_by(AuditEvent.seq))) == [
        "event.made", "event.quota_added", "event.ticket_added", "event.edited", "event.published",
    ]  # fmt: skip


def test_only_events_staff_do_any_of_it(actions, make, event, ticket, coordinator):
    others = make.staff("programmes")
    for by in (others, coordinator):
        with pytest.raises(NotAllowed):
            actions(service.make_event, None, terms(by), by=by)
        with pytest.raises(NotAllowed):
            actions(service.cancel_event, event, reason="No", by=by)
        with pytest.raises(NotAllowed):
            actions(service.move_event, event, moved(event), reason="", version=1, by=by)
        with pytest.raises(NotAllowed):
            actions(tickets.remove_ticket, ticket, by=by)


@pytest.mark.parametrize(
    ("wrong", "field"),
    [
        ({"ends_at": datetime(2020, 1, 1, tzinfo=UTC)}, "ends_at"),
        ({"registration_closes_at": datetime(2020, 1, 1, tzinfo=UTC)}, "registration_closes_at"),
        ({"registration_closes_at": datetime(2099, 1, 1, tzinfo=UTC)}, "registration_closes_at"),
    ],
)
def test_dates_are_in_order(actions, staff, wrong, field):
    with pytest.raises(Mistake) as refused:
        actions(service.make_event, None, terms(staff, **wrong), by=staff)
    assert refused.value.field == field


def test_two_who_edit_at_once_lose_nothing(actions, event, staff):
    version = event.version
    actions(service.edit_event, event, terms(event, show="NAB"), version=version, by=staff)
    with pytest.raises(Clash):
        actions(service.edit_event, event, terms(event, show="ISE"), version=version, by=staff)


def test_when_and_where_of_a_published_event_only_move(actions, event, staff):
    later = terms(event, ends_at=event.ends_at + timedelta(days=1))
    with pytest.raises(Mistake, match="Move the event"):
        actions(service.edit_event, event, later, version=event.version, by=staff)


def test_an_event_that_moves_tells_everybody_once_and_calendars_too(
    actions, app, event, ticket, company, coordinator, staff, session
):
    [own, ola] = actions.register(
        ticket, coordinator, "Ola Vik", by=coordinator, organisation=company
    )
    began = event.starts_at
    to = moved(
        event, starts_at=began + timedelta(days=2), ends_at=event.ends_at + timedelta(days=2)
    )
    actions(service.move_event, event, to, reason="Strike", version=event.version, by=staff)
    assert (event.sequence, event.previous_starts_at) == (1, began)
    work(app, session)
    work(app, session)
    assert actions.letters_to("ola.vik@example.org")[-1] == f"“{event.title_en}” has moved"
    about_it = select(func.count()).where(OutgoingMail.subject.contains("has moved"))
    assert session.scalar(about_it) == 3
    assert session.scalar(about_it.where(OutgoingMail.text.contains("Why: Strike"))) == 3
    assert actions.states(own, ola) == ["confirmed", "confirmed"]
    with pytest.raises(Refused, match="Time, town and address are the same"):
        actions(service.move_event, event, to, reason="", version=event.version, by=staff)


def test_a_move_reaches_more_people_than_are_told_at_once(
    actions, app, make, event, ticket, staff, session, monkeypatch
):
    monkeypatch.setattr(notifications, "AT_ONCE", 1)
    company = make.Organisation()
    bosses = [make.colleague(company) for _ in range(2)]
    places = [make.delegate(ticket, organisation=company, registered_by=boss) for boss in bosses]
    to = moved(event, place="Voss")
    actions(service.move_event, event, to, reason="Strike", version=event.version, by=staff)
    work(app, session)
    for reader in (*places, *bosses):
        assert actions.letters_to(reader.email) == [f"“{event.title_en}” has moved"]


def test_no_event_is_moved_into_the_past_but_one_that_has_begun_may_end_later(
    actions, event, staff
):
    before = moved(
        event, starts_at=clock.now() - timedelta(days=2), ends_at=clock.now() - timedelta(days=1)
    )
    with pytest.raises(Mistake, match="That has passed already") as refused:
        actions(service.move_event, event, before, reason="Slip", version=event.version, by=staff)
    assert refused.value.field == "starts_at"
    longer = moved(event, ends_at=event.ends_at + timedelta(hours=2))
    running = event.starts_at + timedelta(minutes=5)
    actions(service.move_event, event, longer, reason="Encore", version=event.version, by=staff,
          now=running)  # fmt: skip
    assert event.ends_at == longer.ends_at


def test_an_earlier_date_closes_no_registration_that_is_open(actions, event, staff, session):
    now = clock.now()
    event.registration_closes_at = event.offers_end_at = closes = now + timedelta(days=5)
    session.commit()
    for days, left in ((10, closes), (3, now + timedelta(days=3))):
        starts = now + timedelta(days=days)
        to = moved(event, starts_at=starts, ends_at=starts + timedelta(days=1))
        actions(service.move_event, event, to, reason="Hall", version=event.version, by=staff)
        assert (event.registration_closes_at, event.offers_end_at) == (left, left)


def test_a_cancelled_event_has_nobody_in_it_and_everybody_knows_why(
    actions, app, event, ticket, company, coordinator, staff, session
):
    people = actions.register(
        ticket, "Ola Vik", "Liv Dal", "Per Moe", by=coordinator, organisation=company
    )
    actions(delegates.withdraw_delegate, people[1], by=coordinator)
    with pytest.raises(Mistake, match="Say why"):
        actions(service.cancel_event, event, reason=" ", by=staff)
    actions(service.cancel_event, event, reason="The hall is closed", by=staff)
    assert actions.states(*people) == ["cancelled", "withdrawn", "cancelled"]
    assert session.scalar(select(Quota.held)) == 0
    assert (event.state.value, event.sequence) == ("cancelled", 1)
    work(app, session)
    assert actions.letters_to("ola.vik@example.org")[-1] == f"“{event.title_en}” is cancelled"
    assert "is cancelled" not in actions.letters_to("liv.dal@example.org")[-1]
    assert actions.letters_to(coordinator.email)[-1] == f"“{event.title_en}” is cancelled"
    text = session.scalar(
        select(OutgoingMail.text).where(OutgoingMail.recipient == "per.moe@example.org")
        .order_by(OutgoingMail.id.desc()).limit(1)
    )  # fmt: skip
    assert "The hall is closed" in text
    with pytest.raises(Refused, match="cancelled"):
        actions.register(ticket, "Ida Lie", by=coordinator, organisation=company)
    with pytest.raises(Refused):
        actions(service.edit_event, event, terms(event), version=event.version, by=staff)


def test_an_event_that_is_over_is_not_cancelled(actions, make, staff):
    past = make.Event(past=True)
    with pytest.raises(Refused, match="over"):
        actions(service.cancel_event, past, reason="Too late", by=staff)


def test_going_on_after_a_pause_offers_what_is_free(
    actions, make, event, company, coordinator, staff
):
    ticket = make.ticket(event, 1)
    ola, liv = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    pausing = terms(event, promotion_paused=True)
    actions(service.edit_event, event, pausing, version=event.version, by=staff)
    actions(delegates.withdraw_delegate, ola, by=coordinator)
    assert actions.states(liv) == ["waitlisted"]
    going_on = replace(pausing, promotion_paused=False)
    actions(service.edit_event, event, going_on, version=event.version, by=staff)
    assert actions.states(liv) == ["offered"]


def test_the_same_event_next_year_has_everything_but_people(
    actions, make, event, company, coordinator, staff, session
):
    shared = make.Quota(event=event, size=7)
    kind = make.TicketType(event=event, quotas=[shared], price_ore=500, vat_code="standard")
    actions.register(kind, "Ola Vik", by=coordinator, organisation=company)
    copy = actions(duplicate_event, event, by=staff)
    assert (copy.state.value, copy.title_nb) == ("draft", event.title_nb)
    assert copy.slug != event.slug
    zone = ZoneInfo(event.zone)
    before, after = event.starts_at.astimezone(zone), copy.starts_at.astimezone(zone)
    assert (after.weekday(), after.hour) == (before.weekday(), before.hour)
    assert 360 < (after.date() - before.date()).days < 370
    [another] = session.scalars(select(TicketType).where(TicketType.event_id == copy.id))
    assert [(quota.size, quota.held) for quota in another.quotas] == [(7, 0)]


def test_a_draft_is_thrown_away_and_nothing_else_is(actions, make, event, staff, session):
    draft = make.Event(draft=True)
    make.ticket(draft, 3)
    actions(service.discard_event, draft, by=staff)
    assert session.scalar(select(func.count(Event.id))) == 1
    with pytest.raises(Refused, match="Cancel it"):
        actions(service.discard_event, event, by=staff)


def test_a_maximum_is_not_set_below_what_an_organisation_has(
    actions, event, ticket, company, coordinator, staff
):
    actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    fewer = terms(event, max_per_organisation=1)
    with pytest.raises(Mistake) as refused:
        actions(service.edit_event, event, fewer, version=event.version, by=staff)
    assert refused.value.field == "max_per_organisation"


def test_what_a_ticket_takes_places_from_is_fixed_once_somebody_has_it(
    actions, make, event, ticket, company, coordinator, staff
):
    other = make.Quota(event=event)
    given = {"name_en": "Stand", "name_nb": "Stand", "quota_ids": (other.id,)}
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    with pytest.raises(Mistake, match="Make another one"):
        actions(tickets.edit_ticket, ticket, TicketTerms(**given), version=ticket.version, by=staff)
    with pytest.raises(Refused, match="off sale"):
        actions(tickets.remove_ticket, ticket, by=staff)
    with pytest.raises(Refused, match="takes places"):
        actions(tickets.remove_quota, ticket.quotas[0], by=staff)
    actions(tickets.remove_quota, other, by=staff)


def test_a_quota_that_grows_is_offered_on_and_one_deed_in_the_trail(
    actions, make, event, company, coordinator, staff, session
):
    ticket = make.ticket(event, 1)
    ola, liv = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    quota = ticket.quotas[0]
    larger = QuotaTerms(name_en="Table", name_nb="Bord", size=2)
    actions(tickets.edit_quota, quota, larger, version=quota.version, by=staff)
    assert actions.states(liv) == ["offered"]
    told = select(func.count()).where(AuditEvent.action.startswith("event.quota"))
    assert session.scalar(told) == 1
    with pytest.raises(Clash):
        actions(tickets.edit_quota, quota, larger, version=1, by=staff)


def test_a_price_has_a_vat_code_and_only_a_price_asks_for_a_reference(
    actions, event, staff, ticket
):
    quotas = (ticket.quotas[0].id,)
    dear = TicketTerms(name_en="A", name_nb="A", quota_ids=quotas, price_ore=100)
    with pytest.raises(Mistake) as refused:
        actions(tickets.add_ticket, event, dear, by=staff)
    assert refused.value.field == "vat_code"
    free = TicketTerms(name_en="A", name_nb="A", quota_ids=quotas, needs_purchase_reference=True)
    with pytest.raises(Mistake) as refused:
        actions(tickets.add_ticket, event, free, by=staff)
    assert refused.value.field == "needs_purchase_reference"


def test_staff_write_to_those_they_choose(actions, event, ticket, company, coordinator, staff):
    ola, liv = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    sent = actions(
        messages.message_delegates, event, [ola.id], subject="Badges", by=staff,
        text="Bring your pass.\n\nSee you.",
    )  # fmt: skip
    assert sent == 1
    assert actions.letters_to("ola.vik@example.org")[-1] == "Badges"
    assert "Badges" not in actions.letters_to("liv.dal@example.org")
    with pytest.raises(Mistake):
        actions(messages.message_delegates, event, [ola.id], subject="", text="x", by=staff)


def test_whoever_registered_them_reads_it_too_once(
    actions, session, event, ticket, company, coordinator, staff
):
    people = actions.register(ticket, "Ola Vik", "Liv Dal", by=coordinator, organisation=company)
    actions(
        messages.message_delegates, event, [each.id for each in people], subject="Badges",
        by=staff, text="Bring **your pass**.",
    )  # fmt: skip
    query = select(OutgoingMail).where(OutgoingMail.subject == "Badges")
    letters = {letter.recipient: letter for letter in session.scalars(query)}
    assert letters.keys() == {"ola.vik@example.org", "liv.dal@example.org", coordinator.email}
    assert "what we wrote to Liv Dal, Ola Vik" in letters[coordinator.email].text.replace(
        "Ola Vik, Liv Dal", "Liv Dal, Ola Vik"
    )
    for letter in letters.values():
        assert "<strong>your pass</strong>" in letter.html
        assert letter.written_by_id == staff.id


@pytest.mark.both_databases
def test_a_ticket_that_was_changed_for_another_was_given_out(
    actions, make, event, ticket, company, coordinator, staff
):
    other = make.ticket(event, 2)
    [ola] = actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    actions(ticket_changes.change_ticket, ola, other.id, by=coordinator)
    with pytest.raises(Refused, match="off sale"):
        actions(tickets.remove_ticket, ticket, by=staff)
    elsewhere = TicketTerms(name_en="Stand", name_nb="Stand", quota_ids=(other.quotas[0].id,))
    with pytest.raises(Mistake, match="Make another one"):
        actions(tickets.edit_ticket, ticket, elsewhere, version=ticket.version, by=staff)


def test_calendars_learn_of_dates_that_changed_while_it_was_unpublished(
    actions, event, ticket, staff
):
    known = event.sequence
    actions(service.unpublish_event, event, by=staff)
    later = terms(event, starts_at=event.starts_at + timedelta(days=1))
    actions(service.edit_event, event, later, version=event.version, by=staff)
    actions(service.publish_event, event, by=staff)
    assert event.sequence > known


@pytest.mark.parametrize(
    ("hours", "where"), [(5, {}), (8, {"zone": "Asia/Tokyo", "place": "Tokyo", "country": "JP"})]
)
def test_a_deadline_before_an_event_stays_before_it(actions, event, staff, session, hours, where):
    event.starts_at = event.starts_at.replace(hour=13)
    event.registration_closes_at = event.offers_end_at = event.starts_at
    session.commit()
    starts = event.starts_at - timedelta(hours=hours)
    to = moved(event, starts_at=starts, **where)
    actions(service.move_event, event, to, reason="Hall", version=event.version, by=staff)
    assert (event.registration_closes_at, event.offers_end_at) == (starts, starts)


@pytest.mark.parametrize(("is_over", "letters"), [(False, 1), (True, 0)])
def test_a_late_worker_tells_two_moves_once_and_none_of_an_event_that_is_over(
    actions, app, event, ticket, company, coordinator, staff, session, at, is_over, letters
):
    actions.register(ticket, "Ola Vik", by=coordinator, organisation=company)
    for place in ("Bergen harbour", "Voss"):
        to = moved(event, place=place)
        actions(service.move_event, event, to, reason="Strike", version=event.version, by=staff)
    if is_over:
        at(event.ends_at)
    work(app, session)
    for address in ("ola.vik@example.org", coordinator.email):
        assert actions.letters_to(address).count(f"“{event.title_en}” has moved") == letters


def test_a_late_worker_has_nothing_to_tell_of_an_event_that_was_thrown_away(
    actions, app, event, staff, session
):
    to = moved(event, place="Voss")
    actions(service.move_event, event, to, reason="Strike", version=event.version, by=staff)
    actions(service.unpublish_event, event, by=staff)
    actions(service.discard_event, event, by=staff)
    work(app, session)
