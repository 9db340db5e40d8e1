"""Successions: opened when a role's holder cannot be reached, closed when it is filled."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import ColumnElement, select

from portal.extensions import db
from portal.members.organisations.mails import successions
from portal.members.organisations.workflow import SUCCESSION
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    Organisation,
    Person,
    PersonState,
    Succession,
    SuccessionCause,
    SuccessionState,
)
from portal.models.members.addresses import is_reachable
from portal.models.members.people import is_notified
from portal.platform import mail

#: Which roles a role covers: administrators may do all that representatives may.
COVERS = {
    AffiliationRole.ADMINISTRATOR: (AffiliationRole.ADMINISTRATOR, AffiliationRole.REPRESENTATIVE),
    AffiliationRole.REPRESENTATIVE: (AffiliationRole.REPRESENTATIVE,),
    AffiliationRole.MEMBER: (),
}


def require_successor(row: Affiliation, *, cause: SuccessionCause, now: datetime) -> None:
    """Open a succession for a representative, or for the last administrator."""
    if row.role is AffiliationRole.MEMBER:
        return
    organisation = select(Organisation.id).where(Organisation.id == row.organisation_id)
    db.session.execute(organisation.with_for_update())
    keepers = reachable_administrators(row)
    if row.role is AffiliationRole.ADMINISTRATOR and keepers:
        return
    succession = open_succession(row)
    if succession is None:
        succession = Succession(
            organisation_id=row.organisation_id,
            person_id=row.person_id,
            role=row.role,
            cause=cause,
            created_at=now,
        )
        db.session.add(succession)
        db.session.flush()
        mail.queue(*successions.successor_needed(succession, keepers))
    # The role that somebody left stays empty, whatever becomes of a block.
    if cause is SuccessionCause.LEFT or succession.cause is not SuccessionCause.LEFT:
        succession.role, succession.cause = row.role, cause
    elif row.role is AffiliationRole.ADMINISTRATOR:
        succession.role = row.role


def open_succession(row: Affiliation) -> Succession | None:
    """Find the open succession for somebody in an organisation."""
    return db.session.scalar(
        select(Succession).where(
            Succession.organisation_id == row.organisation_id,
            Succession.person_id == row.person_id,
            Succession.state == SuccessionState.OPEN,
        )
    )


def reachable_administrators(row: Affiliation | Succession) -> list[Person]:
    """Return who else administers the organisation and can be reached."""
    statement = (
        select(Person)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(
            Affiliation.organisation_id == row.organisation_id,
            Affiliation.role == AffiliationRole.ADMINISTRATOR,
            Affiliation.ends_at.is_(None),
            Person.id != row.person_id,
            *is_notified(),
            is_reachable(),
        )
        .order_by(Person.id)
    )
    return list(db.session.scalars(statement))


def on_unreachable(person: Person, *, now: datetime) -> None:
    """Ask for successors of somebody whose mail comes back."""
    require_successors(person, cause=SuccessionCause.UNREACHABLE, now=now)


def on_blocked(person: Person, *, now: datetime) -> None:
    """Ask for successors of somebody who may not sign in any more."""
    require_successors(person, cause=SuccessionCause.BLOCKED, now=now)


def require_successors(person: Person, *, cause: SuccessionCause, now: datetime) -> None:
    """Ask for successors of somebody in every organisation."""
    live = select(Affiliation).where(
        Affiliation.person_id == person.id, Affiliation.ends_at.is_(None)
    )
    for row in db.session.scalars(live.order_by(Affiliation.id)).all():
        require_successor(row, cause=cause, now=now)


def on_unblocked(person: Person, *, actor: Actor, now: datetime) -> None:
    """Cancel the successions of somebody who may sign in again, if letters reach them."""
    on_reachable(person, actor=actor, now=now)


def on_reachable(person: Person, *, actor: Actor, now: datetime) -> None:
    """Cancel the successions of somebody who is neither blocked nor unreachable any more."""
    causes = (SuccessionCause.BLOCKED, SuccessionCause.UNREACHABLE)
    theirs = (Succession.person_id == person.id, Succession.cause.in_(causes))
    if person.state is not PersonState.ACTIVE:
        change_cause(*theirs, cause=SuccessionCause.BLOCKED)
    elif mail.is_unreachable(person.email):
        change_cause(*theirs, cause=SuccessionCause.UNREACHABLE)
    else:
        for row in cancel_successions(*theirs, actor=actor, now=now):
            mail.queue(*successions.no_successor_needed(row, reachable_administrators(row)))


def change_cause(*which: ColumnElement[bool], cause: SuccessionCause) -> None:
    """Give the open successions that meet these conditions the cause that still holds."""
    statement = select(Succession).where(Succession.state == SuccessionState.OPEN, *which)
    for row in db.session.scalars(statement).all():
        row.cause = cause


def cancel_successions(
    *which: ColumnElement[bool], actor: Actor, now: datetime
) -> Sequence[Succession]:
    """Cancel the open successions that meet these conditions, and return them."""
    statement = select(Succession).where(Succession.state == SuccessionState.OPEN, *which)
    rows = db.session.scalars(statement).all()
    for row in rows:
        SUCCESSION.make("return", row, actor=actor, now=now)
        row.closed_at, row.closed_by_id = now, actor.id
    return rows


def close_filled(row: Affiliation, *, actor: Actor, now: datetime) -> None:
    """Close the successions that this new role fills; somebody who is away fills none."""
    covered = COVERS[row.role]
    is_here = (Person.id == row.person_id, Person.state == PersonState.ACTIVE, is_reachable())
    if not covered or not db.session.scalar(select(Person.id).where(*is_here)):
        return
    statement = select(Succession).where(
        Succession.organisation_id == row.organisation_id,
        Succession.role.in_(covered),
        Succession.state == SuccessionState.OPEN,
    )
    for each in db.session.scalars(statement.order_by(Succession.id)).all():
        SUCCESSION.make("fill", each, actor=actor, now=now)
        each.closed_at, each.closed_by_id = now, actor.id
        each.successor_id = row.person_id
