"""Experts read the frozen evidence until their visit ends, and nothing else ever."""

import pytest
from sqlalchemy import select

from portal.models import (
    Affiliation,
    AssessmentExpert,
    ExpertQuestion,
    ExpertScore,
    OutgoingMail,
    Person,
    PersonState,
    StaffGrant,
)
from portal.platform import tokens
from tests.architecture.sample_data.assessment import evidence
from tests.factories.base import days
from tests.feature.excellence.assessments.test_evidence import work_off
from tests.support.browser import data_to_submit
from tests.support.own_data import in_copy


@pytest.fixture
def frozen(make, indicators):
    assessment = make.FrozenAssessment(indicator_set=indicators[0].indicator_set)
    make.AssessmentPack(assessment=assessment, content=evidence(indicators[0]))
    return assessment


@pytest.fixture
def expert(make, frozen):
    return make.AssessmentExpert(assessment=frozen, person__name="Ana Sousa")


def letters_to(session, address):
    return session.scalars(select(OutgoingMail).where(OutgoingMail.recipient == address)).all()


def test_two_are_invited_by_a_letter_and_a_third_is_not(browser, session, office, frozen):
    for number in (1, 2):
        answers = {"email": f"e{number}@esca.example", "name": f"Expert {number}"}
        browser.fill("assessments.invite_expert", answers, id=frozen.id)
        [letter] = letters_to(session, answers["email"])
        assert "/reset/" in letter.text
        expert = session.scalars(select(Person).filter_by(email=answers["email"])).one()
        for role in (StaffGrant, Affiliation):
            assert session.scalars(select(role).filter_by(person_id=expert.id)).all() == []
    third = {"email": "e3@esca.example", "name": "Expert 3"}
    page = browser.fill("assessments.invite_expert", third, expect=422, id=frozen.id)
    assert "Two experts assess the cluster already" in page.text
    assert session.scalar(select(Person).where(Person.email == third["email"])) is None


def test_experts_hear_once_of_other_days(browser, session, make, office, frozen, expert):
    gone = make.AssessmentExpert(assessment=frozen, ended_at=days(-1))
    later = {"first": f"{days(90):%Y-%m-%d}", "last": f"{days(91):%Y-%m-%d}"}
    for _twice in range(2):
        browser.fill("assessments.visit", later, id=frozen.id)
    [letter] = letters_to(session, expert.person.email)
    assert f"to end on {days(91).day} " in " ".join(letter.text.split())
    assert letters_to(session, gone.person.email) == []


PARTS = {
    "colleague": lambda make: make.colleague(make.Organisation()),
    "staff": lambda make: make.staff("editor"),
    "mentor": lambda make: make.Mentor().person,
    "reviewer": lambda make: make.Reviewer().person,
    "in an initiative": lambda make: make.InitiativePerson().person,
}


def test_nobody_judges_their_own_cluster(browser, make, office, frozen, subtests):
    for role in PARTS:
        with subtests.test(role=role):
            answers = {"email": PARTS[role](make).email}
            page = browser.fill("assessments.invite_expert", answers, expect=422, id=frozen.id)
            assert "would judge their own cluster" in page.text


def test_an_expert_begins_at_the_evidence_scores_and_asks(browser, session, office, expert, frozen):
    browser.sign_in(expert.person)
    browser.get("site.desk", expect=302)
    assert browser.response.location.endswith("/label/assessments/evidence")
    browser.open("GET", browser.response.location, expect=302)
    assert "Begin to read" in browser.open("GET", browser.response.location).text
    browser.get("assessments.pack_question", id=frozen.id, position=99, expect=404)
    asked = {"id": frozen.id, "position": 1}
    wrong = browser.fill("assessments.pack_question", {"points": "5"}, expect=422, **asked)
    assert "Write a number from 0 to 4." in wrong.text
    for points in ("3", "4"):
        browser.fill("assessments.pack_question", {"points": points, "comment": "Good"}, **asked)
    assert session.scalars(select(ExpertScore)).one().points == 4
    told = browser.get("assessments.pack", id=frozen.id).text
    assert "You have scored 1 of 1 questions: 4 of 4 points." in told
    browser.fill("assessments.ask", {"question": "Who has signed?"}, **asked)
    question = session.scalars(select(ExpertQuestion)).one()
    assert len(letters_to(session, office.email)) == 1
    browser.sign_in(office)
    line = browser.get("site.desk").select_one("li:has(a[href*='/asked/'])")
    assert line.select_one("time")  # before they come, or go
    browser.fill("assessments.answer", {"answer": "All 41 of them."}, id=question.id)
    assert len(letters_to(session, expert.person.email)) == 1
    browser.sign_in(expert.person)
    assert "All 41 of them." in browser.get("assessments.pack_question", **asked).text


