"""The set of indicators in force, and what is kept of their values."""

from collections.abc import Collection, Mapping, Sequence
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import ColumnElement, Row, false, literal, select, true, union_all
from sqlalchemy.orm import aliased, joinedload, selectinload

from portal.core.errors import require_found
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    AssessmentState,
    Indicator,
    IndicatorReading,
    IndicatorSet,
)
from portal.platform import indicators
from portal.platform.auth.who import request_time

#: More sets than any cluster sees.
MOST_SETS = 100
#: For so many years an indicator shows how it was.
YEARS = 30
Earlier = aliased(IndicatorReading)


def every_indicator() -> Sequence[Indicator]:
    """Return the indicators of all sets, those of the newest last."""
    query = select(Indicator).join(Indicator.indicator_set)
    of_set = IndicatorSet.valid_from, IndicatorSet.created_at, IndicatorSet.id
    oldest = query.order_by(*of_set, Indicator.position)
    return db.session.scalars(oldest).all()


def set_in_force(today: date) -> IndicatorSet | None:
    """Return the indicators that count on a day: the newest set that has begun."""
    started = select(IndicatorSet).where(IndicatorSet.valid_from <= today)
    newest = started.order_by(IndicatorSet.valid_from.desc(), IndicatorSet.created_at.desc())
    return db.session.scalar(newest.options(selectinload(IndicatorSet.indicators)).limit(1))


def sets() -> Sequence[IndicatorSet]:
    """Return all sets, the newest first."""
    newest = IndicatorSet.valid_from.desc(), IndicatorSet.created_at.desc()
    return db.session.scalars(select(IndicatorSet).order_by(*newest).limit(MOST_SETS)).all()


def indicator_set(id: UUID, *, actor: Actor) -> IndicatorSet:
    """Return a set of indicators. Raises Missing otherwise."""
    return require_found(db.session.get(IndicatorSet, id))


def assessed_sets() -> frozenset[UUID]:
    """Return the sets that an assessment uses, whatever came of it."""
    return frozenset(db.session.scalars(select(Assessment.set_id).distinct()))


def indicators_being_prepared() -> Sequence[Indicator]:
    """Return the indicators of the assessment whose evidence is still to be frozen, if any."""
    prepared = select(Assessment.set_id).where(Assessment.state == AssessmentState.PREPARING)
    query = select(Indicator).where(Indicator.set_id.in_(prepared))
    whole = query.options(joinedload(Indicator.indicator_set))
    return db.session.scalars(whole.order_by(Indicator.position)).all()


def indicator(id: UUID, *, actor: Actor) -> Indicator:
    """Return an indicator with its set. Raises Missing otherwise."""
    query = select(Indicator).options(joinedload(Indicator.indicator_set))
    return require_found(db.session.scalar(query.where(Indicator.id == id)))


def values(today: date) -> Mapping[str, Row[str, int | None, datetime, str | None]]:
    """Return the value of each indicator on a day, when it was worked out, and what lacks."""
    query = select(
        IndicatorReading.calculation,
        IndicatorReading.value,
        IndicatorReading.calculated_at,
        IndicatorReading.listed["lacks"].as_string().label("lacks"),
    ).where(is_newest_of_indicators(today))
    return {row.calculation: row for row in db.session.execute(query)}


def reading(calculation: str, today: date) -> IndicatorReading | None:
    """Return the value of a day with the list behind it."""
    query = select(IndicatorReading).where(
        IndicatorReading.calculation == calculation, IndicatorReading.as_of <= today
    )
    return db.session.scalar(query.order_by(IndicatorReading.as_of.desc()).limit(1))


def readings(keys: Collection[str], today: date) -> Mapping[str, IndicatorReading]:
    """Return the values of several calculations on a day, with the lists behind them."""
    query = select(IndicatorReading).where(is_newest(keys, today))
    return {row.calculation: row for row in db.session.scalars(query)}


def is_newest(keys: Collection[str], *days: date) -> ColumnElement[bool]:
    """Return the condition for the reading that one of these calculations had on one of these days.

    Each is looked up by itself: to group readings would go through those of all years.
    """
    if not keys:
        return false()
    key_rows = union_all(*(select(literal(key).label("key")) for key in keys)).subquery()
    until = union_all(*(select(literal(day).label("day")) for day in days)).subquery()
    before = select(Earlier.id).where(
        Earlier.calculation == key_rows.c.key, Earlier.as_of <= until.c.day
    )
    last = before.order_by(Earlier.as_of.desc()).limit(1).scalar_subquery()
    return IndicatorReading.id.in_(select(last).select_from(key_rows.join(until, true())))


def is_newest_of_indicators(day: date, *conditions: ColumnElement[bool]) -> ColumnElement[bool]:
    """Return the condition for the readings that indicators had on a day: all, or some."""
    before = select(Earlier.id).where(
        Earlier.calculation == Indicator.calculation, Earlier.as_of <= day
    )
    last = before.order_by(Earlier.as_of.desc()).limit(1).scalar_subquery()
    return IndicatorReading.id.in_(select(last).select_from(Indicator).where(*conditions))


def history(calculation: str, today: date) -> Mapping[int, int | None]:
    """Return the last value of each year in which there was another than before."""
    ends = (date(year, 12, 31) for year in range(today.year - YEARS + 1, today.year))
    query = select(IndicatorReading.as_of, IndicatorReading.value)
    last = query.where(is_newest([calculation], *ends, today))
    return {row.as_of.year: row.value for row in db.session.execute(last)}


def today() -> date:
    """Return the day that it is where the cluster is."""
    return indicators.as_of(now=request_time()).today
