"""Staff who belong to an applicant, or whom a conflict of interest keeps from one."""

import pytest

from portal.core import clock
from portal.models import ApplicationState, ConflictState
from tests.feature.programmes.records import mails


@pytest.fixture
def keep_out(make, team):
    def uphold(application):
        make.ConflictOfInterest(
            application=application, person=team, state=ConflictState.UPHELD, judged_at=clock.now()
        )

    return uphold


def test_a_conflict_takes_nobody_the_offer_to_their_own_company(
    browser, session, make, team, company, keep_out
):
    make.Affiliation(person=team, organisation=company, role="administrator")
    application = make.Application(organisation=company, sent=True, state=ApplicationState.OFFERED)
    make.Offer(application=application).cohort.held = 1
    keep_out(application)
    browser.sign_in(team)
    assert application.reference in browser.get("programmes.applications").text
    browser.get("programmes.application", id=application.id)
    browser.get("programmes.assess", id=application.id, expect=403)
    browser.fill("programmes.decline_offer", id=application.id)
    session.refresh(application)
    assert application.state is ApplicationState.DECLINED


def test_no_desk_asks_for_an_answer_that_a_conflict_forbids(browser, make, team, keep_out):
    application = make.ApplicationMessage(answer=True).application
    browser.sign_in(team)
    assert application.applicant_name in browser.get("site.desk").text
    keep_out(application)
    assert application.applicant_name not in browser.get("site.desk").text


def test_nobody_is_asked_to_approve_what_a_conflict_keeps_from_them(
    browser, make, team, colleague, keep_out
):
    application = make.ApplicationDecision(prepared_by=colleague).application
    link = f"a[href^='{browser.address('programmes.approve_together', id=application.call_id)}']"

    def offered():
        listed = browser.get("programmes.call_applications", id=application.call_id)
        return [bool(page.select(link)) for page in (listed, browser.get("site.desk"))]

    browser.sign_in(team)
    assert offered() == [True, True]
    keep_out(application)
    assert offered() == [False, False]


def test_the_others_hear_when_the_company_of_the_contact_withdraws(
    browser, session, make, team, colleague, company
):
    make.Affiliation(person=team, organisation=company, role="administrator")
    application = make.Application(call=make.Call(contact=team), organisation=company, sent=True)
    browser.sign_in(team)
    browser.fill("programmes.withdraw", {"reason": "We were bought."}, id=application.id)
    assert sorted(to for to, _subject in mails(session)) == sorted([team.email, colleague.email])
