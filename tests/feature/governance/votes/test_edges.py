"""Votes at their edges: the very moment and day, and two votes side by side."""

from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from portal.extensions import db
from portal.governance.bodies.queries.electorate import select_voting_members
from portal.governance.votes import jobs
from portal.governance.votes.rules.ballots import closes_later
from portal.governance.votes.rules.results import written_counts
from portal.models import Ballot, BallotDeputy, BallotOption, BallotState, BodyKind, OutgoingMail
from portal.platform.jobs import drain
from tests.factories import days
from tests.feature.governance.merges import merge_organisations

NOON = datetime(2027, 3, 11, 12, tzinfo=UTC)
TERMS = {"title_en": "New fees", "text_en": "Fees rise.", "record_on": "2027-03-20"}


@pytest.fixture
def strime(make):
    return make.voting_member(display_name="Strime", slug="strime")


def vote(browser, ballot):
    answer = {"chosen": str(ballot.options[0].id)}
    browser.fill("governance.cast_vote", answer, id=ballot.id, slug="strime")


def test_a_meeting_counts_without_waiting_for_last_votes():
    assert closes_later(Ballot(secret=True, closes_at=NOON), now=NOON) is None


def test_lots_that_are_drawn_anew_change_what_is_certified():
    ada, bo = (BallotOption(position=number, votes=3, drawn=number == 1) for number in (1, 2))
    ballot = Ballot(options=[ada, bo], used_votes=6)
    seen = written_counts(ballot)
    ada.drawn, bo.drawn = False, True
    assert written_counts(ballot) != seen


def test_a_vote_does_not_end_as_it_begins(office, make):
    make.Body(kind=BodyKind.ASSEMBLY)
    times = {"opens_at": "2027-03-20T10:00", "closes_at": "2027-03-20T10:00"}
    page = office.fill("governance.new_ballot", TERMS | times, expect=422)
    assert "Choose an end after the beginning." in page.select_one("#closes_at-error").text


def test_a_vote_that_opens_at_midnight_may_have_that_day_as_its_record_day(
    browser, session, make, at
):
    at(NOON)
    make.Body(kind=BodyKind.ASSEMBLY)
    browser.sign_in(make.staff("membership"))
    times = {"opens_at": "2027-03-20T00:00", "closes_at": "2027-03-27T00:00"}
    browser.fill("governance.new_ballot", TERMS | times)
    assert session.scalars(select(Ballot.record_on)).one() == date(2027, 3, 20)


def test_a_vote_may_replace_a_resolution_of_its_last_day(browser, make, at):
    at(NOON)
    ballot = make.ballot("draft", opens_at=days(0.1), closes_at=days(0.2))
    ballot.replaces = make.Resolution(body=ballot.body, decided_on=NOON.date(), audience="members")
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    assert ballot.state is BallotState.SCHEDULED


def test_nobody_is_told_that_they_stand_in_an_election_that_is_over(office, session, make):
    ballot = make.Ballot(
        kind="election", state="draft", seats_body=make.Body(), secret=True, opens_at=days(-2),
        closes_at=days(-1), record_on=days(-3).date(),
    )  # fmt: skip
    make.BallotOption(ballot=ballot, answer="candidate", person=make.Person())
    office.send("governance.schedule_ballot", id=ballot.id)
    assert ballot.state is BallotState.CLOSED
    assert session.scalars(select(OutgoingMail.subject)).all() == []


def test_a_deputy_from_elsewhere_sees_nothing_of_the_company_in_another_vote(browser, make, strime):
    first, kim = make.ballot(), make.colleague(make.voting_member(), "representative")
    second = make.ballot(body=first.body)
    make.MembershipTerms(outside_deputies=True)
    browser.sign_in(make.colleague(strime))
    browser.fill("governance.name_deputy", {"address": kim.email}, id=first.id, slug="strime")
    browser.sign_in(kim)
    assert "Strime" not in browser.get("governance.ballot", id=second.id).main.text


