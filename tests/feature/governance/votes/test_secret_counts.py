"""The counts of a secret election: only possible ones, and none is replaced unseen."""

import pytest
from sqlalchemy import select

from portal.models import BallotKind, BallotState, BodySeat, OutgoingMail
from tests.factories.base import days
from tests.support.browser import data_to_submit

COUNTS, LOTS = "governance.enter_counts", "governance.draw_lots"


@pytest.fixture
def election(browser, make):
    """Ten members elect some of three candidates, and the office is signed in."""

    def of(seats):
        for _each in range(10):
            make.voting_member()
        ballot = make.Ballot(
            kind=BallotKind.ELECTION, seats_body=make.Body(), secret=True, seats=seats,
            state=BallotState.SCHEDULED,
        )  # fmt: skip
        for n in (1, 2, 3):
            make.BallotOption(ballot=ballot, answer="candidate", person=make.Person(), position=n)
        make.BallotOption(ballot=ballot, answer="abstain", position=100)
        ballot.opens_at, ballot.closes_at = days(-8), days(-1)
        browser.sign_in(make.staff("membership"))
        return ballot

    return of


def counts(*votes):
    return {"used": "10"} | {f"votes_{n}": str(number) for n, number in enumerate(votes)}


def on_screen(browser):
    return data_to_submit(browser.read().cssselect("main form[method=post]")[0])


def test_an_older_form_does_not_undo_a_correction_unseen(browser, another_browser, make, election):
    ballot = election(1)
    browser.fill(COUNTS, counts(6, 4, 0, 0), id=ballot.id)
    browser.get(COUNTS, id=ballot.id)
    older = on_screen(browser) | {"notes": "Counted by Kari."}
    another_browser.sign_in(make.staff("membership"))
    another_browser.fill(COUNTS, counts(4, 6, 0, 0), id=ballot.id)
    page = browser.send(COUNTS, older, id=ballot.id, expect=409)
    assert [each.text for each in page.select(".theirs p")][:2] == ["4", "6"]
    assert [option.votes for option in ballot.options] == [4, 6, 0, 0]
    browser.send(COUNTS, on_screen(browser), id=ballot.id)
    assert [option.votes for option in ballot.options] == [6, 4, 0, 0]


def test_lots_stay_until_the_counts_change(browser, election):
    ballot = election(1)
    browser.fill(COUNTS, counts(5, 5, 0, 0), id=ballot.id)
    browser.fill("governance.draw_lots", {"drawn": [str(ballot.options[0].id)]}, id=ballot.id)
    browser.fill(COUNTS, {"notes": "Drawn by Kari."}, id=ballot.id)
    assert ballot.options[0].drawn
    browser.fill(COUNTS, counts(4, 4, 2, 0), id=ballot.id)
    assert not ballot.options[0].drawn


@pytest.mark.parametrize(
    ("votes", "status"), [((9, 3, 0, 8), 422), ((1, 1, 0, 0), 422), ((2, 1, 1, 8), 302)]
)
def test_the_candidates_have_what_the_votes_for_any_of_them_allow(browser, election, votes, status):
    page = browser.fill(COUNTS, counts(*votes), id=election(2).id, expect=status)
    assert ("were for candidates" in page.text) is (status == 422)


def test_a_vote_is_entered_after_its_meeting(browser, session, election):
    ballot = election(1)
    ballot.state = BallotState.DRAFT
    browser.press("governance.ballot", "Announce the vote", id=ballot.id)
    browser.fill(COUNTS, counts(6, 4, 0, 0), id=ballot.id)
    assert (ballot.state, ballot.total_votes) == (BallotState.CLOSED, 10)
    assert session.scalars(select(OutgoingMail)).all() == []


def test_a_vote_that_got_the_counts_of_another_can_be_cancelled(browser, election):
    ballot, why = election(1), {"reason": "It was not held."}
    browser.fill(COUNTS, counts(6, 4, 0, 0), id=ballot.id)
    browser.send("governance.cancel_ballot", why, id=ballot.id, expect=409)
    browser.fill(COUNTS, counts(0, 0, 0, 0) | {"used": "0"}, id=ballot.id)
    browser.fill("governance.cancel_ballot", why, id=ballot.id)
    assert ballot.state is BallotState.CANCELLED


def sign_in_candidate(browser, make, ballot):
    """Sign in the second candidate, who chairs the assembly."""
    chair = make.BodySeat(body=ballot.body, person=ballot.options[1].person, role="chair")
    browser.sign_in(chair.person)


def test_a_chair_who_lost_does_not_empty_the_counts(browser, make, election):
    ballot = election(1)
    browser.fill(COUNTS, counts(6, 4, 0, 0), id=ballot.id)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    sign_in_candidate(browser, make, ballot)
    browser.send(COUNTS, counts(0, 0, 0, 0) | {"used": "0"}, id=ballot.id, expect=403)
    assert "Enter the counts" not in browser.get("governance.ballot", id=ballot.id).main.text


