"""What a seat, a task or a candidacy lets somebody read ends at what is theirs."""

import pytest

from portal.models import BodyKind, GovernanceAudience
from tests.factories.base import days


def test_who_sees_to_one_resolution_does_not_read_that_of_another(browser, make):
    own, other = (make.FollowUp(resolution__audience=GovernanceAudience.BODY) for _ in range(2))
    browser.sign_in(own.owner)
    browser.get("governance.resolution", id=own.resolution.id)
    browser.get("governance.resolution", id=other.resolution.id, expect=404)


def test_a_seat_that_waits_for_a_successor_is_not_shown_to_another_company(browser, make):
    board, firm = make.Body(audience=GovernanceAudience.BODY), make.Organisation()
    seat = make.BodySeat(
        body=board, organisation=firm, ends_at=days(-1), reason="left", awaits_successor=True
    )
    browser.sign_in(make.colleague(make.Organisation()))
    browser.get("governance.hand_on_seat", id=seat.id, expect=404)


def test_who_only_sits_in_a_group_does_not_find_a_request_to_join_it(browser, make):
    asked = make.SeatRequest(body__kind=BodyKind.WORKING_GROUP)
    browser.sign_in(make.BodySeat(body=asked.body).person)
    browser.send("governance.accept_request", id=asked.id, expect=404)


def test_the_draft_of_a_vote_is_read_by_who_leads_its_body_alone(browser, make):
    draft = make.ballot("draft")
    for role, status in (("chair", 200), ("member", 404)):
        browser.sign_in(make.BodySeat(body=draft.body, role=role).person)
        browser.get("governance.ballot", id=draft.id, expect=status)


def test_somebody_from_outside_reads_only_the_election_in_which_they_stand(browser, make):
    election = {"kind": "election", "state": "scheduled", "seats_body_id": make.Body().id}
    own, other = (
        make.BallotOption(ballot=make.Ballot(**election), answer="candidate", person=make.Person())
        for _ in range(2)
    )
    browser.sign_in(own.person)
    browser.get("governance.ballot", id=own.ballot.id)
    browser.get("governance.ballot", id=other.ballot.id, expect=404)


@pytest.mark.both_databases
@pytest.mark.parametrize(
    ("reader", "reads"),
    [("stranger", []), ("account", []), ("member", ["Per Dahl"]),
     ("of_group", ["Per Dahl", "Takeover"])],
)  # fmt: skip
def test_a_public_strategy_names_owners_and_closed_groups_only_to_who_may_know_them(
    browser, make, reader, reads
):
    group = make.Body(name_en="Takeover", audience="body", kind="working_group")
    action = make.StrategyAction(
        aim__strategy=make.Strategy(audience="everybody"), body=group, owner__name="Per Dahl"
    )
    people = {
        "account": make.Person(),
        "member": make.colleague(make.voting_member()),
        "of_group": make.BodySeat(body=group).person,
    }
    if reader in people:
        browser.sign_in(people[reader])
    for page in (
        browser.get("governance.strategy"),
        browser.get("governance.strategy_action", id=action.id),
    ):
        assert [name for name in ("Per Dahl", "Takeover") if name in page.text] == reads


def test_whom_members_send_to_a_public_assembly_is_not_told_to_any_account(browser, make):
    assembly = make.Body(kind=BodyKind.ASSEMBLY, audience=GovernanceAudience.EVERYBODY)
    liv = make.colleague(make.voting_member(), name="Liv Moe")
    for reader, reads in ((make.colleague(make.voting_member()), True), (make.Person(), False)):
        browser.sign_in(reader)
        page = browser.get("governance.people_of_body", slug=assembly.slug)
        assert (liv.name in page.main.text) is reads
