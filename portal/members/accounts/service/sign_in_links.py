"""Sign-in by an e-mailed link, and by OpenID Connect."""

from datetime import datetime
from hmac import compare_digest
from uuid import UUID

from sqlalchemy import delete, update
from sqlalchemy.dialects import postgresql, sqlite
from uuid_utils.compat import uuid7

from portal.config import Issuer
from portal.core import clock
from portal.core.errors import Refused
from portal.core.wording import Sentence
from portal.extensions import db
from portal.members.accounts.audit_actions import SignInAction
from portal.members.accounts.issuers import IssuerClaims, IssuerSignIn
from portal.members.accounts.mails import sign_in_links as sign_in_links_mails
from portal.members.accounts.queries import sign_in_links as sign_in_links_queries
from portal.members.accounts.rules import sign_in_links as sign_in_links_rules
from portal.members.accounts.service import sessions
from portal.members.accounts.service.accounts import owner_as_actor, tell_at_every_address
from portal.models import Actor, IssuerIdentity, Person, SignInLink, SignInWay, UsedAnswer
from portal.platform import audit, jobs, mail, tokens
from portal.platform.audit import AuditContext
from portal.platform.double_submits import is_repeat

SEND_LINK = "members.send_sign_in_link"


def ask_for_link(email: str, *, browser: str, after: str, key: UUID | None = None) -> None:
    """Have a link sent if the address is known: later, so that nobody can tell by the time."""
    arguments = {"email": email, "browser": tokens.digest(browser), "after": after}
    if is_repeat(key, arguments, now=clock.now()):
        return
    jobs.enqueue(SEND_LINK, arguments | {"key": str(uuid7())}, urgent=True)


def send_link(email: str, *, browser: str, after: str, key: UUID, now: datetime) -> None:
    """Send the holder of a proven address the link that signs them in where it was asked for.

    An address that is not proven gets none: whoever opened its account may be another. The key
    of what was asked becomes that of the link: asked again, nothing is sent.
    """
    person = sign_in_links_queries.active_holder(email)
    if person is None or db.session.get(SignInLink, key) is not None:
        return
    secret = tokens.new_secret()
    row = SignInLink(
        id=key,
        person=person,
        token_hash=tokens.digest(secret),
        browser_hash=browser,
        expires_at=now + sign_in_links_rules.LINK_VALID,
        created_at=now,
    )
    db.session.add(row)
    mail.queue(sign_in_links_mails.link(person, email, secret, after=after))
    audit.record(SignInAction.LINK_ASKED, person, actor=owner_as_actor(person), now=now)


def require_usable_link(row: SignInLink | None, *, browser: str, now: datetime) -> SignInLink:
    """Return a link that is unused, unexpired and from this browser. Raises Refused."""
    if row is None or row.used_at is not None or now >= row.expires_at:
        raise Refused(sign_in_links_rules.LINK_OVER)
    if not compare_digest(row.browser_hash, tokens.digest(browser)):
        raise Refused(sign_in_links_rules.OTHER_BROWSER)
    return row


def enter_by_link(
    row: SignInLink,
    *,
    visitor: sessions.Visitor,
    now: datetime,
    replacing: Actor | None = None,
    language: str | None = None,
) -> sessions.NewSession:
    """Begin a session by a link, which is used up with all others of its person.

    The `language` that a newcomer chose replaces the guess of whoever added them.
    """
    consume_link(row, now=now)
    if language and row.person.is_unclaimed:
        row.person.language = language
    way = SignInWay.LINK
    return sessions.begin_session(
        row.person, way=way, visitor=visitor, now=now, replacing=replacing
    )


def consume_link(row: SignInLink, *, now: datetime) -> None:
    """Mark a link and all others of its person as used. Raises Refused if it was meanwhile."""
    live = update(SignInLink).where(
        SignInLink.person_id == row.person_id, SignInLink.used_at.is_(None)
    )
    if row.id not in db.session.scalars(live.values(used_at=now).returning(SignInLink.id)).all():
        raise Refused(sign_in_links_rules.LINK_OVER)


def consume_answer(attempt: IssuerSignIn, *, now: datetime) -> None:
    """Mark an issuer's response as used. Raises Refused if it was already."""
    dialect = postgresql if db.engine.dialect.name == "postgresql" else sqlite
    until = now + 2 * sign_in_links_rules.ATTEMPT_VALID
    row = dialect.insert(UsedAnswer).values(digest=tokens.digest(attempt.state), expires_at=until)
    once = row.on_conflict_do_nothing(index_elements=[UsedAnswer.digest])
    if db.session.scalar(once.returning(UsedAnswer.digest)) is None:
        raise Refused(sign_in_links_rules.ANSWER_OVER)


def enter_by_issuer(
    identity: IssuerIdentity,
    *,
    visitor: sessions.Visitor,
    now: datetime,
    replacing: Actor | None = None,
) -> sessions.NewSession:
    """Begin a session for a linked identity. It counts as one factor."""
    identity.last_used_at = now
    way = SignInWay.ISSUER
    return sessions.begin_session(
        identity.person, way=way, visitor=visitor, now=now, replacing=replacing
    )


def link_identity(vouched: IssuerClaims, issuer: Issuer, *, actor: Actor, now: datetime) -> None:
    """Link an identity at an issuer to the account that is signed in."""
    existing = sign_in_links_queries.identity_by_subject(vouched.issuer, vouched.subject)
    if existing is not None:
        if existing.person_id != actor.id:
            raise Refused(Sentence(sign_in_links_rules.OTHERS.text, {"issuer": issuer.name}))
        return
    person = db.session.get_one(Person, actor.id)
    row = IssuerIdentity(
        person=person,
        issuer=vouched.issuer,
        subject=vouched.subject,
        claimed=vouched.email,
        created_at=now,
    )
    db.session.add(row)
    tell_at_every_address(person, sign_in_links_mails.identity_linked(person, issuer.name))
    about = AuditContext(details={"part": issuer.name})
    audit.record(SignInAction.LINKED, person, actor=actor, now=now, about=about)


def unlink_identity(identity: IssuerIdentity, name: str, *, actor: Actor, now: datetime) -> None:
    """Unlink an identity, unless it is the last sign-in method."""
    person = identity.person
    if reason := sign_in_links_rules.cannot_unlink(**sign_in_links_queries.sign_in_methods(person)):  # type: ignore[arg-type]  # by name
        raise Refused(reason)
    db.session.delete(identity)
    tell_at_every_address(person, sign_in_links_mails.identity_unlinked(person, name))
    about = AuditContext(details={"part": name})
    audit.record(SignInAction.UNLINKED, person, actor=actor, now=now, about=about)


def forget_expired(*, now: datetime) -> None:
    """Remove expired sign-in links and issuer responses."""
    for kind in (SignInLink, UsedAnswer):
        db.session.execute(delete(kind).where(kind.expires_at <= now))
