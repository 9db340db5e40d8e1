"""Aid that organisations get of public money: the ledger, its ceilings, and who counts as one."""

from __future__ import annotations

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import BigInteger, CheckConstraint, ForeignKey, Index, Select, select, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.models.actor import Actor
from portal.models.base import Row, never_changed
from portal.models.members.organisations import Organisation
from portal.models.members.people import Person
from portal.models.members.words import StaffRole


class AidKind(Word):
    """What a line of the ledger says."""

    GRANTED = "granted", N_("Granted by us"), "good"
    EARLIER = "earlier", N_("Granted by us, entered later")
    DECLARED = "declared", N_("From others, as the company says")
    REVERSED = "reversed", N_("Taken back")


class LinkState(Word):
    """What staff made of a link between companies."""

    PROPOSED = "proposed", N_("Proposed"), "wait"
    CONFIRMED = "confirmed", N_("Confirmed"), "good"
    REFUSED = "refused", N_("Not under one control")


class AidScheme(Row):
    """A legal basis for aid, with its ceiling for some calendar years.

    What the law says may change, so staff keep it: the ceiling in cents of a euro, the years, and
    within how many working days a grant is to be registered. Letters quote `basis`.
    """

    __tablename__ = "aid_scheme"
    __table_args__ = (
        CheckConstraint("ceiling > 0", name="ceiling_above_zero"),
        CheckConstraint("years BETWEEN 1 AND 10", name="years_sensible"),
        CheckConstraint("register_days BETWEEN 1 AND 260", name="days_sensible"),
    )

    key: Mapped[str] = mapped_column(unique=True)
    name_en: Mapped[str]
    name_nb: Mapped[str]
    basis_en: Mapped[str]
    basis_nb: Mapped[str]
    ceiling: Mapped[int] = mapped_column(BigInteger)
    years: Mapped[int] = mapped_column(default=3)
    register_days: Mapped[int] = mapped_column(default=20)
    archived_at: Mapped[datetime | None]


#: Most lines take nothing back, and with all of them in it SQLite takes the index for useless.
REVERSES = text("reverses_id IS NOT NULL")


class AidEntry(Row):
    """A line of the ledger. Written, never changed: a mistake is taken back by another line.

    It counts from `granted_on`, also where it was entered later; a line that takes back counts from
    the day of the one that it `reverses`. `cents` are of a euro, at the rate of `rate_on`: what one
    euro cost in `currency`, in millionths. `about_type` and `about_id` name the row that it is for,
    and `about_part` a part of that, such as the desk of a place in a cohort.
    What the portal wrote itself is kept in Norwegian, too; of what people wrote, that is empty.
    """

    __tablename__ = "aid_entry"
    __table_args__ = (
        Index("ix_aid_entry_counted", "organisation_id", "scheme_id", "granted_on"),
        Index(None, "about_type", "about_id"),
        Index(None, "reverses_id", sqlite_where=REVERSES, postgresql_where=REVERSES),
        CheckConstraint("(kind = 'reversed') = (cents < 0)", name="taken_back_below_zero"),
        CheckConstraint("(kind = 'reversed') = (reverses_id IS NOT NULL)", name="reverses_another"),
    )

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    scheme_id: Mapped[UUID] = mapped_column(ForeignKey("aid_scheme.id"), index=True)
    kind: Mapped[AidKind]
    granted_on: Mapped[date]
    cents: Mapped[int] = mapped_column(BigInteger)
    amount: Mapped[int] = mapped_column(BigInteger)
    currency: Mapped[str]
    rate_millionths: Mapped[int] = mapped_column(BigInteger)
    rate_on: Mapped[date]
    rate_source: Mapped[str]
    grantor: Mapped[str] = mapped_column(default="")
    purpose: Mapped[str]
    purpose_nb: Mapped[str | None]
    reason: Mapped[str] = mapped_column(default="")
    reason_nb: Mapped[str | None]
    about_type: Mapped[str] = mapped_column(default="")
    about_id: Mapped[UUID | None]
    about_part: Mapped[str | None]
    reverses_id: Mapped[UUID | None] = mapped_column(ForeignKey("aid_entry.id"))
    entered_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    organisation: Mapped[Organisation] = relationship()
    scheme: Mapped[AidScheme] = relationship()
    entered_by: Mapped[Person | None] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[AidEntry]:
        """Select what this person may see: programme staff all, others their own organisations'."""
        if actor.works_on(StaffRole.PROGRAMMES):
            return select(cls)
        parts = select(Organisation.id).where(
            Organisation.merged_into_id.in_(actor.organisation_ids)
        )
        own = cls.organisation_id.in_(actor.organisation_ids) | cls.organisation_id.in_(parts)
        return select(cls).where(own)


