"""`portal members take-factors`: for a portal whose one administrator lost everything."""

import click
from flask.cli import with_appcontext

from portal.cli import schema
from portal.core import clock
from portal.core.addresses import email_address
from portal.members.accounts.service import factor_removals
from portal.members.privacy.queries.requests import person_by_address
from portal.models import PersonState
from portal.platform.database import transaction


@click.command("take-factors")
@click.argument("address")
@with_appcontext
def take_factors(address: str) -> None:
    """Take away the passkeys, the app and the recovery codes of whoever has this address.

    Make sure first who is asking. They are signed out everywhere and told by e-mail; at the next
    sign-in the password is enough, once, to set up something new.
    """
    schema.require_tables()
    with transaction():
        person = person_by_address(email_address(address))
        if person is None:
            raise click.ClickException(f"Nobody has the address {address}.")
        factor_removals.remove_by_command(person, now=clock.now())
        is_blocked = person.state is PersonState.BLOCKED
    if is_blocked:
        click.echo(f"The factors are gone, but {address} is blocked: an administrator unblocks it.")
    else:
        click.echo(f"{address} signs in with the password alone now, and sets up something new.")
