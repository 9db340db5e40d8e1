"""What staff do with a list: upload, match columns, check, confirm, discard, invite its people."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timedelta
from uuid import UUID

from sqlalchemy import delete, insert, select
from uuid_utils.compat import uuid7

from portal.core.dates import find_day_order
from portal.core.errors import Mistake, NotAllowed, Refused
from portal.core.wording import N_, Sentence
from portal.extensions import db
from portal.members.accounts import policy
from portal.members.accounts.service.accounts import issue_extra_token
from portal.members.imports import mails, queries
from portal.members.imports.audit_actions import ImportAction
from portal.members.imports.plan.preview import store_preview
from portal.members.imports.plan.row_plan import RowPlan
from portal.members.imports.plan.rows import FIRST, plan_rows
from portal.members.imports.policy import manages_import as may_import
from portal.members.imports.reader.company_register import look_up, mark_of
from portal.members.imports.reader.layout import (
    cells_in_column,
    find_header,
    guess_columns,
    read_headings,
)
from portal.members.imports.reader.sizes import find_meaning
from portal.members.imports.reader.values import Settings, read_rows
from portal.members.imports.rules import is_own_matter
from portal.members.imports.workflow import IMPORT
from portal.members.memberships.queries.two_person_rule import requires_two
from portal.models import (
    PORTAL,
    Actor,
    ImportRow,
    ImportState,
    MemberImport,
    OrganisationKind,
    Person,
    StaffRole,
    TokenPurpose,
)
from portal.platform import audit, jobs, mail
from portal.platform.approvals import still_counts
from portal.platform.audit import AuditContext
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from portal.platform.spreadsheets import MOST_COLUMNS, Rows, Table
from portal.platform.staff import people_who_work_on

CHECK, WRITE = "members.check_import", "members.write_import"
#: So many verdicts are kept at once: others who write wait no longer than for these.
PART = 1_000
#: What an uploaded list holds of people is needed no longer than this.
RETENTION = timedelta(days=30)

#: What is taken where a list says nothing, until somebody chooses otherwise.
DEFAULTS = {
    "kind": OrganisationKind.COMPANY.value,
    "size": "",
    "country": "NO",
    "role": FIRST,
    "language": "nb",
    "listed": True,
}
MEANWHILE = Sentence(
    N_("The list was checked again since you opened this page. Look at the preview once more.")
)
ANOTHER = Sentence(N_("You have confirmed this already. Somebody else has to confirm it too."))
NO_ROWS = Sentence(N_("This row is empty, or there is none below it."))

INVITE = "members.invite_people"
#: So many invitations are queued at once.
INVITATION_BATCH = 20
INVITATION_VALID = timedelta(days=14)


def upload_list(
    table: Table, *, key: UUID | None = None, actor: Actor, now: datetime
) -> MemberImport:
    """Take a list in, with a guess which row holds its headings and what stands in its columns."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    if key and (existing := db.session.get(MemberImport, key)):
        if queries.has_rows(existing, table.rows):
            return existing
        key = None  # somebody went back and chose another file or sheet
    header = find_header(table.rows)
    columns = guess_columns(table.rows, header)
    below = [(number, cells) for number, cells in table.rows if number > header]
    row = MemberImport(
        id=key or uuid7(),
        name=table.name,
        header=header,
        headings=read_headings(table.rows, header),
        columns=columns,
        defaults={**guess_settings(below, columns), "other_sheets": list(table.other_sheets)},
        total=len(below),
        moved_at=now,
        tallies={},
        uploaded_by_id=actor.id,
        created_at=now,
    )
    db.session.add(row)
    audit.record(
        ImportAction.UPLOADED, row, actor=actor, now=now, about=AuditContext(note=row.name)
    )
    common = {"import_id": row.id, "created_at": now, "version": 1, "steps": [], "findings": []}
    lines = [common | {"number": number, "cells": list(cells)} for number, cells in table.rows]
    db.session.execute(insert(ImportRow), lines)
    return row


def guess_settings(rows: Rows, columns: Mapping[str, int]) -> Settings:
    """Guess how days and sizes are written; the rest is taken as usual."""
    sizes = cells_in_column((cells for _number, cells in rows), columns.get("size", MOST_COLUMNS))
    days = find_day_order(cell for _number, cells in rows for cell in cells)
    return DEFAULTS | {"days": days, "sizes": find_meaning(sizes)}


def move_header(
    row: MemberImport, header: int, defaults: Settings, *, actor: Actor, now: datetime
) -> None:
    """Take another row for the headings, and guess the columns anew; the rest stays as said."""
    rows = queries.first_rows(row, header)
    below = queries.count_below(row, header)
    if not below or (header and rows[0][0] != header):
        raise Mistake("header", NO_ROWS)
    step = IMPORT.make("reread", row, actor=actor, now=now)
    row.header, row.headings, row.total = header, read_headings(rows, header), below
    row.columns, row.defaults = guess_columns(rows, header), {**row.defaults, **defaults}
    reset_progress(row, now=now)
    audit.record(ImportAction.MATCHED, row, actor=actor, now=now, about=AuditContext(step=step))


