"""Two organisations that are registered for the same event, and are one: so are their places."""

import pytest
from sqlalchemy import select

from portal.events import checks
from portal.models import AffiliationRole, Delegate, MergeRecord, Registration
from portal.platform.database import transaction
from tests.factories.base import days


@pytest.fixture
def both(make):
    """Two organisations with people at the same event."""

    def at(*, most=None, of_ticket=None, numbers=(1, 2), references=("", "")):
        event = make.Event(title_en="Fair", title_nb="Messe", max_per_organisation=most)
        ticket = make.ticket(event, 20, max_per_organisation=of_ticket)
        firms = []
        for number, reference in zip(numbers, references, strict=True):
            firm = make.Organisation()
            booked = make.Registration(event=event, organisation=firm, purchase_reference=reference)
            for _ in range(number):
                make.delegate(ticket, registration=booked)
            firms.append(firm)
        return event, *firms

    return at


@pytest.fixture
def merged(browser, session, make):
    """Propose that one becomes a part of the other, see what is foretold, and approve it."""

    def done(kept, lost):
        browser.sign_in(make.staff("membership"))
        answers = {"called": kept.slug, "reason": "One company."}
        browser.fill("members.merge_organisation", answers, slug=lost.slug)
        session.rollback()
        row = session.scalar(select(MergeRecord).order_by(MergeRecord.id.desc()))
        browser.sign_in(make.staff("membership"))
        foretold = browser.get("members.merge", id=row.id).main.text
        browser.send("members.approve_merge", id=row.id)
        session.expire_all()
        return foretold

    return done


def booked(session):
    rows = session.scalars(select(Registration).order_by(Registration.id)).all()
    return [(row.organisation_id, len(row.delegates), row.purchase_reference) for row in rows]


def findings(app):
    with app.app_context(), transaction(writing=False):
        return checks.check_places(now=days(0))


def test_it_becomes_one_registration_with_all_of_their_people(app, session, both, merged):
    _event, kept, lost = both(most=3, references=("", "PO-7"))
    assert "It becomes one registration" in merged(kept, lost)
    assert booked(session) == [(kept.id, 3, "PO-7")]
    assert {row.organisation_id for row in session.scalars(select(Delegate))} == {kept.id}
    assert findings(app) == []


@pytest.mark.both_databases
@pytest.mark.parametrize(("role", "note"), [("member", ""), ("administrator", "I have epilepsy.")])
def test_what_is_personal_stays_with_who_registered(
    app, browser, session, make, merged, role, note
):
    ticket = make.ticket(make.Event(), 9)
    kept, lost = make.Organisation(), make.Organisation()
    kari, liv = make.colleague(kept, role), make.colleague(lost, role)
    for person, own_note in ((kari, ""), (liv, note)):
        browser.sign_in(person)
        answers = {"people-0-ticket_id": str(ticket.id), "note": own_note}
        if role != "member":
            answers |= {"people-0-name": person.name, "people-0-email": person.email}
        browser.fill("events.register", answers, slug=ticket.event.slug)
    assert "each with its own note" in merged(kept, lost)
    rows = select(Registration.organisation_id, Registration.registered_by_id, Registration.note)
    assert set(session.execute(rows)) == {(kept.id, kari.id, ""), (kept.id, liv.id, note)}
    assert findings(app) == []


def test_two_references_for_invoices_stay_two_registrations(app, session, both, merged):
    _event, kept, lost = both(references=("PO-1", "PO-2"))
    assert "invoices carry different references" in merged(kept, lost)
    assert booked(session) == [(kept.id, 1, "PO-1"), (kept.id, 2, "PO-2")]
    assert findings(app) == []


