"""Mentors, the companies that they follow, and the hours that they spend with them."""

from __future__ import annotations

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    Column,
    Enum,
    ForeignKey,
    Index,
    Select,
    Table,
    or_,
    select,
    text,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core import clock
from portal.models.actor import Actor
from portal.models.base import Base, Row
from portal.models.members.organisations import Tag
from portal.models.members.people import Person
from portal.models.members.words import Service, StaffRole
from portal.models.programmes.cohort_words import SessionSide, SessionState, SessionWord
from portal.models.programmes.cohorts import Participation
from portal.models.scheduled import Scheduled

GOING_ON = text("ended_on IS NULL")

mentor_tag = Table(
    "mentor_tag",
    Base.metadata,
    Column("mentor_id", ForeignKey("mentor.id"), primary_key=True),
    Column("tag_id", ForeignKey("tag.id"), primary_key=True, index=True),
)


class MentorSkill(Base):
    """Something that a mentor can help with."""

    __tablename__ = "mentor_skill"

    mentor_id: Mapped[UUID] = mapped_column(ForeignKey("mentor.id"), primary_key=True)
    skill: Mapped[Service] = mapped_column(primary_key=True)


class Mentor(Row):
    """Somebody who helps companies of the programmes, some hours a month. `trades` they know.

    Who was invited and has not said yes is none yet: `accepted_at` is empty. From `away_from` to
    `away_until` nobody can book them.
    """

    __tablename__ = "mentor"
    __table_args__ = (
        CheckConstraint("hours_a_month BETWEEN 0 AND 200", name="hours_sensible"),
        CheckConstraint("away_until >= away_from", name="back_after_leaving"),
    )

    person_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), unique=True)
    about: Mapped[str] = mapped_column(default="")
    hours_a_month: Mapped[int]
    accepted_at: Mapped[datetime | None]
    ended_on: Mapped[date | None]
    away_from: Mapped[date | None]
    away_until: Mapped[date | None]

    person: Mapped[Person] = relationship()
    trades: Mapped[list[Tag]] = relationship(secondary=mentor_tag, order_by=Tag.key)
    skills: Mapped[list[MentorSkill]] = relationship(
        cascade="all, delete-orphan", order_by=MentorSkill.skill
    )

    def is_away(self, day: date) -> bool:
        """Tell whether nobody can book them on a day."""
        if self.away_from is None or self.away_until is None:
            return False
        return self.away_from <= day <= self.away_until

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Mentor]:
        """Select what this person may see: programme staff all, mentors themselves.

        Companies that take part see those who still are mentors.
        """
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        takes_part = (
            select(Participation.id)
            .where(
                Participation.organisation_id.in_(actor.organisation_ids),
                Participation.left_on.is_(None),
            )
            .exists()
        )
        return select(cls).where(
            or_(cls.person_id == actor.id, cls.ended_on.is_(None) & takes_part)
        )