def reset_progress(row: MemberImport, *, now: datetime) -> None:
    """Discard the results so far; a check that still runs becomes stale."""
    row.round += 1
    row.reached = row.handled = 0
    row.tallies, row.kinds, row.moved_at = {}, [], now
    row.first_confirmed_by_id = None


def match_columns(
    row: MemberImport,
    columns: Mapping[str, int],
    defaults: Settings,
    *,
    actor: Actor,
    now: datetime,
) -> None:
    """Say which field stands in which column, and have the list checked."""
    step = IMPORT.make("match", row, actor=actor, now=now)
    row.columns, row.defaults = dict(columns), {**row.defaults, **defaults}
    reset_progress(row, now=now)
    jobs.enqueue(
        CHECK, {"list_id": str(row.id), "round": row.round}, key=f"{CHECK}:{row.id}:{row.round}"
    )
    audit.record(ImportAction.MATCHED, row, actor=actor, now=now, about=AuditContext(step=step))


def check_rows(list_id: UUID, round: int, *, now: datetime) -> None:
    """Plan every row and store the verdicts part by part; nothing else is written.

    The register of companies is asked before, while no transaction is open.
    """
    with transaction(writing=False):
        row = db.session.get(MemberImport, list_id)
        if row is None or not is_checking(row, round):
            return
        every = db.session.scalars(queries.select_rows(row).order_by(ImportRow.number))
        rows = read_rows(every, row, queries.organisations_above(row))
    silent = look_up(rows)
    with transaction(writing=False):
        plans = list(plan_rows(rows, row.defaults, now=now))
        own_rows = {str(actor.id): numbers for actor, numbers in find_own_rows(plans, now=now)}
    for start in range(0, len(plans), PART):
        with transaction():
            if not store_verdicts(list_id, round, plans, start=start, silent=silent, now=now):
                return
            row = db.session.get_one(MemberImport, list_id)
            row.defaults = row.defaults | {"own_rows": own_rows}


def find_own_rows(plans: Sequence[RowPlan], *, now: datetime) -> Iterator[tuple[Actor, list[int]]]:
    """Yield the staff for whom some rows would be refused as their own matter, with those rows.

    Such rows keep their verdict: nobody knows yet who will confirm the list.
    """
    for person in db.session.scalars(queries.select_importers(now=now)).all():
        actor = actor_of(person, now=now)
        own = [plan for plan in plans if plan.steps and is_own_matter(plan, actor=actor)]
        if own:
            yield actor, [plan.values.number for plan in own]


def is_checking(row: MemberImport, round: int) -> bool:
    """Tell whether this round of checking is still wanted."""
    return row.state is ImportState.CHECKING and row.round == round


def store_verdicts(
    list_id: UUID,
    round: int,
    plans: Sequence[RowPlan],
    *,
    start: int,
    silent: int,
    now: datetime,
) -> bool:
    """Store some verdicts, and after the last show the preview. Return whether to go on."""
    row = db.session.get_one(MemberImport, list_id, with_for_update=True)
    if not is_checking(row, round):
        return False
    part = {plan.values.number: plan for plan in plans[start : start + PART]}
    rows = select(ImportRow).where(
        ImportRow.import_id == list_id, ImportRow.number.between(min(part), max(part))
    )
    for one in db.session.scalars(rows):
        store_preview(one, part[one.number])
    row.reached, row.handled, row.moved_at = max(part), start + len(part), now
    if row.handled == len(plans):
        tallies = Counter(plan.verdict.value for plan in plans if plan.verdict)
        tallies["marked"] = sum(1 for plan in plans if plan.verdict and mark_of(plan.values))
        tallies["silent"] = silent
        tallies["unrepresented"] = count_unrepresented(plans)
        row.tallies = dict(+tallies)
        row.defaults = row.defaults | {"unconfirmed": unconfirmed_names(plans)}
        row.kinds = sorted({plan.begins for plan in plans if plan.begins and plan.steps})
        IMPORT.make("show", row, actor=PORTAL, now=now)
    return True


def unconfirmed_names(plans: Sequence[RowPlan]) -> list[str]:
    """Name the organisations that staff have not checked, and that get a membership or people."""
    giving = (plan for plan in plans if plan.periods or any(each.role for each in plan.people))
    companies = {plan.company for plan in giving if plan.company and not plan.findings}
    return sorted(each.unconfirmed_name for each in companies if each.unconfirmed_name)


