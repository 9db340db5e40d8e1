"""What reviewers read of a form with conditions and a table: what was sent, and no more."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationRevision, ApplicationState, Question
from tests.factories.base import days
from tests.feature.programmes.every_kind import ask, send

#: What applicants wrote before another answer hid the question.
HIDDEN = "Nobody reads this."
OPEN = ("yesno", "rows", "amount", "customers", "reason")


@pytest.fixture
def reader(make):
    return make.Person(name="Eva Lund", email="eva@abroad.example")


@pytest.fixture
def review(browser, session, make, company, founder, reader):
    """An application that Eva reads; the applicant wrote a reason, then said yes."""
    call = make.Call()
    ask(make, call)
    for question in session.scalars(select(Question).where(Question.key.in_(OPEN))):
        question.for_blind_reviewers = True
    draft = make.Application(call=call, organisation=company, lead_id=founder.id)
    browser.sign_in(founder)
    browser.fill(
        "programmes.section", {"answer_yesno": "no", "answer_reason": HIDDEN}, id=draft.id,
        position=1,
    )  # fmt: skip
    send(browser, draft)
    call.closes_at, draft.state = days(-1), ApplicationState.IN_REVIEW
    stage = make.CallStage(call=call)
    draft.stage = stage
    sent = session.scalars(select(ApplicationRevision)).one()
    new_review = make.Review(
        reviewer=make.Reviewer(stage=stage, person=reader), application=draft, revision=sent,
        independent_since=days(-1),
    )  # fmt: skip
    session.commit()
    return new_review


def question_labels(page) -> list[str]:
    return [label.text for label in page.select(".facts > dt")]


def test_a_reviewer_reads_every_answer_that_was_sent_and_none_that_was_hidden(
    browser, reader, review
):
    browser.sign_in(reader)
    page = browser.get("programmes.review", id=review.id)
    assert len(question_labels(page)) == 14
    assert HIDDEN not in str(page)
    assert "+4791234567" in page.text
    assert [cell.text for cell in page.select("dd table td")] == [
        "Oslo", "=2+2", "", "+ Kiel; Turku", "-", "",
    ]  # fmt: skip
    assert page.select("dd table td")[0]["data-label"] == "Norway"
    assert browser.get("programmes.review_file", id=review.id, key="reason", expect=404)
    browser.open("GET", browser.address("programmes.review_file", id=review.id, key="file"))
    name = "Nordlys Graphics - What about file.pdf"
    assert name in browser.response.headers["Content-Disposition"]


def test_a_blind_reviewer_reads_the_open_answers_alone(browser, session, reader, review):
    review.stage.blind = True
    session.commit()
    browser.sign_in(reader)
    page = browser.get("programmes.review", id=review.id)
    assert question_labels(page) == [
        "What about yesno?", "What about amount?", "What about rows?", "Tell us more",
    ]  # fmt: skip
    for word in (HIDDEN, "nordlys", "91234567", "budget"):
        assert word.casefold() not in str(page).casefold()
    browser.get("programmes.review_file", id=review.id, key="file", expect=404)


def test_a_correction_that_is_not_sent_is_not_read(
    browser, another_browser, session, founder, reader, review
):
    """Reviewers score what was sent, also while the applicant writes something else."""
    review.application.state = ApplicationState.SUBMITTED
    review.stage.call.closes_at = days(1)
    session.commit()
    another_browser.sign_in(founder)
    typed = {"answer_yesno": "no", "answer_reason": HIDDEN, "answer_rows": ["Later", "Never"]}
    another_browser.fill("programmes.section", typed, id=review.application_id, position=1)
    browser.sign_in(reader)
    page = browser.get("programmes.review", id=review.id)
    assert "Oslo" in page.text
    assert "Later" not in page.text
    assert HIDDEN not in page.text


def test_who_is_asked_before_the_call_is_public_finds_no_dead_end(browser, make, reader):
    call = make.Call(draft=True)
    reviewer = make.Reviewer(stage=make.CallStage(call=call), person=reader, invited=True)
    browser.sign_in(reader)
    page = browser.get("programmes.accept_reviewing", id=reviewer.id)
    assert call.title_en in page.select_one(".above").text
    assert not page.select(".above a")


def test_publishing_says_that_blind_reviewers_would_read_nothing(browser, session, make, team):
    call = make.Call(draft=True)
    make.Agreement(cohort_id=call.cohort.id)
    form = make.questions(call, "short")
    make.CallStage(call=call, blind=True, name_en="Read by two")
    browser.sign_in(team)
    caution = "In “Read by two” reviewers do not learn who applied"
    assert caution in browser.get("programmes.publish_call", id=call.id).text
    form.sections[0].questions[0].for_blind_reviewers = True
    session.commit()
    assert caution not in browser.get("programmes.publish_call", id=call.id).text


@pytest.mark.both_databases
def test_a_blind_application_has_one_number_also_after_another_was_taken_away(
    browser, session, read
):
    read.stage.blind = True
    first, second = (read(name, 50.0)[0] for name in ("Alfa", "Beta"))
    first.state = "void"
    browser.sign_in(second.reviewer.person)
    listed = browser.get("programmes.reviews").select_one(".rows a").text
    assert listed == browser.get("programmes.review", id=second.id).h1.text == "Application 2"


def test_who_was_released_keeps_their_review_and_reads_those_of_others_no_more(browser, read, team):
    read.stage.shows_other_scores = True
    own, _other = read("Alfa", 50.0, 70.0)
    own.independent_since = days(-2)
    browser.sign_in(own.reviewer.person)
    assert "What others gave" in browser.get("programmes.review", id=own.id).text
    browser.sign_in(team)
    browser.send("programmes.release_reviewer", id=own.reviewer_id)
    browser.sign_in(own.reviewer.person)
    assert "What others gave" not in browser.get("programmes.review", id=own.id).text


def test_a_file_is_named_after_an_applicant_with_other_letters(browser, session, reader, review):
    review.application.applicant_name = "Čalbmi"
    session.commit()
    browser.sign_in(reader)
    browser.open("GET", browser.address("programmes.review_file", id=review.id, key="file"))
    assert "filename*=UTF-8''%C4%8Calbmi" in browser.response.headers["Content-Disposition"]


def test_a_note_for_the_team_is_not_shown_with_the_scores_of_others(browser, read):
    read.stage.shows_other_scores = True
    own, other = read("Alfa", 50.0, 70.0)
    own.independent_since = other.independent_since = days(-2)
    other.note = "They are being sued."
    browser.sign_in(own.reviewer.person)
    page = browser.get("programmes.review", id=own.id).text
    assert "What others gave" in page
    assert other.note not in page


def test_a_score_that_was_taken_away_is_not_shown_to_the_others(browser, read):
    read.stage.shows_other_scores = True
    own, _other, void = read("Alfa", 50.0, 70.0, 10.0)
    own.independent_since, void.state = days(-2), "void"
    browser.sign_in(own.reviewer.person)
    page = browser.get("programmes.review", id=own.id)
    assert [each.text for each in page.select("#others + .panel strong")] == ["70"]
