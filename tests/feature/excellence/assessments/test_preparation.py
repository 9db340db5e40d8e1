"""The office gets ready question by question, and what is missing becomes somebody's task."""

from io import BytesIO

import pytest
from sqlalchemy import func, select

from portal.models import (
    Assessment,
    AssessmentDocument,
    AssessmentScore,
    AssessmentState,
    AssessmentTask,
    IndicatorReading,
    OutgoingMail,
    StoredFile,
)
from tests.factories.base import days
from tests.support.browser import data_to_submit

PDF = b"%PDF-1.4 our statutes"


@pytest.fixture
def begun(browser, session, office, indicators):
    browser.press("assessments.index", "Begin to get ready")
    return session.scalars(select(Assessment)).one()


def test_all_31_questions_come_one_after_the_other_and_go_on_where_one_stopped(
    browser, session, begun
):
    assert session.scalar(select(func.count()).select_from(AssessmentScore)) == 31
    page = browser.get("assessments.assessment", id=begun.id)
    assert "Begin with the first question" in page.text
    page = browser.get("assessments.question", id=begun.id, position=1)
    assert "Question 1 of 31" in page.text
    answers = {"own_points": "3", "own_note": "All have signed."}
    browser.fill("assessments.question", answers, id=begun.id, position=1)
    assert browser.response.location.endswith("/questions/2")
    page = browser.get("assessments.assessment", id=begun.id)
    assert "Go on with question 2" in page.text
    assert "of 124 points by your own count; it takes 100 to pass" in page.text
    browser.fill("assessments.question", {"own_points": "4"}, id=begun.id, position=31)
    assert browser.response.location.endswith(f"/{begun.id}")


@pytest.mark.parametrize(
    ("then", "leads"), [("document", "/questions/1/documents"), ("task", "/questions/1/tasks")]
)
def test_what_was_typed_is_kept_by_the_buttons_beside_it(browser, begun, then, leads):
    asked = {"id": begun.id, "position": 1}
    page = browser.get("assessments.question", **asked)
    assert page.select_one(f"button[form=answer][name=then][value={then}]")
    answers = {"own_note": "All have signed.", "then": then}
    browser.fill("assessments.question", answers, form="#answer", **asked)
    assert browser.response.location.endswith(leads)
    assert "All have signed." in browser.get("assessments.question", **asked).text


def test_a_value_of_zero_is_shown(browser, session, indicators, begun):
    indicators[0].calculation, now = "working_groups", days(0)
    session.add(
        IndicatorReading(
            calculation="working_groups", as_of=now.date(), value=0, listed={}, calculated_at=now
        )
    )
    page = browser.get("assessments.assessment", id=begun.id)
    assert page.select_one('a[href$="/questions/1"].reach + p').text == "0"
    begun.visit_starts_at, begun.visit_ends_at = days(16), days(18)
    lacking = browser.get("assessments.freeze", id=begun.id).select_one("[aria-labelledby=lacks]")
    assert indicators[0].name_en in lacking.text, "it shows nothing to the experts"


def test_a_value_that_the_portal_cannot_work_out_yet_leads_to_what_it_needs(
    browser, indicators, begun
):
    indicators[0].calculation = "management_years"
    page = browser.get("assessments.question", id=begun.id, position=1)
    assert "no current records to work this out from" in page.text
    assert page.select_one(f"main a[href='/label/indicators/{indicators[0].id}']")


def test_a_second_press_begins_no_second_assessment(browser, session, begun):
    browser.send("assessments.index")
    assert session.scalar(select(func.count()).select_from(Assessment)) == 1


def test_a_score_is_on_the_scale(browser, begun, subtests):
    for points in ["5", "-1", "many"]:
        with subtests.test(points=points):
            page = browser.fill(
                "assessments.question", {"own_points": points, "own_note": "Kept"}, expect=422,
                id=begun.id, position=1,
            )  # fmt: skip
            assert "Kept" in page.text


