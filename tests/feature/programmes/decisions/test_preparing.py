"""What staff do with applications that were sent: check, take in, decide, approve."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import func, select

from portal.models import (
    Application,
    ApplicationDecision,
    ApplicationState,
    AuditEvent,
    DecisionState,
    EligibilityCheck,
)
from tests.feature.programmes.records import actions, approved, mails


def points(page):
    """Return the names of the checklist's radio groups, in order."""
    boxes = page.select("main input[type=radio][name^=met_]")
    return list(dict.fromkeys(box["name"] for box in boxes))


def tick(browser, application, *answers, **more):
    names = points(browser.get("programmes.assess", id=application.id))
    given = {name: answer for name, answer in zip(names, answers, strict=False) if answer}
    checklist = "[aria-labelledby=checklist] form"
    return browser.fill("programmes.assess", given, form=checklist, id=application.id, **more)


def test_staff_read_what_was_sent_and_fill_in_the_checklist(browser, session, submission, team):
    browser.sign_in(team)

    page = browser.get("programmes.assess", id=submission.id)
    assert "We make subtitles." in page.text
    assert "1,200,000 NOK" in page.text
    assert not page.select("form[action$='take-in']")

    tick(browser, submission, "yes", "no")
    checks = session.scalars(select(EligibilityCheck)).all()
    assert sorted(check.met for check in checks) == [False, True]
    assert {check.checked_by_id for check in checks} == {team.id}
    assert actions(session) == ["application.checked"]
    assert session.scalars(select(AuditEvent.internal)).all() == [True]
    assert mails(session) == []

    browser.press("programmes.assess", "Take into assessment", id=submission.id)
    assert submission.state is ApplicationState.IN_REVIEW
    assert actions(session)[-1] == "application.taken_in"


def test_a_note_on_a_point_that_waits_is_not_dropped(browser, session, submission, team):
    browser.sign_in(team)
    met = points(browser.get("programmes.assess", id=submission.id))[0]
    note = met.replace("met_", "note_")
    where = {"form": "[aria-labelledby=checklist] form", "id": submission.id}

    page = browser.fill("programmes.assess", {note: "Asked Kari."}, expect=422, **where)
    assert "A note is saved only with an answer" in page.text
    assert page.select_one(f"[name={note}]")["value"] == "Asked Kari."

    browser.fill("programmes.assess", {note: "Asked Kari.", met: "yes"}, **where)
    assert session.scalars(select(EligibilityCheck.note)).one() == "Asked Kari."


def test_a_point_may_wait_and_what_was_said_of_others_is_kept(browser, session, submission, team):
    browser.sign_in(team)
    tick(browser, submission, "yes")
    assert session.scalar(select(func.count(EligibilityCheck.id))) == 1
    page = browser.get("programmes.assess", id=submission.id)
    assert len(page.select("main input[type=radio][checked]")) == 1
    browser.send("programmes.take_in", id=submission.id, expect=409)
    assert submission.state is ApplicationState.SUBMITTED


def test_of_two_who_check_at_once_the_second_sees_both(
    browser, another_browser, session, submission, team, colleague
):
    browser.sign_in(team)
    another_browser.sign_in(colleague)
    page = another_browser.get("programmes.assess", id=submission.id)
    [first, _second] = points(page)
    before = page.select_one("main input[name=edited_version]")["value"]
    tick(browser, submission, "yes", "yes")

    answers = {"edited_version": before, first: "no", first.replace("met", "note"): "No address."}
    page = another_browser.send("programmes.assess", answers, id=submission.id, expect=409)

    assert "Somebody else saved this" in page.text
    assert session.scalars(select(EligibilityCheck.met)).all() == [True, True]
    version = page.select_one("main input[name=edited_version]")["value"]
    another_browser.send(
        "programmes.assess", answers | {"edited_version": version}, id=submission.id
    )
    assert sorted(session.scalars(select(EligibilityCheck.met)).all()) == [False, True]


def test_nothing_is_decided_before_the_checklist_is_done(browser, session, submission, team):
    browser.sign_in(team)
    page = browser.get("programmes.prepare_decision", id=submission.id)
    assert "Fill in the checklist" in page.text
    answers = {"outcome": "offer", "edited_version": "0"}
    browser.send("programmes.prepare_decision", answers, id=submission.id, expect=409)
    assert session.scalars(select(ApplicationDecision)).all() == []


