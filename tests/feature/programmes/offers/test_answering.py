"""Offers as applicants answer them."""

from datetime import timedelta

import pytest
from sqlalchemy import func, select

from portal.models import (
    ApplicationState,
    AuditEvent,
    Cohort,
    OfferState,
    OutgoingMail,
    Participation,
    ParticipationState,
    StaffGrant,
    StaffRole,
)
from tests.factories import days
from tests.feature.programmes.offers.records import BEFORE, ENDS
from tests.feature.programmes.records import actions, adds_up, mails
from tests.support.browser import data_to_submit


def test_a_representative_reads_the_agreement_and_signs_it(
    browser, session, make, call, offer, application, founder, at
):
    make.StaffGrant(person=call.cohort.manager, role=StaffRole.PROGRAMMES)
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    page = browser.get("programmes.offer", id=application.id)
    assert page.select_one(".prose strong").text == "we"
    assert "Tuesday 31 March 2026 at 12:00" in page.text

    page = browser.fill("programmes.accept_offer", id=application.id, expect=422)
    assert "Read the agreement and accept it" in page.select_one("#agrees-error").text
    assert offer.state is OfferState.OPEN
    browser.fill("programmes.accept_offer", {"agrees": "y"}, id=application.id)

    joined = session.scalar(select(Participation))
    assert browser.response.location == f"/programmes/participations/{joined.id}"
    assert (joined.cohort_id, joined.organisation_id) == (call.cohort_id, founder_of(application))
    assert (joined.state, joined.joined_on) == (ParticipationState.ONBOARDING, BEFORE.date())
    assert (offer.state, offer.accepted_name) == (OfferState.ACCEPTED, "Kari Nes")
    assert (offer.answered_at, offer.answered_by_id) == (BEFORE, founder.id)
    assert application.state is ApplicationState.ACCEPTED
    assert session.scalar(select(Cohort.held)) == 1
    assert adds_up(browser)
    assert actions(session) == ["participation.joined", "application.accepted"]
    assert mails(session) == [
        (founder.email, "Welcome to “Spring cohort”"),
        (call.cohort.manager.email, "Nordlys Graphics joins “Spring cohort”"),
    ]
    page = browser.get("programmes.offer", id=application.id)
    assert "Accepted by Kari Nes" in page.text


def founder_of(application):
    return application.organisation_id


def test_the_end_of_an_offer_is_exclusive_to_the_second(
    browser, session, offer, application, founder, at
):
    at(ENDS)
    browser.sign_in(founder, now=BEFORE)
    answers = {"name": "Kari Nes", "agrees": "y"}
    page = browser.send("programmes.accept_offer", answers, id=application.id, expect=409)
    assert "This offer expired on" in page.text
    assert offer.state is OfferState.OPEN
    assert session.scalars(select(Participation)).all() == []
    assert "cannot be accepted any more" in (
        browser.get("programmes.accept_offer", id=application.id).text
    )


@pytest.mark.both_databases
def test_who_accepts_waits_for_no_place_in_the_cohort_any_more(
    browser, make, call, application, company, founder, at
):
    waits = {"sent": True, "state": ApplicationState.WAITLISTED, "organisation": company}
    here = make.Application(call=make.Call(cohort=call.cohort), waiting_rank=1, **waits)
    elsewhere = make.Application(waiting_rank=1, **waits)
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    browser.fill("programmes.accept_offer", {"agrees": "y"}, id=application.id)
    assert here.state is ApplicationState.PLACED_OTHERWISE
    assert elsewhere.state is ApplicationState.WAITLISTED
    page = browser.get("programmes.application", id=here.id)
    assert "got its place by another application" in page.text
    assert "You got a place in this cohort" in page.text  # true also once it has left


@pytest.mark.both_databases
def test_accepting_twice_takes_one_place(browser, session, offer, application, founder, at):
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    answers = {"name": "Kari Nes", "agrees": "y"}
    browser.send("programmes.accept_offer", answers, id=application.id)
    browser.send("programmes.accept_offer", answers, id=application.id, expect=409)
    assert session.scalar(select(func.count(Participation.id))) == 1
    assert session.scalar(select(Cohort.held)) == 1