class Mentoring(Row):
    """A mentor who follows a company towards a goal, with the hours that were agreed."""

    __tablename__ = "mentoring"
    __table_args__ = (
        Index(
            "uq_mentoring_going_on",
            "participation_id",
            "mentor_id",
            unique=True,
            sqlite_where=GOING_ON,
            postgresql_where=GOING_ON,
        ),
        Index(None, "mentor_id", "ended_on"),
        CheckConstraint("hours BETWEEN 1 AND 1000", name="hours_sensible"),
        CheckConstraint("ended_on IS NULL OR ended_on >= began_on", name="ends_after_start"),
    )

    participation_id: Mapped[UUID] = mapped_column(ForeignKey("participation.id"), index=True)
    mentor_id: Mapped[UUID] = mapped_column(ForeignKey("mentor.id"))
    goal: Mapped[str] = mapped_column(default="")
    hours: Mapped[int]
    began_on: Mapped[date]
    ended_on: Mapped[date | None]
    #: When more hours were last agreed: those that were not held by then lie after it.
    raised_on: Mapped[date | None]

    participation: Mapped[Participation] = relationship()
    mentor: Mapped[Mentor] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[Mentoring]:
        """Select what this person may see: programme staff all, mentors and companies their own."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        own = Participation.organisation_id.in_(actor.organisation_ids)
        rows = select(cls).join(cls.participation).join(cls.mentor)
        return rows.where(or_(own, actor.is_proven_as(Mentor.person_id)))


def word_of(side: SessionSide) -> Enum:
    """Return how the word of a side is kept: like every word, but two of them stand in one row."""
    return Enum(
        SessionWord,
        name=f"said_by_{side.value}",
        native_enum=False,
        create_constraint=True,
        length=40,
        values_callable=lambda words: [word.value for word in words],
    )


class MentorSession(Scheduled, Row):
    """A time with a mentor: an office hour that is free until a company books it, or their own.

    A booked time that was an office hour is open to others when a company cancels it, unless it
    `has_own_place`: a place that was changed for this company may be its address.

    Both sides say what became of it; `absent` is who did not come. Where they differ, what was said
    first stands, confirmed by that side alone, until they agree or staff say what counts, and for
    which `reason`. The mentor writes down how many `minutes` it took. Mentor and company read
    `notes` and what they `agreed` on, a line each, which became milestones at `planned_at`. The
    mentor and the programme team read `staff_notes`. Rows stay: who cancels a booked hour leaves a
    new free one. Calendars ask when a time `changed_at` last.
    """

    __tablename__ = "mentor_session"
    __table_args__ = (
        Index(None, "mentor_id", "starts_at"),
        Index(None, "participation_id", "starts_at"),
        Index(None, "state", "starts_at"),
        CheckConstraint("minutes BETWEEN 5 AND 1440", name="minutes_sensible"),
        CheckConstraint(
            "state = 'cancelled' OR (state = 'free') = (participation_id IS NULL)",
            name="free_iff_nobodys",
        ),
    )

    mentor_id: Mapped[UUID] = mapped_column(ForeignKey("mentor.id"))
    participation_id: Mapped[UUID | None] = mapped_column(ForeignKey("participation.id"))
    place: Mapped[str] = mapped_column(default="")
    state: Mapped[SessionState]
    is_office_hour: Mapped[bool] = mapped_column(default=False)
    has_own_place: Mapped[bool] = mapped_column(default=False)
    topic: Mapped[str] = mapped_column(default="")
    booked_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    mentor_confirmed_at: Mapped[datetime | None]
    company_confirmed_at: Mapped[datetime | None]
    absent: Mapped[SessionSide | None]
    mentor_said: Mapped[SessionWord | None] = mapped_column(word_of(SessionSide.MENTOR))
    company_said: Mapped[SessionWord | None] = mapped_column(word_of(SessionSide.COMPANY))
    notes: Mapped[str] = mapped_column(default="")
    agreed: Mapped[str] = mapped_column(default="")
    planned_at: Mapped[datetime | None]
    staff_notes: Mapped[str] = mapped_column(default="")
    reason: Mapped[str] = mapped_column(default="")
    changed_at: Mapped[datetime] = mapped_column(default=clock.now)

    mentor: Mapped[Mentor] = relationship()
    participation: Mapped[Participation | None] = relationship()

    @property
    def can_reopen(self) -> bool:
        """Whether another company may have it once it is cancelled."""
        return self.is_office_hour and not self.has_own_place

    @property
    def is_disputed(self) -> bool:
        """Whether both sides have said something, and do not agree."""
        confirmed = self.mentor_confirmed_at and self.company_confirmed_at
        return bool(self.mentor_said and self.company_said and not confirmed)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[MentorSession]:
        """Select what this person may see: programme staff all, mentors and companies their own.

        Companies that take part see the hours that are free.
        """
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        mentors = Mentor.visible_to(actor).with_only_columns(Mentor.id)
        themselves = select(Mentor.id).where(actor.is_proven_as(Mentor.person_id))
        companies = select(Participation.id).where(
            Participation.organisation_id.in_(actor.organisation_ids)
        )
        free = (cls.state == SessionState.FREE) & cls.mentor_id.in_(mentors)
        return select(cls).where(
            or_(cls.mentor_id.in_(themselves), cls.participation_id.in_(companies), free)
        )