@pytest.mark.parametrize("outcome", ["unsuccessful", "ineligible"])
def test_who_is_turned_down_is_owed_a_reason(browser, session, in_review, team, outcome):
    browser.sign_in(team)
    answers = {"outcome": outcome, "feedback": " "}
    page = browser.fill("programmes.prepare_decision", answers, id=in_review.id, expect=422)
    assert "Write what the applicant should know" in page.select_one("#feedback-error").text
    assert session.scalars(select(ApplicationDecision)).all() == []


def test_a_decision_needs_an_outcome(browser, in_review, team):
    browser.sign_in(team)
    page = browser.fill("programmes.prepare_decision", id=in_review.id, expect=422)
    assert "Choose what you decide." in page.text
    browser.fill("programmes.prepare_decision", {"outcome": "maybe"}, id=in_review.id, expect=422)
    answers = {"outcome": "waitlist", "waiting_rank": "0"}
    page = browser.fill("programmes.prepare_decision", answers, id=in_review.id, expect=422)
    assert "Write a number from 1 to 999." in page.text


def test_a_decision_that_nobody_heard_of_can_be_taken_back(
    browser, session, make, in_review, team, colleague
):
    decision = approved(make, in_review, team, colleague)
    browser.sign_in(team)
    page = browser.get("programmes.prepare_decision", id=in_review.id)
    assert "This decision is approved." in page.text
    browser.press("programmes.assess", "Take back", id=in_review.id)
    assert decision.state is DecisionState.REVOKED
    browser.fill("programmes.prepare_decision", {"outcome": "waitlist"}, id=in_review.id)
    assert session.scalar(select(func.count(ApplicationDecision.id))) == 2
    assert mails(session) == []


def test_staff_who_belong_to_the_applicant_neither_decide_nor_see_what_is_decided(
    browser, session, make, call, in_review, team, colleague, company
):
    decision = approved(make, in_review, team, colleague)
    partial = make.staff("programmes")
    make.Affiliation(person=partial, organisation=company)
    browser.sign_in(partial)
    browser.get("programmes.assess", id=in_review.id, expect=403)
    browser.get("programmes.prepare_decision", id=in_review.id, expect=403)
    browser.get("programmes.approve_decision", id=decision.id, expect=403)
    browser.send("programmes.publish_decision", id=decision.id, expect=403)
    browser.send("programmes.revoke_decision", id=decision.id, expect=403)
    page = browser.get("programmes.call_applications", id=call.id)
    assert "Nordlys Graphics" in page.text
    assert "Offer a place" not in page.select_one("table").text
    assert "Publish" not in page.select_one("main").text
    page = browser.get("programmes.publish_decisions", id=call.id)
    assert "Nordlys" not in page.select_one("main").text


@pytest.mark.parametrize(
    ("kind", "status"), [("founder", 403), ("another company", 404), ("another role", 404)]
)
def test_nobody_else_opens_what_staff_decide_on(
    browser, make, call, in_review, team, colleague, founder, kind, status
):
    decision = approved(make, in_review, team, colleague)
    people = {
        "founder": founder,
        "another company": make.colleague(make.Organisation(), "administrator"),
        "another role": make.staff("editor"),
    }
    browser.sign_in(people[kind])
    browser.get("programmes.assess", id=in_review.id, expect=status)
    browser.send("programmes.take_in", id=in_review.id, expect=status)
    browser.get("programmes.prepare_decision", id=in_review.id, expect=status)
    browser.get("programmes.approve_decision", id=decision.id, expect=404)
    browser.send("programmes.publish_decision", id=decision.id, expect=404)
    browser.get("programmes.call_applications", id=call.id, expect=403)
    browser.get("programmes.publish_decisions", id=call.id, expect=403)
    browser.get("programmes.export_applications", id=call.id, kind="csv", expect=403)


def test_a_checklist_is_closed_once_it_is_decided(browser, session, make, submission, team):
    submission.state, submission.waiting_rank = ApplicationState.WAITLISTED, 1
    browser.sign_in(team)
    page = browser.get("programmes.assess", id=submission.id)
    assert not page.select("main input[name^=met_]")
    browser.send("programmes.assess", {"edited_version": "0"}, id=submission.id, expect=409)


