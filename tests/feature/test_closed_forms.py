"""Forms say when they are opened that their subject has moved on, before anybody types."""

from datetime import timedelta
from uuid import uuid4

import pytest

from portal.models import (
    ArticleState,
    BallotState,
    BodyMeetingState,
    CallState,
    CohortState,
    ConsultationState,
    FigureRequestState,
    FollowUpState,
    MilestoneState,
    ParticipationState,
    SessionState,
)
from portal.programmes.queries.figure_requests import link_token
from tests.factories.base import days
from tests.factories.members import LONG_AGO


@pytest.fixture
def refusal(browser, make):
    """Return what a page says in place of its form."""
    browser.sign_in(make.staff("administrator"))

    def read(endpoint, **address):
        page = browser.get(endpoint, **address)
        assert not page.select("main form"), endpoint
        assert page.main.find("a", string="Back"), endpoint
        [banner] = page.select("main .banner")
        return banner.text

    return read


@pytest.mark.parametrize(
    "terms", [{"past": True}, {"state": "cancelled", "cancelled_at": LONG_AGO}]
)
def test_an_event_that_is_over_or_cancelled(make, refusal, terms):
    event = make.Event(**terms)
    ticket = make.ticket(event, 3)
    assert "over or cancelled" in refusal("events.edit_event", slug=event.slug)
    assert "over or cancelled" in refusal("events.add_ticket", slug=event.slug)
    assert "over or cancelled" in refusal("events.edit_ticket", id=ticket.id)
    assert "over or cancelled" in refusal("events.add_quota", slug=event.slug)
    assert "over or cancelled" in refusal("events.edit_quota", id=event.quotas[0].id)


def test_an_event_that_is_over_is_not_offered_to_be_cancelled(make, refusal):
    assert "This event is over." in refusal("events.cancel_event", slug=make.Event(past=True).slug)


def test_an_article_that_is_put_away(make, refusal):
    article = make.article(state=ArticleState.ARCHIVED)
    for endpoint in ("news.edit_text", "news.edit_details"):
        assert "This article is put away." in refusal(endpoint, id=article.id)
    for endpoint in ("news.send_back", "news.decline", "news.publish", "news.archive"):
        assert "This cannot be done now. It is “Archived”." in refusal(endpoint, id=article.id)


def test_an_article_whose_newest_version_is_out(make, refusal):
    article = make.story()
    assert "Nothing is waiting" in refusal("news.publish_version", id=article.id)


def test_an_application_that_is_in_no_stage(make, refusal):
    application = make.Application(sent=True)
    assert "is in no stage" in refusal("programmes.agree_on_score", id=application.id)


def test_an_application_that_is_being_decided_is_not_reopened_or_given_time(make, refusal):
    application = make.ApplicationDecision(application__call__closes_at=days(-1)).application
    assert "A decision is prepared." in refusal("programmes.reopen", id=application.id)
    assert "More time would change nothing." in refusal("programmes.extend", id=application.id)


def test_a_membership_under_notice_is_not_offered_to_be_renewed(browser, make, refusal):
    company = make.Membership(ends_on=days(30).date(), end_reason="resigned").organisation
    browser.sign_in(make.colleague(company, "representative"))
    assert "Notice was given" in refusal("members.ask_about_membership", slug=company.slug)


def test_a_call_that_is_cancelled(make, refusal):
    call = make.Call(state=CallState.CANCELLED)
    assert "is not edited any more" in refusal("programmes.edit_call", id=call.id)
    assert "It is “Cancelled”." in refusal("programmes.cancel_call", id=call.id)
    term, stage = make.Criterion(call_id=call.id), make.CallStage(call=call)
    assert "stay as they were published" in refusal("programmes.edit_criterion", id=term.id)
    assert "This call is over." in refusal("programmes.edit_stage", id=stage.id)


def test_questions_that_are_published(make, refusal):
    [section] = make.questions(make.Call(), "short").sections
    assert "are published" in refusal("programmes.add_question", id=section.id, kind="long")
    assert "are published" in refusal("programmes.edit_question", id=section.questions[0].id)
    assert "are published" in refusal("programmes.edit_section", id=section.id)


def test_a_cohort_that_is_over(make, refusal):
    cohort = make.Cohort(state=CohortState.CANCELLED)
    for endpoint in ("programmes.make_call", "programmes.plan_cohort_session"):
        assert "This cohort is over." in refusal(endpoint, id=cohort.id)
    assert "is not edited any more" in refusal("programmes.edit_cohort", id=cohort.id)
    assert "takes no more companies" in refusal("programmes.admit", id=cohort.id)


