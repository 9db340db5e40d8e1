"""A vote opens, reminds and closes by itself, and nothing waits for a job to run."""

import pytest
from sqlalchemy import func, select

from portal.core import clock
from portal.extensions import db
from portal.governance import letters
from portal.governance.votes import jobs, mails
from portal.governance.votes.queries import letters as letter_queries
from portal.governance.votes.service.ballots import lock_ballot, note_times
from portal.governance.votes.service.letters import write_to_some
from portal.models import (
    Ballot,
    BallotEntitlement,
    BallotState,
    BodyKind,
    Job,
    Membership,
    MembershipPeriod,
    OutgoingMail,
)
from portal.platform import jobs as platform_jobs, mail
from portal.platform.database import transaction
from tests.factories.base import days
from tests.support.statements import recorded_statements


def subjects(session):
    """Return who was written to about what, in order."""
    rows = select(OutgoingMail.recipient, OutgoingMail.subject).order_by(OutgoingMail.recipient)
    return [(to, subject.split(":")[0]) for to, subject in session.execute(rows)]


@pytest.fixture
def work(app, session):
    """Let the worker come round."""

    def come_round():
        session.commit()
        with app.app_context():
            jobs.open_and_close()
            jobs.write_to_voters()
        session.commit()

    return come_round


def test_who_has_not_voted_is_reminded_once(browser, session, make, work):
    quick, slow = make.voting_member(), make.voting_member()
    voter = make.colleague(quick, email="ada@example.org")
    make.colleague(slow, "representative", email="bo@example.org")
    make.colleague(slow, "member", email="cai@example.org")
    make.colleague(slow, email="from-a-list@example.org", verified_at=None)
    ballot = make.ballot(closes_at=days(6))
    work()
    work()
    assert [to for to, _subject in subjects(session)] == ["ada@example.org", "bo@example.org"]
    browser.sign_in(voter)
    answers = {"chosen": str(ballot.options[0].id)}
    browser.fill("governance.cast_vote", answers, id=ballot.id, slug=quick.slug)
    ballot.closes_at = days(0.5)
    work()
    work()
    reminded = [to for to, subject in subjects(session) if "has not voted yet" in subject]
    assert reminded == ["bo@example.org"]


def test_a_reminder_suggests_a_deputy_only_where_none_is_named(browser, session, make, work):
    member, ballot = make.voting_member(), make.ballot(closes_at=days(0.5))
    ada, cai = make.colleague(member), make.colleague(member, "member")
    bo = make.colleague(make.voting_member())
    browser.sign_in(ada)
    chosen = {"colleague": str(cai.id)}
    browser.fill("governance.name_deputy", chosen, id=ballot.id, slug=member.slug)
    work()
    sent = session.scalars(select(OutgoingMail).where(OutgoingMail.subject.contains("not voted")))
    suggests = {each.recipient: "name a deputy" in each.text for each in sent}
    assert suggests == {ada.email: False, cai.email: False, bo.email: True}


def test_a_vote_needs_an_assembly_which_is_made_first(browser, make):
    browser.sign_in(make.staff("membership"))
    for endpoint in ("governance.new_ballot", "governance.new_election"):
        link = browser.get(endpoint).select_one(".empty a")
        assert browser.open("GET", link["href"]).h1.text == "Make a board or a group"


def test_an_election_needs_a_body_to_elect_to(office, make):
    make.Body(kind=BodyKind.ASSEMBLY)
    link = office.get("governance.new_election").select_one(".empty a")
    assert link.text == "Make a board or a group"
    make.Body()
    assert office.get("governance.new_election").select("[name=seats_body_id] option")


def test_who_prepares_a_vote_reads_that_no_member_could_vote(browser, make):
    ballot = make.ballot("draft", opens_at=days(3), closes_at=days(9))
    browser.sign_in(make.staff("membership"))
    assert "nobody can vote" in browser.get("governance.ballot", id=ballot.id).text
    make.voting_member(votes=0)
    assert "nobody can vote" in browser.get("governance.ballot", id=ballot.id).text
    make.voting_member()
    assert "nobody can vote" not in browser.get("governance.ballot", id=ballot.id).text


