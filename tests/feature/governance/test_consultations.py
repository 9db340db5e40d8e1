"""From a question to members to the letter that says what became of their thoughts."""

from datetime import date, timedelta

import pytest
from sqlalchemy import select, update

from portal.core import clock
from portal.governance.strategy import jobs
from portal.models import (
    Consultation,
    ConsultationAnswer,
    ConsultationQuestion,
    ConsultationQuestionKind,
    ConsultationResponse,
    ConsultationState,
    OutgoingMail,
    ThoughtOutcome,
    satisfaction_of_members,
)
from portal.platform import jobs as platform_jobs
from tests.factories.members import today
from tests.feature.governance.merges import merge_organisations
from tests.feature.governance.test_strategy import send_twice

TEXTS = {"title_en": "What next?", "text_en": "We plan four years."}


@pytest.fixture
def fjord(make):
    """A member."""
    organisation = make.Organisation(display_name="Fjord Media")
    make.MembershipPeriod(membership=make.Membership(organisation=organisation))
    return organisation


@pytest.fixture
def kari(make, fjord):
    return make.colleague(fjord, "representative", name="Kari Nes", email="kari@fjord.example")


@pytest.fixture
def office(browser, make):
    browser.sign_in(make.staff("membership", name="Olga Office"))
    return browser


@pytest.fixture
def theirs(another_browser, kari):
    another_browser.sign_in(kari)
    return another_browser


def days_from(first, last):
    day = today()
    return {
        "opens_on": (day + timedelta(days=first)).isoformat(),
        "closes_on": (day + timedelta(days=last)).isoformat(),
    }


@pytest.fixture
def consultation(office, session, kari):
    """A consultation that staff wrote and published, with a question of each kind."""
    office.fill("governance.make_consultation", TEXTS | days_from(0, 14) | {"asks_members": "y"})
    asked = session.scalars(select(Consultation)).one()
    rating = {"label_en": "How satisfied are you?", "kind": "rating", "satisfaction": "y"}
    choice = {"label_en": "Where?", "kind": "choice", "options_en": "Here\nThere", "required": "y"}
    for question in ({"label_en": "What do you miss?"}, choice, rating):
        office.fill("governance.add_consultation_question", question, id=asked.id)
    office.press("governance.consultation", "Publish", id=asked.id)
    return asked


@pytest.fixture
def voice(consultation, session):
    return session.scalars(select(ConsultationResponse)).one()


def work(app):
    with app.app_context():
        for name in ("consultations.invite", "consultations.remind"):
            platform_jobs.REGISTRY[name]()
        platform_jobs.drain()


def letters(session):
    session.rollback()
    subjects = select(OutgoingMail.subject).where(OutgoingMail.recipient == "kari@fjord.example")
    return session.scalars(subjects.order_by(OutgoingMail.created_at, OutgoingMail.id)).all()


def answers(session, consultation, **given):
    """Name the answers as the form does, by the beginnings of their questions."""
    questions = session.scalars(
        select(ConsultationQuestion).where(ConsultationQuestion.consultation == consultation)
    )
    names = {question.label_en.partition(" ")[0].strip("?"): question.id for question in questions}
    return {f"answer_{names[name].hex}": value for name, value in given.items()}


def close(session, consultation):
    """Let the last day be over."""
    past = today() - timedelta(days=1)
    earlier = {"opens_on": past - timedelta(days=9), "closes_on": past}
    statement = update(Consultation).where(Consultation.id == consultation.id)
    session.execute(statement.values(earlier))
    session.commit()


def test_members_are_invited_once_and_reminded_once(app, session, consultation, voice):
    work(app)
    work(app)
    assert letters(session) == ["What do you think? What next?"]
    near = {"closes_on": today() + timedelta(days=2), "opens_on": today() - timedelta(days=9)}
    session.execute(update(Consultation).values(near))
    session.execute(update(ConsultationResponse).values(invited_at=clock.now() - timedelta(days=9)))
    session.commit()
    work(app)
    work(app)
    [_first, second] = letters(session)
    assert second.startswith("Until ")


def test_who_was_brought_in_by_a_list_is_not_asked_before_they_are_invited(
    app, session, make, kari
):
    kari.verified_at = None
    make.Consultation(title_en="What next?")
    session.commit()
    work(app)
    assert letters(session) == []
    kari.invited_at = clock.now()
    make.Consultation(title_en="And then?")
    session.commit()
    work(app)
    assert letters(session) == ["What do you think? And then?"]