def test_a_comment_is_kept_when_its_writer_asks_the_office(browser, session, expert, frozen):
    browser.sign_in(expert.person)
    asked = {"id": frozen.id, "position": 1}
    browser.press("assessments.pack_question", "Ask the office", **asked)
    assert browser.response.location.endswith("/evidence/1/ask")
    assert session.scalar(select(ExpertScore)) is None, "nothing was said yet"
    answers = {"comment": "Thin", "then": "ask"}
    browser.fill("assessments.pack_question", answers, **asked)
    assert "Thin" in browser.get("assessments.pack_question", **asked).text


def test_what_one_expert_thinks_the_other_does_not_read(browser, session, make, expert, frozen):
    other = make.AssessmentExpert(assessment=frozen)
    browser.sign_in(expert.person)
    asked = {"id": frozen.id, "position": 1}
    browser.fill("assessments.pack_question", {"points": "1", "comment": "Thin"}, **asked)
    browser.sign_in(other.person)
    assert "Thin" not in browser.get("assessments.pack_question", **asked).text


def test_public_pages_offer_an_expert_nothing_that_is_closed_to_them(browser, make, expert):
    make.MembershipTier()
    call, event = make.Call(), make.Event(open_to_all=True)
    browser.sign_in(expert.person)
    pages = ("members.join", {}), ("programmes.call", call), ("events.event", event)
    for endpoint, subject in pages:
        page = browser.get(endpoint, **({"slug": subject.slug} if subject else {}))
        assert page.select("main .btn-primary") == [], endpoint


def test_when_the_visit_is_over_there_is_nothing(browser, session, expert, frozen):
    browser.sign_in(expert.person)
    assert "As it was on " in browser.get("assessments.pack", id=frozen.id).text
    frozen.visit_starts_at, frozen.visit_ends_at = days(-3), days(-0.001)
    for page in ("pack", "pack_question", "ask"):
        place = {} if page == "pack" else {"position": 1}
        browser.get(f"assessments.{page}", expect=409, id=frozen.id, **place)
    assert "There is nothing to read now" in browser.get("assessments.welcome").text


def test_an_expert_of_years_ago_can_become_a_mentor(browser, session, make, expert, frozen):
    frozen.visit_starts_at, frozen.visit_ends_at = days(-900), days(-898)
    make.Mentor(person=expert.person)
    session.commit()
    browser.sign_in(expert.person)
    browser.get("site.desk")


def test_whose_part_was_ended_is_thanked_and_sees_nothing(browser, session, office, expert, frozen):
    browser.press("assessments.assessment", "End their part", id=frozen.id)
    [letter] = letters_to(session, expert.person.email)
    assert "Thank you for your time." in letter.text
    browser.sign_in(expert.person)
    browser.get("assessments.pack", expect=404, id=frozen.id)
    assert session.scalars(select(AssessmentExpert)).one().ended_at


def test_an_earlier_visit_opens_no_evidence_to_whose_part_was_ended(browser, make, expert, frozen):
    expert.ended_at = days(-1)
    earlier = make.FrozenAssessment(
        state="passed", visit_starts_at=days(-702), visit_ends_at=days(-700)
    )
    make.AssessmentExpert(assessment=earlier, person=expert.person)
    browser.sign_in(expert.person)
    browser.get("assessments.pack", expect=409, id=frozen.id)


def test_pages_offer_them_nothing_that_is_closed(browser, make, expert, subtests):
    item = make.CatalogueItem()
    for page in ["members.account", "governance.bodies", "initiatives.index", "initiatives.item"]:
        with subtests.test(page=page):
            given = {"id": item.id} if page == "initiatives.item" else {}
            browser.sign_in(expert.person)
            links = {
                link["href"] for link in browser.get(page, **given).select("main a[href^='/']")
            }
            assert links
            for link in links:
                browser.open("GET", link, expect={200, 302})


