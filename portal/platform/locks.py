"""Keeping everybody else from a row until the deed is done."""

from uuid import UUID

from sqlalchemy import inspect
from sqlalchemy.exc import InvalidRequestError

from portal.core.errors import Missing
from portal.extensions import db
from portal.models import Row
from portal.platform.database import lock_by_name


def lock(row: Row, *, shared: bool = False) -> None:
    """Lock a row and read its columns afresh; what was loaded around it stays.

    Those who `shared` the lock keep only those away who want the row for themselves. Raises
    Missing for a row that somebody deleted meanwhile.
    """
    columns = [column.key for column in inspect(type(row)).column_attrs]
    try:
        db.session.refresh(row, columns, with_for_update={"read": shared, "key_share": shared})
    except InvalidRequestError as error:
        raise Missing from error


def lock_account(person_id: UUID, *, shared: bool = False) -> None:
    """Wait for what somebody is saving, before any row is locked; their own deeds share the lock.

    It is no row's lock: deeds change the person and the sessions, each in an order of its own.
    """
    lock_by_name(f"account:{person_id}", shared=shared)
