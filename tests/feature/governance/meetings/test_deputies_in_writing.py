"""The deputy of a seat that has ended answers in writing, as they vote at a meeting."""

import pytest
from sqlalchemy import select

from portal.governance.meetings import jobs
from portal.models import Body, WrittenProcedure, WrittenState
from tests.factories.base import days
from tests.feature.governance.meetings.test_written_procedures import answer, proposal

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
