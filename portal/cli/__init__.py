"""The portal's commands: `portal --help` lists them, and `make flask` in a checkout."""

from importlib import import_module

import click
from alembic.config import Config
from flask import Flask
from flask.cli import AppGroup

from portal.config import INSTALLED
from portal.extensions import migrate

COMMANDS = {
    "backup": "portal.cli.backup:backup",
    "catalogues": "portal.cli.catalogues:catalogues",
    "demo": "portal.cli.demo:demo",
    "members": "portal.cli.members:members",
    "events": "portal.cli.events:events",
    "files": "portal.cli.files:files",
    "prepare": "portal.cli.prepare:prepare",
    "permissions": "portal.cli.permissions:permissions",
    "programmes": "portal.cli.programmes:programmes",
    "restore": "portal.cli.backup:restore",
    "run": "portal.cli.run:run",
    "search": "portal.cli.search:search",
    "serve": "portal.cli.serve:serve",
    "setup-code": "portal.cli.setup:setup_code",
    "worker": "portal.cli.worker:worker",
}
#: The commands of `portal db` that write among the migrations.
DRAFTING = {"edit", "merge", "migrate", "revision"}


class Commands(AppGroup):
    """Commands that are imported when somebody asks for one: web processes never do."""

    def list_commands(self, ctx: click.Context) -> list[str]:
        """Name all commands."""
        return sorted({*super().list_commands(ctx), *COMMANDS})

    def get_command(self, ctx: click.Context, cmd_name: str) -> click.Command | None:
        """Import a command of ours, or leave the name to Flask."""
        if cmd_name not in COMMANDS:
            return super().get_command(ctx, cmd_name)
        module, _, name = COMMANDS[cmd_name].partition(":")
        command: click.Command = getattr(import_module(module), name)
        return command


def refuse_drafts_in_package(config: Config) -> Config:
    """Keep an installed portal's migrations as they came: a draft would outlive an upgrade."""
    context = click.get_current_context(silent=True)
    is_drafting = context is not None and context.command.name in DRAFTING
    if INSTALLED and is_drafting and config.get_main_option("script_location") == migrate.directory:
        raise click.ClickException(
            "Migrations are written in a checkout. `portal prepare` brings the database up to date."
        )
    return config


migrate.configure(refuse_drafts_in_package)


def init_app(app: Flask) -> None:
    """Give the app its commands, beside those that extensions gave it."""
    app.cli = Commands(app.name, commands=app.cli.commands)