def test_nobody_with_a_blocked_account_is_invited(browser, make, office, frozen):
    answers = {"email": make.Person(state=PersonState.BLOCKED).email}
    page = browser.fill("assessments.invite_expert", answers, expect=422, id=frozen.id)
    assert "blocked or closed" in page.select_one("#email-error").text


def test_nobody_is_invited_to_a_visit_that_is_over(browser, office, frozen):
    opened = browser.get("assessments.invite_expert", id=frozen.id).select_one("main form")
    frozen.visit_starts_at, frozen.visit_ends_at = days(-3), days(-1)
    answers = data_to_submit(opened) | {"email": "late@esca.example", "name": "Ana Sousa"}
    page = browser.send("assessments.invite_expert", answers, expect=409, id=frozen.id)
    assert "The visit is over" in page.text
    assert "Invite an expert" not in browser.get("assessments.assessment", id=frozen.id).text


def test_an_expert_gets_no_answer_once_the_assessment_is_given_up(
    browser, session, make, office, expert, frozen
):
    question = make.ExpertQuestion(expert=expert)
    browser.send("assessments.give_up", {"reason": "Too early"}, id=frozen.id)
    browser.send("assessments.answer", {"answer": "All of them."}, id=question.id, expect=409)
    [letter] = letters_to(session, expert.person.email)
    assert "is stopped" in letter.subject


@pytest.mark.parametrize("ended_by", ["answer", "giving up", "end of the visit"])
def test_a_question_is_on_the_desk_while_an_expert_waits_for_its_answer(
    at, browser, make, office, expert, frozen, ended_by
):
    question = make.ExpertQuestion(expert=expert)
    line = f"a[href$='/asked/{question.id}']"
    assert browser.get("site.desk").select(line)
    if ended_by == "answer":
        browser.fill("assessments.answer", {"answer": "All of them."}, id=question.id)
    elif ended_by == "giving up":
        browser.send("assessments.give_up", {"reason": "Too early"}, id=frozen.id)
    else:
        at(frozen.visit_ends_at)
        browser.sign_in(office, now=frozen.visit_ends_at)
    assert not browser.get("site.desk").select(line)


def test_many_tasks_hide_no_question_of_an_expert(browser, make, office, expert, frozen):
    for _number in range(30):
        make.AssessmentTask(assessment=frozen, owner=office, due_on=days(60).date())
    make.AssessmentTask(assessment=frozen, owner=office, due_on=days(1).date(), title="Book a room")
    question = make.ExpertQuestion(expert=expert)
    desk = browser.get("site.desk")
    assert desk.select_one(f"a[href$='/asked/{question.id}']")
    assert "Book a room" in desk.text


def test_a_blocked_expert_gets_no_letters(browser, session, make, office, indicators):
    assessment = make.Assessment(
        indicator_set=indicators[0].indicator_set, visit_starts_at=days(20), visit_ends_at=days(22)
    )
    first, _second = (
        make.AssessmentExpert(assessment=assessment, person__state=PersonState.BLOCKED)
        for _each in range(2)
    )
    browser.send("assessments.freeze", id=assessment.id)
    question = make.ExpertQuestion(expert=first)
    browser.fill("assessments.answer", {"answer": "All of them."}, id=question.id)
    browser.send("assessments.end_expert", id=first.id)
    browser.send("assessments.give_up", {"reason": "Too early"}, id=assessment.id)
    assert session.scalars(select(OutgoingMail.subject)).all() == []


def test_asking_from_an_older_tab_empties_no_score(browser, session, expert, frozen):
    browser.sign_in(expert.person)
    first = {"id": frozen.id, "position": 1}
    older = data_to_submit(
        browser.get("assessments.pack_question", **first).select_one("main form")
    )
    browser.fill("assessments.pack_question", {"points": "3", "comment": "Solid."}, **first)
    browser.send("assessments.score", older | {"then": "ask"}, **first)
    assert session.scalars(select(ExpertScore)).one().points == 3


