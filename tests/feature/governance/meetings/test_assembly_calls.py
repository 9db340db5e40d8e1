"""The call to the members' assembly follows those who come and go before it meets."""

import pytest
from sqlalchemy import select, update

from portal.governance import letters
from portal.governance.meetings.jobs import update_assembly_calls, write_to_members
from portal.governance.meetings.service import assembly_calls
from portal.models import Affiliation, BodyKind, BodySeat, PersonState, Presence, SeatRole
from portal.platform import jobs
from tests.factories.base import days
from tests.feature.governance.meetings.test_convocation import facts
from tests.feature.governance.meetings.test_missed_changes import call, sequence
from tests.support.overlaps import meanwhile

pytestmark = pytest.mark.both_databases


@pytest.fixture
def meeting(make):
    meeting = make.BodyMeeting(body=make.Body(kind=BodyKind.ASSEMBLY), starts_at=days(30))
    make.AgendaItem(meeting=meeting, title="Accounts")
    return meeting


@pytest.fixture
def work(app, session, mails):
    """Run the worker, the periodic job twice, and return the new letters."""

    def run():
        session.commit()
        with app.app_context():
            jobs.drain()
            update_assembly_calls()
            update_assembly_calls()
        return mails()

    return run


@pytest.fixture
def called(browser, make, meeting, work):
    """A representative who got the call."""
    person = make.colleague(make.voting_member())
    call(browser, meeting, make.BodySeat(body=meeting.body, role=SeatRole.CHAIR).person)
    assert len(work()) == 2
    return person


def end_role(session, person, moment):
    session.execute(update(Affiliation).filter_by(person_id=person.id).values(ends_at=moment))


@pytest.mark.usefixtures("called")
def test_who_joins_after_the_call_is_called_once(make, work):
    firm = make.voting_member()
    newcomer = make.colleague(firm)
    make.colleague(firm, "member")
    make.colleague(make.Organisation())
    [letter] = work()
    assert letter.recipient == newcomer.email
    assert "1. Accounts" in letter.text


def test_who_leaves_loses_the_entry_and_gets_a_newer_one_on_coming_back(session, called, work):
    end_role(session, called, days(0))
    [release] = work()
    assert release.recipient == called.email
    assert "METHOD:CANCEL" in release.calendar
    released_at = sequence(release)
    end_role(session, called, None)
    [again] = work()
    assert "METHOD:REQUEST" in again.calendar
    assert sequence(again) > released_at


def test_who_left_just_before_a_cancellation_is_told_without_its_reason(
    browser, session, meeting, called, mails
):
    end_role(session, called, days(0))
    browser.fill("governance.cancel_meeting", {"reason": "Storm."}, id=meeting.id)
    [letter] = mails()
    assert "METHOD:CANCEL" in letter.calendar
    assert "Storm" not in letter.text


@pytest.mark.usefixtures("called")
def test_a_move_calls_nobody_a_second_time(browser, meeting, work):
    browser.fill("governance.edit_meeting", facts(days(40)), id=meeting.id)
    assert [each.subject.partition(":")[0] for each in work()] == ["Changed"] * 2


@pytest.mark.usefixtures("meeting")
def test_a_call_of_an_earlier_version_is_not_repeated(make, work):
    make.colleague(make.voting_member())
    assert work() == []


def test_nobody_is_called_twice_while_the_first_letters_go_out(
    app, session, make, meeting, work, monkeypatch
):
    monkeypatch.setattr(letters, "AT_ONCE", 1)
    addresses = [make.colleague(make.voting_member()).email for _each in range(3)]
    session.commit()
    with app.app_context():
        write_to_members(str(meeting.id), news="called", version=1)
        update_assembly_calls()
    assert sorted(each.recipient for each in work()) == sorted(addresses)


@pytest.mark.usefixtures("called")
def test_nobody_is_called_once_it_has_begun(make, meeting, work):
    meeting.starts_at = days(-0.01)
    make.colleague(make.voting_member())
    assert work() == []


@pytest.mark.on_postgresql
@pytest.mark.usefixtures("called")
def test_two_workers_at_once_call_a_newcomer_once(app, session, make, meeting, mails):
    make.colleague(make.voting_member())
    id = str(meeting.id)
    session.commit()

    def write():
        write_to_members(id, news="called", version=0)

    with app.app_context(), meanwhile(app, write, after=(assembly_calls, "invite_representatives")):
        update_assembly_calls()
    assert len(mails()) == 1


def test_who_leaves_has_each_of_two_meetings_taken_out_of_their_calendar(
    browser, session, make, meeting, called, work
):
    later = make.BodyMeeting(body=meeting.body, starts_at=days(60))
    make.AgendaItem(meeting=later, title="Elections")
    call(browser, later, make.BodySeat(body=meeting.body, role=SeatRole.SECRETARY).person)
    work()
    end_role(session, called, days(0))
    assert ["METHOD:CANCEL" in letter.calendar for letter in work()] == [True, True]


def test_who_was_blocked_when_it_moved_is_called_anew(browser, meeting, called, work):
    called.state = PersonState.BLOCKED
    browser.fill("governance.edit_meeting", facts(days(40)), id=meeting.id)
    assert called.email not in [each.recipient for each in work()]
    called.state = PersonState.ACTIVE
    assert [(each.recipient, "Room 2" in each.text) for each in work()] == [(called.email, True)]


@pytest.mark.usefixtures("called")
def test_a_chair_who_was_blocked_when_it_moved_is_called_anew(
    browser, session, make, meeting, work
):
    chair = session.scalars(select(BodySeat)).one().person
    chair.state = PersonState.BLOCKED
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.edit_meeting", facts(days(40)), id=meeting.id)
    assert chair.email not in [each.recipient for each in work()]
    chair.state = PersonState.ACTIVE
    assert [(each.recipient, "Room 2" in each.text) for each in work()] == [(chair.email, True)]


def test_who_left_while_blocked_loses_the_entry_afterwards(browser, session, meeting, called, work):
    called.state = PersonState.BLOCKED
    end_role(session, called, days(0))
    browser.fill("governance.edit_meeting", facts(days(40)), id=meeting.id)
    work()
    called.state = PersonState.ACTIVE
    assert ["METHOD:CANCEL" in letter.calendar for letter in work()] == [True]


def test_before_the_meeting_each_member_is_listed_with_its_answer(browser, make, meeting):
    coming, silent = make.voting_member(), make.voting_member()
    coming.display_name, silent.display_name = "Alge", "Bris"
    make.MemberAttendance(meeting=meeting, organisation=coming, presence=Presence.COMING)
    browser.sign_in(make.BodySeat(body=meeting.body, role=SeatRole.CHAIR).person)
    page = browser.get("governance.meeting_attendance", id=meeting.id)
    rows = {row.get_text(": ") for row in page.select(".rows li")}
    assert rows == {"Alge: Is coming", "Bris: No answer yet"}
    page = browser.get("governance.meeting_attendance", id=meeting.id, q="Storm")
    assert "No member has this name." in page.text