def test_two_who_answer_at_once_lose_nothing(browser, begun):
    asked = {"id": begun.id, "position": 1}
    first = {"own_points": "1", "own_note": "Mine", "edited_version": "1"}
    browser.send("assessments.question", first, **asked)
    second = first | {"own_note": "Theirs"}
    page = browser.send("assessments.question", second, expect=409, **asked)
    assert "Mine" in page.text
    assert "Theirs" in page.text


def test_a_document_is_added_once_read_by_the_office_alone_and_removed(
    browser, session, make, begun
):
    asked = {"id": begun.id, "position": 2}
    page = browser.get("assessments.add_document", **asked)
    key = page.select_one("input[name=key]")["value"]
    for _press in range(2):
        sent = {"title": "Statutes", "key": key, "file": (BytesIO(PDF), "statutes.pdf")}
        browser.send("assessments.add_document", sent, **asked)
    document = session.scalars(select(AssessmentDocument)).one()
    assert "Statutes" in browser.get("assessments.question", **asked).text
    browser.get("files.show", id=document.file_id)
    assert browser.response.data == PDF
    browser.sign_in(make.staff("programmes"))
    browser.get("files.show", expect=404, id=document.file_id)
    browser.sign_in(make.staff("membership"))
    browser.press("assessments.remove_document", "Remove", id=document.id)
    assert session.scalars(select(StoredFile)).all() == []


def test_what_was_typed_is_kept_when_a_document_is_removed(browser, session, make, begun):
    score = session.scalars(select(AssessmentScore)).first()
    document = make.AssessmentDocument(assessment=begun, indicator=score.indicator)
    asked = {"id": begun.id, "position": score.indicator.position}
    page = browser.get("assessments.question", **asked)
    button = page.select_one("button[form=answer][name=remove]")
    answers = {"own_note": "All have signed.", "remove": button["value"]}
    browser.fill("assessments.question", answers, form="#answer", **asked)
    page = browser.open("GET", browser.response.location)
    assert "Take this document out of the evidence?" in page.text
    assert session.get(AssessmentDocument, document.id)
    assert "All have signed." in browser.get("assessments.question", **asked).text


def test_a_task_is_written_to_its_owner_and_done(browser, session, make, begun):
    owner = make.staff("programmes", name="Ola Berg", email="ola@cluster.example")
    asked = {"id": begun.id, "position": 3}
    task = {"title": "Get the CVs", "owner_id": owner.id, "due_on": f"{days(9):%Y-%m-%d}"}
    browser.fill("assessments.give_task", task, **asked)
    assert "Ola Berg" in browser.get("assessments.question", **asked).text
    letter = session.scalars(select(OutgoingMail)).one()
    assert letter.recipient == owner.email
    assert "Get the CVs" in letter.subject
    given = session.scalars(select(AssessmentTask)).one()
    browser.sign_in(owner)
    browser.get("assessments.assessment", expect=404, id=begun.id)
    browser.fill("assessments.task", {"note": "They are in the folder."}, id=given.id)
    assert given.done_at
    page = browser.send("assessments.task", {"note": "I have them."}, id=given.id, expect=409)
    assert "I have them." in page.text


def test_a_task_given_to_the_wrong_one_or_done_too_early_is_given_again(
    browser, session, make, begun, office
):
    wrong, right = make.staff("programmes"), make.staff("editor")
    task = make.AssessmentTask(assessment=begun, owner=wrong, title="Get the CVs")
    browser.fill("assessments.change_task", {"owner_id": right.id}, id=task.id)
    browser.fill("assessments.task", {"note": "Half of them."}, id=task.id)
    browser.fill("assessments.change_task", id=task.id)
    in_order = select(OutgoingMail.recipient, OutgoingMail.subject).order_by(OutgoingMail.id)
    letters = session.execute(in_order).all()
    assert letters[1] == (wrong.email, "Not for you any more: Get the CVs")
    assert [to for to, _subject in letters] == [right.email, wrong.email, right.email]
    assert "Half of them." in browser.get("assessments.task", id=task.id).text