def test_a_member_reads_the_offer_and_does_not_answer_it(
    browser, make, session, offer, application, company, at
):
    at(BEFORE)
    browser.sign_in(make.colleague(company, "member"), now=BEFORE)
    page = browser.get("programmes.offer", id=application.id)
    assert "A representative or administrator of Nordlys Graphics answers" in page.text
    browser.get("programmes.accept_offer", id=application.id, expect=403)
    answers = {"name": "Kari Nes", "agrees": "y"}
    browser.send("programmes.accept_offer", answers, id=application.id, expect=403)
    browser.send("programmes.decline_offer", id=application.id, expect=403)
    assert offer.state is OfferState.OPEN


def test_nobody_reads_the_offers_of_others(browser, make, application, at):
    at(BEFORE)
    browser.sign_in(make.colleague(make.Organisation(), "administrator"), now=BEFORE)
    for endpoint in ("offer", "accept_offer", "decline_offer", "take_back_offer"):
        browser.get(f"programmes.{endpoint}", id=application.id, expect=404)


def test_staff_answer_no_offer_for_a_company(browser, application, team, at):
    at(BEFORE)
    browser.sign_in(team, now=BEFORE)
    browser.get("programmes.offer", id=application.id)
    answers = {"name": "Ingrid Vik", "agrees": "y"}
    browser.send("programmes.accept_offer", answers, id=application.id, expect=403)
    browser.send("programmes.decline_offer", id=application.id, expect=403)


def test_declining_frees_the_place_and_tells_the_contact(
    browser, session, call, offer, application, founder, at
):
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    browser.fill("programmes.decline_offer", {"note": "We move to Oslo."}, id=application.id)
    assert (offer.state, application.state.value) == (OfferState.DECLINED, "declined")
    assert (offer.answered_by_id, offer.answer_note) == (founder.id, "We move to Oslo.")
    assert session.scalar(select(Cohort.held)) == 0
    assert adds_up(browser)
    subject = "Nordlys Graphics declined a place in “Spring cohort”"
    assert mails(session) == [(call.contact.email, subject)]
    browser.send("programmes.decline_offer", id=application.id, expect=409)
    assert session.scalar(select(Cohort.held)) == 0


def test_the_team_is_told_once_the_contact_has_left_it(
    browser, session, offer, application, founder, team, colleague, at
):
    session.delete(session.scalars(select(StaffGrant).filter_by(person_id=team.id)).one())
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    browser.fill("programmes.decline_offer", id=application.id)
    letter = session.scalars(select(OutgoingMail)).one()
    assert letter.recipient == colleague.email
    assert "You get this because you work on programmes." in letter.text


def test_a_company_that_is_in_the_cohort_already_takes_no_second_place(
    browser, session, make, call, offer, application, founder, at
):
    make.Participation(cohort=call.cohort, organisation=application.organisation)
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    answers = {"name": "Kari", "agrees": "y"}
    page = browser.send("programmes.accept_offer", answers, id=application.id, expect=409)
    assert "in the cohort already" in page.text
    assert offer.state is OfferState.OPEN


def test_an_open_offer_stands_on_the_desks_of_both_sides(
    browser, offer, application, team, founder, at
):
    at(ENDS - timedelta(days=2))
    browser.sign_in(team, now=ENDS - timedelta(days=2))
    assert "Offer to Nordlys Graphics expires" in browser.get("site.desk").text
    browser.sign_in(founder, now=ENDS - timedelta(days=2))
    page = browser.get("site.desk")
    assert page.select(f"a[href='/programmes/applications/{application.id}/offer']")


