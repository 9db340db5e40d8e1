"""Messages about an application: each side writes on its page, is told by mail, and answers."""

import pytest
from sqlalchemy import select

from portal.models import ApplicationMessage, ApplicationState, OutgoingMail, PersonState
from tests.feature.programmes.records import actions, mails
from tests.support.own_data import in_copy
from tests.support.statements import recorded_statements

BOX = "#messages form[action$=messages]"
NOTE = "#messages form[action$=notes]"


@pytest.fixture
def application(make, team, company, founder):
    call = make.Call(title_en="Accelerator, spring", contact=team)
    return make.Application(call=call, organisation=company, lead_id=founder.id, sent=True)


def write(browser, application, text, **answers):
    page = "programmes.assess" if answers.pop("staff", False) else "programmes.application"
    expect = answers.pop("expect", 302)
    return browser.fill(
        page, {"text": text} | answers, form=BOX, expect=expect, id=application.id
    )  # fmt: skip


def said(session):
    return session.scalars(select(ApplicationMessage.text).order_by(ApplicationMessage.id)).all()


def lines(browser):
    return [a.text for a in browser.get("site.desk").select(".rows a.reach")]


def test_an_applicant_asks_and_staff_answer_on_the_page(
    browser, session, application, team, founder
):
    browser.sign_in(founder)
    write(browser, application, "May we send a film?\nIt is short.")
    assert browser.response.location.endswith(f"/programmes/applications/{application.id}#messages")
    subject = "Nordlys Graphics writes about its application to “Accelerator, spring”"
    assert mails(session) == [(team.email, subject)]
    letter = session.scalar(select(OutgoingMail))
    assert "“May we send a film?\nIt is short.”" in letter.text
    assert f"/programmes/manage/applications/{application.id}#messages" in letter.text
    assert "The programme team has not answered yet." in browser.get(
        "programmes.application", id=application.id
    ).text  # fmt: skip
    assert "Answer Nordlys Graphics" not in lines(browser)

    browser.sign_in(team)
    assert "Answer Nordlys Graphics" in lines(browser)
    write(browser, application, "Yes, as a link.", staff=True)
    assert "Answer Nordlys Graphics" not in lines(browser)
    subject = "Ingrid Vik writes to you about your application to “Accelerator, spring”"
    assert mails(session)[1:] == [(founder.email, subject)]

    browser.sign_in(founder)
    assert "Answer the programme team" not in lines(browser), "it answers, and asks nothing"
    page = browser.get("programmes.application", id=application.id)
    assert [p.text for p in page.select(".thread .said")] == [
        "May we send a film?\nIt is short.", "Yes, as a link.",
    ]  # fmt: skip
    assert actions(session) == ["application.message", "application.message"]


def test_an_answer_that_asks_back_waits_for_an_answer(browser, make, application, team, founder):
    make.ApplicationMessage(application=application, answer=True)
    browser.sign_in(team)
    page = browser.get("programmes.messages", id=application.id)
    assert page.select_one("[name=is_final][checked]")
    write(browser, application, "Yes. How long is it?", staff=True, is_final=[])
    browser.sign_in(founder)
    assert "Answer the programme team" in lines(browser)


def test_who_asked_hears_the_answer_beside_those_who_bind_and_lead(
    browser, session, make, application, team, founder, company
):
    member, silent = make.colleague(company, "member"), make.colleague(company, "member")
    another = make.Application(organisation=company, sent=True)
    make.ApplicationMessage(application=another, author=silent, answer=True)
    browser.sign_in(member)
    write(browser, application, "When do we hear from you?")
    browser.sign_in(team)
    write(browser, application, "On Friday.", staff=True)
    told = {recipient for recipient, _subject in mails(session)[1:]}
    assert told == {founder.email, member.email}


def test_whoever_of_the_team_wrote_last_hears_the_answer(
    browser, session, application, team, colleague, founder
):
    browser.sign_in(colleague)
    write(browser, application, "How many have you sold?", staff=True)
    browser.sign_in(founder)
    write(browser, application, "Twelve.")
    assert mails(session)[-1][0] == colleague.email


def test_the_contact_hears_the_answer_when_who_wrote_last_is_blocked(
    browser, session, application, team, colleague, founder
):
    application.call.contact = team
    browser.sign_in(colleague)
    write(browser, application, "How many have you sold?", staff=True)
    colleague.state = PersonState.BLOCKED
    browser.sign_in(founder)
    write(browser, application, "Twelve.")
    assert mails(session)[-1][0] == team.email


