"""The words of the label's room."""

from portal.core.vocabulary import Word
from portal.core.wording import N_


class AssessmentState(Word):
    """How far an assessment of the cluster is. `visited` is told by its dates, and never stored."""

    PREPARING = "preparing", N_("Getting ready"), "progress"
    FROZEN = "frozen", N_("Handed to the experts"), "wait"
    VISITED = "visited", N_("Waiting for the report"), "wait"
    PASSED = "passed", N_("Passed"), "good"
    FAILED = "failed", N_("Not passed"), "bad"
    GIVEN_UP = "given_up", N_("Given up")


class IndicatorUnit(Word):
    """What the value of an indicator counts."""

    NUMBER = "number", N_("How many")
    PERCENT = "percent", N_("Percent")
    YEARS = "years", N_("Years")
    PRESENT = "present", N_("Exists and is up to date")
