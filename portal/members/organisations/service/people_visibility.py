"""Choosing what is shown of oneself."""

from collections.abc import Mapping
from datetime import datetime

from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.organisations.queries import people_visibility
from portal.models import Actor, Field, Person, PersonVisibility, Reach
from portal.platform import audit
from portal.platform.audit import AuditContext


def choose_visibility(reaches: Mapping[Field, Reach], *, actor: Actor, now: datetime) -> None:
    """Say who sees which detail, from this moment on."""
    person = db.session.get_one(Person, actor.id, with_for_update=True)
    row = people_visibility.choice(actor=actor)
    if row is None:
        row = PersonVisibility(person_id=person.id, created_at=now)
        db.session.add(row)
    for field, reach in reaches.items():
        setattr(row, field.value, reach)
    about = AuditContext(details={field.value: reach.value for field, reach in reaches.items()})
    audit.record(MemberAction.SHOWN_CHANGED, person, actor=actor, now=now, about=about)
