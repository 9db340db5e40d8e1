"""Second factors in use: at the second step of signing in, and for re-authentication."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import Update, insert, update

from portal.core.errors import Mistake, Refused, require_found
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.audit_actions import SecondFactorAction
from portal.members.accounts.mails import factors as factors_mails
from portal.members.accounts.queries import factors as factors_queries
from portal.members.accounts.service import sessions
from portal.members.accounts.service.accounts import PASSWORD_CHANGED, owner_as_actor
from portal.members.accounts.service.sessions import NewSession, Visitor
from portal.members.accounts.workflow import REMOVAL
from portal.models import (
    PORTAL,
    Actor,
    AuditEvent,
    AuthenticatorApp,
    FactorKind,
    LoginSession,
    Passkey,
    Person,
    RecoveryCode,
    SignInWay,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.auth.sessions import rotate_token
from portal.platform.database import separate_transaction, update_rows

USED = Sentence(N_("This code was used already. Wait for the next one."))
SPENT = Sentence(N_("This code was used already. Take another one."))
CHANGED = Sentence(N_("Your passkey was used somewhere else at the same moment. Try it again."))


@dataclass(frozen=True, kw_only=True)
class FactorProof:
    """A password, code or passkey that passed its check.

    `id` is its row, `number` the time step of a code or the counter of a passkey. A password has
    neither; `password_hash` is then the hash that it matched. A passkey that may be cloned is a
    `twin`, and is refused. `salt` is that of an app, signed.
    """

    kind: FactorKind | None
    person_id: UUID
    id: UUID | None = None
    number: int = 0
    backed_up: bool = False
    password_hash: str | None = None
    twin: bool = False
    salt: str = ""


def consume_proof(proof: FactorProof, *, now: datetime) -> None:
    """Consume a proof in the transaction that signs somebody in, so it is used once.

    Raises Mistake when somebody else used it a moment ago.
    """
    CONSUMERS[proof.kind](proof, now=now)


def consume_password(proof: FactorProof, *, now: datetime) -> None:
    """Make sure that the password is still the one that fitted."""
    person = db.session.get_one(Person, proof.person_id)
    if person.password_hash != proof.password_hash:
        raise Mistake("password", PASSWORD_CHANGED)


def consume_app_code(proof: FactorProof, *, now: datetime) -> None:
    """Mark a code of an app, and all before it, as used."""
    newer = update(AuthenticatorApp).where(
        AuthenticatorApp.id == proof.id, AuthenticatorApp.last_step < proof.number
    )
    salt = proof.salt or AuthenticatorApp.salt
    if not updates_one_row(newer.values(last_step=proof.number, salt=salt)):
        raise Mistake("code", USED)


def consume_recovery_code(proof: FactorProof, *, now: datetime) -> None:
    """Mark a recovery code as used, and notify its owner."""
    unused = update(RecoveryCode).where(
        RecoveryCode.id == proof.id,
        RecoveryCode.used_at.is_(None),
        RecoveryCode.active_at.is_not(None),
    )
    if not updates_one_row(unused.values(used_at=now)):
        raise Mistake("code", SPENT)
    letter = factors_mails.code_used(db.session.get_one(Person, proof.person_id))
    mail.queue(*factors_mails.to_every_address(letter, factors_queries.addresses(proof.person_id)))


def consume_passkey(proof: FactorProof, *, now: datetime) -> None:
    """Store the new signature counter of a passkey."""
    behind = (Passkey.sign_count < proof.number) | (
        (Passkey.sign_count == 0) & (Passkey.sign_count == proof.number)
    )
    values = {"sign_count": proof.number, "backed_up": proof.backed_up, "last_used_at": now}
    if not updates_one_row(update(Passkey).where(Passkey.id == proof.id, behind).values(**values)):
        raise Refused(CHANGED)


CONSUMERS: dict[FactorKind | None, Callable[..., None]] = {
    None: consume_password,
    FactorKind.APP: consume_app_code,
    FactorKind.RECOVERY: consume_recovery_code,
    FactorKind.PASSKEY: consume_passkey,
}


def updates_one_row(statement: Update) -> bool:
    """Run a conditional update and tell whether it matched its row."""
    return bool(update_rows(statement.execution_options(synchronize_session=False)))


def enter_with_passkey(
    proof: FactorProof, visitor: Visitor, *, now: datetime, replacing: Actor | None = None
) -> NewSession:
    """Begin a session for somebody who showed a passkey: both factors at once."""
    person = db.session.get_one(Person, proof.person_id)
    consume_proof(proof, now=now)
    withdraw_removal(person, now=now)
    way = SignInWay.PASSKEY
    return sessions.begin_session(person, way=way, visitor=visitor, replacing=replacing, now=now)


def finish_sign_in(
    session: LoginSession, proof: FactorProof, visitor: Visitor, *, now: datetime
) -> NewSession:
    """Take the second factor of somebody who showed the first."""
    if proof.kind is None or proof.person_id != session.person_id:
        raise Refused(USED)
    consume_proof(proof, now=now)
    if proof.kind is not FactorKind.RECOVERY:
        withdraw_removal(session.person, now=now)
    return sessions.accept_second_factor(session, proof.kind, visitor=visitor, now=now)


def confirm_identity(proof: FactorProof, *, actor: Actor, now: datetime) -> str:
    """Note that somebody proved again who they are; the session gets another token."""
    if proof.person_id != actor.id:
        raise Refused(USED)
    consume_proof(proof, now=now)
    session = require_found(db.session.get(LoginSession, actor.session_id))
    session.proved_at = now
    token = rotate_token(session)
    about = AuditContext(details={"factor": proof.kind.value if proof.kind else "password"})
    audit.record(SecondFactorAction.CONFIRMED, session.person, actor=actor, now=now, about=about)
    return token


def withdraw_removal(person: Person, *, by: Actor | None = None, now: datetime) -> None:
    """Take back a request about lost factors that is no longer needed; by default, as its owner."""
    row = factors_queries.live_removal(person.id)
    if row is None:
        return
    actor = owner_as_actor(person)
    step = REMOVAL.make("withdraw", row, actor=actor, now=now)
    row.closed_at = now
    about = AuditContext(step=step)
    audit.record(SecondFactorAction.REMOVAL_WITHDRAWN, row, actor=by or actor, now=now, about=about)


def record_failure(person_id: UUID, *, now: datetime) -> None:
    """Record a wrong second factor, in a separate transaction."""
    with separate_transaction() as connection:
        refused = insert(AuditEvent).values(
            at=now,
            action=SecondFactorAction.REFUSED.value,
            actor_name=PORTAL.name,
            subject_type="person",
            subject_id=person_id,
            details={},
        )
        connection.execute(refused)
