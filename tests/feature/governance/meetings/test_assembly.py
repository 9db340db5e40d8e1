"""The members' assembly meets: members are called and counted, whoever speaks for them."""

import pytest
from sqlalchemy import select

from portal.governance import letters
from portal.governance.meetings import documents, jobs as meeting_jobs
from portal.governance.meetings.queries import minutes as minutes_queries
from portal.governance.meetings.queries.calendars import meetings_in_calendar
from portal.models import (
    BodyKind,
    BodyMeetingState,
    EndReason,
    Job,
    MemberAttendance,
    Membership,
    Presence,
    SeatRole,
)
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.merges import merge_organisations
from tests.support.statements import recorded_statements

pytestmark = pytest.mark.usefixtures("session")


@pytest.fixture
def assembly(make):
    return make.Body(slug="assembly", kind=BodyKind.ASSEMBLY, name_en="The assembly")


@pytest.fixture
def chair(make, assembly):
    """Somebody who leads the assembly and represents no member."""
    return make.BodySeat(body=assembly, role=SeatRole.CHAIR).person


@pytest.fixture
def meeting(make, assembly):
    meeting = make.BodyMeeting(body=assembly, title="Annual meeting", starts_at=days(30))
    make.AgendaItem(meeting=meeting, title="Accounts", proposal="The accounts are approved.")
    return meeting


@pytest.fixture
def work(app, session):
    """Let the worker write the letters that were asked for, each part twice."""
    done = set()

    def come_round():
        session.commit()
        while waiting := {id: told for id, told in letter_jobs(session).items() if id not in done}:
            with app.app_context():
                for arguments in waiting.values():
                    meeting_jobs.write_to_members(**arguments)
                    meeting_jobs.write_to_members(**arguments)
            done.update(waiting)

    return come_round


def letter_jobs(session):
    """Return what the worker is asked to write, by job."""
    session.rollback()
    rows = select(Job.id, Job.arguments).where(Job.name == "body_meetings.write")
    arguments_by_job = dict(session.execute(rows).all())
    session.rollback()
    return arguments_by_job


def test_members_are_called_by_letter_with_an_entry_for_the_calendar(
    browser, make, session, meeting, chair, mails, work, monkeypatch
):
    monkeypatch.setattr(letters, "AT_ONCE", 2)
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    firm, lapsed = make.voting_member(), make.Organisation()
    called = [make.colleague(firm, email=f"{name}@firm.example") for name in ("a", "b", "c", "d")]
    make.colleague(firm, "member", email="not@firm.example")
    make.colleague(lapsed, email="not@lapsed.example")
    browser.sign_in(chair)
    assert "5 people who represent" in browser.get("governance.call_meeting", id=meeting.id).text
    browser.fill("governance.call_meeting", id=meeting.id)
    assert mails() == []  # the page does not wait for them
    work()
    sent = mails()
    assert sorted(letter.recipient for letter in sent) == sorted(
        person.email for person in (*called, chair)
    )
    assert all("METHOD:REQUEST" in letter.calendar for letter in sent)
    assert all("1. Accounts" in letter.text for letter in sent)
    browser.fill("governance.cancel_meeting", {"reason": "Storm."}, id=meeting.id)
    work()
    assert [letter.text.count("Storm.") for letter in mails()] == [1] * 5


def test_members_are_told_of_each_item_that_they_decide_too(browser, meeting, chair, mails, work):
    browser.sign_in(chair)
    for title in ("Statutes", "Fees"):
        item = {"title": title, "purpose": "decide"}
        browser.fill("governance.add_item", item, id=meeting.id)
    work()
    told = [("Statutes" in letter.text, "Fees" in letter.text) for letter in mails()]
    assert sorted(told) == [(False, True), (True, False)]


def test_nobody_is_called_to_what_was_cancelled_meanwhile(
    browser, make, meeting, chair, mails, work
):
    meeting.state, meeting.called_at = BodyMeetingState.PLANNED, None
    browser.sign_in(chair)
    browser.fill("governance.call_meeting", id=meeting.id)
    browser.fill("governance.cancel_meeting", {"reason": "Storm."}, id=meeting.id)
    work()
    assert [letter.subject.partition(":")[0] for letter in mails()] == ["Cancelled"]


