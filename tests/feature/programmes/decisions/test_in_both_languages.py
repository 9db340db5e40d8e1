"""What staff write to applicants and companies, in the languages in which they wrote it."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationDecision, ApplicationState, OutgoingMail
from tests.factories.base import days
from tests.feature.programmes.records import approved

WORDS = {
    "outcome": "unsuccessful",
    "feedback": "Find a customer.",
    "reason_again": "Finn en kunde.",
}


def letters(session):
    """Return the text of each letter, by the language of its reader."""
    session.rollback()
    query = select(OutgoingMail.recipient, OutgoingMail.text)
    return {address.partition("@")[0]: text for address, text in session.execute(query)}


@pytest.fixture
def readers(make, company):
    """Two who bind the company: one reads English, the other Norwegian."""
    for language in ("en", "nb"):
        make.colleague(company, "administrator", email=f"{language}@a.example", language=language)


def test_feedback_reaches_each_in_their_own_language(
    browser, another_browser, session, in_review, team, colleague, founder, readers
):
    browser.sign_in(team)
    browser.fill("programmes.prepare_decision", WORDS, id=in_review.id)
    decision = session.scalar(select(ApplicationDecision))
    another_browser.sign_in(colleague)
    page = another_browser.get("programmes.approve_decision", id=decision.id)
    assert "Find a customer." in page.text
    assert "Finn en kunde." in page.text
    another_browser.fill("programmes.approve_decision", id=decision.id)
    browser.press("programmes.assess", "Publish", id=in_review.id)
    written = letters(session)
    assert "Find a customer." in written["en"]
    assert "Finn en kunde." in written["nb"]
    assert "Find a customer." not in written["nb"]
    browser.sign_in(founder)
    browser.language = "nb"
    page = browser.get("programmes.application", id=in_review.id)
    assert "Finn en kunde." in page.text
    assert "Find a customer." not in page.text


def test_feedback_in_one_language_says_which_it_is(
    browser, session, make, in_review, team, colleague, founder
):
    written = {"feedback": "Finn en kunde.", "reason_nb": "Finn en kunde."}
    in_review.state = ApplicationState.UNSUCCESSFUL
    approved(make, in_review, team, colleague, outcome="unsuccessful", **written)
    [decision] = session.scalars(select(ApplicationDecision)).all()
    decision.state, decision.published_at = "published", days(-1)
    session.commit()
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=in_review.id)
    assert page.select_one("#feedback ~ .said [lang=nb]").text == "Finn en kunde."
    assert "(Only in Norwegian)" in page.text


def test_a_colleague_who_reads_the_other_language_rewords_without_losing_a_text(
    browser, session, in_review, team
):
    browser.sign_in(team)
    browser.fill("programmes.prepare_decision", WORDS, id=in_review.id)
    browser.language = "nb"
    browser.fill("programmes.prepare_decision", {"rationale": "Enige."}, id=in_review.id)
    [decision] = session.scalars(select(ApplicationDecision)).all()
    assert (decision.reason_en, decision.reason_nb) == ("Find a customer.", "Finn en kunde.")


def test_a_cancelled_call_and_a_correction_are_explained_in_both(
    browser, session, make, in_review, team, readers
):
    browser.sign_in(team)
    texts = {"reason": "No money.", "reason_again": "Ingen penger."}
    browser.fill("programmes.cancel_call", texts, id=in_review.call_id)
    written = letters(session)
    assert "No money." in written["en"]
    assert "Ingen penger." in written["nb"]
    assert (in_review.reason_en, in_review.reason_nb) == ("No money.", "Ingen penger.")


def test_a_company_in_the_cohort_already_gets_no_second_offer(
    browser, session, make, in_review, team, colleague
):
    approved(make, in_review, team, colleague, outcome="offer")
    make.Participation(cohort=in_review.call.cohort, organisation=in_review.organisation)
    session.commit()
    browser.sign_in(team)
    page = browser.fill("programmes.publish_decisions", id=in_review.call_id, expect=409)
    assert f"{in_review.applicant_name} takes part in this cohort already" in page.text
    assert session.scalars(select(OutgoingMail)).all() == []


def test_publishing_twice_says_that_nothing_is_left(
    browser, session, make, in_review, team, colleague
):
    approved(make, in_review, team, colleague, outcome="waitlist")
    browser.sign_in(team)
    browser.fill("programmes.publish_decisions", id=in_review.call_id)
    browser.send("programmes.publish_decisions", {"seen": "old"}, id=in_review.call_id)
    page = browser.get("programmes.call_applications", id=in_review.call_id)
    assert "1 decision is published." in page.text
    assert "Nothing is left to publish" in page.text
