"""Aid at its edges: other legal bases, first and last days, and what is taken back in parts."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.aid.notices import contents
from portal.aid.queries import ledger as queries
from portal.aid.service import ledger, undertakings
from portal.aid.service.ceilings import require_room
from portal.aid.service.valuation import AidValue
from portal.core.errors import Refused
from portal.core.wording import Money
from portal.extensions import db
from portal.models import (
    AidEntry,
    AidHold,
    AidKind,
    AidNotice,
    CompanyGroupLink,
    ExchangeRate,
    Organisation,
    OutgoingMail,
    Reminder,
)
from portal.platform.database import transaction
from tests.factories import days

NOW = datetime(2026, 5, 11, 10, tzinfo=UTC)
TODAY = NOW.date()


@pytest.fixture
def company(make):
    return make.Organisation(number_kind="norwegian", number="310000014")


@pytest.fixture
def scheme(make):
    return make.AidScheme()


@pytest.fixture
def staff(browser, make):
    browser.sign_in(make.staff("programmes"))


def offer(company, scheme, cents):
    about = {"about_type": company.__tablename__, "about_id": company.id}
    return AidHold(organisation_id=company.id, scheme_id=scheme.id, cents=cents, **about)


def why_not(app, company, scheme, cents):
    value = AidValue.of(cents, "EUR", on=TODAY)
    with app.app_context(), transaction(writing=False), pytest.raises(Refused) as refusal:
        require_room(company, {scheme: value}, needs_history=False, now=NOW)
    return refusal.value.reason


def take_back(browser, entry, *amounts):
    for number, amount in enumerate(amounts):
        browser.fill("aid.take_back", {"amount": amount, "reason": f"Part {number}"}, id=entry.id)


def stake(company, child, **more):
    return CompanyGroupLink(
        organisation_id=company.id, parent=company.number, parent_name="Fjordlyd",
        child=child.number, child_name="Hav", kind="KDAT", basis="100 %", asked_at=NOW, **more,
    )  # fmt: skip


def test_grants_and_offers_count_on_their_own_legal_basis_only(app, session, make, company, scheme):
    other = make.AidScheme()
    make.AidEntry(organisation=company, scheme=scheme, cents=50_000_00, granted_on=TODAY)
    session.add(offer(company, scheme, 20_000_00))
    session.commit()
    with app.app_context(), transaction(writing=False):
        rooms = queries.ceiling_rooms(company.id, [scheme, other], on=TODAY)
        assert [room.left_on(TODAY) for room in rooms] == [230_000_00, 300_000_00]


def test_a_company_above_its_ceiling_has_room_for_nothing(app, session, make, company, scheme):
    make.AidEntry(organisation=company, scheme=scheme, cents=310_000_00, granted_on=TODAY)
    session.commit()
    assert why_not(app, company, scheme, 1_00).values["left"] == Money(0, "EUR")


def test_the_whole_ceiling_waits_only_for_other_offers(app, session, company, scheme):
    session.add(offer(company, scheme, 1_00))
    session.commit()
    assert "ask again once they are answered" in why_not(app, company, scheme, 300_000_00).text


def test_a_price_is_told_as_it_was_and_not_counted_back_from_euro():
    rate = ExchangeRate(currency="EUR", quoted_on=TODAY, millionths=11_500_000)
    value = AidValue.at_rate(1_000_00, "NOK", rate)
    assert value.write(value.cents).values["priced"] == Money(1_000_00, "NOK")


@pytest.mark.parametrize(("day", "together"), [(8, False), (9, True), (10, True), (11, False)])
def test_companies_count_together_from_the_day_control_begins_until_the_day_it_ends(
    app, session, make, company, day, together
):
    link = make.ControlLink(
        parent=company, state="confirmed", judged_at=NOW, valid_from=TODAY.replace(day=9),
        valid_to=TODAY,
    )  # fmt: skip
    session.commit()
    id = Organisation.id
    asking = select(id.label("asks"), id.label("id")).where(id == company.id)
    with app.app_context(), transaction(writing=False):
        counted = queries.counted_with_each(asking, on=TODAY.replace(day=day))
        assert (link.child_id in db.session.scalars(select(counted.c.id)).all()) is together


def test_a_company_that_was_sold_is_not_proposed(app, session, make, company):
    sold = make.Organisation(number_kind="norwegian", number="310000022")
    session.add(stake(company, sold, ended_on=date(2026, 4, 1)))
    session.commit()
    with app.app_context(), transaction():
        assert undertakings.propose_from_registers(now=NOW) == 0


def test_control_that_begins_on_the_day_another_ended_is_proposed(app, session, make, company):
    child, day = make.Organisation(number_kind="norwegian", number="310000022"), date(2026, 4, 1)
    make.ControlLink(
        parent=company, child=child, state="confirmed", judged_at=NOW,
        valid_from=date(2025, 1, 1), valid_to=day,
    )  # fmt: skip
    session.add(stake(company, child, since_on=day))
    session.commit()
    with app.app_context(), transaction():
        assert undertakings.propose_from_registers(now=NOW) == 1


def test_the_team_is_reminded_of_the_register_just_a_week_before(app, session, make):
    soon, later = (
        AidNotice(entry_id=make.AidEntry(kind=AidKind.GRANTED).id, register_due_on=due)
        for due in (date(2026, 5, 18), date(2026, 5, 19))
    )
    session.add_all([soon, later])
    session.commit()
    with app.app_context(), transaction():
        ledger.remind_of_register(now=NOW)
    session.rollback()
    assert session.scalars(select(Reminder.subject_id)).all() == [soon.id]


def test_a_grant_is_registered_on_its_own_day(browser, session, make, staff):
    entry = make.AidEntry(kind=AidKind.GRANTED)
    session.add(notice := AidNotice(entry_id=entry.id, register_due_on=days(5).date()))
    browser.fill("aid.registered", {"registered_on": entry.granted_on.isoformat()}, id=entry.id)
    assert notice.registered_on == entry.granted_on


def test_taking_back_gives_no_more_time_to_register_a_grant(browser, session, make, staff):
    entry, due = make.AidEntry(kind=AidKind.GRANTED), days(2).date()
    session.add(notice := AidNotice(entry_id=entry.id, register_due_on=due))
    take_back(browser, entry, "5 000")
    assert notice.register_due_on == due


def test_kroner_taken_back_in_parts_leave_no_cent(browser, session, make, staff):
    entry = make.AidEntry(currency="NOK", amount=3_000_00, cents=260_86)
    take_back(browser, entry, "1 000", "1 000", "1 000")
    assert sum(session.scalars(select(AidEntry.cents))) == 0


def test_the_second_letter_says_what_is_left_after_both_parts(
    browser, session, make, company, staff
):
    make.colleague(company)
    entry = make.AidEntry(organisation=company, kind=AidKind.GRANTED)
    take_back(browser, entry, "5 000", "3 000")
    _first, second = session.scalars(select(OutgoingMail.text).order_by(OutgoingMail.id))
    assert "EUR 12,000 of it is left." in " ".join(second.split())


def test_after_a_merger_those_who_sign_now_hear_what_is_taken_back(
    browser, session, make, company, staff
):
    signs, part = make.colleague(company), make.Organisation(merged_into_id=company.id)
    take_back(browser, make.AidEntry(organisation=part, kind=AidKind.GRANTED), "5 000")
    assert session.scalars(select(OutgoingMail.recipient)).all() == [signs.email]


def test_the_notice_of_a_grant_that_is_all_taken_back_asks_nobody_to_tell_of_it(app, browser, make):
    browser.sign_in(make.staff("programmes"))
    grant = make.AidEntry(kind=AidKind.GRANTED, cents=3_000_00)
    browser.fill("aid.take_back", {"reason": "The wrong company"}, id=grant.id)
    with app.test_request_context():
        said = " ".join(contents(db.session.get(AidEntry, grant.id))["paragraphs"])
    assert "need not tell of it" in said
    assert "tell of this grant" not in said


def test_each_grant_that_is_not_registered_is_reminded_of(app, session, make):
    earlier, waiting, _registered = notices = [
        AidNotice(entry_id=make.AidEntry(kind=AidKind.GRANTED).id, register_due_on=TODAY, **more)
        for more in ({}, {}, {"registered_on": TODAY})
    ]
    session.add_all(notices)
    session.flush()
    session.add(Reminder(subject_id=earlier.id, rule=queries.REGISTER, sent_at=NOW))
    session.commit()
    with app.app_context(), transaction():
        assert [notice.id for notice in queries.notices_to_remind(TODAY)] == [waiting.id]


def test_the_grants_of_a_place_are_not_those_of_another(app, session, make):
    places = [make.Participation() for _each in range(2)]
    own, _other = (make.AidEntry(about_type="participation", about_id=p.id) for p in places)
    session.commit()
    with app.app_context(), transaction(writing=False):
        assert [entry.id for entry, *_left in queries.grants_about(places[0])] == [own.id]


def test_only_its_own_later_grants_rest_on_the_history_of_a_company(app, session, make, company):
    make.AidHistory(created_at=days(-9))
    make.AidHistory(organisation_id=company.id, created_at=days(-5))
    make.AidEntry(organisation=company, kind=AidKind.GRANTED, created_at=days(-6))
    make.AidEntry(organisation=company, kind=AidKind.EARLIER, created_at=days(-4))
    make.AidEntry(kind=AidKind.GRANTED, created_at=days(-3))
    make.AidEntry(organisation=company, kind=AidKind.GRANTED, granted_on=TODAY)
    session.commit()
    with app.app_context(), transaction(writing=False):
        assert queries.granted_on_history(company.id, [company.id]) == TODAY


def test_letters_on_aid_go_to_programme_staff_outside_the_company(app, session, make, company):
    inside, former, elsewhere = (make.staff("programmes") for _each in range(3))
    make.staff("editor")
    make.Affiliation(person=inside, organisation=company)
    make.Affiliation(person=former, organisation=company, ends_at=days(-1))
    make.Affiliation(person=elsewhere)
    session.commit()
    with app.app_context(), transaction(writing=False):
        team = queries.programme_team(outside=company.id, now=days(0))
        assert {person.id for person in team} == {former.id, elsewhere.id}
