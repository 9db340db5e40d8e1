"""Whether a company is within the terms of a call, as far as numbers tell."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import Decimal

from portal.core.amounts import read_amount, read_number
from portal.core.wording import N_, Sentence
from portal.models import Criterion, Measure

AT_LEAST, AT_MOST = N_("At least %(number)s."), N_("At most %(number)s.")


@dataclass(frozen=True)
class EligibilityResult:
    """One term, and why a company does not meet it, if so."""

    criterion: Criterion
    reason: Sentence | None


def required_measures(criteria: Sequence[Criterion]) -> Sequence[Measure]:
    """Return the measures that the criteria check, in order."""
    return list(dict.fromkeys(each.measure for each in criteria if each.measure))


def outside_limits(criterion: Criterion, values: Mapping[Measure, int]) -> Sentence | None:
    """Say which limit a company is beyond, if it is; what is not known is no reason."""
    value = values.get(criterion.measure) if criterion.measure else None
    if value is None:
        return None
    if criterion.at_least is not None and value < criterion.at_least:
        return Sentence(AT_LEAST, {"number": criterion.at_least})
    if criterion.at_most is not None and value > criterion.at_most:
        return Sentence(AT_MOST, {"number": criterion.at_most})
    return None


def verdicts(
    criteria: Sequence[Criterion], values: Mapping[Measure, int]
) -> Sequence[EligibilityResult]:
    """Check every term about which something is known."""
    checkable = [each for each in criteria if each.measure in values]
    return [EligibilityResult(each, outside_limits(each, values)) for each in checkable]


def may_be_eligible(criteria: Sequence[Criterion], values: Mapping[Measure, int]) -> bool:
    """Tell whether nothing that is known keeps a company from a call."""
    return all(outside_limits(each, values) is None for each in criteria)


def read_measure(measure: Measure, text: str) -> int | None:
    """Return a whole number as people type it; a turnover may be “25 mill. kr”."""
    plain = read_amount(text) if measure is Measure.TURNOVER else read_number(text, decimals=0)
    return int(Decimal(plain)) if plain else None
