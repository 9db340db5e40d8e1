"""A meeting from its plan to its call: in time, with an agenda, papers and a calendar entry."""

import re
from datetime import datetime, timedelta
from io import BytesIO
from zoneinfo import ZoneInfo

from sqlalchemy import func, select

from portal.models import (
    AgendaItem,
    BodyMeeting,
    BodyMeetingState,
    Job,
    MeetingAttendance,
    StoredFile,
)
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.feature.members.conftest import path_in
from tests.support.browser import filled_in

OSLO = ZoneInfo("Europe/Oslo")
PDF = b"%PDF-1.7 terms of the loan"


def facts(when):
    starts_at = f"{when.astimezone(OSLO):%Y-%m-%dT%H:%M}"
    return {"title": "Board meeting", "starts_at": starts_at, "minutes": "90", "place": "Room 2"}


def item(**more):
    return {"title": "A loan", "purpose": "decide", "proposal": "We borrow."} | more


def test_a_secretary_plans_and_calls_a_meeting(browser, session, board, people, mails):
    kari = people[0]
    browser.sign_in(kari)
    browser.fill("governance.plan_meeting", facts(days(10)), slug="styret")
    meeting = session.scalars(select(BodyMeeting)).one()
    assert (meeting.state, mails()) == (BodyMeetingState.PLANNED, [])
    browser.send("governance.call_meeting", id=meeting.id, expect=409)  # nothing is on the agenda
    paper = {"paper": (BytesIO(PDF), "terms.pdf")}
    browser.fill("governance.add_item", item() | paper, id=meeting.id)
    assert "terms.pdf" in browser.get("governance.meeting", id=meeting.id).text
    browser.fill("governance.call_meeting", id=meeting.id)
    letters = mails()
    assert {letter.recipient for letter in letters} == {person.email for person in people}
    assert all("1. A loan" in letter.text for letter in letters)
    assert all("We borrow." not in letter.text for letter in letters)
    assert all("METHOD:REQUEST" in letter.calendar for letter in letters)


def test_who_may_call_a_board_plans_its_meeting_from_its_page(browser, make, board, kari, per):
    for person, actions in (
        (kari, ["Plan a meeting"]),
        (make.staff("membership"), ["Plan a meeting"]),
        (per, []),
    ):
        browser.sign_in(person)
        page = browser.get("governance.body", slug="styret")
        assert [each.text for each in page.select(".heading .btn-primary")] == actions


def test_short_notice_needs_a_reason_that_everybody_reads(browser, session, meeting, kari, mails):
    meeting.state, meeting.called_at, meeting.starts_at = BodyMeetingState.PLANNED, None, days(3)
    browser.sign_in(kari)
    page = browser.fill("governance.call_meeting", id=meeting.id, expect=422)
    assert "Say why it is called so late. Days of notice: 7." in page.text
    browser.fill("governance.call_meeting", {"reason": "The bank waits."}, id=meeting.id)
    assert all("The bank waits." in letter.text for letter in mails())
    assert "The bank waits." in browser.get("governance.meeting", id=meeting.id).text


def test_a_week_before_is_in_time_also_later_in_the_day(at, browser, make, board, kari):
    at(datetime(2040, 3, 20, 17, tzinfo=OSLO))  # and the clocks change in that week
    noon = datetime(2040, 3, 27, 12, tzinfo=OSLO)
    meeting = make.BodyMeeting(body=board, starts_at=noon, state="planned", called_at=None)
    make.AgendaItem(meeting=meeting)
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    assert meeting.state is BodyMeetingState.CALLED
    assert "short notice" not in browser.get("governance.meeting", id=meeting.id).text


def test_pressed_twice_it_is_there_once(browser, session, meeting, kari, mails):
    browser.sign_in(kari)
    page = browser.get("governance.plan_meeting", slug="styret")
    key = page.select_one("[name=key]")["value"]
    for _time in range(2):
        browser.send("governance.plan_meeting", facts(days(20)) | {"key": key}, slug="styret")
    page = browser.get("governance.add_item", id=meeting.id)
    key = page.select_one("[name=key]")["value"]
    for _time in range(2):
        browser.send("governance.add_item", item() | {"key": key}, id=meeting.id)
    assert session.scalar(select(func.count()).select_from(BodyMeeting)) == 2
    assert session.scalar(select(func.count()).select_from(AgendaItem)) == 2
    browser.send("governance.call_meeting", id=meeting.id, expect=409)  # it is called already
    assert len(mails()) == 3  # each is told once of what else they decide


