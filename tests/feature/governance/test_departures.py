"""Seats of people whose account is no more, and of those who were not here for long."""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.governance.bodies import jobs
from portal.governance.bodies.rules import last_day_of_term
from portal.governance.bodies.service import departures
from portal.governance.strategy import jobs as strategy_jobs
from portal.members.merges import service as merges
from portal.members.privacy import erasure, inactive_accounts
from portal.models import PORTAL, BodySeat, OutgoingMail, Person, RequestState
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from tests.factories.base import days
from tests.factories.members import today


@pytest.fixture(autouse=True)
def inside(app):
    with app.app_context():
        yield


def reload_seat(session, seat):
    session.commit()  # a new transaction sees what others wrote
    return session.get_one(BodySeat, seat.id)


def test_a_merge_hands_no_seat_on(session, make, app):
    seat, other = make.BodySeat(), make.Person()
    request = make.SeatRequest(person=seat.person)
    staff = [make.staff("membership"), make.staff("membership")]
    session.commit()
    one, two = (actor_of(db.session.get_one(Person, p.id), now=days(0)) for p in staff)
    with transaction():
        pair = [db.session.get_one(Person, id) for id in (other.id, seat.person_id)]
        row = merges.propose_merge(*pair, "Twice.", actor=one, now=days(0))
        merges.approve_merge(row, actor=two, now=days(0))
    assert reload_seat(session, seat).awaits_successor
    assert request.state is RequestState.WITHDRAWN
    assert session.scalars(select(BodySeat).filter_by(person_id=other.id)).all() == []


def test_who_is_erased_leaves_a_seat_and_no_name(session, make, app):
    seat = make.BodySeat(person__name="Kari Nes")
    session.commit()
    with transaction():
        erasure.wipe_identity(db.session.get_one(Person, seat.person_id), actor=PORTAL, now=days(0))
    assert reload_seat(session, seat).awaits_successor
    assert reload_seat(session, seat).person.name == "Former member"


def test_who_governs_the_cluster_never_counts_as_inactive(session, make, app):
    long_ago = days(-1000)
    sits = make.BodySeat(person__last_signed_in_at=long_ago).person
    sat = make.BodySeat(person__last_signed_in_at=long_ago, ends_at=days(-800)).person
    session.commit()
    inactive_ids = set(session.scalars(inactive_accounts.select_inactive(now=days(0))))
    assert sat.id in inactive_ids
    assert sits.id not in inactive_ids


def test_a_seat_that_was_taken_back_before_its_first_day_keeps_no_silent_account(session, make):
    silent = {"person__last_signed_in_at": days(-1000), "starts_at": days(3650)}
    waits = make.BodySeat(**silent, created_at=days(-800))
    taken_back = make.BodySeat(**silent, created_at=days(-800), ends_at=silent["starts_at"])
    lately = make.BodySeat(**silent, ends_at=silent["starts_at"])
    session.commit()
    inactive_ids = set(session.scalars(inactive_accounts.select_inactive(now=days(0))))
    assert taken_back.person_id in inactive_ids
    assert not {waits.person_id, lately.person_id} & inactive_ids


def test_whose_last_day_is_over_hears_so_once_unless_they_go_on(session, make):
    term = {"body": make.Body(), "created_at": days(-400), "ends_at": days(-1)}
    over, goes_on = make.BodySeat(**term), make.BodySeat(**term)
    make.BodySeat(**term, reason="handed_on", person__email="before@data.example")
    make.BodySeat(**term, reason="ended")  # who heard so that day
    make.BodySeat(**term, person__state="blocked")
    make.BodySeat(body=over.body, person=goes_on.person, starts_at=days(-1))
    session.commit()
    for _time in range(2):
        jobs.notify_former_holders()
    told = session.scalars(select(OutgoingMail.recipient)).all()
    assert sorted(told) == sorted([over.person.email, "before@data.example"])
    later = make.BodySeat(**term)
    session.commit()
    jobs.notify_former_holders()
    assert session.query(OutgoingMail).filter_by(person_id=later.person_id).count() == 1


