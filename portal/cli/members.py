"""`portal members import`: bring a list of members in, as the pages for it do."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from pathlib import Path
from uuid import UUID

import click
from flask.cli import with_appcontext

from portal.cli import schema
from portal.cli.factors import take_factors
from portal.cli.renewals import run_renewals
from portal.cli.retention import retention
from portal.core import clock
from portal.core.addresses import email_address
from portal.core.errors import Refused
from portal.extensions import db
from portal.members.imports import apply, queries, rules, service
from portal.members.imports.plan.preview import preview_row
from portal.members.imports.plan.row_plan import RowPlan
from portal.members.imports.plan.rows import plan_rows
from portal.members.imports.reader.company_register import look_up, mark_of
from portal.members.imports.reader.fields import IDENTIFYING, LABELS
from portal.members.imports.reader.layout import (
    ABOVE,
    NOBODY,
    fill_down,
    find_header,
    find_people_below,
    guess_columns,
    read_headings,
    read_table,
)
from portal.members.imports.reader.values import RowFinding, read_row
from portal.models import (
    Actor,
    ImportRow,
    ImportState,
    ImportVerdict,
    MemberImport,
    RegisterMark,
)
from portal.models.members.addresses import has_address
from portal.platform.auth.who import actor_of
from portal.platform.database import transaction
from portal.platform.language import translate, translate_sentence
from portal.platform.spreadsheets import Rows, Table

DAY = click.DateTime(["%Y-%m-%d"])
TWO = "It makes members of a kind that two have to approve. Somebody else confirms it at"
SILENT = "The register of companies did not answer, so some rows are not checked against it."


@click.group()
def members() -> None:
    """Bring lists of members in, and renew memberships."""


members.add_command(retention)
members.add_command(take_factors)


@members.command("import")
@click.argument("file", type=click.Path(exists=True, dir_okay=False, path_type=Path))
@click.option("--dry-run", is_flag=True, help="Say what every row would do, and write nothing.")
@click.option("--by", metavar="ADDRESS", help="In whose name: the e-mail address of staff.")
@click.option(
    "--people-below",
    type=click.Choice([ABOVE, NOBODY]),
    help="Whose they are who stand below an organisation, in rows that name none.",
)
@click.option("--sheet", default="", help="Which sheet of a workbook, if several hold lists.")
@with_appcontext
def import_members(
    file: Path, *, dry_run: bool, by: str | None, people_below: str | None, sheet: str
) -> None:
    """Import organisations, people and memberships from a CSV or XLSX file.

    The columns are known by their headings; what the list leaves open is taken as the page for
    importing proposes it.
    """
    schema.require_tables()
    try:
        table = read_table(file.read_bytes(), file.name, title=sheet)
        if table.other_sheets:
            others = ", ".join(table.other_sheets)
            click.echo(f"Other sheets hold lists, too; import each with --sheet: {others}")
        check_headings(table)
        check_people(table, people_below)
        if dry_run:
            preview_import(table, people_below)
        else:
            bring_in(table, by, people_below)
    except Refused as refusal:
        raise click.ClickException(translate_sentence(refusal.reason)) from refusal


@members.command("renew")
@click.option("--from", "first", type=DAY, required=True, help="The earliest last day.")
@click.option("--until", "last", type=DAY, required=True, help="The latest last day.")
@click.option("--tier", "code", metavar="CODE", help="One kind of membership alone.")
@click.option("--dry-run", is_flag=True, help="Say who would be renewed, and renew nobody.")
@click.option("--by", metavar="ADDRESS", help="In whose name: the e-mail address of staff.")
@with_appcontext
def renew_members(
    first: datetime, last: datetime, code: str | None, *, dry_run: bool, by: str | None
) -> None:
    """Renew the memberships whose last day lies between two days, as YYYY-MM-DD."""
    schema.require_tables()
    with transaction(writing=False):
        actor = acting_staff(by)
    run_renewals(first.date(), last.date(), code, dry_run=dry_run, actor=actor)


def check_headings(table: Table) -> None:
    """Say how the columns are understood; stop when they mean nothing."""
    header = find_header(table.rows)
    columns = guess_columns(table.rows, header)
    if not IDENTIFYING & columns.keys():
        raise click.ClickException(
            "No heading of this list names an organisation, its number or an e-mail address."
            " Rename the headings, or import it on the page, where columns are matched by hand."
        )
    click.echo(f"The headings are in row {header}:")
    means = {column: key for key, column in columns.items()}
    for column, heading in enumerate(read_headings(table.rows, header)):
        meaning = translate(LABELS[means[column]]) if column in means else "left out"
        click.echo(f"  {heading or '(no heading)'}: {meaning}")


def read_list(table: Table) -> tuple[Mapping[str, int], Rows]:
    """Return which column holds what, and the rows below the headings."""
    header = find_header(table.rows)
    rows = [(number, cells) for number, cells in table.rows if number > header]
    return guess_columns(table.rows, header), rows


def check_people(table: Table, people_below: str | None) -> None:
    """Stop where nobody says whose people they are whose rows name no organisation."""
    columns, rows = read_list(table)
    first = next(find_people_below(rows, columns), None)
    if first and people_below is None:
        raise click.ClickException(
            f"Row {first[0]} names a person and no organisation, below one that does. Say with"
            f" --people-below whose people they are: “{ABOVE}” for the organisation above them, or"
            f" “{NOBODY}”."
        )


def preview_import(table: Table, people_below: str | None) -> None:
    """Say what every row would do, without writing anything."""
    columns, rows = read_list(table)
    defaults = service.guess_settings(rows, columns)
    above = dict(find_people_below(rows, columns)) if people_below == ABOVE else {}
    values = [
        read_row(fill_down(cells, above.get(at, ()), columns), columns, defaults, number=at)
        for at, cells in rows
    ]
    if look_up(values):
        click.echo(SILENT)
    with transaction(writing=False):
        plans = list(plan_rows(values, defaults, now=clock.now()))
        own_rows = list(service.find_own_rows(plans, now=clock.now()))
    for plan in plans:
        if plan.steps or plan.findings:
            say_plan(plan)
    warn_of_unconfirmed(service.unconfirmed_names(plans))
    for actor, numbers in own_rows:
        listed = ", ".join(map(str, numbers))
        click.echo(f"Rows that a colleague of {actor.name} has to import: {listed}")
    for verdict in ImportVerdict:
        count = sum(1 for plan in plans if plan.verdict is verdict)
        click.echo(f"{translate(verdict.label)}: {count}")
    click.echo("Nothing was written.")


def warn_of_unconfirmed(names: Sequence[str]) -> None:
    """Name the organisations that staff have not checked, if there are any."""
    if names:
        click.echo(f"Not confirmed yet, so check who administers them: {', '.join(names)}")


def say_plan(plan: RowPlan) -> None:
    """Say what one row would do, or what is wrong with it."""
    number = plan.values.number
    if mark := mark_of(plan.values):
        say_mark(number, mark)
    for step in plan.steps:
        click.echo(f"Row {number}: {translate_sentence(step)}")
    for finding in plan.findings:
        click.echo(
            f"Row {number}, {finding_text(translate(LABELS.get(finding.field, '')), finding)}"
        )


def say_mark(number: int, mark: RegisterMark) -> None:
    """Say why the register of companies marks a row."""
    click.echo(f"Row {number}: {translate(mark.label)}, says the register of companies")


def finding_text(name: str, finding: RowFinding) -> str:
    """Write what is wrong with a field."""
    typed = f" “{finding.typed}”" if finding.typed else ""
    return f"{name}{typed}: {translate_sentence(finding.reason)}"


def bring_in(table: Table, by: str | None, people_below: str | None) -> None:
    """Take the list in, check it, and write it: what is cut short here, the worker finishes."""
    with transaction():
        now, actor = clock.now(), acting_staff(by)
        row = service.upload_list(table, actor=actor, now=now)
        defaults = row.defaults | ({"unnamed": people_below} if people_below else {})
        service.match_columns(row, row.columns, defaults, actor=actor, now=now)
        id, round = row.id, row.round
    service.check_rows(id, round, now=clock.now())
    with transaction():
        row = db.session.get_one(MemberImport, id)
        wanted = row.state is ImportState.READY and rules.rows_to_write(row)
        if wanted and not service.confirm_import(row, row.version, actor=actor, now=clock.now()):
            click.echo(f"{TWO} /admin/imports/{id}")
        confirmed = row.state is ImportState.WRITING
    if confirmed:
        write_import(id)
    report_import(id)


def acting_staff(by: str | None) -> Actor:
    """Find in whose name the list is brought in; without an address the one administrator."""
    now = clock.now()
    staff = queries.select_importers(now=now)
    staff = staff.where(has_address(email_address(by))) if by else staff
    people = db.session.scalars(staff.limit(2)).all()
    if len(people) != 1:
        raise click.ClickException(
            "Nobody with this address looks after membership." if by and not people
            else "Say with --by in whose name: the e-mail address of somebody who looks after"
            " membership."
        )  # fmt: skip
    return actor_of(people[0], now=now)


def write_import(id: UUID) -> None:
    """Write the list part by part, and say how far it has come."""
    more, reported = True, 0
    while more:
        with transaction():
            more = apply.write_batch(id, now=clock.now())
            row = db.session.get_one(MemberImport, id)
            handled, total = row.handled, rules.rows_to_write(row)
        if handled - reported >= 500 or (not more and handled):
            reported = handled
            click.echo(f"{handled} of {total} rows written")


def report_register(row: MemberImport) -> None:
    """Say what the preview on the page says of the register of companies."""
    if row.tallies.get("silent"):
        click.echo(SILENT)
    marked = queries.select_rows(row).where(ImportRow.mark.is_not(None))
    for each in db.session.scalars(marked.order_by(ImportRow.number)):
        if each.mark:
            say_mark(each.number, each.mark)


def report_import(id: UUID) -> None:
    """Say what became of the list, and what was refused and why."""
    with transaction(writing=False):
        row = db.session.get_one(MemberImport, id)
        report_register(row)
        for each in queries.refused_rows(row):
            for heading, finding in preview_row(each, row).findings:
                click.echo(f"Row {each.number}, {finding_text(heading, finding)}")
        warn_of_unconfirmed(row.defaults.get("unconfirmed", ()))
        tallies = row.tallies
        refused = tallies.get("wrong", 0) + tallies.get("refused", 0)
        written, same = tallies.get("written", 0), tallies.get("same", 0)
    click.echo(f"Written: {written}. Unchanged: {same}. Not imported: {refused}.")
    if alone := tallies.get("unrepresented"):
        click.echo(f"Members for whom nobody can act: {alone}. Name a representative of each.")
