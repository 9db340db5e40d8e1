"""Disclosure control for funder reports: names and aid by company, otherwise only totals."""

import json
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, field, replace
from itertools import combinations, permutations, zip_longest
from typing import Any

#: The fewest companies that a disclosed total, or a difference of totals, may cover.
FEWEST = 3
#: What each company brought to a number, by its id; None where a report does not say it.
Shares = Mapping[str, Any]


@dataclass(frozen=True, kw_only=True)
class ReportNumber:
    """A number of a report. `who` says what of it each company brought, by id.

    Sums of money and figures are in hundredths, and None where nobody entered any. A figure has a
    name of its own, perhaps a value `before`, and says how many companies were `asked` for it both
    times. What is `public` says nothing that the names and the aid do not say too. Numbers that are
    `part_of` another add up to it. With `checks_ends` the value before and the present one are
    each a total of their own, and a public total that `hides_zeros` takes its empty parts along
    where they would give another away; reports that were handed over without stay as they were.
    With `always_hides_zeros` they go whenever a part does: beside them, what is not told is no 0.
    A total that `hides_a_part` is never withheld beside all its parts, which would add up to it.
    Everybody knows that the companies that are `closed` bring 0, so they hide nobody; with
    `recalls_closed` nor do those of the reports that were handed over before. An average that
    `omits_closed` has none of them.
    `told` and `start_told` say what the funder read, once the shares cannot decide that any more.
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
    closed: Sequence[str] = ()
    checks_ends: bool = False
    recalls_closed: bool = False
    hides_zeros: bool = False
    always_hides_zeros: bool = False
    hides_a_part: bool = False
    omits_closed: bool = False
    told: bool | None = None
    start_told: bool | None = None

    @property
    def start(self) -> "ReportNumber":
        """The value of a figure at the start, with what each company brought to that."""
        who = {id: each[:1] if isinstance(each, list) else None for id, each in self.who.items()}
        start = replace(self, key=f"{self.key}.start", value=self.before, before=None, who=who)
        return replace(start, checks_ends=False, closed=())

    @property
    def closed_key(self) -> str:
        """Under which key the closed companies stand among what was disclosed."""
        return f"{self.key}.closed"

    @classmethod
    def of(cls, stored: Mapping[str, Any]) -> "ReportNumber":
        """Load a stored number. Reports of December 2026 name only the companies."""
        who = stored.get("who", {})
        return cls(**{**stored, "who": who if isinstance(who, Mapping) else dict.fromkeys(who)})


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

    def as_dict(self) -> dict[str, object]:
        """Return the section in its stored form."""
        return asdict(self)

    @classmethod
    def of(cls, stored: Mapping[str, Any]) -> "ReportSection":
        """Load a stored section."""
        numbers = [ReportNumber.of(number) for number in stored["numbers"]]
        return cls(**{**stored, "numbers": numbers})


def is_disclosed(
    number: ReportNumber, earlier: Sequence[Shares], closed_earlier: Sequence[Shares] = ()
) -> bool:
    """Tell whether a number may be disclosed, given the totals that were disclosed `earlier`.

    Subtracting one or two totals from another reveals the shares of the remaining companies.
    """
    if number.public or not number.who:
        return True
    if 0 < len(number.who) - len(number.closed) < FEWEST:
        return False
    apart = [*differences(number.who, earlier)]
    if number.checks_ends:  # others' corrected starts do not cover a lone change of the present
        closed = set(number.closed).union(*(closed_earlier if number.recalls_closed else ()))
        new, *before = (present_shares(each, closed) for each in (number.who, *earlier))
        apart += differences(new, before)
    return len(number.who) >= FEWEST and all(not alone or len(alone) >= FEWEST for alone in apart)


def present_shares(shares: Shares, closed: Collection[str]) -> Shares:
    """Return what each company brought to the present value of a figure, but for known zeros."""
    present = {id: each[1:] if isinstance(each, list) else None for id, each in shares.items()}
    return {id: each for id, each in present.items() if id not in closed or each != [0]}


def is_start_disclosed(number: ReportNumber, earlier: Mapping[str, Sequence[Shares]]) -> bool:
    """Tell whether a figure that is disclosed may be so with its value at the start.

    Starts stay as they are while the rest moves, so two reports may differ by one newcomer's alone.
    """
    if number.start_told is not None:
        return number.start_told
    if number.before is None or not number.checks_ends:
        return True
    return is_disclosed(number.start, earlier.get(number.start.key, ()))


def is_few_missing(number: ReportNumber) -> bool:
    """Tell whether only one or two companies lack a figure; that count is not disclosed."""
    return 0 < number.asked - len(number.who) < FEWEST


@dataclass(frozen=True)
class EarlierTotal:
    """A total beside a new one: which of that one's companies it `lacks`, and its `extra` ones."""

    shares: Shares
    lacks: set[str]
    extra: set[str]


