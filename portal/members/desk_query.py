"""The columns that every query for a desk selects, so that one statement can read them all."""

from datetime import datetime
from typing import Protocol
from uuid import UUID

from sqlalchemy import Select

#: Selects the columns of a `DeskTask`, in their order.
TaskQuery = Select[str, UUID, str, str, datetime | None]


class DeskTask(Protocol):
    """A row of a `TaskQuery`. The row of renewals counts many, and has neither `id` nor `at`."""

    kind: str
    id: UUID
    name: str
    slug: str
    at: datetime
