"""A secretary's month, from the call to approved minutes, and a member on a phone before it."""

from datetime import timedelta

import pytest
from icalendar import Calendar

from portal.core import clock
from portal.models import SeatRole
from tests.journeys.visitor import PHONE

SECRETARY, MEMBER = "kari@board.example", "per@board.example"


@pytest.fixture
def board(make, credentials):
    """A board with a secretary who does not vote, and one member."""
    body = make.Body(slug="styret", name_en="The board", name_nb="Styret")
    for name, email, role in (("Kari Lie", SECRETARY, "secretary"), ("Per Dahl", MEMBER, "member")):
        person = make.Person(name=name, email=email, **credentials)
        make.BodySeat(body=body, person=person, role=SeatRole.of(role), votes=role == "member")
    return body


def call_meeting(kari, paper):
    """Plan a meeting with one item and its paper, and call it."""
    kari.sign_in(SECRETARY)
    kari.go("/boards/styret/meetings")
    kari.follow("Plan a meeting")
    kari.fill("Title", "Board meeting in May")
    kari.fill("When does it begin?", f"{clock.now() + timedelta(days=9):%Y-%m-%dT12:00}")
    kari.fill("Where?", "Room 2")
    kari.press("Plan it")
    kari.follow("Put an item on the agenda")
    kari.fill("Title", "A loan")
    kari.tick("To decide")
    kari.fill("What is the body asked to adopt?", "The board borrows a million.")
    kari.page.set_input_files("input[type=file]", paper)
    kari.press("Put it on the agenda")
    kari.follow("Call the meeting")
    kari.press("Call the meeting")
    kari.sees("The meeting is called. Everybody gets an e-mail with the agenda.")


def read_the_call(per, paper):
    """Find the meeting in the calendar entry of the letter, and its paper behind the button."""
    [entry] = Calendar.from_ical(per.newest_letter(MEMBER).calendar).walk("VEVENT")
    assert "Board meeting in May" in entry["SUMMARY"]
    assert (entry["LOCATION"], entry.duration > timedelta(0)) == ("Room 2", True)
    per.go(per.letter(MEMBER))
    per.sign_in(MEMBER)
    address = per.page.get_by_role("link", name=paper.name).get_attribute("href")
    assert per.page.request.get(per.address + address).body() == paper.read_bytes()


def test_from_the_call_to_approved_minutes(db_session, board, visitors, pass_time, tmp_path):
    db_session.commit()
    kari, per, paper = visitors(), visitors(), tmp_path / "terms.pdf"
    paper.write_bytes(b"%PDF-1.4 terms of the loan")
    call_meeting(kari, paper)
    read_the_call(per, paper)

    pass_time(timedelta(days=10))
    kari.sign_in(SECRETARY)
    kari.go("/boards/styret/meetings")
    kari.follow_first("main .rows a")
    kari.follow("Say who came")
    kari.tick("Kari Lie")
    kari.tick("Per Dahl")
    kari.press("Save")
    kari.follow_first("main article a[href$='/minutes']")
    kari.fill("What was said?", "Everybody agreed.")
    kari.press("Save")
    kari.follow_first("main article a[href*='/resolve']")
    kari.tick("Adopted")
    kari.choose("Who sees to it?", "Per Dahl")
    kari.press("Write it down")
    kari.confirm("Send the minutes")

    per.sign_in(MEMBER)
    per.sees("Approve the minutes: %(title)s", title="Board meeting in May")
    per.go(per.letter(MEMBER))
    per.sees("Everybody agreed.")
    per.press("Approve the minutes")
    per.sees("Minutes approved")
    per.go("/desk")
    per.follow("To do: %(title)s", title="A loan")
    per.fill("What came of it?", "Signed.")
    per.press("It is done")
    per.sees("Thank you. It is off your desk.")


@pytest.mark.variants(PHONE)
def test_a_member_prepares_on_a_phone(db_session, make, board, visitors):
    meeting = make.BodyMeeting(body=board, title="Board meeting in May")
    make.AgendaItem(meeting=meeting, title="A loan", proposal="The board borrows a million.")
    make.AgendaItem(meeting=meeting, title="A lease", text="Of a hall that Per owns.")
    earlier = make.Resolution(body=board, title="A new roof")
    make.FollowUp(resolution=earlier, owner=make.Person(name="Eva Moe"))
    db_session.commit()
    per = visitors(script=False)
    per.sign_in(MEMBER)
    per.follow("Meeting: %(title)s", title="Board meeting in May")
    per.sees("The board borrows a million.")
    per.sees("A new roof")
    per.press("I am coming")
    per.sees("Thank you. You are expected.")
    per.follow_first("main article:last-of-type a[href$='/step-out']")
    per.fill("Which interest is it?", "I own it.")
    per.press("Step out")
    per.sees("You stepped out of this item. You see neither its papers nor its minutes.")
    per.does_not_see("Of a hall that Per owns.")
