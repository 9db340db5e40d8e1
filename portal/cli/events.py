"""`portal events audit`: recompute what must hold for places at events."""

import sys

import click
from flask.cli import AppGroup, with_appcontext

from portal.cli import schema
from portal.core import clock
from portal.events import checks
from portal.platform.database import transaction
from portal.platform.language import translate_sentence

events = AppGroup("events", help="Look after events.")


@events.command("audit")
@with_appcontext
def audit() -> None:
    """Print every invariant of places that does not hold, and fail if there is one."""
    schema.require_tables()
    with transaction(writing=False):
        findings = checks.check_places(now=clock.now())
    for finding in findings:
        row = f"{finding.subject_type} {finding.subject_id}"
        click.echo(f"{finding.invariant:>2}  {row}  {translate_sentence(finding.about)}")
    click.echo(f"{len(findings)} findings")
    sys.exit(1 if findings else 0)
