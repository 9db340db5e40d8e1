"""What a release stored opens in this version, whole: its instance folder and its archive.

Both are a small part of its demo, with an answer that was taken back and somebody who was erased.
"""

import json
import tarfile
from collections.abc import Iterator, Set
from pathlib import Path
from typing import IO

import pytest
from flask import Flask
from flask_migrate import upgrade
from sqlalchemy import String, cast, func, select, text, type_coerce

from portal import create_app
from portal.extensions import db
from portal.models import Answer, Cluster, Indicator, Person, StoredFile
from portal.search import index
from tests.promises.released import RELEASED, RELEASES
from tests.support.browser import Browser
from tests.support.databases import settings, temporary_database

#: The index is made again whenever a release keeps it in another way.
INDEX = {"search_document", "search_word"}


@pytest.fixture(params=RELEASES)
def release(request: pytest.FixtureRequest) -> Path:
    """The folder of what a release stored."""
    return RELEASED / request.param


@pytest.fixture
def instance(release: Path, tmp_path: Path) -> Iterator[Flask]:
    """A portal of this version on the instance folder of the release, before it migrates."""
    with tarfile.open(release / "instance.tar.xz") as tar:
        tar.extraction_filter = getattr(tarfile, "data_filter", None)  # not in every Python 3.11
        tar.extractall(tmp_path)  # noqa: S202 - an archive of ours
    secret = (tmp_path / "secret_key").read_text().strip()
    app = create_app(settings(f"sqlite:///{tmp_path}/portal.db", tmp_path, secret_key=secret))
    yield app
    with app.app_context():
        db.engine.dispose()


def test_an_instance_opens_whole(instance):
    with instance.app_context():
        before = counted(set(db.inspect(db.engine).get_table_names()))
        upgrade()
        assert counted(before.keys()) == before
        assert index.is_missing(), "so that `prepare` makes the index again"
        assert db.session.scalar(select(func.count(Indicator.id))) == 31  # of the label
        periods = select(Cluster.note_years, Cluster.figure_years, Cluster.ledger_years)
        assert db.session.execute(periods).one() == (5, 10, 10)
        logo = db.session.scalar(
            select(StoredFile.id).where(StoredFile.owner_type == "organisation")
        )
    browser = Browser(instance)
    answers = {"email": "founder@demo.example", "password": "winter-ferry-42"}
    browser.fill("members.sign_in", answers)
    assert "Sunniva Helle" in browser.get("members.account").text
    picture = browser.client.get(f"/files/{logo}")
    assert (picture.status_code, picture.data[8:12]) == (200, b"WEBP")


@pytest.mark.on_postgresql
def test_an_archive_is_restored(release, server, tmp_path):
    with temporary_database(server, tmp_path) as url:
        app = create_app(settings(url, tmp_path))
        done = app.test_cli_runner().invoke(args=["restore", str(release / "backup.tar.gz")])
        assert done.exit_code == 0, (done.output, done.exception)
        saved = manifest(release / "backup.tar.gz")
        rows = {name: part["count"] for name, part in saved["tables"].items() if name not in INDEX}
        with app.app_context():
            assert counted(rows.keys()) == rows
            answers = select(func.count()).where(cast(Answer.value, String) == "null")
            erased = select(func.count()).where(type_coerce(Person.name, String) == "")
            assert (db.session.scalar(answers), db.session.scalar(erased)) == (1, 1)
            db.session.remove()
            db.engine.dispose()
    files = [path for path in (tmp_path / "files").rglob("*") if path.is_file()]
    assert len(files) == len(saved["files"])


def counted(tables: Set[str]) -> dict[str, int]:
    """Return how many rows each table has, but for the index of the search."""
    with db.engine.connect() as connection:
        return {
            name: connection.execute(text(f'SELECT count(*) FROM "{name}"')).scalar_one()  # noqa: S608
            for name in tables - INDEX
        }


def manifest(archive: Path) -> dict:
    """Return what an archive says that it holds."""
    with tarfile.open(archive) as tar:
        file: IO[bytes] = tar.extractfile("manifest.json")
        return json.load(file)
