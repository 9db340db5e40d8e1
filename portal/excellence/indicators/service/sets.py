"""Import of the official sheet as a set of its own, in place of the provisional one.

An earlier set stays: an assessment keeps the one that it is scored with.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, datetime
from uuid import UUID

from sqlalchemy import exists, select

from portal.core.errors import Mistake, Refused
from portal.core.slugs import distinct_name, slug
from portal.core.wording import N_, Sentence
from portal.excellence.indicators.audit_actions import IndicatorAction
from portal.excellence.indicators.queries import indicators as queries
from portal.excellence.indicators.service import first_set, readings
from portal.excellence.indicators.service.plans import PlannedIndicator, plan_replacement
from portal.excellence.indicators.sheets import SheetIndicator
from portal.extensions import db
from portal.models import (
    Actor,
    Assessment,
    Indicator,
    IndicatorSet,
    IndicatorUnit,
)
from portal.platform import audit
from portal.platform.indicators import CALCULATIONS
from portal.platform.locks import lock
from portal.platform.versions import require_version

SCORED = Sentence(
    N_("The cluster was assessed with this set, so its minimums stay. Bring the new sheet as a set"
       " of its own.")
)  # fmt: skip
SCORED_UNIT = Sentence(
    N_("The cluster was assessed with this set, so its units stay. Bring the new sheet as a set of"
       " its own.")
)  # fmt: skip
OTHER_UNIT = N_("What the portal works out here has another unit: “%(unit)s”. Choose that.")
USED = Sentence(N_("An assessment uses these indicators, so they stay."))
FIRST = Sentence(N_("The portal began with these indicators, and others go on from them."))
#: A number with its unit, which does not say from which side it passes.
BARE_NUMBER = re.compile(r"[0-9][0-9.,]*\s?\S*")


@dataclass(frozen=True, kw_only=True)
class SetWords:
    """What is said of a whole set: where it is from, from when it counts, and what passes."""

    name: str
    source: str = ""
    valid_from: date
    language: str = "en"
    official: bool = True
    most_points: int = 4
    pass_percent: int = 80


@dataclass(frozen=True, kw_only=True)
class IndicatorWords:
    """What staff say of an indicator: how it is worked out, what passes, what they aim at."""

    calculation: str
    unit: IndicatorUnit | None
    minimum: int | None
    aim: int | None
    at_most: bool = False


def bring_set(
    words: SetWords, rows: Sequence[SheetIndicator], *, key: UUID, actor: Actor, now: datetime
) -> IndicatorSet:
    """Add a set of indicators once under one key, with the calculations and aims of before."""
    if existing := db.session.get(IndicatorSet, key):
        return existing
    used_keys = set(db.session.scalars(select(IndicatorSet.key)))
    brought = IndicatorSet(
        id=key, key=distinct_name(slug(words.name) or "indicators", used_keys), name=words.name,
        source=words.source, valid_from=words.valid_from, official=words.official,
        most_points=words.most_points, pass_percent=words.pass_percent, created_at=now,
    )  # fmt: skip
    for position, planned in enumerate(plan_replacement(rows), start=1):
        indicator = make_indicator(planned, language=words.language)
        if not words.official:
            lower_to_aim(indicator)
        indicator.position, indicator.created_at = position, now
        brought.indicators.append(indicator)
    db.session.add(brought)
    audit.record(IndicatorAction.SET_BROUGHT, brought, actor=actor, now=now)
    readings.ask_for_values()
    return brought


def make_indicator(planned: PlannedIndicator, *, language: str) -> Indicator:
    """Make an indicator of a row; its name in the other language is that of the one before."""
    row, before = planned.row, planned.before
    indicator = Indicator(code=row.code, group_en="", group_nb="", name_en="", name_nb="")
    other = "nb" if language == "en" else "en"
    for field in ("group", "name", "measure", "evidence"):
        text = getattr(row, field)
        earlier = getattr(before, f"{field}_{language}") if before else ""
        setattr(indicator, f"{field}_{language}", text or earlier)
        same = field in ("group", "name") or text.casefold() in ("", earlier.casefold())
        translation = getattr(before, f"{field}_{other}") if before and same else ""
        setattr(indicator, f"{field}_{other}", translation)
    indicator.unit, indicator.minimum, indicator.unread = row.unit, row.minimum, row.unread
    if before and planned.measured:
        indicator.calculation, indicator.aim = before.calculation, before.aim
        is_bare = row.minimum is not None and BARE_NUMBER.fullmatch(row.wanted) is not None
        indicator.at_most = planned.at_most and is_bare
    return indicator


def lower_to_aim(indicator: Indicator) -> None:
    """Make the minimum of a sheet that is not official an aim of our own, which fails nothing."""
    if indicator.minimum is not None and not indicator.at_most:  # an aim has no upper limit
        indicator.aim = indicator.minimum
    indicator.minimum, indicator.unread, indicator.at_most = None, "", False


def remove_set(own: IndicatorSet, *, actor: Actor, now: datetime) -> None:
    """Throw a set away that was brought wrongly, unless somebody needs it."""
    lock(own)
    if own.key == first_set.KEY:
        raise Refused(FIRST)
    if own.id in queries.assessed_sets():
        raise Refused(USED)
    audit.record(IndicatorAction.SET_REMOVED, own, actor=actor, now=now)
    for indicator in own.indicators:
        db.session.delete(indicator)
    db.session.delete(own)


def edit_indicator(
    indicator: Indicator,
    words: IndicatorWords,
    *,
    version: int | None,
    actor: Actor,
    now: datetime,
) -> None:
    """Change how an indicator is worked out, our aim, or a minimum that was read wrongly."""
    require_version(
        indicator, version, theirs={name: getattr(indicator, name) for name in vars(words)}
    )
    require_unit(indicator, words)
    is_new = (words.minimum, words.at_most) != (indicator.minimum, indicator.at_most)
    was_entered = not indicator.unread or indicator.minimum is not None
    if is_new and was_entered and is_scored(indicator.indicator_set):
        raise Mistake("minimum", SCORED)
    for name, value in vars(words).items():
        setattr(indicator, name, value)
    audit.record(IndicatorAction.EDITED, indicator, actor=actor, now=now)


def require_unit(indicator: Indicator, words: IndicatorWords) -> None:
    """Require the unit of what is worked out: else a minimum would be missed by a wrong unit."""
    if (words.calculation, words.unit) == (indicator.calculation, indicator.unit):
        return
    if words.unit != indicator.unit and is_scored(indicator.indicator_set):
        raise Mistake("unit", SCORED_UNIT)
    worked_out = CALCULATIONS.get(words.calculation)
    if worked_out and worked_out.unit != words.unit:
        raise Mistake("unit", Sentence(OTHER_UNIT, {"unit": worked_out.unit}))


def is_scored(own: IndicatorSet) -> bool:
    """Tell whether experts have seen these indicators in an assessment."""
    is_frozen = exists().where(Assessment.set_id == own.id, Assessment.frozen_at.is_not(None))
    return bool(db.session.scalar(select(is_frozen)))
