"""Inviting everybody whom staff added to choose a password, some at a time."""

from datetime import datetime, timedelta
from uuid import UUID

from portal.core.errors import NotAllowed
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.service.accounts import one_time
from portal.members.imports import mails, queries
from portal.members.imports.audit_actions import ImportAction
from portal.models import Actor, Person, TokenPurpose
from portal.platform import audit, jobs, mail
from portal.platform.audit import About
from portal.platform.auth.who import actor_of

INVITE = "members.invite_people"
#: So many letters are written at once.
BATCH = 20
VALID = timedelta(days=14)


def invite_people(*, actor: Actor) -> None:
    """Have everybody invited who was added and never was here."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    enqueue_inviting(actor.id)


def enqueue_inviting(actor_id: UUID) -> None:
    """Ask for the next letters."""
    jobs.enqueue(INVITE, {"actor_id": str(actor_id)})


def invite_batch(actor_id: UUID, *, now: datetime) -> bool:
    """Invite the next people, in the unit of whoever calls. Return whether there may be more."""
    actor = actor_of(db.session.get_one(Person, actor_id), now=now)
    if not policy.membership_staff(actor):
        return False
    found = queries.select_uninvited().order_by(Person.id).limit(BATCH)
    people = db.session.scalars(found.with_for_update(skip_locked=True)).all()
    for person in people:
        organisation, person.invited_at = queries.organisation_of(person), now
        token = one_time(person, TokenPurpose.RESET, valid=VALID, now=now)
        mail.queue(mails.choose_password(person, organisation, token))
        about = About(organisation_id=organisation.id)
        audit.record(ImportAction.PERSON_INVITED, person, actor=actor, now=now, about=about)
    return bool(people)