def test_letters_about_a_vote_say_which_resolution_it_would_replace(session, make, work):
    make.colleague(make.voting_member(), email="ada@example.org")
    old = make.Resolution(number="2039-4", title="Fees", audience="members")
    ballot = make.ballot(closes_at=days(6), replaces=old)
    work()
    ballot.closes_at = days(0.5)
    work()
    said = session.scalars(select(OutgoingMail.text)).all()
    assert ["it replaces resolution 2039-4: “Fees”." in text for text in said] == [True, True]


def test_votes_still_arrive_only_once_it_is_closed(browser, make):
    ballot = make.ballot("scheduled", opens_at=days(-0.001), closes_at=days(1))
    browser.sign_in(make.staff("membership"))
    assert "still arriving" not in browser.get("governance.ballot", id=ballot.id).text
    ballot.state, ballot.closes_at = BallotState.OPEN, clock.now()
    assert "still arriving" in browser.get("governance.ballot", id=ballot.id).text


def test_it_closes_when_the_last_votes_have_arrived(session, make, work):
    ballot = make.ballot("open", closes_at=clock.now())
    work()
    assert session.get_one(Ballot, ballot.id).state is BallotState.OPEN
    ballot.closes_at = days(-0.1)
    work()
    assert session.get_one(Ballot, ballot.id).state is BallotState.CLOSED


@pytest.mark.both_databases
def test_candidates_hear_that_they_stand_and_everybody_how_it_ended(app, browser, session, make):
    make.colleague(make.voting_member(), email="voter@example.org")
    ada = make.Person(email="ada@example.org")
    ballot = make.Ballot(kind="election", state="draft", seats_body=make.Body(), opens_at=days(1))
    make.BallotOption(ballot=ballot, answer="candidate", person=ada)
    make.BallotOption(ballot=ballot)
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    assert subjects(session) == [("ada@example.org", "You stand for election to “The board”")]
    browser.sign_in(ada)
    browser.get("governance.ballot", id=ballot.id)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    for person in (make.staff("membership"), make.staff("membership")):
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    session.rollback()
    arguments = session.scalars(
        select(Job.arguments).where(Job.name == "ballots.tell_result")
    ).one()
    session.rollback()
    with app.app_context():
        jobs.announce_result(**arguments)
    told = [to for to, subject in subjects(session) if "The result of the vote" in subject]
    assert told == ["ada@example.org", "voter@example.org"]


@pytest.mark.parametrize(("used", "too_few"), [(4, True), (5, False)])
def test_the_letter_of_a_result_says_when_the_quorum_was_missed(app, make, used, too_few):
    ballot, voter = make.Ballot(kind="election", seats_body=make.Body()), make.Person()
    ballot.quorum_percent, ballot.total_votes, ballot.used_votes = 50, 10, used
    with app.test_request_context():
        [letter] = mails.result_letters(ballot, [voter])
        assert ("Too few votes were cast" in mail.render_letter(letter, None).text) is too_few


@pytest.mark.parametrize("state", ["scheduled", "open"])
def test_who_may_vote_is_told_once_why_a_vote_is_cancelled(
    app, browser, session, make, monkeypatch, state
):
    monkeypatch.setattr(letters, "AT_ONCE", 1)
    ballot = make.ballot(state, opens_at=days(1 if state == "scheduled" else -1))
    firm, other, stranger = make.voting_member(), make.voting_member(), make.Organisation()
    both = make.colleague(firm, email="both@example.org")
    make.Affiliation(person=both, organisation=other, role="administrator")
    make.colleague(other, "representative", email="other@example.org")
    make.colleague(other, "member", email="member@example.org")
    make.colleague(stranger, email="stranger@example.org")
    if state == "open":
        ballot.total_votes = 2
        for each in (firm, other):
            session.add(BallotEntitlement(ballot_id=ballot.id, organisation_id=each.id, weight=1))
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.cancel_ballot", {"reason": "A clause is wrong."}, id=ballot.id)
    session.rollback()
    asked = select(Job.arguments).where(Job.name == "ballots.tell_cancelled")
    for _round in range(4):
        waiting = session.scalars(asked).all()
        session.rollback()
        with app.app_context():
            for arguments in waiting:
                jobs.announce_cancellation(**arguments)
    all_mails = session.scalars(select(OutgoingMail)).all()
    assert sorted(row.recipient for row in all_mails) == ["both@example.org", "other@example.org"]
    assert all("A clause is wrong." in row.text for row in all_mails)
    assert all((f"/votes/{ballot.id}" in row.text) is (state == "open") for row in all_mails)


