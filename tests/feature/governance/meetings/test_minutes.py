"""Minutes: written item by item, frozen when they are sent, approved by those who were there."""

from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.meetings import documents
from portal.models import (
    AgendaItem,
    BodyKind,
    BodyMeetingState,
    BodySeat,
    MeetingAttendance,
    MeetingMinutes,
    Presence,
)
from portal.web.paragraphs import read_paragraphs
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.support.browser import filled_in


@pytest.fixture
def sent(browser, session, past_meeting, kari):
    """The minutes of a meeting at which all three were."""
    thing = session.scalars(select(AgendaItem)).one()
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "All agreed."}, id=thing.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    return past_meeting


def approve(browser, person, meeting, *, expect=302):
    browser.sign_in(person)
    return browser.send("governance.approve_minutes", id=meeting.id, expect=expect)


def test_each_item_needs_its_line(browser, past_meeting, kari):
    browser.sign_in(kari)
    page = browser.send("governance.send_minutes", id=past_meeting.id, expect=409)
    assert "“A loan” has none." in page.text
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "Write the minutes" in page.select_one("main .btn-primary").text
    assert "Send the minutes" not in page.text


def test_what_was_to_be_decided_is_asked_for_before_they_are_sent(browser, past_meeting, kari):
    [loan] = past_meeting.items
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "All agreed."}, id=loan.id)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert page.select_one("main .btn-primary").text == "Write down a resolution"
    assert "“A loan” was to be decided" in str(page)
    browser.fill("governance.resolve", {"outcome": "deferred"}, id=loan.id)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert page.select_one("main .btn-primary").text.strip() == "Send the minutes"


def test_they_are_formatted_like_the_agenda_and_say_who_was_not_there(
    browser, session, past_meeting, kari, people
):
    [loan] = past_meeting.items
    said = "We need **money**:\n\n- soon\n- much\n\nSee [the plan](https://plan.example/a)."
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": said}, id=loan.id)
    first, *_others = seats(session, past_meeting)
    away = select(MeetingAttendance).where(MeetingAttendance.seat_id == first.id)
    session.scalars(away).one().presence = Presence.APOLOGIES
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    aside = browser.get("governance.meeting", id=past_meeting.id).select_one("aside").text
    assert ("Was not there" in aside, "Cannot come" in aside) == (True, False)
    page = browser.get("governance.minutes", id=past_meeting.id)
    assert page.select_one("section strong").text == "money"
    assert [each.text for each in page.select("section li")] == ["soon", "much"]
    assert "Was not there" in page.select_one("aside").text
    assert "Cannot come" not in page.select_one("aside").text
    told = list(read_paragraphs(said))
    assert [each["mark"] for each in told] == ["", "–", "–", ""]
    assert {"text": "money", "strong": True, "emphasised": False} in told[0]["words"]
    assert "".join(each["text"] for each in told[3]["words"]) == (
        "See the plan (https://plan.example/a)."
    )


def test_what_too_few_decided_is_not_in_the_minutes(browser, session, past_meeting, kari):
    [loan] = past_meeting.items
    browser.sign_in(kari)
    browser.fill("governance.resolve", {"outcome": "adopted"}, id=loan.id)
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=loan.id)
    there = browser.get("governance.meeting_attendance", id=past_meeting.id).select("[name=there]")
    browser.fill("governance.meeting_attendance", {"there": there[0]["value"]}, id=past_meeting.id)
    page = browser.send("governance.send_minutes", id=past_meeting.id, expect=409)
    assert "too few were there: 1" in page.text
    all_of_them = {"there": [box["value"] for box in there]}
    browser.fill("governance.meeting_attendance", all_of_them, id=past_meeting.id)
    browser.send("governance.send_minutes", id=past_meeting.id)


def test_two_who_say_who_came_keep_what_the_other_noted(browser, session, past_meeting, kari):
    browser.sign_in(kari)
    page = browser.get("governance.meeting_attendance", id=past_meeting.id)
    old = filled_in(page.select_one("main form[method=post]"))
    first, second, third = old["there"]
    browser.fill("governance.meeting_attendance", {"there": [second, third]}, id=past_meeting.id)
    browser.send(
        "governance.meeting_attendance", old | {"there": [first, second]}, id=past_meeting.id
    )
    came = select(MeetingAttendance.seat_id).where(MeetingAttendance.presence == "present")
    assert [str(id) for id in session.scalars(came)] == [second]


