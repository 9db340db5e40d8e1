"""Organisations: profiles, people, invitations, domains, visibility, the directory."""

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.members.accounts.policy import membership_staff
from portal.members.accounts.service import addresses, staff_roles
from portal.members.organisations import jobs
from portal.members.organisations.audit_actions import ContactAction, DomainAction
from portal.members.organisations.service import successions
from portal.members.organisations.views import (
    company_records,
    contact_notes,
    directory,
    domains,
    identity_proposals,
    organisations,
    people,
    people_visibility,
    staff_organisations,
    successions as succession_views,
)
from portal.platform import audit
from portal.web.panels import AdminEntry

__all__ = [
    "ENTRIES",
    "company_records",
    "contact_notes",
    "directory",
    "domains",
    "identity_proposals",
    "init_app",
    "jobs",
    "organisations",
    "people",
    "people_visibility",
    "staff_organisations",
    "succession_views",
]

ENTRIES = (
    AdminEntry(
        label=N_("Organisations"),
        about=N_("All that are registered, and those to confirm."),
        endpoint="members.staff_organisations",
        rank=20,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Domains"),
        about=N_("Whose domain is whose, and which wait for you."),
        endpoint="members.every_domain",
        rank=28,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Requests to join"),
        about=N_("People who ask to belong to an organisation."),
        endpoint="members.staff_requests",
        rank=30,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Names and numbers to check"),
        about=N_("Changes that organisations ask for, to compare with the register."),
        endpoint="members.proposals",
        rank=31,
        may=membership_staff,
    ),
)


def init_app() -> None:
    """Register audit actions, and the search for successors of people who are blocked."""
    audit.register_actions(DomainAction)
    audit.register_actions(ContactAction)
    hook_into(staff_roles.PERSON_BLOCKED, successions.on_blocked)
    hook_into(staff_roles.PERSON_UNBLOCKED, successions.on_unblocked)
    hook_into(addresses.PERSON_REACHABLE, successions.on_reachable)
