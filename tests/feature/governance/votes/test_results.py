"""What becomes of a vote that is closed: nobody reads it before, two certify it, it is kept."""

from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest
from sqlalchemy import func, select

from portal.models import (
    Ballot,
    BallotAnswer,
    BallotEntitlement,
    BallotKind,
    BallotOption,
    BallotState,
    BallotVote,
    BodySeat,
    FollowUp,
    OutgoingMail,
    PersonState,
    Resolution,
    ResolutionOutcome,
    SeatRole,
)
from tests.factories.base import days
from tests.feature.governance.merges import merge_organisations
from tests.feature.governance.votes.conftest import end


@pytest.fixture
def office(make):
    return make.staff("membership", name="Office")


def test_nobody_reads_what_was_chosen_while_it_is_open(browser, make, office, vote, members):
    ballot, member = make.ballot(), members[0]
    vote(ballot, member, "against")
    other = make.colleague(members[1])
    for reader in (office, make.staff("administrator"), other):
        browser.sign_in(reader)
        page = browser.get("governance.ballot", id=ballot.id)
        assert "1 of 3 votes" in page.main.text
        assert "Result" not in page.main.text
        assert ("What happened" in page.main.text) is (reader is not other)
    browser.sign_in(office)
    page = browser.get("governance.protocol", id=ballot.id)
    assert member.display_name in page.main.text
    assert "Against" not in page.main.text
    browser.get("governance.protocol_document", expect=409, id=ballot.id)


def test_two_certify_and_the_assembly_has_resolved(browser, session, make, office, vote, members):
    ballot, loser = make.ballot(title_en="A new fee", title_nb="Ny kontingent"), members[2]
    for member, choice in zip(members, ("for", "for", "against"), strict=True):
        vote(ballot, member, choice)
    end(ballot)
    browser.sign_in(office)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.send("governance.certify_ballot", expect=409, id=ballot.id)
    assert session.scalar(select(Resolution)) is None
    browser.sign_in(make.staff("membership", name="Second"))
    assert "Office has certified" in browser.get("governance.ballot", id=ballot.id).main.text
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    made = session.scalars(select(Resolution)).one()
    assert (made.outcome, made.title) == (ResolutionOutcome.ADOPTED, ballot.title_en)
    kept = session.get_one(Ballot, ballot.id)
    assert (kept.state, kept.resolution_id, kept.used_votes) == ("certified", made.id, 3)
    browser.sign_in(make.colleague(members[0], "member"))
    page = browser.get("governance.protocol", id=ballot.id)
    row = next(row for row in page.select("tbody tr") if loser.display_name in row.text)
    assert "Against" in row.text
    document = browser.get("governance.protocol_document", id=ballot.id)
    assert browser.response.data.startswith(b"%PDF"), document
    browser.sign_in(office)
    browser.send("governance.certify_ballot", expect=409, id=ballot.id)
    browser.send("governance.cancel_ballot", {"reason": "No."}, expect=409, id=ballot.id)
    session.add(FollowUp(resolution_id=made.id, owner_id=office.id))
    session.commit()
    for language, title in (("en", ballot.title_en), ("nb", ballot.title_nb)):
        browser.language = language
        assert title in browser.get("site.desk").main.text
        assert title in browser.get("governance.export_resolutions").text


def test_the_only_person_of_the_office_reads_who_else_certifies(browser, make, office):
    ballot = make.ballot("closed", opens_at=days(-9), closes_at=days(-2), total_votes=1)
    browser.sign_in(office)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert "or who leads the assembly" in browser.get("governance.ballot", id=ballot.id).text


def test_it_is_resolved_on_the_day_that_it_is_where_the_members_are(
    browser, session, make, office, at
):
    new_year = datetime(2040, 1, 1, 0, 30, tzinfo=ZoneInfo("Europe/Oslo")).astimezone(UTC)
    at(new_year + timedelta(minutes=5))
    ballot = make.ballot(opens_at=new_year - timedelta(days=1), closes_at=new_year)
    for person in (office, make.staff("membership")):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    made = session.scalars(select(Resolution)).one()
    assert (made.decided_on.isoformat(), made.number) == ("2040-01-01", "2040-1")


def test_too_few_votes_decide_nothing(browser, session, make, office, vote, members):
    ballot = make.ballot(quorum_percent=60)
    vote(ballot, members[0], "for")
    end(ballot)
    for person in (office, make.staff("membership")):
        browser.sign_in(person)
        assert "Too few votes" in browser.get("governance.ballot", id=ballot.id).main.text
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert session.scalars(select(Resolution.outcome)).one() == ResolutionOutcome.DEFERRED