def test_what_needs_no_answer_leaves_the_desk(browser, session, application, team, founder):
    browser.sign_in(team)
    write(browser, application, "The room is 204.", staff=True, is_final="y")
    browser.sign_in(founder)
    assert "Answer the programme team" not in lines(browser)
    write(browser, application, "Thank you!")
    browser.sign_in(team)
    assert "Answer Nordlys Graphics" in lines(browser)
    browser.press("programmes.assess", "Needs no answer", id=application.id)
    assert "Answer Nordlys Graphics" not in lines(browser)
    assert actions(session)[-1] == "application.message_settled"


def test_what_came_meanwhile_still_waits_when_somebody_says_no_answer_is_needed(
    browser, make, application, team
):
    old = make.ApplicationMessage(application=application, answer=True)
    new = make.ApplicationMessage(application=application, answer=True)
    browser.sign_in(team)
    browser.send("programmes.settle_messages", {"seen": str(old.id)}, id=application.id)
    assert old.settled_at is not None
    assert new.settled_at is None


def test_a_button_pressed_twice_writes_once(browser, session, application, founder):
    browser.sign_in(founder)
    page = browser.get("programmes.application", id=application.id)
    seen = page.select_one(f"{BOX} [name=seen]")["value"]
    for _time in range(2):
        browser.send("programmes.messages", {"text": "Hello?", "seen": seen}, id=application.id)
    assert said(session) == ["Hello?"]
    assert len(mails(session)) == 1
    write(browser, application, "Hello?")
    assert said(session) == ["Hello?", "Hello?"]


def test_two_who_answer_at_once_read_each_other_first(
    browser, session, make, application, team, colleague
):
    make.ApplicationMessage(application=application, answer=True)
    browser.sign_in(team)
    page = browser.get("programmes.assess", id=application.id)
    seen = page.select_one(f"{BOX} [name=seen]")["value"]
    make.ApplicationMessage(application=application, author=colleague, text="Fine.")
    late = {"text": "Not fine.", "seen": seen}
    page = browser.send("programmes.messages", late, expect=422, id=application.id)
    assert "Jon Lie wrote while you were writing." in page.select_one("#text-error").text
    assert page.select_one("#text").text.strip() == "Not fine."
    assert "Fine." in page.select_one(".thread").text
    seen = page.select_one(f"{BOX} [name=seen]")["value"]
    browser.send("programmes.messages", late | {"seen": seen}, id=application.id)
    assert said(session)[-1] == "Not fine."


def test_nobody_writes_about_what_was_withdrawn_meanwhile(
    browser, session, make, application, team, founder
):
    browser.sign_in(team)
    application.state = ApplicationState.WITHDRAWN
    make.ApplicationMessage(application=application, answer=True)
    page = browser.send("programmes.messages", {"text": "Well?"}, expect=422, id=application.id)
    assert "This application is withdrawn" in page.text
    page = browser.get("programmes.assess", id=application.id)
    assert "This application is withdrawn" in page.select_one("#messages").text
    assert not page.select(BOX)
    assert "Answer Nordlys Graphics" not in lines(browser)
    assert len(said(session)) == 1


@pytest.mark.parametrize(
    ("text", "wrong"),
    [("", "Write something first."), ("a" * 200_000, "Write at most 5,000 characters.")],
)
def test_what_is_no_message_is_refused_and_kept_in_its_box(
    browser, session, application, founder, text, wrong
):
    browser.sign_in(founder)
    page = write(browser, application, text, expect=422)
    assert page.select_one("#text-error").text == wrong
    assert page.select_one("#text").text.strip() == text
    assert said(session) == []


def test_the_limit_of_a_text_is_written_in_the_readers_language(browser, application, founder):
    browser.language = "nb"
    browser.sign_in(founder)
    page = write(browser, application, "a" * 5001, expect=422)
    assert page.select_one("#text-error").text == "Skriv høyst 5\xa0000 tegn."


@pytest.mark.parametrize("text", ["<b onclick=x>&amp;</b>", "=cmd|' /C calc'!A0", "%(name)s %d"])
def test_text_stays_text_on_the_page_and_in_the_letter(
    browser, session, application, founder, text
):
    browser.sign_in(founder)
    write(browser, application, text)
    page = browser.get("programmes.application", id=application.id)
    assert page.select_one(".thread .said").text == text
    letter = session.scalar(select(OutgoingMail))
    assert text in letter.text
    assert "<b onclick" not in letter.html


