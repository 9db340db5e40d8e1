"""Adding, choosing and removing addresses, and what is known of whether letters arrive."""

from collections.abc import Callable, Iterable
from datetime import datetime
from uuid import UUID

from sqlalchemy import delete, select, update

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.audit_actions import AddressAction
from portal.members.accounts.mails import accounts as accounts_mails, addresses as addresses_mails
from portal.members.accounts.policy import administrator
from portal.members.accounts.queries import email_owners
from portal.members.accounts.queries.addresses import USED
from portal.members.accounts.queries.email_owners import has_staff_role
from portal.members.accounts.rules import addresses as addresses_rules
from portal.members.accounts.service.accounts import (
    consume_tokens,
    issue_extra_token,
    owner_as_actor,
    revoke_mailed_links,
)
from portal.members.audit_actions import MemberAction
from portal.models import (
    PORTAL,
    Actor,
    AddressClaim,
    Delivery,
    EmailAddress,
    Person,
    RemovedAddress,
    TokenPurpose,
    domain_of,
)
from portal.platform import audit, mail, signals, tokens
from portal.platform.audit import AuditContext
from portal.platform.double_submits import is_repeat
from portal.platform.locks import lock

ONE_OF_US = Sentence(
    N_("This person works for the cluster. Only an administrator of the portal marks their"
       " addresses.")
)  # fmt: skip
NO_SPARE = Sentence(N_("We cannot send the e-mail to this address. Choose another one."))
#: Signal: letters to somebody get through again, or go to another address.
PERSON_REACHABLE: list[Callable[..., None]] = []


def raise_refusal(reason: Sentence | None) -> None:
    """Refuse for a reason, if there is one."""
    if reason:
        raise Refused(reason)


def claim_address(
    address: str, *, after: str = "", key: UUID | None = None, actor: Actor, now: datetime
) -> None:
    """Say that another address is one's own; a letter to it proves that, and leads on.

    The same is written and sent for an address of somebody else: only the letter tells.
    """
    if is_repeat(key, actor.id, address, now=now):
        return
    person = db.session.get_one(Person, actor.id)
    mine = email_owners.addresses(person.id)
    own_addresses = frozenset(row.address for row in mine)
    waiting = {claim.address: claim for claim in email_owners.claims(person.id)}
    if reason := addresses_rules.cannot_add(address, own_addresses | (waiting.keys() - {address})):
        raise Mistake("email", reason)
    token = tokens.new_secret()
    claim = waiting.get(address) or AddressClaim(person_id=person.id, address=address)
    claim.token_hash, claim.expires_at = tokens.digest(token), now + addresses_rules.VALID
    claim.created_at = now
    db.session.add(claim)
    letters = (
        addresses_mails.address_verification(person, address, token, after=after),
        addresses_mails.address_taken(person, address),
    )
    mail.queue(
        letters[email_owners.is_taken(address)],
        *addresses_mails.address_claimed(person, proven_addresses(mine), address),
    )
    audit.record(AddressAction.CLAIMED, person, actor=actor, now=now)


def proven_addresses(rows: Iterable[EmailAddress]) -> list[str]:
    """Return those of somebody's addresses that are proven."""
    return [row.address for row in rows if row.verified_at]


def confirm_claim(claim: AddressClaim, *, actor: Actor, now: datetime) -> EmailAddress:
    """Take an address as proven: from now on it is one of theirs."""
    if now >= claim.expires_at or email_owners.is_taken(claim.address):
        raise Refused(USED)
    person = claim.person
    row = EmailAddress(
        person=person,
        address=claim.address,
        domain=domain_of(claim.address),
        verified_at=now,
        created_at=now,
    )
    db.session.delete(claim)
    db.session.add(row)
    db.session.flush()
    signals.send(signals.ADDRESS_PROVEN, person, now=now)
    audit.record(AddressAction.ADDED, person, actor=actor, now=now)
    return row


def drop_claim(claim: AddressClaim, *, actor: Actor, now: datetime) -> None:
    """Do not add an address after all."""
    person = claim.person
    db.session.delete(claim)
    audit.record(AddressAction.DROPPED, person, actor=actor, now=now)


def make_primary(row: EmailAddress, *, actor: Actor, now: datetime) -> None:
    """Be reached at another address from now on; the old one is told."""
    raise_refusal(
        addresses_rules.cannot_be_primary(is_primary=row.is_primary, delivery=row.delivery)
    )
    person, old = row.person, row.person.email
    switch_primary(person.id, row.id, now=now)
    lock(row)  # read afresh; another browser may have removed it
    person.email, person.verified_at = row.address, row.verified_at
    consume_tokens(person.id, TokenPurpose.VERIFY, now=now)
    revoke_mailed_links(person.id, now=now)
    mail.queue(*addresses_mails.primary_changed(person, (old, row.address), row.address))
    signals.send(PERSON_REACHABLE, person, actor=actor, now=now)
    audit.record(AddressAction.MADE_PRIMARY, person, actor=actor, now=now)


