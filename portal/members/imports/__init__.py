"""Importing lists of members, in three steps: `reader`, `plan` and `apply`.

`service` runs the first two for the preview; a job runs all three once staff have confirmed it.
"""

from portal.core.wording import N_
from portal.members.accounts.policy import membership_staff
from portal.members.imports import jobs, views
from portal.members.imports.audit_actions import ImportAction
from portal.platform import audit
from portal.web.panels import AdminEntry

__all__ = ["ENTRIES", "init_app", "jobs", "views"]

ENTRIES = (
    AdminEntry(
        label=N_("Import and download"),
        about=N_(
            "Bring in organisations, people and memberships from a list, or download them all."
        ),
        endpoint="members.imports",
        rank=25,
        may=membership_staff,
    ),
)


def init_app() -> None:
    """Register the audit actions."""
    audit.register_actions(ImportAction)