def test_notes_are_read_by_the_team_alone(
    browser, session, make, application, team, colleague, company, founder
):
    insider = make.staff("programmes")
    make.Affiliation(person=insider, organisation=company)
    browser.sign_in(team)
    answers = {"note": "Call their bank."}
    browser.fill("programmes.assess", answers, form=NOTE, id=application.id)
    assert mails(session) == []
    browser.sign_in(colleague)
    assert "Call their bank." in browser.get("programmes.assess", id=application.id).text
    for person in (founder, insider):
        browser.sign_in(person)
        for page in ("programmes.application", "programmes.messages"):
            shown = browser.get(page, id=application.id).text
            assert "Call their bank." not in shown
            assert "note" not in shown.casefold()
        browser.get("programmes.notes", id=application.id, expect=403)
        browser.send("programmes.notes", answers, id=application.id, expect=403)


def test_an_insider_writes_as_the_applicant(browser, session, make, application, company):
    insider = make.staff("programmes")
    make.Affiliation(person=insider, organisation=company)
    browser.sign_in(insider)
    write(browser, application, "We are late.")
    assert session.scalar(select(ApplicationMessage.from_staff)) is False


def test_somebody_elses_application_is_not_there(browser, make, application):
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("programmes.messages", id=application.id, expect=404)
    browser.send("programmes.messages", {"text": "Hello"}, id=application.id, expect=404)
    browser.send("programmes.settle_messages", id=application.id, expect=404)


def test_a_long_conversation_is_read_a_page_at_a_time(browser, make, application, founder):
    for number in range(30):
        make.ApplicationMessage(application=application, answer=True, text=f"Question {number}")
    browser.sign_in(founder)
    with recorded_statements() as statements:
        page = browser.get("programmes.application", id=application.id)
    assert len(statements) <= 12, statements
    shown = [p.text for p in page.select(".thread .said")]
    assert shown == [f"Question {number}" for number in range(20, 30)]
    page = browser.open("GET", page.select_one("#messages .head a")["href"])
    assert [p.text for p in page.select(".thread .said")][-1] == "Question 19"
    assert not page.select(BOX)


def test_staff_read_that_their_message_reaches_nobody(browser, application, team, founder, bounce):
    bounce(founder)
    browser.sign_in(team)
    write(browser, application, "Your budget is missing.", staff=True)
    assert "#" not in browser.response.location, "the warning stands at the top"
    text = browser.open("GET", browser.response.location).text
    assert "Our letters reach nobody at the company" in text
    assert "on its way" not in text


def test_a_question_waits_behind_ten_notes(browser, application, team, founder):
    browser.sign_in(founder)
    write(browser, application, "May we send a film?")
    browser.sign_in(team)
    for number in range(10):
        browser.fill("programmes.assess", {"note": f"Note {number}"}, form=NOTE, id=application.id)
    assert "Answer Nordlys Graphics" in lines(browser)
    assert "This waits for your answer." in browser.get("programmes.assess", id=application.id).text
    browser.press("programmes.assess", "Needs no answer", id=application.id)
    assert "Answer Nordlys Graphics" not in lines(browser)
    assert "Needs no answer" not in browser.get("programmes.assess", id=application.id).text


@pytest.mark.parametrize("slip", ["", "x" * 20_000], ids=["empty", "long"])
def test_a_slip_does_not_hide_that_somebody_wrote_meanwhile(
    browser, application, team, founder, slip
):
    browser.sign_in(team)
    page = browser.get("programmes.messages", id=application.id)
    browser.sign_in(founder)
    browser.send("programmes.messages", {"text": "Hello?"}, id=application.id)
    browser.sign_in(team)
    for text, status in ((slip, 422), ("Fine.", 422), ("Fine.", 302)):
        answers = {"text": text, "seen": page.select_one(f"{BOX} [name=seen]")["value"]}
        page = browser.send("programmes.messages", answers, id=application.id, expect=status)


def test_a_note_and_talk_about_another_application_change_nothing_in_a_conversation(
    browser, session, make, application, team, colleague, founder
):
    question = make.ApplicationMessage(application=application, author=team)
    elsewhere = make.ApplicationMessage(author=colleague)
    browser.sign_in(colleague)
    browser.fill("programmes.assess", {"note": "Call their bank."}, form=NOTE, id=application.id)
    browser.sign_in(founder)
    write(browser, application, "Twelve.")
    assert [to for to, _subject in mails(session)] == [team.email]
    assert (bool(question.settled_at), elsewhere.settled_at) == (True, None)


def test_the_copy_of_ones_data_has_messages_and_no_notes(app, session, make, application, team):
    make.ApplicationMessage(application=application, author=team)
    note = {"internal": True, "text": "Call their bank.", "settled_at": make.days(0)}
    make.ApplicationMessage(application=application, author=team, **note)
    session.commit()
    texts = [row["text"] for row in in_copy(app, team, "application_messages")]
    assert texts == ["How many have you sold?"]
