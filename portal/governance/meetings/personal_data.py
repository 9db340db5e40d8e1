"""What meetings keep about people."""

from uuid import UUID

from sqlalchemy import ColumnElement, case, exists, func, select
from sqlalchemy.orm import InstrumentedAttribute

from portal.core.wording import N_
from portal.governance.meetings.audit_actions import ResolutionAction
from portal.models import (
    AgendaItem,
    AuditEvent,
    BodyMeeting,
    BodySeat,
    FollowUp,
    GovernanceAudience,
    MeetingAttendance,
    Person,
    Recusal,
    Resolution,
    WrittenAnswer,
    WrittenProcedure,
)
from portal.platform.personal_data import (
    Condition,
    DataCategory,
    DataSubject,
    Erasure,
    by_person,
    register,
)

HISTORY = N_(
    "Who resolved what for the cluster is part of its history. It holds no name. The note goes."
)


def by_seat(column: InstrumentedAttribute[UUID]) -> Condition:
    """Return what finds the rows about a seat that somebody holds or held."""

    def condition(subject: DataSubject) -> ColumnElement[bool]:
        seats = select(BodySeat.id).where(BodySeat.person_id == subject.id)
        return column.in_(seats)

    return condition


#: Whoever stepped out of an item reads what was resolved only where others than the body do.
OWNER_READS = (Resolution.audience != GovernanceAudience.BODY) | ~exists().where(
    Recusal.item_id == Resolution.item_id, Recusal.person_id == FollowUp.owner_id
)
#: Who said last that a resolution is carried out, and so wrote the note.
NOTE_AUTHOR = (
    select(func.coalesce(Person.merged_into_id, Person.id))
    .join(AuditEvent, AuditEvent.actor_id == Person.id)
    .where(
        AuditEvent.subject_type == Resolution.__tablename__,
        AuditEvent.subject_id == FollowUp.resolution_id,
        AuditEvent.action == ResolutionAction.DONE.value,
    )
    .order_by(AuditEvent.seq.desc())
    .limit(1)
    .scalar_subquery()
)
#: On what a body keeps to itself, a copy has only the owner's own note: they may have left it.
SHOWS_NOTE = (Resolution.audience != GovernanceAudience.BODY) | (FollowUp.owner_id == NOTE_AUTHOR)
CATEGORIES = (
    DataCategory(
        key="body_meetings",
        label=N_("Meetings of bodies that they were called to"),
        model=MeetingAttendance,
        belongs_to=by_seat(MeetingAttendance.seat_id),
        exported=(
            BodyMeeting.title, BodyMeeting.starts_at, MeetingAttendance.presence,
            MeetingAttendance.note, MeetingAttendance.correction,
        ),
        joined=lambda rows: rows.join(
            BodyMeeting, BodyMeeting.id == MeetingAttendance.meeting_id
        ),
        on_erasure=Erasure.NAMELESS,
        reason=HISTORY,
        cleared={"note": ""},
    ),
    DataCategory(
        key="recusals",
        label=N_("Items of meetings that they stepped out of"),
        model=Recusal,
        keys=(Recusal.person_id,),
        belongs_to=by_person(Recusal.person_id),
        exported=(AgendaItem.title, Recusal.reason, Recusal.created_at),
        joined=lambda rows: rows.join(AgendaItem, AgendaItem.id == Recusal.item_id),
        on_erasure=Erasure.NAMELESS,
        reason=HISTORY,
        cleared={"reason": ""},
    ),
    DataCategory(
        key="written_answers",
        label=N_("How they voted in a body: in writing, or as the minutes of a meeting say"),
        model=WrittenAnswer,
        belongs_to=by_seat(WrittenAnswer.seat_id),
        exported=(
            func.coalesce(WrittenProcedure.title, Resolution.title).label("title"),
            WrittenAnswer.choice, WrittenAnswer.comment, WrittenAnswer.answered_at,
        ),
        joined=lambda rows: rows.outerjoin(
            WrittenProcedure, WrittenProcedure.id == WrittenAnswer.procedure_id
        ).outerjoin(Resolution, Resolution.id == WrittenAnswer.resolution_id),
        on_erasure=Erasure.NAMELESS,
        reason=HISTORY,
        cleared={"comment": ""},
    ),
    DataCategory(
        key="follow_ups",
        label=N_("What they took on after resolutions"),
        model=FollowUp,
        keys=(FollowUp.owner_id,),
        belongs_to=by_person(FollowUp.owner_id),
        exported=(
            Resolution.number, Resolution.title, FollowUp.due_on, FollowUp.state,
            case((SHOWS_NOTE, FollowUp.note), else_="").label("note"), FollowUp.closed_at,
        ),
        joined=lambda rows: rows.join(FollowUp.resolution).where(OWNER_READS),
        on_erasure=Erasure.KEPT,
        reason=N_(
            "What became of a resolution is part of the cluster’s history. It holds no name."
        ),
    ),
)  # fmt: skip


def init_app() -> None:
    """Register the personal data that is stored, its purpose, and how it is exported."""
    register(*CATEGORIES)
