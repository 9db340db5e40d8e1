"""What became of a thought is read by whoever gave it once the office has published it."""

import pytest
from sqlalchemy import select

from portal.governance.strategy import jobs as consultation_jobs
from portal.models import (
    Affiliation,
    ConsultationAnswer,
    ConsultationState,
    OutgoingMail,
    ThoughtOutcome,
)
from tests.factories import days
from tests.feature.excellence.assessments.test_evidence import work_off
from tests.support.browser import data_to_submit
from tests.support.own_data import in_copy


@pytest.mark.parametrize(
    ("state", "is_read"), [(ConsultationState.PUBLISHED, False), (ConsultationState.ANSWERED, True)]
)
def test_neither_their_list_nor_their_copy_tells_it_before(app, browser, make, state, is_read):
    consultation = make.Consultation(
        state=state, opens_on=days(-9).date(), closes_on=days(-2).date()
    )
    response = make.ConsultationResponse(consultation=consultation, sent_at=days(-3))
    response.author = kari = make.colleague(response.organisation)
    make.ConsultationAnswer(
        response=response, question=make.ConsultationQuestion(consultation=consultation),
        outcome=ThoughtOutcome.PARTLY, reason_en="Too dear.",
    )  # fmt: skip
    browser.sign_in(kari)
    page = browser.get("governance.consultation_thoughts", id=consultation.id).text
    assert ("Meet more often." in page, "Too dear." in page) == (True, is_read)
    [row] = in_copy(app, kari, "consultation_answers")
    assert row["outcome"] is (ThoughtOutcome.PARTLY if is_read else None)
    browser.sign_in(make.staff("membership"))
    assert "Too dear." in browser.get("governance.consultation_thoughts", id=consultation.id).text


@pytest.mark.parametrize(
    ("state", "is_read"), [(ConsultationState.PUBLISHED, False), (ConsultationState.ANSWERED, True)]
)
def test_no_page_tells_before_where_it_went(browser, make, state, is_read):
    consultation = make.Consultation(
        state=state, opens_on=days(-9).date(), closes_on=days(-2).date()
    )
    response = make.ConsultationResponse(consultation=consultation, sent_at=days(-3))
    action = make.StrategyAction(aim__strategy__audience="everybody")
    make.ConsultationAnswer(
        response=response, question=make.ConsultationQuestion(consultation=consultation),
        outcome=ThoughtOutcome.PARTLY, reason_en="Too dear.", action=action,
    )  # fmt: skip
    for reader, reads in (
        (make.colleague(response.organisation), is_read), (make.staff("membership"), True),
    ):  # fmt: skip
        browser.sign_in(reader)
        page = browser.get("governance.strategy_action", id=action.id).text
        assert ("Meet more often." in page, "Too dear." in page) == (reads, reads)
        page = browser.get("governance.consultation", id=consultation.id).text
        assert ("What it led to" in page) is reads


@pytest.mark.parametrize("state", ["adopted", "replaced"])
@pytest.mark.parametrize("kind", ["aim", "action"])
def test_a_corrected_reason_leaves_a_thought_in_the_version_that_it_went_into(
    browser, make, kind, state
):
    consultation = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    action = make.StrategyAction(aim__strategy__state=state)
    part = action.aim if kind == "aim" else action
    thought = make.ConsultationAnswer(
        response=make.ConsultationResponse(consultation=consultation, sent_at=days(-3)),
        question=make.ConsultationQuestion(consultation=consultation),
        outcome=ThoughtOutcome.PARTLY, reason_en="Too dear.", **{kind: part},
    )  # fmt: skip
    make.StrategyAim(strategy__state="draft", strategy__resolution=None)
    browser.sign_in(make.staff("membership"))
    where = {"id": consultation.id, "only": thought.id}
    browser.fill("governance.answer_thoughts", {"reason": "It costs too much."}, **where)
    assert (thought.reason_en, getattr(thought, kind)) == ("It costs too much.", part)


def answered_thought(make):
    consultation = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    thought = make.ConsultationAnswer(
        response=make.ConsultationResponse(consultation=consultation, sent_at=days(-3)),
        question=make.ConsultationQuestion(consultation=consultation),
        outcome=ThoughtOutcome.PARTLY, reason_en="Too dear.",
    )  # fmt: skip
    return consultation, thought


