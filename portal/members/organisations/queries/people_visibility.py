"""What others see of people. Every detail goes through `portal.models.members.visibility`."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import and_, or_, select, true
from sqlalchemy.orm import contains_eager

from portal.core.errors import Missing, require_found
from portal.extensions import db
from portal.members.organisations.queries.viewers import viewer_of
from portal.models import (
    Actor,
    Affiliation,
    Field,
    Organisation,
    Person,
    PersonState,
    PersonVisibility,
    Viewer,
)
from portal.models.members.membership import shown_to_all
from portal.models.members.visibility import may_see_detail
from portal.platform.auth.who import request_time
from portal.platform.cluster import counting_days


@dataclass(frozen=True, kw_only=True)
class Page:
    """What one viewer sees of a person. `places` are organisations, with the title there."""

    id: UUID
    name: str
    email: str
    phone: str
    places: Sequence[Affiliation]
    viewer: Viewer


def visible_person(id: UUID, *, actor: Actor | None) -> Page:
    """Find what a visitor may see of a person. Raises Missing where that is not even the name."""
    now = request_time()
    return person_page(id, viewer=viewer_of(id, actor=actor, now=now), actor=actor, now=now)


def person_if_visible(id: UUID, *, viewer: Viewer, actor: Actor, now: datetime) -> Page | None:
    """Return what a kind of viewer sees of a person: nothing where not even the name."""
    try:
        return person_page(id, viewer=viewer, actor=actor, now=now)
    except Missing:
        return None


def person_page(id: UUID, *, viewer: Viewer, actor: Actor | None, now: datetime) -> Page:
    """Return what a kind of viewer sees of a person."""
    statement = (
        select(Person, PersonVisibility)
        .outerjoin(PersonVisibility, PersonVisibility.person_id == Person.id)
        .where(Person.id == id, Person.state == PersonState.ACTIVE)
    )
    person, choice = require_found(db.session.execute(statement).first())
    reaches = {field: getattr(choice, field.value, None) for field in Field}
    sees = {field: may_see_detail(field, reaches[field], viewer=viewer) for field in Field}
    return Page(
        id=id,
        name=require_found(person.name if sees[Field.NAME] else None),
        email=person.email if sees[Field.EMAIL] else "",
        phone=person.phone if sees[Field.PHONE] else "",
        places=affiliations(id, viewer=viewer, actor=actor, now=now),
        viewer=viewer,
    )


def affiliations(
    person_id: UUID, *, viewer: Viewer, actor: Actor | None, now: datetime
) -> Sequence[Affiliation]:
    """Return the organisations of somebody that a viewer hears of.

    Colleagues hear of those that they share; others of those whose page shows their people.
    """
    rows = (
        select(Affiliation)
        .join(Affiliation.organisation)
        .where(Affiliation.person_id == person_id, Affiliation.ends_at.is_(None))
        .order_by(Organisation.name_key, Organisation.id)
        .limit(25)
        .options(contains_eager(Affiliation.organisation))
    )
    if viewer not in {Viewer.SELF, Viewer.STAFF}:
        public = shown_to_all(*counting_days(now=now))
        shows = and_(*public, Organisation.shows_people.is_(true()))
        colleague = actor is not None and viewer in {Viewer.COLLEAGUE, Viewer.KEEPER}
        own_ids = actor.organisation_ids if actor and colleague else ()
        rows = rows.where(or_(Organisation.id.in_(own_ids), shows))
    return db.session.scalars(rows).all()


def choice(*, actor: Actor) -> PersonVisibility | None:
    """Find what somebody chose to show."""
    return db.session.scalar(select(PersonVisibility).where(PersonVisibility.person_id == actor.id))
