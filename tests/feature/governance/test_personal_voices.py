"""The voice in a consultation of somebody who sits in a body in person."""

import re

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.strategy.jobs import notify_contributors
from portal.governance.strategy.queries.consultations import any_response
from portal.governance.strategy.service import responses
from portal.models import ConsultationResponse, ConsultationState, OutgoingMail
from portal.platform import jobs
from portal.platform.database import transaction
from tests.factories.base import days
from tests.feature.governance.merges import merge_people
from tests.feature.governance.test_consultations import letters, work
from tests.support.own_data import in_copy


def test_who_answers_for_themselves_is_addressed_so(browser, make):
    seat = make.BodySeat()
    asked = make.Consultation(bodies=[seat.body])
    voice = make.ConsultationResponse(consultation=asked, organisation=None, person=seat.person)
    browser.sign_in(seat.person)
    assert "Answer for yourself" in browser.get("governance.consultation", id=asked.id).text
    page = browser.get("governance.consultation_response", id=voice.id)
    assert "My name may stand beside what I wrote" in page.text


@pytest.mark.parametrize(("sent", "status"), [(False, 404), (True, 200)])
def test_a_voice_in_person_ends_with_the_seat_unless_it_was_sent(browser, make, sent, status):
    seat = make.BodySeat(starts_at=days(-9), ends_at=days(-1))
    make.BodySeat(person=seat.person)
    asked = make.Consultation(bodies=[seat.body], asks_members=False, audience="body")
    voice = make.ConsultationResponse(
        consultation=asked, organisation=None, person=seat.person,
        sent_at=days(-2) if sent else None,
    )  # fmt: skip
    browser.sign_in(seat.person)
    browser.get("governance.consultation", id=asked.id, expect=status)
    browser.get("governance.consultation_response", id=voice.id, expect=status)
    assert "Tell us what you think" not in browser.get("site.desk").text


@pytest.mark.parametrize("write", [responses.invite_respondent, responses.remind_respondents])
def test_who_has_two_voices_reads_in_each_letter_which_one_it_is_about(app, session, make, write):
    firm = make.voting_member(display_name="Nordlys")
    seat = make.BodySeat(person=make.colleague(firm))
    new = {"consultation": make.Consultation(bodies=[seat.body]), "invited_at": None}
    ids = [
        make.ConsultationResponse(organisation=firm, **new).id,
        make.ConsultationResponse(organisation=None, person=seat.person, **new).id,
    ]
    session.commit()
    with app.app_context(), transaction():
        for id in ids:
            write(any_response(id), now=clock.now())
    texts = session.scalars(select(OutgoingMail.text)).all()
    said = [("You answer for Nordlys" in text, "You answer for yourself" in text) for text in texts]
    assert sorted(said) == [(False, True), (True, False)]


def test_who_gave_a_thought_in_person_hears_what_became_of_it(app, office, session, make):
    seat = make.BodySeat()
    over = {"opens_on": days(-9).date(), "closes_on": days(-2).date()}
    asked = make.Consultation(bodies=[seat.body], **over)
    voice = make.ConsultationResponse(
        consultation=asked, organisation=None, person=seat.person, sent_at=days(-3)
    )
    question = make.ConsultationQuestion(consultation=asked)
    make.ConsultationAnswer(response=voice, question=question, outcome="taken_up", reason_en="Yes.")
    office.press("governance.consultation", "Publish what became of it", id=asked.id)
    with app.app_context():
        jobs.drain()
    session.rollback()
    letter = session.scalars(select(OutgoingMail)).one()
    assert letter.person_id == seat.person_id
    assert "Taken up. Yes." in letter.text
    office.sign_in(seat.person)
    office.open("GET", re.search(r"/consultations/\S+", letter.text)[0])


@pytest.fixture
def told_after_merge(app, session, make):
    """Merge the author of a thought into another account, and return who hears its outcome."""

    def recipients(asked, voice, kept):
        make.ConsultationAnswer(
            response=make.ConsultationResponse(consultation=asked, **voice),
            question=make.ConsultationQuestion(consultation=asked), text="Tea.", outcome="partly",
        )  # fmt: skip
        merge_people(app, session, make, kept, voice["author"])
        asked.state = ConsultationState.ANSWERED
        session.commit()
        with app.app_context():
            notify_contributors(str(asked.id))
        session.rollback()
        told = select(OutgoingMail.recipient).where(OutgoingMail.text.contains("Tea."))
        return session.scalars(told).all()

    return recipients