def test_they_are_approved_when_everybody_who_was_there_has(browser, sent, people, mails):
    assert {each.recipient for each in mails() if "Approve" in each.subject} == {
        people[1].email, people[2].email,
    }  # fmt: skip
    for person in people:
        assert sent.state is BodyMeetingState.MINUTED
        browser.sign_in(person)
        browser.press("governance.minutes", "Approve the minutes", id=sent.id)
        page = browser.get("governance.minutes", id=sent.id)  # who was too quick can say so
        assert ("Ask for a correction" in page.text) is (person is not people[2])
    assert sent.state is BodyMeetingState.APPROVED
    approve(browser, people[0], sent, expect=409)  # twice is once


def test_who_missed_the_meeting_is_told_and_not_asked_to_approve(
    browser, session, past_meeting, kari, per, mails
):
    away = select(MeetingAttendance).join(MeetingAttendance.seat)
    session.scalars(away.where(BodySeat.person_id == per.id)).one().presence = Presence.ABSENT
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=past_meeting.items[0].id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    [letter] = [each for each in mails() if each.recipient == per.email]
    assert "You can read them here." in letter.text
    assert "approve" not in letter.text


def test_they_wait_for_who_was_there_and_has_another_term_or_role_since(
    browser, session, make, sent, people
):
    kari, per, eva = people
    browser.sign_in(make.staff("membership"))
    [term] = [seat for seat in seats(session, sent) if seat.person is per]
    browser.fill("governance.hand_on_seat", id=term.id)
    browser.fill("governance.appoint", {"email": eva.email, "role": "chair"}, slug="styret")
    approve(browser, kari, sent)
    assert sent.state is BodyMeetingState.MINUTED
    for person in (per, eva):
        browser.sign_in(person)
        assert f"Approve the minutes: {sent.title}" in browser.get("site.desk").text
        browser.press("governance.minutes", "Approve the minutes", id=sent.id)
    assert sent.state is BodyMeetingState.APPROVED


def test_who_came_stays_when_a_term_is_entered_late(browser, session, make, past_meeting, per):
    browser.sign_in(make.staff("membership"))
    [term] = [seat for seat in seats(session, past_meeting) if seat.person is per]
    browser.fill("governance.hand_on_seat", {"starts_on": f"{days(-5):%Y-%m-%d}"}, id=term.id)
    assert "3 of 3 present" in browser.get("governance.meeting", id=past_meeting.id).aside.text


def test_who_was_appointed_later_that_day_can_have_come(
    browser, at, session, past_meeting, kari, elect
):
    noon = days(-1).replace(hour=11)
    past_meeting.starts_at = noon
    late = elect("Ida Rud", starts_at=noon + timedelta(hours=2))
    elect("Bo Nes", starts_at=noon + timedelta(days=1))
    at(noon + timedelta(days=2))
    browser.sign_in(kari)
    page = browser.get("governance.meeting_attendance", id=past_meeting.id)
    offered = [box["value"] for box in page.select("[name=there]")]
    assert (len(offered), str(late.id) in offered) == (4, True)
    others = [id for id in offered if id != str(late.id)]
    for there, told in ((others, "3 of 3"), (offered, "4 of 4"), (others, "3 of 3")):
        browser.fill("governance.meeting_attendance", {"there": there}, id=past_meeting.id)
        assert f"{told} present" in browser.get("governance.meeting", id=past_meeting.id).aside.text


def test_who_was_not_there_does_not_approve(browser, session, make, sent, elect):
    late = elect("Ida Rud").person
    page = approve(browser, late, sent, expect=409)
    assert "approved by those who were there" in page.text


def test_who_sent_apologies_does_not_approve(browser, session, sent, eva):
    own = select(MeetingAttendance).where(MeetingAttendance.seat.has(person_id=eva.id))
    session.scalars(own).one().presence = Presence.APOLOGIES
    assert "approved by those who were there" in approve(browser, eva, sent, expect=409).text


