"""Retention runs: counted, confirmed, run batch by batch; some every night by themselves."""

from collections.abc import Sequence
from datetime import datetime
from uuid import UUID

from portal.core.errors import Mistake, NotAllowed
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts.policy import administrator
from portal.members.privacy.audit_actions import PrivacyAction
from portal.members.privacy.retention.batches import clear_batch, count_due
from portal.members.privacy.retention.rules import BY_KEY, NIGHTLY, RULES
from portal.members.privacy.rules import outdated_count
from portal.members.privacy.workflow import CLEARING
from portal.models import PORTAL, Actor, RetentionRun, RunState
from portal.platform import audit, cluster, jobs
from portal.platform.audit import AuditContext

CLEAR = "members.clear"
NOTHING = Sentence(N_("Choose at least one kind."))


def count_all(rules: Sequence[str], *, actor: Actor, now: datetime) -> RetentionRun:
    """Count what is due by some rules. Nothing is cleared by that."""
    if not administrator(actor):
        raise NotAllowed
    selection = [rule for rule in RULES if rule.key in rules]
    if not selection:
        raise Mistake("rules", NOTHING)
    row = create_run([rule.key for rule in selection], actor=actor, now=now)
    audit.record(PrivacyAction.COUNTED, row, actor=actor, now=now, about=run_audit_context(row))
    return row


def create_run(rules: Sequence[str], *, actor: Actor, now: datetime) -> RetentionRun:
    """Create a run with the count of rows due by some rules."""
    tallies = {key: {"due": count_due(BY_KEY[key], now=now), "done": 0} for key in rules}
    row = RetentionRun(
        rules=list(rules),
        tallies=tallies,
        total=sum(each["due"] for each in tallies.values()),
        note_years=cluster.note_years(),
        figure_years=cluster.figure_years(),
        ledger_years=cluster.ledger_years(),
        counted_at=now,
        counted_by_id=None if actor is PORTAL else actor.id,
        moved_at=now,
        created_at=now,
    )
    db.session.add(row)
    db.session.flush()
    return row


def run_audit_context(row: RetentionRun) -> AuditContext:
    """Return the audit context of a run: how many rows by which rule."""
    return AuditContext(details={"tallies": row.tallies}, internal=True)


def start_run(row: RetentionRun, *, actor: Actor, now: datetime) -> None:
    """Start a run; it also clears what became due since the count."""
    with db.session.no_autoflush:
        CLEARING.make("run", row, actor=actor, now=now)
        row.started_at = row.moved_at = now
    jobs.enqueue(CLEAR, {"run": str(row.id), "part": 1}, key=f"{CLEAR}:{row.id}:1")
    audit.record(PrivacyAction.CLEARED, row, actor=actor, now=now, about=run_audit_context(row))


def rules_in_turn(row: RetentionRun) -> Sequence[str]:
    """Return the rules of a run, beginning with the one that it has come to.

    Those before it come last: to find that nothing is due, some read a whole table.
    """
    begun = [place for place, key in enumerate(row.rules) if row.tallies[key]["done"]]
    reached = max(begun, default=0)
    return [*row.rules[reached:], *row.rules[:reached]]


def clear_next_batch(id: UUID, *, now: datetime) -> bool:
    """Clear one more batch. Return whether there is more to do; new periods end the run."""
    row = db.session.get_one(RetentionRun, id, with_for_update=True)
    if row.state is not RunState.RUNNING:
        return False
    # due as of the start, so that a run has an end
    moment = row.started_at or now
    cluster.forget_profile()  # the command clears batch after batch in one context
    keys = rules_in_turn(row)
    if outdated_count(row, now=now):
        keys = []
        row.tallies = {
            key: tally | {"stopped": tally["done"] < tally["due"]}
            for key, tally in row.tallies.items()
        }
    for key in keys:
        cleared_count = clear_batch(BY_KEY[key], now=moment)
        if cleared_count:
            tally = row.tallies[key]
            row.tallies = row.tallies | {key: tally | {"done": tally["done"] + cleared_count}}
            row.handled += cleared_count
            row.moved_at = now
            return True
    with db.session.no_autoflush:
        CLEARING.make("finish", row, actor=PORTAL, now=now)
        row.finished_at = row.moved_at = now
    return False


def start_nightly_run(*, now: datetime) -> None:
    """Begin the nightly run, if anything is due."""
    if not any(count_due(BY_KEY[key], now=now) for key in NIGHTLY):
        return
    row = create_run(NIGHTLY, actor=PORTAL, now=now)
    start_run(row, actor=PORTAL, now=now)
