"""A registration is ended, made again, handed on or corrected, and the right people hear."""

import pytest
from sqlalchemy import select

from portal.models import Delegate, OutgoingMail
from portal.platform import jobs
from tests.feature.events.registering.conftest import NOW, row_fields

ANNA = row_fields(0, "Anna", "anna@nordlys.no")


def delegates(session):
    return session.scalars(select(Delegate).order_by(Delegate.id)).all()


def written(session, address):
    session.commit()
    letters = select(OutgoingMail).where(OutgoingMail.recipient == address)
    return [" ".join(each.text.split()) for each in session.scalars(letters.order_by("id"))]


@pytest.mark.both_databases
def test_somebody_is_registered_again_as_often_as_it_ended(browser, make, session, boss, ticket):
    browser.fill("events.register", ANNA | {"note": "Wheelchair"}, slug="ibc")
    [first] = delegates(session)
    browser.sign_in(make.staff("events"), now=NOW)
    for _round in range(2):
        browser.fill("events.cancel", {"reason": "A slip"}, id=delegates(session)[-1].id)
        for _click in range(2):
            browser.send("events.reinstate", id=first.id)
    assert [each.state for each in delegates(session)] == ["cancelled", "cancelled", "confirmed"]
    assert delegates(session)[-1].registration.note == "Wheelchair"
    page = browser.get("events.delegates", slug="ibc", state="cancelled")
    assert "Write to these" not in page.text


def test_who_was_replaced_hears_nothing_of_the_successor(
    browser, make, session, boss, company, ticket
):
    browser.sign_in(make.colleague(company, "member", email="mona@nordlys.no"), now=NOW)
    browser.fill("events.register", slug="ibc")
    [place] = delegates(session)
    browser.sign_in(boss, now=NOW)
    browser.fill("events.substitute", {"name": "Ola", "email": "ola@nordlys.no"}, id=place.id)
    before = written(session, "mona@nordlys.no")
    browser.sign_in(make.staff("events"), now=NOW)
    browser.fill("events.cancel", {"reason": "Barred by the fair"}, id=place.id)
    assert written(session, "mona@nordlys.no") == before


def test_who_waits_is_not_told_of_a_move_as_if_they_had_a_place(
    app, browser, make, session, boss, ticket
):
    make.delegate(ticket)
    make.delegate(ticket)
    browser.fill("events.register", ANNA, slug="ibc")
    browser.sign_in(make.staff("events"), now=NOW)
    browser.fill("events.move_event", {"address": "Hall 7", "reason": "Water"}, slug="ibc")
    session.commit()
    with app.test_request_context():
        jobs.drain()
    assert "you have no place yet" in written(session, "anna@nordlys.no")[-1]


@pytest.mark.parametrize(("needed", "status", "kept"), [(False, 302, ""), (True, 422, "PO 7")])
def test_a_reference_is_emptied_unless_it_is_needed(
    browser, session, boss, ticket, needed, status, kept
):
    ticket.price_ore, ticket.vat_code, ticket.needs_purchase_reference = 100, "standard", needed
    browser.fill("events.register", ANNA | {"purchase_reference": "PO 7"}, slug="ibc")
    [place] = delegates(session)
    browser.fill("events.correct", {"purchase_reference": ""}, id=place.id, expect=status)
    assert place.registration.purchase_reference == kept