never_changed(AidEntry.__table__)


class AidHold(Row):
    """Aid that is offered and not yet granted. It takes room until its row goes."""

    __tablename__ = "aid_hold"
    __table_args__ = (
        Index(None, "about_type", "about_id"),
        Index(None, "organisation_id", "scheme_id"),
        CheckConstraint("cents > 0", name="cents_above_zero"),
    )

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    scheme_id: Mapped[UUID] = mapped_column(ForeignKey("aid_scheme.id"), index=True)
    cents: Mapped[int] = mapped_column(BigInteger)
    about_type: Mapped[str]
    about_id: Mapped[UUID]


class AidNotice(Row):
    """What follows a grant: the letter to the company, and the line for the public register.

    `registered_cents` is what stands there: less may be left once some was taken back.
    """

    __tablename__ = "aid_notice"

    entry_id: Mapped[UUID] = mapped_column(ForeignKey("aid_entry.id"), unique=True)
    register_due_on: Mapped[date] = mapped_column(index=True)
    registered_on: Mapped[date | None]
    registered_cents: Mapped[int | None] = mapped_column(BigInteger)
    register_reference: Mapped[str] = mapped_column(default="")
    registered_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    entry: Mapped[AidEntry] = relationship()
    registered_by: Mapped[Person | None] = relationship()


class AidHistory(Row):
    """That staff know what a company got before. Until then nothing is granted to it."""

    __tablename__ = "aid_history"

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), unique=True)
    confirmed_at: Mapped[datetime]
    confirmed_by_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"))
    note: Mapped[str] = mapped_column(default="")


class AidDeclaration(Row):
    """A company's latest word that all aid from others is listed; earlier ones are in the audit.

    `asked_at` is set while staff wait for one. The fingerprint is of the account as it was read.
    """

    __tablename__ = "aid_declaration"

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), unique=True)
    asked_at: Mapped[datetime | None]
    asked_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    declared_at: Mapped[datetime | None]
    declared_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))
    entries_fingerprint: Mapped[str] = mapped_column(default="")

    declared_by: Mapped[Person | None] = relationship(foreign_keys=declared_by_id)


class ControlLink(Row):
    """That one company controls another, from a day and perhaps to one (exclusive).

    A ceiling holds for both together while the link is confirmed.
    """

    __tablename__ = "control_link"
    __table_args__ = (
        Index(None, "parent_id", "child_id"),
        Index(None, "child_id"),
        CheckConstraint("parent_id <> child_id", name="of_two"),
        CheckConstraint("valid_to IS NULL OR valid_to > valid_from", name="ends_after_start"),
        CheckConstraint(
            "(state = 'proposed') = (judged_at IS NULL)", name="judged_iff_not_proposed"
        ),
    )

    parent_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    child_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    state: Mapped[LinkState] = mapped_column(default=LinkState.PROPOSED)
    valid_from: Mapped[date]
    valid_to: Mapped[date | None]
    basis: Mapped[str] = mapped_column(default="")
    judged_at: Mapped[datetime | None]
    judged_by_id: Mapped[UUID | None] = mapped_column(ForeignKey("person.id"))

    parent: Mapped[Organisation] = relationship(foreign_keys=parent_id)
    child: Mapped[Organisation] = relationship(foreign_keys=child_id)