def test_a_representative_prepares_and_answers_for_their_organisation(
    browser, make, session, meeting, mails
):
    firm = make.voting_member()
    first, second = make.colleague(firm), make.colleague(firm, "representative")
    browser.sign_in(first)
    assert "The accounts are approved." in browser.get("governance.meeting", id=meeting.id).text
    browser.press("governance.meeting", "I cannot come", id=meeting.id)
    browser.sign_in(second)
    browser.press("governance.meeting", "I am coming", id=meeting.id)
    row = session.scalars(select(MemberAttendance)).one()
    assert (row.organisation_id, row.presence) == (firm.id, Presence.COMING)
    assert mails() == []
    browser.sign_in(make.colleague(firm, "member"))
    browser.get("governance.meeting", id=meeting.id, expect=404)
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("governance.meeting", id=meeting.id, expect=404)


def test_the_meeting_is_in_the_calendar_of_representatives(app, make, session, meeting):
    there, away = make.colleague(make.voting_member()), make.colleague(make.Organisation())
    session.commit()
    with app.app_context():
        assert [row.id for row in meetings_in_calendar(there.id, now=days(0))] == [meeting.id]
        assert meetings_in_calendar(away.id, now=days(0)) == []


@pytest.mark.both_databases
def test_members_are_counted_for_the_quorum_by_organisation(
    browser, another_browser, make, session, meeting, chair
):
    meeting.starts_at = days(-0.1)
    firms = [make.voting_member(display_name=f"Firm {letter}") for letter in "ABC"]
    make.voting_member(votes=0, display_name="Friends")  # comes, and has no vote
    for _colleague in range(3):
        make.colleague(firms[0])
    browser.sign_in(chair)
    another_browser.sign_in(make.staff("membership"))
    page = browser.get("governance.meeting_attendance", id=meeting.id)
    values = {
        label.text.strip(): page.select_one(f"#{label['for']}")["value"]
        for label in page.select("#members-0, [name=members] ~ label")
        if label.name == "label"
    }
    assert list(values) == ["Firm A", "Firm B", "Firm C", "Friends"]
    ticks = {"members": [values["Firm A"], values["Friends"]], "ticked_before": ""}
    browser.send("governance.meeting_attendance", ticks, id=meeting.id)
    text = browser.get("governance.meeting", id=meeting.id).select_one("aside").text
    assert "Votes" not in text
    assert "1 of 3 present; it takes 2 to decide." in " ".join(text.split())
    ticks = {"members": [values["Firm B"]], "ticked_before": ""}  # noted at the other door
    another_browser.send("governance.meeting_attendance", ticks, id=meeting.id)
    text = browser.get("governance.meeting", id=meeting.id).text
    assert "2 of 3 present; it takes 2 to decide." in " ".join(text.split())
    before = {"members": [], "ticked_before": values["Firm A"]}
    another_browser.send("governance.meeting_attendance", before, id=meeting.id)
    there = select(MemberAttendance.organisation_id).where(
        MemberAttendance.presence == Presence.PRESENT
    )
    assert firms[0].id not in session.scalars(there).all()
    browser.fill("governance.write_minutes", {"minutes_text": "Yes."}, id=meeting.items[0].id)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    text = browser.get("governance.minutes", id=meeting.id).text
    assert "1 of 3 present; it takes 2 to decide." in " ".join(text.split())
    assert "Firm B (1), Friends (0)" in text
    browser.get("governance.minutes_document", id=meeting.id)


def test_a_planned_meeting_of_the_members_opens(browser, make, assembly):
    browser.sign_in(make.staff("membership"))
    facts = {"title": "Annual meeting", "starts_at": f"{days(60):%Y-%m-%dT%H:%M}"}
    browser.fill("governance.plan_meeting", facts, slug=assembly.slug)
    page = browser.open("GET", browser.response.location)
    assert "Nothing is on the agenda yet." in page.text


def test_who_is_ticked_is_saved_before_another_is_looked_for(
    browser, make, session, meeting, chair
):
    meeting.starts_at = days(-0.1)
    here = make.voting_member(display_name="Nordlys")
    make.voting_member(display_name="Sørvind")
    browser.sign_in(chair)
    ticked = {"members": str(here.id), "looked_for": "sør"}
    browser.fill("governance.meeting_attendance", ticked, id=meeting.id)
    page = browser.open("GET", browser.response.location)
    assert [label.text for label in page.select("fieldset label")] == ["Sørvind"]
    assert session.scalars(select(MemberAttendance.organisation_id)).all() == [here.id]


