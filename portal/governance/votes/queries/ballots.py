"""Votes, and what was chosen in them."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import Select, and_, exists, func, or_, select, true
from sqlalchemy.orm import aliased, joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.bodies.queries.seats import not_over
from portal.governance.bodies.rules import first_moment
from portal.governance.meetings.rules import midnight_after
from portal.governance.votes.audit_actions import BallotAction
from portal.models import (
    Actor,
    AuditEvent,
    Ballot,
    BallotEntitlement,
    BallotOption,
    BallotState,
    BallotVote,
    Body,
    BodyKind,
    BodyMeeting,
    BodySeat,
    Person,
    PersonState,
)
from portal.platform.language import by_name, day_of, zone
from portal.platform.paging import Order, PageOfRows, page

#: So long the office is reminded of somebody who was elected and has no seat.
REMEMBERED = timedelta(days=90)
MOST_IN_MEETING = 50
NEWEST_FIRST = Order(Ballot.opens_at, Ballot.id, descending=True)
WITH_OPTIONS = selectinload(Ballot.options).options(
    joinedload(BallotOption.person), joinedload(BallotOption.organisation)
)


def ballots(mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of votes, those that open last first."""
    return page(Ballot.visible_to(actor), NEWEST_FIRST, mark)


def latest_ballots(*, actor: Actor, now: datetime) -> Sequence[Ballot]:
    """Return the votes that are open, and then those that open last."""
    is_open = and_(
        Ballot.state.in_((BallotState.SCHEDULED, BallotState.OPEN)),
        Ballot.opens_at <= now,
        Ballot.closes_at > now,
    )
    in_order = is_open.desc(), Ballot.opens_at.desc(), Ballot.id.desc()
    return db.session.scalars(Ballot.visible_to(actor).order_by(*in_order).limit(5)).all()


def secret_ballots(meeting: BodyMeeting, *, actor: Actor) -> Sequence[Ballot]:
    """Return the secret votes that are open at some time on the days of a meeting."""
    begins = first_moment(day_of(meeting.starts_at, zone()), zone=zone())
    rows = Ballot.visible_to(actor).where(
        Ballot.body_id == meeting.body_id,
        Ballot.secret,
        Ballot.state != BallotState.CANCELLED,
        Ballot.opens_at < midnight_after(meeting),
        Ballot.closes_at > begins,
    )
    in_order = rows.order_by(Ballot.opens_at, Ballot.id).limit(MOST_IN_MEETING)
    people = joinedload(Ballot.options).options(
        joinedload(BallotOption.person), joinedload(BallotOption.organisation)
    )
    whole = in_order.options(
        people, joinedload(Ballot.resolution), joinedload(Ballot.seats_body),
        joinedload(Ballot.first_certified_by), joinedload(Ballot.certified_by),
        joinedload(Ballot.replaces),
    )  # fmt: skip
    return db.session.scalars(whole).unique().all()


def ballot(id: UUID, *, actor: Actor) -> Ballot:
    """Find a vote with what can be chosen."""
    rows = Ballot.visible_to(actor).where(Ballot.id == id)
    return require_found(
        db.session.scalar(
            rows.options(
                WITH_OPTIONS, joinedload(Ballot.body), joinedload(Ballot.seats_body),
                joinedload(Ballot.resolution), joinedload(Ballot.first_certified_by),
                joinedload(Ballot.certified_by), joinedload(Ballot.replaces),
            )
        )
    )  # fmt: skip


def candidate(id: UUID, option_id: UUID, *, actor: Actor) -> BallotOption:
    """Find a candidate of an election."""
    election = ballot(id, actor=actor)
    return require_found(next((each for each in election.options if each.id == option_id), None))


def count_votes(ballot: Ballot) -> Mapping[BallotOption, int]:
    """Return how many votes each option has: as certified or entered, else counted now."""
    if any(option.votes is not None for option in ballot.options) or ballot.secret:
        return {option: option.votes or 0 for option in ballot.options}
    query = (
        select(BallotVote.option_id, func.sum(BallotVote.weight))
        .where(BallotVote.option_id.in_([option.id for option in ballot.options]))
        .group_by(BallotVote.option_id)
    )
    votes = {id: int(sum) for id, sum in db.session.execute(query)}
    return {option: votes.get(option.id, 0) for option in ballot.options}


