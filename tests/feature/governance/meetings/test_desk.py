"""On whose desk a meeting or a proposal stands when its usual people cannot see to it."""

import re

import pytest

from portal.governance import desk_query
from portal.models import BodyKind, BodyMeetingState, Presence, SeatRole
from tests.factories.base import days


@pytest.mark.both_databases
def test_the_office_sees_to_the_minutes_of_a_body_that_nobody_leads(
    office, another_browser, make, at
):
    meeting = make.BodyMeeting(
        body=make.Body(kind=BodyKind.ASSEMBLY), title="Annual meeting", starts_at=days(-1),
        state=BodyMeetingState.HELD,
    )  # fmt: skip
    make.AgendaItem(meeting=meeting, minutes_text="All agreed.")
    member = make.voting_member()
    make.MemberAttendance(meeting=meeting, organisation=member, presence=Presence.PRESENT)
    make.BodySeat(role=SeatRole.CHAIR)  # of another body
    make.BodySeat(body=meeting.body, role=SeatRole.CHAIR, ends_at=days(-9))
    make.BodySeat(body=meeting.body, role=SeatRole.VICE_CHAIR, person__state="blocked")
    assert "Write the minutes: Annual meeting" in office.get("site.desk").text
    office.send("governance.send_minutes", id=meeting.id)
    assert "Annual meeting" not in office.get("site.desk").text
    another_browser.sign_in(make.colleague(member))
    another_browser.fill(
        "governance.ask_correction", {"correction": "We were against."}, id=meeting.id
    )
    assert "Correct the minutes: Annual meeting" in office.get("site.desk").text
    office.send("governance.reopen_minutes", id=meeting.id)
    office.send("governance.send_minutes", id=meeting.id)
    at(days(8))
    make.MeetingMinutes(meeting__state="minuted", created_at=days(0))
    office.sign_in(make.staff("membership"))
    assert "Close the approval: Annual meeting" in office.get("site.desk").text
    secretary = make.BodySeat(body=meeting.body, role=SeatRole.SECRETARY).person
    make.Recusal(person=secretary)  # at another meeting
    make.Recusal(item=meeting.items[0])
    assert "Annual meeting" not in office.get("site.desk").text
    make.Recusal(item=meeting.items[0], person=secretary)
    assert "Annual meeting" in office.get("site.desk").text


@pytest.mark.both_databases
def test_of_more_meetings_than_a_desk_shows_it_has_the_oldest(office, make, board, monkeypatch):
    monkeypatch.setattr(desk_query, "MOST", 2)
    for ago in (3, 40, 1, 20, 2):
        make.BodyMeeting(
            body=board, title=f"{ago} days ago", starts_at=days(-ago), state=BodyMeetingState.HELD
        )
    desk = office.get("site.desk").text
    assert re.findall(r"Write the minutes: (\d+) days ago", desk) == ["40", "20"]


@pytest.mark.both_databases
def test_answers_are_counted_by_a_leader_who_has_not_stepped_out_or_else_by_the_office(
    office, another_browser, make, board, elect
):
    old = make.Resolution(body=board)
    make.Resolution(body=board, supersedes_id=old.id)
    asked = make.WrittenProcedure(body=board, title="A hall", closes_at=days(-1), replaces=old)
    chair, line = elect("Liv Moe", SeatRole.CHAIR), "Count the answers: A hall"
    runs = make.WrittenProcedure(body=board, title="A car", replaces=old)
    make.WrittenProcedure(
        body=board, title="A van", closes_at=days(-1), replaces=make.Resolution(body=board)
    )
    make.WrittenAnswer(procedure=runs, seat=chair, choice="stepped_out")
    make.WrittenAnswer(procedure=asked, choice="stepped_out")
    own = make.WrittenAnswer(procedure=asked, seat=chair)
    another_browser.sign_in(chair.person)
    assert line in another_browser.get("site.desk").text
    assert "Count the answers" not in office.get("site.desk").text
    own.choice = "stepped_out"
    assert "Count the answers" not in another_browser.get("site.desk").text
    assert line in office.get("site.desk").text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("notice", "ahead", "is_shown"),
    [(28, 28.5, True), (28, 30, False), (7, 20, True), (7, 22, False)],
)
def test_a_called_meeting_is_on_the_desk_for_all_its_notice(
    browser, make, board, per, notice, ahead, is_shown
):
    board.notice_days = notice
    make.BodyMeeting(body=board, title="Seminar", starts_at=days(ahead))
    browser.sign_in(per)
    assert ("Meeting: Seminar" in browser.get("site.desk").text) is is_shown


def test_a_leader_chooses_anew_only_for_open_tasks_of_their_body_that_lost_their_owner(
    browser, make, meeting, kari, per, eva
):
    [item] = meeting.items
    make.Recusal(item=item, person=eva)
    make.FollowUp(resolution=make.Resolution(body=meeting.body, item=item), owner=per)
    make.FollowUp(resolution__body=meeting.body, state="done", closed_at=days(-1))
    make.FollowUp(resolution__audience="everybody")
    browser.sign_in(kari)
    assert "Choose who sees to" not in browser.get("site.desk").text
