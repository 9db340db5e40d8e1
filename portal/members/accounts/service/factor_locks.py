"""The person's flag for having a second factor, and the lock around changes of factors."""

from datetime import datetime

from sqlalchemy import delete, select

from portal.extensions import db
from portal.models import AuthenticatorApp, Passkey, Person, RecoveryCode
from portal.platform.locks import lock


def update_factor_since(person: Person, *, now: datetime) -> None:
    """Update whether somebody has a second factor; without one, recovery codes go too."""
    db.session.flush()
    has = db.session.scalar(
        select(Passkey.id).where(Passkey.person_id == person.id).limit(1)
    ) or db.session.scalar(
        select(AuthenticatorApp.id).where(
            AuthenticatorApp.person_id == person.id, AuthenticatorApp.confirmed_at.is_not(None)
        )
    )
    if has:
        person.factor_since = person.factor_since or now
        return
    person.factor_since = None
    db.session.execute(delete(RecoveryCode).where(RecoveryCode.person_id == person.id))


def lock_person(person: Person) -> Person:
    """Lock a person's row, so that two changes of factors come one after the other."""
    lock(person)
    return person
