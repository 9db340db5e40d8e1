"""Staff give companies their mentors: three are proposed, and hours are not promised twice."""

import pytest
from sqlalchemy import select

from portal.models import (
    ConflictState,
    Mentoring,
    MentorSkill,
    OutgoingMail,
    ParticipationState,
    Service,
    SessionState,
)
from portal.programmes.queries import mentors
from tests.factories.base import days
from tests.feature.programmes.records import mails

GOAL = {"goal": "A customer in Spain", "hours": "6"}


def labels(page):
    return [label.get_text(strip=True) for label in page.select("label[for^=mentor_id-]")]


def test_three_are_proposed_with_reasons_and_both_sides_are_told(
    browser, make, session, mentor, place, company, founder, team
):
    tag = make.Tag(label_en="Sound", label_nb="Lyd")
    company.tags, company.sought = [tag], [Service.EXPORT]
    knows = make.Mentor(person=make.Person(name="Kai Holm"), hours_a_month=20)
    knows.trades = [tag]
    for number in range(3):
        make.Mentor(person=make.Person(name=f"Other {number}"), hours_a_month=number)
    browser.sign_in(team)
    page = browser.get("mentors.match", id=place.id)
    first, second, third = labels(page)
    assert first.startswith("Ola Berg: helps with what they look for (Export and market entry); 18")
    assert second.startswith("Kai Holm: knows their trade (Sound); 60 hours free until ")
    assert third.startswith("Other 2: 6 hours free")
    assert "Other 0" in page.select_one("#other_id").text
    browser.fill("mentors.match", GOAL | {"mentor_id": str(mentor.id)}, id=place.id)
    made = session.scalars(select(Mentoring)).one()
    assert (made.mentor_id, made.hours, made.goal) == (mentor.id, 6, "A customer in Spain")
    assert mails(session) == [
        ("ola@mentors.example", "You are the mentor of Nordlys Graphics"),
        (founder.email, "Ola Berg is your mentor"),
    ]


def test_nobody_of_the_company_nor_with_a_conflict_is_proposed_or_taken(
    browser, make, session, place, company, mentor, ola, team
):
    own = make.Mentor(person=make.colleague(company, "member", name="Own Person"))
    application = make.Application(organisation=company)
    make.ConflictOfInterest(
        application=application, person=ola, state=ConflictState.UPHELD, judged_at=days(-1)
    )
    browser.sign_in(team)
    page = browser.get("mentors.match", id=place.id)
    assert "There is no mentor who could follow this company." in page.text
    for wrong in (own, mentor):
        browser.send("mentors.match", GOAL | {"other_id": str(wrong.id)}, id=place.id, expect=422)
    assert session.scalars(select(Mentoring)).all() == []


def test_more_hours_than_are_free_need_a_word(browser, session, mentor, place, team):
    browser.sign_in(team)
    answers = GOAL | {"mentor_id": str(mentor.id), "hours": "19"}
    page = browser.fill("mentors.match", answers, id=place.id, expect=422)
    assert "Ola Berg has 18 hours free until" in page.text
    assert page.select_one("#beyond")
    browser.fill("mentors.match", answers | {"beyond": "y"}, id=place.id)
    made = session.scalars(select(Mentoring)).one()
    browser.fill("mentors.change_terms", {"hours": "2,5 timer"}, id=made.id, expect=422)
    browser.fill("mentors.change_terms", {"hours": "18 timer"}, id=made.id)
    browser.fill("mentors.change_terms", {"hours": "25"}, id=made.id, expect=422)
    assert made.hours == 18


def test_a_company_is_told_that_its_mentor_reads_what_it_hands_in(
    browser, make, mentoring, place, ola, founder
):
    milestone = make.Milestone(participation=place)
    browser.sign_in(founder)
    form = browser.get("programmes.hand_in", id=milestone.id)
    browser.fill("programmes.hand_in", {"evidence": "Sol TV pays 2 million."}, id=milestone.id)
    browser.sign_in(ola)
    assert "Sol TV pays 2 million." in browser.get("mentors.mentoring", id=mentoring.id).text
    assert "If you have or get a mentor, they read it too." in form.text


def test_nobody_is_chosen_by_nothing(browser, mentor, place, team):
    browser.sign_in(team)
    page = browser.fill("mentors.match", GOAL, id=place.id, expect=422)
    assert "Choose a mentor." in page.text


