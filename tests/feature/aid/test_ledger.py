"""Aid is granted within its ceiling, and the ledger is only added to."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest
from sqlalchemy import select

from portal.aid.queries import ledger as queries
from portal.aid.service import ledger, undertakings
from portal.aid.service.ledger import AidWords
from portal.aid.service.valuation import AidValue
from portal.core.errors import Refused
from portal.core.wording import Money
from portal.extensions import db
from portal.members.privacy.retention.rules import RULES
from portal.models import (
    Actor,
    AidEntry,
    AidHold,
    AidKind,
    AidNotice,
    ExchangeRate,
    LinkState,
    StaffRole,
)
from portal.platform.database import transaction

NOW = datetime(2026, 5, 11, 10, tzinfo=UTC)


@pytest.fixture
def staff(make):
    return make.staff("programmes")


@pytest.fixture
def scheme(make):
    return make.AidScheme()


@pytest.fixture
def company(make, session):
    company = make.Organisation(display_name="Fjordlyd")
    make.AidHistory(organisation_id=company.id)
    rate = {"currency": "EUR", "millionths": 11_500_000, "asked_at": NOW}
    session.add(ExchangeRate(quoted_on=date(2026, 5, 8), **rate))
    session.commit()
    return company


def euros(number):
    return AidValue.of(int(number * 100), "EUR", on=NOW.date())


def granted(company, scheme, number, *, about, staff, now=NOW):
    with transaction():
        rows = [db.session.get_one(type(row), row.id) for row in (company, scheme, about)]
        words = AidWords(scheme=rows[1], purpose="A place in the accelerator")
        entry = ledger.grant_aid(
            rows[0], euros(number), words, about=rows[2], actor=actor(staff), now=now
        )
        return entry.id


def actor(person):
    return Actor(id=person.id, name=person.name, staff=frozenset({StaffRole.PROGRAMMES}))


def test_a_value_is_in_euro_at_the_rate_of_the_last_day_that_has_one(app, company):
    with app.app_context(), transaction(writing=False):
        value = AidValue.of(115_001_00, "NOK", on=date(2026, 5, 10))
        assert (value.cents, value.rate.quoted_on) == (1_000_009, date(2026, 5, 8))
        with pytest.raises(Refused, match="no exchange rate"):
            AidValue.of(1, "NOK", on=date(2026, 5, 16))


@pytest.mark.both_databases
def test_what_does_not_fit_is_refused_with_the_day_from_which_it_does(
    app, session, make, company, scheme, staff
):
    about = make.Participation(organisation=company)
    make.AidEntry(
        organisation=company, scheme=scheme, kind=AidKind.DECLARED, cents=285_000_00,
        granted_on=date(2025, 6, 1),
    )  # fmt: skip
    session.commit()
    with app.app_context():
        with pytest.raises(Refused) as refusal:
            granted(company, scheme, 20_000, about=about, staff=staff, now=NOW.replace(day=10))
        assert refusal.value.reason.values["left"] == Money(15_000_00, "EUR")
        assert refusal.value.reason.values["day"] == date(2028, 6, 2)
        granted(company, scheme, 15_000, about=about, staff=staff)
    session.rollback()
    kept = session.scalars(select(AidEntry).where(AidEntry.kind == AidKind.GRANTED)).one()
    assert (kept.cents, kept.rate_on, kept.about_id) == (15_000_00, NOW.date(), about.id)
    assert session.scalars(select(AidNotice.register_due_on)).one() == date(2026, 6, 10)


def test_the_ceiling_itself_is_granted_and_a_cent_more_is_not(app, session, company, scheme, staff):
    session.commit()
    with app.app_context():
        with pytest.raises(Refused, match="more than it can ever get"):
            granted(company, scheme, Decimal("300000.01"), about=company, staff=staff)
        granted(company, scheme, 300_000, about=company, staff=staff)
    session.rollback()
    assert session.scalars(select(AidEntry.cents)).all() == [300_000_00]


@pytest.mark.parametrize(("granted_on", "used"), [(date(2023, 5, 10), 0), (date(2023, 5, 11), 100)])
def test_a_grant_counts_until_the_same_day_three_years_later(
    app, session, make, company, scheme, granted_on, used
):
    make.AidEntry(organisation=company, scheme=scheme, cents=100, granted_on=granted_on)
    session.commit()
    with app.app_context(), transaction(writing=False):
        [room] = queries.ceiling_rooms(company.id, [scheme], on=NOW.date())
        assert room.used_on(NOW.date()) == used


@pytest.mark.parametrize(
    ("existing", "euro", "dated", "left"),
    [
        (date(2026, 6, 1), 200_000, date(2026, 1, 15), 100_000),
        (date(2028, 2, 29), 300_000, date(2025, 2, 28), 0),
        (date(2028, 2, 29), 300_000, date(2025, 2, 27), 300_000),
    ],
)
def test_the_room_of_a_day_that_is_past_minds_later_grants(
    app, session, make, company, scheme, existing, euro, dated, left
):
    make.AidEntry(organisation=company, scheme=scheme, cents=euro * 100, granted_on=existing)
    session.commit()
    with app.app_context(), transaction(writing=False):
        [room] = queries.ceiling_rooms(company.id, [scheme], on=dated)
        assert (room.used_on(dated), room.left_on(dated)) == (0, left * 100)


def test_a_grant_has_the_day_that_it_is_where_the_cluster_is(
    app, session, make, company, scheme, staff
):
    make.AidEntry(
        organisation=company, scheme=scheme, cents=300_000_00, granted_on=date(2025, 6, 1)
    )
    session.commit()
    after_midnight = datetime(2028, 6, 1, 22, 30, tzinfo=UTC)
    with app.app_context():
        id = granted(company, scheme, 1, about=company, staff=staff, now=after_midnight)
    session.rollback()
    assert session.get(AidEntry, id).granted_on == date(2028, 6, 2)


def test_nothing_is_granted_before_earlier_aid_is_known(app, session, make, company, scheme, staff):
    other = make.Organisation()
    about = make.Participation(organisation=other)
    session.commit()
    with app.app_context(), pytest.raises(Refused, match="given before"):
        granted(other, scheme, 1, about=about, staff=staff)


def test_nothing_is_granted_before_the_earlier_aid_of_all_that_count_together_is_known(
    app, session, make, company, scheme, staff
):
    about, sister = make.Participation(organisation=company), make.Organisation(display_name="Hav")
    make.ControlLink(parent=sister, child=company, state="confirmed", judged_at=NOW,
                     valid_from=date(2026, 5, 1))  # fmt: skip
    session.commit()
    with app.app_context():
        with pytest.raises(Refused, match="counts together") as refusal:
            granted(company, scheme, 1, about=about, staff=staff)
        assert refusal.value.reason.values["other"] == "Hav"
        make.AidHistory(organisation_id=sister.id)
        session.commit()
        id = granted(company, scheme, 1, about=about, staff=staff)
    session.rollback()
    assert session.get(AidEntry, id).reason == "Counted together with Hav."


def test_the_end_of_a_control_is_a_day_from_which_more_fits(
    app, session, make, company, scheme, staff
):
    sister = make.Organisation()
    make.AidEntry(organisation=sister, scheme=scheme, cents=300_000_00, granted_on=date(2026, 1, 9))
    make.ControlLink(
        parent=sister, child=company, state="confirmed", judged_at=NOW,
        valid_from=date(2026, 5, 1), valid_to=date(2026, 9, 1),
    )  # fmt: skip
    session.commit()
    with app.app_context(), transaction(writing=False):
        [room] = queries.ceiling_rooms(company.id, [scheme], on=NOW.date())
        assert room.first_day(1, NOW.date()) == date(2026, 9, 1)


@pytest.mark.both_databases
def test_an_open_offer_holds_its_room_for_itself(app, session, make, company, scheme, staff):
    mine, another = (make.Participation(organisation=company) for _ in range(2))
    session.commit()
    with app.app_context():
        with transaction():
            rows = [db.session.get_one(type(row), row.id) for row in (company, scheme, mine)]
            ledger.hold_aid(*rows[:2], euros(200_000), about=rows[2], now=NOW)
        with pytest.raises(Refused, match="ask again once they are answered"):
            granted(company, scheme, 100_001, about=another, staff=staff)
        with pytest.raises(Refused, match="more than it can ever get"):
            granted(company, scheme, 300_001, about=another, staff=staff)
        granted(company, scheme, 200_000, about=mine, staff=staff)
        with transaction():
            ledger.release_room(db.session.get_one(type(mine), mine.id))
        granted(company, scheme, 100_000, about=another, staff=staff)
    assert session.scalars(select(AidHold)).all() == []


@pytest.mark.both_databases
def test_companies_under_one_control_share_the_room(app, session, make, company, scheme, staff):
    parent = make.Organisation()
    merged = make.Organisation(merged_into_id=parent.id)
    make.AidEntry(organisation=parent, scheme=scheme, cents=150_000_00, granted_on=date(2025, 3, 1))
    make.AidEntry(organisation=merged, scheme=scheme, cents=50_000_00, granted_on=date(2025, 3, 1))
    make.AidEntry(organisation=company, scheme=scheme, cents=80_000_00, granted_on=date(2025, 4, 1))
    link = make.ControlLink(parent=parent, child=company, valid_from=date(2026, 5, 1))
    session.commit()
    with app.app_context():
        with transaction(writing=False):
            [before] = queries.ceiling_rooms(company.id, [scheme], on=NOW.date())
            assert before.left_on(NOW.date()) == 220_000_00
        with transaction():
            stored_link = db.session.get_one(type(link), link.id)
            undertakings.judge_link(stored_link, controls=True, actor=actor(staff), now=NOW)
        with transaction(writing=False):
            for each, alone in ((parent, 100_000_00), (company, 220_000_00)):
                [room] = queries.ceiling_rooms(each.id, [scheme], on=NOW.date())
                assert room.left_on(date(2026, 4, 30)) == alone
                assert room.left_on(date(2026, 5, 1)) == 20_000_00
    session.rollback()
    assert link.state is LinkState.CONFIRMED


@pytest.mark.both_databases
def test_what_is_taken_back_frees_the_room_of_its_own_day(
    app, session, make, company, scheme, staff
):
    entry = make.AidEntry(
        organisation=company, scheme=scheme, cents=200_000_00, granted_on=date(2025, 1, 10)
    )
    later = datetime(2026, 6, 1, 10, tzinfo=UTC)
    session.commit()
    with app.app_context():
        with transaction():
            stored_entry = db.session.get_one(AidEntry, entry.id)
            back = ledger.take_back(
                stored_entry, 200_000_00, reason="Left early", actor=actor(staff), now=later
            )
            assert (back.granted_on, back.created_at) == (date(2025, 1, 10), later)
        with transaction(), pytest.raises(Refused, match="more than is left"):
            stored_entry = db.session.get_one(AidEntry, entry.id)
            ledger.take_back(stored_entry, 1, reason="Again", actor=actor(staff), now=NOW)
        with transaction(writing=False):
            [room] = queries.ceiling_rooms(company.id, [scheme], on=date(2028, 6, 1))
            assert room.left_on(date(2028, 6, 1)) == 300_000_00


@pytest.mark.both_databases
def test_aid_goes_after_ten_years_with_what_was_taken_back(app, session, make, company, scheme):
    old = make.AidEntry(
        organisation=company, scheme=scheme, created_at=datetime(2015, 1, 1, tzinfo=UTC)
    )
    make.AidEntry(
        organisation=company, scheme=scheme, kind=AidKind.REVERSED, cents=-1, reverses_id=old.id
    )
    kept = make.AidEntry(organisation=company, scheme=scheme)
    for entry in (old, kept):
        session.add(AidNotice(entry_id=entry.id, register_due_on=entry.granted_on))
    session.commit()
    [rule] = [rule for rule in RULES if rule.key == "aid"]
    with app.app_context(), transaction():
        due = db.session.scalars(rule.due(now=NOW)).all()
        assert due == [old.id]
        rule.clear(due, now=NOW)
    session.rollback()
    assert session.scalars(select(AidEntry.id)).all() == [kept.id]
    assert session.scalars(select(AidNotice.entry_id)).all() == [kept.id]


def test_aid_stays_until_its_ten_years_are_over(app, session, make):
    old, _young = (
        make.AidEntry(granted_on=date(2016, 5, day), created_at=NOW.replace(year=2016, day=day))
        for day in (8, 12)
    )
    session.commit()
    [rule] = [rule for rule in RULES if rule.key == "aid"]
    with app.app_context(), transaction(writing=False):
        assert db.session.scalars(rule.due(now=NOW)).all() == [old.id]