def test_who_keeps_a_draft_is_reminded_to_send_it(app, session, consultation, voice):
    near = {"closes_on": today() + timedelta(days=2), "opens_on": today() - timedelta(days=9)}
    session.execute(update(Consultation).values(near))
    kept = {"invited_at": clock.now() - timedelta(days=9), "saved_at": clock.now()}
    session.execute(update(ConsultationResponse).values(kept))
    session.commit()
    work(app)
    assert "It counts once you send it." in session.scalars(select(OutgoingMail.text)).one()


def test_other_words_wait_for_another_answer(theirs, session, consultation, voice):
    def say(**given):
        words = answers(session, consultation, **given)
        theirs.fill("governance.consultation_response", words, id=voice.id)
        session.commit()
        return session.scalars(outcome).all()

    outcome = select(ConsultationAnswer.outcome).where(ConsultationAnswer.text != "")
    say(What="More rooms.", Where="1")
    session.execute(update(ConsultationAnswer).values(outcome=ThoughtOutcome.TAKEN_UP))
    session.commit()
    assert say(Where="2") == [ThoughtOutcome.TAKEN_UP]
    assert say(What="Fewer rooms.") == [None]


def test_nobody_closes_it_over_those_who_are_answering(office, session, consultation):
    where = {"id": consultation.id}
    session.execute(update(Consultation).values(opens_on=today() - timedelta(days=9)))
    session.commit()
    yesterday = {"closes_on": (today() - timedelta(days=1)).isoformat()}
    page = office.fill("governance.edit_consultation", yesterday, expect=422, **where)
    assert "Somebody may be answering" in page.text
    office.fill("governance.edit_consultation", {"closes_on": today().isoformat()}, **where)
    close(session, consultation)
    office.fill("governance.edit_consultation", {"title_en": "What now?"}, **where)


def test_an_open_consultation_is_on_the_desk_until_it_is_answered(
    theirs, session, consultation, voice
):
    asked = "Tell us what you think: “What next?”"
    assert asked in theirs.get("site.desk").text
    given = answers(session, consultation, Where="1")
    theirs.fill("governance.consultation_response", given, id=voice.id)
    assert asked not in theirs.get("site.desk").text


def test_who_has_answered_is_not_reminded(app, session, make):
    asked = make.Consultation(closes_on=today() + timedelta(days=1))
    make.ConsultationResponse(consultation=asked, sent_at=clock.now())
    session.commit()
    work(app)
    assert session.scalars(select(OutgoingMail)).all() == []


def test_a_draft_is_kept_and_counts_when_it_is_sent(theirs, session, consultation, voice):
    given = answers(session, consultation, What="A quiet room.")
    page = theirs.fill("governance.consultation_response", given | {"keep": "1"}, id=voice.id)
    assert (voice.sent_at, voice.author.name) == (None, "Kari Nes")
    page = theirs.get("governance.consultation_response", id=voice.id)
    assert page.textarea.text.strip() == "A quiet room."
    refused = theirs.fill("governance.consultation_response", id=voice.id, expect=422)
    assert "Answer this question." in refused.text
    given |= answers(session, consultation, Where="2", How="4")
    theirs.fill("governance.consultation_response", given, id=voice.id)
    assert voice.sent_at
    changed = answers(session, consultation, Where="1")
    theirs.fill("governance.consultation_response", changed, id=voice.id)
    kept = session.scalars(select(ConsultationAnswer.number).order_by(ConsultationAnswer.number))
    assert [number for number in kept if number] == [1, 4]


def test_of_colleagues_the_second_is_shown_what_the_first_saved(
    theirs, make, session, consultation, voice, fjord
):
    given = answers(session, consultation, What="First.", Where="1")
    stale = {"edited_version": str(voice.version)}
    theirs.fill("governance.consultation_response", given, id=voice.id)
    theirs.sign_in(make.colleague(fjord, "member"))
    mine = answers(session, consultation, What="Second.", Where="2") | stale
    page = theirs.send("governance.consultation_response", mine, id=voice.id, expect=409)
    assert "First." in page.select_one(".theirs").text
    assert page.textarea.text.strip() == "Second."


def test_the_office_ends_a_consultation_that_nobody_answered(office, session, consultation):
    close(session, consultation)
    assert "nobody answered" in office.get("site.desk").text
    office.press("governance.consultation", "Publish what became", id=consultation.id)
    assert "nobody answered" not in office.get("site.desk").text


