"""The deputy of a seat that has ended answers in writing, as they vote at a meeting."""

from datetime import timedelta

import pytest
from sqlalchemy import select

from portal.core.errors import Refused
from portal.governance.meetings import jobs
from portal.members.merges.interests import AWAITS_COUNT
from portal.models import Body, WrittenProcedure, WrittenState
from tests.factories.base import days
from tests.factories.members import today
from tests.feature.governance.meetings.test_written_procedures import answer, close, proposal
from tests.feature.governance.merges import merge_people

pytestmark = pytest.mark.both_databases


@pytest.fixture
def propose(browser, session, kari):
    def send():
        browser.sign_in(kari)
        browser.fill("governance.propose_in_writing", proposal(), slug="styret")
        return session.scalars(select(WrittenProcedure)).one()

    return send


def leave(browser, seat):
    browser.sign_in(seat.person)
    browser.press("governance.body", "Leave", slug="styret")


def test_the_last_member_does_not_resolve_without_the_deputies_of_those_who_left(
    browser, kari, elect, mails, propose
):
    members = elect("Per Dahl"), elect("Eva Moe")
    liv = elect("Liv Aas", deputy_of=members[0]).person
    tor = elect("Tor Vik", deputy_of=members[1]).person
    for seat in members:
        leave(browser, seat)
    mails()
    poll = propose()
    assert {letter.recipient for letter in mails()} == {kari.email, liv.email, tor.email}
    answer(browser, kari, poll, "yes")
    browser.send("governance.close_procedure", id=poll.id, expect=409)
    for deputy in (liv, tor):
        browser.sign_in(deputy)
        assert poll.title in browser.get("site.desk").text
        answer(browser, deputy, poll, "no")
    browser.sign_in(kari)
    browser.send("governance.close_procedure", id=poll.id)
    assert poll.resolution.outcome == "rejected"
    assert "Liv Aas" in browser.get("governance.procedure", id=poll.id).text


@pytest.mark.parametrize("first_is_gone", [False, True])
def test_of_two_deputies_one_answers(browser, elect, propose, first_is_gone):
    per = elect("Per Dahl")
    first, second = elect("Liv Aas", deputy_of=per), elect("Tor Vik", deputy_of=per)
    leave(browser, per)
    if first_is_gone:
        leave(browser, first)
    poll = propose()
    answer(browser, first.person, poll, "yes", expect=404 if first_is_gone else 302)
    answer(browser, second.person, poll, "yes", expect=302 if first_is_gone else 403)


def test_a_deputy_is_asked_when_their_member_leaves_meanwhile(app, browser, elect, mails, propose):
    per = elect("Per Dahl")
    liv = elect("Liv Aas", deputy_of=per).person
    propose()
    assert liv.email not in {letter.recipient for letter in mails()}
    leave(browser, per)
    mails()
    with app.app_context():
        jobs.close_written_procedures()
    assert [letter.recipient for letter in mails()] == [liv.email]


def test_a_deputy_stands_in_no_more_once_the_body_is_full(browser, session, make, elect, propose):
    session.scalars(select(Body)).one().size = 2
    per = elect("Per Dahl")
    liv = elect("Liv Aas", deputy_of=per).person
    leave(browser, per)
    poll = propose()
    answer(browser, liv, poll, "no")
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.appoint", {"email": make.Person(name="Ola Nes").email}, slug="styret")
    voters = browser.get("governance.procedure", id=poll.id).select("aside strong")
    assert [each.text for each in voters] == ["Kari Lie", "Ola Nes"]


def test_what_was_counted_before_deputies_were_asked_names_none(browser, elect, propose):
    elect("Liv Aas", deputy_of=elect("Per Dahl", starts_at=days(-9), ends_at=days(-1)))
    poll = propose()
    poll.state = WrittenState.NO_QUORUM
    assert "Liv Aas" not in browser.get("governance.procedure", id=poll.id).text


def names(browser, kari, poll):
    browser.sign_in(kari)
    page = browser.get("governance.procedure", id=poll.id)
    return [each.text for each in page.select("aside strong")]


def day(number):
    return str(today() + timedelta(days=number))


