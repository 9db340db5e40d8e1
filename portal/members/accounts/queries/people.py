"""People: themselves, and as staff see them."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from sqlalchemy import Select, exists, or_, select
from sqlalchemy.orm import joinedload

from portal.core.addresses import email_address
from portal.core.alphabet import LAST
from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Affiliation,
    AuthenticatorApp,
    EmailAddress,
    FactorKind,
    LoginSession,
    Passkey,
    Person,
    RecoveryCode,
    StaffGrant,
    Throttle,
)
from portal.platform import throttle
from portal.platform.auth.who import IDLE
from portal.platform.names import are_called
from portal.platform.paging import Order, PageOfRows, page

BY_NAME = Order(Person.name_key, Person.id)
#: A search by address returns at most so many people.
MOST_FOUND = 500
#: So many who share a word are gathered first. Those of one first name stand together in the list,
#: so that asking row by row would read all who come before them.
NAMESAKES = 100_000


def own_account(*, actor: Actor) -> Person:
    """Find the person who is signed in."""
    return require_found(db.session.get(Person, actor.id))


def live_sessions(person_id: UUID, *, now: datetime, actor: Actor) -> Sequence[LoginSession]:
    """Return the browsers in which somebody is signed in."""
    rows = LoginSession.visible_to(actor).where(
        LoginSession.person_id == person_id,
        LoginSession.ended_at.is_(None),
        LoginSession.proved_at.is_not(None),
        LoginSession.expires_at > now,
        LoginSession.seen_at > now - IDLE,
    )
    return db.session.scalars(rows.order_by(LoginSession.seen_at.desc()).limit(50)).all()


def login_session(id: UUID, *, actor: Actor) -> LoginSession:
    """Find a session that this person may end."""
    rows = LoginSession.visible_to(actor).where(LoginSession.id == id)
    return require_found(db.session.scalar(rows.options(joinedload(LoginSession.person))))


def people(search: str, mark: str | None, *, actor: Actor) -> PageOfRows:
    """Return a page of the people who are called so, or have an address that begins so."""
    rows = Person.visible_to(actor).where(Person.merged_into_id.is_(None))
    if "@" in search[1:]:
        rows = rows.where(Person.id.in_(select_owners(email_address(search))))
    elif search:
        rows = rows.where(are_called(search, Person.id, found_in="person", common=NAMESAKES))
    return page(rows, BY_NAME, mark)


def select_owners(start: str) -> Select[UUID]:
    """Select some hundreds of people who have an address that begins so, perhaps a second one."""
    address = EmailAddress.address
    person_ids = select(EmailAddress.person_id).where(address >= start, address < start + LAST)
    return select(person_ids.order_by(address).limit(MOST_FOUND).subquery())


def kinds_of_factors(person_id: UUID) -> Sequence[FactorKind]:
    """Return which kinds of second factor somebody has; no more of them is anybody else's."""
    passkey = exists().where(Passkey.person_id == person_id)
    app = exists().where(
        AuthenticatorApp.person_id == person_id, AuthenticatorApp.confirmed_at.is_not(None)
    )
    code = exists().where(
        RecoveryCode.person_id == person_id,
        RecoveryCode.used_at.is_(None),
        RecoveryCode.active_at.is_not(None),
    )
    has = db.session.execute(select(passkey, app, code)).one()
    kinds = (FactorKind.PASSKEY, FactorKind.APP, FactorKind.RECOVERY)
    return [kind for kind, there in zip(kinds, has, strict=True) if there]


def person(id: UUID, *, actor: Actor) -> Person:
    """Find somebody whom this person may see."""
    return require_found(db.session.scalar(Person.visible_to(actor).where(Person.id == id)))


def affiliations(person_id: UUID, *, actor: Actor) -> Sequence[Affiliation]:
    """Return what somebody is and was in organisations: what goes on first, the newest first."""
    rows = (
        Affiliation.visible_to(actor)
        .where(Affiliation.person_id == person_id)
        .options(joinedload(Affiliation.organisation))
        .order_by(Affiliation.ends_at.is_not(None), Affiliation.starts_at.desc())
    )
    return db.session.scalars(rows).all()


def staff_grants(person_id: UUID, *, actor: Actor) -> Sequence[StaffGrant]:
    """Return which roles somebody has and had in the staff, in the same order."""
    rows = StaffGrant.visible_to(actor).where(StaffGrant.person_id == person_id)
    in_order = rows.order_by(StaffGrant.ends_at.is_not(None), StaffGrant.starts_at.desc())
    return db.session.scalars(in_order).all()


def staff_grant(id: UUID, *, actor: Actor) -> StaffGrant:
    """Find a staff role that somebody has or had."""
    rows = StaffGrant.visible_to(actor).where(StaffGrant.id == id)
    return require_found(db.session.scalar(rows.options(joinedload(StaffGrant.person))))


def locked_people(
    prefix: str | Sequence[str], *, most: int, now: datetime, actor: Actor
) -> Sequence[tuple[Person, datetime]]:
    """Return the people whose sign-in is throttled, and until when.

    An address that is nobody's is counted under its digest, which is longer than an id.
    """
    ends = lock_ends(prefix, most=most, now=now)
    ids = [UUID(account) for account in ends if len(account) == 36]
    if not ids:
        return ()
    rows = Person.visible_to(actor).where(Person.id.in_(ids)).order_by(Person.email)
    return [(person, ends[str(person.id)]) for person in db.session.scalars(rows)]


def is_locked(person_id: UUID, prefix: str | Sequence[str], *, most: int, now: datetime) -> bool:
    """Tell whether some tries for an account are used up."""
    return str(person_id) in lock_ends(prefix, most=most, now=now)


def lock_ends(prefix: str | Sequence[str], *, most: int, now: datetime) -> dict[str, datetime]:
    """Return when the last lock of each account ends; a key is “LIMITER/deed/account/…”."""
    counters = select_exhausted_counters(prefix, most=most, now=now).add_columns(Throttle.count)
    return {
        key.split("/")[2]: expires_at
        for key, expires_at, count in db.session.execute(counters.order_by(Throttle.expires_at))
        if count >= throttle.allowed_tries(key)
    }


def select_exhausted_counters(
    prefix: str | Sequence[str], *, most: int, now: datetime
) -> Select[str, datetime]:
    """Select the counters of one prefix or several that reached `most`. None holds “%” or “_”."""
    prefixes = [prefix] if isinstance(prefix, str) else prefix
    begins = or_(*(Throttle.key.like(f"{each}%") for each in prefixes))
    return select(Throttle.key, Throttle.expires_at).where(
        begins, Throttle.count >= most, Throttle.expires_at > now
    )
