"""People's own data: copies of it, what they ask of us, erasure, and how long rows are kept."""

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.members.accounts.policy import administrator, membership_staff
from portal.members.accounts.views import sign_in
from portal.members.privacy import jobs
from portal.members.privacy.audit_actions import PrivacyAction
from portal.members.privacy.personal_data import registry
from portal.members.privacy.queries.requests import owns_copy
from portal.members.privacy.views import own_data, staff
from portal.platform import audit
from portal.web import files
from portal.web.panels import AdminEntry

__all__ = ["ENTRIES", "init_app", "jobs", "own_data", "staff"]

ENTRIES = (
    AdminEntry(
        label=N_("Privacy requests"),
        about=N_("What people ask about their own data, and by when we owe an answer."),
        endpoint="members.privacy_requests",
        rank=45,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Clearing"),
        about=N_("What is kept no longer: counted first, then cleared."),
        endpoint="members.clearings",
        rank=46,
        may=administrator,
    ),
)


def init_app() -> None:
    """Register audit actions, where personal data is, who opens a copy, and texts to accept."""
    audit.register_actions(PrivacyAction)
    registry.init_app()
    files.OWNERS["personal_export"] = owns_copy
    hook_into(sign_in.DETOURS, own_data.what_is_new)
