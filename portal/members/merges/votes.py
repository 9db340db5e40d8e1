"""Open votes in a merge of organisations: nobody is left who could cast a second one."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, or_, select

from portal.extensions import db
from portal.models import Ballot, BallotEntitlement, BallotState, Organisation
from portal.models.members.merges import have_own_numbers


def select_same_company(organisation: Organisation) -> Select[UUID]:
    """Select an organisation and its earlier duplicates. One that it took over kept its number."""
    was_duplicate = and_(
        Organisation.merged_into_id == organisation.id, Organisation.number.is_(None)
    )
    return select(Organisation.id).where(or_(Organisation.id == organisation.id, was_duplicate))


def entitlement_stays(survivor: Organisation) -> ColumnElement[bool]:
    """Return which rights to vote stay: only an unused one in an open vote moves, as no second."""
    open_ballots = select(Ballot.id).where(Ballot.state == BallotState.OPEN)
    own = select(BallotEntitlement.ballot_id).where(
        BallotEntitlement.organisation_id.in_(select_same_company(survivor))
    )
    return or_(
        BallotEntitlement.voted_at.is_not(None),
        BallotEntitlement.ballot_id.not_in(open_ballots),
        BallotEntitlement.ballot_id.in_(own),
    )


def select_lapsing_votes(
    survivor: Organisation, duplicate: Organisation, *, now: datetime
) -> Select[BallotEntitlement]:
    """Select the unused votes in open ballots that would be a second one after the merge.

    Of a secret ballot nobody knows here who has voted.
    """
    vote = BallotEntitlement
    has_vote = select(vote.ballot_id).where(vote.organisation_id.in_(select_same_company(survivor)))
    second = (vote.organisation_id == duplicate.id) & vote.ballot_id.in_(has_vote)
    if not have_own_numbers(survivor, duplicate):  # one company, which may have voted as the other
        voted = select(vote.ballot_id).where(
            vote.organisation_id.in_(select_same_company(duplicate)), vote.voted_at.is_not(None)
        )
        second |= (vote.organisation_id == survivor.id) & vote.ballot_id.in_(voted)
    open_ballots = select(Ballot.id).where(
        Ballot.state == BallotState.OPEN, Ballot.closes_at > now, Ballot.secret.is_(False)
    )
    return select(vote).where(second, vote.voted_at.is_(None), vote.ballot_id.in_(open_ballots))


def lapse_second_votes(survivor: Organisation, duplicate: Organisation, *, now: datetime) -> None:
    """Take the votes that nobody may cast after the merge out of their ballots."""
    lapsing = select_lapsing_votes(survivor, duplicate, now=now)
    ballots = select(Ballot).where(
        Ballot.id.in_(lapsing.with_only_columns(BallotEntitlement.ballot_id))
    )
    for ballot in db.session.scalars(ballots.order_by(Ballot.id).with_for_update()).all():
        for entitlement in db.session.scalars(lapsing.filter_by(ballot_id=ballot.id)).all():
            ballot.total_votes = (ballot.total_votes or 0) - entitlement.weight
            db.session.delete(entitlement)
