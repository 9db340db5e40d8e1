"""`portal members retention`: count what is kept too long, and clear it, as its pages do."""

import click
from flask.cli import with_appcontext

from portal.cli import schema
from portal.core import clock
from portal.extensions import db
from portal.members.batch_jobs import batch_transaction
from portal.members.privacy import retention_runs
from portal.members.privacy.retention import batches, rules
from portal.models import PORTAL, RetentionRun
from portal.platform.database import transaction
from portal.platform.language import translate


@click.command()
@click.option("--clear", is_flag=True, help="Clear what is counted; without this nothing changes.")
@click.option(
    "--rule",
    "chosen",
    multiple=True,
    type=click.Choice([rule.key for rule in rules.RULES]),
    help="Only by this rule; may be given again. Without any, by every rule.",
)
@with_appcontext
def retention(*, clear: bool, chosen: tuple[str, ...]) -> None:
    """Say how much is kept longer than it should be, rule by rule, and clear it if told to."""
    schema.require_tables()
    keys = [rule.key for rule in rules.RULES if not chosen or rule.key in chosen]
    if clear:
        report_cleared(clear_in_batches(keys))
        return
    with transaction(writing=False):
        now = clock.now()
        for key in keys:
            rule = rules.BY_KEY[key]
            click.echo(f"{batches.count_due(rule, now=now):>8}  {key}: {translate(rule.label)}")
    click.echo("Nothing was cleared. To clear it, add --clear.")


def clear_in_batches(keys: list[str]) -> dict[str, dict[str, int]]:
    """Count and clear, batch by batch, and return how much of what."""
    with transaction():
        now = clock.now()
        row = retention_runs.create_run(keys, actor=PORTAL, now=now)
        retention_runs.start_run(row, actor=PORTAL, now=now)
        id = row.id
    more = True
    while more:
        with batch_transaction():
            more = retention_runs.clear_next_batch(id, now=clock.now())
    with transaction(writing=False):
        return dict(db.session.get_one(RetentionRun, id).tallies)


def report_cleared(tallies: dict[str, dict[str, int]]) -> None:
    """Say what was cleared."""
    for key, tally in tallies.items():
        click.echo(f"{tally['done']:>8}  {key}: {translate(rules.BY_KEY[key].label)}")
    was_stopped = any(tally.get("stopped") for tally in tallies.values())
    click.echo("Stopped: the periods were changed. Run it again." if was_stopped else "Cleared.")