def test_an_election_gives_seats_and_lots_decide_a_tie(
    browser, session, make, office, vote, members
):
    board = make.Body()
    ballot = make.Ballot(
        kind=BallotKind.ELECTION, seats_body=board, seats=2, state=BallotState.SCHEDULED
    )
    people = [make.Person(name=name) for name in ("Ada", "Bo", "Cai")]
    for person in people:
        make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=person)
    make.BallotOption(ballot=ballot)
    ada, bo, cai = people
    make.BodySeat(body=board, person=ada)
    vote(ballot, members[0], ada, bo)
    page = vote(ballot, members[1], ada, bo, cai, expect=422)
    assert "Choose at most 2" in page.select_one(".errors").text
    vote(ballot, members[1], ada, cai)
    end(ballot)
    browser.sign_in(office)
    assert "Lots are drawn for 1 seat" in browser.get("governance.ballot", id=ballot.id).main.text
    browser.send("governance.certify_ballot", expect=409, id=ballot.id)
    ids = {option.person_id: str(option.id) for option in session.scalars(select(BallotOption))}
    both = {"drawn": [ids[bo.id], ids[cai.id]]}
    browser.fill("governance.draw_lots", both, expect=422, id=ballot.id)
    browser.fill("governance.draw_lots", {"drawn": ids[ada.id]}, expect=422, id=ballot.id)
    browser.fill("governance.draw_lots", {"drawn": ids[cai.id]}, id=ballot.id)
    for person in (office, make.staff("membership")):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    sits = select(BodySeat.person_id).where(BodySeat.ends_at.is_(None))
    assert set(session.scalars(sits)) == {ada.id, cai.id}


@pytest.mark.parametrize("cancelled", [False, True])
def test_no_tie_shows_in_an_open_or_cancelled_vote(browser, make, office, vote, members, cancelled):
    ballot = make.Ballot(kind=BallotKind.ELECTION, seats_body=make.Body(), state="scheduled")
    people = [make.Person(name=name) for name in ("Ada", "Bo", "Cai")]
    for person in people:
        make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=person)
    vote(ballot, members[0], people[0])
    vote(ballot, members[1], people[2])
    browser.sign_in(office)
    if cancelled:
        browser.fill("governance.cancel_ballot", {"reason": "One is missing."}, id=ballot.id)
        end(ballot)
    page = browser.get("governance.draw_lots", id=ballot.id)
    assert [person.name for person in people if person.name in page.main.text] == []


def test_nobody_gets_more_votes_than_there_are_seats_to_vote_for(browser, make, office, members):
    ballot = make.Ballot(
        kind=BallotKind.ELECTION, seats_body=make.Body(), seats=2, secret=True,
        state=BallotState.SCHEDULED,
    )  # fmt: skip
    for _each in range(3):
        person = make.Person()
        make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=person)
    end(ballot)
    browser.sign_in(office)
    counts = {"used": "3", "votes_0": "3", "votes_1": "2", "votes_2": "2"}
    page = browser.fill("governance.enter_counts", counts, expect=422, id=ballot.id)
    assert "it can be 6 at most" in page.text
    one = {"votes_0": "4", "votes_1": "0"}
    page = browser.fill("governance.enter_counts", counts | one, expect=422, id=ballot.id)
    assert "Nobody can have more votes than were cast: 3." in page.text
    browser.fill("governance.enter_counts", counts | {"votes_2": "1"}, id=ballot.id)


def test_a_chair_who_is_elected_again_stays_the_chair(
    browser, session, make, office, vote, members
):
    board = make.Body(term_months=24)
    ada = make.Person(name="Ada")
    before = make.BodySeat(body=board, person=ada, role=SeatRole.CHAIR, ends_at=days(90))
    ballot = make.Ballot(kind=BallotKind.ELECTION, seats_body=board, state=BallotState.SCHEDULED)
    make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=ada)
    for member in members:
        vote(ballot, member, ada)
    end(ballot)
    for person in (office, make.staff("membership")):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    first, second = session.scalars(select(BodySeat).order_by(BodySeat.starts_at)).all()
    assert (first.id, first.ends_at) == (before.id, before.ends_at)
    assert second.role is SeatRole.CHAIR
    assert abs(second.starts_at - first.ends_at) < timedelta(days=1)


