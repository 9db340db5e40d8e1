"""A test's own session reads what the portal has saved, on SQLite as it does on PostgreSQL.

SQLite keeps a transaction's first snapshot, where "no letter was written" would always hold.
"""

from sqlalchemy import Connection, event
from sqlalchemy.orm import ORMExecuteState, Session, SessionTransaction


def read_committed(session: Session) -> None:
    """Begin anew before each statement, as long as the session itself has written nothing."""
    event.listen(session, "after_begin", note_changes)
    event.listen(session, "do_orm_execute", renew_snapshot)


def note_changes(session: Session, transaction: SessionTransaction, connection: Connection) -> None:
    if not transaction.nested:
        session.info["changes"] = connection.connection.driver_connection.total_changes


def renew_snapshot(state: ORMExecuteState) -> None:
    session = state.session
    driver = session.connection().connection.driver_connection
    if driver.total_changes == session.info["changes"] and not session.in_nested_transaction():
        driver.commit()
        driver.execute("BEGIN")
