"""Merging duplicate people and organisations: one of the staff proposes, another approves.

The duplicate becomes a part of the survivor; the tables call them `lost` and `kept`.
"""

from portal.core.wording import N_
from portal.members.accounts.policy import membership_staff
from portal.members.merges import views
from portal.web.panels import AdminEntry

__all__ = ["ENTRIES", "views"]

ENTRIES = (
    AdminEntry(
        label=N_("Here twice"),
        about=N_("People and organisations to bring together: what waits, and what was done."),
        endpoint="members.merges",
        rank=32,
        may=membership_staff,
    ),
)
