"""Archives of earlier versions: their rows go through the migrations in a database of their own."""

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

from flask import Flask, current_app
from flask_migrate import upgrade
from sqlalchemy import CHAR, Engine, Inspector, MetaData, Table, Uuid, event
from sqlalchemy.engine.interfaces import ReflectedColumn

from portal import create_app
from portal.cli import schema
from portal.cli.backup import rows
from portal.cli.backup.archive import Manifest, saved_tables, snapshot
from portal.cli.backup.load import replace_rows
from portal.cli.backup.problem import BackupError
from portal.cli.backup.rows import SavedTable
from portal.config.addresses import sqlite_url
from portal.extensions import db
from portal.models import Base


@contextmanager
def migrated_tables(path: Path, manifest: Manifest) -> Iterator[Iterator[SavedTable]]:
    """Yield the rows of an archive as this version keeps them."""
    _refuse_unknown(manifest.revision)
    with TemporaryDirectory(prefix="portal-restore-") as folder:
        with _create_scratch_portal(Path(folder)).app_context():
            upgrade(revision=manifest.revision)
            engine = db.engine
            with engine.execution_options(writing=True).begin() as connection:
                replace_rows(connection, _tables(engine, manifest), saved_tables(path, manifest))
            upgrade()
        try:
            with snapshot(engine) as connection:
                yield rows.dump_all(connection, Base.metadata.tables.values())
        finally:
            engine.dispose()


def newest_revision() -> str | None:
    """Return the last migration of this version."""
    return schema.scripts().get_current_head()


def _refuse_unknown(revision: str) -> None:
    if not schema.is_known(revision):
        raise BackupError(
            f"The backup was made at migration {revision}, which this portal does not know:"
            " update the portal first."
        )


def _create_scratch_portal(folder: Path) -> Flask:
    """Return a portal with an empty SQLite of its own, whatever database the real one has."""
    settings = current_app.config["SETTINGS"]
    return create_app(
        replace(settings, instance=folder, database_url=sqlite_url(folder / "portal.db"))
    )


def _tables(engine: Engine, manifest: Manifest) -> dict[str, Table]:
    """Read from the database how that version kept its rows."""
    metadata = MetaData()
    event.listen(metadata, "column_reflect", _detect_ids)
    metadata.reflect(engine, only=list(manifest.tables))
    return dict(metadata.tables)


def _detect_ids(_inspector: Inspector, _table: Table, column: ReflectedColumn) -> None:
    """SQLite keeps ids as 32 letters and says no more of them; nothing else of ours is so long."""
    if isinstance(column["type"], CHAR) and column["type"].length == 32:
        column["type"] = Uuid()
