"""`portal files orphans` deletes what no row names, and nothing that somebody may need."""

from uuid import uuid4

import pytest
from uuid_utils.compat import uuid7

from portal.platform.files import small_key
from tests.factories.base import days

pytestmark = pytest.mark.both_databases


@pytest.fixture
def folder(app, monkeypatch, tmp_path):
    monkeypatch.setitem(app.config, "FILES_URL", str(tmp_path / "store"))
    return tmp_path / "store"


@pytest.fixture
def run(app, session, folder):
    def invoke(*options, exit_code=0):
        session.commit()
        result = app.test_cli_runner().invoke(args=["files", "orphans", *options])
        assert result.exit_code == exit_code, result.output
        return result.output

    return invoke


def key_of(days_ago):
    return f"uploads/{uuid7(nanoseconds=int(days(-days_ago).timestamp() * 1e9)).hex}"


def store(folder, *keys):
    for key in keys:
        (folder / key).parent.mkdir(parents=True, exist_ok=True)
        (folder / key).write_bytes(b"plan")


def keys_in(folder):
    return {str(path.relative_to(folder)) for path in folder.rglob("*") if path.is_file()}


def test_orphans_are_listed_and_deleted_only_on_request(run, folder, make):
    picture, newest = (make.StoredFile(key=key_of(ago)).key for ago in (30, 2))
    orphan = key_of(9)
    in_use, orphans = {picture, small_key(picture), newest}, [orphan, small_key(orphan)]
    store(folder, *in_use, *orphans)
    *listed, advice = run().splitlines()
    assert listed == [*orphans, "Orphaned files: 2"]
    assert "add --clear" in advice
    assert keys_in(folder) == {*in_use, *orphans}
    assert run("--clear").splitlines() == [*orphans, "Deleted files: 2"]
    assert keys_in(folder) == in_use
    assert run() == "Orphaned files: 0\n"


@pytest.mark.parametrize(
    ("rows_ago", "file_ago"),
    [([0], 0.9), ([], 9), ([30], 9)],
    ids=["upload under way", "empty database", "outdated database"],
)
def test_a_file_that_the_database_cannot_know_stays(run, folder, make, rows_ago, file_ago):
    keys = {key_of(file_ago), *(make.StoredFile(key=key_of(ago)).key for ago in rows_ago)}
    store(folder, *keys)
    assert run("--clear") == "Deleted files: 0\nToo new to tell, and left alone: 1\n"
    assert keys_in(folder) == keys


def test_the_store_of_another_portal_loses_nothing(run, folder, make):
    make.StoredFile(key=key_of(2))
    store(folder, theirs := key_of(9))
    run("--clear")
    assert keys_in(folder) == {theirs}


def test_files_with_other_names_are_not_the_portals(run, folder, make):
    others = ("portal.db", f"staging/{key_of(9)}", f"{key_of(9)}.pdf", f"uploads/{uuid4().hex}")
    keys = {make.StoredFile(key=key_of(2)).key, *others}
    store(folder, *keys)
    assert run("--clear") == "Deleted files: 0\n"
    assert keys_in(folder) == keys


def test_a_store_that_cannot_be_opened_is_named(run, folder):
    folder.write_text("not a folder")
    assert "The file store failed" in run(exit_code=1)
