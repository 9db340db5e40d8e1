"""`portal permissions`: who may open which page, as the administration shows it."""

import click
from flask import current_app
from flask.cli import with_appcontext

from portal.web.access import MissingGuard, require_guards
from portal.web.permissions import page_access


@click.command()
@click.option("--check", is_flag=True, help="Print nothing; fail when a page has no guard.")
@with_appcontext
def permissions(*, check: bool) -> None:
    """Print who may open which page."""
    if check:
        try:
            require_guards(current_app)
        except MissingGuard as unguarded:
            raise click.ClickException(str(unguarded)) from unguarded
        return
    for page in page_access(current_app):
        click.echo(f"{page.methods:<9} {page.address:<60} {page.audience}")