@pytest.mark.both_databases
def test_a_mentor_sees_their_company_and_nothing_else(
    browser, make, mentoring, place, cohort, ola, founder
):
    milestone = make.Milestone(
        participation=place, title="First customer abroad", evidence="A contract with Sol TV."
    )
    other = make.Participation(cohort=cohort, organisation=make.Organisation(display_name="Rival"))
    theirs = make.Mentoring(participation=other)
    browser.sign_in(ola)
    page = browser.get("mentors.mentoring", id=mentoring.id)
    assert "First customer abroad" in page.text
    assert "A contract with Sol TV." in page.text
    assert founder.email in page.text
    browser.get("mentors.mentoring", id=theirs.id, expect=404)
    for endpoint, row in (
        ("cohort", cohort), ("participation", place), ("participation", other),
        ("milestone", milestone),
    ):  # fmt: skip
        browser.get(f"programmes.{endpoint}", id=row.id, expect=404)
    browser.get("mentors.match", id=place.id, expect=404)


@pytest.mark.parametrize("how", ["ended", "left"])
def test_a_former_mentor_keeps_the_notes_and_sees_no_more_milestones(
    browser, make, mentoring, place, ola, team, how
):
    make.Milestone(participation=place, title="First customer abroad")
    elsewhere = make.MentorSession(participation=place, state=SessionState.BOOKED)
    browser.sign_in(team)
    if how == "ended":
        browser.press("mentors.mentoring", "End", id=mentoring.id)
    else:
        browser.fill("programmes.end_participation", {"reason": "Sold."}, id=place.id)
        assert place.state is ParticipationState.TERMINATED
    assert mentoring.ended_on
    assert (elsewhere.state is SessionState.CANCELLED) is (how == "left")
    browser.sign_in(ola)
    page = browser.get("mentors.mentoring", id=mentoring.id)
    assert "First customer abroad" not in page.text
    assert "Times together" in page.text


def test_companies_that_nobody_follows_stand_before_staff(browser, session, mentor, place, team):
    session.add(MentorSkill(mentor_id=mentor.id, skill=Service.LAW))
    browser.sign_in(team)
    page = browser.get("mentors.index")
    assert page.select(f"a[href='/mentors/match/{place.id}']")
    assert "waited longest" not in page.text


def test_a_list_that_leaves_companies_without_a_mentor_out_says_so(
    browser, make, place, team, monkeypatch
):
    monkeypatch.setattr(mentors, "MOST_ALONE", 2)
    for _ in range(2):
        make.Participation(cohort=place.cohort)
    browser.sign_in(team)
    section = browser.get("mentors.index").select_one("[aria-labelledby=alone]")
    assert len(section.select("li")) == 2
    assert "Only the 2 that have waited longest stand here." in section.text


def test_a_company_that_comes_back_gets_no_mentor_who_has_not_said_yes_again(
    browser, mentor, mentoring, place, ola, team
):
    browser.sign_in(team)
    browser.fill("programmes.leave_cohort", {"reason": "Moved."}, id=place.id)
    browser.send("mentors.end", id=mentor.id)
    browser.fill("mentors.invite", {"email": ola.email, "language": "en"})
    browser.fill("programmes.readmit", {"reason": "They stay."}, id=place.id)
    assert mentoring.ended_on is not None


def test_the_address_of_who_is_responsible_is_for_the_mentor_and_not_for_colleagues(
    browser, make, mentoring, company, ola, founder
):
    browser.sign_in(make.colleague(company, "member"))
    page = browser.get("mentors.mentoring", id=mentoring.id).text
    assert (founder.name in page, founder.email in page, ola.email in page) == (True, False, True)


def test_a_mentor_who_was_not_proposed_is_chosen_by_name(
    browser, make, session, mentor, place, team
):
    *_proposed, other = [make.Mentor(hours_a_month=hours) for hours in (9, 8, 1)]
    browser.sign_in(team)
    chosen = {"mentor_id": str(mentor.id), "other_id": str(other.id), "hours": "1"}
    browser.fill("mentors.match", GOAL | chosen, id=place.id)
    assert session.scalars(select(Mentoring.mentor_id)).all() == [other.id]
    letters = session.scalars(select(OutgoingMail.text)).all()
    assert ["You have agreed on one hour together." in text for text in letters] == [True, True]


def test_a_mentor_reads_neither_figures_nor_talks_of_their_company(
    browser, make, mentoring, place, cohort, company, ola, team
):
    request = make.FigureRequest(participation=place)
    make.ContactNote(organisation=company, text="Cash ends in May.")
    browser.sign_in(team)
    assert "Cash ends in May." in browser.get("members.organisation", slug=company.slug).text
    browser.sign_in(ola)
    assert "Cash ends in May." not in browser.get("mentors.mentoring", id=mentoring.id).text
    browser.get("members.organisation", slug=company.slug, expect=404)
    browser.get("programmes.figure_request", id=request.id, expect=404)
    browser.get("programmes.cohort_figures", id=cohort.id, expect=403)