def test_a_meeting_that_moves_or_is_cancelled_is_told(browser, session, meeting, kari, mails):
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", facts(days(12)), id=meeting.id)
    assert {letter.subject.partition(":")[0] for letter in mails()} == {"Changed"}
    browser.fill("governance.edit_meeting", id=meeting.id)
    assert mails() == []  # nothing changed
    browser.fill("governance.cancel_meeting", {"reason": "Too few."}, id=meeting.id)
    letters = mails()
    assert all("METHOD:CANCEL" in letter.calendar for letter in letters)
    assert len(letters) == 3
    browser.send("governance.edit_meeting", facts(days(12)), id=meeting.id, expect=409)


def test_a_meeting_that_did_not_take_place_is_told_with_the_reason(
    browser, session, meeting, kari, per, mails
):
    meeting.starts_at = days(-1)
    browser.sign_in(kari)
    browser.fill("governance.meeting_attendance", id=meeting.id)  # nobody came
    page = browser.get("governance.meeting", id=meeting.id)
    assert page.main.find("a", string="It did not take place")
    page = browser.fill("governance.cancel_meeting", id=meeting.id, expect=422)
    assert "Say why it did not take place." in page.select_one("#reason-error").text
    browser.fill("governance.cancel_meeting", {"reason": "A storm."}, id=meeting.id)
    letters = mails()
    assert len(letters) == 3
    assert all("did not take place" in each.text and "A storm." in each.text for each in letters)
    assert all("METHOD:CANCEL" in each.calendar for each in letters)
    browser.send("governance.cancel_meeting", {"reason": "A storm."}, id=meeting.id, expect=409)
    browser.sign_in(per)
    page = browser.get("governance.meeting", id=meeting.id)
    assert "A storm." in page.text
    assert "Who was there" not in page.text
    assert meeting.title not in browser.get("site.desk").text


def test_what_something_is_written_down_of_took_place(browser, make, past_meeting, kari, mails):
    browser.sign_in(kari)
    because = {"reason": "A storm."}
    [loan] = past_meeting.items
    loan.minutes_text = "We agree."
    browser.send("governance.cancel_meeting", because, id=past_meeting.id, expect=409)
    loan.minutes_text = ""
    make.Resolution(body=past_meeting.body, item=loan)
    browser.send("governance.cancel_meeting", because, id=past_meeting.id, expect=409)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "It did not take place" not in page.text
    assert mails() == []


def test_moved_to_a_day_within_the_notice_it_needs_a_reason(browser, meeting, kari, mails):
    browser.sign_in(kari)
    soon = facts(days(3))
    page = browser.fill("governance.edit_meeting", soon, id=meeting.id, expect=422)
    assert "Days of notice: 7." in page.select_one("#reason-error").text
    assert mails() == []
    soon["reason"] = "The bank waits."
    browser.fill("governance.edit_meeting", soon, id=meeting.id)
    assert all("The bank waits." in letter.text for letter in mails())
    page = browser.get("governance.meeting", id=meeting.id)
    assert "Called at short notice" in page.text
    browser.fill("governance.edit_meeting", facts(days(20)), id=meeting.id)
    assert "Called at short notice" not in browser.get("governance.meeting", id=meeting.id).text


def test_what_else_is_to_be_decided_is_told_and_nothing_more_once_it_began(
    browser, meeting, people, mails
):
    browser.sign_in(people[0])
    browser.fill("governance.add_item", item(title="News", purpose="inform"), id=meeting.id)
    assert mails() == []
    browser.fill("governance.add_item", item(title="A hall"), id=meeting.id)
    letters = mails()
    assert {letter.recipient for letter in letters} == {person.email for person in people}
    assert all("“A hall”" in letter.text for letter in letters)
    news = next(each for each in meeting.items if each.title == "News")
    browser.fill("governance.edit_item", {"purpose": "decide"}, id=news.id)
    assert all("“News”" in letter.text for letter in mails())
    meeting.starts_at = days(-1)
    page = browser.fill("governance.add_item", item(title="A car"), id=meeting.id, expect=422)
    assert "not decided" in page.select_one("#purpose-error").text
    browser.fill("governance.add_item", item(title="A car", purpose="discuss"), id=meeting.id)


