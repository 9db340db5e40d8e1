"""Pages and letters of a cohort send nobody to somebody who was erased."""

from portal.models import FigureRequestState
from portal.platform.language import translate_sentence
from portal.programmes.mails.cohorts import missed_milestone_notice
from portal.programmes.mails.mentors import introduction
from tests.factories.base import days
from tests.support.erasure import erase


def test_the_team_reads_no_address_that_stands_in_for_an_erased_one(
    app, browser, session, make, team
):
    mentor = make.Mentor()
    reviewer = make.Reviewer(person=mentor.person)
    accepted = {"state": FigureRequestState.ACCEPTED, "answered_at": days(-1)}
    request = make.FigureRequest(contact=mentor.person, **accepted)
    pages = {
        "mentors.mentor": mentor.id,
        "programmes.reviewers": reviewer.stage.id,
        "programmes.figure_request": request.id,
    }
    browser.sign_in(team)
    for page, id in pages.items():
        assert mentor.person.email in browser.get(page, id=id).main.text
    erase(app, session, mentor.person)
    for page, id in pages.items():
        main = browser.get(page, id=id).main
        assert "Former member" in main.text
        assert "erased.invalid" not in str(main)


def test_an_hour_with_a_mentor_who_is_gone_leads_back_to_the_company(app, browser, session, make):
    hour = make.MentorSession(booked=True, starts_at=days(-2))
    browser.sign_in(make.colleague(hour.participation.organisation))
    erase(app, session, hour.mentor.person)
    above = browser.get("mentors.session", id=hour.id).select_one(".above a")
    browser.open("GET", above["href"], expect=200)


def test_letters_name_the_team_in_place_of_a_manager_who_was_erased(app, session, make):
    mentoring = make.Mentoring()
    milestone = make.Milestone(participation=mentoring.participation)
    erase(app, session, mentoring.participation.cohort.manager)
    reader = [mentoring.mentor.person]
    with app.test_request_context():
        letters = [*introduction(mentoring, reader), *missed_milestone_notice(milestone, reader)]
        assert [translate_sentence(letter.paragraphs[-1]) for letter in letters] == [
            "Write to the programme team to agree on a first time.",
            "Talk to the programme team, who can open it again with you.",
        ]
