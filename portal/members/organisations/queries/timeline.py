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

#: Some who may open an organisation's page may not see these of it.
RESTRICTED = (
    AidEntry, Application, ConsultationResponse, Delegate, Exclusion, FigureRequest, HelpRequest,
    MembershipApplication, Mentoring, MentorSession, MergeRecord, Milestone, Participation,
    Registration, RenewalLine, SeatRequest, TierRequest,
)  # fmt: skip
#: More time for a call, and who controls the company: between it and the programme team.
OF_PROGRAMME_TEAM = (Call.__tablename__, ControlLink.__tablename__)


def organisation_timeline(
    organisation_id: UUID, mark: str | None, *, actor: Actor, now: datetime
) -> PageOfRows:
    """Return a page of what happened to an organisation, and to what this person may see of it."""
    is_own = actor.belongs_to(organisation_id)
    readable = has_visible_subject(actor, now=now)
    if not (is_own or actor.works_on(StaffRole.PROGRAMMES)):
        readable &= AuditEvent.subject_type.not_in(OF_PROGRAMME_TEAM)
    return audit.timeline_of(
        Organisation,
        organisation_id,
        mark,
        internal=actor.is_staff_of_any and not is_own,
        with_organisation=True,
        only=readable,
    )


def has_visible_subject(actor: Actor, *, now: datetime) -> ColumnElement[bool]:
    """Return what is true of a line of the audit whose subject this person may see."""
    visible: dict[type[Row], Select[Any]] = {kind: kind.visible_to(actor) for kind in RESTRICTED}
    visible[Article] = Article.visible_to(actor, moments(now=now))
    by_table = {
        kind.__tablename__: rows.where(kind.id == AuditEvent.subject_id).exists()
        for kind, rows in visible.items()
    }
    return case(by_table, value=AuditEvent.subject_type, else_=true())
