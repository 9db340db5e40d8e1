"""Neither reviewers nor the team wait for something that nobody was asked to do."""

import re

import pytest
from sqlalchemy import select

from portal.models import (
    ApplicationState,
    CallState,
    InterviewTime,
    OutgoingMail,
    ReviewState,
    StageKind,
)
from tests.factories.base import days

TO_JUDGE = "Conflicts of interest to judge: 1"


@pytest.mark.both_databases
def test_a_tie_that_a_review_waits_for_is_on_the_desk_of_the_team(browser, make, team, read):
    waits, handed_in = read("Alpha", 50, 60)
    waits.state, waits.submitted_at, waits.score = ReviewState.ASSIGNED, None, None
    tie, _other = (
        make.ConflictOfInterest(application=each.application, person=each.reviewer.person)
        for each in (waits, handed_in)
    )
    browser.sign_in(team)
    assert TO_JUDGE in browser.get("site.desk").text
    browser.send("programmes.clear_conflict", id=tie.id)
    assert "Conflicts of interest to judge" not in browser.get("site.desk").text


def test_who_was_released_reads_so_before_filling_in_anything(browser, make, team):
    reviewer = make.Reviewer(invited=True)
    browser.sign_in(team)
    browser.send("programmes.release_reviewer", id=reviewer.id)
    browser.sign_in(reviewer.person)
    page = browser.get("programmes.accept_reviewing", id=reviewer.id)
    assert "does not need you to read this time" in page.text
    assert not page.select("main form")


def test_how_many_one_reads_is_not_asked_once_the_call_is_decided(browser, read):
    [review] = read("Alpha", 50)
    browser.sign_in(review.reviewer.person)
    assert "Change how many" in browser.get("programmes.reviews").text
    read.stage.call.state = CallState.DECIDED
    review.application.state = ApplicationState.UNSUCCESSFUL
    assert "Change how many" not in browser.get("programmes.reviews").text


@pytest.fixture
def talk(session, read):
    [review] = read("Alpha", 50)
    read.stage.kind = StageKind.INTERVIEW
    time = InterviewTime(
        stage=read.stage, application=review.application, starts_at=days(3), minutes=30, place="A"
    )
    session.add(time)
    return time


def test_staff_move_a_talk_for_an_applicant_who_phones(browser, session, team, talk):
    application = talk.application
    session.add(later := InterviewTime(stage=talk.stage, starts_at=days(4), minutes=30, place="A"))
    browser.sign_in(team)
    times = browser.get("programmes.interview_times", id=talk.stage_id)
    assert times.select(f"a[href$='/{application.id}/time']")
    browser.fill("programmes.take_interview_time", {"time_id": str(later.id)}, id=application.id)
    assert browser.response.location.endswith(f"/{talk.stage_id}/times")
    assert (talk.application_id, later.application_id) == (None, application.id)


def test_lists_lead_staff_to_their_own_application_as_its_applicants(browser, make, team, talk):
    make.Affiliation(person=team, organisation=talk.application.organisation)
    browser.sign_in(team)
    lists = {"interview_times": talk.stage_id, "call_applications": talk.stage.call_id}
    for name, id in lists.items():
        link = browser.get(f"programmes.{name}", id=id).find("a", string="Alpha")
        browser.open("GET", link["href"], expect=200)


@pytest.mark.both_databases
def test_an_applicant_is_asked_for_a_time_while_it_has_none_and_one_is_free(
    browser, session, make, read, talk
):
    waiting, with_time = read("Beta", 50)[0].application, talk.application

    def is_asked(application):
        browser.sign_in(make.colleague(application.organisation))
        return "Choose a time for our talk" in browser.get("site.desk").text

    assert not is_asked(waiting)
    talk.application = None
    assert is_asked(waiting)
    talk.application = with_time
    session.add(InterviewTime(stage=read.stage, starts_at=days(4), minutes=30, place="A"))
    assert not is_asked(with_time)


def test_scores_on_either_side_of_the_line_do_not_look_the_same(browser, team, read):
    read("Alfa", 75.0, 70.0)
    read("Beta", 75.0, 68.75)
    browser.sign_in(team)
    page = browser.get("programmes.stage", id=read.stage.id)
    assert [each.text for each in page.select("td a strong")] == ["72.5", "71.88"]
    assert "Beta (71.88)" in browser.get("programmes.decide_together", id=read.stage.id).text


def test_the_letter_about_more_time_leads_to_its_organisation(browser, session, make, team):
    call = make.Call(closed=True, zone="UTC")
    make.questions(call, "short")
    person = make.colleague(make.Organisation(display_name="Alfa"), "administrator")
    zeta = make.Organisation(display_name="Zeta")
    make.Affiliation(person=person, organisation=zeta, role="administrator")
    draft = make.Application(call=call, organisation=zeta, state=ApplicationState.LAPSED)
    browser.sign_in(team)
    more = {"reason": "Illness", "until": f"{days(3):%Y-%m-%dT%H:%M}"}
    browser.fill("programmes.extend", more, id=draft.id)
    letter = session.scalars(select(OutgoingMail.text).filter_by(person_id=person.id)).one()
    browser.sign_in(person)
    page = browser.open("GET", re.findall(r"/programmes/calls/\S+", letter)[0])
    assert "Zeta already has an application" in page.main.text
    assert page.select(f"main a[href$='{draft.id}']")
    assert page.select_one("main option[selected]").text == "Zeta"


def test_reviews_in_words_alone_count_on_the_panels_agenda(browser, read, team):
    read("Aa", None, None)
    browser.sign_in(team)
    assert "2 of 2 reviews" in browser.get("programmes.panel_agenda", id=read.stage.id).main.text


def test_an_invitation_says_how_many_read_only_where_a_number_is_set(browser, make):
    for wanted in (0, 2):
        reviewer = make.Reviewer(stage=make.CallStage(reviews_wanted=wanted), invited=True)
        browser.sign_in(reviewer.person)
        page = browser.get("programmes.accept_reviewing", id=reviewer.id)
        assert ("Each application is read by" in page.text) is bool(wanted)