@pytest.mark.parametrize(
    ("answer", "wrong"),
    [({"due_on": "2020-01-01"}, "not past"), ({"title": " "}, "Write what is to be done")],
)
def test_a_task_that_nobody_can_do_is_refused(browser, session, begun, office, answer, wrong):
    asked = {"id": begun.id, "position": 3}
    task = {"title": "Ask", "owner_id": office.id, "due_on": f"{days(9):%Y-%m-%d}"}
    page = browser.fill("assessments.give_task", task | answer, expect=422, **asked)
    assert wrong in page.text
    assert session.scalars(select(AssessmentTask)).all() == []


def test_a_visit_has_sensible_days(browser, begun, subtests):
    for first, last, wrong in [
        (9, 8, "must not come before"),
        (9, 99, "at most 14 days"),
        (-9, -8, "not past"),
    ]:
        with subtests.test(first=first, last=last):
            answers = {"first": f"{days(first):%Y-%m-%d}", "last": f"{days(last):%Y-%m-%d}"}
            page = browser.fill("assessments.visit", answers, expect=422, id=begun.id)
            assert wrong in page.text


def test_nothing_changes_once_it_is_frozen(browser, session, begun):
    begun.visit_starts_at, begun.visit_ends_at = days(9), days(11)
    begun.state, begun.frozen_at = AssessmentState.FROZEN, days(-1)
    asked = {"id": begun.id, "position": 1}
    sent = {"own_points": "1", "edited_version": "1"}
    page = browser.send("assessments.question", sent, expect=409, **asked)
    assert "frozen" in page.text
    browser.get("assessments.question", expect=302, **asked)


def test_an_assessment_is_given_up_with_a_reason_and_a_new_one_begins(
    browser, session, make, begun, office
):
    task = make.AssessmentTask(assessment=begun, owner=office, title="Get the CVs")
    expert = make.AssessmentExpert(assessment=begun)
    begun.visit_starts_at, begun.visit_ends_at = days(9), days(11)
    page = browser.fill("assessments.give_up", {"reason": " "}, expect=422, id=begun.id)
    assert "Write the reason." in page.text
    assert task.title in browser.get("site.desk").text
    browser.fill("assessments.give_up", {"reason": "We merge with our neighbours."}, id=begun.id)
    assert begun.state is AssessmentState.GIVEN_UP
    letter = session.scalars(select(OutgoingMail)).one()
    assert (letter.recipient, "is stopped" in letter.subject) == (expert.person.email, True)
    desk = browser.get("site.desk").text
    assert task.title not in desk
    assert "Freeze the evidence" not in desk
    assert (
        "We merge with our neighbours." in browser.get("assessments.assessment", id=begun.id).text
    )
    browser.press("assessments.index", "Begin to get ready")
    states = session.scalars(select(Assessment.state).order_by(Assessment.id)).all()
    assert states == [AssessmentState.GIVEN_UP, AssessmentState.PREPARING]


@pytest.mark.parametrize(("code", "name"), [("1.2", "The second question"), ("1.3", "Question 2")])
def test_answers_documents_and_tasks_go_on_in_the_next_assessment(
    browser, session, make, begun, office, code, name
):
    asked = {"id": begun.id, "position": 2}
    browser.fill("assessments.question", {"own_points": "3", "own_note": "Ask Tor."}, **asked)
    paper = {"title": "Statutes", "file": (BytesIO(PDF), "statutes.pdf")}
    browser.fill("assessments.add_document", paper, **asked)
    second = session.scalars(select(AssessmentScore).where(AssessmentScore.own_points == 3)).one()
    task = make.AssessmentTask(assessment=begun, indicator=second.indicator, owner=office)
    browser.send("assessments.give_up", {"reason": "The official indicators are here"}, id=begun.id)
    official = make.IndicatorSet(name="Official", most_points=2, valid_from=days(-1).date())
    make.Indicator(indicator_set=official, position=1, code=code, name_en=name, name_nb="")
    browser.press("assessments.index", "Begin to get ready")
    newer = session.scalars(select(Assessment).where(Assessment.id != begun.id)).one()
    page = browser.get("assessments.question", id=newer.id, position=1).text
    assert all(word in page for word in ("Ask Tor.", "Statutes", task.title))
    newest = session.scalars(
        select(AssessmentScore).where(AssessmentScore.assessment_id == newer.id)
    ).one()
    assert (newest.own_note, newest.own_points) == ("Ask Tor.", None)


