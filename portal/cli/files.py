"""`portal files orphans`: list and delete stored files that no row names."""

import click
from flask.cli import with_appcontext
from obstore.exceptions import BaseError

from portal.cli import schema
from portal.core import clock
from portal.core.errors import Unavailable
from portal.platform import file_store
from portal.platform.database import transaction
from portal.platform.orphaned_files import Orphans, find_orphans, keys_in_use

HOW_TO_CLEAR = "Nothing was deleted. If no other portal uses this FILES_URL, add --clear."


@click.group()
def files() -> None:
    """Look after the file store."""


@files.command()
@click.option("--clear", is_flag=True, help="Delete what is listed; without this nothing changes.")
@with_appcontext
def orphans(*, clear: bool) -> None:
    """List stored files that nothing refers to, and delete them if told to."""
    schema.require_tables()
    with transaction(writing=False):
        in_use = keys_in_use()
    try:
        unused = find_orphans(in_use, now=clock.now())
        for key in unused.old:
            if clear:
                file_store.delete(key)
            click.echo(key)
    except (BaseError, OSError, Unavailable) as error:
        reason = file_store.describe_failure(error.__cause__ or error)
        raise click.ClickException(f"The file store failed ({reason}).") from error
    print_summary(unused, cleared=clear)


def print_summary(unused: Orphans, *, cleared: bool) -> None:
    """Say how many files were found, and what became of them."""
    click.echo(f"{'Deleted' if cleared else 'Orphaned'} files: {len(unused.old)}")
    if unused.recent:
        click.echo(f"Too new to tell, and left alone: {len(unused.recent)}")
    if unused.old and not cleared:
        click.echo(HOW_TO_CLEAR)
