"""Match each row of a new sheet with the same indicator of an earlier set, if there is one.

The number alone does not tell: a sheet may use it for something else, or measure it otherwise.
"""

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import groupby
from uuid import UUID

from portal.core.wording import N_, Bilingual, Sentence
from portal.excellence.indicators.queries import indicators as queries
from portal.excellence.indicators.sheets import SheetIndicator
from portal.models import Indicator, IndicatorSet, IndicatorUnit

#: Word stems that are too common to tell indicators apart.
EVERYWHERE = {"clust", "parti", "manag", "organ", "klyng", "delta"}
#: Calculations that give a ratio, not a number of people.
RATIOS = {"posts_per_50_members"}
#: The likeness of equal names; other names score at most 1.
SAME_NAME = 2

OTHER_NAME = N_("Until now, this number was “%(name)s”.")
OTHER_UNIT = N_("Its minimum is “%(minimum)s”, and the portal works out something else.")


@dataclass(frozen=True, kw_only=True)
class PlannedIndicator:
    """A row of a sheet with its predecessor, the indicator `before`.

    With `measured` the calculation is carried over; a `doubt` asks staff to check it.
    With `at_most` its last limit was a maximum.
    """

    row: SheetIndicator
    before: Indicator | None = None
    measured: bool = False
    at_most: bool = False
    doubt: Sentence | None = None

    @property
    def is_reworded(self) -> bool:
        """Tell whether it takes over from an indicator whose name is only alike."""
        return bool(
            self.measured and self.before and name_similarity(self.row.name, self.before) < 1
        )


def plan_replacement(rows: Sequence[SheetIndicator]) -> Sequence[PlannedIndicator]:
    """Find each row's predecessor in the newest set where name and unit are alike."""
    by_set = groupby(queries.every_indicator(), lambda each: each.set_id)
    sets = [list(own) for _id, own in by_set][::-1]
    names = {row.name.casefold() for row in rows}
    return [plan_row(row, sets, names - {row.name.casefold()}) for row in rows]


def plan_row(
    row: SheetIndicator, sets: Sequence[Sequence[Indicator]], other_names: set[str]
) -> PlannedIndicator:
    """Find one row's predecessor in sets that are ordered newest first.

    One whose name another row has was renumbered, however alike this row is.
    """
    numbered = [(each, own) for own in sets for each in own if each.code == row.code]
    renumbered = [each for own in sets for each in namesakes(row.name, row.group, own)]
    free = [
        (each, own)
        for each, own in numbered
        if not names_of(each) & other_names
        and not is_other_namesake(each, row.name, row.group, own=own)
    ]
    alike = [each for each, own in free if is_alike(row.name, each, own)] or renumbered
    for before in alike:
        if row.unit in (None, before.unit):
            at_most = had_maximum(before, [*alike, *renumbered])
            return PlannedIndicator(
                row=with_unit(row, before), before=before, measured=True, at_most=at_most
            )
    if alike:
        doubt = Sentence(OTHER_UNIT, {"minimum": row.wanted}) if alike[0].calculation else None
        return PlannedIndicator(row=row, before=alike[0], doubt=doubt)
    others = [each for each, _own in numbered]
    lost = next((each for each in others if each.calculation), others[0] if others else None)
    name = Bilingual(lost.name_en, lost.name_nb) if lost else None
    return PlannedIndicator(row=row, doubt=Sentence(OTHER_NAME, {"name": name}) if lost else None)


def had_maximum(before: Indicator, earlier: Sequence[Indicator]) -> bool:
    """Tell whether the last limit was a maximum; a set that is not official keeps no limits."""
    same = [
        each
        for each in earlier
        if (each.unit, each.calculation) == (before.unit, before.calculation)
    ]
    return next((each.at_most for each in same if each.minimum is not None or each.unread), False)


