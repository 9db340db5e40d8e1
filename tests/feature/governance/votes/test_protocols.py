"""The protocol of a vote as a document: what was counted, who voted how, who certified it."""

import pytest

from portal.governance.votes import jobs, protocols
from portal.models import BallotAnswer, BallotKind, BallotState
from tests.factories.base import days


@pytest.fixture
def certified_protocol(browser, make, monkeypatch):
    """Let two certify a vote that is over, and return what its document is printed from."""

    def read(ballot):
        for name in ("Ada", "Bo"):
            browser.sign_in(make.staff("membership", name=name))
            browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
        printed = []
        monkeypatch.setattr(
            protocols, "write_pdf", lambda *given, at: printed.append(given[2]) or b""
        )
        browser.get("governance.protocol_document", id=ballot.id)
        return printed[0]

    return read


def test_it_names_who_voted_how_and_the_two_who_certified(browser, make, certified_protocol):
    make.MembershipTerms(votes_counted="by_tier")
    strime = make.voting_member(votes=2, display_name="Strime")
    alta = make.voting_member(display_name="Alta")
    make.voting_member(display_name="Silent")
    ballot = make.ballot()
    for member, option in zip((strime, alta), ballot.options, strict=False):
        browser.sign_in(make.colleague(member))
        browser.fill("governance.cast_vote", {"chosen": option.id}, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    protocol = certified_protocol(ballot)
    _result, voters = protocol["parts"]
    assert [column["cells"] for column in voters["columns"]] == [
        ["Alta", "Strime"], ["1", "2"], ["Against", "In favour"],
    ]  # fmt: skip
    assert [line.partition(",")[0] for line in protocol["gaps"]] == ["Ada", "Bo"]


def test_that_of_a_secret_vote_has_its_counts_and_names_no_voter(browser, make, certified_protocol):
    for _member in range(3):
        make.voting_member()
    ballot = make.ballot(secret=True)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    browser.sign_in(make.staff("membership"))
    counts = {"votes_0": "2", "votes_1": "1", "votes_2": "0", "used": "3", "notes": "Cai counted."}
    browser.fill("governance.enter_counts", counts, id=ballot.id)
    protocol = certified_protocol(ballot)
    [result] = protocol["parts"]
    numbers = {row["name"]: row["value"] for row in result["numbers"]}
    assert (numbers["In favour"], numbers["Against"], numbers["Votes cast"]) == ("2", "1", "3")
    assert "Cai counted." in protocol["comment"]


def test_it_sets_the_marks_of_the_proposal_and_says_that_too_few_voted(make, certified_protocol):
    make.voting_member()
    ballot = make.ballot(text_en="**No** fee.", quorum_percent=50, record_on=days(0).date())
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    protocol = certified_protocol(ballot)
    assert protocol["text"][0]["words"][0] == {"text": "No", "strong": True, "emphasised": False}
    assert protocol["parts"][0]["numbers"][-1]["value"] == protocols.TOO_FEW


def test_it_says_between_whom_lots_decide(browser, make, monkeypatch, certified_protocol):
    ballot = make.Ballot(
        kind=BallotKind.ELECTION, seats_body=make.Body(), state=BallotState.SCHEDULED
    )
    candidates = [
        make.BallotOption(ballot=ballot, answer=BallotAnswer.CANDIDATE, person=person)
        for person in (make.Person(name="Ada"), make.Person(name="Bo"))
    ]
    for option, member in [(option, make.voting_member()) for option in candidates]:
        browser.sign_in(make.colleague(member))
        browser.fill("governance.cast_vote", {"chosen": option.id}, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    printed = []
    monkeypatch.setattr(protocols, "write_pdf", lambda *given, at: printed.append(given[2]) or b"")
    browser.sign_in(make.staff("membership"))
    browser.get("governance.protocol_document", id=ballot.id)
    assert printed[0]["parts"][0]["numbers"][-1] == {"name": "Lots decide", "value": "Ada; Bo"}
    assert printed[0]["draft"] == protocols.NOT_CERTIFIED
    browser.fill("governance.draw_lots", {"drawn": candidates[0].id}, id=ballot.id)
    protocol = certified_protocol(ballot)
    numbers = {row["name"]: row["value"] for row in protocol["parts"][0]["numbers"]}
    assert (numbers["Elected"], numbers["Lots were drawn between"]) == ("Ada", "Ada; Bo")
    assert (numbers["Elected to"], protocol["draft"]) == (ballot.seats_body.name_en, "")


def test_too_many_voters_are_named_on_the_page_alone(
    browser, make, monkeypatch, certified_protocol
):
    monkeypatch.setattr(protocols, "MOST_NAMED", 0)
    member, ballot = make.voting_member(display_name="Strime"), make.ballot()
    browser.sign_in(make.colleague(member))
    chosen = {"chosen": ballot.options[0].id}
    browser.fill("governance.cast_vote", chosen, id=ballot.id, slug=member.slug)
    ballot.opens_at, ballot.closes_at = days(-8), days(-1)
    _result, voters = certified_protocol(ballot)["parts"]
    assert "They stand on the page of the protocol." in voters["numbers"][0]["name"]
    browser.get("governance.protocol_document", id=ballot.id)
    assert "Strime" in browser.get("governance.protocol", id=ballot.id).main.text


def test_the_page_names_no_first_certifier_who_counts_no_more(browser, make):
    make.voting_member()
    ballot, first = make.ballot(), make.staff("membership", name="Ada")
    ballot.closes_at = days(-0.01)
    browser.sign_in(first)
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    browser.sign_in(make.staff("administrator", name="Bo"))
    browser.press("members.staff_person", "Block", id=first.id)
    assert "Ada has certified" not in browser.get("governance.ballot", id=ballot.id).main.text
    browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    page = browser.get("governance.ballot", id=ballot.id)
    assert "Ada may not decide about this any more" in page.text
    assert "Bo has certified" in page.main.text


@pytest.mark.parametrize(("names", "named"), [(["Ada"], ["Nobody yet"]), (["Ada", "Bo"],) * 2])
def test_it_names_a_blocked_first_certifier_only_once_two_have_certified(
    browser, make, monkeypatch, names, named
):
    make.voting_member()
    ballot, people = make.ballot(), [make.staff("membership", name=name) for name in names]
    ballot.closes_at = days(-0.01)
    for person in people:
        browser.sign_in(person)
        browser.press("governance.ballot", "Certify the protocol", id=ballot.id)
    printed = []
    monkeypatch.setattr(protocols, "write_pdf", lambda *given, at: printed.append(given[2]) or b"")
    browser.sign_in(make.staff("administrator"))
    browser.get("governance.protocol_document", id=ballot.id)
    browser.press("members.staff_person", "Block", id=people[0].id)
    browser.get("governance.protocol_document", id=ballot.id)
    assert [[line.partition(",")[0] for line in each["gaps"]] for each in printed] == [names, named]


def test_members_without_votes_are_not_said_to_be_out_of_standing(app, office, make):
    make.voting_member(votes=0)
    ballot = make.ballot()
    assert "drawn up when the vote opens" in office.get("governance.protocol", id=ballot.id).text
    with app.app_context():
        jobs.open_and_close()
    page = office.get("governance.protocol", id=ballot.id)
    assert "no member with a vote was in good standing" in page.text
