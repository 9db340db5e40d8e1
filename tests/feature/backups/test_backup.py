"""Backup and restore: all of it comes back, on either database, or nothing is touched."""

import io
import re
import signal
import stat
import tarfile
from dataclasses import replace
from pathlib import Path
from unittest.mock import patch
from uuid import UUID

import pytest
from obstore.exceptions import GenericError
from sqlalchemy import JSON, String, cast, func, select, text, type_coerce
from sqlalchemy.exc import DBAPIError, IntegrityError
from sqlalchemy.orm import Session

from portal.extensions import db
from portal.models import (
    Answer,
    AuditEvent,
    Base,
    Cluster,
    Person,
    PersonState,
    SearchDocument,
)
from portal.platform import files
from portal.search.queries import matches
from tests import factories
from tests.feature.backups.steps import PICTURE, everything, refuse, run
from tests.support.erasure import erase

#: For what is about rows; what is about the archive or the files is the same on either.
both_databases = pytest.mark.both_databases


@both_databases
@pytest.mark.parametrize("target", ["sqlite", "postgresql"])
def test_everything_comes_back_and_goes_on(lived_in, opened, dialect, tmp_path, target):
    file = tmp_path / "backup.tar.gz"
    assert "1 files to" in run(lived_in, "backup", file)
    other = opened(target, bare=target == dialect)
    run(other, "restore", file)
    before = everything(lived_in)
    assert len(before["audit_event"]) == 3
    assert len(before["application"]) == 1
    assert everything(other) == before
    with other.app_context():
        assert bytes(files.store().get("organisation/picture").bytes()) == PICTURE
        found = select(SearchDocument.title).where(matches("person", {"": ["ødeg"]}))
        assert db.session.scalars(found).all() == ["Åse Ødegård “Ås” 🌊"]
        what_was_emptied_is_empty()
        db.session.remove()
        goes_on()
        db.engine.dispose()


def what_was_emptied_is_empty() -> None:
    """Fail unless an answer taken back is a null of JSON, and who was erased has no name."""
    answers = select(cast(Answer.value, String))
    assert db.session.scalars(answers).all() == ["null"]
    names = select(func.count()).where(type_coerce(Person.name, String) == "")
    assert db.session.scalar(names) == 1


def goes_on() -> None:
    """Fail unless numbers go on from the highest, and what guards the tables is there again."""
    with Session(db.engine.execution_options(writing=True)) as session:
        highest = session.scalar(select(func.max(AuditEvent.seq)))
        person = session.scalar(select(Person).limit(1))
        session.add(
            AuditEvent(
                at=person.created_at, action="x", actor_name="", subject_type="person",
                subject_id=person.id, details={},
            )
        )  # fmt: skip
        session.commit()
        assert session.scalar(select(func.max(AuditEvent.seq))) == highest + 1
        with pytest.raises(DBAPIError, match="append-only"):
            session.execute(text("UPDATE audit_event SET actor_name = 'somebody else'"))
        session.rollback()
        with factories.filling(session), pytest.raises(IntegrityError):
            factories.StoredFile(uploaded_by_id=UUID(int=1))
        session.rollback()


def test_no_column_of_json_tells_nothing_from_null():
    """An archive has one word for both: a column that may be empty would lose one of them."""
    assert not [
        str(column)
        for table in Base.metadata.tables.values()
        for column in table.columns
        if isinstance(column.type, JSON) and column.nullable
    ]


def test_a_backup_that_could_not_be_restored_is_none(lived_in, tmp_path, monkeypatch):
    monkeypatch.setattr("portal.cli.backup.rows._to_json", lambda _value: None)
    file = tmp_path / "backup.tar.gz"
    assert "could not be restored" in refuse(lived_in, "backup", file)
    assert list(tmp_path.glob("backup*")) == []


