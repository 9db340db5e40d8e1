"""What the office still drafts stands in nobody's copy of their data."""

from portal.models import BallotKind, BallotState, StrategyState
from tests.support.own_data import in_copy


def test_a_candidacy_is_there_once_the_election_is_no_draft(app, session, make):
    kari = make.Person()
    for state in (BallotState.DRAFT, BallotState.SCHEDULED):
        ballot = make.Ballot(
            kind=BallotKind.ELECTION, seats_body=make.Body(), state=state, title_en=state.value
        )
        make.BallotOption(ballot=ballot, answer="candidate", person=kari)
    session.commit()
    assert [row["title_en"] for row in in_copy(app, kari, "candidacies")] == ["scheduled"]


def test_an_action_is_there_once_its_strategy_is_adopted(app, session, make):
    kari = make.Person()
    draft = make.Strategy(state=StrategyState.DRAFT, resolution=None)
    make.StrategyAction(owner=kari, title_en="Drafted", aim__strategy=draft)
    make.StrategyAction(owner=kari, title_en="Adopted")
    session.commit()
    assert [row["title_en"] for row in in_copy(app, kari, "strategy_actions")] == ["Adopted"]