def test_who_is_elected_again_without_a_last_day_keeps_role_rules_and_deputy(
    browser, session, make, office, vote, members
):
    board, rules = make.Body(rivals=True), make.PageRevision()
    before = make.BodySeat(
        body=board, role=SeatRole.CHAIR, rules=rules, rules_accepted_at=days(-9)
    )  # fmt: skip
    deputy = make.BodySeat(body=board, deputy_of=before).person
    elect(browser, make, office, vote, members, before.person, board)
    live = session.scalars(select(BodySeat).filter_by(ends_at=None)).all()
    chair, stands_in = sorted(live, key=lambda seat: seat.deputy_of_id is not None)
    assert (chair.person, chair.role, chair.rules) == (before.person, SeatRole.CHAIR, rules)
    assert (stands_in.person, stands_in.deputy_of) == (deputy, chair)


def test_an_observer_who_is_elected_to_a_full_board_still_observes(
    browser, session, make, office, vote, members
):
    board = make.Body(size=1)
    make.BodySeat(body=board)
    watches = make.BodySeat(body=board, role=SeatRole.OBSERVER, votes=False)
    elect(browser, make, office, vote, members, watches.person, board)
    assert watches.ends_at is None
    browser.sign_in(office)
    assert "was elected and has no seat yet" in browser.get("site.desk").text


def elect(browser, make, office, vote, members, person, board):
    """Let all members vote for the one candidate, and two certify it."""
    ballot = make.Ballot(kind=BallotKind.ELECTION, seats_body=board, state=BallotState.SCHEDULED)
    make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=person)
    for member in members:
        vote(ballot, member, person)
    end(ballot)
    for certifier in (office, make.staff("membership")):
        browser.sign_in(certifier)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)


def test_what_was_counted_is_not_cancelled(browser, make, office, vote, members):
    ballot = make.ballot()
    vote(ballot, members[0], BallotAnswer.FOR)
    end(ballot)
    browser.sign_in(office)
    assert "Cancel the vote" not in browser.get("governance.ballot", id=ballot.id).text
    page = browser.send("governance.cancel_ballot", {"reason": "I lost."}, expect=409, id=ballot.id)
    assert "its result stands" in page.text


def test_candidates_certify_nothing(browser, make, office):
    ballot = make.Ballot(
        kind=BallotKind.ELECTION, seats_body=make.Body(), state=BallotState.SCHEDULED
    )
    make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=office)
    end(ballot)
    browser.sign_in(office)
    assert "Certify" not in browser.get("governance.ballot", id=ballot.id).main.text
    assert "Certify" not in browser.get("site.desk").main.text
    browser.send("governance.certify_ballot", expect=403, id=ballot.id)


def test_who_stands_for_a_stranger_is_noticed_before_members_read_it(browser, make, office):
    election = make.Ballot(kind="election", state="draft", seats_body=make.Body(slug="board"))
    make.Organisation(display_name="Elvebyen")
    browser.sign_in(office)
    stands = {"address": make.Person().email, "organisation": "Elvebyen"}
    browser.fill("governance.candidates", stands, id=election.id)
    page = browser.get("governance.candidates", id=election.id)
    assert "counts once whoever has it belongs to Elvebyen" in page.text


def test_a_secret_vote_is_counted_in_the_meeting(browser, session, make, office):
    member = make.voting_member(votes=1)
    make.voting_member()
    ballot = make.ballot(secret=True)
    browser.sign_in(make.colleague(member))
    where = {"id": ballot.id, "slug": member.slug}
    browser.get("governance.cast_vote", expect=302, **where)
    answers = {"chosen": str(ballot.options[0].id)}
    browser.send("governance.cast_vote", answers, expect=409, **where)
    browser.sign_in(office)
    counts = {"votes_0": "1", "votes_1": "0", "votes_2": "0", "used": "1", "notes": "Bo counted."}
    browser.send("governance.enter_counts", counts, expect=409, id=ballot.id)
    end(ballot)
    for wrong in ({"used": "3"}, {"used": "2"}, {"votes_0": "-1"}, {"votes_1": ""}):
        browser.fill("governance.enter_counts", counts | wrong, expect=422, id=ballot.id)
    browser.send("governance.certify_ballot", expect=409, id=ballot.id)
    browser.fill("governance.enter_counts", counts, id=ballot.id)
    for person in (office, make.staff("membership")):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert session.scalars(select(Resolution.outcome)).one() == ResolutionOutcome.ADOPTED
    assert session.scalar(select(BallotVote)) is None


