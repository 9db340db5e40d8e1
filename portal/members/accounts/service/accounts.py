"""Accounts: signing up, showing that an address is yours, passwords."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from urllib.parse import urlencode
from uuid import UUID

from sqlalchemy import update
from uuid_utils.compat import uuid7

from portal.core import clock
from portal.core.errors import Mistake, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.mails import accounts
from portal.members.accounts.mails.factors import to_every_address
from portal.members.accounts.queries import email_owners, factors
from portal.members.accounts.queries.current_texts import current_texts
from portal.members.audit_actions import MemberAction
from portal.models import (
    PORTAL,
    Actor,
    ConsentEvent,
    EmailAddress,
    OneTimeToken,
    Person,
    PersonState,
    SignInLink,
    TokenPurpose,
)
from portal.platform import audit, jobs, mail, signals, tokens
from portal.platform.auth.sessions import end_sessions
from portal.platform.double_submits import is_repeat
from portal.platform.versions import require_version

#: How long somebody who was added by others may take to choose a first password.
FIRST_VALID = timedelta(days=14)
VERIFY_VALID, RESET_VALID = timedelta(days=3), timedelta(minutes=60)
SEND_RESET = "members.send_reset"
COMES_BACK = N_(
    "Our letters to %(email)s come back, so we send no more. Confirm another address, if your"
    " account has one, or write to us. If you mistyped it when you signed up, sign up again."
)

USED = Sentence(
    N_("This link has been used already, or it is too old. Ask for a new e-mail and use the"
       " newest one.")
)  # fmt: skip
NEWER = Sentence(
    N_("The privacy notice or the terms have changed since you opened this page. Read them once"
       " more, and accept them as they are now.")
)  # fmt: skip
WRONG_PASSWORD = Sentence(N_("This is not your password. Try again."))
PASSWORD_CHANGED = Sentence(N_("Your password was changed a moment ago. Only the new one works."))


class ConfirmedAlready(Exception):
    """The address that a letter is to prove is proven."""


class ResetLinkEnded(Refused):
    """The link to a new password was used, is too old, or never was one."""


class HasPassword(Exception):
    """The first password was already chosen with another link."""


@dataclass(frozen=True, kw_only=True)
class Account:
    """What somebody tells of themselves when they sign up. The password comes hashed.

    `after` is the page of ours on which they go on once their address is proven. `texts` are the
    versions of the texts that they were shown and accept; without any, those that stand.
    """

    name: str
    email: str
    password_hash: str
    language: str = "en"
    after: str = ""
    texts: Collection[UUID] | None = None


def owner_as_actor(person: Person) -> Actor:
    """Return a person as the actor on their own account, before they are signed in."""
    return Actor(id=person.id, name=person.name, email=person.email, language=person.language)


def tell_at_every_address(person: Person, letter: mail.Letter) -> None:
    """Tell of a change in how somebody signs in at all their addresses: the first may be gone."""
    mail.queue(*to_every_address(letter, factors.addresses(person.id)))


def sign_up(account: Account, *, key: UUID | None = None, now: datetime) -> Person | None:
    """Open an account; for an address that has one, tell its owner and change nothing.

    Return the person only when there is a new one. The page must not tell the difference.
    """
    require_current_texts(account.texts)
    if is_repeat(key, account.email, now=now):
        return None
    owner = email_owners.address_owner(account.email)
    if owner:
        imitate_sign_up(account, now=now)
        if owner.state is PersonState.ACTIVE:
            mail.queue(accounts.account_exists(owner, account.after, address=account.email))
        else:
            mail.queue(accounts.account_closed(owner, address=account.email))
        audit.record(MemberAction.SIGNED_UP_AGAIN, owner, actor=PORTAL, now=now)
        return None
    person, secret = create_account(account, now=now)
    mail.queue(accounts.verification(person, secret, after=account.after))
    audit.record(MemberAction.SIGNED_UP, person, actor=owner_as_actor(person), now=now)
    return person


def create_account(account: Account, *, now: datetime) -> tuple[Person, str]:
    """Make an account with what its owner accepted. Return it with the secret that proves it."""
    person = Person(
        name=account.name,
        email=account.email,
        password_hash=account.password_hash,
        language=account.language,
        created_at=now,
    )
    db.session.add(person)
    db.session.flush()
    accept_texts(person, now=now)
    return person, issue_token(person, TokenPurpose.VERIFY, now=now)


def imitate_sign_up(account: Account, *, now: datetime) -> None:
    """Create an account and roll it back, so that timing reveals no known address."""
    nobodys = replace(account, email=f"{tokens.new_secret().lower()}@nobody.invalid")
    attempt = db.session.begin_nested()
    create_account(nobodys, now=now)
    attempt.rollback()


def require_current_texts(revision_ids: Collection[UUID] | None) -> None:
    """Refuse to take a text for accepted in another version than the one that was shown."""
    if revision_ids is not None and set(revision_ids) != set(current_texts()):
        raise Mistake("accepts", NEWER)


def accept_texts(person: Person, *, now: datetime) -> None:
    """Record which versions of the texts somebody accepted."""
    db.session.add_all(
        ConsentEvent(person_id=person.id, revision_id=revision, at=now)
        for revision in current_texts()
    )


def issue_token(
    person: Person,
    purpose: TokenPurpose,
    *,
    key: UUID | None = None,
    valid: timedelta | None = None,
    now: datetime,
) -> str:
    """Issue a token for a link; earlier ones for the same purpose no longer work."""
    consume_tokens(person.id, purpose, now=now)
    return issue_extra_token(person, purpose, key=key, valid=valid, now=now)


def issue_extra_token(
    person: Person,
    purpose: TokenPurpose,
    *,
    key: UUID | None = None,
    valid: timedelta | None = None,
    address: str = "",
    now: datetime,
) -> str:
    """Issue a token for a link, leaving earlier ones valid.

    A secret that resets a password is bound to the password that it replaces; one that proves an
    address, to that address, which is the first unless another is given.
    """
    secret = tokens.new_secret()
    valid = valid or (RESET_VALID if purpose is TokenPurpose.RESET else VERIFY_VALID)
    row = OneTimeToken(
        id=key or uuid7(),
        purpose=purpose,
        person_id=person.id,
        token_hash=token_digest(secret, person, purpose, address=address),
        expires_at=now + valid,
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    return f"{row.id.hex}.{secret}"


def is_newcomer(person: Person) -> bool:
    """Tell whether somebody was invited or imported, and has never signed in."""
    was_brought = person.invited_at is not None or person.password_hash is None
    return was_brought and person.last_signed_in_at is None


def link_to_first_password(person: Person, *, after: str, now: datetime) -> str:
    """Return the address at which somebody who was never here chooses a password and goes on.

    Those of earlier letters work until then: each leads to a page of its own.
    """
    person.invited_at = now
    secret = issue_extra_token(person, TokenPurpose.RESET, valid=FIRST_VALID, now=now)
    return mail.link(f"/reset/{secret}?{urlencode({'next': after})}")


def token_digest(secret: str, person: Person, purpose: TokenPurpose, *, address: str = "") -> str:
    """Return the digest that a token is stored by; for a reset it depends on the password."""
    is_reset = purpose is TokenPurpose.RESET
    bound = person.password_hash or "" if is_reset else address or person.email
    return tokens.digest(f"{secret}|{bound}")


def consume_tokens(person_id: UUID, purpose: TokenPurpose, *, now: datetime) -> None:
    """Mark all of a person's tokens for a purpose as used."""
    live = update(OneTimeToken).where(
        OneTimeToken.person_id == person_id,
        OneTimeToken.purpose == purpose,
        OneTimeToken.used_at.is_(None),
    )
    db.session.execute(live.values(used_at=now), execution_options={"synchronize_session": "fetch"})


