"""Passkeys: added, named, removed, and refused when there may be a copy."""

from datetime import datetime

from sqlalchemy import select

from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.audit_actions import SecondFactorAction
from portal.members.accounts.mails import factors as factors_mails
from portal.members.accounts.passkey_ceremonies import NewPasskey
from portal.members.accounts.queries import factors as factors_queries
from portal.members.accounts.service.factor_locks import lock_person, update_factor_since
from portal.members.accounts.service.factor_proofs import withdraw_removal
from portal.models import PORTAL, Actor, Passkey, Person
from portal.platform import audit, mail

#: The most passkeys that one person may have.
MOST = 20
TAKEN = Sentence(N_("This passkey is part of an account already."))
ENOUGH = Sentence(N_("You have as many passkeys as anybody may have. Remove one first."))


def why_no_more(actor: Actor) -> Sentence | None:
    """Say that somebody has as many passkeys as anybody may have, if they do."""
    existing = select(Passkey.id).where(Passkey.person_id == actor.id).limit(MOST)
    return ENOUGH if len(db.session.scalars(existing).all()) >= MOST else None


def add_passkey(new: NewPasskey, name: str, *, actor: Actor, now: datetime) -> Passkey:
    """Let somebody sign in with a passkey that their device made."""
    person = lock_person(db.session.get_one(Person, actor.id))
    if db.session.scalar(select(Passkey.id).where(Passkey.credential_id == new.credential_id)):
        raise Mistake("name", TAKEN)
    if reason := why_no_more(actor):
        raise Refused(reason)
    row = Passkey(
        person_id=person.id,
        credential_id=new.credential_id,
        public_key=new.public_key,
        name=name,
        sign_count=new.sign_count,
        transports=list(new.transports),
        synced=new.synced,
        backed_up=new.backed_up,
    )
    db.session.add(row)
    update_factor_since(person, now=now)
    withdraw_removal(person, now=now)
    notify_owner(person, factors_mails.PASSKEY_ADDED)
    audit.record(SecondFactorAction.PASSKEY_ADDED, person, actor=actor, now=now)
    return row


def rename_passkey(row: Passkey, name: str, *, actor: Actor, now: datetime) -> None:
    """Rename a passkey."""
    row.name = name
    audit.record(SecondFactorAction.PASSKEY_RENAMED, row.person, actor=actor, now=now)


def remove_passkey(row: Passkey, *, actor: Actor, now: datetime) -> None:
    """Remove a passkey."""
    person = lock_person(row.person)
    db.session.delete(row)
    update_factor_since(person, now=now)
    notify_owner(person, factors_mails.PASSKEY_REMOVED)
    audit.record(SecondFactorAction.PASSKEY_REMOVED, person, actor=actor, now=now)


def report_clone(row: Passkey, *, now: datetime) -> None:
    """Write down that a passkey may have been copied, and tell its owner."""
    letter = factors_mails.passkey_copied(row.person, row.name)
    mail.queue(*factors_mails.to_every_address(letter, factors_queries.addresses(row.person_id)))
    audit.record(SecondFactorAction.PASSKEY_TWIN, row.person, actor=PORTAL, now=now)


def notify_owner(person: Person, subject: Sentence) -> None:
    """Tell somebody at every address that their second factors have changed."""
    letter = factors_mails.factors_changed(person, subject)
    mail.queue(*factors_mails.to_every_address(letter, factors_queries.addresses(person.id)))
