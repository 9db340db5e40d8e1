"""What people read when a vote cannot be prepared, cast or counted as they asked."""

import pytest

from portal.governance.votes.service.candidates import MOST
from portal.models import Ballot, BallotDeputy, BallotKind, BallotOption, BallotState, BodyKind
from tests.factories.base import days
from tests.feature.governance.votes.conftest import end
from tests.support.open_forms import OpenForm
from tests.support.refusals import (
    change,
    count,
    error_at,
    keep_open,
    overtaken,
    typed_in,
)

NEW = {
    "title_en": "Higher fees",
    "text_en": "The fees rise by a tenth.",
    "record_on": f"{days(3):%Y-%m-%d}",
    "opens_at": f"{days(3):%Y-%m-%dT12:00}",
    "closes_at": f"{days(9):%Y-%m-%dT12:00}",
}


@pytest.fixture
def election(make):
    def of(candidates, **terms):
        ballot = make.Ballot(kind=BallotKind.ELECTION, seats_body=make.Body(), **terms)
        for n in range(1, candidates + 1):
            make.BallotOption(ballot=ballot, answer="candidate", person=make.Person(), position=n)
        make.BallotOption(ballot=ballot, answer="abstain", position=100)
        return ballot

    return of


@pytest.mark.parametrize(
    ("day", "sentence"),
    [
        (4, "Choose the day on which the vote opens, or an earlier one."),
        (-364, "Choose a day within the year before the vote opens."),
    ],
)
def test_the_record_day_lies_in_the_year_before_a_vote(office, session, make, day, sentence):
    make.Body(kind=BodyKind.ASSEMBLY)
    answers = NEW | {"record_on": f"{days(day):%Y-%m-%d}"}
    page = office.fill("governance.new_ballot", answers, expect=422)
    assert sentence in error_at(page, "record_on")
    assert typed_in(page).items() >= answers.items()
    assert count(session, Ballot) == 0


def test_no_vote_is_prepared_after_the_assembly_was_dissolved(office, session, make):
    assembly = make.Body(kind=BodyKind.ASSEMBLY)
    send = keep_open(office, "governance.new_ballot", NEW)
    office.send("governance.dissolve_body", slug=assembly.slug)
    refusal = send(409).main
    assert "There is no members’ assembly yet." in refusal.text
    assert NEW["text_en"] in refusal.text
    assert count(session, Ballot) == 0


def test_a_candidate_needs_an_account(office, session, election):
    answers = {"address": "nobody@film.example", "about_them": "She makes films."}
    ballot = election(0, state=BallotState.DRAFT)
    page = office.fill("governance.candidates", answers, id=ballot.id, expect=422)
    assert "We know nobody with this address." in error_at(page, "address")
    assert typed_in(page).items() >= answers.items()
    assert count(session, BallotOption) == 1


def test_nobody_stands_in_a_vote_on_a_resolution(office, session, make):
    ballot, answers = make.ballot("draft"), {"address": make.Person().email}
    opened = office.get("governance.candidates", id=ballot.id)
    assert "This is a vote on a resolution." in opened.main.text
    assert not opened.select("main form")
    page = office.send("governance.candidates", answers, id=ballot.id, expect=409)
    assert "This is a vote on a resolution. Nobody stands for election." in page.main.text
    assert count(session, BallotOption) == 3


def test_words_on_a_candidate_stay_when_the_election_was_announced(office, make, election):
    ballot = election(0, state=BallotState.DRAFT)
    typed = {"address": make.Person().email, "about_them": "She makes films."}
    form = OpenForm(office, "governance.candidates", typed, id=ballot.id)
    ballot.state = BallotState.SCHEDULED
    assert form.refusal().startswith("Members know of this vote.")


def test_the_last_place_on_the_list_is_given_and_no_more(office, session, make, election):
    ballot, form = election(MOST - 1, state=BallotState.DRAFT), "form:has(#address)"
    for status in (302, 409):
        answers = {"address": make.Person().email}
        page = office.fill("governance.candidates", answers, id=ballot.id, form=form, expect=status)
    assert "At most 100 people can stand for election." in page.main.text
    assert count(session, BallotOption) == MOST + 1


def test_a_member_votes_for_candidates_or_for_nobody(session, make, election, vote):
    member, ballot = make.voting_member(), election(2, seats=2, state=BallotState.SCHEDULED)
    page = vote(ballot, member, ballot.options[0].person, "abstain", expect=422)
    assert "Vote for candidates or for nobody, not for both." in error_at(page, "chosen")
    assert len(typed_in(page)["chosen"]) == 2
    vote(ballot, member, "abstain")  # the refused one has not used up their vote


def test_no_lots_are_entered_for_a_tie_that_is_corrected_at_that_moment(
    office, another_browser, make, election
):
    make.voting_member()
    make.voting_member()
    ballot = election(2, secret=True, state=BallotState.SCHEDULED)
    end(ballot)
    tie = {"used": "2", "votes_0": "1", "votes_1": "1", "votes_2": "0"}
    office.fill("governance.enter_counts", tie, id=ballot.id)
    send = keep_open(office, "governance.draw_lots", {"drawn": ballot.options[1].id}, id=ballot.id)
    another_browser.sign_in(make.staff("membership"))
    clear = {"votes_0": "2", "votes_1": "0"}
    correct = keep_open(another_browser, "governance.enter_counts", clear, id=ballot.id)
    assert "No lots have to be drawn." in overtaken(send, lambda: correct(302), expect=409).text
    assert not any(option.drawn for option in ballot.options)


def test_a_colleague_who_leaves_at_that_moment_is_not_made_deputy(browser, session, make):
    firm, ballot = make.voting_member(), make.ballot()
    role = make.Affiliation(organisation=firm, role="member")
    browser.sign_in(make.colleague(firm))
    answers = {"colleague": role.person_id}
    send = keep_open(browser, "governance.name_deputy", answers, id=ballot.id, slug=firm.slug)
    page = overtaken(send, lambda: change(session, role, ends_at=days(-0.01)), expect=422)
    assert "Choose a colleague." in error_at(page, "colleague")
    assert count(session, BallotDeputy) == 0


def test_no_outsider_is_made_deputy_when_that_is_forbidden_at_that_moment(browser, session, make):
    firm, ballot = make.voting_member(), make.ballot()
    terms = make.MembershipTerms(outside_deputies=True)
    answers = {"address": make.colleague(make.voting_member(), "representative").email}
    browser.sign_in(make.colleague(firm))
    send = keep_open(browser, "governance.name_deputy", answers, id=ballot.id, slug=firm.slug)
    page = overtaken(send, lambda: change(session, terms, outside_deputies=False), expect=422)
    assert "The statutes let only your own people vote for you." in error_at(page, "address")
    assert count(session, BallotDeputy) == 0
