"""Who may do what with votes of the members."""

from typing import Protocol
from uuid import UUID

from portal.models import PORTAL, Actor, Ballot, BallotOption, BallotState, StaffRole


class VotingRight(Protocol):
    """That an organisation may vote, and whom it named to do so."""

    @property
    def organisation_id(self) -> UUID:
        """Whose vote it is."""

    @property
    def deputy_id(self) -> UUID | None:
        """The deputy for this vote."""


def membership_staff(actor: Actor) -> bool:
    """Staff who look after members."""
    return actor.works_on(StaffRole.MEMBERSHIP)


def manages_ballot(actor: Actor, ballot: Ballot) -> bool:
    """Staff who look after members, and those who lead the assembly."""
    return membership_staff(actor) or actor.leads(ballot.body_id)


def manages_candidate(actor: Actor, option: BallotOption) -> bool:
    """Those who run the election."""
    return manages_ballot(actor, option.ballot)


def certifies_ballot(actor: Actor, ballot: Ballot) -> bool:
    """Those who run the vote, except its candidates."""
    return manages_ballot(actor, ballot) and actor.id not in {
        each.person_id for each in ballot.options
    }


def cancels_ballot(actor: Actor, ballot: Ballot) -> bool:
    """Those who run the vote; its candidates only while it is a draft."""
    if ballot.state is BallotState.DRAFT:
        return manages_ballot(actor, ballot)
    return certifies_ballot(actor, ballot)


def reads_voters(actor: Actor, ballot: Ballot) -> bool:
    """Those who run the vote; once it is certified, also members, staff and whoever has a seat."""
    return ballot.state is BallotState.CERTIFIED or manages_ballot(actor, ballot)


def names_deputy(actor: Actor, right: VotingRight) -> bool:
    """Representatives and administrators of the organisation."""
    return actor.represents(right.organisation_id)


def casts_vote(actor: Actor, right: VotingRight) -> bool:
    """Those who may bind the organisation, and the deputy whom it named."""
    return names_deputy(actor, right) or is_deputy(actor, right)


def is_deputy(actor: Actor, right: VotingRight) -> bool:
    """The deputy, while they belong to the organisation or represent another."""
    member = actor.belongs_to(right.organisation_id) or bool(actor.represented_ids)
    return actor.id == right.deputy_id and member


def is_the_portal(actor: Actor, _ballot: Ballot) -> bool:
    """Nobody: what a date demands, the portal does."""
    return actor is PORTAL
