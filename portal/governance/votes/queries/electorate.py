"""Who may vote, with how many votes, and who did."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from uuid import UUID

from sqlalchemy import RowMapping, Select, SelectBase, Subquery, cast, exists, func, null, select
from sqlalchemy.orm import aliased

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.bodies.queries.electorate import select_voting_members
from portal.governance.votes.queries.ballots import ballot as find_ballot
from portal.governance.votes.rules.results import Turnout
from portal.models import (
    Actor,
    AnySelect,
    Ballot,
    BallotDeputy,
    BallotEntitlement,
    BallotOption,
    BallotState,
    BallotVote,
    Membership,
    Organisation,
    Person,
)
from portal.platform.paging import Order, PageOfRows, page

Deputy, Voter = aliased(Person), aliased(Person)
Survivor = aliased(Organisation)
BY_NAME = Order(Organisation.name_key, Organisation.id)
#: States in which nobody wrote down yet who may vote.
BEFORE = (BallotState.DRAFT, BallotState.SCHEDULED)


@dataclass(frozen=True, kw_only=True)
class VotingRight:
    """That an organisation may vote, whom it named to do so, and whether it did."""

    ballot: Ballot
    organisation_id: UUID
    organisation_name: str
    slug: str
    weight: int
    deputy_id: UUID | None
    deputy_name: str
    voted_at: datetime | None
    voted_by_id: UUID | None
    voted_by: str


def select_electorate(ballot: Ballot) -> Select[UUID, int]:
    """Select the members in good standing on the record day, with their votes."""
    return select_voting_members(ballot.record_on)


def has_voters(ballot: Ballot) -> bool:
    """Tell whether any member has a vote on the record day, without a look at all of them."""
    anyone = select_electorate(ballot).with_only_columns(Membership.organisation_id).group_by(None)
    return db.session.scalar(anyone.limit(1)) is not None


def select_entitled(ballot: Ballot, among: SelectBase) -> Subquery:
    """Select what some organisations may do: as it was written down, else as it would be.

    Before a vote opens nothing is written down, and to look at all members would take seconds.
    """
    if ballot.state not in BEFORE:
        return (
            select(
                BallotEntitlement.organisation_id,
                BallotEntitlement.weight,
                BallotEntitlement.voted_at,
                BallotEntitlement.voted_by_id,
            )
            .where(BallotEntitlement.ballot_id == ballot.id)
            .where(BallotEntitlement.organisation_id.in_(among))
            .subquery()
        )
    nobody = {
        "voted_at": BallotEntitlement.voted_at.type,
        "voted_by_id": BallotEntitlement.voted_by_id.type,
    }
    return (
        select_electorate(ballot)
        .where(Membership.organisation_id.in_(among))
        .add_columns(*(cast(null(), kind).label(name) for name, kind in nobody.items()))
        .subquery()
    )


def select_rights(ballot: Ballot, among: SelectBase) -> AnySelect:
    """Select which of some organisations may vote, with their deputies and who voted for them."""
    entitled = select_entitled(ballot, among)
    of_ballot = (BallotDeputy.ballot_id == ballot.id) & (
        BallotDeputy.organisation_id == entitled.c.organisation_id
    )
    return (
        select(
            Organisation.id.label("organisation_id"),
            Organisation.display_name.label("organisation_name"),
            Organisation.slug,
            entitled.c.weight,
            entitled.c.voted_at,
            entitled.c.voted_by_id,
            Voter.name.label("voted_by"),
            Deputy.id.label("deputy_id"),
            Deputy.name.label("deputy_name"),
        )
        .join(entitled, entitled.c.organisation_id == Organisation.id)
        .outerjoin(BallotDeputy, of_ballot)
        .outerjoin(Deputy, Deputy.id == BallotDeputy.person_id)
        .outerjoin(Voter, Voter.id == entitled.c.voted_by_id)
        .order_by(Organisation.name_key, Organisation.id)
    )


def own_rights(ballot: Ballot, *, actor: Actor) -> Sequence[VotingRight]:
    """Return the organisations for which somebody is here: their own, and who named them."""
    naming = select(BallotDeputy.organisation_id).where(
        BallotDeputy.ballot_id == ballot.id, BallotDeputy.person_id == actor.id
    )
    own = select(Organisation.id).where(Organisation.id.in_(actor.organisation_ids))
    # For an OR of the two, PostgreSQL reads all organisations.
    rows = db.session.execute(select_rights(ballot, own.union(naming))).mappings()
    return [make_right(ballot, row) for row in rows]


def find_merged_voters(ballot: Ballot, among: Collection[UUID]) -> dict[str, str]:
    """Return, by name, which of some organisations voted as one that was merged into them since."""
    names = (
        select(Survivor.display_name, Organisation.display_name)
        .join_from(Organisation, Survivor, Survivor.id == Organisation.merged_into_id)
        .join(BallotEntitlement, BallotEntitlement.organisation_id == Organisation.id)
        .where(BallotEntitlement.ballot_id == ballot.id, BallotEntitlement.voted_at.is_not(None))
        .where(Organisation.merged_into_id.in_(among))
    )
    return dict(db.session.execute(names.order_by(Organisation.id)).all())


def make_right(ballot: Ballot, row: RowMapping) -> VotingRight:
    """Return what a row of `select_rights` says."""
    values = dict(row)
    values |= {name: values[name] or "" for name in ("voted_by", "deputy_name")}
    return VotingRight(ballot=ballot, **values)


def right(id: UUID, slug: str, *, actor: Actor) -> VotingRight:
    """Find the right of an organisation that somebody belongs to, or whose deputy they are."""
    rights = own_rights(find_ballot(id, actor=actor), actor=actor)
    return require_found(next((each for each in rights if each.slug == slug), None))


def turnout(ballot: Ballot) -> Turnout:
    """Return how many votes were used of how many; before it opens there are none."""
    used = ballot.used_votes
    if used is None and ballot.total_votes is not None and not ballot.secret:
        used = db.session.scalar(
            select(func.sum(BallotEntitlement.weight)).where(
                BallotEntitlement.ballot_id == ballot.id, BallotEntitlement.voted_at.is_not(None)
            )
        )
    return Turnout(total=ballot.total_votes or 0, used=used or 0, percent=ballot.quorum_percent)


def voters(ballot: Ballot, mark: str | None) -> PageOfRows:
    """Return a page of the organisations that may vote, by name."""
    may_vote = exists().where(
        BallotEntitlement.ballot_id == ballot.id,
        BallotEntitlement.organisation_id == Organisation.id,
    )
    result = page(select(Organisation.id, Organisation.name_key).where(may_vote), BY_NAME, mark)
    on_page = select(Organisation.id).where(Organisation.id.in_([row.id for row in result.rows]))
    return replace(result, rows=db.session.execute(select_rights(ballot, on_page)).all())


def choices(ballot: Ballot, organisation_ids: Sequence[UUID]) -> Mapping[UUID, list[BallotOption]]:
    """Return what some organisations chose."""
    options = {option.id: option for option in ballot.options}
    options_by_voter: dict[UUID, list[BallotOption]] = {id: [] for id in organisation_ids}
    rows = select(BallotVote.organisation_id, BallotVote.option_id).where(
        BallotVote.ballot_id == ballot.id, BallotVote.organisation_id.in_(organisation_ids)
    )
    for organisation_id, option_id in db.session.execute(rows):
        options_by_voter[organisation_id].append(options[option_id])
    return {
        id: sorted(each, key=lambda option: option.position)
        for id, each in options_by_voter.items()
    }


@dataclass(frozen=True, kw_only=True)
class CastVote:
    """What an organisation chose."""

    organisation_name: str
    weight: int
    chosen: Sequence[UUID]


def votes_cast(ballot: Ballot, *, most: int) -> Sequence[CastVote]:
    """Return who voted how, by name, so many at most."""
    voted = (
        select(Organisation.id, Organisation.display_name, BallotEntitlement.weight)
        .join(BallotEntitlement, BallotEntitlement.organisation_id == Organisation.id)
        .where(BallotEntitlement.ballot_id == ballot.id, BallotEntitlement.voted_at.is_not(None))
        .order_by(Organisation.name_key, Organisation.id)
        .limit(most)
    )
    rows = db.session.execute(voted).all()
    options_by_voter = choices(ballot, [row.id for row in rows])
    return [
        CastVote(
            organisation_name=row.display_name,
            weight=row.weight,
            chosen=[option.id for option in options_by_voter[row.id]],
        )
        for row in rows
    ]
