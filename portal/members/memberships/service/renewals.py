"""Runs of renewals: begun, looked up, started, stopped, thrown away."""

from collections import Counter
from collections.abc import Mapping
from datetime import date, datetime
from typing import Any
from uuid import UUID

from sqlalchemy import insert
from uuid_utils.compat import uuid7

from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.core.workflow import wrong_state
from portal.extensions import db
from portal.members.accounts import policy as accounts_policy
from portal.members.memberships import policy as memberships_policy
from portal.members.memberships.audit_actions import MembershipAction
from portal.members.memberships.queries import renewals
from portal.members.memberships.workflow import RENEWAL
from portal.members.organisations.rules import memberships
from portal.models import (
    PORTAL,
    Actor,
    MembershipTier,
    RenewalLine,
    RenewalRun,
    RenewalState,
    RenewalVerdict,
    ResultRow,
)
from portal.platform import audit, cluster, jobs
from portal.platform.audit import AuditContext

GATHER, RENEW = "members.gather_renewals", "members.run_renewals"
#: So many lines are looked up at once: others who write wait no longer than for these.
PART = 1_000
BACKWARDS = Sentence(N_("The last day must not come before the first."))
MEANWHILE = Sentence(N_("The run was changed since you opened this page. Look at it once more."))
TOO_LATE = Sentence(N_("The run has started. Stop it first, or change the membership by hand."))

Tally = Mapping[str, int]


def begin_run(
    last_from: date,
    last_until: date,
    *,
    tier: MembershipTier | None,
    key: UUID | None = None,
    actor: Actor,
    now: datetime,
) -> RenewalRun:
    """Begin a run for members whose last day lies in a window, once for each key."""
    if not accounts_policy.membership_staff(actor):
        raise NotAllowed
    if key and (existing := db.session.get(RenewalRun, key)):
        return existing
    if last_until < last_from:
        raise Mistake("last_until", BACKWARDS)
    row = RenewalRun(
        id=key or uuid7(),
        last_from=last_from,
        last_until=last_until,
        tier_id=tier.id if tier else None,
        moved_at=now,
        tallies={},
        made_by_id=actor.id,
        created_at=now,
    )
    db.session.add(row)
    audit.record(MembershipAction.RENEWALS_BEGUN, row, actor=actor, now=now)
    enqueue_next_part(row, GATHER)
    return row


def enqueue_next_part(row: RenewalRun, work: str) -> None:
    """Enqueue the job for the next part of a run."""
    row.part += 1
    jobs.enqueue(work, {"run_id": str(row.id)}, key=f"{work}:{row.id}:{row.part}")


def lock_run(run_id: UUID) -> RenewalRun:
    """Return a run, locked until the transaction ends."""
    return db.session.get_one(RenewalRun, run_id, with_for_update=True, populate_existing=True)


def gather_members(run_id: UUID, *, now: datetime) -> bool:
    """Look up the next members of a run; after the last show it. Return whether there is more."""
    row = lock_run(run_id)
    if row.state is not RenewalState.GATHERING:
        return False
    today = cluster.today(now=now)
    members = renewals.memberships_to_renew(row, most=PART, today=today, grace=cluster.grace())
    row.moved_at = now
    if not members:
        RENEWAL.make("show", row, actor=PORTAL, now=now)
        row.total, row.reached = sum(row.tallies.values()), 0
        return False
    common = {"run_id": row.id, "created_at": now, "version": 1, "outcome": None}
    lines: list[dict[str, Any]] = [common | plan_line(each, today=today) for each in members]
    db.session.execute(insert(RenewalLine), lines)
    row.tallies = add_tallies(row.tallies, Counter(each["verdict"].value for each in lines))
    row.reached = members[-1].number
    return True