@pytest.mark.parametrize(("votes", "weights"), [(0, []), (1, [1])])
def test_who_changed_to_a_smaller_kind_has_its_votes_from_the_first_day(
    app, session, make, votes, weights
):
    make.MembershipTerms(votes_counted="by_tier")
    day = days(0).date()
    before = make.MembershipPeriod(from_on=days(-365).date(), to_on=day, tier__votes=3)
    make.MembershipPeriod(membership=before.membership, from_on=day, tier__votes=votes)
    session.commit()
    with app.app_context():
        assert [row.weight for row in db.session.execute(select_voting_members(day))] == weights


def test_two_votes_are_counted_apart(browser, make, strime):
    first = make.ballot()
    second = make.ballot(body=first.body)
    browser.sign_in(make.colleague(strime))
    for ballot in (first, second):
        vote(browser, ballot)
    said = browser.get("governance.ballot", id=second.id).main.text
    assert "1 of 1 vote cast" in said
    assert said.count("Voted: In favour") == 1


@pytest.mark.both_databases
def test_the_result_reaches_the_company_that_a_voter_was_merged_into(
    app, browser, session, make, strime
):
    ballot, survivor = make.ballot(), make.Organisation()
    heir = make.colleague(survivor)
    browser.sign_in(make.colleague(strime))
    vote(browser, ballot)
    merge_organisations(app, session, make, survivor, strime)
    with app.app_context():
        jobs.announce_result(str(ballot.id))
    session.rollback()
    results = select(OutgoingMail.recipient).where(OutgoingMail.subject.contains("result"))
    assert session.scalars(results).all() == [heir.email]


@pytest.mark.both_databases
def test_the_office_reads_how_many_voters_get_no_letter(office, make, bounce):
    member = make.MembershipPeriod().membership.organisation
    make.colleague(member, "representative")
    bounce(make.colleague(member, "representative"))
    bounce(make.colleague(member, "member"))
    id = make.ballot("draft", opens_at=days(1)).id
    for deed in ("schedule_ballot", "cancel_ballot"):
        office.send(f"governance.{deed}", {"reason": "Too early."}, id=id)
        page = office.open("GET", office.response.location)
        assert "Our letters to 1 of those who may vote or stand come back." in page.text


@pytest.mark.parametrize("deed", ["edit_meeting", "cancel_meeting"])
def test_who_moves_or_cancels_an_assembly_reads_that_its_secret_votes_stay(browser, make, deed):
    ballot = make.Ballot(
        title_en="New chair", secret=True, state=BallotState.SCHEDULED,
        opens_at=days(30), closes_at=days(31),
    )  # fmt: skip
    meeting = make.BodyMeeting(body=ballot.body, starts_at=ballot.opens_at)
    browser.sign_in(make.staff("membership"))
    assert "New chair" in browser.get("governance.meeting", id=meeting.id).text
    form = browser.get(f"governance.{deed}", id=meeting.id).text
    later = {"starts_at": f"{days(44):%Y-%m-%d}T12:00"}
    answers = later if deed == "edit_meeting" else {"reason": "A strike."}
    browser.fill(f"governance.{deed}", answers, id=meeting.id)
    assert "New chair" not in browser.get("governance.meeting", id=meeting.id).text
    assert ballot.state is BallotState.SCHEDULED
    assert "New chair" in form
    assert "Secret votes do not follow" in form


def test_the_desk_asks_to_certify_only_those_who_can(browser, make):
    candidate, first, second = (make.staff("membership") for _each in range(3))
    over = {"state": BallotState.SCHEDULED, "opens_at": days(-8), "closes_at": days(-1)}
    ballot = make.Ballot(kind="election", seats_body=make.Body(), **over)
    make.BallotOption(ballot=ballot, answer="candidate", person=candidate)
    draft = make.Ballot(kind="election", body=ballot.body, seats_body=ballot.seats_body)
    make.BallotOption(ballot=draft, answer="candidate", person=second)
    browser.sign_in(first)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    for person in (candidate, first, second):
        browser.sign_in(person)
        assert ("Certify the vote" in browser.get("site.desk").text) is (person is second)


