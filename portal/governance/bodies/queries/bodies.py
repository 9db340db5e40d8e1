"""Bodies as their pages read them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import and_, case, or_, select
from sqlalchemy.orm import aliased, joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.governance.bodies.queries.electorate import is_member, was_member
from portal.governance.bodies.queries.seats import not_over
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    Body,
    BodyKind,
    BodySeat,
    Organisation,
    Person,
    PersonState,
    RequestState,
    SeatRequest,
    SeatRole,
    seat_counts,
)
from portal.platform import paging
from portal.platform.auth.roles import in_force
from portal.platform.paging import Order, PageOfRows

#: A page shows no more bodies, seats or requests than that.
MOST = 200
#: So many seats are shown to whoever asks for all: only there can a seat be left or ended.
ALL = 5_000
#: In which order a page names who sits in a body.
RANK = {role: place for place, role in enumerate(SeatRole)}
KINDS = {kind: place for place, kind in enumerate(BodyKind)}


#: Whose deputy somebody is.
DeputisedSeat, Deputised = aliased(BodySeat), aliased(Person)


@dataclass(frozen=True)
class SeatShown:
    """A seat on the page of its body, whether it gives its rights now, and the names beside it."""

    seat: BodySeat
    counts: bool
    name: str
    organisation: str | None
    deputy_of: str | None
    of_former_member: bool = False


def bodies(*, actor: Actor | None, with_dissolved: bool = False) -> Sequence[Body]:
    """List the bodies that a visitor may read of, boards first."""
    query = Body.visible_to(actor).order_by(Body.dissolved_on.desc().nulls_first(), Body.id)
    if not with_dissolved:
        query = query.where(Body.dissolved_on.is_(None))
    rows = db.session.scalars(query.limit(MOST)).all()
    return sorted(rows, key=lambda body: KINDS[body.kind])


def body(slug: str, *, actor: Actor | None) -> Body:
    """Find a body that this visitor may read of."""
    return require_found(db.session.scalar(Body.visible_to(actor).where(Body.slug == slug)))


def seats_of(
    body: Body, *, actor: Actor | None, now: datetime, most: int = MOST
) -> Sequence[SeatShown]:
    """Return who sits in a body, or will, or left a seat behind, as far as a visitor may know.

    Who leads it comes first. Of more than `most` the others are left out.
    """
    counts = and_(*seat_counts(now=now)).label("counts")
    query = (
        BodySeat.visible_to(actor)
        .add_columns(counts, Person.name, Organisation.display_name, Deputised.name)
        .add_columns(was_member(now=now))
        .join(BodySeat.person)
        .outerjoin(BodySeat.organisation)
        .outerjoin(DeputisedSeat, DeputisedSeat.id == BodySeat.deputy_of_id)
        .outerjoin(Deputised, Deputised.id == DeputisedSeat.person_id)
        .where(BodySeat.body_id == body.id, or_(not_over(now=now), BodySeat.awaits_successor))
        .order_by(case(RANK, value=BodySeat.role), Person.name_key, BodySeat.id)
        .limit(most)
    )
    return [SeatShown(*row) for row in db.session.execute(query)]


def seats_of_organisation(
    organisation: Organisation, *, actor: Actor | None, now: datetime
) -> Sequence[BodySeat]:
    """Return the seats that count for an organisation, as far as a visitor may know."""
    query = BodySeat.visible_to(actor).where(
        BodySeat.organisation_id == organisation.id, *seat_counts(now=now)
    )
    whole = (joinedload(BodySeat.person), joinedload(BodySeat.body))
    return db.session.scalars(query.options(*whole).order_by(BodySeat.id).limit(MOST)).all()


def former_seats(body: Body, mark: str | None, *, actor: Actor, now: datetime) -> PageOfRows:
    """List who sat in a body before, the latest first."""
    over = (BodySeat.body_id == body.id, BodySeat.ends_at <= now)
    query = (
        BodySeat.visible_to(actor)
        .with_only_columns(
            BodySeat.id, BodySeat.role, BodySeat.starts_at, BodySeat.ends_at,
            BodySeat.deputy_of_id, Person.name, Organisation.display_name,
        )
        .join(Person, BodySeat.person_id == Person.id)
        .outerjoin(Organisation, BodySeat.organisation_id == Organisation.id)
        .where(*over, BodySeat.ends_at > BodySeat.starts_at)
    )  # fmt: skip
    return paging.page(query, Order(BodySeat.ends_at, BodySeat.id, descending=True), mark)


def open_requests(body: Body, *, actor: Actor) -> Sequence[SeatRequest]:
    """Return the requests for a seat that this person may read: their own, or all."""
    query = SeatRequest.visible_to(actor).where(
        SeatRequest.body_id == body.id, SeatRequest.state == RequestState.OPEN
    )
    whole = (joinedload(SeatRequest.person), joinedload(SeatRequest.organisation))
    return db.session.scalars(query.options(*whole).order_by(SeatRequest.id).limit(MOST)).all()


def members_of_assembly(mark: str | None, *, now: datetime) -> PageOfRows:
    """List the members in good standing, each with who represents it in the assembly."""
    columns = (Organisation.id, Organisation.display_name, Organisation.name_key)
    query = select(*columns).where(is_member(now=now))
    return paging.page(query, Order(Organisation.name_key, Organisation.id), mark, size=50)


def representatives(members: PageOfRows, *, now: datetime) -> dict[UUID, list[str]]:
    """Return the names of those who represent these members, by organisation."""
    roles = (AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)
    query = (
        select(Affiliation.organisation_id, Person.name)
        .join(Affiliation.person)
        .where(
            Affiliation.organisation_id.in_([row.id for row in members.rows]),
            Affiliation.role.in_(roles),
            Person.state == PersonState.ACTIVE,
            *in_force(Affiliation, now=now),
        )
        .order_by(Person.name_key, Person.id)
    )
    names: dict[UUID, list[str]] = {row.id: [] for row in members.rows}
    for organisation_id, name in db.session.execute(query):
        names[organisation_id].append(name)
    return names
