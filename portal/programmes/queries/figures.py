"""What is looked up in the dictionary of figures, and of what programmes ask for."""

from collections.abc import Sequence
from dataclasses import dataclass
from uuid import UUID

from sqlalchemy import select

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import Actor, Figure, FigureValue, PlannedFigure, Programme

#: The most figures that are listed.
MOST = 200


def figure(id: UUID, *, actor: Actor) -> Figure:
    """Return a figure of the dictionary, which everybody may see. Raises Missing."""
    return require_found(db.session.get(Figure, id))


@dataclass(frozen=True)
class FigureMove:
    """A figure and what is to be done with it."""

    figure: Figure
    move: str


def figure_to_move(id: UUID, move: str, *, actor: Actor) -> FigureMove:
    """Return a figure with the move that its address names. Raises Missing otherwise."""
    return FigureMove(figure(id, actor=actor), move)


def dictionary() -> Sequence[Figure]:
    """Return every figure, those that are still asked first."""
    statement = select(Figure).order_by(Figure.archived_at.is_not(None), Figure.id)
    return db.session.scalars(statement.limit(MOST)).all()


def figures_to_ask() -> Sequence[Figure]:
    """Return the figures that programmes can ask for."""
    statement = select(Figure).where(Figure.archived_at.is_(None)).order_by(Figure.id)
    return db.session.scalars(statement.limit(MOST)).all()


def planned_figures(programme: Programme) -> Sequence[PlannedFigure]:
    """Return what a programme asks for."""
    statement = select(PlannedFigure).where(PlannedFigure.programme_id == programme.id)
    return db.session.scalars(statement.order_by(PlannedFigure.position)).all()


def has_values(figure: Figure) -> bool:
    """Tell whether anybody answered."""
    return (
        db.session.scalar(select(FigureValue.id).filter_by(figure_id=figure.id).limit(1))
        is not None
    )
