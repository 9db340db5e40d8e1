"""Memberships: applications, kinds, prices, periods, renewals, exclusions, benefits, register."""

from flask import Flask

from portal.core.hooks import hook_into
from portal.core.wording import N_
from portal.members.accounts.policy import administrator, membership_staff
from portal.members.memberships import indicators, jobs, panels
from portal.members.memberships.audit_actions import (
    AgreementAction,
    MembershipAction,
    MembershipApplicationAction,
)
from portal.members.memberships.views import (
    application_review,
    applications,
    benefits,
    enquiries,
    memberships,
    own_membership,
    prices,
    public,
    register,
    renewals,
    terms,
    tier_requests,
    tiers,
    two_person_rule,
)
from portal.members.organisations.panels import OF_MEMBER
from portal.platform import audit, money
from portal.web import panels as pages
from portal.web.navigation import Item
from portal.web.panels import AdminEntry

__all__ = [
    "ENTRIES",
    "ITEM",
    "application_review",
    "applications",
    "benefits",
    "enquiries",
    "init_app",
    "jobs",
    "memberships",
    "own_membership",
    "prices",
    "public",
    "register",
    "renewals",
    "terms",
    "tier_requests",
    "tiers",
    "two_person_rule",
]

ITEM = Item(
    key="join",
    label=N_("Become a member"),
    endpoint="members.join",
    rank=90,
    may=lambda actor: actor is None,
    about=N_("Membership and its fee: what it brings, prices for each size, and how to apply."),
)
ENTRIES = (
    AdminEntry(
        label=N_("Decided by two"),
        about=N_("What nobody of the staff decides alone."),
        endpoint="members.decided_by_two",
        rank=16,
        may=administrator,
    ),
    AdminEntry(
        label=N_("Register of members"),
        about=N_("Members, their kinds and roles as they were on any day, also as a file."),
        endpoint="members.member_register",
        rank=22,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Applications for membership"),
        about=N_("Organisations that would like to join, those who wait too long first."),
        endpoint="members.joining_queue",
        rank=35,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Enquiries"),
        about=N_("Companies that would like to become members."),
        endpoint="members.enquiries",
        rank=40,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Kinds of membership"),
        about=N_("What members choose from, with prices and benefits."),
        endpoint="members.tiers",
        rank=50,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Terms of membership"),
        about=N_("Days of grace, notice, coming back, and how votes are counted."),
        endpoint="members.membership_terms",
        rank=52,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Renewals"),
        about=N_("Renew all memberships that run out, with a preview of each."),
        endpoint="members.renewals",
        rank=54,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("What members ask for"),
        about=N_("Members that ask for another year, or another kind of membership."),
        endpoint="members.tier_requests",
        rank=55,
        may=membership_staff,
    ),
    AdminEntry(
        label=N_("Exclusions"),
        about=N_("Members that somebody proposed to exclude."),
        endpoint="members.exclusions_list",
        rank=56,
        may=membership_staff,
    ),
)


def init_app(app: Flask) -> None:
    """Register audit actions, template filters for amounts, and the panels about benefits."""
    for actions in (AgreementAction, MembershipAction, MembershipApplicationAction):
        audit.register_actions(actions)
    indicators.init_app()
    app.add_template_filter(money.amount, "amount")
    app.add_template_filter(money.vat, "vat")
    hook_into(pages.DESK_PANELS, panels.own_benefits)
    hook_into(OF_MEMBER, panels.organisation_benefits)