def test_a_chair_who_is_tied_enters_no_lots(browser, make, election):
    ballot = election(1)
    browser.fill(COUNTS, counts(5, 5, 0, 0), id=ballot.id)
    sign_in_candidate(browser, make, ballot)
    browser.send("governance.draw_lots", {"drawn": ballot.options[1].id}, id=ballot.id, expect=403)
    assert "Enter the lots" not in browser.get("governance.ballot", id=ballot.id).main.text


def test_a_chair_who_stands_cancels_only_a_draft(browser, make, election):
    ballot, why = election(1), {"reason": "It was not held."}
    sign_in_candidate(browser, make, ballot)
    browser.send("governance.cancel_ballot", why, id=ballot.id, expect=403)
    assert "Cancel the vote" not in browser.get("governance.ballot", id=ballot.id).main.text
    ballot.state = BallotState.DRAFT
    browser.fill("governance.cancel_ballot", why, id=ballot.id)


@pytest.mark.parametrize(
    ("state", "words"),
    [(BallotState.DRAFT, "not a candidate enters"), (BallotState.SCHEDULED, "so others count")],
)
def test_a_chair_who_stands_reads_that_others_count(browser, make, election, state, words):
    ballot = election(1)
    ballot.state = state
    assert words not in str(browser.get("governance.ballot", id=ballot.id))
    sign_in_candidate(browser, make, ballot)
    page = browser.get("governance.ballot", id=ballot.id)
    assert "you enter its counts" not in str(page)
    assert words in str(page)


def test_a_winner_whose_term_is_struck_out_waits_for_no_seat(browser, make, session, election, at):
    ballot = election(1)
    browser.fill(COUNTS, counts(6, 4, 0, 0), id=ballot.id)
    for _each in range(2):
        browser.sign_in(make.staff("membership"))
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    at(days(1))
    browser.sign_in(make.staff("membership"))
    for deed in ("governance.end_seat", "governance.strike_out_seat"):
        browser.send(deed, id=session.scalar(select(BodySeat.id)))
    assert "has no seat yet" not in browser.get("site.desk").main.text


def test_a_vote_that_is_entered_late_replaces_nothing_that_came_after_it(browser, make):
    ballot = make.ballot(secret=True, opens_at=days(-9), closes_at=days(-8))
    ballot.state = BallotState.DRAFT
    ballot.replaces = make.Resolution(body=ballot.body, decided_on=days(-2).date())
    browser.sign_in(make.staff("membership"))
    browser.press("governance.ballot", "Announce the vote", id=ballot.id, expect=409)


def test_lots_are_not_drawn_anew_after_the_protocol_is_certified(browser, make, election):
    ballot = election(1)
    browser.fill(COUNTS, counts(5, 5, 0, 0), id=ballot.id)
    first, second = ballot.options[:2]
    browser.fill("governance.draw_lots", {"drawn": first.id}, id=ballot.id)
    for _each in range(2):
        browser.sign_in(make.staff("membership"))
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.send("governance.draw_lots", {"drawn": second.id}, id=ballot.id, expect=409)
    assert (first.drawn, second.drawn) == (True, False)


@pytest.mark.parametrize("page", [COUNTS, LOTS])
def test_the_first_signature_stays_until_something_else_is_saved(browser, election, page):
    ballot = election(1)
    answers = {COUNTS: counts(5, 5, 0, 0), LOTS: {"drawn": ballot.options[0].id}}
    for step in (COUNTS, LOTS):
        browser.fill(step, answers[step], id=ballot.id)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.fill(page, answers[page], id=ballot.id)
    assert ballot.first_certified_by_id
    changed = {COUNTS: counts(4, 6, 0, 0), LOTS: {"drawn": ballot.options[1].id}}
    browser.fill(page, changed[page], id=ballot.id)
    assert ballot.first_certified_by_id is None


def test_an_older_form_does_not_replace_lots_unseen(browser, another_browser, make, election):
    ballot = election(1)
    first, second = ballot.options[:2]
    browser.fill(COUNTS, counts(5, 5, 0, 0), id=ballot.id)
    browser.get(LOTS, id=ballot.id)
    older = on_screen(browser) | {"drawn": str(second.id)}
    another_browser.sign_in(make.staff("membership"))
    another_browser.fill(LOTS, {"drawn": first.id}, id=ballot.id)
    page = browser.send(LOTS, older, id=ballot.id, expect=409)
    assert first.person.name in page.select_one(".theirs").text
    assert (first.drawn, second.drawn) == (True, False)
    browser.send(LOTS, on_screen(browser), id=ballot.id)
    assert (first.drawn, second.drawn) == (False, True)