def read_counts_afresh(ballot: Ballot) -> None:
    """Read the options again, once the vote is locked: somebody else may have entered counts."""
    options = select(BallotOption).where(BallotOption.ballot_id == ballot.id)
    db.session.scalars(options.execution_options(populate_existing=True)).all()


def select_unseated(*, now: datetime) -> Select[BallotOption]:
    """Select who was elected lately and got no seat, since the body had none that was empty."""
    stood = aliased(Person)  # a candidacy stays with an account that is merged
    seated = exists().where(
        BodySeat.body_id == Ballot.seats_body_id,
        BodySeat.person_id.in_((stood.id, Person.id)),
        BodySeat.votes,
        BodySeat.deputy_of_id.is_(None),
        or_(
            BodySeat.ends_at.is_(None),
            # The term that they had when they were elected again is not the one they won.
            and_(BodySeat.ends_at > Ballot.certified_at, BodySeat.created_at > Ballot.certified_at),
            BodySeat.created_at == Ballot.certified_at,  # given by the vote, even if struck out
        ),
    )
    return (
        select(BallotOption)
        .join(BallotOption.ballot)
        .join(Ballot.seats_body)
        .join(stood, BallotOption.person)
        .join(Person, Person.id == func.coalesce(stood.merged_into_id, stood.id))
        .where(Ballot.certified_at > now - REMEMBERED, BallotOption.elected, ~seated)
        .where(Body.dissolved_on.is_(None), Person.state == PersonState.ACTIVE)
    )


def unseated_winners(ballot: Ballot, *, now: datetime) -> Sequence[BallotOption]:
    """Return who was elected in a vote and has no seat yet."""
    if ballot.state is not BallotState.CERTIFIED or ballot.seats_body_id is None:
        return ()
    return db.session.scalars(select_unseated(now=now).where(Ballot.id == ballot.id)).all()


def was_announced(ballot: Ballot) -> bool:
    """Tell whether members could read of a vote, also if it is a draft again."""
    return ballot.state is not BallotState.DRAFT or was_scheduled_since(ballot, None)


def was_scheduled_since(ballot: Ballot, moment: datetime | None) -> bool:
    """Tell whether a vote was announced at or after a moment, or ever."""
    scheduled = exists().where(
        AuditEvent.at >= moment if moment else true(),
        AuditEvent.subject_type == Ballot.__tablename__,
        AuditEvent.subject_id == ballot.id,
        AuditEvent.action == BallotAction.SCHEDULED.value,
    )
    return bool(db.session.scalar(select(scheduled)))


def entitled_votes(id: UUID) -> int:
    """Return how many votes those have in all who may vote."""
    rows = select(func.sum(BallotEntitlement.weight)).where(BallotEntitlement.ballot_id == id)
    return db.session.scalar(rows) or 0


def assembly() -> Body | None:
    """Return the members' assembly, which every vote is of."""
    rows = select(Body).where(Body.kind == BodyKind.ASSEMBLY, Body.dissolved_on.is_(None))
    return db.session.scalar(rows.order_by(Body.created_at, Body.id).limit(1))


def elected_bodies() -> Sequence[Body]:
    """Return the bodies to which members can elect somebody, the board first."""
    rows = select(Body).where(Body.kind != BodyKind.ASSEMBLY, Body.dissolved_on.is_(None))
    bodies = db.session.scalars(rows.order_by(Body.id))
    return sorted(bodies, key=lambda body: (list(BodyKind).index(body.kind), by_name(body)))


def seats_run_out(
    body_id: UUID, person_id: UUID, *, since: datetime, now: datetime
) -> Sequence[BodySeat]:
    """Return somebody's seats in a body whose terms ran out since a moment: nobody ended them."""
    rows = select(BodySeat).filter_by(body_id=body_id, person_id=person_id, reason="")
    lately = rows.where(BodySeat.ends_at.between(since, now))
    return db.session.scalars(lately.order_by(BodySeat.starts_at)).all()


def live_seats(body_id: UUID, person_id: UUID, *, now: datetime) -> Sequence[BodySeat]:
    """Return the seats that somebody has in a body, or is to have."""
    rows = select(BodySeat).where(
        BodySeat.body_id == body_id, BodySeat.person_id == person_id, not_over(now=now)
    )
    return db.session.scalars(rows.order_by(BodySeat.starts_at).with_for_update()).all()