def test_a_session_of_a_cohort_that_is_cancelled_or_has_begun(make, refusal):
    cancelled = make.CohortSession(cancelled_at=days(-1))
    assert "is cancelled" in refusal("programmes.edit_cohort_session", id=cancelled.id)
    begun = make.CohortSession(starts_at=days(-1))
    assert "has begun" in refusal("programmes.edit_cohort_session", id=begun.id)


def test_a_company_that_has_left(make, refusal):
    place = make.Participation(state=ParticipationState.LEFT_EARLY, left_on=days(0).date())
    milestone = make.Milestone(participation=place)
    assert "not in the cohort" in refusal("programmes.plan_milestone", id=place.id)
    assert "not in the cohort" in refusal("programmes.edit_milestone", id=milestone.id)
    assert "not in the cohort" in refusal("programmes.name_responsible", id=place.id)
    assert "not in the cohort" in refusal("mentors.match", id=place.id)
    owed = make.StartRequirement(programme_id=place.cohort.programme_id).id
    assert "not in the" in refusal("programmes.settle_start", id=place.id, requirement_id=owed)
    for endpoint in ("finish_participation", "leave_cohort", "end_participation"):
        assert "This cannot be done now." in refusal(f"programmes.{endpoint}", id=place.id)


def test_of_a_company_that_has_left_only_what_it_handed_in_is_judged_or_dropped(browser, make):
    place = make.Participation(state=ParticipationState.LEFT_EARLY, left_on=days(0).date())
    planned = make.Milestone(participation=place)
    handed_in = make.Milestone(participation=place, state=MilestoneState.SUBMITTED)
    browser.sign_in(make.staff("administrator"))
    for endpoint in ("programmes.hand_in", "programmes.drop_milestone"):
        assert not browser.get(endpoint, id=planned.id).select("main form")
    for endpoint in ("programmes.judge_milestone", "programmes.drop_milestone"):
        assert browser.get(endpoint, id=handed_in.id).select("main form")


def test_what_is_scored_in_a_call_that_is_over_has_no_buttons_to_move_it(browser, make):
    stage = make.RubricCriterion().stage
    make.RubricCriterion(stage=stage)
    browser.sign_in(make.staff("administrator"))
    moves = "form[action$='/up'], form[action$='/down']"
    assert len(browser.get("programmes.rubric", id=stage.id).select(moves)) == 2
    stage.call.state = CallState.CANCELLED
    assert not browser.get("programmes.rubric", id=stage.id).select(moves)


def test_a_milestone_that_is_dropped(make, refusal):
    milestone = make.Milestone(state=MilestoneState.DROPPED)
    assert "not edited any more" in refusal("programmes.edit_milestone", id=milestone.id)


def test_figures_that_nobody_has_told(make, refusal):
    assert "This cannot be done now." in refusal("programmes.ask_back", id=make.FigureRequest().id)


def test_figures_that_are_not_needed(make, refusal):
    waived = make.FigureRequest(state=FigureRequestState.WAIVED)
    assert "This cannot be done now." in refusal("programmes.waive_figures", id=waived.id)


def test_figures_that_are_not_asked_any_more_are_not_passed_on(app, make, refusal):
    with app.app_context():
        token = link_token(make.FigureRequest(state=FigureRequestState.WAIVED))
    assert "are not needed any more" in refusal("figures.hand_over", token=token)


def test_a_mentor_who_has_stopped(make, refusal):
    mentor = make.Mentor(ended_on=days(-1).date())
    for endpoint in ("mentors.edit", "mentors.away", "mentors.open_hours"):
        assert "is no mentor any more" in refusal(endpoint, id=mentor.id)


def test_a_mentor_who_has_stopped_finds_the_way_back_from_their_hours(browser, make):
    mentor = make.Mentor(ended_on=days(-1).date())
    browser.sign_in(mentor.person)
    page = browser.get("mentors.open_hours", id=mentor.id)
    browser.open("GET", page.main.find("a", string="Back")["href"])


def test_a_time_of_a_mentor_who_has_stopped_leads_to_the_others(browser, make):
    time = make.MentorSession(booked=True, mentor__ended_on=days(-1).date())
    browser.sign_in(make.colleague(time.participation.organisation, "administrator"))
    page = browser.get("mentors.book", id=time.id)
    assert "is no mentor any more." in page.text
    assert {link["href"] for link in page.select("main a")} == {browser.address("mentors.index")}


def test_a_time_with_a_mentor_that_has_begun(browser, make, refusal):
    time = make.MentorSession(booked=True, starts_at=days(-1), created_at=days(-9))
    browser.sign_in(time.mentor.person)
    assert "has already started" in refusal("mentors.cancel", id=time.id)


