"""A meeting that the portal did not call is entered once it was held."""

import pytest
from sqlalchemy import func, select

from portal.models import BodyKind, BodyMeeting, BodyMeetingState
from tests.factories.base import days
from tests.feature.governance.meetings.test_convocation import facts, item

BY_PHONE = {"called": "By phone on 3 May."}


def test_from_who_came_to_its_minutes(browser, session, board, people, mails):
    browser.sign_in(people[0])
    browser.fill("governance.enter_meeting", facts(days(-9)) | BY_PHONE, slug="styret")
    meeting = session.scalars(select(BodyMeeting)).one()
    assert "gets an e-mail" not in browser.get("governance.edit_meeting", id=meeting.id).text
    browser.fill("governance.edit_meeting", facts(days(-8)), id=meeting.id)
    browser.fill("governance.edit_meeting", facts(days(8)), id=meeting.id, expect=422)
    page = browser.get("governance.meeting_attendance", id=meeting.id)
    there = [box["value"] for box in page.select("[name=there]")]
    browser.fill("governance.meeting_attendance", {"there": there}, id=meeting.id)
    late = {"called": "By e-mail on 3 May."}
    browser.fill("governance.edit_meeting", facts(days(-7)) | late, id=meeting.id)
    browser.send("governance.send_minutes", id=meeting.id, expect=409)  # nothing was dealt with
    for title in ("A loan", "A slip of the pen"):
        browser.fill("governance.add_item", item(title=title), id=meeting.id)
    loan, slip = meeting.items
    browser.press("governance.edit_item", "Take it off the agenda", id=slip.id)
    browser.fill("governance.write_minutes", {"minutes_text": "We agree."}, id=loan.id)
    adopted = {"outcome": "adopted", "title": "A loan", "text": "We borrow."}
    browser.fill("governance.resolve", adopted, id=loan.id)
    page = browser.fill("governance.edit_meeting", facts(days(-6)), id=meeting.id, expect=422)
    assert "What was resolved at this meeting has its day" in page.text
    assert mails() == []
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    assert len(mails()) == 2  # who else was there approves them
    assert "By e-mail on 3 May." in browser.get("governance.minutes", id=meeting.id).text
    browser.send("governance.edit_meeting", facts(days(-6)) | late, id=meeting.id, expect=409)
    browser.get("governance.minutes_document", id=meeting.id)


def test_a_dissolved_body_has_met_only_until_then(browser, session, make, board):
    board.dissolved_on = days(-20).date()
    browser.sign_in(make.staff("membership"))
    too_late, in_time = facts(days(-3)) | BY_PHONE, facts(days(-23)) | BY_PHONE
    page = browser.fill("governance.enter_meeting", too_late, slug="styret", expect=422)
    assert "The body was dissolved on" in page.text
    browser.fill("governance.enter_meeting", in_time, slug="styret")
    entered = session.scalars(select(BodyMeeting)).one()
    browser.fill("governance.edit_meeting", too_late, id=entered.id, expect=422)
    planned = make.BodyMeeting(body=board, starts_at=days(-3), state="planned", called_at=None)
    browser.fill("governance.enter_call", BY_PHONE, id=planned.id, expect=409)


def test_one_that_was_planned_here_and_called_by_phone(browser, session, meeting, kari, mails):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(kari)
    browser.send("governance.enter_call", BY_PHONE, id=meeting.id, expect=409)  # it is to come
    meeting.starts_at = days(-1)
    browser.fill("governance.enter_call", id=meeting.id, expect=422)
    browser.fill("governance.enter_call", BY_PHONE, id=meeting.id)
    browser.send("governance.enter_call", BY_PHONE, id=meeting.id, expect=409)
    page = browser.get("governance.meeting", id=meeting.id)
    assert page.main.find("a", string="Say who came")
    assert "By phone on 3 May." in page.text
    browser.fill("governance.cancel_meeting", {"reason": "Nobody came."}, id=meeting.id)
    assert mails() == []


def test_who_sat_there_is_entered_before_who_came(browser, make):
    empty = make.Body(slug="valg", name_en="The committee")
    assembly = make.Body(slug="assembly", kind=BodyKind.ASSEMBLY)
    browser.sign_in(make.staff("membership"))
    for body, leads_to in ((empty, "The committee"), (assembly, "Import a list")):
        meeting = make.BodyMeeting(body=body, starts_at=days(-9))
        page = browser.get("governance.meeting_attendance", id=meeting.id)
        assert page.select_one(".empty a").text == leads_to


def test_sent_twice_it_is_entered_once(browser, session, board, kari):
    browser.sign_in(kari)
    page = browser.get("governance.enter_meeting", slug="styret")
    given = facts(days(-9)) | BY_PHONE | {"key": page.select_one("[name=key]")["value"]}
    for _time in range(2):
        browser.send("governance.enter_meeting", given, slug="styret")
    assert session.scalar(select(func.count()).select_from(BodyMeeting)) == 1


@pytest.mark.parametrize(
    ("answers", "field"),
    [({"starts_at": "2040-01-01T10:00"}, "starts_at"), ({"called": " "}, "called")],
)
def test_what_is_wrong_is_told_at_its_field(browser, session, kari, answers, field):
    browser.sign_in(kari)
    given = facts(days(-9)) | BY_PHONE | answers
    page = browser.fill("governance.enter_meeting", given, slug="styret", expect=422)
    assert page.select_one(f"#{field}-error")
    assert page.select_one("[name=place]")["value"] == "Room 2"
    assert session.scalar(select(BodyMeeting)) is None


def test_who_only_has_a_seat_enters_none(browser, board, per):
    browser.sign_in(per)
    browser.get("governance.enter_meeting", slug="styret", expect=403)


@pytest.mark.both_databases
def test_it_replaces_nothing_that_was_resolved_after_it(browser, make, board, past_meeting, kari):
    past_meeting.starts_at = days(-30)
    before = make.Resolution(body=board, decided_on=days(-60).date())
    after = make.Resolution(body=board, decided_on=days(-5).date())
    browser.sign_in(kari)
    where = {"id": past_meeting.items[0].id}
    options = browser.get("governance.resolve", **where).select("[name=replaces_id] option")
    assert [each["value"] for each in options if each["value"]] == [str(before.id)]
    adopted = {"outcome": "adopted", "title": "A loan", "text": "We borrow."}
    browser.fill(
        "governance.resolve", adopted | {"replaces_id": str(after.id)}, expect=422, **where
    )


@pytest.mark.both_databases
def test_who_came_into_the_portal_after_it_can_have_been_there(browser, make, board, kari):
    role = make.Affiliation(person=make.Person(name="Bo Berg"), starts_at=days(-1))
    make.BodySeat(
        body=board, person=role.person, organisation=role.organisation, starts_at=days(-90)
    )
    entered = make.BodyMeeting(body=board, starts_at=days(-9), called_elsewhere="By phone.")
    called = make.BodyMeeting(body=board, starts_at=days(-9))
    browser.sign_in(kari)
    assert "Bo Berg" in browser.get("governance.meeting_attendance", id=entered.id).text
    assert "Bo Berg" not in browser.get("governance.meeting_attendance", id=called.id).text


def test_seats_stand_in_the_order_of_the_norwegian_alphabet(browser, elect, past_meeting, kari):
    names = ["Élodie Roy", "Yngve Vik", "Øystein Lie", "Åse Moe"]
    for name in reversed(names):
        elect(name)
    browser.sign_in(kari)
    listed = browser.get("governance.meeting_attendance", id=past_meeting.id).main.text
    assert sorted(names, key=listed.index) == names