def test_a_thought_is_followed_to_its_result_and_its_giver_is_told_once(
    app, office, theirs, another_browser, session, make, consultation, voice
):
    given = answers(session, consultation, What="A quiet room.", Where="1", How="5")
    theirs.fill("governance.consultation_response", given | {"named": "y"}, id=voice.id)
    close(session, consultation)
    strategy = make.Strategy(title_en="Further", state="draft", resolution=None)
    action = make.StrategyAction(aim=make.StrategyAim(strategy=strategy), title_en="Quiet rooms")
    thought = session.scalars(select(ConsultationAnswer).where(ConsultationAnswer.text != "")).one()
    desk = office.get("site.desk")
    assert "Say what became of “What next?”" in desk.text
    assert "members wait to hear" in desk.text
    assert f"Since {today().day} " in desk.text  # when it was closed, not when it was drafted
    offered = office.get("governance.answer_thoughts", id=consultation.id)
    assert "What do you miss? – A quiet room." in offered.text
    refused = office.send("governance.publish_consultation_answers", id=consultation.id, expect=409)
    assert "Some thoughts wait for an answer." in refused.text
    verdict = {
        "thoughts": [str(thought.id)], "outcome": "partly", "reason": "Two rooms to begin with.",
        "into": f"action:{action.id}",
    }  # fmt: skip
    refused = verdict | {"outcome": "not_taken_up", "reason": " "}
    page = office.fill("governance.answer_thoughts", refused, id=consultation.id, expect=422)
    assert "went nowhere" in page.select_one("#into-error").text
    assert page.select_one("#reason-error")
    office.fill("governance.answer_thoughts", verdict, id=consultation.id)
    office.press("governance.consultation", "Publish what became", id=consultation.id)
    for _again in range(2):
        with app.app_context():
            jobs.notify_contributors(str(consultation.id))
    told = letters(session)[-1]
    assert told == "What became of your thoughts: What next?"
    assert letters(session).count(told) == 1
    text = session.scalar(select(OutgoingMail.text).where(OutgoingMail.subject == told))
    assert "Partly taken up. Two rooms to begin with." in text
    chosen = {"resolution_id": str(make.Resolution(number="2026-8", decided_on=today()).id)}
    office.fill("governance.adopt_strategy", chosen, id=strategy.id)
    make.StrategyReview(strategy=strategy, year=2026, text_en="Both rooms are open.")
    led_to = theirs.get("governance.consultation", id=consultation.id).select("main .rows li")
    assert ["Further" in row.text and "resolution 2026-8" in row.text for row in led_to] == [True]
    page = theirs.get("governance.consultation_thought", id=thought.id)
    steps = [step.text for step in page.select(".timeline strong")]
    assert steps == [
        "The thought", "What became of it", "Where it went", "The resolution", "The review of 2026"
    ]  # fmt: skip
    for said in ("A quiet room.", "Fjord Media", "Quiet rooms", "2026-8", "Both rooms are open."):
        assert said in page.text


@pytest.mark.parametrize("state", ["adopted", "draft"])
def test_the_letter_leads_to_where_a_thought_went_if_its_giver_may_read_that(
    app, session, make, fjord, kari, state
):
    resolution = {} if state == "adopted" else {"resolution": None}
    aim = make.StrategyAim(
        strategy=make.Strategy(state=state, **resolution), title_en="", title_nb="Mer ro"
    )
    action = make.StrategyAction(aim=aim, title_en="Quiet rooms")
    asked = make.Consultation(state=ConsultationState.ANSWERED)
    voice = make.ConsultationResponse(
        consultation=asked, organisation=fjord, author=kari, sent_at=clock.now()
    )
    for into in ({"aim": aim}, {"action": action}):
        question = make.ConsultationQuestion(consultation=asked)
        outcome = {"outcome": ThoughtOutcome.TAKEN_UP, "reason_en": "Yes."}
        make.ConsultationAnswer(response=voice, question=question, **outcome, **into)
    session.commit()
    with app.app_context():
        jobs.notify_contributors(str(asked.id))
    session.rollback()
    letter = session.scalars(select(OutgoingMail)).one()
    told = state == "adopted"
    for title, path in (
        ("aim “Mer ro”", f"/strategy/versions/{aim.strategy_id}"),
        ("action “Quiet rooms”", f"/strategy/actions/{action.id}"),
    ):
        assert (f"It went into the {title} of our strategy:\n" in letter.text) is told
        assert (f"{path}\n" in letter.text) is told
        assert (f'{path}">It went into the {title}' in letter.html) is told


