"""Writing a confirmed list, some rows at a time: each time whole, and never a row twice."""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from uuid import UUID

from sqlalchemy import select
from sqlalchemy.exc import DataError, IntegrityError
from sqlalchemy.orm.exc import StaleDataError

from portal.core.errors import Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.imports.apply import apply_plan
from portal.members.imports.audit_actions import ImportAction
from portal.members.imports.planning import plan_row, take
from portal.members.imports.preview import keep_findings, to_json
from portal.members.imports.queries import organisations_above
from portal.members.imports.records import Records, load_records
from portal.members.imports.values import Finding, Values, read_rows
from portal.members.imports.workflow import IMPORT
from portal.models import (
    PORTAL,
    Actor,
    ImportOutcome,
    ImportRow,
    ImportState,
    ImportVerdict,
    MemberImport,
    Person,
    PersonState,
)
from portal.platform import audit
from portal.platform.audit import About
from portal.platform.auth.who import actor_of

#: So many rows are written at once: a person who saves something meanwhile waits a moment for them.
BATCH = 20

MEANWHILE = Sentence(
    N_("This would now do something else than the preview said, since something was changed"
       " meanwhile. Import the row again.")
)  # fmt: skip
CLASH = Sentence(N_("Somebody saved the same at the same moment. Import the row again."))


def write_batch(list_id: UUID, *, now: datetime) -> bool:
    """Write the next rows of a list, in the unit of whoever calls. Return whether there is more."""
    row = db.session.get_one(MemberImport, list_id, with_for_update=True)
    if row.state is not ImportState.WRITING:
        return False
    person = db.session.get_one(Person, row.confirmed_by_id)
    actor = actor_of(person, now=now)  # with the rights of now: blocked, with none
    if person.state is not PersonState.ACTIVE:
        actor = replace(actor, staff=frozenset())
    waiting = next_rows(row)
    if not waiting:
        step = IMPORT.make("finish", row, actor=PORTAL, now=now)
        row.finished_at = row.moved_at = now
        about = About(step=step, note=row.name, details=dict(row.tallies))
        audit.record(ImportAction.FINISHED, row, actor=actor, now=now, about=about)
        return False
    values = read_rows(waiting, row, organisations_above(row, waiting))
    records, refused = load_records(values, now=now), 0
    for one, said in zip(waiting, values, strict=True):
        findings = write_row(one, said, records, of=row, actor=actor, now=now)
        one.outcome = ImportOutcome.REFUSED if findings else ImportOutcome.WRITTEN
        keep_findings(one, findings)
        refused += bool(findings)
    row.reached, row.moved_at = waiting[-1].number, now
    row.handled += len(waiting)
    before = row.tallies
    row.tallies = before | {
        "written": before.get("written", 0) + len(waiting) - refused,
        "refused": before.get("refused", 0) + refused,
    }
    return True


def next_rows(row: MemberImport) -> Sequence[ImportRow]:
    """Return the rows that are written next."""
    found = select(ImportRow).where(
        ImportRow.import_id == row.id,
        ImportRow.number > row.reached,
        ImportRow.verdict.in_((ImportVerdict.NEW, ImportVerdict.CHANGED)),
    )
    return db.session.scalars(found.order_by(ImportRow.number).limit(BATCH)).all()


def write_row(
    one: ImportRow,
    values: Values,
    records: Records,
    *,
    of: MemberImport,
    actor: Actor,
    now: datetime,
) -> Sequence[Finding]:
    """Write a row whole or not at all. Return what is wrong with it.

    It is planned afresh, and refused when it would do what nobody was shown; done already is fine.
    """
    plan = plan_row(values, records, defaults=of.defaults)
    if plan.findings:
        return plan.findings
    if plan.steps and [to_json(step) for step in plan.steps] != one.steps:
        return [Finding(field="", reason=MEANWHILE)]
    try:
        with db.session.begin_nested():
            apply_plan(plan, listed=of.defaults.get("listed", True), actor=actor, now=now)
    except Refused as refusal:
        return [Finding(field=getattr(refusal, "field", ""), reason=refusal.reason)]
    except (IntegrityError, DataError, StaleDataError):
        return [Finding(field="", reason=CLASH)]
    take(plan)
    return ()
