"""Signing in and out: a session is a row that its owner can see and end."""

from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import insert, select

from portal.core.errors import Mistake, Refused, require_found
from portal.core.networks import prefix_of
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.mails import sessions
from portal.members.accounts.queries import email_owners, people
from portal.members.accounts.rules import inactivity
from portal.members.accounts.service.accounts import issue_token, owner_as_actor
from portal.members.audit_actions import MemberAction
from portal.models import (
    PORTAL,
    Actor,
    AuditEvent,
    Cluster,
    FactorKind,
    LoginSession,
    Person,
    PersonState,
    SignInWay,
    TokenPurpose,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.auth.sessions import complete_session, end_sessions, open_session, rotate_token
from portal.platform.database import separate_transaction

CLOSED = Sentence(N_("This account is closed. Write to us if you think that is a mistake."))
WRONG = Sentence(N_("The e-mail address or the password is wrong. Try again."))


@dataclass(frozen=True, kw_only=True)
class Proof:
    """A password that fitted: whose, which hash it fitted, and a new hash if that is outdated."""

    person_id: UUID
    password_hash: str
    new_hash: str | None = None


@dataclass(frozen=True, kw_only=True)
class Visitor:
    """The browser that somebody signs in with, and its address on the network.

    `known` says that the same person signed in with it before; `after` is where it is heading.
    """

    browser: str
    address: str
    known: bool = False
    after: str = ""


@dataclass(frozen=True, kw_only=True)
class NewSession:
    """A session that has begun: whose it is, and the secret for the browser.

    One that is `half` opens nothing until the second factor is shown.
    """

    person: Person
    token: str
    half: bool = False


def sign_in(
    proof: Proof, visitor: Visitor, *, now: datetime, replacing: Actor | None = None
) -> NewSession:
    """Begin a session for somebody who showed their password; the browser's old one ends."""
    person = db.session.get_one(Person, proof.person_id)
    if person.password_hash != proof.password_hash or person.state is not PersonState.ACTIVE:
        raise Mistake("password", WRONG)
    if proof.new_hash:
        person.password_hash = proof.new_hash
    return begin_session(
        person, way=SignInWay.PASSWORD, visitor=visitor, replacing=replacing, now=now
    )


def begin_session(
    person: Person,
    *,
    way: SignInWay,
    visitor: Visitor,
    now: datetime,
    replacing: Actor | None = None,
) -> NewSession:
    """Begin a session for somebody who proved who they are in one of the ways that there are.

    Whoever has a second factor shows it next; a passkey is both at once. The session that the
    browser had before ends.
    """
    if person.state is not PersonState.ACTIVE:
        raise Refused(CLOSED)
    if replacing:
        close_session(
            db.session.get(LoginSession, replacing.session_id), now=now, reason="replaced"
        )
    half = person.factor_since is not None and way is not SignInWay.PASSKEY
    before = last_sign_in(person)
    token = open_session(
        person,
        browser=visitor.browser,
        address=prefix_of(visitor.address),
        way=way,
        half=half,
        now=now,
    )
    if half:
        about = AuditContext(details={"way": way.value})
        audit.record(
            MemberAction.HALF_WAY, person, actor=owner_as_actor(person), now=now, about=about
        )
    else:
        record_sign_in(person, before, way=way, visitor=visitor, now=now)
    return NewSession(person=person, token=token, half=half)


def accept_second_factor(
    session: LoginSession, factor: FactorKind, *, visitor: Visitor, now: datetime
) -> NewSession:
    """Take the second factor of somebody who showed the first; the session gets another token."""
    person, before = session.person, last_sign_in(session.person)
    complete_session(session, person, factor=factor, now=now)
    token = rotate_token(session)
    record_sign_in(person, before, way=session.way, visitor=visitor, now=now, factor=factor)
    return NewSession(person=person, token=token)


def abandon_session(session: LoginSession, *, now: datetime) -> None:
    """End a session whose second factor nobody showed."""
    close_session(session, now=now, reason="given up")
    actor = owner_as_actor(session.person)
    audit.record(MemberAction.SIGNED_OUT, session.person, actor=actor, now=now)


def last_sign_in(person: Person) -> datetime | None:
    """Return when somebody last signed in."""
    return person.last_signed_in_at


def record_sign_in(
    person: Person,
    before: datetime | None,
    *,
    way: SignInWay,
    visitor: Visitor,
    now: datetime,
    factor: FactorKind | None = None,
) -> None:
    """Record a sign-in, and notify the owner if the browser is new.

    Who was away for a year proves their address again before they go on: whoever finds an account
    that nobody looks after must not be able to make it their own.
    """
    actor = owner_as_actor(person)
    about = AuditContext(details={"way": way.value} | ({"factor": factor.value} if factor else {}))
    audit.record(MemberAction.SIGNED_IN, person, actor=actor, now=now, about=about)
    if before is None:
        return
    if not visitor.known:
        mail.queue(sessions.new_browser(person, visitor.browser, at=now))
    proves = way is SignInWay.LINK and not email_owners.has_others(person.id)
    if inactivity.is_dormant(before, now=now) and person.verified_at and not proves:
        person.verified_at = None
        secret = issue_token(person, TokenPurpose.VERIFY, now=now)
        mail.queue(sessions.reconfirm_address(person, secret, after=visitor.after))


def close_session(session: LoginSession | None, *, now: datetime, reason: str) -> None:
    """End a session."""
    if session and session.ended_at is None:
        session.ended_at, session.end_reason = now, reason


def record_failed_sign_in(person_id: UUID | None, *, now: datetime) -> None:
    """Record a failed sign-in, in a separate transaction.

    It stands in the person's own timeline; of an address that nobody has, nothing is kept but that
    it happened. Both cost the same.
    """
    with separate_transaction() as connection:
        cluster_id = connection.scalar(select(Cluster.id))
        subject = ("person", person_id) if person_id else ("cluster", cluster_id)
        if subject[1]:
            refused = insert(AuditEvent).values(
                at=now,
                action=MemberAction.SIGN_IN_REFUSED.value,
                actor_name=PORTAL.name,
                subject_type=subject[0],
                subject_id=subject[1],
                internal=person_id is None,
                details={},
            )
            connection.execute(refused)


def sign_out(*, actor: Actor, now: datetime) -> None:
    """End the session of this browser."""
    close_session(db.session.get(LoginSession, actor.session_id), now=now, reason="signed out")
    audit.record(MemberAction.SIGNED_OUT, get_person(actor.id), actor=actor, now=now)


def end_session(session: LoginSession, *, actor: Actor, now: datetime) -> None:
    """End one session from elsewhere."""
    close_session(session, now=now, reason="ended")
    audit.record(MemberAction.SESSION_ENDED, session.person, actor=actor, now=now)


def end_other_sessions(person: Person, *, actor: Actor, now: datetime) -> int:
    """End every session of somebody, but the one that asks, and know none of the browsers any more.

    Return how many of them were signed in: those that had run out end too, and do not count.
    """
    signed_in = people.live_sessions(person.id, now=now, actor=actor)
    person.browsers_from = now  # before the sessions, as a new password and a block lock them
    end_sessions(person.id, now=now, reason="ended", but=actor.session_id)
    audit.record(MemberAction.SESSIONS_ENDED, person, actor=actor, now=now)
    return sum(session.id != actor.session_id for session in signed_in)


def act_for(organisation_id: UUID, *, actor: Actor, now: datetime) -> None:
    """Choose the organisation that somebody acts for in this browser. Their own ones only."""
    if not actor.belongs_to(organisation_id):
        raise Refused(Sentence(N_("You do not belong to this organisation any more.")))
    session = require_found(db.session.get(LoginSession, actor.session_id))
    session.acting_id = organisation_id
    about = AuditContext(details={"organisation": str(organisation_id)})
    audit.record(MemberAction.ACTED_FOR, session.person, actor=actor, now=now, about=about)


def get_person(id: UUID) -> Person:
    """Return a person who is known to exist."""
    return db.session.get_one(Person, id)
