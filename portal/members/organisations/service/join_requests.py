"""Asking to belong to an organisation that is already here."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.organisations.mails import organisations
from portal.members.organisations.service import affiliations
from portal.members.organisations.service.organisations import CONFIRM_FIRST
from portal.members.organisations.workflow import REQUEST
from portal.models import (
    Actor,
    AffiliationRole,
    JoinRequest,
    Organisation,
    Person,
    PersonState,
    RequestState,
    StaffRole,
)
from portal.platform import audit, mail
from portal.platform.audit import AuditContext
from portal.platform.invitees import BLOCKED
from portal.platform.organisations import require_unmerged
from portal.platform.staff import people_who_work_on

ASKED = Sentence(
    N_("You have asked to join this organisation already. Its administrator will answer.")
)
BELONG = Sentence(N_("You belong to this organisation already."))


def has_open_request(person_id: UUID, organisation_id: UUID) -> bool:
    """Tell whether a request of somebody to join an organisation waits for an answer."""
    statement = select(JoinRequest.id).where(
        JoinRequest.person_id == person_id,
        JoinRequest.organisation_id == organisation_id,
        JoinRequest.state == RequestState.OPEN,
    )
    return db.session.scalar(statement) is not None


def why_not_again(organisation: Organisation, *, actor: Actor) -> Sentence | None:
    """Say that somebody belongs to an organisation, or has asked to, if so."""
    if actor.belongs_to(organisation.id):
        return BELONG
    return ASKED if has_open_request(actor.id, organisation.id) else None


def ask_to_join(
    organisation: Organisation, message: str, *, actor: Actor, now: datetime
) -> JoinRequest:
    """Ask to belong to an organisation: its administrators answer, or staff when it has none."""
    if not actor.verified:
        raise NotAllowed(CONFIRM_FIRST)
    affiliations.lock_organisation(organisation.id)
    require_unmerged(organisation.id)
    if reason := why_not_again(organisation, actor=actor):
        raise Refused(reason)
    row = JoinRequest(
        organisation=organisation,
        person=db.session.get_one(Person, actor.id),
        message=message,
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    announce_request(row, now=now)
    about = AuditContext(organisation_id=organisation.id).naming(actor)
    audit.record(MemberAction.ASKED_TO_JOIN, row, actor=actor, now=now, about=about)
    return row


def announce_request(row: JoinRequest, *, now: datetime) -> None:
    """Write to the organisation's administrators, or to staff where letters reach none."""
    administrators = affiliations.administrators_of(row.organisation_id)
    readers = [each for each in administrators if not mail.is_unreachable(each.email)]
    readers = readers or people_who_work_on(StaffRole.MEMBERSHIP, but=row.person_id, now=now)
    mail.queue(*organisations.asked_to_join(row, readers))


def accept_request(row: JoinRequest, role: AffiliationRole, *, actor: Actor, now: datetime) -> None:
    """Let somebody join, as what the organisation decides."""
    step = REQUEST.make("accept", row, actor=actor, now=now)
    record_answer(row, actor=actor, now=now)
    if row.person.state is PersonState.BLOCKED:
        raise Refused(BLOCKED)
    if not affiliations.live_affiliation(row.person_id, row.organisation_id):
        affiliations.grant_role(row.person, row.organisation, role=role, actor=actor, now=now)
    mail.queue_to_notified(organisations.join_answered(row, accepted=True))
    about = AuditContext(organisation_id=row.organisation_id, step=step).naming(row.person)
    audit.record(MemberAction.JOIN_ACCEPTED, row, actor=actor, now=now, about=about)


def decline_request(row: JoinRequest, *, actor: Actor, now: datetime) -> None:
    """Do not let somebody join."""
    step = REQUEST.make("decline", row, actor=actor, now=now)
    record_answer(row, actor=actor, now=now)
    mail.queue_to_notified(organisations.join_answered(row, accepted=False))
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.JOIN_DECLINED, row, actor=actor, now=now, about=about)


def withdraw_request(row: JoinRequest, *, actor: Actor, now: datetime) -> None:
    """Ask no longer."""
    step = REQUEST.make("withdraw", row, actor=actor, now=now)
    record_answer(row, actor=actor, now=now)
    about = AuditContext(organisation_id=row.organisation_id, step=step)
    audit.record(MemberAction.JOIN_WITHDRAWN, row, actor=actor, now=now, about=about)


def record_answer(row: JoinRequest, *, actor: Actor, now: datetime) -> None:
    """Write down who answered a request, and when."""
    row.answered_at, row.answered_by_id = now, actor.id
