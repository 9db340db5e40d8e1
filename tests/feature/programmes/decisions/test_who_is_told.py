"""After a deed, staff read whether its letter had a reader."""

import pytest
from sqlalchemy import select

from portal.models import DeadlineExtension, Outcome, OutgoingMail
from tests.factories import days
from tests.feature.programmes.records import approved, mails

YOURSELF = "so tell it yourself"


def test_an_offer_to_a_company_without_people_is_not_called_told(browser, make, team, colleague):
    application = make.Application(call=make.Call(closed=True), reviewed=True)
    make.Agreement(cohort_id=application.call.cohort_id)
    form = make.questions(application.call, "short")
    make.ApplicationRevision(
        application_id=application.id, form_version_id=form.id, submitted_by_id=team.id
    )
    decision = approved(make, application, team, colleague, outcome=Outcome.OFFER)
    browser.sign_in(team)
    browser.send("programmes.publish_decision", id=decision.id)
    assert YOURSELF in browser.get("programmes.assess", id=application.id).text


def test_who_publishes_all_reads_which_applicants_are_not_told(
    browser, make, team, colleague, bounce
):
    call = make.Call(closed=True)
    make.Agreement(cohort_id=call.cohort_id)
    form = make.questions(call, "short")
    for name in ("Fjord AS", "Vik AS"):
        company = make.Organisation(display_name=name)
        lead = make.colleague(company)
        application = make.Application(call=call, organisation=company, lead=lead, reviewed=True)
        make.ApplicationRevision(
            application_id=application.id, form_version_id=form.id, submitted_by_id=team.id
        )
        approved(make, application, team, colleague, outcome=Outcome.OFFER)
    bounce(lead)
    browser.sign_in(team)
    browser.fill("programmes.publish_decisions", id=call.id)
    text = browser.open("GET", browser.response.location).text
    assert "2 decisions are published." in text
    assert "Nobody can be written to at: Vik AS." in text


def test_who_leads_a_draft_is_a_reader(browser, make, team, company):
    lead = make.colleague(company, "member")
    draft = make.Application(call=make.Call(closed=True), organisation=company, lead_id=lead.id)
    browser.sign_in(team)
    more = {"until": f"{days(3):%Y-%m-%dT12:00}", "reason": "Ill."}
    browser.fill("programmes.extend", more, id=draft.id)
    assert "we wrote to them" in browser.get("programmes.assess", id=draft.id).text


@pytest.fixture
def extended_call(browser, session, make, team, company):
    """A closed call in which the company has more time and has not begun; staff are signed in."""
    call = make.Call(closed=True)
    more = {"until": days(3), "reason": "Ill.", "granted_by_id": team.id}
    session.add(DeadlineExtension(call_id=call.id, organisation=company, **more))
    browser.sign_in(team)
    return call


def test_who_has_more_time_and_has_not_begun_hears_that_the_call_is_cancelled(
    browser, session, founder, extended_call
):
    browser.fill(
        "programmes.cancel_call", {"reason": "The funding fell away."}, id=extended_call.id
    )
    letter = session.scalars(select(OutgoingMail).filter_by(recipient=founder.email)).one()
    assert "has been cancelled" in letter.subject
    assert "The funding fell away." in letter.text


def test_who_has_more_time_hears_of_it_too_when_the_cohort_is_cancelled(
    browser, session, make, founder, extended_call
):
    why = {"reason": "The funding fell away."}
    browser.fill("programmes.end_cohort", why, id=extended_call.cohort_id, move="cancel")
    letter = session.scalars(select(OutgoingMail).filter_by(recipient=founder.email)).one()
    assert "The funding fell away." in letter.text
    browser.sign_in(make.staff("programmes"))
    browser.fill("programmes.reopen_cohort", {"reason": "It is back."}, id=extended_call.cohort_id)
    assert mails(session)[-1][1].startswith("You have more time")


@pytest.mark.parametrize("day", ["answer_on", "reviews_due_at"])
def test_a_deadline_does_not_pass_the_day_of_a_stage(browser, make, team, day):
    call = make.Call(closes_at=days(10), decision_on=days(60).date(), contact_id=team.id)
    due = days(20).date() if day == "answer_on" else days(20)
    stage_days = {"answer_on": None, "reviews_due_at": None} | {day: due}
    make.CallStage(call=call, name_en="Reading", **stage_days)
    browser.sign_in(team)
    for later, status in ((30, 422), (15, 302)):
        terms = {"closes_at": f"{days(later):%Y-%m-%dT12:00}", "contact_id": str(team.id)}
        page = browser.fill("programmes.edit_call", terms, id=call.id, expect=status)
        assert ("The stage “Reading” is to be over by then." in page.text) == (status == 422)