def test_a_second_click_is_no_mistake_where_others_voted_otherwise(browser, make, strime):
    ballot, other = make.ballot(), make.voting_member()
    browser.sign_in(make.colleague(other))
    against = {"chosen": str(ballot.options[1].id)}
    browser.fill("governance.cast_vote", against, id=ballot.id, slug=other.slug)
    browser.sign_in(make.colleague(strime))
    vote(browser, ballot)
    again = {"chosen": str(ballot.options[0].id)}
    browser.send("governance.cast_vote", again, id=ballot.id, slug="strime")
    assert "Somebody had voted" not in browser.open("GET", browser.response.location).text


def test_only_those_who_are_asked_get_a_letter_and_none_of_a_secret_vote(
    app, session, make, strime
):
    ballot, head = make.ballot(), make.colleague(strime)
    make.ballot(body=ballot.body, secret=True)
    blocked = make.colleague(strime, "member", state="blocked")
    session.add(
        BallotDeputy(ballot=ballot, organisation=strime, person=blocked, named_by_id=head.id)
    )
    session.commit()
    with app.app_context():
        jobs.open_and_close()
        jobs.write_to_voters()
    assert session.scalars(select(OutgoingMail.person_id)).all() == [head.id]


def test_the_end_of_a_vote_is_told_to_its_own_voters(app, office, session, make, strime):
    ballot = make.Ballot(
        kind="election", seats_body=make.Body(), state="scheduled", record_on=days(-9).date()
    )
    make.BallotOption(ballot=ballot, answer="candidate", person=make.Person(state="blocked"))
    head, newcomer = make.colleague(strime), make.MembershipPeriod(from_on=days(-2).date())
    make.colleague(newcomer.membership.organisation)
    make.ballot(body=ballot.body)
    session.commit()
    with app.app_context():
        jobs.open_and_close()
    office.fill("governance.cancel_ballot", {"reason": "Storm."}, id=ballot.id)
    with app.app_context():
        drain()
    assert session.scalars(select(OutgoingMail.person_id)).all() == [head.id]


def test_a_blocked_account_is_no_candidate_to_add_or_to_write_to(office, session, make):
    ballot = make.Ballot(kind="election", seats_body=make.Body(), opens_at=days(2))
    make.BallotOption(ballot=ballot, answer="candidate", person=make.Person(state="blocked"))
    blocked = {"address": make.Person(state="blocked").email}
    office.fill(
        "governance.candidates", blocked, id=ballot.id, form="form:has(#address)", expect=422
    )
    office.send("governance.schedule_ballot", id=ballot.id)
    assert session.scalars(select(OutgoingMail)).all() == []


def test_the_candidate_of_a_draft_does_not_hear_of_it_when_another_vote_is_announced(
    office, session, make
):
    draft = make.Ballot(kind="election", seats_body=make.Body())
    option = make.BallotOption(ballot=draft, answer="candidate", person=make.Person())
    other = make.ballot("draft", body=draft.body, opens_at=days(2))
    office.send("governance.schedule_ballot", id=other.id)
    office.send("governance.remove_candidate", id=other.id, option_id=option.id, expect=404)
    office.send("governance.remove_candidate", id=draft.id, option_id=option.id)
    assert session.scalars(select(OutgoingMail)).all() == []


def test_a_draft_says_that_somebody_who_acts_for_a_member_is_not_invited_yet(office, make, strime):
    draft, kim = make.ballot("draft"), make.colleague(strime, verified_at=None)
    assert "not invited to the portal" in office.get("governance.ballot", id=draft.id).text
    kim.invited_at = days(0)
    assert "not invited to the portal" not in office.get("governance.ballot", id=draft.id).text