def test_a_draft_is_thrown_away_with_its_questions(office, make, session):
    draft = make.Consultation(state="draft")
    make.ConsultationQuestion(consultation=draft)
    office.press("governance.consultation", "Throw the draft away", id=draft.id)
    assert session.scalars(select(ConsultationQuestion)).all() == []


def test_of_two_in_the_office_the_second_reads_that_a_thought_has_its_answer(office, make, session):
    day = today()
    over = make.Consultation(opens_on=day - timedelta(days=9), closes_on=day - timedelta(days=1))
    question = make.ConsultationQuestion(consultation=over)
    first, _second = (
        make.ConsultationAnswer(
            question=question, text=text,
            response=make.ConsultationResponse(consultation=over, sent_at=clock.now()),
        )
        for text in ("A quiet room.", "More light.")
    )  # fmt: skip
    verdict = {"thoughts": [str(first.id)], "outcome": "taken_up", "reason": "Yes."}
    office.fill("governance.answer_thoughts", verdict, id=over.id)
    page = office.send("governance.answer_thoughts", verdict, id=over.id, expect=422)
    assert "Somebody has answered one of these meanwhile." in page.text


@pytest.mark.both_databases
def test_what_came_in_is_shown_once_it_is_closed_and_counts_no_draft(
    theirs, make, session, consultation, voice
):
    _text, choice, rating = consultation.questions
    now = clock.now()
    for sent, numbers in ((now, (2, 4)), (now, (2, 4)), (now, (2,)), (None, (1, 1))):
        other = make.ConsultationResponse(consultation=consultation, sent_at=sent)
        for question, number in zip((choice, rating), numbers, strict=False):
            make.ConsultationAnswer(response=other, question=question, number=number, text="")
    given = answers(session, consultation, Where="1", How="5")
    theirs.fill("governance.consultation_response", given, id=voice.id)
    page = theirs.get("governance.consultation", id=consultation.id)
    assert not page.select(".shares")
    assert "have answered" not in page.text
    close(session, consultation)
    page = theirs.get("governance.consultation", id=consultation.id)
    assert "4 of 5 have answered." in page.text
    shown = [
        [" ".join(line.stripped_strings) for line in chart.parent.select("h3, p, th, td.num")]
        for chart in page.select(".shares")
    ]
    assert shown == [
        ["Where?", "4 answers", "Here", "1 (25 %)", "There", "3 (75 %)"],
        ["How satisfied are you?", "3 answers · 4.3 of 5 on average",
         "5", "1 (33 %)", "4", "2 (67 %)", "3", "0 (0 %)", "2", "0 (0 %)", "1", "0 (0 %)"],
    ]  # fmt: skip


def test_names_stand_only_where_their_givers_agreed(office, make, session):
    past = {"opens_on": today() - timedelta(days=9), "closes_on": today() - timedelta(days=1)}
    asked = make.Consultation(**past, state=ConsultationState.ANSWERED)
    question = make.ConsultationQuestion(consultation=asked)
    for name, named in (("Open AS", True), ("Quiet AS", False)):
        response = make.ConsultationResponse(
            consultation=asked, organisation=make.Organisation(display_name=name), named=named,
            sent_at=clock.now(),
        )  # fmt: skip
        make.ConsultationAnswer(response=response, question=question)
    page = office.get("governance.consultation_thoughts", id=asked.id)
    assert "Open AS" in page.text
    assert "Quiet AS" not in page.text
    assert "Without a name" in page.text


def test_who_sits_in_person_has_a_voice_and_who_sits_for_a_member_shares_its_one(
    app, session, make, fjord, kari
):
    body = make.Body()
    alone = make.BodySeat(body=body)
    make.BodySeat(body=body, person=kari, organisation=fjord)
    make.BodySeat(body=body, role="secretary")
    make.Consultation(bodies=[body])
    session.commit()
    work(app)
    session.rollback()
    responses = session.scalars(select(ConsultationResponse)).all()
    assert {(each.organisation_id, each.person_id) for each in responses} == {
        (fjord.id, None), (None, alone.person_id)
    }  # fmt: skip


def test_how_satisfied_members_were_is_read_by_year(session, make):
    asked = make.Consultation(opens_on=date(2024, 5, 1), closes_on=date(2024, 5, 20))
    rating = make.ConsultationQuestion(
        consultation=asked, kind=ConsultationQuestionKind.RATING, satisfaction=True
    )
    for number in (5, 4, None):
        sent = clock.now() if number else None
        response = make.ConsultationResponse(consultation=asked, sent_at=sent)
        if number:
            make.ConsultationAnswer(response=response, question=rating, number=number, text="")
    [row] = session.execute(satisfaction_of_members(today()))
    assert (row.year, row.asked, row.answered, float(row.mean)) == (2024, 3, 2, 4.5)


