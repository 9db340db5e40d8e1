"""Handing a role over to somebody who can be reached."""

from datetime import datetime

from portal.core.errors import Mistake
from portal.core.wording import N_, Sentence
from portal.core.workflow import Step
from portal.extensions import db
from portal.members.audit_actions import MemberAction
from portal.members.organisations.service import affiliations, invitations
from portal.members.organisations.service.successions import COVERS
from portal.members.organisations.workflow import SUCCESSION
from portal.models import (
    Actor,
    Affiliation,
    Invitation,
    Person,
    PersonState,
    Succession,
    SuccessionCause,
)
from portal.platform import audit
from portal.platform.audit import AuditContext

YOURSELF = Sentence(N_("This is you. A colleague names you, or somebody of the organisation."))
NOT_HERE = Sentence(N_("Choose somebody who belongs to the organisation."))


def hand_over(
    row: Succession, successor: Person, *, ends: bool, actor: Actor, now: datetime
) -> None:
    """Give a colleague the role. `ends` also ends what the earlier holder still is there."""
    affiliations.lock_organisation(row.organisation_id)
    db.session.refresh(row)
    step = SUCCESSION.make("hand_over", row, actor=actor, now=now)
    row.closed_at, row.closed_by_id, row.successor_id = now, actor.id, successor.id
    if successor.id == actor.id and not actor.administers(row.organisation_id):
        raise Mistake("successor", YOURSELF)
    affiliation = affiliations.live_affiliation(successor.id, row.organisation_id)
    is_gone = successor.id == row.person_id and (ends or row.cause is not SuccessionCause.LEFT)
    if affiliation is None or successor.state is not PersonState.ACTIVE or is_gone:
        raise Mistake("successor", NOT_HERE)
    if row.role not in COVERS[affiliation.role]:
        new = affiliations.grant_role(
            successor, row.organisation, role=row.role, actor=actor, now=now
        )
        affiliations.announce_role(new, actor=actor, now=now)
    former = holder_affiliation(row)
    if ends and former is not None:
        affiliations.guard_last(former, actor=actor)
        affiliations.announce_end(former, actor=actor, now=now)
        uncovered = former.role not in COVERS[row.role]
        affiliations.leave_organisation(former, actor=actor, now=now, succeeds=uncovered)
    about = succession_audit_context(row, step, actor=actor).naming(successor)
    audit.record(MemberAction.HANDED_OVER, row, actor=actor, now=now, about=about)


def holder_affiliation(row: Succession) -> Affiliation | None:
    """Find what the earlier holder still is in the organisation."""
    return affiliations.live_affiliation(row.person_id, row.organisation_id)


def invite_successor(
    row: Succession, email: str, *, language: str, actor: Actor, now: datetime
) -> Invitation:
    """Invite somebody to the role. It is handed over when they accept."""
    invitee = invitations.Invitee(email=email, role=row.role, language=language)
    invitation, _secret = invitations.invite_person(row.organisation, invitee, actor=actor, now=now)
    return invitation


def drop_succession(row: Succession, *, actor: Actor, now: datetime) -> None:
    """Say that nobody is needed in this role."""
    affiliations.lock_organisation(row.organisation_id)
    db.session.refresh(row)
    step = SUCCESSION.make("drop", row, actor=actor, now=now)
    row.closed_at, row.closed_by_id = now, actor.id
    about = succession_audit_context(row, step, actor=actor)
    audit.record(MemberAction.SUCCESSION_DROPPED, row, actor=actor, now=now, about=about)


def succession_audit_context(row: Succession, step: Step, *, actor: Actor) -> AuditContext:
    """Return what the organisation's timeline tells of it."""
    behalf = None if actor.belongs_to(row.organisation_id) else row.organisation_id
    return AuditContext(
        organisation_id=row.organisation_id,
        on_behalf_of_id=behalf,
        step=step,
        details={"role": row.role.value},
    )
