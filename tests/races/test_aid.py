"""Several offers, or signatures, for the last room under a ceiling: many processes at once."""

from multiprocessing.synchronize import Barrier
from time import sleep
from uuid import UUID

import pytest
from sqlalchemy import func, select

from portal.aid.queries import ledger as queries
from portal.aid.service import ledger
from portal.aid.service.valuation import AidValue
from portal.core import clock
from portal.extensions import db
from portal.models import (
    AidEntry,
    AidHold,
    AidKind,
    AidNotice,
    AidScheme,
    Application,
    ExchangeRate,
    Offer,
    Organisation,
    Participation,
)
from portal.platform.database import begin, transaction
from portal.programmes.service import offers as offer_service, support
from tests.factories.base import days
from tests.races.concurrency import Race, load_actor
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.both_databases

OFFERS, EACH = 4, 100_000_00

rooms = queries.ceiling_rooms


def offer(organisation_id: UUID, scheme_id: UUID, about_id: UUID) -> None:
    """Offer aid to a company."""
    now = clock.now()
    with transaction():
        ledger.hold_aid(
            db.session.get_one(Organisation, organisation_id),
            db.session.get_one(AidScheme, scheme_id),
            AidValue.of(EACH, "EUR", on=now.date()),
            about=db.session.get_one(Participation, about_id),
            now=now,
        )


def sign(model: type[Offer | Participation], id: UUID, person_id: UUID) -> str:
    """Sign for a place that was offered, or that a company came to without an application."""
    signs = offer_service.try_signing if model is Offer else support.sign_agreement
    with transaction():
        place = db.session.get_one(model, id)
        signed = signs(place, name="Kari Nes", actor=load_actor(person_id), now=clock.now())
    return "signed" if signed else "waits"


def with_care(_everybody: Barrier) -> None:
    """Let the portal do as it does, but hesitate after it counted."""

    def pause_first(*given, **more):
        found = rooms(*given, **more)
        sleep(0.05)
        return found

    queries.ceiling_rooms = pause_first


def without_lock(everybody: Barrier) -> None:
    """Take the lock away: count in one transaction, and hold in another."""
    ledger.lock_scheme = lambda _scheme: None

    def look(*given, **more):
        found = rooms(*given, **more)
        found[0].left_on(clock.now().date())
        db.session.rollback()
        everybody.wait(60)
        begin(writing=True)
        return found

    queries.ceiling_rooms = look


def count_together(everybody: Barrier) -> None:
    """Take the lock away, and let all count before anybody grants."""
    ledger.lock_scheme = lambda _scheme: None

    def look(*given, **more):
        found = rooms(*given, **more)
        everybody.wait(60)
        queries.ceiling_rooms = lambda *_given, **_more: found
        return found

    queries.ceiling_rooms = look


@pytest.fixture
def offers(make, session):
    """Make two companies under one control with room for a single offer, and four that are made."""
    mother, daughter = make.Organisation(), make.Organisation()
    now = clock.now()
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=11_500_000, asked_at=now)
    )
    make.ControlLink(parent=mother, child=daughter, state="confirmed", judged_at=now)
    scheme = make.AidScheme()
    for company in (mother, daughter):
        make.AidHistory(organisation_id=company.id)
        make.AidEntry(organisation=company, scheme=scheme, cents=EACH - 1)
    companies = [mother, daughter] * (OFFERS // 2)
    places = [make.Participation(organisation=company) for company in companies]
    return [
        (offer, company.id, scheme.id, place.id)
        for company, place in zip(companies, places, strict=True)
    ]


def test_the_last_room_is_offered_once(app, session, tmp_path, offers):
    outcomes = Race(app, session, tmp_path)(offers, with_care)
    assert outcomes.count("done") == 1, outcomes
    assert session.scalar(select(func.sum(AidHold.cents))) == EACH


@pytest.mark.on_postgresql
def test_without_the_lock_more_would_be_offered_than_there_is(app, session, tmp_path, offers):
    Race(app, session, tmp_path)(offers, without_lock)
    assert session.scalar(select(func.sum(AidHold.cents))) > EACH


@pytest.fixture
def signatures(make, session):
    """Make four places of companies under one control, of which the rate leaves room for one.

    Each holds EUR 60,000 and is worth 100,000 today: one needs 280,000 with the others' holds, and
    a second 320,000.
    """
    now, scheme, mother = clock.now(), make.AidScheme(), make.AidHistory().organisation_id
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=10_000_000, asked_at=now)
    )
    brings = [{"kind": "desk", "quantity": 10, "worth": EACH, "price": 0, "scheme": scheme.key}]
    actions = []
    for model in (Offer, Participation) * 2:
        company, cohort = make.Organisation(), make.Cohort(held=1)
        make.AidHistory(organisation_id=company.id)
        parent = session.get_one(Organisation, mother)
        make.ControlLink(parent=parent, child=company, state="confirmed", judged_at=now)
        agreement = make.Agreement(cohort_id=cohort.id, support=brings)
        if model is Offer:
            of = {"organisation": company, "call": make.Call(closed=True, cohort=cohort)}
            application = make.Application(sent=True, state="offered", **of)
            place = make.Offer(application=application, agreement=agreement)
        else:
            place = make.Participation(organisation=company, cohort=cohort, agreement=agreement)
        about = {"about_type": model.__tablename__, "about_id": place.id}
        session.add(
            AidHold(organisation_id=company.id, scheme_id=scheme.id, cents=60_000_00, **about)
        )
        actions.append((sign, model, place.id, make.colleague(company, "administrator").id))
    return actions


