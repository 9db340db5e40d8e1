"""How an indicator stands: only an official minimum fails, an aim of our own never does."""

from portal.core.vocabulary import Word
from portal.core.wording import N_
from portal.models import Indicator, IndicatorUnit


class IndicatorStatus(Word):
    """How an indicator stands by its value."""

    MISSED = "missed", N_("Misses the official minimum"), "bad"
    UNREAD = "unread", N_("Enter the official minimum"), "wait"
    BELOW = "below", N_("Below our own aim"), "wait"
    LACKING = "lacking", N_("Nothing yet"), "wait"
    REACHED = "reached", N_("Reached"), "good"
    KNOWN = "known", N_("Known")
    DOCUMENTED = "documented", N_("Shown by documents"), "good"


def misses_minimum(indicator: Indicator, value: int | None) -> bool:
    """Tell whether a value is below the official minimum, or above one that is the most."""
    if indicator.minimum is None or value is None:
        return False
    return value > indicator.minimum if indicator.at_most else value < indicator.minimum


def awaits_minimum(indicator: Indicator) -> bool:
    """Tell whether an official minimum is still to be entered by hand."""
    return bool(indicator.unread) and indicator.minimum is None


def shows_something(indicator: Indicator, value: int | None) -> bool:
    """Tell whether a value is evidence: zero is so only where little is wanted."""
    return value is not None and bool(value or indicator.at_most)


def indicator_status(
    indicator: Indicator, value: int | None, *, lacks: str | None = "", documented: bool = False
) -> IndicatorStatus:
    """Tell how an indicator stands with a value, or without one with a document.

    Our own aim may ask for more than the value tells: what `lacks` of that leaves it below.
    """
    if misses_minimum(indicator, value):
        return IndicatorStatus.MISSED
    if awaits_minimum(indicator):
        return IndicatorStatus.UNREAD
    if value is None or not shows_something(indicator, value):
        return IndicatorStatus.DOCUMENTED if documented else IndicatorStatus.LACKING
    if indicator.minimum is None and indicator.aim is not None:
        return IndicatorStatus.BELOW if value < indicator.aim or lacks else IndicatorStatus.REACHED
    passes = indicator.minimum is not None or indicator.unit is IndicatorUnit.PRESENT
    return IndicatorStatus.REACHED if passes else IndicatorStatus.KNOWN
