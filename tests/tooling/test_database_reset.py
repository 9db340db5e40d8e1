"""What one test leaves in its database does not reach the next."""

import pytest
from sqlalchemy import func, inspect, select, text

from portal.extensions import db
from portal.models import Counter
from tests.support.databases import Database, temporary_database

ADD_ROW = text("INSERT INTO counter (series, value) VALUES ('left', 1)")
COUNT = select(func.count()).select_from(Counter)


@pytest.fixture(scope="module")
def own(tmp_path_factory):
    folder = tmp_path_factory.mktemp("own")
    with temporary_database(None, folder) as url:
        database = Database(url, folder)
        yield database
        database.close()


@pytest.fixture
def engine(own):
    with own.app.app_context():
        return db.engine


def test_rows_go_and_the_connection_stays(own, engine):
    with engine.begin() as connection:
        connection.execute(ADD_ROW)
        driver = connection.connection.dbapi_connection
    assert own.snapshot.has_changed()
    own.clear()
    with engine.connect() as connection:
        assert connection.scalar(COUNT) == 0
        assert connection.connection.dbapi_connection is driver
    assert not own.snapshot.has_changed()


def test_a_changed_schema_is_put_back(own, engine):
    with engine.begin() as connection:
        connection.execute(text("ALTER TABLE counter RENAME TO moved"))
    own.clear()
    assert not inspect(engine).has_table("moved")
    with engine.connect() as connection:
        assert connection.scalar(COUNT) == 0


def test_a_connection_that_is_still_in_use_holds_nothing_up(own, engine):
    with engine.connect() as left:
        left.execute(ADD_ROW)
        own.clear()
        with engine.begin() as connection:
            assert connection.scalar(COUNT) == 0
            connection.execute(ADD_ROW)
        left.invalidate()
    own.clear()
