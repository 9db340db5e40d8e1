"""Deputies are called and released as seats end and are filled after a meeting was called."""

import pytest
from sqlalchemy import select

from portal.core import clock
from portal.governance.meetings import jobs
from portal.governance.meetings.queries.calendars import meetings_in_calendar
from portal.models import (
    BodyKind,
    BodyMeetingState,
    BodySeat,
    MeetingAttendance,
    PersonState,
    Presence,
    Resolution,
)
from tests.factories.base import days
from tests.feature.governance.meetings.conftest import seats
from tests.feature.governance.meetings.test_undoing import sequence


@pytest.fixture
def seat(session, meeting, per):
    return next(each for each in seats(session, meeting) if each.person_id == per.id)


@pytest.fixture
def deputy(browser, meeting, seat, elect, kari, mails):
    """The deputy of Per, who got no letter when the meeting was called."""
    deputy = elect("Liv Aas", deputy_of=seat).person
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(kari)
    browser.fill("governance.call_meeting", id=meeting.id)
    assert deputy.email not in {letter.recipient for letter in mails()}
    return deputy


@pytest.fixture
def sweep(app, session, mails, per):
    """Run the job, and return the letters that it wrote: to Per, or to the others."""

    def run(*, to_per=False):
        session.commit()
        mails()
        with app.app_context():
            jobs.update_deputies()
        return [each for each in mails() if (each.recipient == per.email) == to_per]

    return run


@pytest.mark.both_databases
def test_a_deputy_is_called_once_when_the_member_leaves(browser, per, deputy, sweep):
    assert sweep() == []
    browser.sign_in(per)
    browser.press("governance.body", "Leave", slug="styret")
    (letter,) = sweep()
    assert letter.recipient == deputy.email
    assert "METHOD:REQUEST" in letter.calendar
    assert "A loan" in letter.text
    assert sweep() == []


def test_a_deputy_is_called_when_a_term_runs_out_before_the_meeting(at, seat, deputy, sweep):
    seat.ends_at = days(3)
    assert sweep() == []
    at(days(4))
    assert [letter.recipient for letter in sweep()] == [deputy.email]


def test_nobody_is_called_to_a_meeting_that_has_begun(at, seat, deputy, sweep):
    seat.ends_at = days(3)
    at(days(11))
    assert sweep() == []


def test_a_deputy_who_was_called_already_is_not_called_again(browser, meeting, per, deputy, sweep):
    browser.sign_in(per)
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    assert sweep() == []
    browser.press("governance.body", "Leave", slug="styret")
    assert sweep() == []


@pytest.mark.both_databases
def test_a_successor_releases_the_deputy(at, browser, make, seat, deputy, sweep):
    seat.ends_at = days(3)
    at(days(4))
    (call,) = sweep()
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.hand_on_seat", id=seat.id)
    (release,) = sweep()
    assert release.recipient == deputy.email
    assert "You need not stand in" in release.subject
    assert "METHOD:CANCEL" in release.calendar
    assert sequence(release) > sequence(call)
    assert sweep() == []


def test_a_deputy_who_was_blocked_meanwhile_gets_no_letter(at, seat, deputy, sweep):
    seat.ends_at = days(3)
    at(days(4))
    sweep()
    deputy.state = PersonState.BLOCKED
    assert sweep() == []


@pytest.mark.usefixtures("deputy")
def test_who_leaves_after_the_call_has_it_taken_out_of_their_calendar_once(browser, per, sweep):
    browser.sign_in(per)
    browser.press("governance.body", "Leave", slug="styret")
    [letter] = sweep(to_per=True)
    assert "Your term is over" in letter.text
    assert "METHOD:CANCEL" in letter.calendar
    assert sweep(to_per=True) == []


@pytest.mark.usefixtures("deputy")
def test_who_left_just_before_a_cancellation_reads_no_reason(browser, meeting, per, kari, mails):
    browser.sign_in(per)
    browser.press("governance.body", "Leave", slug="styret")
    mails()
    browser.sign_in(kari)
    browser.fill("governance.cancel_meeting", {"reason": "The loan is off."}, id=meeting.id)
    [letter] = [each for each in mails() if each.recipient == per.email]
    assert "METHOD:CANCEL" in letter.calendar
    assert "loan is off" not in letter.text + letter.calendar


