"""Roles in organisations once two are one: none comes along, and who had one asks to join."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import or_, select
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.members.organisations.mails.organisations import asked_to_join
from portal.members.organisations.service import affiliations
from portal.members.organisations.service.join_requests import has_open_request
from portal.members.organisations.service.successions import COVERS
from portal.members.organisations.workflow import REQUEST
from portal.models import Actor, Affiliation, JoinRequest, Person, RequestState
from portal.models.members.merges import Mergeable
from portal.platform import mail

#: Why a role ended, as its row keeps it.
REASON = "merged"


def live_roles(of: Mergeable) -> Sequence[Affiliation]:
    """Return the roles that somebody has, or that people have in an organisation."""
    rows = select(Affiliation).where(
        or_(Affiliation.person_id == of.id, Affiliation.organisation_id == of.id),
        Affiliation.ends_at.is_(None),
    )
    whole = joinedload(Affiliation.person), joinedload(Affiliation.organisation)
    return db.session.scalars(rows.order_by(Affiliation.organisation_id).options(*whole)).all()


def pair_after(row: Affiliation | JoinRequest, kept: Mergeable) -> tuple[Person, UUID]:
    """Return who would belong where by this row, were it of the one that is kept."""
    if isinstance(kept, Person):
        return kept, row.organisation_id
    return row.person, kept.id


def end_roles(kept: Mergeable, lost: Mergeable, *, actor: Actor, now: datetime) -> None:
    """End every role of the one that goes. Whoever is nothing in its place asks to join."""
    for row in live_roles(lost):
        affiliations.lock(row.organisation_id)
        person, organisation_id = pair_after(row, kept)
        own = affiliations.live(person.id, organisation_id)
        covered = organisation_id == kept.id or (own and row.role in COVERS[own.role])
        affiliations.part(row, actor=actor, now=now, reason=REASON, succeeds=not covered)
        if own is None:
            ask_to_join(person, organisation_id, writes=person is kept, now=now)


def ask_to_join(person: Person, organisation_id: UUID, *, writes: bool, now: datetime) -> None:
    """Ask in somebody's name to join an organisation, unless they ask already.

    Where a whole company comes, its people wait on the desks of the administrators without a letter
    for each.
    """
    if person.verified_at is None or has_open_request(person.id, organisation_id):
        return
    request = JoinRequest(
        organisation_id=organisation_id, person_id=person.id, message="", created_at=now
    )
    db.session.add(request)
    db.session.flush()
    if writes:
        mail.queue(*asked_to_join(request, affiliations.administrators_of(organisation_id)))


def lapse_requests(kept: Mergeable, lost: Mergeable, *, actor: Actor, now: datetime) -> None:
    """Take back the requests to join that nobody needs, or may make, once the two are one."""
    asked = select(JoinRequest).where(
        or_(JoinRequest.person_id == lost.id, JoinRequest.organisation_id == lost.id),
        JoinRequest.state == RequestState.OPEN,
    )
    for row in db.session.scalars(asked).all():
        person, organisation_id = pair_after(row, kept)
        unproven = person is kept and person.verified_at is None
        belongs = affiliations.live(person.id, organisation_id)
        if unproven or belongs or has_open_request(person.id, organisation_id):
            REQUEST.make("lapse", row, actor=actor, now=now)
            row.answered_at, row.answered_by_id = now, actor.id
