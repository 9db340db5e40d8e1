"""The command `portal`, and `python -m portal.cli` where the package is not installed."""

import sys

import click
from flask import Flask
from flask.cli import FlaskGroup, routes_command, shell_command
from flask_migrate.cli import db

from portal import create_app
from portal.cli import Commands
from portal.cli.catalogues import catalogues, compile_all
from portal.cli.serve import serve
from portal.config import INSTALLED, SettingError
from portal.web.access import MissingGuard


class PortalGroup(FlaskGroup):
    """Flask's command line, with a help that also works where the app cannot start."""

    def format_commands(self, ctx: click.Context, formatter: click.HelpFormatter) -> None:
        """List the commands without making the app, and so without an instance folder."""
        Commands(commands={**self.commands, "db": db}).format_commands(ctx, formatter)


def main() -> None:
    """Run the command that the arguments name; a wrong setting or a missing guard is one line."""
    group = PortalGroup(create_app=_app, load_dotenv=False, add_default_commands=False)
    for command in (catalogues, serve, routes_command, shell_command):
        group.add_command(command)
    try:
        group.main(prog_name="portal")
    except (SettingError, MissingGuard) as wrong:
        sys.exit(str(wrong))


def _app() -> Flask:
    if not INSTALLED:  # a wheel brings its catalogues compiled
        compile_all()
    return create_app()


if __name__ == "__main__":
    main()
