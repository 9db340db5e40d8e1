"""Who can vote for an organisation when those who may bind it do not."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, Select, exists, select
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.governance.votes.queries.electorate import select_entitled
from portal.models import (
    Affiliation,
    Ballot,
    BallotDeputy,
    BallotEntitlement,
    BallotState,
    MembershipTerms,
    Organisation,
    Person,
    PersonState,
)
from portal.platform.auth.roles import in_force
from portal.platform.organisations import BINDING, MOST_PEOPLE, select_affiliated


def deputy(ballot_id: UUID, organisation_id: UUID) -> BallotDeputy | None:
    """Return the deputy of an organisation for a vote."""
    return db.session.scalar(
        select(BallotDeputy).where(
            BallotDeputy.ballot_id == ballot_id, BallotDeputy.organisation_id == organisation_id
        )
    )


def deputies_in(ballot: Ballot) -> Sequence[BallotDeputy]:
    """Return all who were named for a vote."""
    rows = select(BallotDeputy).where(BallotDeputy.ballot_id == ballot.id)
    whole = rows.options(joinedload(BallotDeputy.organisation), joinedload(BallotDeputy.person))
    return db.session.scalars(whole.order_by(BallotDeputy.id)).all()


def has_voted() -> ColumnElement[bool]:
    """Return what is true of a deputy whose organisation has used its vote."""
    return exists().where(
        BallotEntitlement.ballot_id == BallotDeputy.ballot_id,
        BallotEntitlement.organisation_id == BallotDeputy.organisation_id,
        BallotEntitlement.voted_at.is_not(None),
    )


def finished_deputies_of(person_id: UUID) -> Sequence[BallotDeputy]:
    """Return for which organisations somebody was to vote, of those that have voted."""
    rows = select(BallotDeputy).where(BallotDeputy.person_id == person_id, has_voted())
    return db.session.scalars(rows.order_by(BallotDeputy.id)).all()


def deputies_of(person_id: UUID, *, now: datetime) -> Sequence[BallotDeputy]:
    """Return for which organisations somebody is to vote, of those that have not voted."""
    rows = select_yet_to_vote(now=now).where(BallotDeputy.person_id == person_id)
    return db.session.scalars(rows).all()


def outside_deputies(*, now: datetime) -> Sequence[BallotDeputy]:
    """Return who is to vote for an organisation that they do not belong to."""
    belongs = exists().where(
        Affiliation.person_id == BallotDeputy.person_id,
        Affiliation.organisation_id == BallotDeputy.organisation_id,
        *in_force(Affiliation, now=now),
    )
    return db.session.scalars(select_yet_to_vote(now=now).where(~belongs)).all()


def select_yet_to_vote(*, now: datetime) -> Select[BallotDeputy]:
    """Select the deputies in votes that are not over, of organisations that have not voted."""
    runs = Ballot.state.in_((BallotState.SCHEDULED, BallotState.OPEN)) & (Ballot.closes_at > now)
    return (
        select(BallotDeputy)
        .join(BallotDeputy.ballot)
        .where(runs | (Ballot.state == BallotState.DRAFT), ~has_voted())  # a draft gets new days
        .order_by(BallotDeputy.id)
    )


def roles_of_deputies(organisation_id: UUID) -> Sequence[Affiliation]:
    """Return the roles in an organisation of people whom anybody has named as a deputy."""
    rows = select(Affiliation).where(
        Affiliation.organisation_id == organisation_id,
        Affiliation.ends_at.is_(None),
        exists().where(BallotDeputy.person_id == Affiliation.person_id),
    )
    return db.session.scalars(rows.order_by(Affiliation.id)).all()


def represents_any(person_id: UUID, *, voting_in: Ballot | None = None, now: datetime) -> bool:
    """Tell whether somebody may bind an organisation now, perhaps one that has a vote."""
    binding = select(Affiliation.organisation_id).where(
        Affiliation.person_id == person_id,
        Affiliation.role.in_(BINDING),
        *in_force(Affiliation, now=now),
    )
    if voting_in:
        # A vote that was cast before a merge stays with the duplicate.
        merged = select(Organisation.id).where(Organisation.merged_into_id.in_(binding))
        binding = select(select_entitled(voting_in, binding.union(merged)).c.organisation_id)
    return db.session.scalar(binding.limit(1)) is not None


def colleagues(organisation_id: UUID, *, now: datetime) -> Sequence[Row[UUID, str, str]]:
    """Return the people of an organisation who do not vote for it anyway.

    Their addresses are for those who represent it, who see them whatever was chosen.
    """
    people = select_affiliated(organisation_id, now=now).where(
        Person.state == PersonState.ACTIVE, Affiliation.role.not_in(BINDING)
    )
    columns = people.with_only_columns(Person.id, Person.name, Person.email)
    return db.session.execute(columns.limit(MOST_PEOPLE)).all()


def allows_outside_deputies() -> bool:
    """Tell whether the statutes let another member's representative vote."""
    return bool(db.session.scalar(select(MembershipTerms.outside_deputies)))


def outside_deputy(ballot: Ballot, address: str, *, now: datetime) -> Person | None:
    """Find who has an address and represents a member that may vote."""
    query = select(Person).where(
        Person.email == address, Person.state == PersonState.ACTIVE, Person.verified_at.is_not(None)
    )
    person = db.session.scalar(query)
    return person if person and represents_any(person.id, voting_in=ballot, now=now) else None