def test_a_correction_makes_a_new_version(browser, session, sent, kari, per, eva, mails):
    approve(browser, eva, sent)
    browser.sign_in(per)
    browser.fill("governance.ask_correction", {"correction": "I was against it."}, id=sent.id)
    assert "I was against it." not in mails()[-1].text
    assert sent.title not in browser.get("site.desk").text  # it is for others now
    browser.sign_in(eva)
    assert "I was against it." not in browser.get("governance.minutes", id=sent.id).text
    browser.sign_in(kari)
    assert f"Correct the minutes: {sent.title}" in browser.get("site.desk").text
    assert "I was against it." in browser.get("governance.minutes", id=sent.id).text
    browser.press("governance.minutes", "Correct the minutes", id=sent.id)
    thing = session.scalars(select(AgendaItem)).one()
    assert "I was against it." in browser.get("governance.meeting", id=sent.id).text
    assert "I was against it." in browser.get("governance.write_minutes", id=thing.id).text
    browser.sign_in(eva)
    assert "I was against it." not in browser.get("governance.meeting", id=sent.id).text
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "Per was against."}, id=thing.id)
    assert "All agreed." in browser.get("governance.minutes", id=sent.id).text
    browser.press("governance.meeting", "Send the minutes", id=sent.id)
    assert "this is a new version" in mails()[-1].text
    assert "Per was against." in browser.get("governance.minutes", id=sent.id).text
    versions = session.scalars(select(MeetingMinutes).order_by(MeetingMinutes.number)).all()
    assert [each.items[0]["text"] for each in versions] == ["All agreed.", "Per was against."]
    browser.sign_in(eva)
    browser.press("governance.minutes", "Approve the minutes", id=sent.id)  # anew


def test_silence_is_consent_after_a_week(browser, sent, kari, at):
    page = browser.send("governance.settle_minutes", id=sent.id, expect=409)
    assert "to read the minutes" in page.text
    line = f"Close the approval: {sent.title}"
    assert line not in browser.get("site.desk").text
    at(clock.now() + timedelta(days=8))
    browser.sign_in(kari)
    assert line in browser.get("site.desk").text
    browser.press("governance.minutes", "Close the approval", id=sent.id)
    assert sent.state is BodyMeetingState.APPROVED


def test_the_approval_is_not_offered_to_be_closed_while_a_correction_is_asked_for(
    browser, sent, kari, per, at
):
    browser.sign_in(per)
    browser.fill("governance.ask_correction", {"correction": "I was against it."}, id=sent.id)
    at(clock.now() + timedelta(days=8))
    browser.sign_in(kari)
    page = browser.get("governance.minutes", id=sent.id)
    assert "Close the approval" not in page.text
    assert "Correct the minutes" in page.text


def test_sent_twice_they_are_one_version(browser, session, sent, kari):
    browser.send("governance.send_minutes", id=sent.id, expect=409)
    assert len(session.scalars(select(MeetingMinutes)).all()) == 1


def test_two_secretaries_at_once_lose_nothing(
    browser, another_browser, session, past_meeting, kari, elect
):
    thing = session.scalars(select(AgendaItem)).one()
    another_browser.sign_in(elect("Bo Nes", "vice_chair").person)
    browser.sign_in(kari)
    version = browser.get("governance.write_minutes", id=thing.id)
    seen = {"edited_version": version.select_one("[name=edited_version]")["value"]}
    browser.send("governance.write_minutes", seen | {"minutes_text": "Mine."}, id=thing.id)
    page = another_browser.send(
        "governance.write_minutes", seen | {"minutes_text": "Theirs."}, id=thing.id, expect=409
    )
    assert "Mine." in page.text
    assert "Theirs." in page.text


def test_what_was_corrected_meanwhile_is_read_before_it_is_approved(browser, session, sent, people):
    kari, per, _eva = people
    browser.sign_in(kari)
    browser.press("governance.minutes", "Correct the minutes", id=sent.id)
    browser.press("governance.meeting", "Send the minutes", id=sent.id)
    browser.sign_in(per)
    page = browser.send("governance.approve_minutes", {"number": "1"}, id=sent.id, expect=409)
    assert "Read them again first" in page.text
    browser.press("governance.minutes", "Approve the minutes", id=sent.id)