GRANTED = select(func.sum(AidEntry.cents)).where(AidEntry.kind == AidKind.GRANTED)


def test_the_last_room_is_signed_for_once_and_the_others_wait(app, session, tmp_path, signatures):
    outcomes = Race(app, session, tmp_path)(signatures, with_care)
    assert outcomes == ["signed", "waits", "waits", "waits"]
    assert session.scalar(GRANTED) == EACH
    assert session.scalar(select(func.count(AidHold.id))) == 3


@pytest.mark.on_postgresql
def test_without_the_lock_more_would_be_signed_for_than_there_is(
    app, session, tmp_path, signatures
):
    outcomes = Race(app, session, tmp_path)(signatures, count_together)
    assert session.scalar(GRANTED) > 300_000_00, outcomes


@pytest.mark.on_postgresql
def test_one_signs_while_the_next_is_offered_a_place(app, session, make):
    now, scheme = clock.now(), make.AidScheme()
    session.add(
        ExchangeRate(currency="EUR", quoted_on=now.date(), millionths=10_000_000, asked_at=now)
    )
    call = make.Call(closed=True, cohort=make.Cohort(held=1))
    brings = [{"kind": "desk", "quantity": 1, "worth": EACH, "price": 0, "scheme": scheme.key}]
    agreement = make.Agreement(cohort_id=call.cohort.id, support=brings)
    first, second = (
        make.Application(call=call, sent=True, organisation=make.Organisation(), **state)
        for state in ({"state": "offered"}, {"state": "waitlisted", "waiting_rank": 1})
    )
    for each in (first, second):
        make.AidHistory(organisation_id=each.organisation.id)
    offer_id, next_id = make.Offer(application=first, agreement=agreement).id, second.id
    signer_id = make.colleague(first.organisation, "administrator").id
    staff_id = make.staff("programmes").id
    session.commit()

    def promote() -> None:
        with transaction():
            application = db.session.get_one(Application, next_id)
            offer_service.promote_applicant(application, actor=load_actor(staff_id), now=now)

    with app.app_context(), meanwhile(app, promote, after=(support, "lock_room")):
        assert sign(Offer, offer_id, signer_id) == "signed"
    assert (first.state, second.state) == ("accepted", "offered")


@pytest.mark.on_postgresql
def test_a_correction_that_comes_while_people_are_reminded_gets_its_own_reminder(
    app, session, make
):
    now, staff = clock.now(), make.staff("programmes").id
    session.add(AidNotice(entry=make.AidEntry(kind=AidKind.GRANTED), register_due_on=now.date()))
    session.commit()

    @transaction()
    def register_and_take_back() -> None:
        notice, by = db.session.scalar(select(AidNotice)), {"actor": load_actor(staff), "now": now}
        ledger.note_registered(notice, now.date(), reference="", **by)
        ledger.take_back(notice.entry, 1, reason="Less.", **by)

    with app.app_context():
        listed = (queries, "notices_to_remind")
        with meanwhile(app, register_and_take_back, after=listed), transaction():
            ledger.remind_of_register(now=now)
        with transaction():
            assert len(queries.notices_to_remind(days(60).date())) == 1
