"""On whose desk a meeting or a proposal stands when its usual people cannot see to it."""

import pytest

from portal.models import BodyKind, BodyMeetingState, Presence, SeatRole, WrittenAnswer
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
    office.sign_in(make.staff("membership"))
    assert "Close the approval: Annual meeting" in office.get("site.desk").text
    make.BodySeat(body=meeting.body, role=SeatRole.SECRETARY)
    assert "Annual meeting" not in office.get("site.desk").text


@pytest.mark.both_databases
def test_answers_are_counted_by_a_leader_who_has_not_stepped_out_or_else_by_the_office(
    office, another_browser, session, make, board, elect
):
    old = make.Resolution(body=board)
    make.Resolution(body=board, supersedes_id=old.id)
    asked = make.WrittenProcedure(body=board, title="A hall", closes_at=days(-1), replaces=old)
    chair, line = elect("Liv Moe", SeatRole.CHAIR), "Count the answers: A hall"
    another_browser.sign_in(chair.person)
    assert line in another_browser.get("site.desk").text
    assert line not in office.get("site.desk").text
    out = WrittenAnswer(procedure=asked, seat=chair, choice="stepped_out", answered_at=days(-2))
    session.add(out)
    assert line not in another_browser.get("site.desk").text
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
