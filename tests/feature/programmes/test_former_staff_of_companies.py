"""Who has left a company does not follow what it does afterwards."""

import pytest
from sqlalchemy import select

from portal.models import Affiliation
from tests.factories.base import days
from tests.feature.programmes.records import mails
from tests.support.own_data import in_copy


def remove(browser, session, person, company, *, by):
    role = session.scalar(select(Affiliation).filter_by(person_id=person.id))
    browser.sign_in(by)
    browser.fill("members.end_affiliation", slug=company.slug, id=role.id)


def test_a_copy_does_not_tell_who_left_what_became_of_the_application(
    app, browser, session, make, company, founder
):
    anna = make.colleague(company, "member")
    application = make.Application(organisation=company, lead_id=anna.id, sent=True)
    session.commit()
    assert in_copy(app, anna, "applications")[0]["state"] == "submitted"
    remove(browser, session, anna, company, by=founder)
    browser.fill("programmes.withdraw", {"reason": "We were bought."}, id=application.id)
    browser.sign_in(anna)
    browser.get("programmes.application", id=application.id, expect=404)
    assert in_copy(app, anna, "applications")[0]["state"] != "withdrawn"


@pytest.mark.parametrize("where", ["page", "copy"])
def test_who_left_reads_no_later_purchase_reference(
    app, browser, session, make, company, founder, where
):
    anna = make.colleague(company, "administrator")
    ticket = make.ticket(
        make.Event(), 9, price_ore=100_000, vat_code="standard", needs_purchase_reference=True
    )
    own = make.delegate(
        ticket, organisation=company, person=anna, email=anna.email, registered_by=anna
    )
    other = make.delegate(ticket, registration=own.registration)
    own.registration.purchase_reference = "PO-FIRST"
    own.price_ore = other.price_ore = ticket.price_ore
    own.vat_code = other.vat_code = ticket.vat_code
    browser.sign_in(anna)
    browser.send("events.withdraw", id=own.id)
    remove(browser, session, anna, company, by=founder)
    make.Affiliation(person=anna)  # her new employer
    browser.fill("events.correct", {"purchase_reference": "PO-LATER"}, id=other.id)
    assert other.registration.purchase_reference == "PO-LATER"
    browser.sign_in(anna)
    browser.get("events.registration", id=own.registration_id, expect=404)
    page = browser.get("events.delegate", id=own.id).text
    read = page if where == "page" else str(in_copy(app, anna, "event_registrations"))
    assert "PO-LATER" not in read


def test_who_saw_to_a_milestone_and_has_left_is_not_told_the_verdict(
    browser, session, make, company, founder, team
):
    anna = make.Affiliation(organisation=company, ends_at=days(-1)).person
    place = make.Participation(organisation=company, state="active", responsible=founder)
    milestone = make.Milestone(participation=place, state="submitted", owner=anna)
    browser.sign_in(team)
    browser.fill("programmes.judge_milestone", {"verdict": "achieved"}, id=milestone.id)
    assert [to for to, _subject in mails(session)] == [founder.email]
