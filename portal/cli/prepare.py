"""`portal prepare`: everything between a fresh start and the first page, and what to say then."""

import fcntl
import json
import os
import stat
import sys
from collections.abc import Iterator
from contextlib import contextmanager

import click
from flask import current_app
from flask.cli import with_appcontext
from sqlalchemy import select

from portal.cli import demo, schema, setup
from portal.cli.ports import check_port
from portal.config import Settings
from portal.config.addresses import sqlite_file
from portal.config.instance_folder import make_private
from portal.core import clock
from portal.extensions import db
from portal.members.accounts import one_time_codes
from portal.models import AuthenticatorApp, Cluster, Person
from portal.platform.demo import DOMAIN
from portal.search import index
from portal.web import static_compression, statics

SIGN_INS = {
    "founder": "a young company that applies and reports",
    "representative": "a member company",
    "coordinator": "a member company that takes colleagues to fairs",
    "mentor": "a mentor from outside, who follows companies",
    "programmes": "staff: programmes, calls and cohorts",
    "membership": "staff: organisations and memberships",
    "events": "staff: events and their delegates",
    "editor": "staff: news",
    "admin": "staff: everything, people and grants",
    "app": "staff: the second administrator, with an authenticator app",
}


@click.command()
@with_appcontext
def prepare() -> None:
    """Migrate, load the demo when the database is new; print what to tell, as JSON."""
    settings: Settings = current_app.config["SETTINGS"]
    text = make_ready(settings)
    click.echo(json.dumps({"text": text, "health": health_address(settings)}))


def make_ready(settings: Settings) -> str:
    """Do all that the first page needs, and return what to tell whoever started the portal."""
    check_port(settings.host, settings.port)
    if settings.files_folder:
        make_private(settings.files_folder, "FILES_URL")
    with lock_instance(settings):
        static_compression.make_copies(
            statics.worth_compressing(), settings.instance / "compressed"
        )
        prepare_database(settings)
        return welcome_text(settings)


@contextmanager
def lock_instance(settings: Settings) -> Iterator[None]:
    """Let two that start at once on one machine take turns."""
    folder = os.open(settings.instance, os.O_RDONLY)
    try:
        fcntl.flock(folder, fcntl.LOCK_EX)
        yield
    finally:
        os.close(folder)


def prepare_database(settings: Settings) -> None:
    """Bring the database up to date, and load the demo into one that is new and ours.

    A marker stands beside the database while the demo is loading. Found at start, it means that
    the loading was broken off, and the half-loaded file makes room for a new one.
    """
    unfinished = settings.instance / "demo-unfinished"
    if unfinished.exists() and _is_own(settings):
        if not _holds_real_cluster():  # as it does after a restore
            _forget_database(settings)
        unfinished.unlink()
    new = not schema.table_names() - {"alembic_version"}
    wants_demo = new and settings.demo and _is_own(settings)
    if wants_demo:
        unfinished.touch()
    echo_progress("Preparing the database …" if new else "Bringing the database up to date …")
    schema.bring_up_to_date()
    if wants_demo:
        echo_progress("Loading the demo, which can take a minute or two …")
        demo.load_demo(settings)
        unfinished.unlink()
    elif index.is_missing():
        echo_progress("Making the index of the search …")
        index.rebuild()


def welcome_text(settings: Settings) -> str:
    """Return what to print once the portal answers."""
    lines = [f"\nThe portal is at {settings.base_url}"]
    lines.append(f"Its instance folder is {settings.instance}")
    if settings.instance.stat().st_mode & stat.S_IXOTH:  # one that was made beforehand
        lines.append("Every user of this machine can read what is in it: close it with chmod 700.")
    marked = db.session.scalar(select(Cluster.demo))
    if marked is None:
        code = setup.fresh_code(now=clock.now())
        lines.append(f"It is empty. This code opens it for its first administrator: {code}")
        lines.append(f"Give it, once and within seven days, at {settings.base_url}/setup")
    elif marked and settings.local:
        lines.append(f"It is a demo. Sign in with the password {settings.demo_password} as")
        lines += [f"  {who + '@demo.example':<28}{what}" for who, what in SIGN_INS.items()]
        lines += app_of_demo()
    if settings.mail_folder and not marked:
        lines.append(f"No e-mail leaves it: letters are only written into {settings.mail_folder}")
        lines.append("Set MAIL_URL to have them sent.")
    if not schema.folds_case():
        lines.append("The database takes Ø and ø for two letters: filters and erasures miss words.")
        lines.append(f"Restore a backup into one that is made with {schema.IN_UNICODE}.")
    return "\n".join(lines)


def app_of_demo() -> list[str]:
    """Return how to sign in as whoever of the demo has an authenticator app."""
    salt = db.session.scalar(
        select(AuthenticatorApp.salt)
        .join(AuthenticatorApp.person)
        .where(Person.email == f"app@{DOMAIN}", AuthenticatorApp.confirmed_at.is_not(None))
    )
    if salt is None:
        return []
    secret = one_time_codes.secret_of(salt, key=str(current_app.config["SECRET_KEY"]))
    return [f"  The secret of that app is {secret}"]


def health_address(settings: Settings) -> str:
    """Return where this machine itself asks whether the portal is well."""
    anywhere = {"0.0.0.0": "127.0.0.1", "::": "::1"}  # noqa: S104 - looked up, not bound
    host = anywhere.get(settings.host, settings.host)
    return f"http://{f'[{host}]' if ':' in host else host}:{settings.port}/healthz"


def echo_progress(line: str) -> None:
    """Tell of progress beside the answer on standard output."""
    print(line, file=sys.stderr, flush=True)


def _is_own(settings: Settings) -> bool:
    return sqlite_file(settings.database_url) == settings.instance / "portal.db"


def _holds_real_cluster() -> bool:
    if Cluster.__tablename__ not in schema.table_names():
        return False
    with db.engine.connect() as connection:
        return connection.scalar(select(Cluster.demo)) is False


def _forget_database(settings: Settings) -> None:
    echo_progress("The demo was only half loaded, so it starts again …")
    db.engine.dispose()
    for name in ("portal.db", "portal.db-wal", "portal.db-shm"):
        if os.path.exists(settings.instance / name):
            os.unlink(settings.instance / name)