def plan_line(each: ResultRow, *, today: date) -> dict[str, object]:
    """Return the line of a member: the period it would get, and whether it does."""
    from_on, to_on = memberships.next_span(each.to_on, each.year)
    return {
        "id": uuid7(),
        "number": each.number,
        "membership_id": each.id,
        "organisation_id": each.organisation_id,
        "tier_id": each.tier_id,
        "from_on": from_on,
        "to_on": min(to_on, each.ends_on) if outlasts_grace(each) else to_on,
        "verdict": verdict_for(each, today=today),
    }


def outlasts_grace(each: ResultRow) -> bool:
    """Tell whether a membership has a last day, and would lapse before it without a renewal."""
    return each.ends_on is not None and each.ends_on > each.to_on + cluster.grace()


def verdict_for(each: Any, *, today: date) -> RenewalVerdict:
    """Say whether a member is renewed, or why not."""
    if each.ends_on is not None and not outlasts_grace(each):
        return RenewalVerdict.RESIGNED
    if memberships.is_suspended(each, today=today):
        return RenewalVerdict.SUSPENDED
    if each.confirmed_at is None:
        return RenewalVerdict.UNCONFIRMED
    return RenewalVerdict.RENEW


def add_tallies(tallies: Tally, more: Tally) -> dict[str, int]:
    """Return tallies with more of something."""
    return {**tallies, **{key: tallies.get(key, 0) + count for key, count in more.items()}}


def require_waiting(run: RenewalRun) -> None:
    """Refuse a run that does not wait to be started, and say how far it has come."""
    if run.state not in (RenewalState.READY, RenewalState.STOPPED):
        raise Refused(wrong_state(run))


def leave_out(line: RenewalLine, *, out: bool, actor: Actor, now: datetime) -> None:
    """Leave a member out of a run by hand, or take them in again."""
    if not memberships_policy.runs_renewals(actor, line.run):
        raise NotAllowed
    run = lock_run(line.run_id)
    if run.state is RenewalState.RUNNING:
        raise Refused(TOO_LATE)
    require_waiting(run)
    before, after = (RenewalVerdict.RENEW, RenewalVerdict.BY_HAND)[:: 1 if out else -1]
    if line.verdict is after:
        return  # pressed twice, or a colleague was first
    if line.verdict is not before or line.outcome:
        raise Refused(MEANWHILE)
    line.verdict = after
    run.tallies = add_tallies(run.tallies, {before.value: -1, after.value: 1})
    action = MembershipAction.LEFT_OUT if out else MembershipAction.TAKEN_IN
    about = AuditContext(organisation_id=line.organisation_id, internal=True)
    audit.record(action, line, actor=actor, now=now, about=about)


def start_run(run: RenewalRun, version: int | None, *, actor: Actor, now: datetime) -> None:
    """Have the members of a run renewed as its preview says; one that was stopped goes on."""
    require_waiting(run)
    if run.version != version:
        raise Refused(MEANWHILE)
    step = RENEWAL.make("start", run, actor=actor, now=now)
    run.confirmed_by_id, run.confirmed_at, run.moved_at = actor.id, now, now
    run.reached = 0  # who was taken in again meanwhile may come first
    enqueue_next_part(run, RENEW)
    about = AuditContext(step=step)
    audit.record(MembershipAction.RENEWALS_STARTED, run, actor=actor, now=now, about=about)


def stop_run(run: RenewalRun, *, actor: Actor, now: datetime) -> None:
    """Stop a run after the lot in hand. What is renewed stays so; it can go on from there."""
    row = lock_run(run.id)
    step = RENEWAL.make("stop", row, actor=actor, now=now)
    row.moved_at = now
    about = AuditContext(step=step)
    audit.record(MembershipAction.RENEWALS_STOPPED, row, actor=actor, now=now, about=about)


def discard_run(run: RenewalRun, *, actor: Actor, now: datetime) -> None:
    """Throw a run away before it renewed anybody."""
    step = RENEWAL.make("discard", run, actor=actor, now=now)
    run.moved_at = now
    about = AuditContext(step=step)
    audit.record(MembershipAction.RENEWALS_DISCARDED, run, actor=actor, now=now, about=about)