@pytest.mark.both_databases
def test_a_name_is_found_at_the_door(browser, make, meeting, chair):
    meeting.starts_at = days(-0.1)
    make.voting_member(display_name="Nordlys 50% AS")
    make.voting_member(display_name="Sørvind AS")
    browser.sign_in(chair)
    page = browser.get("governance.meeting_attendance", id=meeting.id, q="50%")
    assert [label.text for label in page.select("fieldset label")] == ["Nordlys 50% AS"]
    member = page.select_one("[name=members]")["value"]
    browser.fill("governance.meeting_attendance", {"members": member}, id=meeting.id, q="50%")
    assert browser.response.location.endswith("/attendance")  # for who comes next
    page = browser.get("governance.meeting_attendance", id=meeting.id, q="nobody")
    assert "No member has this name." in page.text
    make.voting_member(display_name="Østre Café-Film AS")
    for typed in ("østre", "ØSTRE", "cafe film", "Østre Café-Film AS"):
        page = browser.get("governance.meeting_attendance", id=meeting.id, q=typed)
        assert [label.text for label in page.select("fieldset label")] == ["Østre Café-Film AS"]


def test_many_members_make_no_page_longer(browser, make, session, meeting, chair):
    meeting.starts_at = days(-0.1)
    browser.sign_in(chair)
    counts = []
    for number in (2, 60):
        for _member in range(number):
            firm = make.voting_member()
            make.colleague(firm)
            make.MemberAttendance(meeting=meeting, organisation=firm, presence=Presence.PRESENT)
        session.commit()
        for endpoint in ("governance.meeting", "governance.meeting_attendance"):
            id = meeting.id
            with recorded_statements() as statements:
                page = browser.get(endpoint, id=id)
            assert len(page.select("[name=members]")) <= 50
            counts.append(len(statements))
    assert counts[:2] == counts[2:]
    assert max(counts) <= 12, counts


def test_who_represents_a_member_steps_out_of_an_item(browser, make, meeting):
    somebody = make.colleague(make.voting_member())
    browser.sign_in(somebody)
    browser.fill("governance.step_out", {"reason": "My accounts."}, id=meeting.items[0].id)
    assert "The accounts are approved." not in browser.get("governance.meeting", id=meeting.id).text


def test_the_assembly_resolves_nothing_in_writing(browser, assembly, chair):
    browser.sign_in(chair)
    assert "Resolve in writing" not in browser.get("governance.meetings", slug="assembly").text
    proposal = {"title": "Loan", "proposal": "Yes.", "closes_at": "2040-01-01T10:00",
                "audience": "body"}  # fmt: skip
    browser.send("governance.propose_in_writing", proposal, slug="assembly", expect=409)


@pytest.fixture
def there(make, meeting):
    """Two members that were at the meeting, whose minutes are written."""
    meeting.starts_at, meeting.state = days(-1), BodyMeetingState.HELD
    meeting.items[0].minutes_text = "All agreed."
    firms = [make.voting_member(display_name=name) for name in ("Nordlys", "Sørvind")]
    for firm in firms:
        make.MemberAttendance(meeting=meeting, organisation=firm, presence=Presence.PRESENT)
    return firms


def send_minutes(browser, meeting, chair):
    browser.sign_in(chair)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)


@pytest.mark.both_databases
def test_members_that_were_there_approve_the_minutes_once_each(
    browser, make, meeting, chair, there, mails, work
):
    here, colleague, other = (make.colleague(firm) for firm in (there[0], there[0], there[1]))
    away = make.colleague(make.voting_member())
    send_minutes(browser, meeting, chair)
    work()
    assert {mail.recipient for mail in mails()} == {here.email, colleague.email, other.email}
    line = f"Approve the minutes: {meeting.title}"
    browser.sign_in(away)
    assert line not in browser.get("site.desk").text
    browser.send("governance.approve_minutes", id=meeting.id, expect=409)
    browser.sign_in(here)
    assert line in browser.get("site.desk").text
    browser.press("governance.minutes", "Approve the minutes", id=meeting.id)
    browser.sign_in(colleague)
    assert line not in browser.get("site.desk").text
    assert "Has approved the minutes" in browser.get("governance.minutes", id=meeting.id).text
    page = browser.send("governance.approve_minutes", id=meeting.id, expect=409)
    assert "Somebody has answered for your organisation already." in page.text
    assert meeting.state is BodyMeetingState.MINUTED
    browser.sign_in(other)
    browser.press("governance.minutes", "Approve the minutes", id=meeting.id)
    assert meeting.state is BodyMeetingState.APPROVED