def test_a_proposal_that_changes_after_the_call_is_told_and_marked(browser, meeting, people, mails):
    [loan] = meeting.items
    browser.sign_in(people[0])
    assert "Changed after the call" not in browser.get("governance.meeting", id=meeting.id).text
    browser.fill("governance.edit_item", {"proposal": "It borrows two million."}, id=loan.id)
    letters = mails()
    assert {letter.recipient for letter in letters} == {person.email for person in people}
    assert all("papers of “A loan” have changed" in letter.text for letter in letters)
    assert "Changed after the call, on" in browser.get("governance.meeting", id=meeting.id).text
    browser.fill("governance.edit_item", {"text": "With a comma."}, id=loan.id)
    assert mails() == []


def test_an_item_is_dropped_with_a_reason_once_people_have_the_agenda(
    browser, meeting, people, mails
):
    [loan] = meeting.items
    browser.sign_in(people[0])
    browser.send("governance.remove_item", id=loan.id, expect=409)
    assert "Drop the item" in browser.get("governance.edit_item", id=loan.id).text
    page = browser.fill("governance.drop_item", id=loan.id, expect=422)
    assert page.select_one("#reason-error")
    browser.fill("governance.drop_item", {"reason": "The bank said no."}, id=loan.id)
    letters = mails()
    assert {letter.recipient for letter in letters} == {person.email for person in people}
    assert all("“A loan” is dropped: The bank said no." in each.text for each in letters)
    page = browser.get("governance.meeting", id=meeting.id)
    assert "Dropped: The bank said no." in page.text
    assert "The board borrows a million." not in page.text
    browser.send("governance.edit_item", item(), id=loan.id, expect=409)
    meeting.starts_at, meeting.state = days(-1), BodyMeetingState.HELD
    assert "This item was dropped." in browser.get("governance.resolve", id=loan.id).main.text
    noted = item(outcome="noted", text="Noted.", audience="body")
    browser.send("governance.resolve", noted, id=loan.id, expect=409)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    page = browser.get("governance.minutes", id=meeting.id)
    assert "Dropped before the meeting: The bank said no." in page.text


def test_two_secretaries_at_once_see_both_texts(browser, another_browser, session, meeting, elect):
    first, second = elect("Ada Vik", "secretary").person, elect("Bo Nes", "secretary").person
    thing = session.scalars(select(AgendaItem)).one()
    browser.sign_in(first)
    another_browser.sign_in(second)
    seen = {"edited_version": browser.get("governance.edit_item", id=thing.id)
            .select_one("[name=edited_version]")["value"]}  # fmt: skip
    browser.send("governance.edit_item", item(title="A larger loan") | seen, id=thing.id)
    page = another_browser.send(
        "governance.edit_item", item(title="A smaller loan") | seen, id=thing.id, expect=409
    )
    assert "A larger loan" in page.text
    assert page.select_one("[name=title]")["value"] == "A smaller loan"
    assert thing.title == "A larger loan"


WRONG = [
    ({"title": " "}, "title"),
    ({"starts_at": "2020-01-01T10:00"}, "starts_at"),
    ({"starts_at": "soon"}, "starts_at"),
    ({"minutes": "1"}, "minutes"),
    ({"link": "javascript:alert(1)"}, "link"),
]


def test_what_is_wrong_is_told_at_its_field(browser, session, people, subtests):
    browser.sign_in(people[0])
    for answers, field in WRONG:
        with subtests.test(str(answers)):
            given = facts(days(10)) | answers
            page = browser.fill("governance.plan_meeting", given, slug="styret", expect=422)
            assert page.select_one(f"#{field}-error")
            assert session.scalar(select(BodyMeeting)) is None


def test_a_member_prepares_and_answers_and_a_deputy_is_called(
    browser, session, meeting, per, elect, mails
):
    seat = next(each for each in seats(session, meeting) if each.person_id == per.id)
    deputy = elect("Liv Aas", deputy_of_id=seat.id).person
    browser.sign_in(per)
    assert "The board borrows a million." in browser.get("governance.meeting", id=meeting.id).text
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    assert mails() == []
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    assert [letter.recipient for letter in mails()] == [deputy.email]
    browser.send("governance.call_meeting", id=meeting.id, expect=403)


