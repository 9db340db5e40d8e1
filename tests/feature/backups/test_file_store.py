"""Backup and restore when the file store lacks files, or is not there."""

import pytest
from obstore.store import MemoryStore
from sqlalchemy.orm import Session

from portal.cli.backup import archive
from portal.extensions import db
from portal.platform import file_store, files
from tests import factories
from tests.feature.backups.steps import PICTURE, everything, refuse, run
from tests.support.file_store import KEYS, bucket


def test_a_file_that_is_gone_is_told_and_ends_no_backup(lived_in, opened, dialect, tmp_path):
    with lived_in.app_context():
        files.store().delete("organisation/picture")
    file = tmp_path / "backup.tar.gz"
    said = run(lived_in, "backup", file)
    assert "The file organisation/picture is gone from the store" in said
    run(opened(dialect), "restore", file)


class Forgetful:
    """A store in which somebody deletes a file once a backup has seen that it is there."""

    def __init__(self, store):
        self.store, self.get = store, store.get

    def list(self):
        listed = list(self.store.list())
        self.store.delete("organisation/picture")
        return listed


def test_a_file_deleted_during_a_backup_is_told_too(lived_in, tmp_path, monkeypatch):
    with lived_in.app_context():
        store = Forgetful(files.store())
    monkeypatch.setattr(file_store, "store", lambda **_: store)
    said = run(lived_in, "backup", tmp_path / "backup.tar.gz")
    assert "The file organisation/picture is gone from the store" in said
    assert "and 0 files to" in said


def use_bucket(app, endpoint, monkeypatch):
    for name, value in KEYS.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setitem(app.config, "FILES_URL", "s3://cluster-files")
    monkeypatch.setitem(app.config, "S3_ENDPOINT", endpoint)


@pytest.mark.parametrize("command", ["backup", "restore"])
def test_a_store_that_does_not_answer_is_one_sentence(
    lived_in, opened, dialect, tmp_path, monkeypatch, command
):
    file = tmp_path / "backup.tar.gz"
    app = lived_in
    if command == "restore":
        run(lived_in, "backup", file)
        app = opened(dialect)
    before = everything(app)
    use_bucket(app, "http://127.0.0.1:1", monkeypatch)
    said = refuse(app, command, file)
    assert said.splitlines()[-1].startswith("Error: The file store does not answer (Generic S3 ")
    if command == "restore":
        assert everything(app) == before
    else:
        assert list(tmp_path.glob("backup*")) == []


@pytest.mark.parametrize("command", ["backup", "restore"])
def test_a_missing_bucket_is_named(lived_in, opened, dialect, tmp_path, monkeypatch, command):
    file, app = tmp_path / "backup.tar.gz", lived_in
    if command == "restore":
        run(lived_in, "backup", file)
        app = opened(dialect)
    with bucket() as server:
        server.mode = "missing"
        use_bucket(app, server.address, monkeypatch)
        assert file_store.NO_BUCKET in refuse(app, command, file)


def test_a_store_that_refuses_is_quoted_without_the_rest_of_its_answer(
    lived_in, tmp_path, monkeypatch
):
    with bucket() as server:
        server.mode = "elsewhere"
        use_bucket(lived_in, server.address, monkeypatch)
        said = refuse(lived_in, "backup", tmp_path / "backup.tar.gz")
    assert said.endswith("400 Bad Request: The region is wrong; expecting 'eu-north-1'.).\n")
    assert "the-key" not in said


def test_a_certificate_that_is_not_trusted_is_named():
    error = OSError(
        "error sending request\n\nDebug source:\n  error: InvalidCertificate(\n  UnknownIssuer,"
    )
    assert file_store.describe_failure(error) == "error sending request: InvalidCertificate"


@pytest.mark.parametrize("is_earlier", [False, True])
def test_folders_of_a_bucket_keep_no_backup_from_coming_back(
    lived_in, opened, dialect, tmp_path, monkeypatch, is_earlier
):
    """SeaweedFS lists and serves the folders that somebody made; earlier versions saved them."""
    file, store = tmp_path / "backup.tar.gz", MemoryStore()
    objects = {"": b"", "organisation": b"", "organisation/picture": PICTURE}
    for key, content in objects.items():
        store.put(key, content)
    with monkeypatch.context() as patch:
        patch.setattr(file_store, "store", lambda **_: store)
        if is_earlier:
            patch.setattr(archive, "list_keys", lambda _store: objects)
        assert f"and {3 if is_earlier else 1} files" in run(lived_in, "backup", file)
    run(restored := opened(dialect), "restore", file)
    with restored.app_context():
        assert list(files.every_key()) == ["organisation/picture"]
        assert file_store.read("organisation/picture") == PICTURE


@pytest.fixture
def without_files(lived_in, tmp_path, monkeypatch):
    """Back up two files with a mistyped `FILES_URL`; return the archive and what was said."""
    with lived_in.app_context():
        with Session(db.engine) as session, factories.filling(session):
            factories.StoredFile(key="organisation/logo")
            session.commit()
        for key in ("organisation/logo", files.small_key("organisation/logo"), "newer/file"):
            files.store().put(key, PICTURE)
    file = tmp_path / "backup.tar.gz"
    with monkeypatch.context() as mistyped:
        mistyped.setitem(lived_in.config, "FILES_URL", str(tmp_path / "flies"))
        return file, refuse(lived_in, "backup", file)


def test_a_backup_with_none_of_the_files_fails(without_files):
    _file, said = without_files
    assert "The store has none of the 2 files" in said
    assert "Check FILES_URL" in said


def test_replacing_deletes_no_file_that_the_restored_rows_name(lived_in, without_files):
    file, _said = without_files
    run(lived_in, "restore", "--replace", file)
    with lived_in.app_context():
        assert set(files.every_key()) == {
            "organisation/picture", "organisation/logo", files.small_key("organisation/logo")
        }  # fmt: skip