def test_what_was_said_last_time_is_offered_and_counts_once_it_is_saved(
    browser, session, make, office, indicators
):
    chosen = indicators[0].indicator_set
    passed = make.FrozenAssessment(
        indicator_set=chosen, state=AssessmentState.PASSED, created_at=days(-900),
        visit_starts_at=days(-800), visit_ends_at=days(-798),
    )  # fmt: skip
    said = {"own_note": "Ask Tor.", "own_points": 3}
    make.AssessmentScore(assessment=passed, indicator=indicators[0], **said)
    browser.press("assessments.index", "Begin to get ready")
    newer = session.scalars(select(Assessment).where(Assessment.id != passed.id)).one()
    assert (
        "Begin with the first question" in browser.get("assessments.assessment", id=newer.id).text
    )
    asked = {"id": newer.id, "position": 1}
    page = browser.get("assessments.question", **asked)
    assert "This is what you said last time" in page.text
    browser.fill("assessments.question", {"then": "task"}, form="#answer", **asked)
    page = browser.get("assessments.question", **asked)
    assert "This is what you said last time" in page.text
    browser.fill("assessments.question", {}, **asked)
    page = browser.get("assessments.question", **asked)
    assert "Ask Tor." in page.text
    assert "This is what you said last time" not in page.text
    assert "Go on with question 2" in browser.get("assessments.assessment", id=newer.id).text


def test_what_has_only_its_number_from_an_older_set_begins_empty(browser, make, begun, office):
    browser.fill("assessments.question", {"own_note": "Ask Tor."}, id=begun.id, position=2)
    assert "newer official ones" not in browser.get("assessments.assessment", id=begun.id).text
    official = make.IndicatorSet(name="Sheet 2027", official=True, valid_from=days(-1).date())
    names = {"name_en": "Newsletters", "name_nb": ""}
    make.Indicator(indicator_set=official, position=1, code="1.2", **names)
    page = browser.get("assessments.assessment", id=begun.id)
    assert "there are newer official ones: “Sheet 2027”" in page.text
    browser.send("assessments.give_up", {"reason": "They are newer"}, id=begun.id)
    browser.press("assessments.index", "Begin to get ready")
    page = browser.open("GET", browser.response.location)
    assert "newer official ones" not in page.text
    assert "Ask Tor." not in browser.open("GET", page.select_one("main .rows a")["href"]).text


def test_what_was_given_up_stays_as_it_is(browser, session, begun, office):
    opened = browser.get("assessments.give_task", id=begun.id, position=1).select_one("main form")
    browser.send("assessments.give_up", {"reason": "Too early"}, id=begun.id)
    page = browser.send("assessments.give_up", {"reason": "Again"}, expect=409, id=begun.id)
    assert "Given up" in page.text
    assert begun.reason == "Too early"
    asked = {"id": begun.id, "position": 1}
    sent = {"own_points": "1", "edited_version": "1"}
    page = browser.send("assessments.question", sent, expect=409, **asked)
    assert "This assessment was given up" in page.text
    task = {"title": "Ask", "owner_id": office.id, "due_on": f"{days(9):%Y-%m-%d}"}
    browser.send("assessments.give_task", data_to_submit(opened) | task, expect=409, **asked)
    browser.send("assessments.visit", {"first": f"{days(9):%Y-%m-%d}",
                 "last": f"{days(9):%Y-%m-%d}"}, expect=409, id=begun.id)  # fmt: skip
    assert session.scalars(select(AssessmentTask)).all() == []


