"""What the portal counts is what was cast, and it stands where members look for it."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from portal.governance.meetings import documents
from portal.governance.votes.protocols import NOT_CERTIFIED
from portal.models import BallotState, BodyMeetingState, OutgoingMail, Presence, SeatRole
from tests.factories.base import days
from tests.support.statements import recorded_statements


def certify(browser, make, ballot):
    for _person in range(2):
        browser.sign_in(make.staff("membership"))
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)


@pytest.mark.both_databases
def test_each_candidate_gets_the_whole_weight_of_every_vote_for_them(browser, make):
    make.MembershipTerms(votes_counted="by_tier")
    ballot = make.Ballot(
        kind="election", seats=2, seats_body=make.Body(), state=BallotState.SCHEDULED,
        quorum_percent=60,
    )  # fmt: skip
    ada, bo, cy = (
        make.BallotOption(ballot=ballot, answer="candidate", person=make.Person()) for _ in "abc"
    )
    members = [make.voting_member(votes=weight) for weight in (1, 3, 5, 2)]
    for member, chosen in zip(members, ((ada, bo), (bo,), (bo, cy)), strict=False):
        browser.sign_in(make.colleague(member))
        if member is members[1]:
            assert "The quorum is 7 votes." in browser.get("governance.ballot", id=ballot.id).text
        ids = [str(option.id) for option in chosen]
        browser.fill("governance.cast_vote", {"chosen": ids}, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    certify(browser, make, ballot)
    counted = [(option.votes, option.elected) for option in (ada, bo, cy)]
    assert (ballot.used_votes, counted) == (9, [(1, False), (9, True), (5, True)])


def test_a_secret_vote_stands_with_the_meeting_of_its_day_and_its_minutes(browser, make, at):
    at(datetime(2027, 3, 11, 9, tzinfo=UTC))
    member = make.voting_member(votes=1)
    times = {"opens_at": days(-1), "closes_at": days(-0.95), "record_on": days(-2).date()}
    ballot = make.ballot(secret=True, **times)
    make.ballot(body=ballot.body, title_en="By post", **times)
    meeting = make.BodyMeeting(body=ballot.body, starts_at=days(-1), state=BodyMeetingState.HELD)
    make.AgendaItem(meeting=meeting, minutes_text="We voted.")
    make.MemberAttendance(meeting=meeting, organisation=member, presence=Presence.PRESENT)
    earlier = make.BodyMeeting(body=ballot.body, starts_at=days(-2))
    same_day = make.BodyMeeting(body=ballot.body, starts_at=days(-1))
    browser.sign_in(make.staff("membership"))
    assert "Secret votes" not in browser.get("governance.meeting", id=earlier.id).text
    counts = {"used": "1", "votes_0": "1", "votes_1": "0", "votes_2": "0"}
    browser.fill("governance.enter_counts", counts, id=ballot.id)
    page = browser.get("governance.meeting", id=same_day.id).main
    assert ["New statutes" in page.text, "By post" in page.text] == [True, False]
    assert "In favour: 1" not in page.text
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    certify(browser, make, ballot)
    browser.sign_in(make.colleague(member))
    id = meeting.id
    with recorded_statements() as statements:
        page = browser.get("governance.minutes", id=id).main
    assert len(statements) <= 12
    assert "Adopted 2027-1" in page.text
    assert "In favour: 1, Against: 0" in page.text
    assert page.select(f"a[href$='{ballot.id}']")


def test_a_voter_abroad_reads_the_end_on_their_own_clock_too(browser, make):
    ballot, member = make.ballot(), make.voting_member()
    browser.sign_in(make.colleague(member, zone="America/New_York"))
    assert "in New York" in browser.get("governance.ballot", id=ballot.id).select_one(".lead").text


def test_the_chair_of_the_assembly_writes_to_who_represents_a_member(browser, session, make):
    assembly, member = make.Body(kind="assembly"), make.voting_member()
    chair = make.BodySeat(body=assembly, role=SeatRole.CHAIR).person
    representative = make.colleague(member, "representative")
    make.colleague(member, "member")
    make.colleague(make.Organisation(), "representative")
    browser.sign_in(chair)
    words = {"subject": "Dinner", "text": "At seven."}
    browser.fill("governance.write_to_body", words, slug=assembly.slug)
    recipients = set(session.scalars(select(OutgoingMail.recipient)))
    assert recipients == {chair.email, representative.email}


def test_the_minutes_say_that_too_few_votes_elected_nobody(browser, make):
    make.voting_member()
    times = {"opens_at": days(-1), "closes_at": days(-0.999), "record_on": days(-2).date()}
    ballot = make.Ballot(
        kind="election", seats_body=make.Body(), secret=True, quorum_percent=50,
        state=BallotState.SCHEDULED, **times,
    )  # fmt: skip
    make.BallotOption(ballot=ballot, answer="candidate", person=make.Person(name="Ada Berg"))
    meeting = make.BodyMeeting(body=ballot.body, starts_at=days(-1))
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.enter_counts", {"used": "0", "votes_0": "0"}, id=ballot.id)
    certify(browser, make, ballot)
    page = browser.get("governance.meeting", id=meeting.id).main
    assert ("Nobody is elected." in page.text, "Ada Berg: 0" in page.text) == (True, True)


def test_what_a_vote_replaces_says_so_in_the_search(browser, make):
    make.voting_member()
    times = {"opens_at": days(-2), "closes_at": days(-1), "record_on": days(-3).date()}
    ballot = make.ballot(secret=True, **times)
    ballot.replaces = make.Resolution(body=ballot.body, number="2001-4", title="Rent")
    browser.sign_in(make.staff("membership"))
    counts = {"used": "1", "votes_0": "1", "votes_1": "0", "votes_2": "0"}
    browser.fill("governance.enter_counts", counts, id=ballot.id)
    certify(browser, make, ballot)
    assert "Rent (replaced by " in browser.get("search.results", q="Rent").main.text


def test_the_minutes_document_reads_all_secret_votes_at_once(browser, make, at):
    at(datetime(2027, 3, 11, 9, tzinfo=UTC))
    make.voting_member()
    times = {"opens_at": days(-1), "closes_at": days(-0.95), "record_on": days(-2).date()}
    first = make.ballot(secret=True, **times)
    meeting = make.BodyMeeting(body=first.body, starts_at=days(-1), state=BodyMeetingState.HELD)
    make.AgendaItem(meeting=meeting, minutes_text="We voted.")
    browser.sign_in(make.staff("membership"))
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)

    def reads_once_certified(ballot):
        counts = {"used": "1", "votes_0": "1", "votes_1": "0", "votes_2": "0"}
        browser.fill("governance.enter_counts", counts, id=ballot.id)
        certify(browser, make, ballot)
        browser.get("governance.minutes_document", id=meeting.id)
        return browser.reads

    reads = reads_once_certified(first)
    second = make.ballot(secret=True, body=first.body, **times)
    second.replaces = make.Resolution(body=first.body, number="2001-4")
    assert reads_once_certified(second) == reads


def test_the_minutes_document_has_a_secret_vote_with_counts_once_certified(
    browser, make, at, monkeypatch
):
    at(datetime(2027, 3, 11, 9, tzinfo=UTC))
    make.voting_member()
    times = {"opens_at": days(-1), "closes_at": days(-0.95), "record_on": days(-2).date()}
    ballot = make.ballot(secret=True, **times)
    make.ballot("draft", secret=True, body=ballot.body, **times)  # never announced: no annex
    meeting = make.BodyMeeting(body=ballot.body, starts_at=days(-1), state=BodyMeetingState.HELD)
    make.AgendaItem(meeting=meeting, minutes_text="We voted.")
    browser.sign_in(make.staff("membership"))
    counts = {"used": "1", "votes_0": "1", "votes_1": "0", "votes_2": "0"}
    browser.fill("governance.enter_counts", counts, id=ballot.id)
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    printed, write_pdf = [], documents.write_pdf
    monkeypatch.setattr(
        documents, "write_pdf", lambda *of, at: printed.append(of[2]) or write_pdf(*of, at=at)
    )
    browser.get("governance.minutes_document", id=meeting.id)
    certify(browser, make, ballot)
    browser.get("governance.minutes_document", id=meeting.id)
    [before], [after] = (each["annexes"] for each in printed)
    assert before == {
        "heading": "Secret vote: New statutes",
        "numbers": [{"name": "Result", "value": NOT_CERTIFIED}],
    }
    told = {row["name"]: row["value"] for row in after["numbers"]}
    assert (told["In favour"], told["Result"], told["Resolution"]) == ("1", "Adopted", "2027-1")


def test_the_second_to_certify_reads_that_the_first_counts_no_more(browser, make):
    ballot = make.ballot("closed", opens_at=days(-9), closes_at=days(-2), total_votes=1)
    first = make.staff("membership", name="Nina Left")
    browser.sign_in(first)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    first.state = "blocked"
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert "Nina Left may not" in browser.get("governance.ballot", id=ballot.id).text
    assert ballot.state == "closed"


@pytest.mark.both_databases
def test_a_proposal_is_counted_by_weight_and_with_every_vote_that_was_used(browser, make):
    make.MembershipTerms(votes_counted="by_tier")
    ballot = make.ballot()
    option = {each.answer: each for each in ballot.options}
    members = [make.voting_member(votes=weight) for weight in (5, 1, 2, 4, 7)]
    for member, answer in zip(members, ("for", "against", "against", "abstain"), strict=False):
        browser.sign_in(make.colleague(member))
        chosen = {"chosen": option[answer].id}
        browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    certify(browser, make, ballot)
    counted = {answer: each.votes for answer, each in option.items()}
    assert counted == {"for": 5, "against": 3, "abstain": 4}
    assert (ballot.used_votes, ballot.total_votes) == (12, 19)
    assert ballot.resolution.outcome == "adopted"