def count_unrepresented(plans: Sequence[RowPlan]) -> int:
    """Count the members of a list for whom nobody could act once it is written."""
    companies = {
        plan.company
        for plan in plans
        if plan.company and not plan.findings and plan.company.has_nobody(plan.records.today)
    }
    return len(companies)


def confirm_import(row: MemberImport, version: int | None, *, actor: Actor, now: datetime) -> bool:
    """Have a list written as its preview says; return whether writing has begun.

    Where it makes members of a tier that takes two approvals, the first confirmation is only
    recorded, and a second person's starts the writing.
    """
    ready = row.state is ImportState.READY
    if ready and row.version != version:
        raise Refused(MEANWHILE)
    if ready and requires_two(row.kinds):
        if row.first_confirmed_by_id == actor.id:
            raise Refused(ANOTHER)
        if not still_counts(row.first_confirmed_by_id, may_import, row, now=now):
            confirm_first(row, actor=actor, now=now)
            return False
    step = IMPORT.make("confirm", row, actor=actor, now=now)
    if row.first_confirmed_by_id == actor.id:  # it took two when they confirmed it first
        row.first_confirmed_by_id = None
    row.confirmed_by_id, row.confirmed_at = actor.id, now
    row.reached, row.handled, row.moved_at = row.header, 0, now
    enqueue_writing(row.id, 1)
    audit.record(ImportAction.CONFIRMED, row, actor=actor, now=now, about=AuditContext(step=step))
    return True


def confirm_first(row: MemberImport, *, actor: Actor, now: datetime) -> None:
    """Record the first of two confirmations, and ask colleagues for the second."""
    step = IMPORT.make("confirm_first", row, actor=actor, now=now)
    row.first_confirmed_by_id, row.moved_at = actor.id, now
    staff = people_who_work_on(StaffRole.MEMBERSHIP, but=actor.id, now=now)
    mail.queue(*mails.to_confirm(row, actor.name, staff))
    audit.record(
        ImportAction.FIRST_CONFIRMED, row, actor=actor, now=now, about=AuditContext(step=step)
    )


def enqueue_writing(list_id: UUID, part: int) -> None:
    """Enqueue the job for the next part of the writing."""
    jobs.enqueue(WRITE, {"list_id": str(list_id), "part": part}, key=f"{WRITE}:{list_id}:{part}")


def discard_import(row: MemberImport, *, actor: Actor, now: datetime) -> None:
    """Throw a list away before it is written, with all that it holds."""
    step = IMPORT.make("discard", row, actor=actor, now=now)
    row.moved_at = now
    forget_rows(row)
    audit.record(ImportAction.DISCARDED, row, actor=actor, now=now, about=AuditContext(step=step))


def forget_rows(row: MemberImport) -> None:
    """Remove what a list holds of people; that it was imported, and how much of it, stays."""
    db.session.execute(delete(ImportRow).where(ImportRow.import_id == row.id))
    row.defaults = {key: value for key, value in row.defaults.items() if key != "unconfirmed"}


def clear_old_imports(*, now: datetime) -> None:
    """Remove what lists of long ago hold, and throw away those that nobody confirmed."""
    old = select(MemberImport).where(
        MemberImport.moved_at < now - RETENTION, MemberImport.state != ImportState.DISCARDED
    )
    for row in db.session.scalars(old):
        if row.state is ImportState.DONE:
            forget_rows(row)
        elif row.state is not ImportState.WRITING:
            discard_import(row, actor=PORTAL, now=now)


def invite_people(*, actor: Actor) -> None:
    """Have everybody invited who was added and never was here."""
    if not policy.membership_staff(actor):
        raise NotAllowed
    enqueue_inviting(actor.id)


def enqueue_inviting(actor_id: UUID) -> None:
    """Enqueue the job for the next invitations."""
    jobs.enqueue(INVITE, {"actor_id": str(actor_id)})


def invite_batch(actor_id: UUID, *, now: datetime) -> bool:
    """Invite the next people in the caller's transaction. Return whether there may be more."""
    actor = actor_of(db.session.get_one(Person, actor_id), now=now)
    if not policy.membership_staff(actor):
        return False
    statement = queries.select_uninvited().order_by(Person.id).limit(INVITATION_BATCH)
    people = db.session.scalars(statement.with_for_update(skip_locked=True)).all()
    for person in people:
        organisation, person.invited_at = queries.organisation_of(person), now
        token = issue_extra_token(person, TokenPurpose.RESET, valid=INVITATION_VALID, now=now)
        mail.queue(mails.choose_password(person, organisation, token))
        about = AuditContext(organisation_id=organisation.id, note=person.name)
        audit.record(ImportAction.PERSON_INVITED, person, actor=actor, now=now, about=about)
    return bool(people)
