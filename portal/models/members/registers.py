"""What open registers told of organisations, each with the day on which it was asked."""

from __future__ import annotations

from datetime import date, datetime
from uuid import UUID

from sqlalchemy import BigInteger, ForeignKey, Index, Select, select, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.core import clock
from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.members.organisations import Organisation

NEWS = text("news_since IS NOT NULL")


class CompanyRecord(Row):
    """What the register of companies says of an organisation.

    `asked_at` is when it was asked last; without it, it is asked soon. `news_since` is since when
    it says something that staff have not looked at: another name, or that the company ended. A
    company that the register does not tell of has no name here. `accounts_due_at` and
    `group_due_at` are when its annual accounts and its group are asked for next. After news of a
    change, or an error, the company itself is asked about at `retry_at`.
    """

    __tablename__ = "company_record"
    __table_args__ = (
        Index("ix_company_record_asked_at", "asked_at", "id"),
        Index("ix_company_record_accounts_due_at", "accounts_due_at", "id"),
        Index("ix_company_record_group_due_at", "group_due_at", "id"),
        Index("ix_company_record_news", "news_since", sqlite_where=NEWS, postgresql_where=NEWS),
    )

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"), unique=True)
    asked_at: Mapped[datetime | None]
    retry_at: Mapped[datetime | None]
    news_since: Mapped[datetime | None]
    name: Mapped[str] = mapped_column(default="")
    founded_on: Mapped[date | None]
    employees: Mapped[int | None]
    few_employees: Mapped[bool] = mapped_column(default=False)
    in_group: Mapped[bool] = mapped_column(default=False)
    bankrupt: Mapped[bool] = mapped_column(default=False)
    winding_up: Mapped[bool] = mapped_column(default=False)
    deleted_on: Mapped[date | None]
    accounts_due_at: Mapped[datetime] = mapped_column(default=clock.now)
    group_due_at: Mapped[datetime] = mapped_column(default=clock.now)

    organisation: Mapped[Organisation] = relationship()

    @property
    def ended(self) -> bool:
        """Whether the company is bankrupt, winding up or gone."""
        return self.bankrupt or self.winding_up or self.deleted_on is not None

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[CompanyRecord]:
        """Select what this person may see: staff everything, others their own organisations'."""
        if actor.is_staff_of_any:
            return select(cls)
        return select(cls).where(cls.organisation_id.in_(actor.organisation_ids))


class CompanyAccounts(Row):
    """The key figures of a company's year as Regnskapsregisteret told them at `asked_at`.

    It tells the latest year alone, so that these rows are the series. They are in whole units of
    the currency, and None is absent, never zero. `last_on` is the last day of the year; `of_group`
    says that the whole group is counted.
    """

    __tablename__ = "company_accounts"
    __table_args__ = (
        Index("uq_company_accounts_year", "organisation_id", "last_on", "of_group", unique=True),
    )

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    asked_at: Mapped[datetime]
    first_on: Mapped[date]
    last_on: Mapped[date]
    of_group: Mapped[bool]
    liquidation: Mapped[bool]
    currency: Mapped[str]
    turnover: Mapped[int | None] = mapped_column(BigInteger)
    operating_result: Mapped[int | None] = mapped_column(BigInteger)
    result: Mapped[int | None] = mapped_column(BigInteger)
    equity: Mapped[int | None] = mapped_column(BigInteger)
    assets: Mapped[int | None] = mapped_column(BigInteger)

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[CompanyAccounts]:
        """Select what this person may see: staff everything, others their own organisations'."""
        if actor.is_staff_of_any:
            return select(cls)
        return select(cls).where(cls.organisation_id.in_(actor.organisation_ids))


class CompanyGroupLink(Row):
    """That one company owns another, in the group of an organisation: Enhetsregisteret told so.

    `parent` and `child` are their numbers, or the name of one from abroad. `kind` and `basis` are
    as the register writes them, and `since_on` since when it holds. A link that was not told any
    more ended on `ended_on`.
    """

    __tablename__ = "company_group_link"
    __table_args__ = (
        Index("uq_company_group_link", "organisation_id", "parent", "child", unique=True),
    )

    organisation_id: Mapped[UUID] = mapped_column(ForeignKey("organisation.id"))
    asked_at: Mapped[datetime]
    parent: Mapped[str]
    parent_name: Mapped[str]
    child: Mapped[str]
    child_name: Mapped[str]
    kind: Mapped[str]
    basis: Mapped[str]
    since_on: Mapped[date | None]
    ended_on: Mapped[date | None]

    @classmethod
    def visible_to(cls, actor: Actor) -> Select[CompanyGroupLink]:
        """Select what this person may see: staff everything, others their own organisations'."""
        if actor.is_staff_of_any:
            return select(cls)
        return select(cls).where(cls.organisation_id.in_(actor.organisation_ids))
