"""Votes that wait for somebody: to be cast, or to be certified."""

from datetime import datetime

from sqlalchemy import exists, or_, select

from portal.core.wording import N_, Bilingual, Sentence
from portal.governance.desk_query import DeskLineKind, DeskQuery, DeskRow, columns
from portal.governance.votes import policy
from portal.governance.votes.queries.ballots import select_unseated
from portal.models import (
    Actor,
    Ballot,
    BallotDeputy,
    BallotEntitlement,
    BallotOption,
    BallotState,
    Body,
    Organisation,
    Person,
)
from portal.web.panels import DeskItem

NO_EMPTY_SEAT = N_(
    "“%(body)s” had no empty seat. Hand on the seat of whoever leaves, or their own. Appoint them"
    " if one is empty by now."
)
OF_BALLOT = {"id": Ballot.id, "name_en": Ballot.title_en, "name_nb": Ballot.title_nb}


def votes_to_cast(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the open votes that the organisations of somebody have not used."""
    if not (actor.standings or actor.seats):
        return None
    as_deputy = select(BallotDeputy.organisation_id).where(
        BallotDeputy.ballot_id == BallotEntitlement.ballot_id, BallotDeputy.person_id == actor.id
    )
    if not actor.represented_ids:  # only who represents a member stands in for another
        as_deputy = as_deputy.where(BallotDeputy.organisation_id.in_(actor.organisation_ids))
    mine = or_(
        BallotEntitlement.organisation_id.in_(actor.represented_ids),
        BallotEntitlement.organisation_id.in_(as_deputy),
    )
    # Not tied to a vote, so that the database starts from these few rows, not from all members.
    ever = select(BallotDeputy.organisation_id).where(BallotDeputy.person_id == actor.id)
    few = ever.union(select(Organisation.id).where(Organisation.id.in_(actor.represented_ids)))
    query = select(*columns(text=Organisation.display_name, at=Ballot.closes_at, **OF_BALLOT))
    return (
        query.select_from(Ballot)
        .join(BallotEntitlement, BallotEntitlement.ballot_id == Ballot.id)
        .join(Organisation, Organisation.id == BallotEntitlement.organisation_id)
        .where(Ballot.state == BallotState.OPEN, Ballot.closes_at > now, Ballot.secret.is_(False))
        .where(BallotEntitlement.voted_at.is_(None), mine)
        .where(BallotEntitlement.organisation_id.in_(few))
    )


def vote_to_cast(row: DeskRow) -> DeskItem:
    """Point to a vote that an organisation has not used."""
    values = {"title": Bilingual.of(row, "name"), "organisation": row.text}
    return DeskItem(
        title=Sentence(N_("Vote on “%(title)s”"), values),
        why=Sentence(N_("%(organisation)s has not voted yet."), values),
        endpoint="governance.ballot",
        values={"id": row.id},
        due=row.at,
    )


def votes_to_certify(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select the votes that are over, and that somebody could certify."""
    led = [id for id in actor.body_ids if actor.leads(id)]
    if not policy.membership_staff(actor) and not led:
        return None
    stands = exists().where(BallotOption.ballot_id == Ballot.id, BallotOption.person_id == actor.id)
    query = select(*columns(at=Ballot.closes_at, **OF_BALLOT)).where(
        Ballot.state.in_([BallotState.OPEN, BallotState.CLOSED]),
        Ballot.closes_at <= now,
        ~stands,
        or_(Ballot.first_certified_by_id.is_(None), Ballot.first_certified_by_id != actor.id),
    )
    return query if policy.membership_staff(actor) else query.where(Ballot.body_id.in_(led))


def vote_to_certify(row: DeskRow) -> DeskItem:
    """Point to a vote whose protocol is to be certified."""
    return DeskItem(
        title=Sentence(N_("Certify the vote on “%(title)s”"), {"title": Bilingual.of(row, "name")}),
        why=Sentence(N_("It is closed. Two people certify its protocol.")),
        endpoint="governance.ballot",
        values={"id": row.id},
        since=row.at,
    )


def elected_without_seat(*, actor: Actor, now: datetime) -> DeskQuery | None:
    """Select who was elected to a body that had no empty seat."""
    if not policy.membership_staff(actor):
        return None
    labels = {"slug": Body.slug, "name_en": Body.name_en, "name_nb": Body.name_nb}
    row_columns = columns(person=Person.name, at=Ballot.certified_at, **labels)
    return select_unseated(now=now).with_only_columns(*row_columns)


def elected_person(row: DeskRow) -> DeskItem:
    """Point to the body in which somebody is to get a seat."""
    values = {"name": row.person, "body": Bilingual.of(row, "name")}
    return DeskItem(
        title=Sentence(N_("%(name)s was elected and has no seat yet"), values),
        why=Sentence(NO_EMPTY_SEAT, values),
        endpoint="governance.body",
        values={"slug": row.slug},
        since=row.at,
    )


PARTS = (
    DeskLineKind(key="vote_to_cast", rows=votes_to_cast, line=vote_to_cast),
    DeskLineKind(key="vote_to_certify", rows=votes_to_certify, line=vote_to_certify),
    DeskLineKind(key="elected_without_seat", rows=elected_without_seat, line=elected_person),
)
