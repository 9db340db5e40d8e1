"""SQLite keeps the plans of the statements that every page runs."""

import sqlite3

import pytest

from portal.core import clock
from portal.extensions import db
from portal.platform.auth.roles import read_roles


def test_roles_are_read_without_planning_their_statement_again(app, session, make, dialect):
    if dialect != "sqlite":
        pytest.skip("SQLite alone tells when it prepares a statement")
    first, second = make.Person().id, make.Person().id
    session.commit()
    planned = []

    def note(action, *_names):
        planned.append(action)
        return sqlite3.SQLITE_OK

    with app.app_context():
        connection = db.session.connection().connection.driver_connection
        connection.set_authorizer(note)  # it is asked only while a statement is prepared
        try:
            read_roles(first, now=clock.now())
            assert planned
            planned.clear()
            read_roles(second, now=clock.now())
        finally:
            connection.set_authorizer(None)
    assert planned == []
