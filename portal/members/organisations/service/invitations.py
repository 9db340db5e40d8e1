"""Invitations: a letter to one address that lets its owner join one organisation."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.organisations.mails import organisations
from portal.members.organisations.queries import senders
from portal.members.organisations.service import affiliations, seats
from portal.members.organisations.workflow import INVITATION
from portal.models import (
    PORTAL,
    Actor,
    Affiliation,
    AffiliationRole,
    EmailAddress,
    Invitation,
    InvitationState,
    Organisation,
    Person,
)
from portal.platform import audit, mail, tokens
from portal.platform.audit import AuditContext
from portal.platform.double_submits import is_repeat
from portal.platform.organisations import require_unmerged

VALID = timedelta(days=14)
RANKS = (AffiliationRole.MEMBER, AffiliationRole.REPRESENTATIVE, AffiliationRole.ADMINISTRATOR)

WAITS_ALREADY = Sentence(
    N_("An invitation to this address is waiting for an answer already. You can send it again, or"
       " withdraw it and invite anew.")
)  # fmt: skip
BELONGS_ALREADY = Sentence(N_("The person with this address belongs to the organisation already."))
OWN_ADDRESS = Sentence(N_("This is your own address. Ask somebody else to invite you."))
NO_LONGER = Sentence(
    N_("Whoever sent this invitation may not invite people any more. Ask for a new one.")
)


@dataclass(frozen=True, kw_only=True)
class Invitee:
    """Whom to invite, as what."""

    email: str
    role: AffiliationRole
    message: str = ""
    language: str = "en"


def invite_person(
    organisation: Organisation, wish: Invitee, *, actor: Actor, now: datetime
) -> tuple[Invitation, str]:
    """Send somebody an invitation. Return it with the secret that only the letter holds.

    Until staff confirmed the organisation, nothing that its people write goes along.
    """
    affiliations.lock_organisation(organisation.id)
    require_unmerged(organisation.id)
    refuse_needless(organisation, wish.email)
    if is_own_address(wish.email, actor=actor):
        raise Mistake("email", OWN_ADDRESS)
    if reason := seats.cannot_add_person(organisation.id, now=now):
        raise Mistake("email", reason)
    token = tokens.new_secret()
    row = Invitation(
        organisation=organisation,
        email=wish.email,
        role=wish.role,
        message=wish.message if organisation.confirmed_at else "",
        language=wish.language,
        token_hash=tokens.digest(token),
        invited_by=db.session.get_one(Person, actor.id),
        expires_at=now + VALID,
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    mail.queue(organisations.invitation(row, token))
    audit.record(
        MemberAction.INVITED,
        row,
        actor=actor,
        now=now,
        about=invitation_audit_context(row, actor=actor),
    )
    return row, token


def is_own_address(email: str, *, actor: Actor) -> bool:
    """Tell whether somebody would invite themselves: they could not accept that."""
    own = select(EmailAddress.id).filter_by(person_id=actor.id, address=email)
    return db.session.scalar(own) is not None


def refuse_needless(organisation: Organisation, email: str) -> None:
    """Refuse to invite somebody who belongs already, or whose invitation still waits."""
    waiting = select(Invitation.id).where(
        Invitation.organisation_id == organisation.id,
        Invitation.email == email,
        Invitation.state == InvitationState.PENDING,
    )
    if db.session.scalar(waiting):
        raise Mistake("email", WAITS_ALREADY)
    belongs = (
        select(Affiliation.id)
        .join(EmailAddress, EmailAddress.person_id == Affiliation.person_id)
        .where(
            Affiliation.organisation_id == organisation.id,
            Affiliation.ends_at.is_(None),
            EmailAddress.address == email,
        )
    )
    if db.session.scalar(belongs):
        raise Mistake("email", BELONGS_ALREADY)


def resend_invitation(
    row: Invitation, *, key: UUID | None = None, actor: Actor, now: datetime
) -> str:
    """Send an invitation once more: with a new secret, and good for two weeks from now.

    Return the secret; nothing if it was sent with this key already.
    """
    if not INVITATION.offers("revoke", row, actor=actor):
        raise NotAllowed
    if is_own_address(row.email, actor=actor):
        raise Refused(OWN_ADDRESS)
    if is_repeat(key, row.id, now=now):
        return ""
    seats.require_free_seat(row.organisation_id, now=now)
    if row.invited_by_id != actor.id:  # the letter would give another's words as theirs
        row.invited_by, row.message = db.session.get_one(Person, actor.id), ""
    return send_anew(row, actor=actor, now=now)


def ask_again(row: Invitation | None, *, now: datetime) -> None:
    """Send an invitation that expired to its address again, while it stands.

    Anybody with the old letter may ask, and learns nothing: what is over gets no letter.
    """
    expired = row and row.state is InvitationState.PENDING and now >= row.expires_at
    if row and expired and sender_may_invite(row, now=now) and not why_no_seat(row, now=now):
        send_anew(row, actor=PORTAL, now=now)


def send_anew(row: Invitation, *, actor: Actor, now: datetime) -> str:
    """Write the letter once more, with a secret that takes the place of the earlier one."""
    token = tokens.new_secret()
    row.token_hash, row.expires_at = tokens.digest(token), now + VALID
    mail.queue(organisations.invitation(row, token, again=True))
    about = invitation_audit_context(row, actor=actor)
    audit.record(MemberAction.INVITED_AGAIN, row, actor=actor, now=now, about=about)
    return token


def revoke_invitation(row: Invitation, *, actor: Actor, now: datetime) -> None:
    """Take an invitation back."""
    step = INVITATION.make("revoke", row, actor=actor, now=now)
    row.answered_at = now
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.INVITATION_REVOKED, row, actor=actor, now=now, about=about)


def accept_invitation(row: Invitation, *, actor: Actor, now: datetime) -> Affiliation:
    """Join an organisation, if whoever invited may still do so.

    Who has come in another way meanwhile gets the higher of the two roles.
    """
    step = INVITATION.make("accept", row, actor=actor, now=now)
    row.answered_at = now
    if not sender_may_invite(row, now=now):
        raise Refused(NO_LONGER)
    person = db.session.get_one(Person, actor.id)
    affiliation = affiliations.live_affiliation(person.id, row.organisation_id)
    if affiliation is None or RANKS.index(affiliation.role) < RANKS.index(row.role):
        affiliation = affiliations.grant_role(
            person, row.organisation, role=row.role, actor=actor, now=now
        )
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.INVITATION_ACCEPTED, row, actor=actor, now=now, about=about)
    return affiliation


def sender_may_invite(row: Invitation, *, now: datetime) -> bool:
    """Tell whether whoever sent an invitation may still let people in."""
    stands = select(Invitation.id).where(Invitation.id == row.id, senders.is_from_inviter(now=now))
    return db.session.scalar(stands) is not None


def why_no_seat(row: Invitation, *, now: datetime) -> Sentence | None:
    """Say that no place is free for whoever is invited; who belongs already needs none."""
    if row.holder_id and affiliations.live_affiliation(row.holder_id, row.organisation_id):
        return None
    return seats.cannot_add_person(row.organisation_id, now=now)


def decline_invitation(row: Invitation, *, actor: Actor, now: datetime) -> None:
    """Turn an invitation down."""
    step = INVITATION.make("decline", row, actor=actor, now=now)
    row.answered_at = now
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.INVITATION_DECLINED, row, actor=actor, now=now, about=about)


def invitation_audit_context(row: Invitation, *, actor: Actor) -> AuditContext:
    """Return what the organisation's timeline tells of an invitation."""
    behalf = None if actor.belongs_to(row.organisation_id) else row.organisation_id
    return AuditContext(
        organisation_id=row.organisation_id,
        on_behalf_of_id=behalf if actor.is_staff_of_any else None,
        details={"role": row.role.value},
    )
