"""A portal with sample data, which is restored after a test changed it."""

from collections.abc import Iterator, Mapping
from io import BytesIO
from typing import Any
from urllib.parse import urlencode

from sqlalchemy import func, select
from werkzeug.test import Client, TestResponse

from portal.extensions import db
from portal.models import AuditEvent, Base
from tests.architecture.matrix import Row
from tests.architecture.sample_data import KINDS, build
from tests.architecture.sample_data.people import visitor
from tests.architecture.snapshots import take_snapshot
from tests.factories.members import today
from tests.support.databases import Database

Dump = Mapping[str, list[str]]

#: Columns that every request updates.
IGNORED_COLUMNS = {"login_session": {"seen_at"}}


class SamplePortal:
    """A portal with one of everything, whose database can be dumped and restored."""

    def __init__(self, database: Database) -> None:
        self.database, self.app = database, database.app
        self.known = build(self.app)
        self.visitors = {kind: visitor(self.app, kind) for kind in KINDS}
        self.client = Client(self.app, use_cookies=False)
        self.columns = {
            table.name: [
                c.name for c in table.columns if c.name not in IGNORED_COLUMNS.get(table.name, ())
            ]
            for table in Base.metadata.sorted_tables
        }
        self.save_baseline()

    def save_baseline(self) -> None:
        """Make the present data what `restore` goes back to."""
        self.snapshot = take_snapshot(self.database)
        self.before = self.dump()

    def open(self, method: str, path: str, *, kind: str, language: str = "en", **more: Any) -> Any:
        """Visit an address as somebody."""
        headers = {
            "Cookie": f"portal={self.visitors[kind].cookie}",
            "Accept-Language": language,
            "Origin": "http://localhost",
        }
        headers |= more.pop("headers", {})
        response: TestResponse = self.client.open(path, method=method, headers=headers, **more)
        return response

    def post(
        self, path: str, body: Mapping[str, Any], *, kind: str, token: bool = True, **more: Any
    ) -> Any:
        """Send a form as somebody, with a valid token or with none."""
        files = {name: (BytesIO(v), "list.csv") for name, v in body.items() if isinstance(v, bytes)}
        data = dict(body) | files
        data |= {"csrf_token": self.visitors[kind].token} if token else {}
        return self.open("POST", path, kind=kind, data=data, **more)

    def path_of(self, row: Row) -> str:
        """Return where a row of the matrix leads."""
        with self.app.test_request_context():
            path = self.app.url_for(row.endpoint, **self.resolve(row.to.values))
        return f"{path}?{urlencode(row.to.query)}" if row.to.query else path

    def resolve(self, values: Mapping[str, Any]) -> dict[str, Any]:
        """Replace each {name} in the values with what the sample data has under that name."""
        known = {**self.known, "today": today().isoformat()}  # a run may go on past midnight
        return {name: fill(value, known) for name, value in values.items()}

    def dump(self, *tables: str) -> Dump:
        """Read every row of these tables, or of all, as text in no order."""
        found: dict[str, list[str]] = {table: [] for table in tables or self.columns}
        with self.app.app_context(), db.engine.connect() as connection:
            cursor = connection.connection.cursor()  # of the driver: hundreds of small questions
            for statement in self.dump_statements(connection.dialect.name, list(found)):
                for table, *row in cursor.execute(statement).fetchall():
                    found[table].append(repr(row))
        return {table: sorted(rows) for table, rows in found.items()}

    def dump_statements(self, dialect: str, tables: list[str]) -> Iterator[str]:
        """Yield the SQL that reads every row: a statement per table on SQLite, else one in all."""
        parts = []
        for table in tables:
            listed = ", ".join(f'"{name}"' for name in self.columns[table])
            listed = f"ROW({listed})::text" if dialect == "postgresql" else listed
            parts.append(f"SELECT '{table}', {listed} FROM \"{table}\"")  # noqa: S608 - our names
        yield from [" UNION ALL ".join(parts)] if dialect == "postgresql" else parts

    def new_audit_lines(self) -> int:
        """Count the lines of the audit that were not there when the sample data was built."""
        with self.app.app_context(), db.engine.connect() as connection:
            lines = connection.scalar(select(func.count()).select_from(AuditEvent))
        return (lines or 0) - len(self.before["audit_event"])

    def restore(self) -> None:
        """Put the sample data back to how it was built."""
        self.snapshot.restore()

    def changed_rows(self, *but: str) -> dict[str, list[str]]:
        """Return what is not as it was built, by table, leaving out some tables."""
        touched = self.snapshot.touched_tables() - {*but}
        now = self.dump(*touched) if touched else {}
        return {
            table: sorted(set(now[table]) ^ set(self.before[table]))
            for table in now
            if now[table] != self.before[table]
        }


def fill(value: Any, known: Mapping[str, str]) -> Any:
    """Replace the placeholders in one value, or in each of a list."""
    if isinstance(value, bytes):
        return value
    if isinstance(value, str):
        return value.format_map(known)
    return [fill(each, known) for each in value]
