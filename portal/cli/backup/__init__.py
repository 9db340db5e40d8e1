"""`portal backup` and `portal restore`: rows and stored files in one archive, on either database.

The rows are kept as text that belongs to neither database, so what was saved on SQLite can be
restored on PostgreSQL and the other way round.
"""

import signal
import sqlite3
from collections.abc import Iterator, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from pathlib import Path

import click
from flask import current_app
from flask.cli import with_appcontext
from sqlalchemy.exc import DatabaseError

from portal.cli import schema
from portal.cli.backup import archive, load, migration, revocations, rows
from portal.cli.backup.problem import BackupError
from portal.extensions import db
from portal.models import StoredFile
from portal.platform import file_store, outages
from portal.platform.outages import UNAVAILABLE
from portal.search import index

archive_path = click.Path(dir_okay=False, path_type=Path)
MIXED = "FILES_URL holds the instance folder or the database"
SEPARATE = "Set it to a folder for uploaded files alone, and move those that there are into it."
DAMAGED = "The database is damaged. Move portal.db* out of the instance folder, then restore."
UNDONE = "The restore undid these changes. Make them again before you let others in:"
AMONG_FILES = "The archive lies among the uploaded files"


@click.command()
@click.argument("file", type=archive_path)
@with_appcontext
def backup(file: Path) -> None:
    """Save everything that the portal holds to FILE, which must not exist yet."""
    schema.require_tables()
    with _interrupt_on_sigterm(), _explain_failures(file):
        manifest, gone = archive.write(file, engine=db.engine, store=file_store.store(patient=True))
    if len(gone) > 1 and len(gone) == manifest.tables[StoredFile.__tablename__].count:
        raise click.ClickException(
            f"The store has none of the {len(gone)} files that the database names, so {file} is"
            " without them. Check FILES_URL, and make another backup."
        )
    for key in gone:
        click.echo(f"The file {key} is gone from the store, so the backup is without it.")
    if current_app.config["SETTINGS"].files_hold_data:
        click.echo(f"{MIXED}, so the backup holds them as files too. {SEPARATE}", err=True)
    if _lies_among_files(file):
        click.echo(f"{AMONG_FILES}, so every backup holds it too. Keep it elsewhere.", err=True)
    click.echo(f"Saved {_sizes(manifest)} to {file}.")


@click.command()
@click.argument("file", type=archive_path)
@click.option("--replace", is_flag=True, help="Delete what the database and the store hold now.")
@with_appcontext
def restore(file: Path, *, replace: bool) -> None:
    """Bring back what FILE holds, all of it or nothing."""
    if current_app.config["SETTINGS"].files_hold_data:
        raise click.ClickException(f"{MIXED}, which a restore could destroy. {SEPARATE}")
    if replace and _lies_among_files(file):
        raise click.ClickException(
            f"{AMONG_FILES}, which --replace deletes. Move it, and other backups, out of there."
        )
    with _interrupt_on_sigterm(), _explain_failures(file):
        engine, store = db.engine, file_store.store(patient=True)
        manifest = archive.check(file)
        if not replace and schema.table_names():  # before it is migrated, which has no way back
            with engine.connect() as connection:
                load.refuse_to_overwrite(connection)
        with _tables(file, manifest) as tables:
            schema.bring_up_to_date()
            revoked = revocations.read_revoked(engine)
            try:
                load.restore(file, manifest, tables, engine=engine, store=store, replace=replace)
            finally:  # the store may fail after the rows are back, and a second try knows of none
                _warn_of(list(revocations.find_undone(engine, revoked)))
    if index.is_missing() or manifest.revision != migration.newest_revision():
        index.rebuild()
    click.echo(f"Restored {_sizes(manifest)} from {file}.")


def _warn_of(undone: Sequence[tuple[str, str]]) -> None:
    if undone:
        click.echo(UNDONE, err=True)
    for kind, address in undone:
        click.echo(f"  {kind}: {address}", err=True)


def _lies_among_files(file: Path) -> bool:
    folder = current_app.config["SETTINGS"].files_folder
    return folder is not None and file.resolve().is_relative_to(folder.resolve())


@contextmanager
def _interrupt_on_sigterm() -> Iterator[None]:
    """End on SIGTERM as on Ctrl-C, so that no draft with people's data stays behind."""
    before = signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        yield
    finally:
        signal.signal(signal.SIGTERM, before)


@contextmanager
def _explain_failures(file: Path) -> Iterator[None]:
    """Say what stopped a backup or a restore, also when it is something outside the portal."""
    from obstore.exceptions import BaseError  # noqa: PLC0415 - heavy

    try:
        yield
    except BackupError as problem:
        raise click.ClickException(str(problem)) from problem
    except (OSError, BaseError) as error:
        raise click.ClickException(_describe_file_error(error, file)) from error
    except UNAVAILABLE as error:
        raise click.ClickException(
            outages.explain_outage(error).get("advice", str(error))
        ) from error
    except DatabaseError as error:
        if outages.code_of(error) not in {sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB}:
            raise
        raise click.ClickException(DAMAGED) from error


def _describe_file_error(error: Exception, file: Path) -> str:
    if file_store.is_bucket_missing(error):
        return file_store.NO_BUCKET
    if isinstance(error, OSError) and error.strerror:  # those of the store have none
        return f"{error.filename or file}: {error.strerror}."
    return f"The file store does not answer ({file_store.describe_failure(error)})."


def _tables(
    file: Path, manifest: archive.Manifest
) -> AbstractContextManager[Iterator[rows.SavedTable]]:
    """Return the rows of an archive as this version keeps them, whichever version made it."""
    if manifest.revision == migration.newest_revision():
        return nullcontext(archive.saved_tables(file, manifest))
    return migration.migrated_tables(file, manifest)


def _sizes(manifest: archive.Manifest) -> str:
    count = sum(part.count for part in manifest.tables.values())
    return f"{count} rows and {len(manifest.files)} files"
