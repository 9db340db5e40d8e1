"""A closed consultation: what came in is counted, anew when it was reopened, and answered."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.strategy import jobs
from portal.models import OutgoingMail
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.merges import merge_organisations
from tests.support.statements import recorded_statements

pytestmark = pytest.mark.both_databases


@pytest.fixture
def rating(browser, make):
    """The question of a consultation that is closed, with the office signed in."""
    browser.sign_in(make.staff("membership"))
    closed = make.Consultation(
        opens_on=today() - timedelta(days=9), closes_on=today() - timedelta(days=2), text_en="Why?"
    )
    make.ConsultationResponse(consultation=closed)
    return make.ConsultationQuestion(consultation=closed, kind="rating")


def rate(make, rating, number):
    response = make.ConsultationResponse(consultation=rating.consultation, sent_at=clock.now())
    make.ConsultationAnswer(response=response, question=rating, number=number, text="")


def work(app, session):
    session.commit()
    with app.app_context():
        jobs.store_tallies()


def read_stored(browser, session, consultation):
    """Return the text of a consultation's page, which must count nothing."""
    id = consultation.id
    session.commit()
    with recorded_statements() as statements:
        page = browser.get("governance.consultation", id=id)
    assert [each for each in statements if "count(" in each] == []
    return " ".join(page.main.text.split())


def test_one_that_was_reopened_is_counted_anew(app, browser, make, session, rating, at):
    consultation = rating.consultation
    rate(make, rating, 5)
    work(app, session)
    assert "1 answer · 5 of 5" in read_stored(browser, session, consultation)
    reopened = {"closes_on": today().isoformat()}
    browser.fill("governance.edit_consultation", reopened, id=consultation.id)
    work(app, session)
    rate(make, rating, 2)
    assert (
        "2 of 3 have answered." in browser.get("governance.consultation", id=consultation.id).text
    )
    at(days(2))
    work(app, session)
    browser.sign_in(make.staff("membership"))
    text = read_stored(browser, session, consultation)
    assert "2 of 3 have answered." in text
    assert "2 answers · 3.5 of 5" in text


def test_what_is_published_is_counted_without_the_worker(browser, make, session, rating):
    rate(make, rating, 4)
    browser.press("governance.consultation", "Publish what became", id=rating.consultation_id)
    assert "1 answer · 4 of 5" in read_stored(browser, session, rating.consultation)


def test_who_gave_a_thought_hears_why_it_was_not_taken_up(app, browser, session, make, rating):
    consultation = rating.consultation
    voice = make.ConsultationResponse(consultation=consultation, sent_at=clock.now())
    voice.author = make.colleague(voice.organisation)
    question = make.ConsultationQuestion(consultation=consultation)
    thought = make.ConsultationAnswer(response=voice, question=question, text="A sauna.")
    verdict = {"thoughts": [str(thought.id)], "outcome": "not_taken_up", "reason": "No room."}
    browser.fill("governance.answer_thoughts", verdict, id=consultation.id)
    browser.press("governance.consultation", "Publish what became", id=consultation.id)
    with app.app_context():
        jobs.notify_contributors(str(consultation.id))
    session.rollback()
    letter = session.scalars(select(OutgoingMail).filter_by(person_id=voice.author_id)).one()
    assert "Not taken up. No room." in letter.text


@pytest.mark.parametrize(
    ("last_day", "sent", "turnout"),
    [(0, False, "1 of 1"), (0, True, "2 of 2"), (-1, False, "1 of 2")],
)
def test_a_merged_member_that_can_answer_no_more_is_not_waited_for(
    app, browser, make, session, last_day, sent, turnout
):
    consultation = make.Consultation(closes_on=today() + timedelta(days=last_day))
    kept, lost = (
        make.ConsultationResponse(consultation=consultation, sent_at=sent_at)
        for sent_at in (days(-2), days(-2) if sent else None)
    )
    make.ConsultationAnswer(
        response=lost, question=make.ConsultationQuestion(consultation=consultation)
    )
    merge_organisations(app, session, make, kept.organisation, lost.organisation)
    browser.sign_in(make.staff("membership"))
    assert turnout in browser.get("governance.consultation", id=consultation.id).text


@pytest.mark.parametrize(("first", "last", "moved"), [(-9, -2, "closes_on"), (2, 9, "opens_on")])
def test_one_that_is_opened_by_moving_a_day_is_answered_without_the_worker(
    browser, make, first, last, moved
):
    member = make.colleague(make.voting_member())
    consultation = make.Consultation(
        opens_on=today() + timedelta(first), closes_on=today() + timedelta(last), text_en="Why?"
    )
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_consultation", {moved: today().isoformat()}, id=consultation.id)
    assert "0 of 1 have" in browser.get("governance.consultation", id=consultation.id).text
    browser.sign_in(member)
    assert "Answer for" in browser.get("governance.consultation", id=consultation.id).text


def test_one_that_has_opened_says_that_nobody_is_asked_yet(office, another_browser, make):
    another_browser.sign_in(make.colleague(make.voting_member()))
    id = make.Consultation(opens_on=today(), text_en="Why?").id
    waits, advice = "Nobody has been asked yet.", "edit the consultation and save it"
    text = another_browser.get("governance.consultation", id=id).text
    assert (waits in text, advice in text) == (True, False)
    assert advice in office.get("governance.consultation", id=id).text
    assert "0 of 0" not in office.get("governance.consultation", id=id).text
    office.fill("governance.edit_consultation", id=id)
    assert waits not in office.get("governance.consultation", id=id).text
    assert "Answer for" in another_browser.get("governance.consultation", id=id).text
