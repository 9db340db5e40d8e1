"""The tables of the database: made at once in an empty one, and migrated where there are some."""

from collections.abc import Iterator
from contextlib import contextmanager

import click
from alembic.migration import MigrationContext
from alembic.script import ScriptDirectory
from flask import current_app
from flask_migrate import upgrade
from sqlalchemy import Connection, func, inspect, select
from sqlalchemy.exc import DatabaseError

from portal.config import SettingError
from portal.config.addresses import without_password
from portal.extensions import db
from portal.models import Base, Cluster
from portal.platform import outages

#: PostgreSQL's codes for a right that the user lacks, and for no schema that they may use.
NOT_PERMITTED = ("42501", "3F000")
#: What makes a PostgreSQL database fit, whatever its server was set up with.
IN_UNICODE = "CREATE DATABASE … ENCODING 'UTF8' LOCALE 'C.UTF-8' TEMPLATE template0"
NO_PORTAL = (
    "There is no portal in {place}. Say with INSTANCE_DIR where yours is, or make one with"
    " `portal prepare`."
)
EARLIER = (
    "The database is of an earlier version of the portal: `portal prepare` brings it up to date."
    " Until then only that version can back it up."
)
LATER = (
    "The database is at migration {revision}, which this portal does not know: a later version"
    " made it, or another program. Install that version, or restore a backup into a new database."
)


def bring_up_to_date() -> None:
    """Make every table of this version, and change those that an earlier one made.

    Raises SettingError when the database does not let the portal do that, or is of a later one.
    """
    try:
        with one_at_a_time():
            create_if_empty()
            if (revision := stored_revision()) and not is_known(revision):
                raise SettingError(LATER.format(revision=revision))
            upgrade()
    except DatabaseError as error:
        if outages.code_of(error) not in {*NOT_PERMITTED, *outages.READ_ONLY}:
            raise
        raise SettingError(
            f"The portal may not change its tables ({reason_of(error)}): the user in DATABASE_URL"
            " must own the database and be able to write to it."
        ) from error


def require_tables() -> None:
    """Insist on a portal of this version: without INSTANCE_DIR, one looks for it elsewhere."""
    if advice := no_portal_advice() or version_advice():
        raise click.ClickException(advice)


def no_portal_advice() -> str | None:
    """Return what to do about a database without the portal's tables."""
    if Cluster.__tablename__ in table_names():
        return None
    return NO_PORTAL.format(place=without_password(str(db.engine.url)))


def version_advice() -> str | None:
    """Return what to do about a database that says it is of another version."""
    revision = stored_revision()
    if revision is None or revision == scripts().get_current_head():
        return None
    return EARLIER if is_known(revision) else LATER.format(revision=revision)


def stored_revision() -> str | None:
    """Return the migration that the database is at."""
    with db.engine.connect() as connection:
        return MigrationContext.configure(connection).get_current_revision()


def is_known(revision: str) -> bool:
    """Tell whether a migration is among those of this version."""
    return any(script.revision == revision for script in scripts().walk_revisions())


def scripts() -> ScriptDirectory:
    """Return the migrations of this version."""
    return ScriptDirectory(current_app.extensions["migrate"].directory)


def table_names() -> set[str]:
    """Return which tables there are. Raises SettingError when the database does not open."""
    try:
        return set(inspect(db.engine).get_table_names())
    except DatabaseError as error:
        place = without_password(str(db.engine.url))
        raise SettingError(
            f"The database {place} does not open ({reason_of(error)}): check DATABASE_URL and that"
            " the database runs."
        ) from error


def reason_of(error: DatabaseError) -> str:
    """Return the first line of what the database said."""
    return str(error.orig).strip().splitlines()[0].rstrip(".")


@contextmanager
def one_at_a_time() -> Iterator[None]:
    """Let machines that share a PostgreSQL change its tables one after the other."""
    with db.engine.execution_options(patient=True).begin() as connection:
        if connection.dialect.name == "postgresql":
            connection.execute(select(func.pg_advisory_xact_lock(func.hashtext("portal.schema"))))
        yield


def create_if_empty() -> None:
    """Make all tables of an empty database from the models: its migrations take much longer."""
    with db.engine.execution_options(writing=True, patient=True).begin() as connection:
        if set(inspect(connection).get_table_names()) - {"alembic_version"}:
            return
        require_unicode(connection)
        Base.metadata.create_all(connection)
        MigrationContext.configure(connection).stamp(scripts(), "head")


def require_unicode(connection: Connection) -> None:
    """Insist on a database that can store whatever people type. Raises SettingError."""
    if connection.dialect.name != "postgresql":
        return
    encoding = connection.scalar(select(func.current_setting("server_encoding")))
    if encoding != "UTF8":
        raise SettingError(
            f"The database has the encoding {encoding}, and the portal needs UTF8: make it anew"
            f" with {IN_UNICODE}."
        )


def folds_case() -> bool:
    """Tell whether the database takes Ø and ø for one letter; with the locale C it does not."""
    return db.session.scalar(select(func.lower("Ø"))) == "ø"
