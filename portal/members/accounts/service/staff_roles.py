"""What staff do with people: their roles for the cluster, their accounts."""

from collections.abc import Callable
from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select, update

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.mails import staff_roles as mails
from portal.members.accounts.queries import email_owners
from portal.members.accounts.service.accounts import revoke_mailed_links
from portal.members.accounts.workflow import PERSON
from portal.members.audit_actions import MemberAction
from portal.models import PORTAL, Actor, LoginSession, Person, PersonState, StaffGrant, StaffRole
from portal.platform import audit, mail, signals
from portal.platform.audit import AuditContext
from portal.platform.auth.sessions import ABSOLUTE_FOR_STAFF, end_sessions
from portal.platform.double_submits import is_repeat
from portal.platform.invitees import BLOCKED, InvitedPerson, find_or_make, lead_to

LAST = Sentence(
    N_("This is the last administrator of the portal. Make somebody else administrator first.")
)
HAS_IT = Sentence(N_("This person has that role already."))
ENDED = Sentence(N_("This role has ended already."))
OPEN_DESK = Sentence(N_("Open your desk"))
#: Signals: an account was blocked, or unblocked.
PERSON_BLOCKED: list[Callable[..., None]] = []
PERSON_UNBLOCKED: list[Callable[..., None]] = []


def give_grant(person: Person, role: StaffRole, *, actor: Actor, now: datetime) -> StaffGrant:
    """Give somebody a role in the staff. Their sessions keep to the limits of staff from now on."""
    if actor is not PORTAL and not policy.administrator(actor):
        raise NotAllowed
    state = select(Person.state).where(Person.id == person.id)  # waits for an erasure or a merge
    locked = state.with_for_update(read=True, key_share=True)
    if db.session.scalar(locked) is not PersonState.ACTIVE:
        raise Refused(BLOCKED)
    if has_role(person, role):
        raise Refused(HAS_IT)
    granted_by = None if actor is PORTAL else actor.id
    row = StaffGrant(person_id=person.id, role=role, starts_at=now, granted_by_id=granted_by)
    db.session.add(row)
    limit = now + ABSOLUTE_FOR_STAFF
    longer = update(LoginSession).where(
        LoginSession.person_id == person.id, LoginSession.expires_at > limit
    )
    db.session.execute(longer.values(expires_at=limit))
    audit.record(
        MemberAction.GRANTED, person, actor=actor, now=now, about=grant_audit_context(role)
    )
    return row


def give_role(person: Person, role: StaffRole, *, actor: Actor, now: datetime) -> None:
    """Give somebody a role; who has no password yet is written to how to begin."""
    give_grant(person, role, actor=actor, now=now)
    if person.is_unclaimed:
        mail.queue(mails.role_given(person, role, lead_to(person, "/desk", OPEN_DESK, now=now)))


def has_role(person: Person, role: StaffRole) -> bool:
    """Tell whether somebody has a role in the staff."""
    grants = select(StaffGrant.id).where(
        StaffGrant.person_id == person.id, StaffGrant.role == role, StaffGrant.ends_at.is_(None)
    )
    return db.session.scalar(grants) is not None


def invite_staff(
    invited: InvitedPerson, role: StaffRole, *, key: UUID | None = None, actor: Actor, now: datetime
) -> Person:
    """Give a role to whoever has an address, and write to them how to begin.

    Who has it and never came gets the letter again, once for each key.
    """
    if not policy.administrator(actor):
        raise NotAllowed
    person = find_or_make(invited, now=now)
    if is_repeat(key, person.id, role.value, now=now):
        return person
    if not has_role(person, role):
        give_grant(person, role, actor=actor, now=now)
    elif person.last_signed_in_at:
        raise Mistake("email", HAS_IT)
    lead = lead_to(person, "/desk", OPEN_DESK, now=now)
    mail.queue(mails.role_given(person, role, lead))
    return person


def end_grant(row: StaffGrant, *, actor: Actor, now: datetime) -> None:
    """End a role in the staff, at once; but never the last administrator's."""
    if not policy.administrator(actor):
        raise NotAllowed
    guard_last(row.person, row.role)
    db.session.refresh(row)
    if row.ends_at is not None:
        raise Refused(ENDED)
    row.ends_at, row.ended_by_id = max(now, row.starts_at), actor.id
    audit.record(
        MemberAction.GRANT_ENDED,
        row.person,
        actor=actor,
        now=now,
        about=grant_audit_context(row.role),
    )


def grant_audit_context(role: StaffRole) -> AuditContext:
    """Return what a timeline tells of a staff role."""
    return AuditContext(details={"role": role.value})


def guard_last(person: Person, role: StaffRole) -> None:
    """Refuse to leave the portal without an administrator.

    One whose address is not proven has no rights yet, and may never come. All grants of
    administrators are locked, in one order, so that two cannot end each other's at once.
    """
    if role is not StaffRole.ADMINISTRATOR:
        return
    live = (StaffGrant.role == StaffRole.ADMINISTRATOR, StaffGrant.ends_at.is_(None))
    locked = select(StaffGrant.id).where(*live).order_by(StaffGrant.id).with_for_update()
    db.session.execute(locked).all()
    others = (
        select(func.count())
        .select_from(StaffGrant)
        .join(Person, Person.id == StaffGrant.person_id)
        .where(*live, Person.id != person.id, Person.state == PersonState.ACTIVE)
        .where(Person.verified_at.is_not(None))
    )
    if not db.session.scalar(others):
        raise Refused(LAST)


def block_person(person: Person, *, actor: Actor, now: datetime) -> None:
    """Let somebody sign in no more: end their sessions and links, and forget their browsers."""
    grants = select(StaffGrant.id).where(
        StaffGrant.person_id == person.id,
        StaffGrant.role == StaffRole.ADMINISTRATOR,
        StaffGrant.ends_at.is_(None),
    )
    if db.session.scalar(grants):
        guard_last(person, StaffRole.ADMINISTRATOR)
    step = PERSON.make("block", person, actor=actor, now=now)
    person.browsers_from = now
    revoke_mailed_links(person.id, now=now)
    end_sessions(person.id, now=now, reason="blocked")
    signals.send(PERSON_BLOCKED, person, now=now)
    audit.record(MemberAction.BLOCKED, person, actor=actor, now=now, about=AuditContext(step=step))


def unblock_person(person: Person, *, actor: Actor, now: datetime) -> None:
    """Let somebody sign in again."""
    step = PERSON.make("unblock", person, actor=actor, now=now)
    signals.send(PERSON_UNBLOCKED, person, actor=actor, now=now)
    signals.send(signals.ADDRESS_PROVEN, person, now=now)  # for what was booked for it meanwhile
    audit.record(
        MemberAction.UNBLOCKED, person, actor=actor, now=now, about=AuditContext(step=step)
    )


def record_unlock(person: Person, *, actor: Actor, now: datetime) -> None:
    """Write down that an administrator let somebody try to sign in again."""
    audit.record(MemberAction.UNLOCKED, person, actor=actor, now=now)


def find_or_add(name: str, email: str, *, language: str, actor: Actor, now: datetime) -> Person:
    """Find somebody by their address, or add them: they have no password until they ask for one."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    person = email_owners.address_owner(email)
    if person:
        return person
    person = Person(name=name, email=email, language=language, created_at=now)
    db.session.add(person)
    audit.record(MemberAction.ADDED, person, actor=actor, now=now)
    return person
