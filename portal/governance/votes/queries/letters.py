"""Whom the portal writes to about votes, and when."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, exists, func, or_, select
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.governance.votes.queries.electorate import select_electorate
from portal.governance.votes.rules import ballots as rules
from portal.models import (
    Affiliation,
    Ballot,
    BallotDeputy,
    BallotEntitlement,
    BallotOption,
    BallotState,
    Membership,
    Organisation,
    Person,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_asked, is_notified
from portal.platform.auth.roles import in_force
from portal.platform.organisations import BINDING

#: So many organisations are written to in one transaction.
AT_ONCE = 100


def ballots_to_turn(*, now: datetime) -> Sequence[UUID]:
    """Return the votes that open or close now."""
    opens = (Ballot.state == BallotState.SCHEDULED) & (Ballot.opens_at <= now)
    closes = (Ballot.state == BallotState.OPEN) & (Ballot.closes_at <= now - rules.STILL_ARRIVING)
    return db.session.scalars(select(Ballot.id).where(or_(opens, closes))).all()


def open_ballots(*, now: datetime) -> Sequence[Ballot]:
    """Return the votes that people can cast now."""
    rows = select(Ballot).where(
        Ballot.state == BallotState.OPEN, Ballot.closes_at > now, Ballot.secret.is_(False)
    )
    return db.session.scalars(rows.order_by(Ballot.closes_at, Ballot.id)).all()


def entitlements_to_write(ballot: Ballot, *, reminding: bool) -> Sequence[BallotEntitlement]:
    """Return some of those who were not written to yet and have not voted, locked."""
    sent = BallotEntitlement.reminded_at if reminding else BallotEntitlement.written_at
    rows = (
        select(BallotEntitlement)
        .where(BallotEntitlement.ballot_id == ballot.id, sent.is_(None))
        .where(BallotEntitlement.voted_at.is_(None))
        .order_by(BallotEntitlement.organisation_id)
        .limit(AT_ONCE)
        .options(joinedload(BallotEntitlement.organisation, innerjoin=True))
    )
    return db.session.scalars(rows.with_for_update(of=BallotEntitlement)).all()


def voters_of(
    ballot: Ballot, organisation_ids: Sequence[UUID], *, now: datetime
) -> Mapping[UUID, dict[UUID, Person]]:
    """Return who may vote for some organisations and may be written to, by organisation."""
    binding = (
        select(Affiliation.organisation_id, Person)
        .join(Person, Person.id == Affiliation.person_id)
        .where(Affiliation.organisation_id.in_(organisation_ids), Affiliation.role.in_(BINDING))
        .where(Affiliation.starts_at <= now)
        .where(or_(Affiliation.ends_at.is_(None), Affiliation.ends_at > now), *is_asked())
    )
    deputies = (
        select(BallotDeputy.organisation_id, Person)
        .join(Person, Person.id == BallotDeputy.person_id)
        .where(BallotDeputy.ballot_id == ballot.id)
        .where(BallotDeputy.organisation_id.in_(organisation_ids), *is_asked())
    )
    voters: defaultdict[UUID, dict[UUID, Person]] = defaultdict(dict)
    for rows in (binding, deputies):
        for organisation_id, person in db.session.execute(rows):
            voters[organisation_id][person.id] = person
    return voters


def organisations_with_deputy(ballot: Ballot, among: Sequence[UUID]) -> Sequence[UUID]:
    """Return which of some organisations have named a deputy for a vote."""
    rows = select(BallotDeputy.organisation_id).where(
        BallotDeputy.ballot_id == ballot.id, BallotDeputy.organisation_id.in_(among)
    )
    return db.session.scalars(rows).all()


def select_voters(ballot: Ballot, *, now: datetime) -> Select[Person]:
    """Select who may vote or stands for election, also where the vote has not opened."""
    entitled = (
        select(func.coalesce(Organisation.merged_into_id, Organisation.id))
        .join_from(BallotEntitlement, Organisation, BallotEntitlement.organisation)
        .where(BallotEntitlement.ballot_id == ballot.id)
    )
    if ballot.total_votes is None:
        entitled = select_electorate(ballot).with_only_columns(Membership.organisation_id)
    binds = exists().where(
        Affiliation.person_id == Person.id,
        Affiliation.role.in_(BINDING),
        Affiliation.organisation_id.in_(entitled),
        *in_force(Affiliation, now=now),
    )
    stands_in = exists().where(
        BallotDeputy.person_id == Person.id, BallotDeputy.ballot_id == ballot.id
    )
    is_named = and_(or_(stands_in, stands_for_election(ballot)), *is_notified())
    return select(Person).where(or_(and_(binds, *is_asked()), is_named))


def count_unreached(ballot: Ballot, *, now: datetime) -> int:
    """Count those who may vote or stand and whose letters are known to come back."""
    people = select_voters(ballot, now=now).where(~is_reachable())
    return db.session.scalars(people.with_only_columns(func.count(Person.id))).one()


def stands_for_election(ballot: Ballot) -> ColumnElement[bool]:
    """Return the condition for the candidates in an election."""
    return exists().where(BallotOption.person_id == Person.id, BallotOption.ballot_id == ballot.id)


def candidates_to_write(ballot: Ballot) -> Sequence[Person]:
    """Return the candidates that can be written to."""
    query = select(Person).where(stands_for_election(ballot), *is_notified())
    return db.session.scalars(query.order_by(Person.id)).all()
