"""Benefits and their use, changes of tier, notice, exclusion and readmission."""

from datetime import datetime
from uuid import UUID

from sqlalchemy import select

from portal.demo.content import Entry, first_person, organisations, read, texts
from portal.demo.scenes.organisations import YEAR, membership, schedule_renewals
from portal.demo.staff import OFFICE
from portal.demo.steps import Demo, one
from portal.extensions import db
from portal.members.memberships.service import (
    benefits,
    exclusions,
    memberships,
    renewals,
    resignations,
    status_changes,
    tier_requests,
)
from portal.models import (
    Benefit,
    BenefitUse,
    BenefitYear,
    Exclusion,
    MembershipPeriod,
    MembershipTier,
    TierRequestTakes,
)

#: So many days ago the benefits were promised that hold now.
SINCE = -695
#: The run of renewals that waits for somebody: it covers so many days ahead.
AHEAD = 75


def schedule(demo: Demo) -> None:
    """Add what is promised and used, then the changes to memberships."""
    script, at = read("benefits"), demo.calendar.at
    for rank, entry in enumerate(script["benefit"], start=1):
        for code, quantity in entry["quantity"].items():
            demo.add(at(f"{SINCE} 11:00"), add_benefit, entry, (code, quantity, rank))
    for entry in script["use"]:
        demo.add(at(entry["at"]), use_benefit, entry)
        if "taken_back" in entry:
            demo.add(at(entry["taken_back"]), reverse_use, entry)
    for entry in organisations():
        schedule_membership(demo, entry, entry.get("membership") or {})
    demo.add(at("-1 14:05"), prepare_renewals)


def schedule_membership(demo: Demo, entry: Entry, script: Entry) -> None:
    """Add what became of one membership."""
    at = demo.calendar.at
    if "upgraded" in script:
        demo.add(at(f"{script['upgraded'][0]} 13:20"), change_tier, entry, script["upgraded"][1])
    if "tier_request" in script:
        demo.add(
            at(f"{script['tier_request'][0]} 15:10"),
            request_tier,
            entry,
            script["tier_request"][1:],
        )
    if "notice" in script:
        demo.add(at(f"{script['notice'][0]} 09:50"), give_notice, entry, script["notice"][1])
    if "excluded" in script:
        day, reason = script["excluded"]
        demo.add(at(f"{day - 12} 15:30"), propose_exclusion, entry, (reason, day))
        demo.add(at(f"{day - 4} 10:10"), decide_exclusion, entry)
    if back := script.get("back"):
        demo.add(at(f"{back} 08:40"), restart_membership, entry, back)
        schedule_renewals(demo, entry, since=back, before=1)


def add_benefit(demo: Demo, entry: Entry, details: tuple[str, int, int], *, now: datetime) -> None:
    """Add a benefit to a tier, with its quantity and rank."""
    code, quantity, rank = details
    terms = benefits.BenefitTerms(
        **texts(entry, "label", "unit"),
        quantity=quantity,
        year=BenefitYear.of(entry.get("year", "calendar")),
        rank=rank,
    )
    tier, actor = one(MembershipTier, code=code), demo.actor(OFFICE, now=now)
    benefits.add_benefit(tier, entry["key"], terms, actor=actor, now=now)


def use_benefit(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Note that a member used some of a benefit."""
    row = membership(demo, entry["organisation"])
    actor = demo.actor(OFFICE, now=now)
    usage = benefits.UseDetails(
        used_on=now.date(),
        quantity=entry["quantity"],
        reference=entry["reference"],
        goodwill=entry.get("goodwill", False),
    )
    benefit = benefit_of(row.id, entry["key"], now=now)
    benefits.use_benefit(row, benefit, usage, actor=actor, now=now)


def reverse_use(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Take back what was noted by mistake."""
    row = membership(demo, entry["organisation"])
    line = one(BenefitUse, membership_id=row.id, reference=entry["reference"])
    benefits.reverse_use(line, actor=demo.actor(OFFICE, now=now), now=now)


def benefit_of(membership_id: UUID, key: str, *, now: datetime) -> Benefit:
    """Return a benefit of the kind that a membership was of on a day."""
    return db.session.scalars(
        select(Benefit)
        .join(MembershipPeriod, MembershipPeriod.tier_id == Benefit.tier_id)
        .where(
            Benefit.key == key,
            MembershipPeriod.membership_id == membership_id,
            MembershipPeriod.from_on <= now.date(),
            MembershipPeriod.to_on > now.date(),
        )
    ).one()


def change_tier(demo: Demo, entry: Entry, code: str, *, now: datetime) -> None:
    """Give a membership another kind from this day on."""
    tier, actor = one(MembershipTier, code=code), demo.actor(OFFICE, now=now)
    row = membership(demo, entry["key"])
    memberships.change_tier(row, tier, from_on=now.date(), actor=actor, now=now)


def request_tier(demo: Demo, entry: Entry, details: list[str], *, now: datetime) -> None:
    """Let an administrator ask for another year or another kind."""
    code, takes, message = details
    tier, actor = one(MembershipTier, code=code), demo.actor(first_person(entry["key"]), now=now)
    request = tier_requests.RequestedTier(
        tier=tier, takes=TierRequestTakes.of(takes), message=message
    )
    tier_requests.request_tier(membership(demo, entry["key"]), request, actor=actor, now=now)


def give_notice(demo: Demo, entry: Entry, reason: str, *, now: datetime) -> None:
    """Let an administrator give notice."""
    actor = demo.actor(first_person(entry["key"]), now=now)
    resignations.give_notice(membership(demo, entry["key"]), reason, actor=actor, now=now)


def propose_exclusion(demo: Demo, entry: Entry, details: tuple[str, int], *, now: datetime) -> None:
    """Let staff propose to exclude a member."""
    reason, day = details
    actor, from_on = demo.actor(OFFICE, now=now), demo.calendar.day(day)
    row = membership(demo, entry["key"])
    exclusions.exclude_member(row, reason, from_on=from_on, actor=actor, now=now)


def decide_exclusion(demo: Demo, entry: Entry, *, now: datetime) -> None:
    """Let a second person decide it."""
    row = one(Exclusion, membership_id=membership(demo, entry["key"]).id)
    exclusions.decide_exclusion(row, actor=demo.actor("app", now=now), now=now)


def restart_membership(demo: Demo, entry: Entry, day: int, *, now: datetime) -> None:
    """Take a lapsed membership up again, with its number."""
    tier = one(MembershipTier, code=entry["membership"]["tier"])
    first, after = demo.calendar.day(day), demo.calendar.day(day + YEAR)
    row, actor = demo.organisations[entry["key"]], demo.actor(OFFICE, now=now)
    memberships.start_membership(row, tier, from_on=first, to_on=after, actor=actor, now=now)


def prepare_renewals(demo: Demo, *, now: datetime) -> None:
    """Let a run of renewals wait for somebody to start it; the changes until now are noted."""
    actor, day = demo.actor(OFFICE, now=now), demo.calendar.day
    run = renewals.begin_run(day(1), day(AHEAD), tier=None, actor=actor, now=now)
    db.session.flush()
    while renewals.gather_members(run.id, now=now):
        pass
    status_changes.mark_announced(demo.calendar.today)
