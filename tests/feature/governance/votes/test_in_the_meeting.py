"""What the assembly's pages say of a secret vote before, during and after its meeting."""

from datetime import UTC, datetime

import pytest
from sqlalchemy import select

from portal.models import Ballot, BodyKind, BodyMeeting, OutgoingMail
from tests.support.statements import recorded_statements


def day(number, hour=9):
    return datetime(2027, 3, number, hour, tzinfo=UTC)


def words(page):
    return " ".join(page.main.get_text(" ").split())


def certify(browser, make, ballot):
    for _each in range(2):
        browser.sign_in(make.staff("membership"))
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)


@pytest.fixture
def agm(browser, session, make, at):
    """The assembly is called for 20 March at 10:00; a secret vote is on its agenda at 11:00."""

    def call(endpoint="governance.new_ballot", candidate=None):
        at(day(1))
        members = [make.voting_member(display_name=name) for name in ("Alfa", "Beta", "Gamma")]
        make.Body(kind=BodyKind.ASSEMBLY, slug="asm", name_en="Assembly")
        make.Body(slug="board")
        browser.sign_in(make.staff("membership"))
        facts = {"title": "AGM", "starts_at": "2027-03-20T10:00", "place": "Hotel Norge"}
        browser.fill("governance.plan_meeting", facts, slug="asm")
        meeting = session.scalars(select(BodyMeeting)).one()
        item = {"title": "Fees", "purpose": "decide", "proposal": "The fee is doubled."}
        browser.fill("governance.add_item", item, id=meeting.id)
        browser.fill("governance.call_meeting", id=meeting.id)
        browser.fill(endpoint, {
            "title_en": "Double the fee", "text_en": "The fee is doubled.", "secret": "y",
            "record_on": "2027-03-20", "opens_at": "2027-03-20T11:00",
            "closes_at": "2027-03-20T11:30", "quorum_percent": "66",
        })  # fmt: skip
        ballot = session.scalars(select(Ballot)).one()
        if candidate:
            browser.fill("governance.candidates", {"address": candidate.email}, id=ballot.id)
        browser.press("governance.ballot", "Announce the vote", id=ballot.id)
        return meeting, ballot, members

    return call


def hold(browser, make, at, meeting, ballot, members, counts):
    at(day(20, 13))
    browser.sign_in(make.staff("membership"))
    there = {"members": [str(each.id) for each in members]}
    browser.fill("governance.meeting_attendance", there, id=meeting.id)
    browser.fill("governance.enter_counts", counts, id=ballot.id)
    certify(browser, make, ballot)
    browser.fill("governance.write_minutes", {"minutes_text": "Voted."}, id=meeting.items[0].id)


def test_a_held_meeting_shows_that_its_vote_has_a_resolution(browser, make, at, agm):
    meeting, ballot, members = agm()
    counts = {"used": "3", "votes_0": "2", "votes_1": "1", "votes_2": "0"}
    hold(browser, make, at, meeting, ballot, members, counts)
    id = meeting.id
    with recorded_statements() as statements:
        text = words(browser.get("governance.meeting", id=id))
    assert len(statements) <= 12
    assert ballot.resolution.number in text
    assert "write down no second one" in text


def test_the_minutes_call_blank_votes_as_the_protocol_does(browser, make, at, agm):
    meeting, ballot, members = agm("governance.new_election", make.Person(name="Ada"))
    hold(browser, make, at, meeting, ballot, members, {"used": "3", "votes_0": "1", "votes_1": "2"})
    assert "Blank vote 2" in words(browser.get("governance.ballot", id=ballot.id))
    browser.press("governance.meeting", "Send the minutes", id=meeting.id)
    assert "Blank vote: 2" in words(browser.get("governance.minutes", id=meeting.id))


def test_the_quorum_shows_before_and_during_the_vote(browser, make, at, agm):
    _meeting, ballot, _members = agm()
    for moment in (day(2), datetime(2027, 3, 20, 10, 10, tzinfo=UTC)):
        at(moment)
        browser.sign_in(make.staff("membership"))
        assert "Quorum 66 % of all votes" in words(browser.get("governance.ballot", id=ballot.id))


def test_a_deputy_is_told_whom_to_ask_for_the_place(browser, session, make, agm):
    _meeting, ballot, (alfa, *_others) = agm()
    deputy = make.colleague(alfa, "member")
    browser.sign_in(make.colleague(alfa))
    named = {"colleague": str(deputy.id)}
    browser.fill("governance.name_deputy", named, id=ballot.id, slug=alfa.slug)
    text = session.scalars(select(OutgoingMail.text).filter_by(recipient=deputy.email)).one()
    assert "they can tell you where" in " ".join(text.split())