@pytest.mark.parametrize("limit", ["most", "of_ticket"])
def test_beyond_the_maximum_they_stay_as_they_are_and_count_together(
    app, browser, session, make, both, merged, limit
):
    event, kept, lost = both(**{limit: 2})
    boss = make.colleague(kept)
    foretold = merged(kept, lost)
    assert "more people than one organisation may have" in foretold
    assert "with the team of the event, who find it among the delegates, by the name" in foretold
    assert booked(session) == [(kept.id, 1, ""), (lost.id, 2, "")]
    assert findings(app) == []
    browser.sign_in(boss)
    page = browser.get("events.register", slug=event.slug)
    ticket = page.select_one("[name='people-0-ticket_id']")
    if limit == "most":
        assert not page.select("main form"), "no form is offered that would be refused"
        return
    answers = {"people-0-name": "Ada", "people-0-email": "ada@example.org"}
    if ticket is not None and ticket.get("type") == "radio":
        answers["people-0-ticket_id"] = ticket["value"]
    browser.fill("events.register", answers, slug=event.slug, expect=422)
    assert len(booked(session)) == 2


def test_people_of_the_past_go_along(app, session, make, both, merged):
    event, kept, lost = both()
    gone = session.scalar(select(Delegate).where(Delegate.organisation_id == lost.id))
    other = make.Event()
    make.delegate(make.ticket(other), organisation=lost)
    merged(kept, lost)
    assert session.get(Delegate, gone.id).organisation_id == kept.id
    assert {row[0] for row in booked(session)} == {kept.id}
    assert len(booked(session)) == 2
    assert findings(app) == []


def test_a_maximum_is_not_lowered_below_what_they_have_together(browser, make, both, merged):
    event, kept, lost = both(most=3, numbers=(2, 2))
    merged(kept, lost)
    browser.sign_in(make.staff("events"))
    page = browser.fill(
        "events.edit_event", {"max_per_organisation": "2"}, slug=event.slug, expect=422
    )
    assert "One organisation has 4 already" in page.main.text
    browser.fill("events.edit_event", {"show": "NAB"}, slug=event.slug)


def test_people_keep_their_places_when_their_company_is_merged(session, make, both, merged):
    event, kept, lost = both()
    kari = make.colleague(lost, "member")
    place = make.delegate(event.tickets[0], organisation=lost, person=kari, email=kari.email)
    merged(kept, lost)
    assert (place.organisation_id, place.person_id) == (kept.id, kari.id)


@pytest.mark.parametrize("since", [-5000, -1], ids=["the older role", "the newer role"])
def test_who_leaves_later_gives_up_a_place_that_could_not_move(
    browser, session, make, both, merged, since
):
    event, kept, lost = both(most=3)
    boss, kari = make.colleague(kept), make.colleague(lost, "member")
    role = make.Affiliation(
        person=kari, organisation=kept, role=AffiliationRole.MEMBER, starts_at=days(since)
    )
    place = make.delegate(event.tickets[0], organisation=lost, person=kari, email=kari.email)
    merged(kept, lost)
    assert (place.organisation_id, place.person_id) == (lost.id, kari.id)
    browser.sign_in(boss)
    browser.fill("members.end_affiliation", slug=kept.slug, id=role.id)
    session.expire_all()
    assert place.person_id is None


def test_the_registration_goes_on_whose_coordinator_is_still_written_to(
    session, make, both, merged
):
    _event, lost, kept = both()
    for row in session.scalars(select(Registration)):
        row.registered_by = make.colleague(row.organisation)
        row.created_at = days(-5 if row.organisation is lost else -3)
    merged(kept, lost)
    assert session.scalars(select(Registration)).one().coordinates_still


def test_places_that_move_are_found_by_the_name_that_is_kept(browser, make, merged):
    kept, gone = make.Organisation(display_name="Zenit"), make.Organisation()
    make.delegate(make.ticket(make.Event(slug="fair"), 9), organisation=gone, name="Kari Nes")
    merged(kept, gone)
    browser.sign_in(make.staff("events"))
    assert "Kari Nes" in browser.get("events.delegates", slug="fair", q="Zenit").main.text


def test_who_withdrew_does_not_count_towards_the_maximum(make, both, merged):
    event, kept, lost = both(most=3)
    make.delegate(event.tickets[0], "withdrawn", organisation=lost)
    make.delegate(make.ticket(make.Event(title_en="Summit")), organisation=kept)
    foretold = merged(kept, lost)
    assert "It becomes one registration" in foretold
    assert "Summit" not in foretold