def test_a_draft_is_shown_as_far_as_it_is(browser, make, call, team):
    draft = make.Application(call=call)
    make.Answer(application_id=draft.id, key="short", value="Half a thought.")
    browser.sign_in(team)
    page = browser.get("programmes.assess", id=draft.id)
    assert "Half a thought." in page.text
    assert "Help to fill it in" in page.text


def test_a_withdrawal_takes_the_prepared_decision_along(
    browser, session, make, in_review, team, colleague, founder
):
    decision = approved(make, in_review, team, colleague)
    browser.sign_in(founder)
    browser.fill("programmes.withdraw", id=in_review.id)
    assert decision.state is DecisionState.REVOKED
    browser.sign_in(team)
    browser.send("programmes.publish_decision", id=decision.id, expect=409)
    assert session.get(Application, in_review.id).state is ApplicationState.WITHDRAWN


def test_a_reminder_of_the_promised_day_is_in_sight(browser, make, submission, call, team):
    call.decision_on = (datetime.now(UTC) + timedelta(days=3)).date()
    browser.sign_in(team)
    page = browser.get("site.desk")
    assert "Check one new application" in page.text


def test_who_decides_reads_that_nobody_knows_the_company_and_that_the_call_is_open(
    browser, make, session, call, in_review, company, team, colleague
):
    decision = approved(make, in_review, team, colleague)
    company.confirmed_at = None
    call.closes_at = datetime.now(UTC) + timedelta(days=3)
    unknown, still_open = "Nobody has confirmed Nordlys Graphics yet.", "This call is open until"
    browser.sign_in(team)
    page = browser.get("programmes.assess", id=in_review.id)
    assert unknown in page.text
    assert still_open in page.text
    page = browser.get("programmes.publish_decisions", id=call.id)
    assert "organisation not confirmed yet" in page.text
    assert still_open in page.text
    decision.state, decision.approved_by_id, decision.approved_at = DecisionState.DRAFT, None, None
    assert unknown in browser.get("programmes.prepare_decision", id=in_review.id).text
    browser.sign_in(colleague)
    assert unknown in browser.get("programmes.approve_decision", id=decision.id).text
    in_review.state, in_review.waiting_rank = ApplicationState.WAITLISTED, 1
    assert unknown in browser.get("programmes.promote", id=in_review.id).text


def test_nothing_is_said_of_a_company_that_is_known_and_a_call_that_closed(
    browser, in_review, team
):
    browser.sign_in(team)
    assert not browser.get("programmes.prepare_decision", id=in_review.id).select(".banner")


def test_a_term_found_unmet_after_an_offer_was_prepared_is_shown(
    browser, session, in_review, team, colleague
):
    browser.sign_in(team)
    offer = {"outcome": "offer", "feedback": "You convinced us."}
    browser.fill("programmes.prepare_decision", offer, id=in_review.id)
    pages = {
        "programmes.assess": in_review.id,
        "programmes.approve_decision": session.scalar(select(ApplicationDecision.id)),
        "programmes.approve_together": in_review.call_id,
    }
    browser.sign_in(colleague)
    for answer in ("yes", "no"):
        tick(browser, in_review, "yes", answer)
        for endpoint, id in pages.items():
            text = browser.get(endpoint, id=id).text
            assert ("It does not meet 1 term of this call." in text) == (answer == "no")


def test_an_unmet_term_is_shown_where_many_decisions_are_published(
    browser, session, in_review, team, colleague
):
    browser.sign_in(team)
    offer = {"outcome": "offer", "feedback": "You convinced us."}
    browser.fill("programmes.prepare_decision", offer, id=in_review.id)
    browser.sign_in(colleague)
    browser.fill("programmes.approve_decision", id=session.scalar(select(ApplicationDecision.id)))
    for answer in ("yes", "no"):
        tick(browser, in_review, "yes", answer)
        [row] = browser.get("programmes.publish_decisions", id=in_review.call_id).select("tbody tr")
        assert ("does not meet all terms" in row.text) == (answer == "no")