def test_who_gets_a_seat_afterwards_is_called_too(browser, make, board, meeting, kari, mails):
    meeting.state, meeting.called_at = BodyMeetingState.CALLED, days(0)
    browser.sign_in(make.staff("membership"))
    late = make.Person(name="Liv Moe")
    browser.fill("governance.appoint", {"email": late.email}, slug=board.slug)
    subjects = [each.subject for each in mails() if each.recipient == late.email]
    assert [subject.split(" ")[0] for subject in subjects] == ["Your", board.name_en.split(" ")[0]]


def test_papers_are_for_the_people_of_the_body_alone(browser, make, session, meeting, kari, per):
    browser.sign_in(kari)
    thing = session.scalars(select(AgendaItem)).one()
    browser.fill("governance.edit_item", {"paper": (BytesIO(PDF), "terms.pdf")}, id=thing.id)
    paper_id = session.scalars(select(StoredFile.id)).one()
    browser.sign_in(per)
    browser.get("files.show", id=paper_id)
    browser.sign_in(make.Person())
    for endpoint, id in (("files.show", paper_id), ("governance.meeting", meeting.id)):
        browser.get(endpoint, id=id, expect=404)
    browser.sign_in(kari)
    browser.press("governance.edit_item", "Take away", id=thing.id)
    browser.get("files.show", id=paper_id, expect=404)


def test_who_becomes_chair_meanwhile_is_not_called_twice(
    browser, make, board, meeting, kari, per, mails
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    mails()
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", {"email": per.email, "role": "chair"}, slug=board.slug)
    assert [letter.subject for letter in mails()] == [f"Your seat in “{board.name_en}”"]


def test_the_page_of_a_board_says_when_it_meets_next(browser, make, meeting, per):
    make.BodyMeeting(body=meeting.body, title="Later", starts_at=days(20))
    browser.sign_in(per)
    page = browser.get("governance.body", slug=meeting.body.slug)
    assert "Board meeting in May" in page.text
    assert "Later" not in page.text


def test_a_deputy_hears_when_the_member_comes_anyway(browser, session, meeting, per, elect, mails):
    seat = next(each for each in seats(session, meeting) if each.person_id == per.id)
    deputy = elect("Liv Aas", deputy_of_id=seat.id).person
    browser.sign_in(deputy)
    assert meeting.title not in browser.get("site.desk").text
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    browser.sign_in(deputy)
    assert meeting.title in browser.get("site.desk").text
    mails()
    browser.sign_in(per)
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    (letter,) = mails()
    assert letter.recipient == deputy.email
    assert "You need not stand in" in letter.subject
    assert "METHOD:CANCEL" in letter.calendar


def test_a_deputy_is_called_to_the_one_meeting_that_the_member_misses(
    browser, session, make, meeting, per, elect
):
    seat = next(each for each in seats(session, meeting) if each.person_id == per.id)
    deputy = elect("Liv Aas", deputy_of_id=seat.id).person
    make.BodyMeeting(body=meeting.body, title="Budget meeting", starts_at=days(12))
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    browser.sign_in(deputy)
    desk = browser.get("site.desk").text
    assert meeting.title in desk
    assert "Budget meeting" not in desk


def test_a_deputy_stands_in_until_and_after_the_next_term_of_their_member(
    at, browser, make, session, meeting, per, elect, mails
):
    seat = next(each for each in seats(session, meeting) if each.person_id == per.id)
    seat.ends_at = days(40)
    deputy = elect("Liv Aas", deputy_of=seat).person
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.hand_on_seat", id=seat.id)
    mails()
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    assert [letter.recipient for letter in mails()] == [deputy.email]
    at(days(41))
    later = make.BodyMeeting(body=meeting.body, starts_at=days(50))
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=later.id)
    assert [letter.recipient for letter in mails()] == [deputy.email]


def test_a_deputy_stands_in_for_one_who_left(browser, session, meeting, kari, per, elect, mails):
    seat = next(each for each in seats(session, meeting) if each.person_id == per.id)
    deputy = elect("Liv Aas", deputy_of=seat).person
    browser.sign_in(deputy)
    assert meeting.title not in browser.get("site.desk").text
    browser.sign_in(per)
    browser.press("governance.body", "Leave", slug="styret")
    browser.sign_in(deputy)
    assert meeting.title in browser.get("site.desk").text
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", {"place": "Bergen"}, id=meeting.id)
    assert deputy.email in {letter.recipient for letter in mails()}