def differences(new: Shares, earlier: Sequence[Shares]) -> Iterator[Collection[str]]:
    """Yield the companies that differ between a total and each earlier one, and two together.

    The pairs are many, so none is compared any further once `FEWEST` companies differ.
    """
    for shares in earlier:
        yield differing_companies(new, shares)
    totals = [EarlierTotal(each, new.keys() - each, each.keys() - new) for each in earlier]
    adds_up = any(isinstance(share, int) for each in (new, *earlier) for share in each.values())
    # Two earlier totals as the parts of the new one.
    for one, other in combinations([each for each in totals if len(each.extra) < FEWEST], 2):
        apart = (one.lacks & other.lacks) | one.extra | other.extra
        yield with_unequal_sums(apart, new, (one.shares, other.shares)) if adds_up else apart
    # The new total and an earlier one as the parts of another.
    for whole, part in permutations(totals, 2):
        if len(whole.lacks) < FEWEST:
            apart = whole.lacks | (whole.extra ^ part.extra)
            yield with_unequal_sums(apart, whole.shares, (new, part.shares)) if adds_up else apart


def with_unequal_sums(apart: set[str], whole: Shares, parts: tuple[Shares, Shares]) -> set[str]:
    """Add companies whose shares of two totals do not add up to that of a third, up to `FEWEST`.

    Figures do not add up, nor do shares that no report says.
    """
    found = set(apart)
    one, other = parts
    for id, share in whole.items():
        if len(found) >= FEWEST:
            break
        first, second = one.get(id, 0), other.get(id, 0)
        is_known = share is not None and isinstance(first, int) and isinstance(second, int)
        if is_known and share != first + second:
            found.add(id)
    return found


def follow_merges(disclosed: Mapping[str, list[Shares]], merged: Mapping[str, str]) -> None:
    """File what was disclosed under the companies that were kept, or each would count as two."""
    for totals in disclosed.values():
        totals[:] = [
            shares if merged.keys().isdisjoint(shares) else joint_shares(shares, merged)
            for shares in totals
        ]


def joint_shares(shares: Shares, merged: Mapping[str, str]) -> Shares:
    """Return what each company brought to a number, with those that were merged into it."""
    parts = defaultdict(list)
    for id, share in shares.items():
        parts[merged.get(id, id)].append(share)
    return {id: joint_share(each) for id, each in parts.items()}


def joint_share(shares: Sequence[Any]) -> object:
    """Return what companies brought to one number together; a figure has a start and a present."""
    if None in shares:
        return None
    if isinstance(shares[0], list):
        return [joint_share(values) for values in zip(*shares, strict=True)]
    return sum(shares)


def differing_companies(one: Shares, other: Shares) -> Collection[str]:
    """Return the companies that brought more to one number than to the other."""
    both = {id for id in one.keys() & other.keys() if None not in (one[id], other[id])}
    return (one.keys() ^ other.keys()) | {id for id in both if one[id] != other[id]}


def disclosed_keys(
    numbers: Sequence[ReportNumber], earlier: Mapping[str, Sequence[Shares]]
) -> Collection[str]:
    """Return the keys of the numbers in a section that may be disclosed.

    A total minus its disclosed parts reveals the sum of the rest. So at least two parts, covering
    several companies, are suppressed, or else the total is. No part of a total that covers one or
    two companies is disclosed, not even a zero.
    """
    if any(each.told is not None for each in numbers):
        return {each.key for each in numbers if each.told}
    disclosed = {
        each.key
        for each in numbers
        if is_disclosed(each, earlier.get(each.key, ()), earlier.get(each.closed_key, ()))
    }
    for total in numbers:
        parts = [each for each in numbers if each.part_of == total.key and each.who]
        while total.key in disclosed and can_be_derived(
            [each for each in parts if each.key not in disclosed]
        ):
            others = [each for each in parts if each.key in disclosed and not each.public]
            smallest = min(others, key=lambda each: len(each.who), default=total)
            disclosed.remove(smallest.key)
        if total.hides_a_part and total.key not in disclosed:
            disclosed -= part_to_withhold(parts, disclosed)
        # A public total is told all the same, so its parts have to go in its place.
        if 0 < len(total.who) < FEWEST or (total.hides_zeros and total.key not in disclosed):
            disclosed -= {each.key for each in numbers if each.part_of == total.key}
        if total.always_hides_zeros and any(each.key not in disclosed for each in parts):
            disclosed -= {
                each.key for each in numbers if each.part_of == total.key and not each.who
            }
    return disclosed | {each.key for each in numbers if each.public}


