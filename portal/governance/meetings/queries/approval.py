"""Approval of the assembly's minutes by the members that attended."""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Select, and_, exists, func, literal, or_, select
from sqlalchemy.orm import joinedload

from portal.extensions import db
from portal.governance.bodies.queries.electorate import is_member
from portal.governance.bodies.queries.seats import select_people
from portal.governance.meetings import policy, rules
from portal.governance.meetings.audit_actions import MeetingAction
from portal.governance.meetings.queries.members import of_members
from portal.models import (
    Actor,
    Affiliation,
    AgendaItem,
    AnySelect,
    AuditEvent,
    BodyMeeting,
    BodyMeetingState,
    BodySeat,
    MeetingAttendance,
    MemberAttendance,
    Organisation,
    Person,
    Presence,
    Recusal,
    ResultRow,
)
from portal.platform.auth.roles import in_force
from portal.platform.organisations import BINDING
from portal.platform.unions import select_together

#: The audit actions that approve minutes.
APPROVALS = (MeetingAction.MINUTES_APPROVED.value, MeetingAction.MINUTES_SETTLED.value)
#: What is true of a meeting when somebody asks for a correction of its minutes.
IS_DISPUTED = or_(
    *(
        exists().where(answer.meeting_id == BodyMeeting.id, answer.correction != "")
        for answer in (MeetingAttendance, MemberAttendance)
    )
)


@dataclass(frozen=True, kw_only=True)
class MembersOnMinutes:
    """What the reader's own members said of minutes, who asks for a correction, and who is silent.

    `waiting` is how many members have not approved minutes that wait for it, and `has_approval`
    whether any member has approved them.
    """

    own: Sequence[MemberAttendance] = ()
    disputing: Sequence[MemberAttendance] = ()
    waiting: int = 0
    has_approval: bool = False

    @property
    def approves(self) -> bool:
        """Whether the reader can still answer for a member."""
        return any(not row.has_answered for row in self.own)


@dataclass(frozen=True, kw_only=True)
class Approval:
    """When minutes were approved, who did so, and who was there with a vote and said nothing."""

    day: datetime | None
    by: Sequence[str]
    silent: Sequence[str]


def read_approval(
    meeting: BodyMeeting, people: Iterable[MeetingAttendance], members: Iterable[ResultRow]
) -> Approval | None:
    """Read by whom minutes were approved, if they are, given the `members` that were there."""
    if meeting.state is not BodyMeetingState.APPROVED:
        return None
    last = select(func.max(AuditEvent.at)).where(
        AuditEvent.subject_type == BodyMeeting.__tablename__,
        AuditEvent.subject_id == meeting.id,
        AuditEvent.action.in_(APPROVALS),
    )
    came = sorted(
        (row for row in people if row.was_there), key=lambda row: row.seat.person.name_key
    )
    there = [(row.seat.person.name, row.had_vote, row.approved_number) for row in came]
    there += [(row.name, row.votes, row.approved_number) for row in members]
    return Approval(
        day=db.session.scalar(last),
        by=[name for name, _votes, approved in there if approved is not None],
        silent=[name for name, votes, approved in there if approved is None and votes],
    )


def members_on_minutes(meeting: BodyMeeting, *, actor: Actor, now: datetime) -> MembersOnMinutes:
    """Read what members say of the minutes of their assembly; of other bodies there are none.

    Nor are there once the minutes are approved: nobody answers then, or asks for a correction.
    """
    if not of_members(meeting) or meeting.state is BodyMeetingState.APPROVED:
        return MembersOnMinutes()
    own = MemberAttendance.organisation_id.in_(actor.represented_ids)
    is_listed = and_(*were_there(meeting), or_(own, MemberAttendance.correction != ""))
    awaits_approval = meeting.state is BodyMeetingState.MINUTED
    waiting = select_waiting(meeting, now=now).scalar_subquery() if awaits_approval else literal(0)
    rows = db.session.execute(
        select(waiting, has_approval(MemberAttendance, meeting), MemberAttendance)
        .select_from(BodyMeeting)
        .outerjoin(MemberAttendance, is_listed)
        .where(BodyMeeting.id == meeting.id)
        .options(joinedload(MemberAttendance.organisation))
        .order_by(MemberAttendance.id)
    ).all()
    attendances = [row for *_totals, row in rows if row]
    return MembersOnMinutes(
        own=[row for row in attendances if actor.represents(row.organisation_id)],
        disputing=[row for row in attendances if row.correction],
        waiting=rows[0][0],
        has_approval=rows[0][1],
    )


def corrections_to_make(meeting: BodyMeeting, *, actor: Actor) -> Mapping[str, Sequence[str]]:
    """Return the requested corrections while the minutes are reopened, else nothing."""
    is_reopened = meeting.state is BodyMeetingState.HELD and rules.has_sent_minutes(meeting)
    if not (is_reopened and policy.prepares_business(actor, meeting)):
        return {}
    rows = db.session.execute(select_corrections(meeting, actor=actor))
    return by_text((row.correction, row.name) for row in rows)