@pytest.mark.parametrize("is_own", [True, False])
def test_only_a_colleagues_later_rewording_stops_publishing(browser, another_browser, make, is_own):
    consultation, thought = answered_thought(make)
    browser.sign_in(make.staff("membership"))
    another_browser.sign_in(make.staff("membership"))
    id, publish = consultation.id, "governance.publish_consultation_answers"
    page = browser.get("governance.consultation", id=id)
    seen = {"seen": page.select_one("[name=seen]")["value"]}
    writer = browser if is_own else another_browser
    writer.fill("governance.answer_thoughts", {"reason": "Half a sen"}, id=id, only=thought.id)
    other, elsewhere = answered_thought(make)
    another_browser.fill(
        "governance.answer_thoughts", {"reason": "Later."}, id=other.id, only=elsewhere.id
    )
    page = browser.send(publish, seen, id=id, expect=302 if is_own else 409)
    if not is_own:
        assert "Somebody changed what became of a thought" in page.text
        assert consultation.state is ConsultationState.PUBLISHED
        browser.press("governance.consultation", "Publish what became of it", id=id)
    assert consultation.state is ConsultationState.ANSWERED


@pytest.mark.both_databases
def test_a_copy_does_not_tell_who_left_what_became_of_a_thought(app, browser, session, make):
    consultation = make.Consultation(state=ConsultationState.ANSWERED)
    response = make.ConsultationResponse(consultation=consultation, sent_at=days(-3))
    response.author = kari = make.colleague(response.organisation)
    thought = make.ConsultationAnswer(
        response=response, question=make.ConsultationQuestion(consultation=consultation),
        outcome=ThoughtOutcome.PARTLY, reason_en="Too dear.",
    )  # fmt: skip
    role = session.scalars(select(Affiliation).filter_by(person_id=kari.id)).one()
    browser.sign_in(make.colleague(response.organisation, "administrator"))
    browser.fill("members.end_affiliation", slug=response.organisation.slug, id=role.id)
    browser.sign_in(kari)
    browser.get("governance.consultation_thought", id=thought.id, expect=404)
    [row] = in_copy(app, kari, "consultation_answers")
    assert (row["text"], row["outcome"]) == (thought.text, None)


def test_an_older_page_does_not_replace_a_colleagues_reason(browser, make):
    consultation, thought = answered_thought(make)
    browser.sign_in(make.staff("membership"))
    edit, which = "governance.answer_thoughts", {"id": consultation.id, "only": thought.id}
    older = data_to_submit(browser.get(edit, **which).select_one("main form"))
    for _twice in range(2):
        browser.send(edit, older | {"reason": "Next year."}, **which)
    page = browser.send(edit, older | {"reason_again": "For dyrt."}, expect=409, **which)
    assert page.select_one(".theirs p").text == thought.reason_en == "Next year."
    browser.send(edit, data_to_submit(page.select_one("main form")), **which)
    assert thought.reason_nb == "For dyrt."


@pytest.mark.parametrize(("audience", "status"), [("everybody", 200), ("members", 404)])
def test_others_follow_a_thought_to_its_result_and_strangers_where_it_is_public(
    browser, make, audience, status
):
    consultation, thought = answered_thought(make)
    consultation.state, consultation.audience = ConsultationState.ANSWERED, audience
    action = thought.action = make.StrategyAction(aim__strategy__audience=audience)
    strategy = action.aim.strategy
    strategy.resolution = make.Resolution(decided_on=days(0).date())
    make.StrategyReview(strategy=strategy, year=days(0).year, text_en="We met twice.")
    way = (thought.text, "Too dear.", action.title_en, strategy.resolution.number, "We met twice.")
    page = browser.get("governance.consultation_thought", id=thought.id, expect=status).main.text
    assert {words in page for words in way} == {status == 200}
    browser.sign_in(make.colleague(make.voting_member(), "member"))
    page = browser.get("governance.consultation_thought", id=thought.id).main.text
    assert [words for words in way if words not in page] == []


def test_who_binds_the_company_hears_of_a_thought_whose_author_has_left(
    app, browser, session, make
):
    consultation, thought = answered_thought(make)
    organisation = thought.response.organisation
    thought.response.author = make.Person()
    boss = make.colleague(organisation, "administrator")
    make.colleague(organisation, "member")
    make.colleague(organisation, verified_at=None)  # from a list, and not invited
    browser.sign_in(make.staff("membership"))
    browser.press("governance.consultation", "Publish what became of it", id=consultation.id)
    work_off(app)
    assert session.scalars(select(OutgoingMail.recipient)).all() == [boss.email]