def test_who_sends_minutes_that_nobody_can_approve_reads_what_follows(
    browser, session, past_meeting, kari, make
):
    for seat in seats(session, past_meeting):
        seat.ends_at = days(0)
    browser.sign_in(make.staff("membership"))
    thing = session.scalars(select(AgendaItem)).one()
    browser.fill("governance.write_minutes", {"minutes_text": "All agreed."}, id=thing.id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    page = browser.get("governance.minutes", id=past_meeting.id)
    assert "you can close the approval after a week" in page.text


def leave(session, meeting, person):
    seat = next(each for each in seats(session, meeting) if each.person_id == person.id)
    seat.ends_at = days(0)


def test_nobody_waits_for_who_has_left_the_board(browser, session, sent, people):
    kari, per, eva = people
    leave(session, sent, eva)
    for person in (kari, per):
        browser.sign_in(person)
        browser.press("governance.minutes", "Approve the minutes", id=sent.id)
    assert sent.state is BodyMeetingState.APPROVED
    aside = browser.get("governance.minutes", id=sent.id).aside.text
    assert "Approved byKari Lie, Per DahlDid not answerEva Moe" in aside
    browser.get("governance.minutes_document", id=sent.id)
    browser.sign_in(eva)
    browser.get("governance.minutes", id=sent.id, expect=404)


def test_who_has_left_reads_and_approves_the_minutes_of_their_last_meeting(
    browser, session, past_meeting, kari, eva, mails
):
    leave(session, past_meeting, eva)
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=past_meeting.items[0].id)
    browser.fill("governance.resolve", {"outcome": "adopted"}, id=past_meeting.items[0].id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    assert eva.email in {each.recipient for each in mails() if "Approve" in each.subject}
    browser.sign_in(eva)
    page = browser.get("governance.minutes", id=past_meeting.id)
    browser.open("GET", page.select_one(".banner a")["href"])
    browser.press("governance.minutes", "Approve the minutes", id=past_meeting.id)
    assert "Approve the minutes" not in browser.get("governance.minutes", id=past_meeting.id).text


def test_where_all_have_left_the_first_approval_locks_nobody_out(browser, session, sent, people):
    for person in people:
        leave(session, sent, person)
    for person in people:
        assert sent.state is BodyMeetingState.MINUTED
        browser.sign_in(person)
        assert "Have not approved yet" in browser.get("governance.minutes", id=sent.id).text
        browser.send("governance.approve_minutes", id=sent.id)
    assert sent.state is BodyMeetingState.APPROVED


def test_the_last_approval_does_not_pass_over_a_correction_of_who_has_left(
    browser, session, sent, people
):
    kari, per, eva = people
    leave(session, sent, eva)
    browser.sign_in(eva)
    browser.fill("governance.ask_correction", {"correction": "I objected."}, id=sent.id)
    for person in (per, kari):
        approve(browser, person, sent)
    assert sent.state is BodyMeetingState.MINUTED
    assert "Correct the minutes" in browser.get("site.desk").text


def test_a_correction_that_is_sent_twice_is_one_letter(browser, sent, per, mails):
    mails()
    browser.sign_in(per)
    for _time in range(2):
        browser.send("governance.ask_correction", {"correction": "I objected."}, id=sent.id)
    assert len(mails()) == 1


def test_their_file_is_named_after_the_day_that_it_was_where_the_cluster_is(browser, sent):
    sent.starts_at = datetime(2025, 12, 31, 23, 30, tzinfo=UTC)
    browser.get("governance.minutes_document", id=sent.id)
    assert "minutes-2026-01-01.pdf" in browser.response.headers["Content-Disposition"]


def test_approved_minutes_keep_the_quorum_of_their_board(browser, sent, people, elect):
    for person in people:
        approve(browser, person, sent)
    sent.body.quorum_percent = 100
    elect("Ola Berg", starts_at=days(-9))
    aside = browser.get("governance.meeting", id=sent.id).aside.text
    assert "3 of 3 present; it takes 2 to decide." in aside


def set_quorum(browser, make, percent, **more):
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_body", {"quorum_percent": percent, **more}, slug="styret")


@pytest.mark.both_databases
def test_a_meeting_keeps_the_quorum_of_its_day(browser, make, at, past_meeting, people):
    later = make.BodyMeeting(body=past_meeting.body, starts_at=days(1))
    for percent in ("70", "100"):
        set_quorum(browser, make, percent)
    assert "it takes 2 to" in browser.get("governance.meeting", id=past_meeting.id).aside.text
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=past_meeting.items[0].id)
    browser.send("governance.send_minutes", id=past_meeting.id)
    for person in people:
        approve(browser, person, past_meeting)
    assert past_meeting.approved_votes_needed == 2
    at(days(2))
    browser.sign_in(people[0])
    browser.fill("governance.meeting_attendance", id=later.id)
    assert "it takes 3 to" in browser.get("governance.meeting", id=later.id).aside.text


