"""Running the commands, and reading all that a portal holds."""

from flask import Flask
from sqlalchemy import select

from portal.extensions import db
from portal.models import (
    Base,
)

PICTURE = bytes(range(256)) * 20


def run(app: Flask, *words: object) -> str:
    done = app.test_cli_runner().invoke(args=[str(word) for word in words])
    assert done.exit_code == 0, (done.output, done.exception)
    return done.output


def refuse(app: Flask, *words: object) -> str:
    done = app.test_cli_runner().invoke(args=[str(word) for word in words])
    assert done.exit_code == 1, (done.output, done.exception)
    return done.output


def everything(app: Flask) -> dict[str, list[object]]:
    with app.app_context(), db.engine.connect() as connection:
        held = {
            name: sorted(map(repr, connection.execute(select(table))))
            for name, table in Base.metadata.tables.items()
        }
    with app.app_context():
        db.engine.dispose()
    return held
