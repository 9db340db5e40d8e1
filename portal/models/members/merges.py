"""Two rows that are one person or one organisation: proposed, looked at, brought together."""

from __future__ import annotations

from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import (
    CheckConstraint,
    ColumnElement,
    ForeignKey,
    Index,
    ScalarSelect,
    Select,
    SQLColumnExpression,
    case,
    false,
    func,
    select,
    text,
)
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core.numbers import number_key
from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole

PROPOSED = text("state = 'proposed'")
#: What there may be two of that are one.
Mergeable = Person | Organisation


class MergeState(Word):
    """What became of a proposal to bring two rows together."""

    PROPOSED = "proposed", N_("Waits for a second pair of eyes"), "wait"
    DONE = "done", N_("Brought together"), "good"
    DECLINED = "declined", N_("Kept apart"), "bad"
    WITHDRAWN = "withdrawn", N_("Taken back")


class MergeRecord(Row):
    """Two people, or two organisations, that staff hold to be one.

    `lost` becomes a part of `kept` once somebody else than the proposer agrees. Rows are never
    removed: who or what was lost says where it went. `counted` is how much there was to move by
    table when it was proposed, `moved` how much moved, was ended or stayed when it was done.
    `same_business` says that two numbers are the old and the new one of one business.
    """

    __tablename__ = "merge_record"
    __table_args__ = (
        CheckConstraint(
            "(kept_person_id IS NULL) = (lost_person_id IS NULL)"
            " AND (kept_organisation_id IS NULL) = (lost_organisation_id IS NULL)"
            " AND (kept_person_id IS NULL) <> (kept_organisation_id IS NULL)",
            name="two_of_a_kind",
        ),
        CheckConstraint(
            "(kept_person_id IS NULL OR kept_person_id <> lost_person_id)"
            " AND (kept_organisation_id IS NULL OR kept_organisation_id <> lost_organisation_id)",
            name="two_and_not_one",
        ),
        CheckConstraint(
            "(state = 'proposed') = (answered_at IS NULL)"
            " AND (answered_at IS NULL) = (answered_by_id IS NULL)",
            name="answered_iff_over",
        ),
        CheckConstraint("state <> 'done' OR answered_by_id <> proposed_by_id", name="four_eyes"),
        Index(
            "uq_merge_record_person",
            "lost_person_id",
            unique=True,
            sqlite_where=PROPOSED,
            postgresql_where=PROPOSED,
        ),
        Index(
            "uq_merge_record_organisation",
            "lost_organisation_id",
            unique=True,
            sqlite_where=PROPOSED,
            postgresql_where=PROPOSED,
        ),
        Index("ix_merge_record_queue", "state", "created_at", "id"),
        Index("ix_merge_record_newest", "created_at", "id"),
    )

    kept_person_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    lost_person_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    kept_organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"))
    lost_organisation_id: Mapped[UUID | None] = mapped_column(ForeignKey("organisation.id"))
    state: Mapped[MergeState] = mapped_column(default=MergeState.PROPOSED)
    reason: Mapped[str] = mapped_column(default="")
    same_business: Mapped[bool] = mapped_column(default=False)
    counted: Mapped[dict[str, Any]]
    moved: Mapped[dict[str, Any]]
    proposed_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    answered_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    answered_at: Mapped[datetime | None]
    answer: Mapped[str] = mapped_column(default="")

    kept_person: Mapped[Person | None] = relationship(foreign_keys=kept_person_id)
    lost_person: Mapped[Person | None] = relationship(foreign_keys=lost_person_id)
    kept_organisation: Mapped[Organisation | None] = relationship(foreign_keys=kept_organisation_id)
    lost_organisation: Mapped[Organisation | None] = relationship(foreign_keys=lost_organisation_id)
    proposed_by: Mapped[Person] = relationship(foreign_keys=proposed_by_id)
    answered_by: Mapped[Person | None] = relationship(foreign_keys=answered_by_id)

    @property
    def of_people(self) -> bool:
        """Whether people are brought together, and not organisations."""
        return self.kept_person_id is not None

    @property
    def kept(self) -> Mergeable:
        """The one that goes on."""
        return self.kept_person or self.kept_organisation  # type: ignore[return-value]  # two_of_a_kind

    @property
    def lost(self) -> Mergeable:
        """The one that becomes a part of the other."""
        return self.lost_person or self.lost_organisation  # type: ignore[return-value]  # as above

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[MergeRecord]:
        """Select what this person may see: staff who look after membership, everything."""
        everything = select(cls)
        return everything if actor.works_on(StaffRole.MEMBERSHIP) else everything.where(false())


class FormerHolder(Row):
    """The organisation that had a membership or a role before a merge moved it.

    `to_on` is the day of the merge: the first on which it was the other's. `is_takeover` says that
    the two were different legal entities, and not one that was entered twice.
    """

    __tablename__ = "former_holder"
    __table_args__ = (Index("ix_former_holder_held", "held_id", "created_at", "id"),)

    held_id: Mapped[UUID]
    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    to_on: Mapped[date]
    is_takeover: Mapped[bool]


def former_holder(
    held_id: SQLColumnExpression[UUID], condition: SQLColumnExpression[bool]
) -> ScalarSelect[UUID]:
    """Select the first former holder of a row of the enclosing statement that fits."""
    holders = select(FormerHolder.organisation_id).where(FormerHolder.held_id == held_id, condition)
    first = holders.order_by(FormerHolder.created_at, FormerHolder.id).limit(1)
    return first.correlate_except(FormerHolder).scalar_subquery()


def taken_over_after(day: date) -> ColumnElement[bool]:
    """Return what is true of a former holder that was still a company of its own on a day."""
    return FormerHolder.is_takeover & (FormerHolder.to_on > day)


def was_taken_over() -> ColumnElement[bool]:
    """Return what is true of an organisation that another took over: it has kept its number."""
    return Organisation.merged_into_id.is_not(None) & Organisation.number.is_not(None)


def continues_as(organisation_id: SQLColumnExpression[UUID]) -> ScalarSelect[UUID | None]:
    """Select the company as which a business goes on under a new number, if it does."""
    kept = select(MergeRecord.kept_organisation_id).where(
        MergeRecord.lost_organisation_id == organisation_id,
        MergeRecord.state == MergeState.DONE,
        MergeRecord.same_business,
    )
    return kept.correlate_except(MergeRecord).scalar_subquery()


def counted_as() -> ColumnElement[UUID]:
    """Return the company that an organisation's past counts for: a duplicate's for the one kept."""
    kept_id = func.coalesce(Organisation.merged_into_id, Organisation.id)
    own_id = func.coalesce(continues_as(Organisation.id), Organisation.id)
    return case((was_taken_over(), own_id), else_=kept_id)


def have_own_numbers(survivor: Organisation, duplicate: Organisation) -> bool:
    """Tell whether the two are registered companies, each with a number of its own."""
    own = [(each.country, number_key(each.number or "")) for each in (survivor, duplicate)]
    return bool(survivor.number and duplicate.number) and own[0] != own[1]
