"""Resets of lost factors: the owner asks, one administrator checks, another approves."""

from datetime import datetime

from sqlalchemy import delete

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.audit_actions import SecondFactorAction
from portal.members.accounts.mails import factors as factors_mails
from portal.members.accounts.queries import factors as factors_queries
from portal.members.accounts.service.accounts import owner_as_actor
from portal.members.accounts.service.factor_locks import lock_person, update_factor_since
from portal.members.accounts.service.factor_proofs import withdraw_removal
from portal.members.accounts.workflow import REMOVAL
from portal.models import (
    PORTAL,
    Actor,
    AuthenticatorApp,
    FactorRemoval,
    Passkey,
    Person,
    RecoveryCode,
    RemovalState,
    StaffRole,
)
from portal.platform import audit, mail
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.auth.sessions import end_sessions
from portal.platform.staff import people_who_work_on

ASKED_ALREADY = Sentence(
    N_("You have asked already. We write to you as soon as one of us has looked at it.")
)


def ask_for_removal(person: Person, reason: str, *, now: datetime) -> FactorRemoval:
    """Ask to have all factors taken away, knowing nothing but the password."""
    if factors_queries.live_removal(lock_person(person).id):
        raise Refused(ASKED_ALREADY)
    row = FactorRemoval(person=person, reason=reason, created_at=now)
    db.session.add(row)
    audit.record(SecondFactorAction.REMOVAL_ASKED, row, actor=owner_as_actor(person), now=now)
    readers = people_who_work_on(StaffRole.ADMINISTRATOR, now=now)
    others = [reader for reader in readers if reader.id != person.id]
    mail.queue(
        *notify_owner(factors_mails.removal_asked(person)),
        *factors_mails.to_administrators(row, others),
    )
    return row


def check_removal(row: FactorRemoval, note: str, *, actor: Actor, now: datetime) -> None:
    """Record how the requester's identity was checked; nothing is removed yet."""
    step = REMOVAL.make("check", row, actor=actor, now=now)
    row.checked_by_id, row.checked_at, row.check_note = actor.id, now, note
    mail.queue(*notify_owner(factors_mails.removal_checked(row.person)))
    about = AuditContext(step=step, note=note, internal=True)
    audit.record(SecondFactorAction.REMOVAL_CHECKED, row, actor=actor, now=now, about=about)


def approve_removal(row: FactorRemoval, *, actor: Actor, now: datetime) -> bool:
    """Take away every factor of somebody, as the second of two; they are signed out everywhere.

    Return whether that is done. Where the first is no administrator any more, it is checked anew.
    """
    waits = row.state is RemovalState.CHECKED
    if waits and not still_counts(row.checked_by_id, policy.handles_removal, row, now=now):
        check_anew(row, actor=actor, now=now)
        return False
    step = REMOVAL.make("approve", row, actor=actor, now=now)
    row.approved_by_id, row.closed_at = actor.id, now
    clear_factors(lock_person(row.person), now=now)
    mail.queue(*notify_owner(factors_mails.removal_done(row.person)))
    audit.record(
        SecondFactorAction.REMOVAL_DONE, row, actor=actor, now=now, about=AuditContext(step=step)
    )
    return True


def check_anew(row: FactorRemoval, *, actor: Actor, now: datetime) -> None:
    """Void an identity check whose author has lost the right to make it."""
    step = REMOVAL.make("check_anew", row, actor=actor, now=now)
    row.checked_by = row.checked_at = None
    row.check_note = ""
    about = AuditContext(step=step, internal=True)
    audit.record(SecondFactorAction.REMOVAL_UNCHECKED, row, actor=actor, now=now, about=about)


def remove_by_command(person: Person, *, now: datetime) -> None:
    """Take away every factor of somebody by command of whoever runs the server.

    For a portal whose one administrator lost everything: there is nobody else to agree.
    """
    clear_factors(lock_person(person), now=now)
    withdraw_removal(person, by=PORTAL, now=now)
    mail.queue(*notify_owner(factors_mails.removal_commanded(person)))
    audit.record(SecondFactorAction.REMOVAL_COMMANDED, person, actor=PORTAL, now=now)


def clear_factors(person: Person, *, now: datetime) -> None:
    """Leave somebody with nothing but the password, signed out everywhere."""
    for kind in (Passkey, AuthenticatorApp, RecoveryCode):
        db.session.execute(delete(kind).where(kind.person_id == person.id))
    update_factor_since(person, now=now)
    end_sessions(person.id, now=now, reason="factors")
    person.browsers_from = now


def decline_removal(row: FactorRemoval, note: str, *, actor: Actor, now: datetime) -> None:
    """Decline a request; the factors stay."""
    step = REMOVAL.make("decline", row, actor=actor, now=now)
    row.closed_at = now
    mail.queue(*notify_owner(factors_mails.removal_declined(row.person)))
    about = AuditContext(step=step, note=note, internal=True)
    audit.record(SecondFactorAction.REMOVAL_DECLINED, row, actor=actor, now=now, about=about)


def notify_owner(letter: mail.Letter) -> list[mail.Letter]:
    """Send a letter to every address of its reader."""
    addresses = factors_queries.addresses(letter.person_id) if letter.person_id else ()
    return factors_mails.to_every_address(letter, addresses)
