"""What the fork server imports and sets up once for all processes of races."""

import gc
import tempfile
from pathlib import Path

import psycopg
import pytest
import sqlalchemy.dialects.postgresql.psycopg
from sqlalchemy.orm import configure_mappers

import portal
import portal.cli
import tests.factories
import tests.races.concurrency
import tests.support.browser
import tests.support.places
from tests.support.databases import settings

__all__ = ["portal", "psycopg", "pytest", "sqlalchemy", "tests"]

FOLDER = Path(tempfile.gettempdir())

configure_mappers()
portal.create_app(settings(f"sqlite:///{FOLDER / 'none.db'}", FOLDER))  # nothing is opened by it
gc.freeze()  # or garbage collection in each forked process would copy all these pages
