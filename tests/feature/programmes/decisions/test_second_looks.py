"""What applicants and staff read when an answer is reopened, late or overtaken."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationState, Outcome, OutgoingMail, Participation
from tests.factories import days
from tests.feature.programmes.records import approved, mails

S = ApplicationState


@pytest.fixture
def call(make, team):
    call = make.Call(closed=True, contact=team, cohort=make.Cohort(manager=team))
    make.Agreement(cohort_id=call.cohort.id)
    return call


@pytest.fixture
def sent(make, call, company, founder):
    def send(**values):
        form = make.questions(call, "short")
        row = make.Application(
            call=call, organisation=company, lead_id=founder.id, sent=True, **values
        )
        make.ApplicationRevision(
            application_id=row.id, form_version_id=form.id, submitted_by_id=founder.id
        )
        return row

    return send


@pytest.fixture
def waiting(sent):
    return sent(state=S.WAITLISTED, waiting_rank=1)


def words(page):
    return " ".join(page.main.text.split())


def test_what_was_withdrawn_before_intake_comes_back_into_the_first_stage(
    browser, make, call, sent, team, founder
):
    stage, application = make.CallStage(call=call), sent()
    make.Criterion(call_id=call.id)
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", id=application.id)
    browser.sign_in(team)
    browser.fill("programmes.assess_again", {"reason": "By mistake."}, id=application.id)
    assert (application.state, application.stage_id) == (S.IN_REVIEW, stage.id)
    assert "checklist is not filled in" in browser.get("programmes.assess", id=application.id).text


def test_what_was_withdrawn_stands_again_when_its_company_is_taken_back(
    browser, make, call, sent, team, founder
):
    application, why = sent(state=S.ACCEPTED), {"reason": "By mistake."}
    place = make.Participation(
        cohort=call.cohort, organisation=application.organisation, application=application
    )
    call.cohort.held = 1
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", id=application.id)
    browser.sign_in(team)
    browser.send("programmes.assess_again", why, id=application.id, expect=409)
    browser.fill("programmes.readmit", why, id=place.id)
    assert (application.state, application.ended_at, place.left_on) == (S.ACCEPTED, None, None)


def test_an_offer_taken_back_in_a_decided_call_is_on_the_desk(browser, call, waiting, team):
    browser.sign_in(team)
    browser.send("programmes.decide_call", id=call.id)
    browser.fill("programmes.promote", id=waiting.id)
    browser.fill("programmes.take_back_offer", {"reason": "Wrong."}, id=waiting.id)
    assert "Decide on one application" in browser.get("site.desk").text


@pytest.mark.usefixtures("waiting")
def test_the_waiting_list_of_an_archived_call_stays_on_the_desk(browser, call, team):
    browser.sign_in(team)
    browser.send("programmes.decide_call", id=call.id)
    browser.send("programmes.archive_call", id=call.id)
    assert "Offer the free place" in browser.get("site.desk").text


def test_a_withdrawal_has_its_own_reason_and_not_earlier_words_of_staff(
    browser, waiting, team, founder
):
    browser.sign_in(team)
    browser.fill("programmes.release", {"message": "No place became free."}, id=waiting.id)
    browser.fill("programmes.assess_again", {"reason": "Wrong company."}, id=waiting.id)
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", {"reason": "An investor came."}, id=waiting.id)
    page = browser.get("programmes.application", id=waiting.id)
    assert "Why it ended An investor came." in words(page)


def test_an_answer_that_came_in_time_is_not_late_after_an_appeal(
    browser, make, sent, team, colleague, founder, at
):
    application = sent(state=S.IN_REVIEW)
    decision = approved(make, application, team, colleague, outcome=Outcome.UNSUCCESSFUL)
    browser.sign_in(team)
    browser.send("programmes.publish_decision", id=decision.id)
    at(days(60))
    browser.sign_in(team)
    browser.fill("programmes.assess_again", {"reason": "You complained."}, id=application.id)
    browser.sign_in(founder)
    page = words(browser.get("programmes.application", id=application.id))
    assert "assessed once more, and you hear from us again" in page
    pages = (browser.get("site.desk"), browser.get("programmes.applications"))
    assert not any("is late" in text for text in (page, *map(words, pages)))


@pytest.mark.both_databases
def test_desks_go_by_the_day_that_a_stage_promised(browser, make, call, sent, team, founder):
    stage = make.CallStage(call=call, answer_on=days(-2).date())
    sent(state=S.IN_REVIEW, stage=stage)
    browser.sign_in(team)
    assert "Nothing is overdue" not in words(browser.get("site.desk"))
    browser.sign_in(founder)
    assert "Our answer is late" in words(browser.get("programmes.applications"))


def test_a_company_that_left_its_place_is_not_told_that_it_has_one(
    browser, session, waiting, team, founder
):
    browser.sign_in(team)
    browser.fill("programmes.promote", id=waiting.id)
    browser.sign_in(founder)
    browser.fill("programmes.accept_offer", {"name": "Kari", "agrees": "y"}, id=waiting.id)
    place = session.scalars(select(Participation)).one()
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    page = browser.get("programmes.application", id=waiting.id)
    assert "your time in the cohort is over" in words(page)
    assert not page.main.find("a", string="Withdraw")


@pytest.mark.parametrize("place", [1, 2])
def test_of_two_for_one_place_on_the_list_the_better_gets_it(
    browser, make, call, team, colleague, place
):
    stage, applications = make.CallStage(call=call), []
    for score in (90, 50):
        row = make.Application(call=call, reviewed=True, stage=stage)
        make.StageResult(application_id=row.id, stage_id=stage.id, score=score, mean=score)
        approved(make, row, team, colleague, outcome=Outcome.WAITLIST, waiting_rank=place)
        applications.append(row)
    browser.sign_in(team)
    browser.fill("programmes.publish_decisions", id=call.id)
    assert [each.waiting_rank for each in applications] == [1, 2]


def test_who_waits_hears_that_the_answer_comes_later(browser, session, call, sent, team, founder):
    sent()
    for name in ("opens_at", "closes_at"):
        setattr(call, name, getattr(call, name).replace(second=0, microsecond=0))
    browser.sign_in(team)
    for _save in range(2):
        browser.fill("programmes.edit_call", {"decision_on": str(days(90).date())}, id=call.id)
    [letter] = session.scalars(select(OutgoingMail))
    assert (letter.recipient, letter.subject[-11:]) == (founder.email, "comes later")


def test_whoever_leads_a_draft_hears_of_more_time(browser, session, make, call, team, company):
    lead = make.colleague(company, "member")
    draft = make.Application(call=call, organisation=company, lead_id=lead.id)
    browser.sign_in(team)
    answers = {"until": f"{days(3):%Y-%m-%dT12:00}", "reason": "Ill."}
    browser.fill("programmes.extend", answers, id=draft.id)
    browser.press("programmes.extensions", "Take back", id=call.id)
    assert [to for to, _subject in mails(session)].count(lead.email) == 2


def test_who_waits_in_a_stage_hears_that_its_day_moves(browser, session, make, call, sent, team):
    stage = make.CallStage(call=call, answer_on=days(5).date())
    sent(state=S.IN_REVIEW, stage=stage)
    browser.sign_in(team)
    browser.fill("programmes.edit_stage", {"answer_on": str(days(9).date())}, id=stage.id)
    assert [subject[-11:] for _to, subject in mails(session)] == ["comes later"]


def test_staff_read_that_nobody_got_the_letter_about_more_time(browser, make, call, team):
    make.Organisation(display_name="Ferja")
    browser.sign_in(team)
    answers = {"organisation": "Ferja", "until": f"{days(3):%Y-%m-%dT12:00}", "reason": "Ill."}
    browser.fill("programmes.extensions", answers, id=call.id)
    assert "so tell it yourself" in browser.get("programmes.extensions", id=call.id).text


@pytest.mark.both_databases
def test_a_stage_reached_after_an_appeal_has_its_own_promise(
    browser, session, make, call, sent, team, colleague, founder, at
):
    first = make.CallStage(call=call)
    make.CallStage(call=call, position=2, answer_on=days(2).date())
    application = sent(state=S.IN_REVIEW, stage=first)
    browser.sign_in(team)
    decision = approved(make, application, team, colleague, outcome=Outcome.UNSUCCESSFUL)
    browser.send("programmes.publish_decision", id=decision.id)
    browser.fill("programmes.assess_again", {"reason": "You complained."}, id=application.id)
    at(days(1))
    browser.sign_in(team)
    decision = approved(make, application, team, colleague, outcome=Outcome.ADVANCE)
    browser.send("programmes.publish_decision", id=decision.id)
    at(days(5))
    browser.sign_in(founder)
    assert "Our answer is late" in browser.get("programmes.applications").text


def test_the_desk_goes_by_a_stage_s_day_that_is_later_than_the_call_s(
    browser, make, call, sent, team, at
):
    sent(
        state=ApplicationState.IN_REVIEW, stage=make.CallStage(call=call, answer_on=days(90).date())
    )
    at(days(60))
    browser.sign_in(team)
    assert "Nothing is overdue" in words(browser.get("site.desk"))


def test_ending_a_cohort_names_an_applicant_of_a_decided_call_and_asks_why(
    browser, call, waiting, team
):
    browser.sign_in(team)
    browser.send("programmes.decide_call", id=call.id)
    browser.fill("programmes.promote", id=waiting.id)
    browser.fill("programmes.take_back_offer", {"reason": "Wrong."}, id=waiting.id)
    ending = {"id": call.cohort_id, "move": "cancel"}
    page = words(browser.get("programmes.end_cohort", **ending))
    assert "Applications without an answer end with it." in page
    assert "it is cancelled" not in page
    browser.fill("programmes.end_cohort", {"reason": "No money."}, **ending)
    assert (waiting.state, waiting.closed_reason) == (S.UNSUCCESSFUL, "No money.")


def test_a_place_that_came_another_way_does_not_bar_a_second_look(
    browser, make, call, waiting, company, team
):
    make.Participation(cohort=call.cohort, organisation=company)
    browser.sign_in(team)
    browser.send("programmes.assess_again", {"reason": "You complained."}, id=waiting.id)
    assert waiting.state is S.IN_REVIEW
