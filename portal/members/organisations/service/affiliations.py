"""Who belongs to an organisation: granted, ended and replaced, never edited."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import func, select, update

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import policy as accounts_policy
from portal.members.audit_actions import MemberAction
from portal.members.organisations import policy as organisations_policy
from portal.members.organisations.mails.organisations import role_changed, role_ended
from portal.members.organisations.service import seats, successions
from portal.members.organisations.workflow import INVITATION, REQUEST
from portal.models import (
    Actor,
    Affiliation,
    AffiliationRole,
    EmailAddress,
    Invitation,
    InvitationState,
    JoinRequest,
    LoginSession,
    Organisation,
    Person,
    PersonState,
    RequestState,
    SuccessionCause,
)
from portal.models.members.people import is_notified
from portal.platform import audit, mail, signals
from portal.platform.audit import AuditContext
from portal.platform.auth.who import actor_of
from portal.platform.invitees import BLOCKED
from portal.platform.organisations import people_to_notify, require_unmerged

LAST = Sentence(
    N_("This is the last administrator. Make somebody else administrator first, so that the"
       " organisation is never without one.")
)  # fmt: skip
ENDED = Sentence(N_("This role has ended already."))
MERGED = Sentence(N_("This account became a part of another one of the same person."))
SAME = Sentence(N_("This person has that role already."))


def lock_organisation(organisation_id: UUID) -> None:
    """Lock an organisation until the transaction ends, to change who belongs to it."""
    db.session.execute(
        select(Organisation.id).where(Organisation.id == organisation_id).with_for_update()
    )


def require_not_merged(person_id: UUID) -> None:
    """Refuse to give a role to an account that was merged or erased, now or meanwhile."""
    ends = select(Person.merged_into_id, Person.pseudonymised_at).where(Person.id == person_id)
    person = db.session.execute(ends.with_for_update(read=True, key_share=True)).one()
    if person.merged_into_id:
        raise Refused(MERGED)
    if person.pseudonymised_at:
        raise Refused(BLOCKED)


def live_affiliation(person_id: UUID, organisation_id: UUID) -> Affiliation | None:
    """Find what somebody is in an organisation now."""
    return db.session.scalar(
        select(Affiliation).where(
            Affiliation.person_id == person_id,
            Affiliation.organisation_id == organisation_id,
            Affiliation.ends_at.is_(None),
        )
    )


def grant_role(
    person: Person,
    organisation: Organisation,
    *,
    role: AffiliationRole,
    title: str = "",
    quiet: bool = False,
    actor: Actor,
    now: datetime,
) -> Affiliation:
    """Give somebody a role, replacing one they may have. The caller checks rights.

    With `quiet`, other rooms send no letters about it.
    """
    lock_organisation(organisation.id)
    require_unmerged(organisation.id)
    require_not_merged(person.id)
    before = live_affiliation(person.id, organisation.id)
    if before:
        if before.role is role:
            raise Refused(SAME)
        guard_last(before, actor=actor)
    else:
        seats.require_free_seat(organisation.id, now=now)
    row = Affiliation(
        person_id=person.id,
        organisation_id=organisation.id,
        role=role,
        title=title or (before.title if before else ""),
        starts_at=now,
        granted_by_id=actor.id,
    )
    with signals.around(() if quiet else signals.ROLES_CHANGING, organisation.id, now=now):
        if before:
            close_affiliation(before, actor=actor, now=now)
        db.session.add(row)
        db.session.flush()
    if before and quiet:
        signals.send(signals.ROLE_CHANGED_QUIETLY, person.id, organisation.id, now=now)
    if before:
        revoke_invitations(row.person_id, row.organisation_id, actor=actor, now=now)
        revoke_unused_invitations(row, actor=actor, now=now)
    else:
        close_join_request(row, actor=actor, now=now)
    successions.close_filled(row, actor=actor, now=now)
    return row


def close_join_request(row: Affiliation, *, actor: Actor, now: datetime) -> None:
    """Take back the request to join of somebody who came in another way."""
    waiting = select(JoinRequest).where(
        JoinRequest.person_id == row.person_id,
        JoinRequest.organisation_id == row.organisation_id,
        JoinRequest.state == RequestState.OPEN,
    )
    if request := db.session.scalar(waiting):
        REQUEST.make("lapse", request, actor=actor, now=now)
        request.answered_at, request.answered_by_id = now, actor.id


def close_affiliation(row: Affiliation, *, actor: Actor, now: datetime, reason: str = "") -> None:
    """End a role at once. The caller checks rights.

    One that was given while this transaction waited for its lock ends at its own start.
    """
    if ended := why_ended(row):
        raise Refused(ended)
    row.ends_at, row.ended_by_id = max(now, row.starts_at), actor.id
    row.reason = reason or row.reason
    db.session.flush()


def leave_organisation(
    row: Affiliation,
    *,
    actor: Actor,
    now: datetime,
    reason: str = "",
    succeeds: bool = True,
    watched: bool = True,
) -> None:
    """Let somebody belong to an organisation no longer: the role, and whatever came from it.

    Rights are worked out from the roles in force, so they are gone with the row. What is kept
    elsewhere ends here and in the rooms that listen, in the same transaction. `succeeds` asks for
    a successor where one is needed. It is not `watched` where the caller watches a whole merge.
    """
    with signals.around(signals.ROLES_CHANGING if watched else (), row.organisation_id, now=now):
        close_affiliation(row, actor=actor, now=now, reason=reason)
        acting = update(LoginSession).where(
            LoginSession.person_id == row.person_id,
            LoginSession.acting_id == row.organisation_id,
        )
        db.session.execute(acting.values(acting_id=None))
        revoke_invitations(row.person_id, row.organisation_id, actor=actor, now=now)
        revoke_unused_invitations(row, actor=actor, now=now)
        signals.send(signals.AFFILIATION_ENDED, row.person_id, row.organisation_id, now=now)
    if succeeds:
        successions.require_successor(row, cause=SuccessionCause.LEFT, now=now)


def revoke_invitations(
    person_id: UUID, organisation_id: UUID, *, actor: Actor, now: datetime
) -> None:
    """Withdraw the invitations of somebody who may not invite to an organisation any more."""
    waiting = select(Invitation).where(
        Invitation.invited_by_id == person_id,
        Invitation.organisation_id == organisation_id,
        Invitation.state == InvitationState.PENDING,
    )
    for invitation in db.session.scalars(waiting.order_by(Invitation.id)).all():
        inviter = actor_of(invitation.invited_by, now=now)
        if not organisations_policy.manages_invitation(inviter, invitation):
            INVITATION.make("lapse", invitation, actor=actor, now=now)
            invitation.answered_at = now


def revoke_unused_invitations(row: Affiliation, *, actor: Actor, now: datetime) -> None:
    """Withdraw the invitations to somebody whose role ends: they would be a way back to it."""
    addresses = select(EmailAddress.address).where(EmailAddress.person_id == row.person_id)
    waiting = select(Invitation).where(
        Invitation.organisation_id == row.organisation_id,
        Invitation.email.in_(addresses),
        Invitation.state == InvitationState.PENDING,
    )
    for invitation in db.session.scalars(waiting.order_by(Invitation.id)).all():
        INVITATION.make("lapse", invitation, actor=actor, now=now)
        invitation.answered_at = now


def guard_last(row: Affiliation, *, actor: Actor) -> None:
    """Refuse to leave an organisation without an administrator.

    The organisation's row is locked, so that the last two cannot leave at once.
    """
    if refusal := why_must_stay(row, actor=actor):
        raise Refused(refusal)


def why_must_stay(row: Affiliation, *, actor: Actor) -> Sentence | None:
    """Say that this is the last administrator, if so. Staff may end even that role, to clear up."""
    if row.role is not AffiliationRole.ADMINISTRATOR or accounts_policy.membership_staff(actor):
        return None
    others = (
        select(func.count())
        .select_from(Affiliation)
        .join(Person, Person.id == Affiliation.person_id)
        .where(
            Affiliation.organisation_id == row.organisation_id,
            Affiliation.role == AffiliationRole.ADMINISTRATOR,
            Affiliation.ends_at.is_(None),
            Affiliation.id != row.id,
            Person.state == PersonState.ACTIVE,
        )
    )
    return None if db.session.scalar(others) else LAST


def affiliate_person(
    person: Person,
    organisation: Organisation,
    *,
    role: AffiliationRole,
    title: str = "",
    quiet: bool = False,
    actor: Actor,
    now: datetime,
) -> Affiliation:
    """Give somebody a role in an organisation; another role that they had there ends."""
    row = grant_role(
        person, organisation, role=role, title=title, quiet=quiet, actor=actor, now=now
    )
    audit.record(
        MemberAction.AFFILIATED,
        row,
        actor=actor,
        now=now,
        about=affiliation_audit_context(row, actor=actor),
    )
    return row


def why_ended(row: Affiliation) -> Sentence | None:
    """Say that a role has ended, if so."""
    return ENDED if row.ends_at else None


def change_role(
    row: Affiliation, role: AffiliationRole, *, actor: Actor, now: datetime
) -> Affiliation:
    """End what somebody is in an organisation and make them something else."""
    lock_organisation(row.organisation_id)
    db.session.refresh(row)
    if ended := why_ended(row):
        raise Refused(ended)
    new = grant_role(row.person, row.organisation, role=role, actor=actor, now=now)
    audit.record(
        MemberAction.ROLE_CHANGED,
        new,
        actor=actor,
        now=now,
        about=affiliation_audit_context(new, actor=actor),
    )
    announce_role(new, actor=actor, now=now)
    ask_for_administrator(row, new, now=now)
    return new


def ask_for_administrator(before: Affiliation, after: Affiliation, *, now: datetime) -> None:
    """Ask for a successor where the last administrator became something else."""
    if before.role is AffiliationRole.ADMINISTRATOR and after.role is not before.role:
        successions.require_successor(before, cause=SuccessionCause.LEFT, now=now)


def announce_role(row: Affiliation, *, actor: Actor, now: datetime) -> None:
    """Tell somebody of their new role, unless they took it themselves."""
    if row.person_id != actor.id:
        concerned = people_to_notify(row.organisation_id, Person.id == row.person_id, now=now)
        mail.queue(*(role_changed(row, person) for person in concerned))


def announce_end(row: Affiliation, *, actor: Actor, now: datetime) -> None:
    """Tell somebody that their role is about to end, unless they end it themselves."""
    if row.person_id != actor.id:
        concerned = people_to_notify(row.organisation_id, Person.id == row.person_id, now=now)
        mail.queue(*(role_ended(row.organisation, person) for person in concerned))


def end_affiliation(row: Affiliation, *, actor: Actor, now: datetime) -> None:
    """End what somebody is in an organisation, and at once all that it gave.

    They are told, unless they did it themselves.
    """
    lock_organisation(row.organisation_id)
    db.session.refresh(row)
    guard_last(row, actor=actor)
    announce_end(row, actor=actor, now=now)
    leave_organisation(row, actor=actor, now=now)
    about = affiliation_audit_context(row, actor=actor)
    audit.record(MemberAction.AFFILIATION_ENDED, row, actor=actor, now=now, about=about)


def affiliation_audit_context(row: Affiliation, *, actor: Actor) -> AuditContext:
    """Return what the organisation's timeline tells of a change among its people."""
    behalf = None if actor.belongs_to(row.organisation_id) else row.organisation_id
    return AuditContext(
        organisation_id=row.organisation_id,
        on_behalf_of_id=behalf if actor.is_staff_of_any else None,
        note=db.session.get_one(Person, row.person_id).name,
        details={"role": row.role.value},
    )


def administrators_of(organisation_id: UUID) -> list[Person]:
    """Return who administers an organisation and is written to about it."""
    statement = (
        select(Person)
        .join(Affiliation, Affiliation.person_id == Person.id)
        .where(
            Affiliation.organisation_id == organisation_id,
            Affiliation.role == AffiliationRole.ADMINISTRATOR,
            Affiliation.ends_at.is_(None),
            *is_notified(),
        )
    )
    return list(db.session.scalars(statement))