def revoke_mailed_links(person_id: UUID, *, now: datetime) -> None:
    """Invalidate every e-mailed link that would let somebody into this account."""
    consume_tokens(person_id, TokenPurpose.RESET, now=now)
    live = update(SignInLink).where(SignInLink.person_id == person_id, SignInLink.used_at.is_(None))
    db.session.execute(live.values(used_at=now), execution_options={"synchronize_session": "fetch"})


def find_holder(token: str, purpose: TokenPurpose, *, now: datetime) -> Person | None:
    """Return whom a link belongs to, while it works.

    Raises ConfirmedAlready for one whose address is proven, and HasPassword for one that chose the
    first password with another letter: only whoever has the letter hears it.
    """
    id, _dot, secret = token.partition(".")
    row = db.session.get(OneTimeToken, UUID(id)) if is_hex(id) else None
    if row is None or row.purpose is not purpose or row.person is None:
        return None
    if row.person.state is not PersonState.ACTIVE:
        return None
    if row.token_hash != token_digest(secret, row.person, purpose) and not spare_address_of(token):
        if purpose is TokenPurpose.RESET and row.token_hash == tokens.digest(f"{secret}|"):
            raise HasPassword
        return None
    if row.used_at is None and now < row.expires_at:
        return row.person
    if purpose is TokenPurpose.VERIFY and row.person.verified_at is not None:
        raise ConfirmedAlready
    return None


def spare_address_of(token: str) -> EmailAddress | None:
    """Return the address that a link proves in place of its person's first, if it is such a one."""
    id, _dot, secret = token.partition(".")
    row = db.session.get(OneTimeToken, UUID(id)) if is_hex(id) else None
    if row is None or row.person is None or row.purpose is not TokenPurpose.VERIFY:
        return None
    for spare in email_owners.spare_addresses(row.person.id):
        if row.token_hash == token_digest(secret, row.person, row.purpose, address=spare.address):
            return spare
    return None


def address_of_token(token: str) -> str:
    """Return where a letter with such a link went; nothing if it is unknown or has several ways."""
    id = token.partition(".")[0]
    row = db.session.get(OneTimeToken, UUID(id)) if is_hex(id) else None
    person = row.person if row else None
    return person.email if person and not email_owners.has_others(person.id) else ""