@pytest.mark.parametrize("part", ["aim", "action"])
@pytest.mark.parametrize(("state", "is_named"), [("adopted", True), ("draft", False)])
def test_the_letter_names_where_a_thought_went_if_its_reader_may_see_that(
    app, session, make, part, state, is_named
):
    response = make.ConsultationResponse(
        consultation__state="answered", organisation=make.voting_member(), sent_at=days(-3)
    )
    response.author = make.colleague(response.organisation)
    strategy = make.Strategy() if is_named else make.Strategy(state=state, resolution=None)
    aim = make.StrategyAim(strategy=strategy, title_en="Quiet rooms")
    into = aim if part == "aim" else make.StrategyAction(aim=aim, title_en="Quiet rooms")
    question = make.ConsultationQuestion(consultation=response.consultation)
    make.ConsultationAnswer(response=response, question=question, outcome="partly", **{part: into})
    id = str(response.consultation_id)
    session.commit()
    with app.app_context():
        consultation_jobs.notify_contributors(id)
    assert ("Quiet rooms" in session.scalars(select(OutgoingMail.text)).one()) is is_named


def test_once_it_is_closed_a_company_reads_what_it_chose(browser, make):
    consultation, thought = answered_thought(make)
    options = [{"en": "Oslo", "nb": "Oslo"}, {"en": "Abroad", "nb": "Utlandet"}]
    for number, asked in ((2, {"kind": "choice", "options": options}), (4, {"kind": "rating"})):
        question = make.ConsultationQuestion(consultation=consultation, **asked)
        make.ConsultationAnswer(
            response=thought.response, question=question, text="", number=number
        )
    browser.sign_in(make.colleague(thought.response.organisation, "administrator"))
    page = browser.get("governance.consultation_response", id=thought.response_id)
    assert [each.text for each in page.select("main .said")] == [thought.text, "Abroad", "4"]


def test_only_who_wrote_a_thought_hears_what_became_of_it(app, browser, session, make):
    asked, firm, rates = make.Consultation(), make.voting_member(), make.voting_member()
    author, colleague = make.colleague(firm), make.colleague(firm)
    for consultation, person in ((asked, author), (make.Consultation(), colleague)):
        voice = make.ConsultationResponse(consultation=consultation, organisation=firm)
        question = make.ConsultationQuestion(consultation=consultation)
        browser.sign_in(person)
        words = {f"answer_{question.id.hex}": "More fairs."}
        browser.fill("governance.consultation_response", words, id=voice.id)
    make.colleague(rates)
    make.ConsultationAnswer(
        response=make.ConsultationResponse(consultation=asked, organisation=rates, sent_at=days(0)),
        question=make.ConsultationQuestion(consultation=asked, kind="rating"), text="", number=4,
    )  # fmt: skip
    asked.closes_on = days(-2).date()
    for thought in session.scalars(select(ConsultationAnswer).filter_by(text="More fairs.")):
        thought.outcome, thought.reason_en = ThoughtOutcome.PARTLY, "Too dear."
    browser.sign_in(make.staff("membership"))
    browser.press("governance.consultation", "Publish what became of it", id=asked.id)
    work_off(app)
    assert session.scalars(select(OutgoingMail.person_id)).all() == [author.id]


def test_the_desk_says_of_which_consultation_nobody_answered(office, make):
    answered_thought(make)
    make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    assert office.get("site.desk").text.count("nobody answered") == 1


def test_a_survey_of_ratings_alone_promises_no_word_on_thoughts(browser, make):
    consultation = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    make.ConsultationQuestion(consultation=consultation, kind="rating")
    response = make.ConsultationResponse(consultation=consultation, sent_at=days(-3))
    browser.sign_in(make.colleague(response.organisation))
    assert "We read the" not in browser.get("governance.consultation", id=consultation.id).text
    make.ConsultationQuestion(consultation=consultation)
    assert "We read the" in browser.get("governance.consultation", id=consultation.id).text


@pytest.mark.parametrize("kind", ["rating", "text"])
def test_only_who_is_asked_for_words_is_promised_to_hear_of_them(app, browser, make, session, kind):
    person = make.colleague(make.voting_member())
    make.ConsultationQuestion(kind=kind)
    session.commit()
    with app.app_context():
        consultation_jobs.invite_respondents()
    letter = session.scalars(select(OutgoingMail)).one()
    assert ("what became of" in letter.text) is (kind == "text")
    browser.sign_in(person)
    desk = browser.get("site.desk").text
    assert "Tell us what you think" in desk
    assert ("you hear what became of it" in desk) is (kind == "text")
