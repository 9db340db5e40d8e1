"""Assignment of applications to reviewers: as complete and as evenly shared as possible.

Each review that an application needs is a slot. Slots are filled one by one along an augmenting
path to the reviewer with the least load, which gives an optimal semi-matching (Harvey and others,
Semi-Matchings for Bipartite Graphs, 2006).
"""

from collections import Counter, defaultdict, deque
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from uuid import UUID

#: The `void_reason` of a review that was unread when its reviewer said no or was released.
LEFT = "left"


@dataclass(frozen=True, kw_only=True)
class Reader:
    """A reviewer with capacity (`offered`), current load (`assigned`) and trades."""

    id: UUID
    name: str = ""
    offered: int
    assigned: int = 0
    trades: frozenset[UUID] = frozenset()


@dataclass(frozen=True, kw_only=True)
class ReviewsNeeded:
    """How many more reviews an application needs, and how many of them from its trade.

    `barred` are those who read it already, or may not.
    """

    id: UUID
    wanted: int
    from_trade: int = 0
    trades: frozenset[UUID] = frozenset()
    barred: frozenset[UUID] = frozenset()


@dataclass(frozen=True, kw_only=True)
class AssignmentProposal:
    """Who is to read what, and for which applications how many reviewers are missing."""

    pairs: Sequence[tuple[UUID, UUID]]
    short: Mapping[UUID, int]
    short_from_trade: Mapping[UUID, int]

    def by_reader(self, names: Mapping[UUID, str]) -> Mapping[UUID, Sequence[str]]:
        """Return what each reviewer is to read, as far as there are names of applications."""
        by_reader: dict[UUID, list[str]] = defaultdict(list)
        for application_id, reader_id in self.pairs:
            if application_id in names:
                by_reader[reader_id].append(names[application_id])
        return by_reader

    def applicants(self, names: Mapping[UUID, str]) -> Sequence[str]:
        """Return a name for each application that is to be read, as far as there are names."""
        to_read = {application_id for application_id, _reader_id in self.pairs}
        return [name for id, name in names.items() if id in to_read]


@dataclass(frozen=True, eq=False)
class Slot:
    """One review that an application needs, from its trade or from anybody."""

    need: ReviewsNeeded
    from_trade: bool


@dataclass
class AssignmentPlan:
    """What is planned so far. `stuck` are slots that cannot make room for any other."""

    readers: Sequence[Reader]
    reader_of: dict[Slot, Reader] = field(default_factory=dict)
    slot_of: dict[tuple[UUID, UUID], Slot] = field(default_factory=dict)
    slots: dict[UUID, list[Slot]] = field(default_factory=dict)
    load: dict[UUID, int] = field(default_factory=dict)
    minds_trades: bool = True
    stuck: set[Slot] = field(default_factory=set)

    def __post_init__(self) -> None:
        self.load = {reader.id: reader.assigned for reader in self.readers}
        self.slots = {reader.id: [] for reader in self.readers}

    def may_read(self, slot: Slot) -> Iterator[Reader]:
        """Go through those who may fill a slot, those with the least to read first."""
        for reader in sorted(self.readers, key=lambda each: self.load[each.id]):
            needs_trade = slot.from_trade and self.minds_trades
            qualified = not needs_trade or reader.trades & slot.need.trades
            if qualified and reader.id not in slot.need.barred:
                yield reader

    def has_room(self, reader: Reader) -> bool:
        """Tell whether somebody offered to read more than they have."""
        return self.load[reader.id] < reader.offered

    def fill(self, slot: Slot) -> bool:
        """Find a reviewer for a slot, reassigning other slots where necessary."""
        room = [self.load[each.id] for each in self.readers if self.has_room(each)]
        if not room:
            return False
        before: dict[Slot, tuple[Slot, Reader]] = {}
        best: tuple[Slot, Reader] | None = None
        for asking, reader in self.reachable(slot, before):
            if not self.has_room(reader):
                continue
            if best is None or self.load[reader.id] < self.load[best[1].id]:
                best = asking, reader
            if self.load[reader.id] == min(room):
                break
        if best is None:
            self.stuck.update(before)
            return False
        self.move_up(*best, before=before)
        return True

    def reachable(
        self, start: Slot, before: dict[Slot, tuple[Slot, Reader]]
    ) -> Iterator[tuple[Slot, Reader]]:
        """Go through the reviewers that a slot can have, the nearest first.

        `before` notes for each slot on the way which other slot would take its reviewer.
        """
        waiting, seen = deque([start]), set[UUID]()
        while waiting:
            slot = waiting.popleft()
            for reader in self.may_read(slot):
                sibling = self.slot_of.get((slot.need.id, reader.id))
                if sibling is None and reader.id not in seen:
                    seen.add(reader.id)
                    yield slot, reader
                    given_up = self.slots[reader.id]
                else:
                    given_up = [sibling] if sibling else []
                for other in given_up:
                    if other is not start and other not in before and other not in self.stuck:
                        before[other] = slot, reader
                        waiting.append(other)

    def move_up(
        self, slot: Slot, reader: Reader, *, before: Mapping[Slot, tuple[Slot, Reader]]
    ) -> None:
        """Reassign the slots along an augmenting path, from its end to its start."""
        self.load[reader.id] += 1
        while True:
            former = self.reader_of.get(slot)
            if former is not None:
                self.slots[former.id].remove(slot)
                if self.slot_of.get((slot.need.id, former.id)) is slot:
                    del self.slot_of[slot.need.id, former.id]
            self.reader_of[slot] = reader
            self.slots[reader.id].append(slot)
            self.slot_of[slot.need.id, reader.id] = slot
            if former is None:
                return
            slot, reader = before[slot]


