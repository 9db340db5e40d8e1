"""Sign-in links and linked identities."""

from collections.abc import Sequence
from uuid import UUID

from sqlalchemy import func, select
from sqlalchemy.orm import joinedload

from portal.core.errors import require_found
from portal.extensions import db
from portal.members.accounts.queries.email_owners import select_holder
from portal.models import (
    Actor,
    Delivery,
    EmailAddress,
    IssuerIdentity,
    Passkey,
    Person,
    PersonState,
    SignInLink,
)
from portal.platform import tokens


def active_holder(address: str) -> Person | None:
    """Return who has proven an address and may sign in."""
    proven = select_holder(address).where(
        Person.state == PersonState.ACTIVE,
        Person.id.in_(
            select(EmailAddress.person_id).where(
                EmailAddress.address == address, EmailAddress.verified_at.is_not(None)
            )
        ),
    )
    return db.session.scalar(proven)


def sign_in_link(token: str) -> SignInLink | None:
    """Find a link by its secret."""
    rows = select(SignInLink).where(SignInLink.token_hash == tokens.digest(token))
    return db.session.scalar(rows.options(joinedload(SignInLink.person)))


def identities(person_id: UUID) -> Sequence[IssuerIdentity]:
    """Return the identities at issuers that somebody linked."""
    rows = select(IssuerIdentity).where(IssuerIdentity.person_id == person_id)
    return db.session.scalars(rows.order_by(IssuerIdentity.created_at)).all()


def identity(id: UUID, *, actor: Actor) -> IssuerIdentity:
    """Find an account of another issuer that this person linked."""
    rows = IssuerIdentity.visible_to(actor).where(IssuerIdentity.id == id)
    return require_found(db.session.scalar(rows.options(joinedload(IssuerIdentity.person))))


def identity_by_subject(issuer: str, subject: str) -> IssuerIdentity | None:
    """Find a linked identity by issuer and subject, never by address."""
    rows = select(IssuerIdentity).where(
        IssuerIdentity.issuer == issuer, IssuerIdentity.subject == subject
    )
    return db.session.scalar(rows.options(joinedload(IssuerIdentity.person)))


def sign_in_methods(person: Person) -> dict[str, bool | int]:
    """Return somebody's sign-in methods, for the rule about the last one."""
    passkeys = select(func.count()).where(Passkey.person_id == person.id)
    linked = select(func.count()).where(IssuerIdentity.person_id == person.id)
    reached = select(func.count()).where(
        EmailAddress.person_id == person.id,
        EmailAddress.verified_at.is_not(None),
        EmailAddress.delivery == Delivery.FINE,
    )
    row = db.session.execute(
        select(passkeys.scalar_subquery(), linked.scalar_subquery(), reached.scalar_subquery())
    ).one()
    return {
        "password": person.password_hash is not None,
        "passkey": bool(row[0]),
        "identities": int(row[1]),
        "reachable": bool(row[2]),
    }
