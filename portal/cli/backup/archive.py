"""The archive: a compressed tar of rows and files, closed by a manifest with their checksums."""

import hashlib
import io
import json
import os
import secrets
import tarfile
import tempfile
import zlib
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import IO, Any

from alembic.migration import MigrationContext
from obstore.store import ObjectStore
from sqlalchemy import Connection, Engine, select

from portal.cli.backup import rows
from portal.cli.backup.problem import BackupError
from portal.cli.backup.rows import SavedTable
from portal.core import clock
from portal.models import Base, StoredFile
from portal.platform.file_store import list_keys

FORMAT = 1
MANIFEST = "manifest.json"
CHUNK = 1 << 20


@dataclass(frozen=True, kw_only=True)
class ManifestEntry:
    """What one member of the archive must turn out to be."""

    sha256: str
    count: int = 0
    columns: list[str] = field(default_factory=list)


@dataclass(frozen=True, kw_only=True)
class Manifest:
    """What an archive holds, and at which migration the rows were taken."""

    format: int
    made_at: str
    revision: str
    tables: dict[str, ManifestEntry]
    files: dict[str, ManifestEntry]


def write(path: Path, *, engine: Engine, store: ObjectStore) -> tuple[Manifest, list[str]]:
    """Write an archive of the database as it is at one moment, and of all stored files.

    Returned with what it holds are the files that the database names and the store has no more.
    """
    if path.exists():
        raise BackupError(f"{path} exists already: name a new file.")
    # A name of its own: a backup that was killed leaves its draft behind.
    draft = path.with_name(f"{path.name}.{secrets.token_hex(4)}.draft")
    try:
        with (
            _open_private(draft) as raw,
            tarfile.open(fileobj=raw, mode="w:gz", compresslevel=6) as tar,
        ):
            with snapshot(engine) as connection:
                made_at, found = clock.now().isoformat(), revision(connection)
                tables = {name: part for name, part in _put_tables(tar, connection)}
                named = connection.scalars(select(StoredFile.key).order_by(StoredFile.key)).all()
            files = dict(_put_files(tar, store))
            manifest = Manifest(
                format=FORMAT, made_at=made_at, revision=found, tables=tables, files=files
            )
            _put(tar, MANIFEST, io.BytesIO(json.dumps(asdict(manifest), indent=1).encode()))
        check(draft)
        _read_rows(draft, manifest)
        draft.replace(path)
    finally:
        draft.unlink(missing_ok=True)
    return manifest, [key for key in named if key not in files]


def check(path: Path) -> Manifest:
    """Read the archive through once and return its manifest; what is damaged is refused."""
    try:
        manifest, sums = _read_through(path)
    except (OSError, EOFError, tarfile.TarError, zlib.error) as error:
        raise BackupError(f"{path} cannot be read as a backup: {error}.") from error
    if manifest is None:
        raise BackupError(f"{path} is not a whole backup: its manifest is missing.")
    expected = {f"rows/{name}.jsonl": part.sha256 for name, part in manifest.tables.items()}
    expected |= {f"files/{name}": part.sha256 for name, part in manifest.files.items()}
    if sums != expected:
        wrong = sorted(name for name in sums | expected if sums.get(name) != expected.get(name))
        raise BackupError(
            f"{path} is damaged: {wrong[0]} is not what was saved. Nothing was changed."
        )
    return manifest


def members(path: Path) -> Iterator[tuple[str, IO[bytes]]]:
    """Yield what the archive holds, in the order in which it was written."""
    with tarfile.open(path, "r|gz") as tar:
        for member in tar:
            content = tar.extractfile(member)
            if content is not None:
                yield member.name, content


def saved_tables(path: Path, manifest: Manifest) -> Iterator[SavedTable]:
    """Yield the tables that the archive holds; they stand before the files."""
    for member, content in members(path):
        folder, _, file = member.partition("/")
        if folder != "rows":
            return
        name = file.removesuffix(".jsonl")
        yield SavedTable(name=name, columns=manifest.tables[name].columns, lines=content)