def is_hex(text: str) -> bool:
    """Tell whether a text can be the key of a row."""
    return len(text) == 32 and all(c in "0123456789abcdef" for c in text)


def verify_address(person: Person, *, now: datetime) -> None:
    """Take an address as proven."""
    if person.verified_at is None:
        person.verified_at = now
    consume_tokens(person.id, TokenPurpose.VERIFY, now=now)
    signals.send(signals.ADDRESS_PROVEN, person, now=now)
    audit.record(MemberAction.VERIFIED, person, actor=owner_as_actor(person), now=now)


def ask_to_verify(*, after: str = "", key: UUID | None = None, actor: Actor, now: datetime) -> None:
    """Send the letter that proves an address once more."""
    if is_repeat(key, actor.id, now=now):
        return
    person = db.session.get_one(Person, actor.id)
    if person.verified_at is None:
        if mail.is_unreachable(person.email):
            raise Refused(Sentence(COMES_BACK, {"email": person.email}))
        secret = issue_token(person, TokenPurpose.VERIFY, now=now)
        mail.queue(accounts.verification(person, secret, after=after))
    audit.record(MemberAction.VERIFY_ASKED, person, actor=actor, now=now)


def ask_for_reset(email: str, *, after: str = "", key: UUID | None = None) -> None:
    """Have a letter sent if the address is known: later, so that nobody can tell by the time."""
    if is_repeat(key, email, now=clock.now()):
        return
    jobs.enqueue(SEND_RESET, {"email": email, "after": after, "key": str(uuid7())}, urgent=True)


def send_reset(email: str, *, after: str = "", key: UUID, now: datetime) -> None:
    """Send the owner of an address the letter that lets them choose a password and go on.

    What it is asked by has a key, which becomes that of the link: asked again, nothing is sent.
    """
    person = email_owners.address_owner(email)
    if person is None or person.state is not PersonState.ACTIVE:
        return
    if db.session.get(OneTimeToken, key) is not None:
        return
    secret = issue_token(person, TokenPurpose.RESET, key=key, now=now)
    mail.queue(accounts.password_reset(person, secret, after, address=email))
    audit.record(MemberAction.RESET_ASKED, person, actor=owner_as_actor(person), now=now)


def reset_password(
    person: Person,
    password_hash: str,
    *,
    texts: Collection[UUID] | None = None,
    language: str | None = None,
    now: datetime,
) -> None:
    """Replace a forgotten password, end every session, and know none of the browsers any more.

    The letter also proves the first address, unless it may have gone to another one. Whoever was
    added by others accepts the texts that they are shown with their first password, and
    the `language` that they chose replaces the guess of those others.
    """
    if texts is not None:
        require_current_texts(texts)
        accept_texts(person, now=now)
    is_new = person.is_unclaimed
    person.password_hash = password_hash
    if is_new and language:
        person.language = language
    if person.verified_at is None and not email_owners.has_others(person.id):
        person.verified_at = now
        consume_tokens(person.id, TokenPurpose.VERIFY, now=now)
    revoke_mailed_links(person.id, now=now)
    signals.send(signals.ADDRESS_PROVEN, person, now=now)
    end_sessions(person.id, now=now, reason="password")
    person.browsers_from = now
    letter = accounts.first_password(person) if is_new else accounts.password_changed(person)
    tell_at_every_address(person, letter)
    audit.record(MemberAction.RESET_DONE, person, actor=owner_as_actor(person), now=now)


def change_password(old_hash: str | None, new_hash: str, *, actor: Actor, now: datetime) -> None:
    """Replace a password whose owner showed the current one, and end the other sessions.

    `old_hash` is the hash that the current password was checked against.
    """
    person = db.session.get_one(Person, actor.id)
    if person.password_hash != old_hash:
        raise Mistake("current", PASSWORD_CHANGED)
    person.password_hash = new_hash
    revoke_mailed_links(person.id, now=now)
    end_sessions(person.id, now=now, reason="password", but=actor.session_id)
    person.browsers_from = now
    tell_at_every_address(person, accounts.password_changed(person))
    audit.record(MemberAction.PASSWORD_CHANGED, person, actor=actor, now=now)


@dataclass(frozen=True, kw_only=True)
class AccountDetails:
    """What people may change of themselves."""

    name: str
    phone: str
    language: str
    zone: str = ""


def change_profile(
    profile: AccountDetails, version: int | None, *, actor: Actor, now: datetime
) -> None:
    """Change somebody's name, phone, language and time zone."""
    person = db.session.get_one(Person, actor.id)
    require_version(
        person,
        version,
        theirs={name: getattr(person, name) for name in ("name", "phone", "language", "zone")},
    )
    person.name, person.phone = profile.name, profile.phone
    person.language, person.zone = profile.language, profile.zone
    audit.record(MemberAction.PROFILE_CHANGED, person, actor=actor, now=now)