def select_corrections(meeting: BodyMeeting, *, actor: Actor) -> AnySelect:
    """Select who asks for which correction: people first, then members.

    Whoever stepped out of an item reads none, for they may be about that item.
    """
    seats = (
        select(MeetingAttendance.id, MeetingAttendance.correction, Person.name)
        .join(MeetingAttendance.seat)
        .join(BodySeat.person)
        .where(MeetingAttendance.meeting_id == meeting.id)
    )
    name = Organisation.display_name.label("name")
    members = (
        select(MemberAttendance.id, MemberAttendance.correction, name)
        .join(MemberAttendance.organisation)
        .where(*were_there(meeting))
    )
    stepped_out = exists().where(
        Recusal.person_id == actor.id, Recusal.item.has(AgendaItem.meeting_id == meeting.id)
    )
    attendees = select_together({"seats": seats, "members": members}).subquery()
    corrections = select(attendees).where(attendees.c.correction != "", ~stepped_out)
    return corrections.order_by(attendees.c.part.desc(), attendees.c.id)


def by_text(corrections: Iterable[tuple[str, str]]) -> Mapping[str, Sequence[str]]:
    """Return which corrections are asked for, each with the names of those who ask."""
    names_by_text: defaultdict[str, list[str]] = defaultdict(list)
    for text, name in corrections:
        names_by_text[text].append(name)
    return names_by_text


def were_there(meeting: BodyMeeting) -> Sequence[ColumnElement[bool]]:
    """Return the condition for the members that were at a meeting."""
    return MemberAttendance.meeting_id == meeting.id, MemberAttendance.presence == Presence.PRESENT


def own_members_there(meeting: BodyMeeting, *, actor: Actor) -> Sequence[MemberAttendance]:
    """Return the members that were at a meeting and for which somebody answers."""
    own = MemberAttendance.organisation_id.in_(actor.represented_ids)
    rows = select(MemberAttendance).where(*were_there(meeting), own)
    return db.session.scalars(rows.order_by(MemberAttendance.id)).all()


def is_disputed(meeting: BodyMeeting) -> bool:
    """Tell whether somebody asks for a correction of the minutes."""
    query = select(BodyMeeting.id).where(BodyMeeting.id == meeting.id, IS_DISPUTED)
    return db.session.scalar(query) is not None


def is_approved_by_any(meeting: BodyMeeting) -> bool:
    """Tell whether anybody, or any member, has approved the minutes that were sent last."""
    approvals = has_approval(MeetingAttendance, meeting), has_approval(MemberAttendance, meeting)
    return bool(db.session.scalar(select(or_(*approvals))))


def has_approval(
    answer: type[MeetingAttendance | MemberAttendance], meeting: BodyMeeting
) -> ColumnElement[bool]:
    """Return the condition that one of the people, or of the members, has approved the minutes."""
    approved = (answer.meeting_id == meeting.id, answer.approved_number.is_not(None))
    return exists().where(*approved).correlate(None)


def approved_without_counts() -> Sequence[UUID]:
    """Return the meetings whose minutes were sent before counts were stored with them."""
    query = select(BodyMeeting.id).where(
        BodyMeeting.state.in_(rules.MINUTES_SENT), BodyMeeting.approved_votes_there.is_(None)
    )
    return db.session.scalars(query.order_by(BodyMeeting.id)).all()


def count_waiting(meeting: BodyMeeting, *, now: datetime) -> int:
    """Count the members for which minutes wait."""
    return db.session.scalar(select_waiting(meeting, now=now)) or 0


def select_waiting(meeting: BodyMeeting, *, now: datetime) -> Select[int]:
    """Select how many members were there with a vote and have not approved the minutes.

    Nobody waits for those that are not members any more.
    """
    silent = (
        select(MemberAttendance.id)
        .join(MemberAttendance.organisation)
        .where(*were_there(meeting), MemberAttendance.approved_number.is_(None))
        .where(MemberAttendance.approved_votes.is_distinct_from(0), is_member(now=now))
    )
    return select(func.count()).select_from(silent.subquery())


def select_people_to_approve(meeting: BodyMeeting, *, now: datetime) -> Select[Person]:
    """Select who answers for the members that were there, but for those asked for their seat.

    Whoever sits in the assembly no more cannot read its minutes, and is not asked.
    """
    speaks = (
        select(Affiliation.person_id)
        .join(MemberAttendance, MemberAttendance.organisation_id == Affiliation.organisation_id)
        .where(MemberAttendance.meeting_id == meeting.id)
        .where(MemberAttendance.presence == Presence.PRESENT)
        .where(MemberAttendance.approved_number.is_(None), MemberAttendance.correction == "")
        .where(Affiliation.role.in_(BINDING), *in_force(Affiliation, now=now))
    )
    has_seat = exists().where(
        MeetingAttendance.meeting_id == meeting.id,
        MeetingAttendance.seat_id == BodySeat.id,
        BodySeat.person_id == Person.id,
        MeetingAttendance.had_vote,
    )
    return select_people(meeting.body, now=now).where(Person.id.in_(speaks), ~has_seat)
