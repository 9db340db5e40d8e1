"""The timeline of an organisation: what happened in every room, as far as its reader may see it."""

from datetime import datetime
from typing import Any
from uuid import UUID

from sqlalchemy import ColumnElement, Select, case, true

from portal.models import (
    Actor,
    AidEntry,
    Application,
    Article,
    AuditEvent,
    Call,
    ConsultationResponse,
    ControlLink,
    Delegate,
    Exclusion,
    FigureRequest,
    HelpRequest,
    MembershipApplication,
    Mentoring,
    MentorSession,
    MergeRecord,
    Milestone,
    Organisation,
    Participation,
    Registration,
    RenewalLine,
    Row,
    SeatRequest,
    StaffRole,
    TierRequest,
)
from portal.platform import audit
from portal.platform.moments import moments
from portal.platform.paging import PageOfRows

#: Some who may open an organisation's page may not see these of it: `visible_to` decides.
BY_ROW = (
    AidEntry, Application, ConsultationResponse, Delegate, FigureRequest, HelpRequest,
    MembershipApplication, Mentoring, MentorSession, Milestone, Participation, Registration,
    SeatRequest, TierRequest,
)  # fmt: skip
#: Among staff, lines about these are for one role. That of a call gives the company more time.
BY_ROLE = {
    Call: StaffRole.PROGRAMMES,
    ControlLink: StaffRole.PROGRAMMES,
    Exclusion: StaffRole.MEMBERSHIP,
    MergeRecord: StaffRole.MEMBERSHIP,
    RenewalLine: StaffRole.MEMBERSHIP,
}


def organisation_timeline(
    organisation_id: UUID, mark: str | None, *, actor: Actor, now: datetime
) -> PageOfRows:
    """Return a page of what happened to an organisation, and to what this person may see of it."""
    belongs = actor.belongs_to(organisation_id)
    readable = has_visible_subject(actor, now=now)
    return audit.timeline_of(
        Organisation,
        organisation_id,
        mark,
        internal=actor.is_staff_of_any and not actor.is_own(organisation_id),
        with_organisation=True,
        only=readable if belongs else readable & is_for_roles_of(actor),
    )


def is_for_roles_of(actor: Actor) -> ColumnElement[bool]:
    """Return what is true of a line of the audit that is not another staff role's."""
    others = [kind.__tablename__ for kind, role in BY_ROLE.items() if not actor.works_on(role)]
    return AuditEvent.subject_type.not_in(others)


def has_visible_subject(actor: Actor, *, now: datetime) -> ColumnElement[bool]:
    """Return what is true of a line of the audit whose subject this person may see."""
    visible: dict[type[Row], Select[Any]] = {kind: kind.visible_to(actor) for kind in BY_ROW}
    visible[Article] = Article.visible_to(actor, moments(now=now))
    by_table = {
        kind.__tablename__: rows.where(kind.id == AuditEvent.subject_id).exists()
        for kind, rows in visible.items()
    }
    return case(by_table, value=AuditEvent.subject_type, else_=true())