@pytest.mark.both_databases
@pytest.mark.parametrize("ended", ["visit", "part"])
def test_an_answer_after_their_access_ended_is_in_no_letter_and_no_copy(
    app, at, browser, session, make, office, expert, frozen, ended
):
    early, late = (make.ExpertQuestion(expert=expert) for _each in range(2))
    browser.fill("assessments.answer", {"answer": "All of them."}, id=early.id)
    later = frozen.visit_ends_at if ended == "visit" else days(1)
    at(later)
    browser.sign_in(office, now=later)
    if ended == "part":
        browser.press("assessments.assessment", "End their part", id=frozen.id)
    browser.fill("assessments.answer", {"answer": "Nordlys left."}, id=late.id)
    assert not any("Nordlys" in each.text for each in letters_to(session, expert.person.email))
    assert "No letter is sent" in browser.get("assessments.assessment", id=frozen.id).text
    copied = in_copy(app, expert.person, "expert_questions")
    assert {row["answer"] for row in copied} == {"All of them.", None}


def test_an_answer_that_is_saved_unchanged_after_the_visit_stays_in_the_copy(
    app, at, browser, make, expert, frozen
):
    question, staff = make.ExpertQuestion(expert=expert), make.staff("membership")
    for now in (days(0), frozen.visit_ends_at):
        at(now)
        browser.sign_in(staff, now=now)
        browser.fill("assessments.answer", {"answer": "All of them."}, id=question.id)
    [row] = in_copy(app, expert.person, "expert_questions")
    assert row["answer"] == "All of them."


def test_an_expert_who_got_a_role_is_not_promised_the_evidence(app, browser, session, make, ready):
    ana, ben = (make.AssessmentExpert(assessment=ready).person for _each in range(2))
    make.InitiativePerson(person=ana)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    page = browser.get("assessments.assessment", id=ready.id)
    assert f"{ana.name} has a role here now" in page.text
    assert f"{ben.name} has a role" not in page.text
    work_off(app)
    assert [len(letters_to(session, each.email)) for each in (ana, ben)] == [0, 1]


def test_an_expert_who_got_a_role_is_not_promised_reopened_evidence(browser, session, make, ready):
    ana, ben = (make.AssessmentExpert(assessment=ready).person for _each in range(2))
    make.InitiativePerson(person=ana)
    browser.press("assessments.freeze", "Freeze the evidence", id=ready.id)
    browser.press("assessments.assessment", "Open the evidence again", id=ready.id)
    assert [len(letters_to(session, each.email)) for each in (ana, ben)] == [0, 2]


def test_who_was_an_expert_can_accept_the_invitation_of_a_member(browser, session, make, expert):
    expert.assessment.visit_starts_at, expert.assessment.visit_ends_at = days(-702), days(-700)
    company = make.Organisation()
    make.Invitation(
        organisation=company, email=expert.person.email, token_hash=tokens.digest("letter"),
        invited_by=make.colleague(company, "administrator"),
    )  # fmt: skip
    browser.sign_in(expert.person)
    browser.fill("members.invitation", form="form[action$='/accept']", key="letter")
    assert session.scalar(select(Affiliation).filter_by(person_id=expert.person_id))
    browser.get("site.desk")


@pytest.mark.both_databases
@pytest.mark.parametrize("role", ["Affiliation", "BodySeat", "StaffGrant", "Mentor"])
def test_a_role_after_freezing_is_told_to_the_office_and_stops_its_answers(
    browser, session, make, office, expert, indicators, role
):
    question = make.ExpertQuestion(expert=expert, indicator=indicators[0])
    getattr(make, role)(person=expert.person)
    page = browser.get("assessments.assessment", id=expert.assessment_id)
    assert "Ana Sousa has a role here now" in page.text
    browser.fill("assessments.answer", {"answer": "All of them."}, id=question.id)
    assert not letters_to(session, expert.person.email)


def test_an_older_page_does_not_move_the_visit_back(browser, session, office, frozen, expert):
    older = data_to_submit(browser.get("assessments.visit", id=frozen.id).select_one("main form"))
    later = {"first": f"{days(90):%Y-%m-%d}", "last": f"{days(91):%Y-%m-%d}"}
    for _twice in range(2):
        browser.send("assessments.visit", older | later, id=frozen.id)
    page = browser.send("assessments.visit", older, id=frozen.id, expect=409)
    assert len(page.select(".theirs")) == 2
    assert len(letters_to(session, expert.person.email)) == 1