def ask_to_verify_spare(
    address: str, *, after: str = "", key: UUID | None = None, actor: Actor, now: datetime
) -> None:
    """Let somebody who is back after a year prove another address of theirs than the first."""
    if address not in {row.address for row in email_owners.spare_addresses(actor.id)}:
        raise Refused(NO_SPARE)
    if is_repeat(key, actor.id, address, now=now):
        return
    person = db.session.get_one(Person, actor.id)
    consume_tokens(person.id, TokenPurpose.VERIFY, now=now)
    token = issue_extra_token(person, TokenPurpose.VERIFY, address=address, now=now)
    mail.queue(accounts_mails.verification(person, token, after=after, address=address))
    audit.record(MemberAction.VERIFY_ASKED, person, actor=actor, now=now)


def replace_primary(row: EmailAddress, *, now: datetime) -> None:
    """Put an address that was just proven in place of the first, which is not and so goes."""
    first = delete(EmailAddress).where(
        EmailAddress.person_id == row.person_id, EmailAddress.is_primary.is_(True)
    )
    db.session.execute(first)
    db.session.add(
        RemovedAddress(person_id=row.person_id, address=row.person.email, created_at=now)
    )
    signals.send(signals.ADDRESS_REMOVED, row.person.email)
    row.verified_at = now
    make_primary(row, actor=owner_as_actor(row.person), now=now)


def switch_primary(person_id: UUID, to: UUID, *, now: datetime) -> None:
    """Move the primary flag to another address, clearing the old one first."""
    mine = update(EmailAddress).where(EmailAddress.person_id == person_id)
    grown = EmailAddress.version + 1
    first = mine.where(EmailAddress.is_primary.is_(True))
    db.session.execute(first.values(is_primary=False, replaced_at=now, version=grown))
    db.session.execute(mine.where(EmailAddress.id == to).values(is_primary=True, version=grown))


def remove_address(row: EmailAddress, *, actor: Actor, now: datetime) -> None:
    """Have an address no longer."""
    raise_refusal(addresses_rules.cannot_be_removed(is_primary=row.is_primary))
    person, old = row.person, row.address
    db.session.delete(row)
    db.session.add(RemovedAddress(person_id=person.id, address=old, created_at=now))
    revoke_mailed_links(person.id, now=now)
    signals.send(signals.ADDRESS_REMOVED, old)
    mail.queue(*addresses_mails.address_removed(person, (person.email, old), old))
    audit.record(AddressAction.REMOVED, person, actor=actor, now=now)


def require_administrator_for_staff(row: EmailAddress, *, actor: Actor, now: datetime) -> None:
    """Let only administrators mark the addresses of staff."""
    if may_mark(row.person_id, actor=actor, now=now):
        return
    raise NotAllowed(ONE_OF_US)


def may_mark(person_id: UUID, *, actor: Actor, now: datetime) -> bool:
    """Tell whether this actor may mark addresses of somebody: those of staff, not everybody."""
    return actor is PORTAL or administrator(actor) or not has_staff_role(person_id, now=now)


def mark_unreachable(row: EmailAddress, refusal: str, *, actor: Actor, now: datetime) -> None:
    """Write down that letters to an address come back: none is sent there any more."""
    require_administrator_for_staff(row, actor=actor, now=now)
    if row.delivery is Delivery.UNREACHABLE:
        return
    row.delivery, row.unreachable_since, row.refusal = Delivery.UNREACHABLE, now, refusal[:500]
    if row.is_primary:
        signals.send(signals.ADDRESS_UNREACHABLE, row.person, now=now)
    about = AuditContext(internal=False)
    audit.record(AddressAction.UNREACHABLE, row.person, actor=actor, now=now, about=about)


def mark_reachable(row: EmailAddress, *, actor: Actor, now: datetime) -> None:
    """Send letters to an address again."""
    require_administrator_for_staff(row, actor=actor, now=now)
    if row.delivery is Delivery.FINE:
        return
    row.delivery, row.unreachable_since, row.refusal = Delivery.FINE, None, ""
    if row.is_primary:
        signals.send(PERSON_REACHABLE, row.person, actor=actor, now=now)
    audit.record(AddressAction.REACHABLE, row.person, actor=actor, now=now)


def record_refusal(address: str, refusal: str, *, now: datetime) -> None:
    """Record a permanent bounce for an address, if it is anybody's."""
    row = db.session.scalar(select(EmailAddress).where(EmailAddress.address == address))
    if row is not None:
        mark_unreachable(row, refusal, actor=PORTAL, now=now)


def forget_claims(*, now: datetime) -> None:
    """Remove what nobody proved in time."""
    db.session.execute(delete(AddressClaim).where(AddressClaim.expires_at <= now))