@pytest.mark.both_databases
def test_the_page_of_minutes_names_the_first_members_and_their_document_all(
    browser, make, monkeypatch, meeting, chair, there
):
    monkeypatch.setattr(minutes_queries, "MOST_NAMED", 2)
    note = "The first 2 members are named here."
    make.MembershipTerms(votes_counted="by_tier")
    early, _absent = make.voting_member(votes=3, display_name="Alta"), make.voting_member()
    resolution = make.Resolution(body=meeting.body, item=meeting.items[0], outcome="deferred")
    make.FollowUp(resolution=resolution)
    send_minutes(browser, meeting, chair)
    assert note not in browser.get("governance.minutes", id=meeting.id).text
    browser.press("governance.minutes", "Correct the minutes", id=meeting.id)
    make.MemberAttendance(meeting=meeting, organisation=early, presence=Presence.PRESENT)
    send_minutes(browser, meeting, chair)
    for state in (BodyMeetingState.MINUTED, BodyMeetingState.APPROVED):
        meeting.state, id = state, meeting.id
        browser.session.commit()
        with recorded_statements() as statements:
            page = browser.get("governance.minutes", id=id)
        assert len(statements) <= 12
        assert resolution.number in page.text
        assert note in page.text
        assert "3 of 4 present" in page.aside.text
        assert "Alta (3), Nordlys (1)" in page.aside.text
        assert "Sørvind" not in page.text
        assert ("3 members" in page.aside.text) is (state is BodyMeetingState.MINUTED)
    printed = []
    monkeypatch.setattr(documents, "write_pdf", lambda *given, at: printed.append(given[2]) or b"")
    browser.get("governance.minutes_document", id=meeting.id)
    names = [each["names"] for each in printed[0]["people"]]
    assert "Alta (3), Nordlys (1), Sørvind (1)" in names


def test_a_member_asks_for_a_correction_and_answers_anew(
    browser, make, meeting, chair, there, mails, at
):
    here, colleague, other = (make.colleague(firm) for firm in (there[0], there[0], there[1]))
    send_minutes(browser, meeting, chair)
    browser.sign_in(here)
    browser.fill("governance.ask_correction", {"correction": "We were against."}, id=meeting.id)
    assert [mail.recipient for mail in mails()] == [chair.email]
    for reader, reads in ((colleague, True), (other, False)):
        browser.sign_in(reader)
        text = browser.get("governance.minutes", id=meeting.id).text
        assert ("We were against." in text) == reads
    at(days(8))
    browser.sign_in(chair)
    assert f"Correct the minutes: {meeting.title}" in browser.get("site.desk").text
    assert "Nordlys" in browser.get("governance.minutes", id=meeting.id).aside.text
    browser.send("governance.settle_minutes", id=meeting.id, expect=409)
    browser.press("governance.minutes", "Correct the minutes", id=meeting.id)
    id = meeting.id
    with recorded_statements() as statements:
        assert "We were against." in browser.get("governance.meeting", id=id).text
    assert len(statements) <= 12
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    browser.sign_in(colleague)
    browser.press("governance.minutes", "Approve the minutes", id=meeting.id)
    at(days(16))
    browser.sign_in(chair)
    browser.press("governance.minutes", "Close the approval", id=meeting.id)  # the other is silent
    assert meeting.state is BodyMeetingState.APPROVED


def test_what_a_colleague_asks_is_not_for_who_stepped_out(browser, make, meeting, chair, there):
    here, out = (make.colleague(there[0]) for _ in range(2))
    make.Recusal(item=meeting.items[0], person=out)
    send_minutes(browser, meeting, chair)
    browser.sign_in(here)
    browser.fill("governance.ask_correction", {"correction": "A secret sum."}, id=meeting.id)
    browser.sign_in(out)
    text = browser.get("governance.minutes", id=meeting.id).text
    assert "Asks for a correction" in text
    assert "A secret sum." not in text


def test_who_is_no_member_any_more_is_not_asked_to_approve_what_they_cannot_read(
    browser, make, session, meeting, chair, there, mails, work
):
    stays, leaves = (make.colleague(firm) for firm in there)
    rows = select(Membership).filter_by(organisation_id=there[1].id)
    membership = session.scalars(rows).one()
    membership.ends_on, membership.end_reason = today(), EndReason.RESIGNED
    send_minutes(browser, meeting, chair)
    work()
    browser.sign_in(leaves)
    browser.get("governance.minutes", id=meeting.id, expect=404)
    assert [mail.recipient for mail in mails()] == [stays.email]


