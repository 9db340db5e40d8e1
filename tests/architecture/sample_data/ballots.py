"""Votes of the members in every state that somebody can do something about."""

from typing import Any

from portal.models import (
    Ballot,
    BallotAnswer,
    BallotDeputy,
    BallotEntitlement,
    BallotKind,
    BallotState,
    BallotVote,
    BodyKind,
)
from tests import factories
from tests.architecture.sample_data.rows import put
from tests.factories.base import days

OVER = {"opens_at": days(-9), "closes_at": days(-2), "total_votes": 5}


def make(everybody: dict[str, Any], own: dict[str, Any], bodies: dict[str, Any]) -> dict[str, Any]:
    """Make it all; return it by name."""
    assembly = factories.Body(slug="assembly", kind=BodyKind.ASSEMBLY)
    firm, host = own["own_row"], everybody["administrator"]
    given: dict[str, Any] = {"body": assembly}
    drafted = election(everybody, bodies["board_row"], **given)
    tied = election(
        everybody, bodies["board_row"], state=BallotState.CLOSED, used_votes=4, **OVER, **given
    )
    for option in tied.options:
        option.votes = 2 if option.person_id else 0
    later = {"opens_at": days(3), "closes_at": days(9)}
    made = {
        "ballot_ready": factories.ballot("draft", **later, **given),
        "ballot_draft": drafted,
        "ballot_candidate": drafted.options[0],
        "ballot_soon": factories.ballot("scheduled", **later, **given),
        "ballot_open": factories.ballot(
            "open", total_votes=1, replaces=factories.Resolution(body=assembly), **given
        ),
        "ballot_closed": factories.ballot("closed", **OVER, **given),
        "ballot_meeting": factories.ballot("closed", secret=True, **OVER, **given),
        "ballot_tied": tied,
        "ballot_drawn": tied.options[0],
        "ballot_done": factories.ballot(
            "certified", used_votes=1, certified_at=days(-1), certified_by_id=host.id,
            first_certified_at=days(-1), first_certified_by_id=everybody["deputy"].id, **OVER,
            **given,
        ),
    }  # fmt: skip
    made["assembly_meeting"] = factories.BodyMeeting(body=assembly)
    factories.AgendaItem(meeting=made["assembly_meeting"])
    factories.MemberAttendance(meeting=made["assembly_meeting"], organisation=firm)
    put(BallotEntitlement(ballot_id=made["ballot_open"].id, organisation_id=firm.id, weight=1))
    for name in ("ballot_closed", "ballot_done"):
        cast(made[name], firm, host)
    put(
        BallotDeputy(
            ballot=made["ballot_soon"], organisation=firm, person=own["colleague"],
            named_by_id=host.id,
        )
    )  # fmt: skip
    return made | {"ballot_option": made["ballot_open"].options[0]}


def election(everybody: dict[str, Any], elected_to: Any, **more: Any) -> Ballot:
    """Make an election in which two people stand for one seat."""
    made = factories.Ballot(kind=BallotKind.ELECTION, seats_body=elected_to, **more)
    for name in ("member", "foreign"):
        factories.BallotOption(
            ballot=made, answer=BallotAnswer.CANDIDATE, person=everybody[name], about="Knows it."
        )
    factories.BallotOption(ballot=made)
    return made


def cast(ballot: Ballot, firm: Any, person: Any) -> None:
    """Let an organisation have voted for the resolution."""
    given = {"ballot_id": ballot.id, "organisation_id": firm.id, "weight": 1}
    put(BallotEntitlement(**given, voted_at=days(-3), voted_by_id=person.id))
    put(BallotVote(**given, option_id=ballot.options[0].id))