def test_a_quorum_that_was_entered_wrongly_is_corrected_until_minutes_are_sent(browser, make, sent):
    set_quorum(browser, make, "100")
    set_quorum(browser, make, "100", corrects_quorum="y")
    assert "it takes 2 to" in browser.get("governance.meeting", id=sent.id).aside.text
    browser.press("governance.minutes", "Correct the minutes", id=sent.id)
    assert "it takes 2 to" in browser.get("governance.meeting", id=sent.id).aside.text
    set_quorum(browser, make, "100", corrects_quorum="y")
    assert "it takes 3 to" in browser.get("governance.meeting", id=sent.id).aside.text


def test_sent_minutes_stay_those_of_a_board_that_became_the_assembly(browser, make, sent):
    browser.sign_in(make.staff("membership"))
    sent.body.kind = BodyKind.ASSEMBLY  # the form refuses it, but it can be stored
    assert not browser.get("governance.minutes", id=sent.id).find("dt", string="Members")


def test_the_document_of_approved_minutes_says_that_they_are_being_corrected(
    browser, monkeypatch, sent, people
):
    written, contents = [], documents.contents
    monkeypatch.setattr(
        documents, "contents", lambda *of: written.append(contents(*of)) or written[-1]
    )
    for person in people:
        approve(browser, person, sent)
    browser.get("governance.minutes_document", id=sent.id)
    browser.sign_in(people[0])
    browser.press("governance.minutes", "Correct the minutes", id=sent.id)
    browser.get("governance.minutes_document", id=sent.id)
    assert [each["stands"] for each in written] == ["Approved", "Being corrected"]


def test_who_has_left_does_not_read_the_minutes_of_a_meeting_that_they_missed(
    browser, session, past_meeting, kari, eva
):
    away = select(MeetingAttendance).join(MeetingAttendance.seat)
    session.scalars(away.where(BodySeat.person_id == eva.id)).one().presence = Presence.ABSENT
    leave(session, past_meeting, eva)
    browser.sign_in(kari)
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=past_meeting.items[0].id)
    browser.press("governance.meeting", "Send the minutes", id=past_meeting.id)
    browser.sign_in(eva)
    for page in ("governance.meeting", "governance.minutes"):
        browser.get(page, id=past_meeting.id, expect=404)


def test_the_week_to_read_them_begins_anew_with_each_version(browser, sent, kari, at):
    at(days(8))
    browser.sign_in(kari)
    browser.press("governance.minutes", "Correct the minutes", id=sent.id)
    browser.press("governance.meeting", "Send the minutes", id=sent.id)
    at(days(6))
    browser.sign_in(kari)
    page = browser.send("governance.settle_minutes", id=sent.id, expect=409)
    assert "to read the minutes" in page.text


def test_who_asks_for_a_correction_takes_their_approval_back(browser, session, sent, per):
    approve(browser, per, sent)
    browser.fill("governance.ask_correction", {"correction": "I objected."}, id=sent.id)
    assert session.scalars(select(MeetingAttendance.approved_number)).all() == [None] * 3


def test_sending_them_warns_of_every_item_that_was_not_decided(browser, make, past_meeting, kari):
    past_meeting.items[0].minutes_text = "All agreed."
    make.AgendaItem(meeting=past_meeting, title="A lease", position=10**6, minutes_text="Agreed.")
    browser.sign_in(kari)
    page = browser.get("governance.meeting", id=past_meeting.id)
    assert "A loan; A lease. Send the minutes without that?" in str(page)


@pytest.mark.both_databases
def test_who_has_left_finds_the_minutes_on_their_desk(browser, session, sent, eva):
    leave(session, sent, eva)
    browser.sign_in(eva)
    assert "Approve the minutes" in browser.get("site.desk").text
    browser.press("governance.minutes", "Approve the minutes", id=sent.id)
    assert "Approve the minutes" not in browser.get("site.desk").text


def test_the_approval_can_be_closed_once_the_last_silent_one_left(browser, session, sent, people):
    kari, per, eva = people
    for person in (per, kari):
        approve(browser, person, sent)
    assert "Close the approval" not in browser.get("governance.minutes", id=sent.id).text
    browser.send("governance.settle_minutes", id=sent.id, expect=409)
    leave(session, sent, eva)
    browser.press("governance.minutes", "Close the approval", id=sent.id)
    assert sent.state is BodyMeetingState.APPROVED