@pytest.mark.both_databases
def test_votes_counted_equal_votes_used(browser, session, make, vote):
    make.MembershipTerms(votes_counted="by_tier")
    ballot = make.ballot()
    members = [make.voting_member(votes=votes) for votes in (1, 3, 2, 5, 7)]
    for member, choice in zip(members, ("for", "against", "for", "abstain"), strict=False):
        vote(ballot, member, choice)
    used = select(func.sum(BallotEntitlement.weight)).where(BallotEntitlement.voted_at.is_not(None))
    assert session.scalar(select(func.sum(BallotVote.weight))) == session.scalar(used) == 11


def test_counts_that_were_changed_are_read_before_they_are_certified(browser, make, office):
    make.voting_member()
    ballot = make.ballot(secret=True)
    end(ballot)
    first, second = office, make.staff("membership", name="Second")

    def count(yes, no):
        votes = {"used": str(yes + no), "votes_0": str(yes), "votes_1": str(no), "votes_2": "0"}
        browser.fill("governance.enter_counts", votes, id=ballot.id)

    browser.sign_in(first)
    count(1, 0)
    old = browser.get("governance.ballot", id=ballot.id).select_one("[name=counts]")["value"]
    browser.sign_in(second)
    count(0, 1)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.sign_in(first)
    page = browser.send("governance.certify_ballot", {"counts": old}, expect=409, id=ballot.id)
    assert "The counts were changed meanwhile" in page.text
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert ballot.state is BallotState.CERTIFIED


def test_who_stood_for_a_company_that_was_merged_since_sits_for_the_one_that_is_left(
    app, browser, session, make, office, vote, members
):
    survivor, duplicate = make.Organisation(), make.Organisation()
    ballot = make.Ballot(kind="election", seats_body=make.Body(), state=BallotState.SCHEDULED)
    ada = make.colleague(survivor)
    make.BallotOption(ballot=ballot, answer="candidate", person=ada, organisation=duplicate)
    vote(ballot, members[0], ada)
    end(ballot)
    merge_organisations(app, session, make, survivor, duplicate)
    for person in (office, make.staff("membership")):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    assert session.scalars(select(BodySeat.organisation_id)).one() == survivor.id


def test_the_letter_about_a_resolution_of_the_members_is_in_its_readers_language(
    browser, session, make, office, vote, members
):
    ballot = make.ballot(title_en="A new fee", title_nb="Ny kontingent")
    vote(ballot, members[0], "for")
    end(ballot)
    for person in (make.staff("membership"), office):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    for language, title in (("en", "A new fee"), ("nb", "Ny kontingent")):
        owner = make.staff("membership", language=language)
        chosen = {"owner_id": str(owner.id)}
        browser.fill("governance.entrust_resolution", chosen, id=ballot.resolution_id)
        letter = session.scalars(select(OutgoingMail).filter_by(person_id=owner.id)).one()
        assert title in letter.subject
        assert title in letter.text


@pytest.mark.parametrize("state", [PersonState.BLOCKED, PersonState.CLOSED])
def test_a_winner_without_an_open_account_is_not_said_to_lack_an_empty_seat(
    browser, session, make, office, vote, members, state
):
    elect(browser, make, office, vote, members, make.Person(name="Ada", state=state), make.Body())
    page = browser.get("governance.ballot", id=session.scalars(select(Ballot.id)).one())
    assert "no empty seat" not in page.text
    assert "No seat was given to Ada: the account is blocked or closed." in page.text
    assert session.scalar(select(BodySeat)) is None


def test_an_election_fills_a_seat_that_waits_for_a_successor(
    browser, session, make, office, vote, members
):
    board, ada = make.Body(size=1), make.Person(name="Ada")
    left = make.BodySeat(body=board, ends_at=days(-9), reason="left", awaits_successor=True)
    deputy = make.BodySeat(body=board, deputy_of=left).person
    elect(browser, make, office, vote, members[:1], ada, board)
    desk = browser.get("site.desk").text
    assert not any(line in desk for line in ("Name a successor", "Empty seats", "no seat yet"))
    stands_in = session.scalars(select(BodySeat).filter_by(person=deputy, ends_at=None)).one()
    assert stands_in.deputy_of.person == ada