def successors(earlier: IndicatorSet, later: IndicatorSet) -> Mapping[UUID, Indicator]:
    """Return what each indicator of a set is in a later one, by its id, if it is there."""
    by_code = {each.code: each for each in earlier.indicators}
    pairs = [
        (old, each)
        for each in later.indicators
        if (old := by_code.get(each.code))
        and not is_other_namesake(old, each.name_en, each.group_en, own=earlier.indicators)
        and not is_other_namesake(old, each.name_nb, each.group_nb, own=earlier.indicators)
    ]
    same = {before.id: each for before, each in pairs if names_of(before) & names_of(each)}
    others = [each for each in later.indicators if each not in same.values()]
    renumbered = {
        before.id: each
        for each in others
        for name, group in ((each.name_en, each.group_en), (each.name_nb, each.group_nb))
        for before in namesakes(name, group, earlier.indicators)[-1:]
    }
    unmatched = [(before, each) for before, each in pairs if each in others]
    reworded = {before.id: each for before, each in unmatched if goes_on(before, each)}
    return reworded | renumbered | same


def displaced_indicators(earlier: IndicatorSet, later: IndicatorSet | None) -> Sequence[Indicator]:
    """Return the indicators of a set that a later one numbers anew, or whose number it reuses."""
    if later is None or later is earlier:
        return []
    following = successors(earlier, later)
    by_code = {each.code: each for each in later.indicators}
    return [each for each in earlier.indicators if following.get(each.id) != by_code.get(each.code)]


def former_codes(rows: Sequence[SheetIndicator], own: IndicatorSet | None) -> Mapping[str, str]:
    """Return the numbers that rows of the same name have in a set, by their new ones."""
    indicators = own.indicators if own else ()
    former = {}
    for row in rows:
        codes = [each.code for each in namesakes(row.name, row.group, indicators)]
        if codes and row.code not in codes:
            former[row.code] = codes[0]
    return former


def namesakes(name: str, group: str, own: Sequence[Indicator]) -> Sequence[Indicator]:
    """Return the indicators of a set that have a name: only those of a group, if it has any."""
    named = [each for each in own if name.casefold() in names_of(each)]
    in_group = [each for each in named if group and group in (each.group_en, each.group_nb)]
    return in_group or named


def is_other_namesake(
    before: Indicator, name: str, group: str, *, own: Sequence[Indicator]
) -> bool:
    """Tell whether an indicator has a name, but the group points to another of its set."""
    return name.casefold() in names_of(before) and before not in namesakes(name, group, own)


def names_of(indicator: Indicator) -> set[str]:
    """Return what an indicator is called in each language, whatever its letter case."""
    return {name.casefold() for name in (indicator.name_en, indicator.name_nb) if name}


def goes_on(before: Indicator, later: Indicator) -> bool:
    """Tell whether an indicator is the same as one of an earlier set, by its name."""
    names = filter(None, (later.name_en, later.name_nb))
    own = before.indicator_set.indicators
    return before is later or any(is_alike(name, before, own) for name in names)


def with_unit(row: SheetIndicator, before: Indicator) -> SheetIndicator:
    """Return a row in the unit of before; a bare number says too little for any but a count."""
    bare = row.unit is None and before.unit not in (None, IndicatorUnit.NUMBER)
    if row.minimum is not None and (bare or before.calculation in RATIOS):
        return replace(row, unit=before.unit, minimum=None, unread=row.wanted)
    return replace(row, unit=before.unit)


def is_alike(name: str, indicator: Indicator, own: Sequence[Indicator]) -> bool:
    """Tell whether a name resembles an indicator's, and no other of its set more."""
    score = name_similarity(name, indicator)
    return score > 0 and all(name_similarity(name, other) <= score for other in own)


def name_similarity(name: str, indicator: Indicator) -> float:
    """Return the share of a name's word stems found in an indicator's, in either language."""
    stems = word_beginnings(name)
    names = indicator.name_en, indicator.name_nb
    if name.casefold() in names_of(indicator):
        return SAME_NAME
    return max(len(stems & word_beginnings(each)) / max(len(stems), 1) for each in names)


def word_beginnings(name: str) -> set[str]:
    """Return how the words of a name begin, so that “participants” and “participation” are one."""
    words = {word[:5] for word in re.findall(r"\w{4,}", name.casefold())}
    return {"staff" if word == "human" else word for word in words - EVERYWHERE or words}
