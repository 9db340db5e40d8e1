"""Roles after a merge: none is inherited, and who had one asks to join."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager, nullcontext
from datetime import datetime
from uuid import UUID

from sqlalchemy import or_, select, update
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.members.organisations.service import affiliations
from portal.members.organisations.service.join_requests import announce_request, has_open_request
from portal.members.organisations.service.successions import COVERS
from portal.members.organisations.workflow import REQUEST
from portal.models import (
    Actor,
    Affiliation,
    JoinRequest,
    Milestone,
    Participation,
    Person,
    RequestState,
)
from portal.models.members.merges import Mergeable
from portal.platform.organisations import MERGE_REASON


def live_roles(of: Mergeable) -> Sequence[Affiliation]:
    """Return the roles that somebody has, or that people have in an organisation."""
    rows = select(Affiliation).where(
        or_(Affiliation.person_id == of.id, Affiliation.organisation_id == of.id),
        Affiliation.ends_at.is_(None),
    )
    whole = joinedload(Affiliation.person), joinedload(Affiliation.organisation)
    return db.session.scalars(rows.order_by(Affiliation.organisation_id).options(*whole)).all()


def pair_after(row: Affiliation | JoinRequest, survivor: Mergeable) -> tuple[Person, UUID]:
    """Return the person and the organisation that this row would join after the merge."""
    if isinstance(survivor, Person):
        return survivor, row.organisation_id
    return row.person, survivor.id


def end_roles(survivor: Mergeable, duplicate: Mergeable, *, actor: Actor, now: datetime) -> None:
    """End every role of the duplicate; who has none at the survivor asks to join."""
    for row in live_roles(duplicate):
        affiliations.lock_organisation(row.organisation_id)
        person, organisation_id = pair_after(row, survivor)
        own = affiliations.live_affiliation(person.id, organisation_id)
        covered = organisation_id == survivor.id or (own and row.role in COVERS[own.role])
        with tasks_kept(row, by=person) if own else nullcontext():
            affiliations.leave_organisation(
                row,
                actor=actor,
                now=now,
                reason=MERGE_REASON,
                succeeds=not covered,
                watched=person is survivor,
            )
        if own is None:
            ask_to_join(person, organisation_id, writes=person is survivor, now=now)


@contextmanager
def tasks_kept(role: Affiliation, *, by: Person) -> Iterator[None]:
    """Give back what the end of a role releases in cohorts: its holder is in the company still."""
    places = select(Participation.id).where(Participation.organisation_id == role.organisation_id)
    owned = select(Milestone.id).where(
        Milestone.participation_id.in_(places), Milestone.owner_id == role.person_id
    )
    place_ids = db.session.scalars(places.filter_by(responsible_id=role.person_id)).all()
    milestone_ids = db.session.scalars(owned).all()
    yield
    db.session.execute(
        update(Participation).where(Participation.id.in_(place_ids)).values(responsible_id=by.id)
    )
    db.session.execute(
        update(Milestone).where(Milestone.id.in_(milestone_ids)).values(owner_id=by.id)
    )


def ask_to_join(person: Person, organisation_id: UUID, *, writes: bool, now: datetime) -> None:
    """Ask in somebody's name to join an organisation, unless they ask already.

    Where a whole company comes, its people wait on the desks of the administrators without a letter
    for each. Those whom staff added to it, and who never were here, need no proven address.
    """
    never_here = person.is_unclaimed
    is_known = person.verified_at is not None or (never_here and not writes)
    if not is_known or has_open_request(person.id, organisation_id):
        return
    request = JoinRequest(
        organisation_id=organisation_id, person_id=person.id, message="", created_at=now
    )
    db.session.add(request)
    db.session.flush()
    if writes:
        announce_request(request, now=now)


def lapse_requests(
    survivor: Mergeable, duplicate: Mergeable, *, actor: Actor, now: datetime
) -> None:
    """Take back the requests to join that nobody needs, or may make, once the two are one."""
    requests = select(JoinRequest).where(
        or_(JoinRequest.person_id == duplicate.id, JoinRequest.organisation_id == duplicate.id),
        JoinRequest.state == RequestState.OPEN,
    )
    for row in db.session.scalars(requests).all():
        person, organisation_id = pair_after(row, survivor)
        unproven = person is survivor and person.verified_at is None
        belongs = affiliations.live_affiliation(person.id, organisation_id)
        if unproven or belongs or has_open_request(person.id, organisation_id):
            REQUEST.make("lapse", row, actor=actor, now=now)
            row.answered_at, row.answered_by_id = now, actor.id
