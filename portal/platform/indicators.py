"""How the indicators of the label are worked out: each room registers its own calculations here.

Rooms know nothing of one another. What a value counts lies in the shared models, and the room that
looks after it says how. Values are in hundredths of their unit.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime

from portal.core.dates import months_after
from portal.core.wording import N_, Bilingual
from portal.models import IndicatorUnit
from portal.platform import cluster, language

#: What the value of something is that exists and is of today, and of something that is not.
EXISTS, LACKS = 100, 0
#: What stands above the list behind a value, where nothing says more.
DETAILS, HOW_MANY = N_("Details"), N_("How many")


@dataclass(frozen=True, kw_only=True)
class AsOf:
    """The day that a value is of, and a moment of it."""

    now: datetime
    today: date
    grace_since: date

    @property
    def year_ago(self) -> date:
        """The same day a year before."""
        return months_after(self.today, -12)

    @property
    def earlier(self) -> "AsOf":
        """The same a year before."""
        return AsOf(
            now=self.now - (self.today - self.year_ago),
            today=self.year_ago,
            grace_since=self.year_ago - (self.today - self.grace_since),
        )

    def day(self, moment: datetime) -> date:
        """Return the day on which a moment is, where the cluster is."""
        return language.day_of(moment, language.zone())


@dataclass(frozen=True, kw_only=True)
class ListedRow:
    """One thing behind a value: its name, what is to be said of it, its day, how many.

    `about` is a marked text. The name of a person has no place here: these lists are kept.
    """

    name: str | Bilingual
    about: str = ""
    on: date | None = None
    number: float | None = None


@dataclass(frozen=True, kw_only=True)
class Reading:
    """What a calculation gives: None where there is nothing to work it out from.

    `numbers` fill the gaps of its formula; `counted` is the list behind the value, and `missing`
    what would count if somebody did something about it. `lacks` says what an aim of our own asks
    besides the value, where it is not so.
    """

    value: int | None
    numbers: Mapping[str, float] = field(default_factory=dict)
    counted: Sequence[ListedRow] = ()
    missing: Sequence[ListedRow] = ()
    lacks: str = ""


@dataclass(frozen=True, kw_only=True)
class Calculation:
    """How a value is worked out: its formula in words, and who makes it better and where.

    All texts are marked ones. `endpoint` is the page on which staff do what `todo` says.
    `value_words` write a value whose unit says too little. `details` and `numbers` stand above what
    the list behind it says of each row. A list `by_name` is sorted in the language of its reader.
    """

    key: str
    label: str
    unit: IndicatorUnit
    formula: str
    todo: str
    endpoint: str
    work_out: Callable[[AsOf], Reading]
    value_words: str = ""
    details: str = DETAILS
    numbers: str = HOW_MANY
    by_name: bool = False


CALCULATIONS: dict[str, Calculation] = {}


def register(*calculations: Calculation) -> None:
    """Offer calculations of a room to the label."""
    for calculation in calculations:
        CALCULATIONS[calculation.key] = calculation


def as_of(*, now: datetime) -> AsOf:
    """Return the day on which a moment is, where the cluster is."""
    today, grace_since = cluster.counting_days(now=now)
    return AsOf(now=now, today=today, grace_since=grace_since)


def percent(part: int, whole: int) -> int | None:
    """Return a share in hundredths of a percent; of nothing there is none."""
    return round(part * 100_00 / whole) if whole else None


def exists(truth: object) -> int:
    """Return the value of something that exists, or does not."""
    return EXISTS if truth else LACKS
