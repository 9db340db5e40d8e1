"""Members are asked with their assembly, and stay asked."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.models import Consultation, ConsultationResponse, OutgoingMail
from tests.factories.members import today
from tests.feature.governance.test_consultations import letters, work


def test_asking_the_assembly_asks_every_member(browser, make, session):
    assembly = make.Body(kind="assembly")
    browser.sign_in(make.staff("membership"))
    days = {"opens_on": str(today()), "closes_on": str(today() + timedelta(days=14))}
    asked = {"title_en": "Next?", "text_en": "Say.", "asks_members": [], "bodies": str(assembly.id)}
    browser.fill("governance.make_consultation", days | asked)
    assert session.scalars(select(Consultation)).one().asks_members


@pytest.mark.parametrize(
    ("audience", "readers"),
    [("everybody", "on the internet"), ("members", "All members"), ("body", "Those who are asked")],
)
def test_the_answer_form_says_who_reads_the_answers(browser, make, audience, readers):
    member = make.voting_member()
    voice = make.ConsultationResponse(consultation__audience=audience, organisation=member)
    browser.sign_in(make.colleague(member, "representative"))
    assert readers in browser.get("governance.consultation_response", id=voice.id).main.text


def test_the_answer_form_says_what_is_read_before_the_office_publishes(browser, make):
    member, asked = make.voting_member(), make.Consultation(audience="body")
    voice = make.ConsultationResponse(consultation=asked, organisation=member, sent_at=clock.now())
    thought = make.ConsultationAnswer(response=voice, question__consultation=asked)
    rating = make.ConsultationQuestion(consultation=asked, kind="rating")
    make.ConsultationAnswer(response=voice, question=rating, text="", number=2)
    browser.sign_in(make.staff("membership"))
    assert thought.text in browser.get("governance.consultation_thoughts", id=asked.id).text
    browser.sign_in(make.colleague(member))
    form = browser.get("governance.consultation_response", id=voice.id).main.text
    asked.closes_on = today() - timedelta(days=1)
    assert "2 of 5" in browser.get("governance.consultation", id=asked.id).main.text
    assert "as soon as you send it" in form
    assert "automatically after the last day" in form


def test_a_title_that_is_needed_is_not_called_optional(browser, make):
    browser.sign_in(make.staff("membership"))
    page = browser.fill("governance.make_consultation", expect=422)
    assert page.select("#title_en-error")
    assert not any("optional" in label.text for label in page.select("label[for^=title_]"))
    assert "One language is enough" in page.text


@pytest.mark.parametrize(("days", "is_warned"), [(0, True), (1, False)])
def test_who_edits_an_open_one_reads_that_another_last_day_is_not_announced(
    browser, make, days, is_warned
):
    consultation = make.Consultation(opens_on=today() + timedelta(days=days))
    browser.sign_in(make.staff("membership"))
    page = browser.get("governance.edit_consultation", id=consultation.id)
    assert ("tell them yourself" in page.text) is is_warned


def test_members_stay_asked_once_it_has_opened(browser, make):
    consultation = make.Consultation(opens_on=today(), bodies=[make.Body()])
    browser.sign_in(make.staff("membership"))
    answers = {"asks_members": []}
    page = browser.fill("governance.edit_consultation", answers, id=consultation.id, expect=422)
    assert "the members stay asked" in page.text


@pytest.mark.parametrize("field", ["asks_members", "bodies"])
@pytest.mark.parametrize(
    ("audience", "is_sent", "status"),
    [("body", True, 422), ("body", False, 302), ("members", True, 302)],
)
def test_asking_more_gives_sent_answers_no_new_readers(
    browser, make, field, audience, is_sent, status
):
    board, other = make.Body(), make.Body()
    asked = make.Consultation(audience=audience, asks_members=False, bodies=[board])
    make.ConsultationResponse(consultation=asked, sent_at=clock.now() if is_sent else None)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_consultation", {"title_en": "What now?"}, id=asked.id)
    more = {field: [str(board.id), str(other.id)] if field == "bodies" else "y"}
    page = browser.fill("governance.edit_consultation", more, id=asked.id, expect=status)
    assert bool(page.select(f"#{field}-error")) is (status == 422)


def test_a_body_stays_asked_once_it_has_opened(browser, make):
    consultation = make.Consultation(opens_on=today(), bodies=[make.Body()])
    browser.sign_in(make.staff("membership"))
    page = browser.fill(
        "governance.edit_consultation", {"bodies": []}, id=consultation.id, expect=422
    )
    assert "stay asked" in page.select_one("#bodies-error").text


@pytest.mark.parametrize(("last", "reminders"), [(30, 2), (11, 1)])
def test_a_last_day_that_moves_far_is_reminded_of_again(
    app, at, browser, session, make, last, reminders
):
    make.colleague(make.voting_member(), "representative", email="kari@fjord.example")
    start, first = clock.now(), today()
    consultation = make.Consultation(opens_on=first, closes_on=first + timedelta(days=10))

    def work_on(day):
        at(start + timedelta(days=day))
        session.commit()
        work(app)

    work_on(0)
    work_on(9)
    browser.sign_in(make.staff("membership"))
    longer = {"closes_on": str(first + timedelta(days=last))}
    browser.fill("governance.edit_consultation", longer, id=consultation.id)
    work_on(last - 2)
    work_on(last - 1)
    assert sum(subject.startswith("Until ") for subject in letters(session)) == reminders
    texts = session.scalars(select(OutgoingMail.text).where(OutgoingMail.subject.like("Until %")))
    assert all("only if that day moves" in " ".join(text.split()) for text in texts)


@pytest.mark.parametrize(
    ("before", "after", "is_sent", "status"),
    [
        ("members", "everybody", True, 422),
        ("body", "members", True, 422),
        ("everybody", "members", True, 302),
        ("members", "everybody", False, 302),
    ],
)
def test_sent_answers_get_no_wider_audience(browser, make, before, after, is_sent, status):
    asked = make.Consultation(audience=before)
    make.ConsultationResponse(consultation=asked, sent_at=clock.now() if is_sent else None)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_consultation", {"audience": after}, id=asked.id, expect=status)


def test_the_office_is_warned_that_readers_cannot_be_added_later(browser, make):
    browser.sign_in(make.staff("membership"))
    assert "only choose fewer readers" in browser.get("governance.make_consultation").main.text


def test_a_reminder_does_not_clash_with_an_open_form(app, at, browser, session, make):
    boss, asked = make.colleague(make.voting_member()), make.Consultation()
    question = make.ConsultationQuestion(consultation=asked)
    session.commit()
    work(app)
    at(clock.now() + timedelta(days=12))
    voice = session.scalars(select(ConsultationResponse)).one()
    browser.sign_in(boss)
    page = browser.get("governance.consultation_response", id=voice.id)
    opened = {"edited_version": page.select_one("[name=edited_version]")["value"]}
    session.commit()
    work(app)
    assert voice.reminded_at
    answer = {f"answer_{question.id.hex}": "More fairs."}
    browser.send("governance.consultation_response", opened | answer, id=voice.id)
    assert voice.sent_at


def test_a_consultation_that_opens_later_goes_on_asking_somebody(office, make):
    asked = make.Consultation(opens_on=today() + timedelta(days=3))
    nobody = {"asks_members": ""}
    page = office.fill("governance.edit_consultation", nobody, id=asked.id, expect=422)
    assert "Say first whom you ask" in page.text
    assert asked.asks_members


def test_a_last_day_that_moves_brings_no_second_reminder_of_another_consultation(office, make):
    moved, voice = make.Consultation(), make.ConsultationResponse(reminded_at=clock.now())
    longer = {"closes_on": str(today() + timedelta(days=30))}
    office.fill("governance.edit_consultation", longer, id=moved.id)
    assert voice.reminded_at


def test_only_who_sits_for_the_company_in_a_body_that_is_asked_gets_its_letter(app, session, make):
    board, other, firm = make.Body(), make.Body(), make.voting_member()
    sits, in_person, elsewhere = (make.colleague(firm, "member") for _each in range(3))
    make.BodySeat(body=board, person=sits, organisation=firm)
    make.BodySeat(body=board, person=in_person)
    make.BodySeat(body=other, person=elsewhere, organisation=firm)
    make.BodySeat(body=board, person__state="blocked")
    make.Consultation(bodies=[board], asks_members=False)
    make.Consultation(bodies=[other], state="draft")
    session.commit()
    work(app)
    told = session.scalars(select(OutgoingMail.person_id))
    assert sorted(told) == sorted([sits.id, in_person.id])


def test_other_questions_of_the_year_leave_room_for_that_on_satisfaction(office, make):
    draft = make.Consultation(state="draft")
    make.ConsultationQuestion(consultation__closes_on=draft.closes_on)
    rating = {"label_en": "How satisfied are you?", "kind": "rating", "satisfaction": "y"}
    office.fill("governance.add_consultation_question", rating, id=draft.id)
    reworded = {"label_en": "How is it?"}
    office.fill("governance.edit_consultation_question", reworded, id=draft.questions[0].id)


@pytest.mark.parametrize(("asks_members", "status"), [(True, 200), (False, 404)])
def test_a_member_that_lost_its_seat_keeps_a_voice_only_where_members_are_asked(
    browser, make, asks_members, status
):
    member = make.voting_member()
    asked = make.Consultation(bodies=[make.Body()], asks_members=asks_members)
    voice = make.ConsultationResponse(consultation=asked, organisation=member)
    browser.sign_in(make.colleague(member))
    browser.get("governance.consultation_response", id=voice.id, expect=status)