def test_going_on_from_an_older_tab_empties_no_score(browser, session, expert, frozen):
    browser.sign_in(expert.person)
    at = {"id": frozen.id, "position": 1}
    older = data_to_submit(browser.get("assessments.pack_question", **at).select_one("form#score"))
    for _twice in range(2):
        browser.send("assessments.score", older | {"points": "3", "comment": "Well kept."}, **at)
    page = browser.send("assessments.score", older, expect=409, **at)
    assert [each.text for each in page.select(".theirs p")] == ["3", "Well kept."]
    browser.send("assessments.score", data_to_submit(page.select_one("form#score")), **at)
    assert session.scalars(select(ExpertScore.comment)).one() == ""


def test_a_saved_score_leads_to_the_next_question(browser, make, indicators):
    content = evidence(indicators[0])
    content["questions"] += evidence(indicators[1])["questions"]
    assessment = make.FrozenAssessment(indicator_set=indicators[0].indicator_set)
    make.AssessmentPack(assessment=assessment, content=content)
    browser.sign_in(make.AssessmentExpert(assessment=assessment).person)
    browser.fill("assessments.pack_question", {"points": "3"}, id=assessment.id, position=1)
    assert browser.response.location.endswith("/evidence/2")


def test_an_expert_who_comes_again_leaves_the_scores_of_last_time(browser, session, make, frozen):
    last_time = make.FrozenAssessment(
        state="passed", created_at=days(-800), visit_starts_at=days(-702), visit_ends_at=days(-700)
    )
    ana = make.AssessmentExpert(assessment=last_time).person
    again = make.AssessmentExpert(assessment=frozen, person=ana)
    browser.sign_in(ana)
    browser.fill("assessments.pack_question", {"points": "3"}, id=frozen.id, position=1)
    assert session.scalars(select(ExpertScore)).one().expert == again


def test_nothing_that_was_said_last_time_shows_in_this_assessment(
    browser, make, office, frozen, expert, indicators
):
    last_time = make.FrozenAssessment(
        indicator_set=frozen.indicator_set, state="passed", created_at=days(-800),
        visit_starts_at=days(-702), visit_ends_at=days(-700),
    )  # fmt: skip
    earlier = make.AssessmentExpert(assessment=last_time, person=expert.person)
    make.ExpertScore(expert=earlier, indicator=indicators[0], comment="Thin back then")
    make.ExpertQuestion(expert=earlier, indicator=indicators[0], question="Who signed back then?")
    browser.sign_in(expert.person)
    assert (
        "back then" not in browser.get("assessments.pack_question", id=frozen.id, position=1).text
    )
    frozen.visit_starts_at, frozen.visit_ends_at = days(-3), days(-1)
    browser.sign_in(office)
    assert "back then" not in browser.get("assessments.result", id=frozen.id).text


def test_an_expert_goes_on_with_the_unread_and_then_with_the_unscored(browser, make, indicators):
    content = evidence(indicators[0])
    content["questions"].append(evidence(indicators[1])["questions"][0] | {"code": "1.2"})
    assessment = make.FrozenAssessment(indicator_set=indicators[0].indicator_set)
    make.AssessmentPack(assessment=assessment, content=content)
    browser.sign_in(make.AssessmentExpert(assessment=assessment).person)
    for position, answers, following in (
        (1, {"comment": "Look at it on the visit."}, ["Go on with 1.2"]),
        (2, {"points": "3"}, ["Go on with 1.1"]),
        (1, {"points": "0"}, []),
    ):
        browser.fill("assessments.pack_question", answers, id=assessment.id, position=position)
        page = browser.get("assessments.pack", id=assessment.id)
        assert [link.text for link in page.select("main a.btn-primary")] == following


def test_experts_who_have_visited_are_thanked_when_it_is_given_up(
    browser, session, office, expert, frozen
):
    frozen.visit_starts_at, frozen.visit_ends_at = days(-60), days(-58)
    browser.send("assessments.give_up", {"reason": "No report will come."}, id=frozen.id)
    [letter] = letters_to(session, expert.person.email)
    assert letter.subject.endswith("has ended")