def test_the_offer_to_ones_own_company_is_not_on_the_desk_as_that_of_the_team(
    browser, make, offer, application, company, team, at
):
    make.Affiliation(person=team, organisation=company)
    at(ENDS - timedelta(days=2))
    browser.sign_in(team, now=ENDS - timedelta(days=2))
    browser.get("programmes.assess", id=application.id, expect=403)
    page = browser.get("site.desk")
    assert not page.select(f"a[href='{browser.address('programmes.assess', id=application.id)}']")


def test_nobody_signs_another_agreement_than_they_read(
    browser, session, make, call, offer, application, founder, at
):
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    page = browser.get("programmes.accept_offer", id=application.id)
    signature = data_to_submit(page.select_one("main form")) | {"agrees": "y"}
    offer.state, offer.answered_at = OfferState.REVOKED, BEFORE
    session.flush()
    harder = make.Agreement(cohort_id=call.cohort_id, number=2, text_en="We take a tenth.")
    new = make.Offer(application=application, agreement=harder, offered_at=BEFORE, expires_at=ENDS)

    page = browser.send("programmes.accept_offer", signature, id=application.id, expect=422)
    assert "The agreement was changed" in page.select_one(".errors").text
    assert "We take a tenth." in page.text
    assert new.state is OfferState.OPEN
    again = data_to_submit(page.select_one("main form"))
    assert "agrees" not in again
    browser.send("programmes.accept_offer", again | {"agrees": "y"}, id=application.id)
    assert new.state is OfferState.ACCEPTED


def test_a_company_with_an_offer_gets_no_second_and_signing_ends_its_wait(
    browser, make, team, offer, company, founder
):
    call = make.Call(cohort=offer.application.call.cohort, closed=True)
    waiting = make.Application(
        call=call, organisation=company, sent=True, state="waitlisted", waiting_rank=1
    )
    browser.sign_in(team)
    assert not browser.get("programmes.promote", id=waiting.id).select("main form")
    page = browser.send("programmes.promote", {"reason": ""}, id=waiting.id, expect=409)
    assert ("has an offer for this cohort already" in page.text, call.cohort.held) == (True, 1)
    offer.expires_at = days(7)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", {"agrees": "y"}, id=offer.application_id)
    assert waiting.state is ApplicationState.PLACED_OTHERWISE


def test_a_second_offer_is_named_before_decisions_are_published(
    browser, make, team, offer, company
):
    call = make.Call(cohort=offer.cohort, closed=True)
    make.ApplicationDecision(
        application=make.Application(call=call, reviewed=True, organisation=company),
        state="approved", approved_by_id=team.id, approved_at=offer.offered_at,
    )  # fmt: skip
    browser.sign_in(team)
    page = browser.get("programmes.publish_decisions", id=call.id)
    assert "has an offer for this cohort already" in page.text
    page = browser.fill("programmes.publish_decisions", id=call.id, expect=409)
    assert "Nothing was done." in page.text


@pytest.mark.parametrize("outcome", ["offer", "waitlist"])
def test_a_second_place_is_named_before_decisions_are_published(browser, make, team, outcome):
    application = make.Application(call=make.Call(closed=True), reviewed=True)
    make.Participation(cohort=application.call.cohort, organisation=application.organisation)
    make.ApplicationDecision(
        application=application, outcome=outcome, state="approved", approved_by_id=team.id,
        approved_at=days(0),
    )  # fmt: skip
    browser.sign_in(team)
    page = browser.get("programmes.publish_decisions", id=application.call_id)
    assert "Take back the decision on it" in page.text


def test_the_name_of_an_erased_signer_stays_under_the_agreement_alone(
    browser, session, make, offer, application, founder, at, erase_on_request
):
    make.colleague(application.organisation, "administrator")
    at(BEFORE)
    browser.sign_in(founder, now=BEFORE)
    typed = {"agrees": "y", "name": "Kari M. Nes"}
    browser.fill("programmes.accept_offer", typed, id=application.id)
    note = select(AuditEvent.note).filter_by(action="application.accepted")
    assert session.scalar(note) == "Kari M. Nes"
    erase_on_request(founder)
    assert (session.scalar(note), offer.accepted_name) == ("", "Kari M. Nes")