def test_a_deputy_who_answered_is_merged_only_after_the_count(
    app, at, browser, session, make, board, elect
):
    per = elect("Per Dahl")
    liv = elect("Liv Aas", deputy_of=per).person
    leave(browser, per)
    answer(browser, liv, make.WrittenProcedure(body=board, closes_at=days(3)), "no")
    at(days(4))
    with pytest.raises(Refused) as refusal:
        merge_people(app, session, make, make.Person(), liv)
    assert refusal.value.reason == AWAITS_COUNT


@pytest.mark.parametrize("why", ["rules", "company"])
def test_a_deputy_whose_seat_does_not_count_keeps_no_other_from_answering(
    browser, make, board, elect, why
):
    accepted = {"rules": make.PageRevision(), "rules_accepted_at": days(-90)}
    per = elect("Per Dahl", starts_at=days(-9), ends_at=days(-1))
    chair = elect("Eva Moe", **accepted).person
    if why == "rules":
        board.rivals = True
        elect("Liv Aas", deputy_of=per)
    else:
        elect("Liv Aas", deputy_of=per, organisation=make.Organisation())
    elect("Tor Vik", deputy_of=per, **accepted)
    poll = make.WrittenProcedure(body=board, closes_at=days(3))
    assert "Tor Vik" in names(browser, chair, poll)


def test_the_first_deputy_stays_the_first_in_her_next_term(
    app, at, browser, session, make, board, kari, elect
):
    per = elect("Per Dahl")
    liv, _tor = elect("Liv Aas", deputy_of=per), elect("Tor Vik", deputy_of=per)
    eva = elect("Eva Moe").person
    leave(browser, per)
    poll = make.WrittenProcedure(body=board, closes_at=days(3))
    answer(browser, kari, poll, "yes")
    answer(browser, eva, poll, "abstain")
    answer(browser, liv.person, poll, "no")
    browser.sign_in(make.staff("membership"))
    browser.fill("governance.hand_on_seat", {"email": "", "starts_on": day(1)}, id=liv.id)
    close(app, at)
    session.expire_all()
    assert poll.resolution.outcome == "rejected"


@pytest.fixture
def two_left(browser, make, board, kari, elect):
    board.size = 3
    members = elect("Per Dahl"), elect("Eva Moe")
    elect("Liv Aas", deputy_of=members[0])
    elect("Tor Vik", deputy_of=members[1])
    for seat in members:
        leave(browser, seat)
    browser.sign_in(make.staff("membership"))


def appoint(browser, make, name, first):
    given = {"email": make.Person(name=name).email, "starts_on": day(first)}
    browser.fill("governance.appoint", given, slug="styret")


@pytest.mark.parametrize("firsts", [(0, 2), (2, 0)])
def test_no_deputy_answers_in_a_body_that_was_filled_from_two_days(
    at, browser, make, board, kari, two_left, firsts
):
    appoint(browser, make, "Ola Nes", firsts[0])
    appoint(browser, make, "Siv Berg", firsts[1])
    at(days(4))
    poll = make.WrittenProcedure(body=board, closes_at=days(3))
    assert names(browser, kari, poll) == ["Kari Lie", "Ola Nes", "Siv Berg"]


def test_a_body_is_not_made_so_small_that_a_deputy_is_a_vote_too_many(browser, two_left):
    page = browser.fill("governance.edit_body", {"size": "1"}, slug="styret", expect=422)
    assert "stands in for a seat that has ended" in page.text
    browser.fill("governance.edit_body", {"size": "4"}, slug="styret")


def test_the_deputy_entered_first_answers_though_the_other_sat_there_long_ago(
    browser, make, board, kari, elect
):
    tor = elect("Tor Vik", starts_at=days(-900), ends_at=days(-500), created_at=days(-900)).person
    per = elect("Per Dahl")
    elect("Liv Aas", deputy_of=per, created_at=days(-50))
    make.BodySeat(body=board, person=tor, deputy_of=per, created_at=days(-5))
    leave(browser, per)
    assert "Liv Aas" in names(browser, kari, make.WrittenProcedure(body=board, closes_at=days(3)))


def test_who_stepped_out_and_has_left_since_is_not_asked_to_answer(
    browser, kari, elect, mails, propose
):
    seat = elect("Per Dahl")
    poll = propose()
    answer(browser, seat.person, poll, "stepped_out")
    leave(browser, seat)
    mails()
    browser.sign_in(kari)
    where = {"id": poll.id, "person_id": seat.person_id}
    page = browser.send("governance.let_back_in_writing", expect=409, **where)
    assert "Only those who have a vote" in page.text
    assert not mails()