@pytest.mark.both_databases
def test_minutes_still_count_a_member_that_was_merged_since(
    app, browser, make, session, meeting, chair, there
):
    make.voting_member()  # was not there
    send_minutes(browser, meeting, chair)
    merge_organisations(app, session, make, make.Organisation(), there[0])
    page = browser.get("governance.minutes", id=meeting.id)
    assert "2 of 3 present" in page.aside.text
    assert "Nordlys (1), Sørvind (1)" in page.aside.text


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("presence", "label"), [(Presence.COMING, "Is coming"), (Presence.APOLOGIES, "Cannot come")]
)
def test_answers_of_members_that_left_or_were_merged_since_are_not_counted(
    app, browser, make, session, meeting, chair, presence, label
):
    survivor, duplicate, former = make.voting_member(), make.voting_member(), make.Organisation()
    for organisation in (survivor, duplicate, former):
        make.MemberAttendance(meeting=meeting, organisation=organisation, presence=presence)
    merge_organisations(app, session, make, survivor, duplicate)
    browser.sign_in(chair)
    page = browser.get("governance.meeting", id=meeting.id)
    assert page.find("dt", string=label).find_next("dd").text == "1"


def change_the_statutes(make, session, meeting, member):
    """Ask for all votes, count them by tier, and let a member have left before the meeting."""
    meeting.body.quorum_percent = 100
    make.MembershipTerms(votes_counted="by_tier")
    membership = session.scalars(select(Membership).filter_by(organisation_id=member.id)).one()
    membership.ends_on, membership.end_reason = days(-3).date(), EndReason.RESIGNED


@pytest.mark.both_databases
@pytest.mark.parametrize("way", ["by all", "by silence", "before counts were stored"])
def test_approved_minutes_keep_their_numbers(
    app, browser, make, session, meeting, chair, there, at, way
):
    friends = make.voting_member(votes=0, display_name="Friends")
    make.MemberAttendance(meeting=meeting, organisation=friends, presence=Presence.PRESENT)
    make.MemberAttendance(meeting=meeting, presence=Presence.APOLOGIES)
    make.voting_member()  # was not there
    send_minutes(browser, meeting, chair)
    if way == "by all":
        for firm in (friends, *there):
            browser.sign_in(make.colleague(firm))
            browser.press("governance.minutes", "Approve the minutes", id=meeting.id)
    elif way == "by silence":
        at(days(8))
        browser.sign_in(chair)
        browser.press("governance.minutes", "Close the approval", id=meeting.id)
    else:
        meeting.state, meeting.approved_votes_there = BodyMeetingState.APPROVED, None
        session.commit()
        with app.app_context():
            meeting_jobs.freeze_counts()
    change_the_statutes(make, session, meeting, there[0])
    there[1].display_name = "Austavind"
    browser.sign_in(chair)
    page = browser.get("governance.meeting", id=meeting.id)
    assert "2 of 3 present; it takes 2 to decide." in page.aside.text
    assert page.find("dt", string="Was there").find_next("dd").text == "3"
    aside = browser.get("governance.minutes", id=meeting.id).aside.text
    assert "2 of 3 present; it takes 2 to decide." in aside
    assert "Friends (0), Nordlys (1), Sørvind (1)" in aside


def test_approved_minutes_count_until_their_correction_is_sent(
    browser, make, meeting, chair, there, at
):
    late = make.voting_member(display_name="Alta")
    send_minutes(browser, meeting, chair)
    at(days(8))
    browser.sign_in(chair)
    for button in ("Close the approval", "Correct the minutes"):
        browser.press("governance.minutes", button, id=meeting.id)
    make.MemberAttendance(meeting=meeting, organisation=late, presence=Presence.PRESENT)
    assert "3 of 3 present" in browser.get("governance.meeting", id=meeting.id).aside.text
    aside = browser.get("governance.minutes", id=meeting.id).aside.text
    assert ("2 of 3 present" in aside, "Alta" in aside) == (True, False)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    aside = browser.get("governance.minutes", id=meeting.id).aside.text
    assert ("3 of 3 present" in aside, "Alta (1)" in aside) == (True, True)


def test_sent_minutes_keep_their_numbers(browser, make, session, meeting, chair, there):
    make.voting_member()  # was not there
    send_minutes(browser, meeting, chair)
    change_the_statutes(make, session, meeting, there[0])
    for page in ("governance.meeting", "governance.minutes"):
        assert "2 of 3 present; it takes 2" in browser.get(page, id=meeting.id).aside.text


def test_nobody_is_told_to_decide_what_was_dropped_meanwhile(browser, meeting, chair, mails, work):
    browser.sign_in(chair)
    browser.fill("governance.add_item", {"title": "Fees", "purpose": "decide"}, id=meeting.id)
    fees = meeting.items[-1].id
    browser.fill("governance.edit_item", {"proposal": "Fees are doubled."}, id=fees)
    browser.fill("governance.drop_item", {"reason": "Too early."}, id=fees)
    work()
    assert [letter.subject.partition(":")[0] for letter in mails()] == ["Dropped from the agenda"]