def test_a_successor_sits_for_their_own_company_or_for_one_that_is_named(browser, session, make):
    browser.sign_in(make.staff("membership"))
    old, new = make.Affiliation(), make.Affiliation()
    former = {"organisation": make.voting_member(), "ends_at": days(-30)}
    make.Affiliation(person=new.person, **former)
    seat = make.BodySeat(person=old.person, organisation=old.organisation)
    browser.fill("governance.hand_on_seat", {"email": new.person.email}, id=seat.id)
    [following] = session.scalars(select(BodySeat).filter_by(ends_at=None))
    assert following.organisation == new.organisation
    named = {"email": make.Person().email, "organisation": old.organisation.display_name}
    browser.fill("governance.hand_on_seat", named, id=following.id)
    [last] = session.scalars(select(BodySeat).filter_by(ends_at=None))
    assert last.organisation == old.organisation


def test_who_follows_somebody_that_left_has_the_rest_of_their_term(browser, make):
    browser.sign_in(make.staff("membership"))
    began = datetime.combine(today(), datetime.min.time(), ZoneInfo("Europe/Oslo"))
    seat = make.BodySeat(body__term_months=12, starts_at=began - timedelta(days=100),
                         ends_at=days(-1), awaits_successor=True)  # fmt: skip
    page = browser.get("governance.hand_on_seat", id=seat.id)
    last = last_day_of_term(seat.body, today() - timedelta(days=100))
    assert page.select_one("[name=ends_on]")["value"] == f"{last}"


def test_who_is_blocked_does_not_hear_that_their_seat_was_ended(browser, session, make):
    seat = make.BodySeat(person=make.Person(state="blocked"))
    browser.sign_in(make.staff("membership"))
    browser.send("governance.end_seat", id=seat.id)
    session.rollback()
    assert session.scalars(select(OutgoingMail)).all() == []


@pytest.mark.parametrize(("state", "letters"), [("active", 1), ("blocked", 0)])
def test_who_is_blocked_does_not_hear_that_their_seat_ended_with_their_job(
    session, make, state, letters
):
    seat = make.BodySeat(person__state=state, organisation=make.Organisation())
    session.commit()
    with transaction():
        departures.end_with_affiliation(seat.person_id, seat.organisation_id, now=days(0))
    assert reload_seat(session, seat).awaits_successor
    assert session.query(OutgoingMail).filter_by(person_id=seat.person_id).count() == letters


def test_who_is_blocked_is_not_asked_to_accept_the_rules_for_rivals(browser, session, make):
    body = make.Body(kind="working_group")
    seats = [make.BodySeat(body=body, person__state=state) for state in ("active", "blocked")]
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_body", {"rivals": "y"}, slug=body.slug)
    session.rollback()
    assert session.scalars(select(OutgoingMail.person_id)).all() == [seats[0].person_id]


def test_whose_seat_has_ended_is_not_reminded_of_what_the_body_is_asked(session, make):
    body = make.Body()
    stays, gone = make.BodySeat(body=body), make.BodySeat(body=body, ends_at=days(-0.5))
    asked = make.Consultation(bodies=[body], closes_on=today() + timedelta(days=2))
    for seat in (stays, gone):
        make.ConsultationResponse(
            consultation=asked, organisation=None, person=seat.person, invited_at=days(-9)
        )
    session.commit()
    strategy_jobs.remind_respondents()
    session.commit()
    assert session.scalars(select(OutgoingMail.person_id)).all() == [stays.person_id]


def test_who_is_blocked_is_not_named_as_acting_for_a_member(office, make):
    make.Body(slug="assembly", kind="assembly")
    make.colleague(make.voting_member(), name="Liv Moe").state = "blocked"
    page = office.get("governance.people_of_body", slug="assembly").main.text
    assert "Liv Moe" not in page
    assert "Nobody can act for it at the moment." in page


def test_the_assembly_lists_those_who_act_for_a_member_today(office, make):
    make.Body(slug="assembly", kind="assembly")
    firm = make.voting_member()
    make.colleague(firm, name="Liv Moe")
    make.Affiliation(organisation=firm, ends_at=days(-1), person__name="Ola Vik")
    make.colleague(make.Organisation(display_name="Strime"))
    page = office.get("governance.people_of_body", slug="assembly").main.text
    assert [name in page for name in ("Liv Moe", "Ola Vik", "Strime")] == [True, False, False]


def test_who_dropped_out_of_a_later_term_hears_that_the_present_one_is_over(
    at, office, session, make
):
    seat = make.BodySeat(created_at=days(-400), ends_at=days(5))
    later = make.BodySeat(body=seat.body, person=seat.person, starts_at=days(30))
    office.send("governance.end_seat", id=later.id)
    at(days(6))
    jobs.notify_former_holders()
    told = session.scalars(select(OutgoingMail.subject)).all()
    assert told.count("Your seat in “The board” has ended") == 1
