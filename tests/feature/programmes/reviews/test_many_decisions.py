"""Several applications are decided on at once, by two of the team."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationDecision, ApplicationState, DecisionState, Review
from tests.factories.base import days


@pytest.fixture
def reviewed(browser, session, team, read):
    """Two applications, one of which has something for its applicant to read."""
    first, second = read("Alfa", 40.0)[0], read("Beta", 30.0)[0]
    first.feedback = "Talk to ten customers."
    session.commit()
    browser.sign_in(team)
    return [first.application, second.application]


def decide(browser, stage, chosen, **more):
    form = {"applications": [str(each.id) for each in chosen], "outcome": "unsuccessful"} | more
    browser.fill("programmes.decide_together", form, id=stage.id)


def test_each_no_carries_what_reviewers_wrote_and_none_goes_without(
    browser, another_browser, session, colleague, read, reviewed
):
    decide(browser, read.stage, reviewed, feedback="Dear [company].\n\n[reviews]")
    [decision] = session.scalars(select(ApplicationDecision)).all()
    assert decision.feedback == "Dear Alfa.\n\nTalk to ten customers."
    assert "Without feedback, so not prepared: Beta." in browser.get("programmes.reviews").text
    call = read.stage.call
    assert (
        "Nothing waits for your approval"
        in browser.get("programmes.approve_together", id=call.id).text
    )
    another_browser.sign_in(colleague)
    page = another_browser.get("programmes.approve_together", id=call.id)
    assert "Talk to ten customers." in page.text
    ticked = page.select_one("input[name=decisions]")["value"]
    another_browser.fill("programmes.approve_together", {"decisions": ticked}, id=call.id)
    session.refresh(decision)
    assert decision.state is DecisionState.APPROVED


def test_a_decision_that_was_reworded_meanwhile_is_not_approved(
    browser, another_browser, session, colleague, read, reviewed
):
    decide(browser, read.stage, reviewed[:1], feedback="No.")
    [decision] = session.scalars(select(ApplicationDecision)).all()
    old = {"decisions": f"{decision.id}:{decision.version}"}
    another_browser.sign_in(colleague)
    changed = {"outcome": "unsuccessful", "feedback": "No, but come back."}
    browser.fill("programmes.prepare_decision", changed, id=reviewed[0].id)
    page = another_browser.fill(
        "programmes.approve_together", old, id=read.stage.call_id, expect=422
    )
    assert "error" in str(page)
    session.refresh(decision)
    assert decision.state is DecisionState.DRAFT


def test_what_comes_next_is_told_in_the_language_of_the_reader(browser, session, team, read):
    browser.language = "nb"
    application = read("Alfa", 80.0, 80.0)[0].application
    session.commit()
    browser.sign_in(team)
    words = {"applications": [str(application.id)], "outcome": "offer", "feedback": "Velkommen."}
    browser.send("programmes.decide_together", words, id=read.stage.id)
    page = browser.get("programmes.stage", id=read.stage.id)
    assert "Noen andre i teamet må godkjenne den." in page.text


def prepared(session):
    return session.scalars(select(ApplicationDecision).order_by(ApplicationDecision.id)).all()


def test_who_is_above_the_line_is_ticked_and_who_is_tied_is_named(browser, session, team, read):
    for name, score in (("Alfa", 90.0), ("Beta", 60.0), ("Gamma", 60.0), ("Delta", 20.0)):
        read(name, score)
    session.commit()
    browser.sign_in(team)
    ranked = browser.get("programmes.stage", id=read.stage.id, places=2)
    assert "There is room for 1 of them." in ranked.text
    assert ranked.find("a", string="Decide on several")["href"].endswith("?places=2")
    page = browser.get("programmes.decide_together", id=read.stage.id, places=2)
    assert ticked(page) == ["Alfa (90)"]
    assert "not ticked: Beta, Gamma." in page.text or "not ticked: Gamma, Beta." in page.text
    below = browser.get("programmes.decide_together", id=read.stage.id, places=2, tick="below")
    assert ticked(below) == ["Delta (20)"]


def ticked(page):
    """Return what stands beside the boxes that are ticked."""
    boxes = page.select("input[name=applications][checked]")
    return [page.select_one(f"label[for={box['id']}]").text for box in boxes]


def test_what_was_withdrawn_or_decided_meanwhile_is_named_and_nothing_is_saved(
    browser, another_browser, session, colleague, read, reviewed
):
    first, second = reviewed
    browser.get("programmes.decide_together", id=read.stage.id)
    first.state = ApplicationState.WITHDRAWN
    session.commit()
    words = {"applications": [str(first.id), str(second.id)], "outcome": "offer"}
    page = browser.fill("programmes.decide_together", words, id=read.stage.id, expect=422)
    assert "not assessed any more: Alfa." in page.text
    assert ticked(page) == ["Beta (30)"]
    assert prepared(session) == []
    another_browser.sign_in(colleague)
    words["applications"] = [str(second.id)]
    another_browser.fill("programmes.decide_together", words, id=read.stage.id)
    browser.send("programmes.decide_together", words, id=read.stage.id, expect=422)
    [decision] = prepared(session)
    assert decision.prepared_by_id == colleague.id


def test_each_text_may_be_written_in_both_languages(browser, session, read, reviewed):
    texts = {"feedback": "Dear [company].", "reason_again": "Kjære [company]."}
    decide(browser, read.stage, reviewed[:1], **texts)
    [decision] = prepared(session)
    assert (decision.feedback, decision.reason_en) == ("Dear Alfa.", "Dear Alfa.")
    assert decision.reason_nb == "Kjære Alfa."


def test_words_in_square_brackets_are_taken_in_both_languages_and_no_others(
    browser, session, read, reviewed
):
    browser.language = "nb"
    words = {"applications": [str(reviewed[0].id)], "outcome": "unsuccessful"}
    typed = words | {"feedback": "Hei, [navn].", "reason_again": "Dear [firm]."}
    page = browser.fill("programmes.decide_together", typed, id=read.stage.id, expect=422)
    assert "«[navn]». Du kan skrive [bedrift] og [vurderinger]." in page.text
    assert "«[firm]»" in page.select_one("#reason_again-error").text
    decide(browser, read.stage, reviewed[:1], feedback="Hei, [Bedrift]. [vurderinger]")
    [decision] = prepared(session)
    assert decision.feedback == "Hei, Alfa. Talk to ten customers."


def test_whoever_prepared_all_is_told_that_somebody_else_approves(browser, read, reviewed):
    decide(browser, read.stage, reviewed, feedback="No.")
    page = browser.get("programmes.approve_together", id=read.stage.call_id)
    assert "2 decisions that you prepared yourself wait for somebody else" in page.text


def test_a_no_without_a_word_keeps_what_was_typed(browser, session, read, reviewed):
    chosen = {"applications": [str(reviewed[1].id)], "outcome": "unsuccessful"}
    for feedback, said in (("", "Write what the applicant"), ("[reviews]", "Reviewers wrote")):
        words = chosen | {"feedback": feedback, "rationale": "Too early."}
        page = browser.fill("programmes.decide_together", words, id=read.stage.id, expect=422)
        assert said in page.select_one("#feedback-error").text
        assert "Too early." in page.text
    assert prepared(session) == []


def test_an_application_without_a_score_is_offered_by_its_name(browser, read, reviewed):
    read("Gamma")
    page = browser.get("programmes.decide_together", id=read.stage.id)
    labels = [each.text for each in page.select("label[for^=applications-]")]
    assert labels == ["Alfa (40)", "Beta (30)", "Gamma"]


def test_an_application_that_is_being_corrected_is_named_and_nothing_is_prepared(
    browser, session, read, reviewed
):
    pages = {"sections": str(read.form.sections[0].id), "until": f"{days(3):%Y-%m-%dT%H:%M}"}
    browser.fill("programmes.reopen", pages | {"request": "A sum is wrong."}, id=reviewed[1].id)
    words = {"applications": [str(each.id) for each in reviewed], "outcome": "offer"}
    page = browser.fill("programmes.decide_together", words, id=read.stage.id, expect=422)
    assert page.select_one("#applications-error").text.startswith("Beta: The applicant can correct")
    assert prepared(session) == []
    alone = browser.get("programmes.prepare_decision", id=reviewed[1].id)
    assert "Decide after that, or close them." in alone.text
    assert not alone.select("main form")


def test_what_a_former_colleague_prepared_is_taken_over_and_not_approved(
    browser, session, team, colleague, read, reviewed
):
    decide(browser, read.stage, reviewed[:1], feedback="No.")
    [decision] = prepared(session)
    team.state = "blocked"
    browser.sign_in(colleague)
    chosen = {"decisions": f"{decision.id}:{decision.version}"}
    browser.fill("programmes.approve_together", chosen, id=read.stage.call_id)
    assert (decision.state, decision.prepared_by_id) == (DecisionState.DRAFT, colleague.id)
    page = browser.get("programmes.call_applications", id=read.stage.call_id)
    assert "1 decision counts as prepared by you now" in page.text
    assert "0 decisions are approved" not in page.text


def test_a_decision_for_one_applicant_has_its_name_filled_in(browser, session, team, read):
    application = read("Alfa", 90.0)[0].application
    browser.sign_in(team)
    words = {"outcome": "unsuccessful", "rationale": "Too early.", "feedback": "Dear [company]!"}
    browser.fill("programmes.prepare_decision", words, id=application.id)
    assert session.scalar(select(ApplicationDecision.feedback)) == "Dear Alfa!"


def test_a_no_to_one_applicant_does_not_quote_reviews_that_are_empty(browser, make, team):
    browser.sign_in(team)
    words, id = (
        {"outcome": "unsuccessful", "feedback": "Why: [reviews]"},
        make.Application(reviewed=True).id,
    )
    page = browser.fill("programmes.prepare_decision", words, id=id, expect=422)
    assert "Reviewers wrote nothing for this applicant." in page.text


def test_feedback_and_score_come_from_what_counts_in_the_stage(browser, session, make, team, read):
    [earlier] = read("Alfa", 40.0)
    earlier.feedback, application = "From the first round.", earlier.application
    application.stage = last = make.CallStage(call=read.stage.call, position=2)
    about = {"application": application, "revision": earlier.revision, "submitted_at": days(0)}
    for state, feedback in (("submitted", "Sell more."), ("void", "Taken away.")):
        make.Review(reviewer__stage=last, state=state, feedback=feedback, score=90.0, **about)
    result = make.StageResult(application=application, stage=last)
    read.update(session.scalar(select(Review).filter_by(feedback="Sell more.")))
    browser.sign_in(team)
    words = {"outcome": "unsuccessful", "feedback": "[reviews]"}
    browser.fill("programmes.prepare_decision", words, id=application.id)
    assert session.scalar(select(ApplicationDecision.feedback)) == "Sell more."
    assert (result.score, result.reviews) == (90, 1)