def test_an_answer_holds_for_somebody_who_has_another_role_since(
    browser, make, session, meeting, per, mails
):
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", {"email": per.email, "role": "chair"}, slug="styret")
    assert [letter.subject for letter in mails()] == ["Your seat in “The board”"]
    assert "Cannot come" in browser.get("governance.meeting", id=meeting.id).aside.text


def test_who_answers_on_the_first_day_of_their_next_term_has_said_so(
    app, at, browser, make, session, meeting, per
):
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    [term] = [seat for seat in seats(session, meeting) if seat.person is per]
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.hand_on_seat", {"starts_on": f"{days(3):%Y-%m-%d}"}, id=term.id)
    at(days(3))
    browser.sign_in(per)
    browser.press("governance.meeting", "I am coming", id=meeting.id)  # before the worker is there
    with app.app_context():
        jobs.drain()
    assert set(session.scalars(select(Job.error))) <= {None, ""}
    page = browser.get("governance.meeting", id=meeting.id)
    assert ("Is coming" in page.aside.text, "Cannot come" in page.aside.text) == (True, False)


def test_ones_own_answer_stands_above_the_agenda(browser, meeting, per):
    browser.sign_in(per)
    for said, told in (("I cannot come", "Cannot come"), ("I am coming", "Is coming")):
        browser.press("governance.meeting", said, id=meeting.id)
        page = browser.get("governance.meeting", id=meeting.id)
        assert page.find(string=re.compile("Your answer")).parent.span.text == told


def test_to_another_time_everybody_answers_anew(browser, session, meeting, kari, per, mails):
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", {"place": "Bergen"}, id=meeting.id)
    assert session.scalar(select(func.count()).select_from(MeetingAttendance)) == 1
    browser.fill("governance.edit_meeting", facts(days(12)), id=meeting.id)
    assert session.scalar(select(func.count()).select_from(MeetingAttendance)) == 0
    assert "say once more whether you come" in mails()[-1].text


def test_whose_seat_begins_later_is_called_on_its_first_day(
    app, at, browser, make, session, board, meeting, kari, mails
):
    meeting.state, meeting.called_at = BodyMeetingState.CALLED, days(0)
    browser.sign_in(make.staff("membership"))
    late, begins = make.Person(name="Liv Moe", last_signed_in_at=days(-1)), days(3)
    given = {"email": late.email, "starts_on": f"{begins:%Y-%m-%d}"}
    browser.fill("governance.appoint", given, slug=board.slug)
    assert len([each for each in mails() if each.recipient == late.email]) == 1
    at(begins)
    for _time in range(2):
        with app.app_context():
            jobs.drain()
    (letter,) = [each for each in mails() if each.recipient == late.email]
    assert meeting.title in letter.text


def test_the_desk_asks_until_somebody_has_answered(browser, meeting, per):
    asked, done = "say whether you come", "You have said whether you come"
    browser.sign_in(per)
    assert asked in browser.get("site.desk").text
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    page = browser.get("site.desk").text
    assert (asked in page, done in page) == (False, True)


def test_who_joins_late_finds_the_meeting_on_the_desk(browser, meeting, per, at):
    meeting.link = "https://video.example/styret"
    at(meeting.starts_at + timedelta(minutes=10))
    browser.sign_in(per)
    assert f"Under way: {meeting.title}" in browser.get("site.desk").text
    page = browser.get("governance.meeting", id=meeting.id)
    assert page.select_one("main .buttons a")["href"] == meeting.link
    at(meeting.starts_at + timedelta(minutes=meeting.minutes + 1))
    browser.sign_in(per)
    assert meeting.title not in browser.get("site.desk").text


def test_a_newcomer_gets_in_by_the_letter_about_the_seat_and_by_that_about_a_meeting(
    browser, another_browser, make, meeting, mails
):
    browser.sign_in(make.staff("membership"))
    new = {"email": "liv@board.example", "name": "Liv Moe"}
    browser.fill("governance.appoint", new, slug="styret")
    letters = [each for each in mails() if each.recipient == new["email"]]
    paths = {"meetings" in each.text: path_in(each, "/reset/") for each in letters}
    seat, call = paths[False], paths[True]
    page = another_browser.open("GET", seat)
    chosen = filled_in(page.select_one("main form")) | {"password": "a long quiet harbour"}
    another_browser.open("POST", seat, data=chosen, expect=302)
    another_browser.open("GET", call, expect=302)
    assert another_browser.response.location == f"/boards/meetings/{meeting.id}"