def test_the_account_that_is_kept_hears_what_became_of_a_thought(make, told_after_merge):
    old, kept = make.Person(), make.Person()
    asked = make.Consultation(asks_members=False)
    voice = {"organisation": None, "person": old, "author": old, "sent_at": clock.now()}
    assert told_after_merge(asked, voice, kept) == [kept.email]


def test_who_answered_for_a_member_with_a_merged_account_hears_the_outcome(make, told_after_merge):
    firm = make.voting_member()
    make.colleague(firm, "representative")
    old, kept = make.colleague(firm, "member"), make.colleague(firm, "member")
    asked = make.Consultation()
    voice = {"organisation": firm, "author": old, "sent_at": clock.now()}
    assert told_after_merge(asked, voice, kept) == [kept.email]


def test_who_sits_in_person_answers_and_is_counted(app, at, browser, session, make):
    seat = make.BodySeat()
    make.BodySeat(body=seat.body)
    asked = make.Consultation(bodies=[seat.body], asks_members=False)
    question = make.ConsultationQuestion(consultation=asked, kind="rating")
    session.commit()
    with app.app_context():
        jobs.REGISTRY["consultations.invite"]()
    browser.sign_in(seat.person)
    voice = session.scalars(select(ConsultationResponse).filter_by(person_id=seat.person_id)).one()
    browser.fill(
        "governance.consultation_response", {f"answer_{question.id.hex}": "4"}, id=voice.id
    )
    at(days(16))
    browser.sign_in(seat.person)
    page = browser.get("governance.consultation", id=asked.id).main.text
    assert "1 of 2" in page
    assert "4 of 5 on average" in page


def test_an_answer_in_person_is_listed_and_shown_with_what_was_left_out(browser, make):
    seat = make.BodySeat(person__name="Kari Nes")
    asked = make.Consultation(bodies=[seat.body])
    question, _skipped = make.ConsultationQuestion.create_batch(2, consultation=asked)
    voice = make.ConsultationResponse(consultation=asked, organisation=None, person=seat.person)
    browser.sign_in(seat.person)
    assert "You have not answered yet." in browser.get("governance.consultations").text
    answers = {f"answer_{question.id.hex}": "Meet more often.", "named": "y"}
    browser.fill("governance.consultation_response", answers, id=voice.id)
    assert "You have answered." in browser.get("governance.consultations").text
    asked.closes_on = days(-2).date()
    page = browser.get("governance.consultation_response", id=voice.id)
    assert [each.text for each in page.select(".said")] == ["Meet more often.", "No answer"]
    assert "Kari Nes" in browser.get("governance.consultation_thoughts", id=asked.id).main.text


def test_the_merge_of_others_takes_no_nameless_answer_from_a_copy(app, session, make):
    kari = make.Person()
    make.ConsultationAnswer(response__author=kari, response__sent_at=clock.now())
    merge_people(app, session, make, make.Person(), make.Person())
    assert len(in_copy(app, kari, "consultation_answers")) == 1


def test_who_left_before_the_worker_came_is_invited_only_with_a_new_seat(
    app, office, session, make
):
    seat = make.BodySeat(person=make.Person(email="kari@fjord.example"))
    draft = {"state": ConsultationState.DRAFT, "asks_members": False, "audience": "body"}
    asked = make.Consultation(bodies=[seat.body], **draft)
    make.ConsultationQuestion(consultation=asked)
    office.press("governance.consultation", "Publish", id=asked.id)
    office.send("governance.end_seat", id=seat.id)
    told = len(letters(session))
    work(app)
    assert letters(session)[told:] == []
    make.BodySeat(body=seat.body, person=seat.person)
    session.commit()
    work(app)
    assert letters(session)[told:] == [f"What do you think? {asked.title_en}"]


@pytest.mark.parametrize("named", [True, False])
def test_a_persons_name_stands_beside_a_thought_only_if_they_agreed(office, make, named):
    asked = make.Consultation(opens_on=days(-9).date(), closes_on=days(-2).date())
    voice = make.ConsultationResponse(
        consultation=asked, organisation=None, person=make.Person(name="Ola Stille"), named=named,
        sent_at=days(-3),
    )  # fmt: skip
    make.ConsultationAnswer(response=voice, question__consultation=asked)
    page = office.get("governance.consultation_thoughts", id=asked.id).text
    assert ("Ola Stille" in page, "Without a name" in page) == (named, not named)
