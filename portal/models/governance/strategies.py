"""The strategy of the cluster: its versions, aims and actions, their figures, its reviews."""

from __future__ import annotations

from datetime import date
from uuid import UUID

from sqlalchemy import CheckConstraint, ForeignKey, Index, Select, or_, select, text
from sqlalchemy.orm import Mapped, mapped_column, relationship

from portal.models.actor import Actor
from portal.models.base import Row
from portal.models.governance.bodies import Body
from portal.models.governance.resolutions import Resolution
from portal.models.governance.strategy_words import StrategyState
from portal.models.governance.words import GovernanceAudience
from portal.models.members.people import Person
from portal.models.members.words import StaffRole

IN_FORCE = text("state = 'adopted'")
#: What staff alone read.
INTERNAL = (StrategyState.DRAFT, StrategyState.MISTAKEN)


class Strategy(Row):
    """A version of the strategy. Once a body adopted it, its words stay; a change is a new version.

    One alone is in force. Who else than staff reads it is its `audience`: everybody or members.
    With a `mistake` it keeps what was entered as adopted though no body had done so, and why.
    """

    __tablename__ = "strategy"
    __table_args__ = (
        CheckConstraint("last_year >= first_year", name="years_in_order"),
        CheckConstraint(
            "(state IN ('draft', 'proposed')) = (resolution_id IS NULL)", name="adopted_by_a_body"
        ),
        CheckConstraint("(state = 'mistaken') = (mistake <> '')", name="mistaken_with_reason"),
        Index(
            "uq_strategy_in_force",
            "state",
            unique=True,
            sqlite_where=IN_FORCE,
            postgresql_where=IN_FORCE,
        ),
    )

    number: Mapped[int] = mapped_column(unique=True)
    title_en: Mapped[str] = mapped_column(default="")
    title_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    first_year: Mapped[int]
    last_year: Mapped[int]
    audience: Mapped[GovernanceAudience] = mapped_column(default=GovernanceAudience.MEMBERS)
    state: Mapped[StrategyState] = mapped_column(default=StrategyState.DRAFT)
    resolution_id: Mapped[UUID | None] = mapped_column(ForeignKey("resolution.id"), index=True)
    mistake: Mapped[str] = mapped_column(default="")

    resolution: Mapped[Resolution | None] = relationship()
    aims: Mapped[list[StrategyAim]] = relationship(
        back_populates="strategy", order_by="StrategyAim.position, StrategyAim.id"
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[Strategy]:
        """Select what this visitor may read: staff who look after it drafts, too."""
        if actor and actor.works_on(StaffRole.MEMBERSHIP):
            return select(cls)
        allowed = [cls.audience == GovernanceAudience.EVERYBODY]
        if actor and (actor.is_staff_of_any or actor.is_of_member or actor.seats):
            allowed.append(cls.audience == GovernanceAudience.MEMBERS)
        return select(cls).where(cls.state.not_in(INTERNAL), or_(*allowed))


class StrategyAim(Row):
    """Something that the cluster wants to reach, as a version of the strategy says it."""

    __tablename__ = "strategy_aim"
    __table_args__ = (Index(None, "strategy_id", "position"),)

    strategy_id: Mapped[UUID] = mapped_column(ForeignKey("strategy.id"))
    position: Mapped[int]
    title_en: Mapped[str] = mapped_column(default="")
    title_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")

    strategy: Mapped[Strategy] = relationship(back_populates="aims")
    actions: Mapped[list[StrategyAction]] = relationship(
        back_populates="aim", order_by="StrategyAction.position, StrategyAction.id"
    )

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[StrategyAim]:
        """Select the aims of versions that this visitor may read."""
        read = Strategy.visible_to(actor).with_only_columns(Strategy.id)
        return select(cls).where(cls.strategy_id.in_(read))


class StrategyAction(Row):
    """What is done for an aim: who answers for it, and the figure by which it is measured.

    `start` and `target` are in hundredths. The same action of an earlier version is its `first`:
    the figure's history stays with that one. A body may drive it.
    """

    __tablename__ = "strategy_action"
    __table_args__ = (
        Index(None, "aim_id", "position"),
        CheckConstraint("(start IS NULL) = (target IS NULL)", name="measured_from_and_to"),
        CheckConstraint("start <> target", name="target_is_elsewhere"),
    )

    aim_id: Mapped[UUID] = mapped_column(ForeignKey("strategy_aim.id"))
    position: Mapped[int]
    title_en: Mapped[str] = mapped_column(default="")
    title_nb: Mapped[str] = mapped_column(default="")
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")
    owner_id: Mapped[UUID] = mapped_column(ForeignKey("person.id"), index=True)
    body_id: Mapped[UUID | None] = mapped_column(ForeignKey("body.id"), index=True)
    due_on: Mapped[date | None]
    measure_en: Mapped[str] = mapped_column(default="")
    measure_nb: Mapped[str] = mapped_column(default="")
    start: Mapped[int | None]
    target: Mapped[int | None]
    first_id: Mapped[UUID | None] = mapped_column(ForeignKey("strategy_action.id"), index=True)

    aim: Mapped[StrategyAim] = relationship(back_populates="actions")
    owner: Mapped[Person] = relationship()
    body: Mapped[Body | None] = relationship()

    @property
    def history_id(self) -> UUID:
        """The action that the readings of its figure belong to."""
        return self.first_id or self.id

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[StrategyAction]:
        """Select the actions of versions that this visitor may read."""
        read = StrategyAim.visible_to(actor).with_only_columns(StrategyAim.id)
        return select(cls).where(cls.aim_id.in_(read))


class StrategyReading(Row):
    """How far an action was on a day: its figure in hundredths, or what was said of it."""

    __tablename__ = "strategy_reading"
    __table_args__ = (Index(None, "action_id", "read_on"),)

    action_id: Mapped[UUID] = mapped_column(ForeignKey("strategy_action.id"))
    read_on: Mapped[date]
    value: Mapped[int | None]
    note: Mapped[str] = mapped_column(default="")


class StrategyReview(Row):
    """What the cluster says of a year: what went well, what did not, what changes."""

    __tablename__ = "strategy_review"

    strategy_id: Mapped[UUID] = mapped_column(ForeignKey("strategy.id"), index=True)
    year: Mapped[int] = mapped_column(unique=True)
    text_en: Mapped[str] = mapped_column(default="")
    text_nb: Mapped[str] = mapped_column(default="")

    strategy: Mapped[Strategy] = relationship()

    @classmethod
    def visible_to(cls, actor: Actor | None) -> Select[StrategyReview]:
        """Select the reviews of versions that this visitor may read."""
        read = Strategy.visible_to(actor).with_only_columns(Strategy.id)
        return select(cls).where(cls.strategy_id.in_(read))
