"""What the office reads when a consultation or a draft cannot be changed as it asked."""

import pytest

from tests.factories.base import days
from tests.feature.governance.test_changed_meanwhile import draft, thought_that_waits
from tests.support.refusals import error_at, keep_open, overtaken, typed_in

ANSWER = "governance.answer_thoughts"
PUBLISHED = "The outcome is published, and contributors have been told."
STILL_OPEN = "It is still open. Say what became of it when it is closed."
TYPED = "Words that took long to find."


@pytest.fixture
def thought(make):
    return thought_that_waits(make)


@pytest.fixture
def asked(thought):
    return thought.response.consultation


def verdict(thought, reason=TYPED):
    return {"thoughts": thought.id, "outcome": "not_taken_up", "reason": reason}


def test_an_open_consultation_keeps_its_first_day(office, make):
    asked = make.Consultation(asks_members=True)
    first, answers = asked.opens_on, {"opens_on": f"{days(2):%Y-%m-%d}", "title_en": TYPED}
    page = office.fill("governance.edit_consultation", answers, id=asked.id, expect=422)
    assert "It is open already: the first day stays what it was." in error_at(page, "opens_on")
    assert typed_in(page).items() >= answers.items()
    assert (asked.opens_on, asked.title_en) == (first, "What should we do next?")


def test_no_thought_is_answered_after_the_consultation_was_made_longer(office, thought, asked):
    send = keep_open(office, ANSWER, verdict(thought), id=asked.id)
    asked.closes_on = days(5).date()
    refusal = send(409).main
    assert STILL_OPEN in refusal.text
    assert TYPED in refusal.text
    assert thought.outcome is None


def test_no_answer_is_changed_after_the_outcome_was_published(office, thought, asked):
    office.fill(ANSWER, verdict(thought, "Too dear."), id=asked.id)
    send = keep_open(office, ANSWER, verdict(thought), id=asked.id, only=thought.id)
    office.press("governance.consultation", "Publish what became of it", id=asked.id)
    refusal = send(409).main
    assert PUBLISHED in refusal.text
    assert TYPED in refusal.text
    assert thought.reason_en == "Too dear."


def test_the_office_reads_that_it_is_too_early_before_it_writes_an_answer(office, thought, asked):
    asked.closes_on = days(5).date()
    page = office.get(ANSWER, id=asked.id, only=thought.id).main
    assert STILL_OPEN in page.text
    assert not page.select("form")


def test_the_office_is_not_asked_to_publish_what_is_published(office, thought, asked):
    office.fill(ANSWER, verdict(thought), id=asked.id)
    office.press("governance.consultation", "Publish what became of it", id=asked.id)
    page = office.get(ANSWER, id=asked.id).main
    assert PUBLISHED in page.text
    assert "Publish the answers" not in page.text


def test_who_comes_second_to_the_last_thought_is_told_and_keeps_their_words(office, thought, asked):
    send = keep_open(office, ANSWER, verdict(thought), id=asked.id)
    office.fill(ANSWER, verdict(thought, "Too dear."), id=asked.id)
    page = send(422)
    assert "Somebody has answered one of these meanwhile." in error_at(page, "thoughts")
    assert (typed_in(page)["reason"], thought.reason_en) == (TYPED, "Too dear.")


def test_a_resolution_adopts_one_of_two_drafts_that_are_entered_at_once(
    office, another_browser, make
):
    mine, theirs = draft(make, "Mine"), draft(make, "Theirs")
    answers = {"resolution_id": make.Resolution(decided_on=days(0).date()).id}
    another_browser.sign_in(make.staff("membership"))
    send = keep_open(office, "governance.adopt_strategy", answers, id=mine.id)
    other = keep_open(another_browser, "governance.adopt_strategy", answers, id=theirs.id)
    page = overtaken(send, lambda: other(302), expect=422)
    assert "This resolution cannot have adopted the draft." in error_at(page, "resolution_id")
    assert (mine.state, theirs.state) == ("draft", "adopted")