def test_a_database_that_holds_something_is_not_touched(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    before = everything(lived_in)
    said = refuse(lived_in, "restore", file)
    assert "The database is not empty (" in said
    assert "add --replace to delete what it holds" in said
    assert everything(lived_in) == before


def test_nothing_is_restored_over_files_that_hold_the_database(lived_in, tmp_path):
    file, usual = tmp_path / "backup.tar.gz", lived_in.config["SETTINGS"]
    lived_in.config["SETTINGS"] = replace(usual, files_url=str(usual.instance))
    assert "the backup holds them as files too" in run(lived_in, "backup", file)
    assert "which a restore could destroy" in refuse(lived_in, "restore", file, "--replace")


def test_an_archive_among_the_uploaded_files_is_not_deleted_by_its_own_restore(lived_in):
    file = lived_in.config["SETTINGS"].files_folder / "backup.tar.gz"
    assert "lies among the uploaded files" in run(lived_in, "backup", file)
    assert "which --replace deletes" in refuse(lived_in, "restore", file, "--replace")
    assert file.exists()


@both_databases
def test_a_restore_that_is_refused_migrates_nothing(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    with patch("portal.cli.schema.upgrade") as upgrade:
        assert "The database is not empty" in refuse(lived_in, "restore", file)
    upgrade.assert_not_called()


@both_databases
def test_replacing_brings_back_what_was_changed_since(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    before = everything(lived_in)
    with lived_in.app_context():
        with Session(db.engine.execution_options(writing=True)) as session:
            session.scalars(select(Cluster)).one().name = "Another name"
            with factories.filling(session):
                factories.Organisation()
            session.commit()
        files.store().put("organisation/later", b"later")
    run(lived_in, "restore", file, "--replace")
    assert everything(lived_in) == before
    with lived_in.app_context():
        assert list(files.every_key()) == ["organisation/picture"]
        db.engine.dispose()


@pytest.mark.parametrize("harm", ["cut", "changed", "other"])
def test_a_damaged_archive_changes_nothing(lived_in, opened, dialect, tmp_path, harm):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    damage(file, harm)
    other = opened(dialect, bare=True)
    said = refuse(other, "restore", file)
    assert said.startswith("Error: ")
    assert len(said.splitlines()) == 1
    with other.app_context():
        assert list(files.every_key()) == []
        assert db.inspect(db.engine).get_table_names() == []
        db.engine.dispose()


def damage(file: Path, harm: str) -> None:
    if harm == "cut":
        file.write_bytes(file.read_bytes()[: file.stat().st_size // 2])
    elif harm == "other":
        file.write_text("a letter to grandmother")
    else:
        with tarfile.open(file) as tar:
            held = {member.name: tar.extractfile(member).read() for member in tar}
        held["rows/person.jsonl"] = held["rows/person.jsonl"].replace(b"Test", b"Best")
        held["rows/cluster.jsonl"] = held["rows/cluster.jsonl"].replace(b"Bergen", b"Molde!")
        with tarfile.open(file, "w:gz") as tar:
            for name, content in held.items():
                member = tarfile.TarInfo(name)
                member.size = len(content)
                tar.addfile(member, io.BytesIO(content))


def test_rows_come_through_the_migrations_as_they_were(lived_in, opened, tmp_path):
    """An archive of an earlier version takes this way; here nothing changes on it."""
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    other = opened("postgresql", bare=True)
    with patch("portal.cli.backup.migration.newest_revision", return_value="a later one"):
        run(other, "restore", file)
    assert everything(other) == everything(lived_in)


def test_a_backup_of_a_newer_version_is_refused(lived_in, opened, dialect, tmp_path):
    file = tmp_path / "backup.tar.gz"
    with patch("portal.cli.backup.archive.revision", return_value="9999_to_come"):
        run(lived_in, "backup", file)
    said = refuse(opened(dialect), "restore", file)
    assert "at migration 9999_to_come, which this portal does not know: update the portal" in said


@pytest.mark.on_postgresql
def test_a_restore_leaves_the_keys_of_other_tables_as_they_are(lived_in, opened, tmp_path):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    other = opened("postgresql")
    theirs = "CREATE TABLE theirs (id int PRIMARY KEY, parent int REFERENCES theirs DEFERRABLE)"
    with other.app_context(), db.engine.begin() as connection:
        connection.execute(text(theirs))
    run(other, "restore", file)
    with other.app_context(), db.engine.connect() as connection:
        deferrable = text("SELECT conrelid::regclass::text FROM pg_constraint WHERE condeferrable")
        assert connection.scalars(deferrable).all() == ["theirs"]


def test_a_portal_that_nobody_set_up_is_empty(lived_in, opened, dialect, tmp_path):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    other = opened(dialect)
    assert "This code opens it for its first administrator" in run(other, "prepare")
    with other.app_context():
        files.store().put("somebody/else", b"in the same bucket")
    run(other, "restore", file)
    assert everything(other) == everything(lived_in)
    with other.app_context():
        assert sorted(files.every_key()) == ["organisation/picture", "somebody/else"]


def test_a_folder_that_is_missing_is_one_sentence(lived_in, tmp_path):
    said = refuse(lived_in, "backup", tmp_path / "nowhere" / "backup.tar.gz")
    assert re.search(r"nowhere/backup\.tar\.gz\S*: No such file or directory\.$", said)


def test_a_backup_that_is_told_to_end_leaves_nothing(lived_in, tmp_path):
    before = signal.getsignal(signal.SIGTERM)

    def terminate(_draft: Path) -> None:
        signal.getsignal(signal.SIGTERM)(signal.SIGTERM, None)

    with patch("portal.cli.backup.archive.check", terminate):
        assert "Aborted" in refuse(lived_in, "backup", tmp_path / "backup.tar.gz")
    assert list(tmp_path.glob("backup*")) == []
    assert signal.getsignal(signal.SIGTERM) == before


def test_the_draft_of_a_backup_that_was_killed_hinders_no_other(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    with (
        patch.object(Path, "unlink"),
        patch("portal.cli.backup.archive.check", side_effect=OSError),
    ):
        refuse(lived_in, "backup", file)
    [draft] = tmp_path.glob("*.draft")
    run(lived_in, "backup", file)
    assert set(tmp_path.glob("backup*")) == {draft, file}


def test_an_archive_is_for_its_owner_and_never_written_over(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    run(lived_in, "backup", file)
    assert stat.S_IMODE(file.stat().st_mode) == 0o600
    held = file.read_bytes()
    assert "exists already: name a new file" in refuse(lived_in, "backup", file)
    assert file.read_bytes() == held
    assert [path.name for path in tmp_path.glob("backup*")] == ["backup.tar.gz"]


def test_a_damaged_database_is_named_with_what_to_do(opened, tmp_path):
    app, file = opened("sqlite"), tmp_path / "backup.tar.gz"
    run(app, "backup", file)
    with app.app_context():
        database = Path(db.engine.url.database)
        db.engine.dispose()
    database.write_bytes(database.read_bytes()[:8192])
    assert "Move portal.db* out" in refuse(app, "restore", file, "--replace")


def test_the_search_is_rebuilt_for_an_archive_of_an_earlier_version(opened, data):
    with (
        patch("portal.search.index.is_missing", return_value=False),
        patch("portal.search.index.rebuild") as rebuild,
    ):
        run(opened("sqlite", bare=True), "restore", data / "released/abc18f9/backup.tar.gz")
    rebuild.assert_called_once()


@both_databases
def test_replacing_names_who_was_erased_blocked_or_lost_a_role_since(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    with lived_in.app_context():
        engine = db.engine
    with Session(engine) as session, factories.filling(session):
        erased, blocked = (factories.Person(email=f"{name}@a.example") for name in ("eva", "per"))
        grant = factories.StaffGrant(person__email="kari@a.example")
        role = factories.Affiliation(person__email="ola@a.example")
        factories.Person(state=PersonState.BLOCKED)  # in the backup too
        session.commit()
        run(lived_in, "backup", file)
        blocked.state = PersonState.BLOCKED
        grant.ends_at = role.ends_at = factories.base.days(0)
        factories.Person(state=PersonState.BLOCKED)  # not in the backup at all
        erase(lived_in, session, erased)
    assert run(lived_in, "restore", file, "--replace").splitlines()[:-1] == [
        "The restore undid these changes. Make them again before you let others in:",
        "  erased: eva@a.example",
        "  blocked: per@a.example",
        "  staff role ended or changed: kari@a.example",
        "  role in an organisation ended or changed: ola@a.example",
    ]
    assert "undid" not in run(lived_in, "restore", file, "--replace")


def test_what_a_restore_undid_is_named_though_the_store_deletes_nothing(lived_in, tmp_path):
    file = tmp_path / "backup.tar.gz"
    with lived_in.app_context():
        engine, store = db.engine, files.store()
    with Session(engine) as session, factories.filling(session):
        person = factories.Person(email="per@a.example")
        session.commit()
        run(lived_in, "backup", file)
        person.state = PersonState.BLOCKED
        session.commit()
    store.put("organisation/later", b"later")
    with patch.object(type(store), "delete", side_effect=GenericError("Access denied")):
        said = refuse(lived_in, "restore", file, "--replace")
    assert "  blocked: per@a.example" in said