def test_who_has_lapsed_is_not_sent_to_a_cancelled_vote_that_never_opened(
    app, browser, session, make
):
    reader = make.colleague(make.voting_member())
    make.MembershipTerms(grace_days=0)
    session.scalars(select(MembershipPeriod)).one().to_on = days(-2).date()
    ballot = make.ballot(record_on=days(-3).date(), opens_at=days(2))
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.cancel_ballot", {"reason": "A clause is wrong."}, id=ballot.id)
    arguments = session.scalar(select(Job.arguments).filter_by(name="ballots.tell_cancelled"))
    session.rollback()
    with app.app_context():
        jobs.announce_cancellation(**arguments)
    browser.sign_in(reader)
    browser.get("governance.ballot", id=ballot.id, expect=404)
    letter = session.scalars(select(OutgoingMail).filter_by(person_id=reader.id)).one()
    assert "A clause is wrong." in letter.text
    assert f"/votes/{ballot.id}" not in letter.text


@pytest.mark.both_databases
def test_a_draft_that_members_never_saw_is_thrown_away_quietly(browser, session, make):
    ballot = make.ballot("draft")
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.cancel_ballot", id=ballot.id)
    session.rollback()
    assert session.scalar(select(Ballot.id)) is None
    assert session.scalar(select(Job.id).where(Job.name == "ballots.tell_cancelled")) is None


def test_who_read_of_a_vote_hears_that_it_is_cancelled_though_it_is_a_draft_again(
    browser, session, make
):
    make.voting_member()
    ballot = make.ballot("draft", opens_at=days(1))
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    browser.press("governance.ballot", "Make it a draft again", id=ballot.id)
    browser.fill("governance.cancel_ballot", {"reason": "Not needed."}, id=ballot.id)
    assert session.scalar(select(Job.id).where(Job.name == "ballots.tell_cancelled"))


@pytest.mark.both_databases
def test_the_electorate_is_written_down_in_one_statement(app, session, make):
    for _ in range(5):
        make.voting_member()
    make.voting_member(votes=0)
    resting = make.voting_member()
    make.FormerSuspension(
        membership_id=select_membership(session, resting), from_on=days(-9).date(),
        to_on=days(-1).date(),
    )  # fmt: skip
    ballot = make.ballot(record_on=days(-2).date())
    session.commit()
    with app.app_context(), recorded_statements() as statements, transaction():
        row = db.session.get_one(Ballot, ballot.id)
        lock_ballot(row)
        note_times(row, now=clock.now())
    written = [each for each in statements if "INSERT INTO ballot_entitlement" in each]
    assert len(written) == 1
    session.commit()
    assert session.scalar(select(func.count()).select_from(BallotEntitlement)) == 5


def select_membership(session, organisation):
    """Return the key of the membership of an organisation."""
    return session.scalar(
        select(Membership.id).where(Membership.organisation_id == organisation.id)
    )


def test_nobody_more_is_asked_to_vote_once_it_is_cancelled(app, session, make, monkeypatch):
    monkeypatch.setattr(letter_queries, "AT_ONCE", 1)
    for _each in range(2):
        make.colleague(make.voting_member())
    ballot = make.ballot()
    id = ballot.id
    session.commit()
    with app.app_context():
        jobs.open_and_close()
        with transaction():
            write_to_some(id, reminding=False, now=clock.now())
        with transaction():
            db.session.get_one(Ballot, id).state = BallotState.CANCELLED
        with transaction():
            write_to_some(id, reminding=False, now=clock.now())
    assert len(subjects(session)) == 1


def test_the_letter_of_a_result_says_what_became_of_the_proposal(app, browser, session, make):
    member, ballot = make.voting_member(), make.ballot()
    norwegian, voter = make.colleague(member, language="nb"), make.colleague(member)
    browser.sign_in(voter)
    chosen = {"chosen": ballot.options[0].id}
    browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    for _certifier in range(2):
        browser.sign_in(make.staff("membership"))
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    with app.app_context():
        platform_jobs.drain()
    session.rollback()
    told = {row.person_id: row.text for row in session.scalars(select(OutgoingMail))}
    assert "What became of the proposal: Adopted." in told[voter.id]
    assert "Vedtatt." in told[norwegian.id]