def saved_files(path: Path) -> Iterator[tuple[str, bytes]]:
    """Yield the stored files that the archive holds, by their keys."""
    for member, content in members(path):
        folder, _, key = member.partition("/")
        # Earlier versions saved the folders of some buckets as empty files.
        if folder == "files" and (data := content.read()):
            yield key, data


@contextmanager
def snapshot(engine: Engine) -> Iterator[Connection]:
    """Read everything as it is at one moment, while others go on writing."""
    postgresql = engine.dialect.name == "postgresql"
    options = {"isolation_level": "REPEATABLE READ"} if postgresql else {}
    with (
        engine.execution_options(patient=True, **options).connect() as connection,
        connection.begin(),
    ):
        yield connection


def revision(connection: Connection) -> str:
    """Return the migration that the database is at."""
    return MigrationContext.configure(connection).get_current_revision() or ""


def _read_through(path: Path) -> tuple[Manifest | None, dict[str, str]]:
    sums: dict[str, str] = {}
    manifest = None
    for name, content in members(path):
        if name == MANIFEST:
            manifest = _read_manifest(content.read())
        else:
            sums[name] = _digest(content)
    return manifest, sums


def _read_rows(path: Path, manifest: Manifest) -> None:
    """Read each row as a restore would, so that what cannot come back is known now."""
    for saved in saved_tables(path, manifest):
        try:
            for _row in rows.read(Base.metadata.tables[saved.name], saved):
                pass
        except ValueError as error:
            raise BackupError(f"A row of {saved.name} could not be restored: {error}.") from error


def _put_tables(
    tar: tarfile.TarFile, connection: Connection
) -> Iterator[tuple[str, ManifestEntry]]:
    for saved in rows.dump_all(connection, Base.metadata.tables.values()):
        with tempfile.TemporaryFile() as file:
            count = _write_lines(file, saved.lines)
            sha256 = _put(tar, f"rows/{saved.name}.jsonl", file)
            yield saved.name, ManifestEntry(sha256=sha256, count=count, columns=list(saved.columns))


def _put_files(tar: tarfile.TarFile, store: ObjectStore) -> Iterator[tuple[str, ManifestEntry]]:
    for key in list_keys(store):
        try:
            content = io.BytesIO(bytes(store.get(key).bytes()))
        except FileNotFoundError:  # deleted since it was listed
            continue
        yield key, ManifestEntry(sha256=_put(tar, f"files/{key}", content))


def _write_lines(file: IO[bytes], lines: Iterable[bytes]) -> int:
    count = 0
    for line in lines:
        file.write(line)
        count += 1
    return count


def _put(tar: tarfile.TarFile, name: str, content: IO[bytes]) -> str:
    member = tarfile.TarInfo(name)
    member.size = content.seek(0, os.SEEK_END)
    member.mode, member.mtime = 0o600, int(clock.now().timestamp())
    content.seek(0)
    digest = _digest(content)
    content.seek(0)
    tar.addfile(member, content)
    return digest


def _digest(content: IO[bytes]) -> str:
    sha256 = hashlib.sha256()
    while chunk := content.read(CHUNK):
        sha256.update(chunk)
    return sha256.hexdigest()


def _read_manifest(text: bytes) -> Manifest:
    try:
        manifest: dict[str, Any] = json.loads(text)
        if manifest.get("format") != FORMAT:
            raise BackupError("The backup was made by a newer portal: update this one first.")
        tables, files = (
            {name: ManifestEntry(**part) for name, part in manifest.pop(kind).items()}
            for kind in ("tables", "files")
        )
        return Manifest(**manifest, tables=tables, files=files)
    except (ValueError, KeyError, TypeError) as error:
        raise BackupError("The manifest of the backup cannot be read.") from error


@contextmanager
def _open_private(path: Path) -> Iterator[IO[bytes]]:
    """A backup holds all that the portal knows of people, so only its owner may read it."""
    with os.fdopen(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        yield file
        file.flush()
        os.fsync(file.fileno())  # it is said to be saved, so it must outlast a power cut