def test_a_mentoring_that_has_ended(browser, make, refusal):
    mentoring = make.Mentoring(began_on=days(-90).date(), ended_on=days(-62).date())
    assert "has ended already" in refusal("mentors.change_terms", id=mentoring.id)
    browser.sign_in(mentoring.mentor.person)
    assert "does not follow the company" in refusal("mentors.plan_session", id=mentoring.id)


def test_a_time_with_a_mentor_that_is_to_come_or_cancelled(browser, make, refusal):
    time = make.MentorSession(booked=True)
    browser.sign_in(time.mentor.person)
    assert "once it has begun" in refusal("mentors.report", id=time.id)
    time.state, time.starts_at = SessionState.CANCELLED, time.starts_at - timedelta(days=9)
    assert "It is “Cancelled”." in refusal("mentors.report", id=time.id)
    assert "It is “Cancelled”." in refusal("mentors.cancel", id=time.id)
    assert "Only a time that is booked" in refusal("mentors.move", id=time.id)


def test_evidence_that_is_frozen_or_given_up(browser, make, refusal):
    assessment = make.FrozenAssessment()
    indicator = make.Indicator(indicator_set=assessment.indicator_set, position=1)
    make.AssessmentScore(assessment=assessment, indicator=indicator)
    question = make.ExpertQuestion(expert__assessment=assessment, indicator=indicator)
    assert "is frozen" in refusal("assessments.add_document", id=assessment.id, position=1)
    assert "is frozen" in refusal("assessments.freeze", id=assessment.id)
    document = make.AssessmentDocument(assessment=assessment, indicator=indicator)
    assert "is frozen" in refusal("assessments.remove_document", id=document.id)
    task = make.AssessmentTask(assessment=assessment)
    browser.send("assessments.give_up", {"reason": "Too early"}, id=assessment.id)
    browser.get("assessments.index")  # where that is said
    assert "was given up" in refusal("assessments.answer", id=question.id)
    assert "was given up" in refusal("assessments.give_task", id=assessment.id, position=1)
    assert "was given up" in refusal("assessments.change_task", id=task.id)
    assert "was given up" in refusal("assessments.recommend", id=assessment.id)
    for endpoint in ("visit", "invite_expert", "give_up"):
        assert "This assessment is over." in refusal(f"assessments.{endpoint}", id=assessment.id)


def test_a_visit_that_is_over_takes_no_more_experts(make, refusal):
    assessment = make.FrozenAssessment(visit_starts_at=days(-2), visit_ends_at=days(-1))
    assert "The visit is over." in refusal("assessments.invite_expert", id=assessment.id)


def test_a_body_that_is_dissolved(browser, make, refusal):
    seat = make.BodySeat()
    browser.send("governance.dissolve_body", slug=seat.body.slug)
    browser.get("site.desk")  # shows the message
    why = "“The board” was dissolved."
    for page in ("edit_body", "appoint", "write_to_body", "plan_meeting", "propose_in_writing"):
        assert why in refusal(f"governance.{page}", slug=seat.body.slug)
    assert why in refusal("governance.hand_on_seat", id=seat.id)


def test_a_seat_that_was_ended_is_not_handed_on_but_one_that_ran_out_is(browser, make, refusal):
    ended = make.BodySeat(ends_at=days(-1), reason="Left")
    assert "has ended already" in refusal("governance.hand_on_seat", id=ended.id)
    ran_out = make.BodySeat(ends_at=days(-1))
    assert browser.get("governance.hand_on_seat", id=ran_out.id).select("[name=email]")


def test_a_strategy_that_is_adopted(make, refusal):
    action = make.StrategyAction()
    aim, strategy = action.aim, action.aim.strategy
    for endpoint, subject in (
        ("edit_strategy", strategy), ("add_aim", strategy), ("edit_aim", aim),
        ("add_strategy_action", aim), ("edit_strategy_action", action),
    ):  # fmt: skip
        assert "This version is adopted" in refusal(f"governance.{endpoint}", id=subject.id)


def test_a_strategy_that_is_a_draft_takes_no_review(make, refusal):
    draft = make.Strategy(state="draft", resolution=None)
    assert "No body adopted this version." in refusal("governance.write_review", id=draft.id)


def test_a_consultation_that_is_published(make, refusal):
    question = make.ConsultationQuestion()
    consultation = question.consultation
    assert "are published" in refusal("governance.add_consultation_question", id=consultation.id)
    assert "are published" in refusal("governance.edit_consultation_question", id=question.id)


def test_a_vote_that_is_announced(make, refusal):
    ballot = make.Ballot(state=BallotState.SCHEDULED, opens_at=days(1))
    assert "Members know of this vote." in refusal("governance.edit_ballot", id=ballot.id)


