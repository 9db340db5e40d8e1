"""Recovery codes: made, and tried once so that whoever made them has them."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete, update

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.audit_actions import SecondFactorAction
from portal.members.accounts.mails import factors
from portal.members.accounts.service.factor_locks import lock_person
from portal.members.accounts.service.passkeys import notify_owner
from portal.models import Actor, Person, RecoveryCode
from portal.platform import audit

FACTOR_FIRST = Sentence(
    N_("Add a passkey or an authenticator app first. Recovery codes stand in for those.")
)
GONE = Sentence(N_("This code is not on your newest sheet. Look at it again."))


def make_codes(hashes: Sequence[str], *, actor: Actor, now: datetime) -> None:
    """Store a new set of codes. The old set works until a code of the new one was tried."""
    person = lock_person(db.session.get_one(Person, actor.id))
    if person.factor_since is None:
        raise Refused(FACTOR_FIRST)
    untried = delete(RecoveryCode).where(
        RecoveryCode.person_id == person.id, RecoveryCode.active_at.is_(None)
    )
    db.session.execute(untried)
    db.session.add_all(
        RecoveryCode(person_id=person.id, code_hash=code_hash) for code_hash in hashes
    )
    audit.record(SecondFactorAction.CODES_MADE, person, actor=actor, now=now)


def try_code(id: UUID, *, actor: Actor, now: datetime) -> None:
    """Take a sheet into use by one of its codes, which is used up by that; the old one is over."""
    person = lock_person(db.session.get_one(Person, actor.id))
    row = db.session.get(RecoveryCode, id)
    if row is None or row.person_id != person.id:
        raise Mistake("code", GONE)
    if row.active_at is not None:
        return  # pressed twice: its sheet is in use
    mine = RecoveryCode.person_id == person.id
    db.session.execute(delete(RecoveryCode).where(mine, RecoveryCode.active_at.is_not(None)))
    db.session.execute(update(RecoveryCode).where(mine).values(active_at=now))
    db.session.refresh(row)
    row.used_at = now
    notify_owner(person, factors.CODES_MADE)
    audit.record(SecondFactorAction.CODES_TRIED, person, actor=actor, now=now)