def propose_assignment(
    readers: Sequence[Reader], needs: Sequence[ReviewsNeeded]
) -> AssignmentProposal:
    """Plan who reads what. The same readers and needs give the same plan.

    A review from the trade comes first, and gives way where it would cost another its review.
    """
    # Who may read nothing would have the least load for ever, and every search would look for them.
    free = [each for each in readers if any(each.id not in need.barred for need in needs)]
    plan = AssignmentPlan(readers=free)
    for need in needs:
        for _number in range(min(need.from_trade, need.wanted)):
            plan.fill(Slot(need=need, from_trade=True))
    minds_any_trade = bool(plan.reader_of)
    empty = [slot for slot in open_slots(plan, needs) if not plan.fill(slot)]
    if minds_any_trade:
        plan.minds_trades, plan.stuck = False, set()
        empty = [slot for slot in empty if not plan.fill(slot)]
    return AssignmentProposal(
        pairs=sorted((slot.need.id, reader.id) for slot, reader in plan.reader_of.items()),
        short=Counter(sorted(slot.need.id for slot in empty)),
        short_from_trade=lacking_from_trade(plan, needs),
    )


def open_slots(plan: AssignmentPlan, needs: Sequence[ReviewsNeeded]) -> Iterator[Slot]:
    """Go through the reviews that are not planned, in rounds: who lacks most gets one first."""
    planned = Counter(slot.need.id for slot in plan.reader_of)
    for lack in range(max((need.wanted for need in needs), default=0), 0, -1):
        for need in needs:
            if need.wanted - planned[need.id] >= lack:
                yield Slot(need=need, from_trade=False)


def lacking_from_trade(plan: AssignmentPlan, needs: Sequence[ReviewsNeeded]) -> Mapping[UUID, int]:
    """Return how many reviews from its trade each application lacks, if any."""
    wanted = Counter({need.id: min(need.from_trade, need.wanted) for need in needs})
    planned = Counter(
        slot.need.id for slot, reader in plan.reader_of.items() if reader.trades & slot.need.trades
    )
    return wanted - planned


def less_given_from_trade(
    needs: Sequence[ReviewsNeeded], readers: Sequence[Reader], given: Sequence[tuple[UUID, UUID]]
) -> Sequence[ReviewsNeeded]:
    """Take the reviews from its trade that an application has already off what it needs."""
    knows = {reader.id: reader.trades for reader in readers}
    trades = {need.id: need.trades for need in needs}
    has = Counter(
        application_id
        for application_id, reader_id in given
        if knows.get(reader_id, frozenset()).intersection(trades.get(application_id, ()))
    )
    return [replace(need, from_trade=max(need.from_trade - has[need.id], 0)) for need in needs]


def next_for(reader: Reader, needs: Sequence[ReviewsNeeded]) -> UUID | None:
    """Return the next application for a reviewer: the one that lacks the most reviews."""
    open_to = [each for each in needs if each.wanted > 0 and reader.id not in each.barred]
    preferred = [each for each in open_to if reader.trades & each.trades] or open_to
    return max(preferred, key=lambda each: each.wanted).id if preferred else None