def add_disclosed(disclosed: defaultdict[str, list[Shares]], content: Mapping[str, Any]) -> None:
    """Add what funders read in a report to what they had read before it."""
    follow_merges(disclosed, content.get("merged", {}))
    for section in map(ReportSection.of, content["sections"]):
        keys = disclosed_keys(section.numbers, disclosed)
        for number in section.numbers:
            if number.who and number.key in keys:
                disclosed[number.key].append(number.who)
                disclosed[number.closed_key].append(dict.fromkeys(number.closed))
                if number.before is not None and is_start_disclosed(number, disclosed):
                    disclosed[number.start.key].append(number.start.who)


def part_to_withhold(parts: Sequence[ReportNumber], disclosed: Collection[str]) -> set[str]:
    """Return the key of the smallest part if all are disclosed, else none."""
    if not parts or any(each.key not in disclosed for each in parts):
        return set()
    return {min(parts, key=lambda each: len(each.who)).key}


def with_disclosure(
    section: ReportSection, earlier: Mapping[str, Sequence[Shares]]
) -> ReportSection:
    """Return a section whose numbers say themselves whether they are disclosed."""
    keys = disclosed_keys(section.numbers, earlier)
    numbers = [
        replace(each, told=each.key in keys, start_told=is_start_disclosed(each, earlier))
        for each in section.numbers
    ]
    return replace(section, numbers=numbers)


def can_be_derived(hidden: Sequence[ReportNumber]) -> bool:
    """Tell whether the suppressed parts can be derived from the total and the other parts."""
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


def sections_with_withheld_changes(
    earlier: Iterable[ReportSection], today: Sequence[ReportSection]
) -> Sequence[str]:
    """Return the keys of the sections in which a number changed that is not public.

    Not the numbers' own: that “left early” changed could tell what became of one company.
    """
    return [
        section.key
        for section in earlier
        if not all(change.public for change in changed_numbers([section], today))
    ]


def changed_lists(
    earlier: Iterable[ReportSection], today: Iterable[ReportSection]
) -> Sequence[ReportSection]:
    """Return the lines that differ in the lists behind numbers that have changed.

    Their first column says whether a line stood in the earlier report, or would `now`.
    """
    now = {section.key: section for section in today}
    changed = [
        with_present_names(was, now[was.key])
        for was in earlier
        if was.key in now and [*was.columns] == [*now[was.key].columns]
        if changed_numbers([was], [now[was.key]])
    ]
    return [
        replace(
            was, numbers=(), columns=["which_report", *was.columns], records=(),
            rows=[
                *(["last", *row] for row in lines_only_in(was, now[was.key])),
                *(["now", *row] for row in lines_only_in(now[was.key], was)),
            ],
        )
        for was in changed
    ]  # fmt: skip


def with_present_names(was: ReportSection, today: ReportSection) -> ReportSection:
    """Return an earlier section with the names of today: a line that was renamed is the same."""
    names = {"company", "cohort", "mentor", "milestone", "budget_line"}
    latest = dict(zip(today.records, today.rows, strict=False))
    rows = [
        [
            latest.get(record, row)[place] if column in names else value
            for place, (column, value) in enumerate(zip(was.columns, row, strict=True))
        ]
        for record, row in zip_longest(was.records, was.rows, fillvalue="")
    ]
    return replace(was, rows=rows)


def lines_only_in(one: ReportSection, other: ReportSection) -> Sequence[Sequence[object]]:
    """Return the rows of one section that the other lacks, in their stored form."""
    counts = [
        Counter(json.dumps(row, sort_keys=True) for row in each.rows) for each in (one, other)
    ]
    return [json.loads(line) for line in (counts[0] - counts[1]).elements()]