UNANSWERABLE = [
    ({}, "Write the question, in English or in Norwegian."),
    ({"label_en": "Where?", "kind": "choice", "options_en": "Here"}, "Write from 2 to 12"),
    (
        {"label_en": "Where?", "kind": "choice", "options_en": "Here\nHere\nThere"},
        "Write each option once",
    ),
    ({"label_en": "Why?", "satisfaction": "y"}, "Only a rating from 1 to 5 can tell this."),
]


def test_a_question_that_nobody_can_answer_is_explained(office, make, subtests):
    draft = make.Consultation(state=ConsultationState.DRAFT)
    for answers, said in UNANSWERABLE:
        with subtests.test(said=said):
            page = office.fill(
                "governance.add_consultation_question", answers, id=draft.id, expect=422
            )
            assert said in page.text


def test_nobody_answers_when_it_is_closed(theirs, session, consultation, voice):
    close(session, consultation)
    refused = theirs.send("governance.consultation_response", {}, id=voice.id, expect=409)
    assert "This consultation is not open." in refused.text
    assert voice.sent_at is None


def test_one_that_opens_later_is_not_moved_to_days_that_are_over(office, make):
    planned = make.Consultation(opens_on=today() + timedelta(days=2), text_en="Four years.")
    over = days_from(-9, -2)
    page = office.fill("governance.edit_consultation", over, expect=422, id=planned.id)
    assert "Its last day is over." in page.select_one("#closes_on-error").text


def test_it_is_not_moved_into_a_year_that_asks_about_satisfaction_already(office, make):
    year = today().year + 1
    first, _second = (
        make.ConsultationQuestion(
            kind="rating", satisfaction=True, consultation__closes_on=day,
            consultation__text_en="How was it?",
        ).consultation
        for day in (date(year, 12, 20), date(year + 1, 11, 1))
    )  # fmt: skip
    later = {"closes_on": f"{year + 1}-01-10"}
    page = office.fill("governance.edit_consultation", later, expect=422, id=first.id)
    assert "asks already how satisfied" in page.select_one("#closes_on-error").text
    office.fill("governance.edit_consultation", {"closes_on": f"{year}-12-31"}, id=first.id)


def test_a_consultation_and_a_question_that_are_sent_twice_are_there_once(office, session):
    send_twice(office, "governance.make_consultation", TEXTS | days_from(0, 14))
    [draft] = session.scalars(select(Consultation)).all()
    send_twice(office, "governance.add_consultation_question", {"label_en": "Why?"}, id=draft.id)
    assert len(draft.questions) == 1


def test_who_answered_for_a_duplicate_hears_the_outcome(app, theirs, session, make, fjord, kari):
    over = {"opens_on": date(2020, 1, 1), "closes_on": date(2020, 2, 1)}
    consultation = make.Consultation(state=ConsultationState.ANSWERED, **over)
    make.colleague(fjord, "representative")
    make.ConsultationResponse(consultation=consultation, organisation=fjord)
    response = make.ConsultationResponse(
        consultation=consultation, author=kari, sent_at=clock.now()
    )
    question = make.ConsultationQuestion(consultation=consultation)
    make.ConsultationAnswer(response=response, question=question, text="Tea.", outcome="partly")
    merge_organisations(app, session, make, fjord, response.organisation)
    with app.app_context():
        jobs.notify_contributors(str(consultation.id))
    session.rollback()
    letter = session.scalars(select(OutgoingMail).where(OutgoingMail.text.contains("Tea."))).one()
    assert letter.recipient == kari.email
    assert f"/consultations/{consultation.id}" in letter.text
    theirs.open("GET", f"/consultations/{consultation.id}")


def test_days_run_forwards_and_both_languages_have_the_same_options(office, make):
    page = office.fill("governance.make_consultation", TEXTS | days_from(9, 8), expect=422)
    assert "The last day comes before the first." in page.select_one("#closes_on-error").text
    id = make.Consultation(state="draft").id
    choice = {"label_en": "Where?", "kind": "choice", "options_en": "A\nB", "options_nb": "A"}
    page = office.fill("governance.add_consultation_question", choice, id=id, expect=422)
    assert "Write as many options in both languages." in page.select_one(".errors").text