def test_a_new_round_that_came_to_nothing_hides_no_renewal(browser, make, indicators, office):
    chosen = indicators[0].indicator_set
    make.FrozenAssessment(
        indicator_set=chosen, state=AssessmentState.PASSED, certificate_from=days(-400).date(),
        certificate_to=days(90).date(), created_at=days(-500),
    )  # fmt: skip
    newer = make.Assessment(indicator_set=chosen, created_at=days(-5))
    assert "Get ready to renew the label" not in browser.get("site.desk").text
    browser.send("assessments.give_up", {"reason": "Too early"}, id=newer.id)
    assert "Get ready to renew the label" in browser.get("site.desk").text
    make.FrozenAssessment(indicator_set=chosen, state=AssessmentState.FAILED)
    assert "Get ready to renew the label" in browser.get("site.desk").text


def test_no_task_of_what_was_given_up_is_given_again(browser, session, make, begun, office):
    task = make.AssessmentTask(assessment=begun, owner=make.staff("editor"), done_at=days(-1))
    opened = browser.get("assessments.change_task", id=task.id).select_one("main form")
    browser.send("assessments.give_up", {"reason": "Too early"}, id=begun.id)
    browser.send("assessments.change_task", data_to_submit(opened), id=task.id, expect=409)
    assert session.scalars(select(OutgoingMail)).all() == []
    assert "give it again" not in browser.get("assessments.task", id=task.id).text


@pytest.mark.parametrize("works_here", [True, False])
def test_who_has_a_task_hears_of_its_new_day(browser, session, make, works_here):
    owner = make.staff("editor") if works_here else make.Person()
    task = make.AssessmentTask(owner=owner, title="Get the CVs", due_on=days(60).date())
    browser.sign_in(make.staff("membership"))
    soon = days(5).date()
    for _time in range(2):
        browser.fill("assessments.change_task", {"due_on": str(soon)}, id=task.id)
    sent = session.execute(select(OutgoingMail.recipient, OutgoingMail.subject)).all()
    assert sent == [(owner.email, f"For you by {soon.day} {soon:%B %Y}: Get the CVs")] * works_here


@pytest.mark.parametrize("is_done", [False, True])
def test_a_new_day_gives_a_task_anew_only_if_it_was_done(browser, session, make, is_done):
    done_at = days(-1) if is_done else None
    task = make.AssessmentTask(owner=make.staff("editor"), due_on=days(60).date(), done_at=done_at)
    browser.sign_in(make.staff("membership"))
    browser.fill("assessments.change_task", {"due_on": str(days(5).date())}, id=task.id)
    text = " ".join(session.scalars(select(OutgoingMail.text)).one().split())
    assert ("You were given a task" in text) == is_done
    assert ("has a new deadline" in text) != is_done


def test_a_task_that_was_reworded_meanwhile_is_not_done_unread(browser, make, office):
    task = make.AssessmentTask(owner=office, title="Find the statutes")
    older = data_to_submit(browser.get("assessments.task", id=task.id).select_one("main form"))
    browser.fill("assessments.change_task", {"title": "Translate the statutes"}, id=task.id)
    page = browser.send("assessments.task", older | {"note": "Found."}, id=task.id, expect=422)
    assert (page.h1.text, task.done_at) == ("Translate the statutes", None)
    for _twice in range(2):
        browser.send("assessments.task", data_to_submit(page.select_one("main form")), id=task.id)
    assert task.note == "Found."


def test_what_was_given_up_does_not_deny_the_tasks_that_went_on(browser, begun):
    browser.fill("assessments.give_task", {"title": "Ask the auditor"}, id=begun.id, position=2)
    browser.fill("assessments.give_up", {"reason": "Too early"}, id=begun.id)
    browser.press("assessments.index", "Begin to get ready")
    tasks = browser.get("assessments.assessment", id=begun.id).select_one("[aria-labelledby=tasks]")
    assert tasks.p.text == "No task stays here. Open tasks go on in the next assessment."
