"""Machines that share a database and are made ready at the same moment."""

from collections.abc import Iterator
from contextlib import nullcontext
from pathlib import Path

import pytest
from flask import Flask
from sqlalchemy import inspect
from sqlalchemy.orm import Session

from portal import create_app
from portal.cli import schema
from portal.extensions import db
from portal.models import Base
from tests.races.concurrency import Race, no_patch
from tests.support.databases import settings, temporary_database

MACHINES = 3


@pytest.fixture
def bare(server: str | None, tmp_path: Path) -> Iterator[Flask]:
    """A portal on a database without a single table."""
    with temporary_database(server, tmp_path) as url:
        app = create_app(settings(url, tmp_path))
        yield app
        with app.app_context():
            db.engine.dispose()


def without_the_lock(_everybody: object) -> None:
    """Let all change the tables at once."""
    schema.one_at_a_time = nullcontext


def prepared(app: Flask, folder: Path, patch) -> list[str]:
    """Bring the tables up to date on several machines at once; return how they fared."""
    with app.app_context(), Session(db.engine) as session:
        return Race(app, session, folder)([(schema.bring_up_to_date,)] * MACHINES, patch)


@pytest.mark.both_databases
def test_one_makes_the_tables_and_the_others_find_them(bare, tmp_path):
    assert prepared(bare, tmp_path, no_patch) == ["done"] * MACHINES
    with bare.app_context():
        assert set(inspect(db.engine).get_table_names()) >= set(Base.metadata.tables)


@pytest.mark.on_postgresql
def test_without_the_lock_they_get_in_one_anothers_way(bare, tmp_path):
    assert prepared(bare, tmp_path, without_the_lock) != ["done"] * MACHINES