@pytest.mark.usefixtures("deputy")
def test_who_will_have_left_reads_no_new_link(browser, meeting, seat, per, kari, mails):
    seat.ends_at = days(4)
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", {"link": "https://meet.example/new"}, id=meeting.id)
    [letter] = [each for each in mails() if each.recipient == per.email]
    assert "METHOD:CANCEL" in letter.calendar
    assert "meet.example/new" not in letter.text + letter.calendar


def test_a_former_officer_of_the_assembly_stays_called_as_a_member(browser, session, make, mails):
    body = make.Body(slug="assembly", kind=BodyKind.ASSEMBLY)
    meeting = make.BodyMeeting(body=body, starts_at=days(30))
    officer = make.colleague(make.voting_member())
    browser.sign_in(make.staff("membership"))
    answers = {"name": officer.name, "email": officer.email, "role": "secretary"}
    browser.fill("governance.appoint", answers, slug="assembly")
    browser.send("governance.end_seat", id=session.scalars(select(BodySeat.id)).one())
    mails()
    browser.fill("governance.edit_meeting", {"place": "Room 9"}, id=meeting.id)
    assert not [each for each in mails() if "METHOD:CANCEL" in each.calendar]


def test_of_two_deputies_of_a_member_only_one_votes(
    browser, make, session, past_meeting, seat, elect, kari
):
    session.scalars(select(MeetingAttendance).filter_by(seat=seat)).one().presence = Presence.ABSENT
    first, second = (elect(name, deputy_of=seat) for name in ("Liv Aas", "Ola Berg"))
    for deputy in (first, second):
        make.MeetingAttendance(meeting=past_meeting, seat=deputy)
    browser.sign_in(kari)
    one = {"outcome": "adopted", f"vote_{second.id.hex}": "no"}
    both = one | {f"vote_{first.id.hex}": "no"}
    page = browser.fill("governance.resolve", both, expect=422, id=past_meeting.items[0].id)
    assert "Liv Aas has voted for the same member." in page.text
    browser.fill("governance.resolve", one, id=past_meeting.items[0].id)
    assert [vote.seat for vote in session.scalars(select(Resolution)).one().named_votes] == [second]


def test_a_deputy_gets_one_letter_when_the_meeting_moves_beyond_their_term(
    browser, session, meeting, kari, per, deputy, mails
):
    session.scalars(select(BodySeat).filter_by(person=deputy)).one().ends_at = days(25)
    browser.sign_in(per)
    browser.press("governance.meeting", "cannot come", id=meeting.id)
    assert deputy.email in [letter.recipient for letter in mails()]
    browser.sign_in(kari)
    browser.fill("governance.edit_meeting", {"starts_at": f"{days(40):%F}T10:00"}, id=meeting.id)
    assert [letter.recipient for letter in mails()].count(deputy.email) == 1


@pytest.mark.both_databases
@pytest.mark.parametrize("same_member", [True, False])
def test_a_deputy_keeps_the_meeting_when_a_term_changes_before_it(
    app, browser, make, session, same_member
):
    seat = make.BodySeat(ends_at=days(5))
    deputy = make.BodySeat(body=seat.body, deputy_of=seat).person
    meeting = make.BodyMeeting(body=seat.body, title="Meeting in January", starts_at=days(10))
    browser.sign_in(make.staff("membership"))
    successor = {} if same_member else {"email": make.Person().email}
    browser.fill("governance.hand_on_seat", successor, id=seat.id)
    browser.sign_in(seat.person)
    browser.send("governance.answer_meeting", id=meeting.id, answer="apologies")
    browser.sign_in(deputy)
    assert (meeting.title in browser.get("site.desk").text) is same_member
    with app.app_context():
        assert bool(meetings_in_calendar(deputy.id, now=clock.now())) is same_member
