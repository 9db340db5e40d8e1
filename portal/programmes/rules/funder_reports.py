"""What a funder may read of companies: their names and aid, and else only totals of several."""

import json
from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from itertools import combinations
from typing import Any

#: Of fewer companies no total is told, nor what is left when one total is taken from another.
FEWEST = 3
#: What each company brought to a number, by its id; None where a report does not say it.
Shares = Mapping[str, Any]


@dataclass(frozen=True, kw_only=True)
class ReportNumber:
    """A number of a report. `who` says what of it each company brought, by id.

    Sums of money and figures are in hundredths, and None where nobody entered any. A figure has a
    name of its own, perhaps a value `before`, and says how many companies were `asked` for it both
    times. What is `public` says nothing that the names and the aid do not say too. Numbers that are
    `part_of` another add up to it.
    """

    key: str
    value: int | None
    unit: str = "number"
    public: bool = True
    before: int | None = None
    name: Mapping[str, str] = field(default_factory=dict)
    who: Shares = field(default_factory=dict)
    part_of: str = ""
    asked: int = 0

    @classmethod
    def of(cls, kept: Mapping[str, Any]) -> "ReportNumber":
        """Read a number as a report keeps it. Reports of December 2026 name only the companies."""
        who = kept.get("who", {})
        return cls(**{**kept, "who": who if isinstance(who, Mapping) else dict.fromkeys(who)})


@dataclass(frozen=True, kw_only=True)
class ReportSection:
    """Some numbers with the list behind them; `columns` are keys of headings.

    `records` names the record of each row, by what its page is found by.
    """

    key: str
    numbers: Sequence[ReportNumber]
    columns: Sequence[str] = ()
    rows: Sequence[Sequence[Any]] = ()
    records: Sequence[str] = ()

    def as_kept(self) -> dict[str, Any]:
        """Return it as a report keeps it."""
        return asdict(self)

    @classmethod
    def of(cls, kept: Mapping[str, Any]) -> "ReportSection":
        """Read a section as a report keeps it."""
        numbers = [ReportNumber.of(number) for number in kept["numbers"]]
        return cls(**{**kept, "numbers": numbers})


def is_disclosed(number: ReportNumber, earlier: Sequence[Shares]) -> bool:
    """Tell whether a funder may read a number, who read the same about other companies `earlier`.

    Whoever takes one or two totals from another learns about the companies whose share is left.
    """
    if number.public or not number.who:
        return True
    return len(number.who) >= FEWEST and all(
        not alone or len(alone) >= FEWEST for alone in differences(number.who, earlier)
    )


def is_few_missing(number: ReportNumber) -> bool:
    """Tell whether a figure is missing of one or two companies alone: so many are not told."""
    return 0 < number.asked - len(number.who) < FEWEST


def differences(new: Shares, earlier: Sequence[Shares]) -> Iterator[Collection[str]]:
    """Yield the companies that differ between a total and each earlier one, and two together."""
    for one in earlier:
        yield differing(new, one)
    for one, other in combinations(earlier, 2):
        yield differing(new, together(one, other))
        yield differing(together(new, one), other)
        yield differing(together(new, other), one)


def together(one: Shares, other: Shares) -> Shares:
    """Add two totals up. Figures do not add up, nor do shares that no report says."""
    both = {id: (one.get(id, 0), other.get(id, 0)) for id in (*one, *other)}
    return {
        id: sum(shares) if all(isinstance(each, int) for each in shares) else None
        for id, shares in both.items()
    }


def differing(one: Shares, other: Shares) -> Collection[str]:
    """Return the companies that brought more to one number than to the other."""
    both = {id for id in one.keys() & other.keys() if None not in (one[id], other[id])}
    return (one.keys() ^ other.keys()) | {id for id in both if one[id] != other[id]}


def disclosed_keys(
    numbers: Sequence[ReportNumber], earlier: Mapping[str, Sequence[Shares]]
) -> Collection[str]:
    """Return which numbers of a section a funder may read.

    Whoever takes from a total the parts that are told learns what the others add up to. So at least
    two of them stay back, about several companies; where there are no two, the total does. Of a
    total about one or two companies no part is told, not even that there is nothing in it.
    """
    told = {each.key for each in numbers if is_disclosed(each, earlier.get(each.key, ()))}
    for total in numbers:
        parts = [each for each in numbers if each.part_of == total.key and each.who]
        while total.key in told and is_worked_out([each for each in parts if each.key not in told]):
            others = [each for each in parts if each.key in told and not each.public]
            smallest = min(others, key=lambda each: len(each.who), default=total)
            told.remove(smallest.key)
        if 0 < len(total.who) < FEWEST:
            told -= {each.key for each in numbers if each.part_of == total.key}
    return told | {each.key for each in numbers if each.public}


def is_worked_out(hidden: Sequence[ReportNumber]) -> bool:
    """Tell whether a total and the other parts say too much about the parts that stay back."""
    companies = {id for part in hidden for id in part.who}
    return bool(hidden) and (len(hidden) == 1 or len(companies) < FEWEST)


@dataclass(frozen=True, kw_only=True)
class ChangedNumber:
    """A number of an earlier report that would be another today. Funders read the `public` ones.

    Of a figure it may be the value `at_start`.
    """

    key: str
    name: Mapping[str, str]
    unit: str
    was: int | None
    now: int | None
    public: bool = False
    at_start: bool = False


def changed_numbers(
    earlier: Iterable[ReportSection], today: Iterable[ReportSection]
) -> Sequence[ChangedNumber]:
    """Compare the numbers of an earlier report with what the same time looks like today."""
    now = {number.key: number for section in today for number in section.numbers}
    return [
        ChangedNumber(
            key=number.key, name=number.name, unit=number.unit, was=was, now=is_now,
            public=number.public and now[number.key].public, at_start=at_start,
        )
        for section in earlier
        for number in section.numbers
        if number.key in now
        for at_start, was, is_now in (
            (True, number.before, now[number.key].before),
            (False, number.value, now[number.key].value),
        )
        if (was or 0) != (is_now or 0) and not (at_start and None in {was, is_now})
    ]  # fmt: skip


def changed_lists(
    earlier: Iterable[ReportSection], today: Iterable[ReportSection]
) -> Sequence[ReportSection]:
    """Return the lines that differ in the lists behind numbers that have changed.

    Their first column says whether a line stood in the earlier report, or would `now`.
    """
    now = {section.key: section for section in today}
    return [
        replace(
            was, numbers=(), columns=["which_report", *was.columns], records=(),
            rows=[
                *(["last", *row] for row in lines_only_in(was, now[was.key])),
                *(["now", *row] for row in lines_only_in(now[was.key], was)),
            ],
        )
        for was in earlier
        if was.key in now and [*was.columns] == [*now[was.key].columns]
        if changed_numbers([was], [now[was.key]])
    ]  # fmt: skip


def lines_only_in(one: ReportSection, other: ReportSection) -> Sequence[Sequence[Any]]:
    """Return the lines of a list that another does not have, as a report keeps them."""
    kept = [Counter(json.dumps(row, sort_keys=True) for row in each.rows) for each in (one, other)]
    return [json.loads(line) for line in (kept[0] - kept[1]).elements()]
