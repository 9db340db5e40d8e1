"""Meetings of bodies: their agenda, who came, and their minutes."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    ColumnElement,
    ForeignKey,
    Index,
    Select,
    SQLColumnExpression,
    UniqueConstraint,
    and_,
    exists,
    func,
    select,
)
from sqlalchemy.orm import Mapped, column_property, mapped_column, relationship

from portal.core import clock
from portal.models.actor import Actor
from portal.models.base import BY_LETTER, Row, never_changed
from portal.models.governance.bodies import Body, BodySeat
from portal.models.governance.words import (
    AgendaPurpose,
    BodyMeetingState,
    Presence,
)
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole
from portal.models.scheduled import Scheduled


class BodyMeeting(Scheduled, Row):
    """A meeting of a body. Calendars ask when it `changed_at` last.

    `short_notice` says why it was called later than the body asks for; `called_elsewhere` how and
    when people were called who were not called here, and then there is no `called_at`. Of the
    members' assembly, `electorate` is how many members had a vote that day, once it was held.
    `former_quorum_percent` is the body's quorum when it met, if that was changed since.

    The `approved_…` counts are stored when its minutes are sent for approval, and stay until others
    are: the votes that were there, that there were in all and that it took, and the members there.
    """

    __tablename__ = "body_meeting"
    __table_args__ = (
        Index(None, "body_id", "starts_at"),
        Index(None, "state", "starts_at"),
        CheckConstraint("minutes BETWEEN 5 AND 2880", name="minutes_sensible"),
        CheckConstraint(
            "state IN ('planned', 'cancelled') OR called_at IS NOT NULL OR called_elsewhere <> ''",
            name="called_before_held",
        ),
    )

    body_id: Mapped[UUID] = mapped_column(ForeignKey("body.id"))
    title: Mapped[str]
    place: Mapped[str] = mapped_column(default="")
    link: Mapped[str] = mapped_column(default="")
    state: Mapped[BodyMeetingState] = mapped_column(default=BodyMeetingState.PLANNED)
    called_at: Mapped[datetime | None]
    short_notice: Mapped[str] = mapped_column(default="")
    called_elsewhere: Mapped[str] = mapped_column(default="")
    cancel_reason: Mapped[str] = mapped_column(default="")
    changed_at: Mapped[datetime] = mapped_column(default=clock.now)
    electorate: Mapped[int | None]
    former_quorum_percent: Mapped[int | None]
    approved_votes_there: Mapped[int | None]
    approved_votes_in_all: Mapped[int | None]
    approved_votes_needed: Mapped[int | None]
    approved_members_there: Mapped[int | None]

    body: Mapped[Body] = relationship()
    items: Mapped[list[AgendaItem]] = relationship(
        back_populates="meeting", order_by="AgendaItem.position"
    )
    present_seats: Mapped[list[BodySeat]] = relationship(
        secondary="meeting_attendance",
        primaryjoin=lambda: and_(
            MeetingAttendance.meeting_id == BodyMeeting.id,
            MeetingAttendance.presence == Presence.PRESENT,
        ),
        viewonly=True,
    )

    @property
    def quorum_percent(self) -> int:
        """The quorum that its body had when it met."""
        former = self.former_quorum_percent
        return self.body.quorum_percent if former is None else former

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[BodyMeeting]:
        """Select what this person may see: staff who look after members all, others their own.

        Who has left the body since sees where they were until its minutes are approved.
        """
        if actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        return select(cls).where(
            cls.body_id.in_(actor.body_ids) | cls.id.in_(select_unapproved(actor))
        )


def select_unapproved(actor: Actor) -> Select[UUID]:
    """Select the meetings at which somebody was, and whose minutes are not approved yet."""
    return (
        select(MeetingAttendance.meeting_id)
        .join(MeetingAttendance.seat)
        .join(MeetingAttendance.meeting)
        .where(actor.is_proven_as(BodySeat.person_id))
        .where(MeetingAttendance.presence == Presence.PRESENT)
        .where(BodyMeeting.state.in_((BodyMeetingState.HELD, BodyMeetingState.MINUTED)))
        .correlate(None)
    )


class AgendaItem(Row):
    """Something that a meeting talks about, with the words that it is asked to adopt.

    `minutes_text` is what its minutes say until they are sent; then `MeetingMinutes` counts.
    `drop_reason` says why it was dropped after the meeting was called.
    """

    __tablename__ = "agenda_item"
    __table_args__ = (Index(None, "meeting_id", "position"),)

    meeting_id: Mapped[UUID] = mapped_column(ForeignKey("body_meeting.id"))
    position: Mapped[int]
    title: Mapped[str]
    text: Mapped[str] = mapped_column(default="")
    purpose: Mapped[AgendaPurpose]
    proposal: Mapped[str] = mapped_column(default="")
    proposed_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    minutes_text: Mapped[str] = mapped_column(default="")
    drop_reason: Mapped[str] = mapped_column(default="")

    meeting: Mapped[BodyMeeting] = relationship(back_populates="items")
    proposed_by: Mapped[Person | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[AgendaItem]:
        """Select what this person may see: of their meetings, but for what they stepped out of."""
        meetings = BodyMeeting.visible_to(actor).with_only_columns(BodyMeeting.id)
        return select(cls).where(cls.meeting_id.in_(meetings), ~stepped_out_of(cls.id, actor=actor))


class Recusal(Row):
    """Somebody who stepped out of an item, having an interest in it: its papers are not for them.

    There is no second one of a person and an item: both are written under the lock of the meeting.
    """

    __tablename__ = "recusal"
    __table_args__ = (Index(None, "person_id", "item_id"), Index(None, "item_id"))

    item_id: Mapped[UUID] = mapped_column(ForeignKey("agenda_item.id"))
    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    reason: Mapped[str] = mapped_column(default="")
    recorded_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    item: Mapped[AgendaItem] = relationship()
    person: Mapped[Person] = relationship(foreign_keys=person_id)


def stepped_out_of(
    item_id: SQLColumnExpression[UUID | None], *, actor: Actor
) -> ColumnElement[bool]:
    """Return what is true of an item, by a column with its id, that somebody stepped out of."""
    return exists().where(Recusal.item_id == item_id, Recusal.person_id == actor.id)


class MeetingAttendance(Row):
    """Whether who has a seat comes, or came, to a meeting, and which minutes of it they approved.

    `correction` is what they ask to have changed in the minutes that they got last.
    """

    __tablename__ = "meeting_attendance"
    __table_args__ = (UniqueConstraint("meeting_id", "seat_id"),)

    meeting_id: Mapped[UUID] = mapped_column(ForeignKey("body_meeting.id"))
    seat_id: Mapped[UUID] = mapped_column(ForeignKey("body_seat.id"), index=True)
    presence: Mapped[Presence]
    note: Mapped[str] = mapped_column(default="")
    approved_number: Mapped[int | None]
    correction: Mapped[str] = mapped_column(default="")

    meeting: Mapped[BodyMeeting] = relationship()
    seat: Mapped[BodySeat] = relationship()
    if TYPE_CHECKING:
        had_vote: Mapped[bool]

    @property
    def was_there(self) -> bool:
        """Whether they came."""
        return self.presence is Presence.PRESENT


def came_with_vote() -> ColumnElement[bool]:
    """Return what is true of who came with a vote: a deputy only in place of their member."""
    other, member = MeetingAttendance.__table__.alias().c, BodySeat.__table__.alias().c
    holder = Person.__table__.alias().c  # a merge moves the recusal, and not the seat
    stepped_out = exists().where(
        Recusal.person_id == func.coalesce(holder.merged_into_id, holder.id),
        Recusal.item_id == AgendaItem.id,
        AgendaItem.meeting_id == other.meeting_id,
    )
    member_voted = exists().where(
        member.id == BodySeat.deputy_of_id,
        holder.id == member.person_id,
        other.seat_id == member.id,
        other.meeting_id == MeetingAttendance.meeting_id,
        other.presence == Presence.PRESENT,
        ~stepped_out.correlate_except(Recusal, AgendaItem),
    ).correlate(BodySeat, MeetingAttendance)  # fmt: skip
    votes = exists().where(BodySeat.id == MeetingAttendance.seat_id, BodySeat.votes, ~member_voted)
    return and_(MeetingAttendance.presence == Presence.PRESENT, votes.correlate_except(BodySeat))


MeetingAttendance.had_vote = column_property(came_with_vote(), deferred=True)


class MemberAttendance(Row):
    """Whether a member comes, or came, to a meeting of the assembly, whoever speaks for it.

    What one of its people said last counts; of the minutes that it got last, what one said first:
    that it approved this version, or the `correction` that it asks for. Where sent minutes
    say that it was there, the `approved_name` and `approved_votes` are those that they give it.
    """

    __tablename__ = "member_attendance"
    __table_args__ = (
        UniqueConstraint("meeting_id", "organisation_id"),
        Index(None, "meeting_id", "presence"),
        Index("ix_member_attendance_by_name", "meeting_id", "approved_name_key", "organisation_id"),
    )

    meeting_id: Mapped[UUID] = mapped_column(ForeignKey("body_meeting.id"))
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), index=True)
    presence: Mapped[Presence]
    approved_number: Mapped[int | None]
    approved_name: Mapped[str | None]
    approved_name_key: Mapped[str | None] = mapped_column(BY_LETTER)
    approved_votes: Mapped[int | None]
    correction: Mapped[str] = mapped_column(default="")

    meeting: Mapped[BodyMeeting] = relationship()
    organisation: Mapped[Organisation] = relationship()

    @property
    def has_answered(self) -> bool:
        """Whether somebody has approved the minutes for it, or asked for a correction."""
        return self.approved_number is not None or self.correction != ""


class MeetingMinutes(Row):
    """The minutes of a meeting as they were sent. What is corrected is sent again, as the next.

    `items` has each item with its id, title, text, the ids of its resolutions and, by those, who
    was to see to each by when; `presence` says by the id of each seat who was there.
    """

    __tablename__ = "meeting_minutes"
    __table_args__ = (UniqueConstraint("meeting_id", "number"),)

    meeting_id: Mapped[UUID] = mapped_column(ForeignKey("body_meeting.id"))
    number: Mapped[int]
    items: Mapped[list[Any]]
    presence: Mapped[dict[str, Any]]
    sent_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    meeting: Mapped[BodyMeeting] = relationship()


never_changed(MeetingMinutes.__table__)