def test_a_meeting_whose_minutes_are_written(make, refusal):
    meeting = make.BodyMeeting(state=BodyMeetingState.MINUTED)
    assert "The agenda stays as it is." in refusal("governance.add_item", id=meeting.id)
    item = make.AgendaItem(meeting=meeting)
    assert "The agenda stays as it is." in refusal("governance.edit_item", id=item.id)


def test_an_item_that_is_dropped_or_resolved(make, refusal):
    dropped, resolved = make.AgendaItem(drop_reason="Not ready"), make.AgendaItem()
    make.Resolution(body=resolved.meeting.body, item=resolved)
    assert "This item was dropped." in refusal("governance.edit_item", id=dropped.id)
    assert "It stays as it is." in refusal("governance.edit_item", id=resolved.id)


def test_a_meeting_that_is_called(make, refusal):
    assert "It is “Called”." in refusal("governance.call_meeting", id=make.BodyMeeting().id)


def test_a_meeting_whose_minutes_are_approved(browser, make, refusal):
    meeting = make.BodyMeeting(state=BodyMeetingState.APPROVED, starts_at=days(-1))
    for endpoint in ("governance.meeting_attendance", "governance.cancel_meeting"):
        assert "This cannot be done now." in refusal(endpoint, id=meeting.id)
    assert browser.get("governance.cancel_meeting", id=meeting.id).h1.text == "Cancel the meeting"
    assert "is over" in refusal("governance.edit_meeting", id=meeting.id)


def test_a_resolution_that_is_carried_out(make, refusal):
    done = make.FollowUp(state=FollowUpState.DONE, closed_at=days(-1))
    assert "It is “Done”." in refusal("governance.finish_follow_up", id=done.resolution_id)


def test_a_consultation_that_is_answered(make, refusal):
    consultation = make.Consultation(state=ConsultationState.ANSWERED)
    assert "is published" in refusal("governance.edit_consultation", id=consultation.id)


@pytest.mark.parametrize(("secret", "why"), [(False, "counts this vote"), (True, "is closed")])
def test_a_vote_that_takes_no_counts(make, refusal, secret, why):
    ballot = make.Ballot(state=BallotState.SCHEDULED, opens_at=days(1), secret=secret)
    assert why in refusal("governance.enter_counts", id=ballot.id)


def test_a_meeting_that_is_cancelled(make, refusal):
    meeting = make.BodyMeeting(state=BodyMeetingState.CANCELLED)
    assert "This meeting is cancelled." in refusal("governance.add_item", id=meeting.id)


@pytest.mark.parametrize(("asked", "status"), [({"shown_again": ""}, 200), ({}, 422)])
def test_what_was_typed_before_the_subject_moved_on_is_kept(browser, make, asked, status):
    browser.sign_in(make.staff("administrator"))
    article = make.article(state=ArticleState.ARCHIVED)
    typed = {"title": "", "body": "An hour of writing."} | asked
    page = browser.send("news.edit_text", typed, expect=status, id=article.id)
    assert "An hour of writing." in page.select("textarea[name=body]")[0].text


def test_a_form_whose_subject_is_gone_does_not_blame_the_address(browser, make):
    browser.sign_in(make.staff("events"))
    gone = uuid4()
    assert "Check the address" in browser.get("events.edit_ticket", id=gone, expect=404).text
    page = browser.send("events.edit_ticket", {"name_en": "Stand pass"}, id=gone, expect=404)
    assert "is not there any more, or it is not for you. Nothing was saved." in page.text
    assert "Check the address" not in page.text


def test_a_graduate_returns_to_a_full_cohort_since_it_kept_its_place(browser, make):
    cohort = make.Cohort(state=CohortState.RUNNING, capacity=1, held=1)
    place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.sign_in(make.staff("administrator"))
    browser.send("programmes.move_participation", id=place.id, move="graduate")
    browser.fill("programmes.readmit", {"reason": "Too early."}, id=place.id)
    assert (place.state, cohort.held) == (ParticipationState.ACTIVE, 1)


def test_a_cohort_that_is_full(browser, make, refusal):
    cohort = make.Cohort(state=CohortState.RUNNING, capacity=1, held=1)
    place = make.Participation(cohort=cohort, state=ParticipationState.ACTIVE)
    browser.fill("programmes.end_participation", {"reason": "No reports."}, id=place.id)
    browser.get("site.desk")  # shows the message
    cohort.held = 1
    assert "give it more places" in refusal("programmes.admit", id=cohort.id)
    assert "give it more places" in refusal("programmes.readmit", id=place.id)
